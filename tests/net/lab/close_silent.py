"""The scenario of close-silent.sh. The workshop ile works by USB, as doc/network.md describes."""
import contextlib
import os
import pty
import subprocess

from lab import BIN, WORK, expect, finish, need, network, sh, wait

READY, SHIPPED, UNERASED, SENT = (f'5CG000000{i}' for i in range(4))
CLOSED = 'closed or left'
DRIVE = f'{WORK}/usb'
server, ile, pont = network(0, 'ile', 'pont')


def retire(name, *more):
    return server.run('member', 'revoke', name, '--reason', 'retired', *more)


def retire_in_terminal(name, answers):
    keyboard, terminal = pty.openpty()
    os.write(keyboard, answers.encode())
    done = subprocess.run([*server.enter, f'{BIN}/trac', '--home', server.home,
                           'member', 'revoke', name, '--reason', 'retired'],
                          env=server.env, stdin=terminal, stdout=terminal, stderr=terminal)
    os.close(terminal)
    screen = b''
    with contextlib.suppress(OSError):  # The end of a terminal's output is an error.
        while chunk := os.read(keyboard, 4096):
            screen += chunk
    return done.returncode, ' '.join(screen.decode().split())


def is_revoked(name):
    return any(m['name'] == name and m['revoked'] for m in server.json('members')['members'])


def count(indicator):
    return server.figure(indicator).get('numerator', 0)


def carry_drive():
    for node in ile, server:
        node.trac('sync', DRIVE)


def read_certificate(node):
    need(lambda: node.certify('--pending').pdf, 'a certificate is written')
    pdf = node.certify('--pending').pdf
    text = subprocess.run(['pdftotext', pdf, '-'], text=True, capture_output=True).stdout
    return pdf, ' '.join(text.split())


for serial in READY, SHIPPED:
    ile.receive(serial)
    ile.wipe(serial)
    ile.trac('record', 'refurbished_declared', serial)
ile.receive(UNERASED)
ile.send(SHIPPED, pont)
need(lambda: pont.events(SHIPPED), 'the shipment is known')
pont.trac('record', 'transfer_received', SHIPPED)
pont.receive(SENT)
pont.send(SENT, ile)
need(lambda: count('I28') == 2 and len(server.events(SENT)) == 2, 'two devices are ready')

ile.stop()
sh(f'ip link set {ile.port} down')
ile.start()
today = server.status('started')[:10]
for words in (), ('--json',), ('--quiet',):
    done = retire('ile', *words)
    expect(done.returncode == 77 and f'contact: {today}' in done.text and not is_revoked('ile'),
           f'silence is refused, with the last contact {words}', done.text)
status, text = retire_in_terminal('ile', 'y\nn\n')
expect(status == 77 and f'contact: {today}' in text and not is_revoked('ile'),
       'a terminal asks a second time', text)
expect('Shipments to ile that have not arrived: 1' in text, 'shipments to it are counted', text)

os.mkdir(DRIVE)
ile.trac('sync', '--sign', '--yes', DRIVE)
ile.equip('ILE0000001')
ile.trac('indicators', 'send', '--yes')
carry_drive()  # The server confirms the log, so that the second visit signs the events.
carry_drive()
expect(ile.status('unpublished') == 0, 'the drive has taken all events', ile.run('status').text)
status, text = retire_in_terminal('ile', 'y\ny\n')
expect(status == 0 and is_revoked('ile'), 'a confirmation retires it', text)
expect(wait(lambda: count('I03') == 1), 'its last household counts', server.figure('I03'))

expect(count('I28') == 1 and count('I02') == 3, 'only its abandoned stock leaves the indicators',
       (count('I28'), count('I02')))
need(lambda: pont.status('members_size') == server.status('members_size'), 'pont is informed')
for serial, is_closed in (READY, True), (UNERASED, True), (SENT, True), (SHIPPED, False):
    shown = ' '.join(pont.trac('show', serial).split())
    expect((CLOSED in shown) == is_closed, f'the lookup of {serial} is right', shown)
expect(pont.json('show', READY)['devices'][0]['holder_closed'], 'JSON says so too')
pdf, text = read_certificate(pont)
expect(CLOSED in text and 'no recorded wipe yet' not in text and 'Ready, at the workshop' in text,
       'the certificate says so', text)
expect(pont.run('verify', pdf).returncode == 0, 'and verifies', pont.run('verify', pdf).text)

pont.trac('record', 'received', READY, 'origin=network')
expect(wait(lambda: count('I28') == 2) and CLOSED not in pont.trac('show', READY),
       'a device that is taken over is in stock again', server.figure('I28'))

sh(f'ip link set {ile.port} up')
ile.restart()
expect(wait(lambda: any('refuses' in alert for alert in ile.status('alerts'))),
       'a node that was revoked while it was off says that it is refused', ile.run('status').text)
finish()
