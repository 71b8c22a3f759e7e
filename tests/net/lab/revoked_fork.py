"""The scenario of revoked-fork.sh.

Two workshops run from older disk images while their peer is off, and are revoked. The log of mont
goes on after the version that the authority keeps.
"""
from lab import expect, finish, need, network, wait

COMMON, HIDDEN, LATE, KEPT = range(4)
server, hub, lac, mont, pont = network(1, 'lac', 'mont', 'pont')


def serial(node, number):
    return f'5CG{node.number}00000{number}'


def forks(node):
    return {fork['log'].split('/')[1]: fork['settled'] for fork in node.status('forks')}


def count(node, *words):
    figure = node.figure('I01', *words)
    return figure.get('numerator'), figure.get('status')


def has_members(node):
    return node.status('members_size') == server.status('members_size')


def address(node):
    return node.json('members')['members'][0]['address']


def expect_count(number, what):
    for node in server, pont:
        expect(wait(lambda n=node: count(n) == (number, 'exact'), 30), f'{node.name}: {what}',
               count(node))


for shop in lac, mont:
    shop.receive(serial(shop, COMMON))
need(lambda: all(count(node)[0] == 2 for node in (server, hub, pont)), 'the common events arrive')
for shop in lac, mont:
    shop.stop()
    shop.save_image()
    pont.add_peer(shop.start())
server.stop()
hub.stop()
for shop in lac, mont:
    shop.receive(serial(shop, HIDDEN))
need(lambda: count(pont)[0] == 4, 'only the peer has the first histories')
for node in lac, mont, pont:
    node.stop()

server.start()
for shop in lac, mont:
    shop.load_image()
    shop.start().receive(serial(shop, KEPT))
    shop.receive(serial(shop, KEPT + 1))
need(lambda: count(server)[0] == 6, 'the authority has the second histories')
lac.stop()
mont.stop()
server.trac('member', 'revoke', 'lac', '--reason', 'misbehaved')
server.trac('member', 'revoke', 'mont', '--reason', 'misbehaved')
server.stop()
hub.start()
mont.start().receive(serial(mont, LATE))
need(lambda: hub.events(serial(mont, LATE)), 'the hub has an event after the revocation')
mont.stop()
server.start()
need(lambda: server.events(serial(mont, LATE)) and has_members(hub), 'the servers agree')

pont.start()
need(lambda: all(len(forks(node)) == 2 for node in (server, hub, pont)), 'all find the forks')
for node in server, pont:
    expect(wait(lambda n=node: forks(n) == {'lac': True, 'mont': True}, 30),
           f'{node.name} has settled both forks', forks(node))
expect_count(6, 'the histories that the authority had count')
size = server.status('members_size')
for node, name in (server, 'pont'), (server, 'nobody'), (pont, 'lac'):
    expect(node.run('member', 'settle', name).returncode and server.status('members_size') == size,
           f'{node.name} cannot settle {name}')

before = address(hub)
server.trac('member', 'settle', 'lac', '--other')
expect_count(5, 'the other history counts')
server.trac('member', 'settle', 'lac', '--other')
expect_count(6, 'the choice is undone')
expect(server.json('member', 'settle', 'lac') == {'settled': 'lac', 'entries': 3},
       'a repeated command keeps the choice')
for node in server, pont:
    listed = [e['device'] for fork in node.json('evidence')['forks']
              for e in fork['discarded_events']]
    expect(sorted(listed) == [serial(lac, HIDDEN), serial(mont, HIDDEN)],
           f'{node.name} lists what is discarded', listed)
    expect(not node.problems(), f'{node.name} has no problem', node.problems())
    done = node.certify()
    checked = node.run('verify', done.pdf, '--json') if done.pdf else done
    expect(checked.returncode == 0 and '"devices": 6' in checked.text,
           f'the certificate of {node.name} verifies', checked.text)

pont.receive(serial(pont, LATE))
expect(wait(lambda: has_members(hub) and hub.events(serial(pont, LATE)), 30)
       and address(hub) == address(pont) == before, 'the choice changes no address')
finish()
