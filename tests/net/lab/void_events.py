"""The scenario of void-events.sh.

The law: at no reader does a revocation make a device erased. The revoked workshop has failed to
wipe a device of its own, one of a neighbour, and one whose arrival is void too.
"""
import json
import subprocess

from lab import expect, finish, need, network, wait

WIPED, FAILED, FOREIGN, UNKNOWN = SERIALS = [f'5CG000000{i}' for i in range(4)]
server, lac, pont = network(0, 'lac', 'pont')


def erased(node):
    return [serial for serial in SERIALS
            if node.json('show', serial)['devices'][0]['data'] == 'erased']


def expect_erased(serials, indicator):
    """indicator: how many of them are declared refurbished."""
    for node in server, pont:
        expect(wait(lambda n=node: erased(n) == serials, 20), f'the lookups of {node.name}',
               erased(node))
        expect(node.figure('I02e')['numerator'] == indicator, f'the indicators of {node.name}',
               node.figure('I02e'))
    expect(('TO BE ERASED' in pont.run('stock').text) == (FOREIGN not in serials), 'the stock',
           pont.run('stock').text)
    need(lambda: pont.certify().pdf, 'a certificate is written', 20)
    pdf = pont.certify().pdf
    checked = pont.run('verify', pdf, '--json')
    expect(checked.returncode == 0 and json.loads(checked.stdout)['pages'] == 'same',
           'the certificate verifies', checked.text)
    text = subprocess.run(['pdftotext', pdf, '-'], capture_output=True, text=True).stdout
    for serial in FAILED, FOREIGN:
        expect((f'WD{serial}: ERASURE FAILED' in text) == (serial not in serials),
               f'what it says of {serial}', text)
    return ' '.join(text.split()), pont.run('verify', pdf).text


for node, serial in (pont, FOREIGN), (lac, FAILED):
    node.receive(serial)
    node.wipe(serial)
    node.trac('record', 'refurbished_declared', serial)
lac.receive(WIPED)
FIRST_VOID = '4'
lac.wipe(WIPED)
need(lambda: len(lac.events(FOREIGN)) == 3, 'lac has the events of pont')
lac.receive(UNKNOWN)
for serial in FAILED, FOREIGN, UNKNOWN:
    lac.wipe(serial, 'failure')
need(lambda: all(len(node.events(UNKNOWN)) == 2 for node in (server, pont)), 'the events arrive')
expect_erased([WIPED], 0)

server.trac('member', 'revoke', 'lac', '--reason', 'misbehaved', '--from', FIRST_VOID)
need(lambda: pont.status('members_size') == server.status('members_size'), 'pont learns of it')
text, verdict = expect_erased([], 0)
expect('2 events are not counted' in text and '3 failed erasures are void' in text
       and 'void because their author was revoked: 5' in ' '.join(verdict.split()),
       'the certificate and its verifier mention the void events', text + verdict)
expect(server.figure('I01')['numerator'] == 3, 'a void failure adds no device')

for serial in WIPED, FAILED:
    pont.trac('record', 'received', serial, 'origin=network')
for serial in WIPED, FAILED, FOREIGN:
    pont.wipe(serial)
    pont.trac('record', 'refurbished_declared', serial)
need(lambda: server.figure('I02')['numerator'] == 3, 'the new events arrive', 20)
expect_erased([WIPED, FAILED, FOREIGN], 3)
finish()
