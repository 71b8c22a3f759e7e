"""The scenario of true-status.sh."""
import json
import os
import re
import signal

from lab import Node, expect, finish, firewall, need, network, nodes, pass_days, unplugged, wait

server, lac, pont = network(0, 'lac', 'pont')


def data_of(serial):
    return lac.json('show', serial)['devices'][0]['data']


def check_references():
    lac.back_up()
    lac.receive('OLD0000001')
    lac.wipe('OLD0000001')
    need(lambda: len(server.events('OLD0000001')) == 2, 'the events arrive')
    server.stop()
    lac.restore().receive('NEW0000001')
    wipe, = json.loads(lac.wipe('NEW0000001', 'success', '--json').stdout)['events']
    server.start()
    need(lambda: len(server.events('NEW0000001')) == 2, 'the quarantine ends')
    lac.restart()
    stale = wipe['reference']
    for words in (('undo', stale), ('undo', 'lac/0-1'), ('edit', stale, 'tool=hdparm'),
                  ('record', 'corrected', f'target={stale}', 'reason=did_not_occur')):
        done = lac.run(*words)
        expect(done.returncode and 'is ambiguous' in done.text, f'trac {words[0]} asks', done.text)
    held, _ = re.findall('[0-9a-f]{32}', done.text)
    lac.trac('undo', held)
    expect(held == wipe['id'] and data_of('OLD0000001') == 'erased' != data_of('NEW0000001'),
           'the advice undoes the right wipe')
    expect(lac.run('undo', 'lac/2').returncode == 0, 'other references work')


def check_move():
    server.stop()
    server.renumber(9)
    server.start().trac('member', 'move', 'server', f'{server.ip}:7500')
    line = server.trac('join')
    expect(f'{server.ip}:7500' in line, 'the join line has the new address', line)
    Node('val').join(server).stop()
    advice, = [alert for alert in server.status('alerts') if 'address' in alert]
    server.trac(*advice.split('sudo trac ')[1].split())
    server.trac('reload')
    expect(server.ip in advice and not [a for a in server.status('alerts') if 'address' in a],
           'the advice has the new address, and helps', server.status('alerts'))
    for shop in lac, pont:
        shop.trac('join', line)
        need(lambda s=shop: 'server' in s.linked(), 'the workshops follow')


def check_sleep():
    serial = '5CG0000001'
    lac.receive(serial)
    lac.wipe(serial)
    lac.send(serial, pont)
    need(lambda: len(pont.events(serial)) == 3, 'the shipment arrives')
    firewall(unplugged(lac))
    os.killpg(lac.daemon.pid, signal.SIGSTOP)
    pont.trac('record', 'received', serial, 'origin=network')
    pont.wipe(serial, 'failure')
    need(lambda: len(server.events(serial)) == 5, 'the failed wipe arrives')
    for node in nodes:
        node.clock(14 * 3600)
    os.killpg(lac.daemon.pid, signal.SIGCONT)
    expect(not lac.json('show', serial)['complete'], 'the first lookup after a sleep warns')
    firewall()
    need(lambda: lac.json('show', serial)['complete'] and data_of(serial) == 'failed',
         'the lookup becomes current')


def check_absence():
    def is_reported():
        return any('no server' in line for line in lac.problems())

    pont.add_peer(lac)
    server.stop()
    pass_days(40, lac, pont)
    expect(wait(is_reported), 'weeks without a server raise an alert', lac.run('doctor').text)
    pass_days(40, server)
    expect(wait(lambda: not is_reported()), 'a server ends it', lac.run('doctor').text)


check_references()
check_move()
check_sleep()
check_absence()
finish()
