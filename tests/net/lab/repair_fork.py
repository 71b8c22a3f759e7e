"""The scenario of repair-fork.sh.

The authority gets the history that is discarded. The hub gets the beginning of the chosen one, and
only the peer gets its end, which therefore is not in the evidence.
"""
from lab import expect, finish, firewall, need, network, unplugged, wait

COMMON, LOST, EARLY, LATE = (f'5CG000000{i}' for i in range(4))
server, hub, lac, pont = network(1, 'lac', 'pont')
pont.add_peer(lac)
lac.back_up()
lac.receive(COMMON)
lac.wipe(COMMON)
need(lambda: all(len(node.events(COMMON)) == 2 for node in (server, hub, pont)), 'all have it')
for node in lac, hub, pont:
    node.stop()
lac.save_image()
lac.start().receive(LOST)
lac.wipe(COMMON, 'failure')
need(lambda: len(server.events(COMMON)) == 3, 'the authority has the first history')
lac.stop()
server.stop()

lac.load_image()
hub.start()
lac.start().receive(EARLY)
need(lambda: hub.events(EARLY), 'the hub has the beginning of the second')
hub.stop()
pont.start()
lac.receive(LATE)
lac.wipe(LATE)
need(lambda: len(pont.events(LATE)) == 2, 'the peer has its end')
firewall(unplugged(lac), unplugged(pont))
server.start()
hub.start()
need(lambda: all(node.status('forks') for node in (server, hub)), 'the servers find the fork')
firewall()
need(lambda: lac.json('recover')['forked'], 'lac learns of it')

done = hub.certify()
expect(done.returncode and not done.pdf and 'forked log' in done.text,
       'no certificate is written that would be rejected', done.text)
expect(any('has forked' in line for line in hub.problems()), 'an open fork is a problem')

lac.start_epoch(server)
expect('recorded here yet' not in lac.run('status').text, 'lac does not deny its earlier events')
for node in server, hub, pont, lac:
    expect(wait(lambda n=node: n.figure('I01').get('numerator') == 3),
           f'{node.name} counts the chosen history', node.figure('I01'))
    expect(node.json('show', COMMON)['devices'][0]['data'] == 'failed',
           f'{node.name} counts the discarded failure', node.run('show', COMMON).text)
    expect(not [line for line in node.problems() if 'fork' in line],
           f'{node.name} has no problem with the fork', node.problems())
for node in server, hub:
    fork, = node.json('evidence')['forks']
    expect([e['device'] for e in fork['discarded_events']] == [LOST, COMMON] and fork['evidence'],
           f'{node.name} lists the events to record again', node.run('evidence').text)

lac.stop()
pont.stop()
done = server.run('member', 'revoke', 'lac', '--reason', 'retired')
expect(done.returncode and LATE in done.stdout and LOST not in done.stdout,
       'the stock of a retiring workshop omits the discarded history', done.text)
pont.start()
lac.start().receive(LOST)
need(lambda: all(node.figure('I01')['numerator'] == 4 for node in (server, hub)),
     'the lost arrival counts again')
for node in lac, hub:
    done = node.certify()
    checked = node.run('verify', done.pdf) if done.pdf else done
    expect(checked.returncode == 0, f'the certificate of {node.name} verifies', checked.text)
lac.restore()
expect(wait(lambda: not lac.status('quarantine') and lac.figure('I01').get('numerator') == 4, 60),
       'a backup from before the fork gets the closed log back', lac.figure('I01'))
finish()
