"""The scenario of close-workshop.sh."""
from lab import DAY, Node, expect, finish, need, network, pass_days, wait

STOCK, CARRIED = '5CG0000001', '5CG0000002'
RETIRE = ('member', 'revoke', 'lac', '--reason', 'retired')
server, lac, pont = network(0, 'lac', 'pont')
pont.add_peer(lac)


def is_revoked(name):
    return any(m['name'] == name and m['revoked'] for m in server.json('members')['members'])


def has_members(node):
    return node.status('members_size') == server.status('members_size')


def households(node):
    return node.figure('I03', '--from', '2020-01')['numerator']


# The last events are only at the peer, and both are off.
lac.receive(STOCK)
need(lambda: server.events(STOCK), 'the stock is known')
server.stop()
lac.receive(CARRIED)
need(lambda: pont.events(CARRIED), 'the peer has the last event')
lac.stop()
pont.stop()
done = server.start().run(*RETIRE)
expect(done.returncode == 77 and 'last events: pont' in done.text and not is_revoked('lac'),
       'events that may exist elsewhere are not voided', done.text)
expect(STOCK in done.stdout, 'the stock is named', done.text)

# Its households are not reported, and it is off.
pont.start()
lac.start()
for i in range(6):
    lac.equip(f'LAC000000{i}')
    pont.equip(f'PON000000{i}')
need(lambda: server.figure('I03t')['value'] == '12', 'the hand-overs arrive')
lac.stop()
done = server.run(*RETIRE)
expect(done.returncode == 77 and 'households of 6 hand-overs' in done.text,
       'unreported households are not lost', done.text)

# The advice helps.
lac.start()
need(lambda: 'lac' in server.linked(), 'lac is back')
done = server.run(*RETIRE)
expect(done.returncode == 0 and 'own log: 2' in done.stdout and households(server) == 6,
       'a running workshop sends its last report', done.text)
need(lambda: has_members(pont) and lac.status('revoked'), 'all learn of the revocation')
lac.receive('5CG0000003')
lac.stop()

done = pont.send('PON0000009', lac, '--json')
expect('revoked_recipient' in done.stdout, 'a shipment to it gets a warning', done.text)
pont.trac('record', 'received', STOCK, 'origin=network')
pont.wipe(STOCK)
pont.receive(CARRIED)
need(lambda: len(server.events(CARRIED)) == 2, 'the takeover arrives')
for node in server, pont:
    seen = [(d['holder'], d['data']) for one in (STOCK, CARRIED)
            for d in node.json('show', one)['devices']]
    expect([holder for holder, _ in seen] == ['pont'] * 2 and seen[0][1] == 'erased',
           f'{node.name} shows one history of each device', seen)
expect(not pont.status('own_disputes'), 'no dispute waits for the closed workshop')
expect(not server.events('5CG0000003'), 'the revoked key adds nothing')

pass_days(45, server, pont)
hub = Node('hub-1')
hub.clock(45 * DAY)
hub.join(server, hub=True)
need(lambda: 'hub-1' in pont.linked(), 'pont knows the hub')
pass_days(80, server, hub, pont)
pont.trac('indicators', 'send', '--yes')
expect(wait(lambda: households(hub) == households(server) == 12),
       'a later hub counts the closed workshop', (households(hub), households(server)))
hub.stop()
hub.trac('store', 'check', '--rebuild')
hub.start()
expect(wait(lambda: households(hub) == 12), 'it still does after a rebuild', households(hub))
finish()
