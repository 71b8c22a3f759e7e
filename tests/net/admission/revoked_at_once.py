"""Each front end of alpha looks up a device of beta, before and after beta is revoked.

usage: revoked_at_once.py PROGRAMS WORK
"""
import json
import os
import pty
import subprocess
import sys
import time

import client
import driver

programs, work = sys.argv[1:]
alpha, authority = (driver.Workshop(programs, f'{work}/{name}') for name in ('alpha', 'authority'))


def wait_until(what, condition):
    deadline = time.monotonic() + driver.TIMEOUT_S
    while not condition():
        assert time.monotonic() < deadline, what
        time.sleep(0.05)


class Dialogue:
    def __init__(self):
        self.terminal, other = pty.openpty()
        self.process = alpha.spawn(alpha.argv('scan'), stdin=other, stdout=other, stderr=other)
        os.close(other)
        self.read()

    def read(self):
        shown = b''
        while not shown.endswith((b': ', b'? ')):
            shown += os.read(self.terminal, 4096)
        return shown.decode()

    def describe(self, serial):
        os.write(self.terminal, serial.encode() + b'\n')
        return self.read()


def send_to_beta(stream, serial):
    stream.stdin.write(json.dumps({'action': 'sent', 'serial': serial, 'to': 'beta'}) + '\n')
    stream.stdin.flush()
    wait_until('the stream records', lambda: alpha.events(serial, 'transfer_sent'))


def arrival_counts(serial):
    """Returns for the application, the dialogue and the API whether the device's arrival counts."""
    events = api.get('/devices/' + serial)['devices'][0]['events']
    return ['At another workshop' in alpha.get('/device/' + serial),
            'Received at beta' in dialogue.describe(serial), events[0]['proof'] == 'proved']


alpha.start_web()
api = client.new_client('reader', 'read')
dialogue = Dialogue()
stream = alpha.spawn(alpha.argv('record', '--json', '-'), stdin=subprocess.PIPE,
                     stdout=subprocess.PIPE, text=True)
try:
    assert arrival_counts('5CG8BETA01') == [True] * 3
    send_to_beta(stream, '5CG8ALPHA1')
    connection = api.connection.sock

    assert authority.run('member', 'revoke', 'beta', '--from', '0', '--reason', 'misbehaved',
                         '--yes'), authority.last_reply
    size = authority.query('status')['members_size']
    wait_until('alpha has the revocation', lambda: alpha.query('status')['members_size'] == size)

    assert arrival_counts('5CG8BETA02') == [False] * 3
    assert api.connection.sock is connection, 'another process has answered'
    send_to_beta(stream, '5CG8ALPHA2')
    warnings = json.loads(stream.communicate()[0])['warnings']
    assert [(w['line'], w['code']) for w in warnings] == [(2, 'revoked_recipient')], warnings
finally:
    for process in dialogue.process, stream, alpha.web:
        driver.kill_group(process)
