"""The scenario of restore-authority.sh. The network has no hub."""
import shutil

from lab import SEALED, Node, expect, finish, need, network, wait

server, = network(0)


def move():
    """Tries a statement that changes nothing."""
    return server.run('member', 'move', 'server', f'{server.ip}:7500')


def is_healthy():
    return not server.status('quarantine')


def attestation():
    """Returns what a new certificate of lac states about its completeness."""
    need(lambda: lac.certify('--pending').pdf, 'a certificate is written')
    return lac.json('verify', lac.certify('--pending').pdf)['attestation']['state']


server.back_up()
lac = Node('lac').join(server)
lac.receive('5CG0000001')
need(lambda: server.events('5CG0000001'), 'the event arrives')
server.restore()
expect(wait(lambda: server.events('5CG0000001') and is_healthy()),
       'the backup of the founding gets its members back', server.run('recover').text)
expect(attestation() == 'complete', 'the authority attests once all members have answered')
lac.stop()
expect(not server.restart().json('recover')['unconfirmed'], 'its doubt has ended for good')
expect(move().returncode == 0, 'no consent is needed')
lac.start()

# Only val and mont know that val was admitted.
mont = Node('mont').join(server)
server.back_up()
lac.stop()
val = Node('val').join(server)
need(lambda: val.status('members_size') == server.status('members_size'), 'val has the list')
size = server.status('members_size')
val.stop()
mont.stop()
server.restore()
lac.start()
need(is_healthy, 'the quarantine ends')
server.restart()
need(lambda: 'lac' in server.linked(), 'lac is connected')
done = move()
expect(done.returncode == 77 and 'awaits: mont.' in done.text, 'the awaited member is named',
       done.text)
expect(server.json('recover')['unconfirmed'] == ['mont'], 'trac recover names it too')
expect(attestation() == 'none', 'it attests nothing meanwhile')
invitation = server.trac('invite', 'neuf', '--commune', '31555', '--quiet')
neuf = Node('neuf')
done = neuf.run('join', '--yes', invitation)
expect(done.returncode == 71 and server.status('members_size') < size, 'nobody is admitted',
       done.text)

val.start()
expect(wait(lambda: server.status('members_size') == size and 'server' in val.linked()),
       'an unknown member brings the longer list', val.run('peers').text)
expect(move().returncode == 77, 'mont is still awaited')
server.trac('recover', '--consent', '--yes')
done = neuf.run('join', '--yes', invitation)
expect(done.returncode == 0, 'consent lets the same invitation work', done.text)
expect(move().returncode == 0 and not server.restart().json('recover')['unconfirmed'],
       'the first statement ends the doubt')
mont.start()
need(lambda: len({node.status('members_size') for node in (server, lac, mont)}) == 1,
     'all have the list')
expect(not any(node.status('forks') for node in (server, lac, mont, val)), 'nothing has forked')

# Only the keys are left, and the address has changed.
shutil.copy(f'{server.home}.backup/keys.sealed', f'{server.home}.sealed')
server.stop()
shutil.rmtree(server.home)
shutil.rmtree(server.home + '.fence')
server.renumber(9)
server.trac('restore', '--keys', f'{server.home}.sealed', *SEALED)
server.trac('config', 'set', 'address', f'tcp://{server.ip}:7500')
expect('trac join LINE at a workshop' in ' '.join(server.start().trac('recover').split()),
       'the advice covers a new address')
lac.trac('join', server.trac('join'))
expect(wait(lambda: server.events('5CG0000001')), 'the advice helps', server.run('status').text)
finish()
