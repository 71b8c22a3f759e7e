"""The scenarios of slow-attachment.sh. The workshops reach each other only through servers."""
import json
import os
import pty
import re
import signal
import subprocess
import sys
import threading

from lab import BIN, SLOW, WORK, expect, finish, firewall, need, network, unplugged

MB = 1000000


def share(owner, reader, size):
    """Returns the hash of a new file."""
    with open(f'{WORK}/photo.bin', 'wb') as file:
        file.write(os.urandom(size))
    name = owner.json('attach', file.name)['files'][0]['sha256']
    owner.trac('attach', '--share', name, reader.name)
    return name


def fetch(reader, name, owner, *more):
    return reader.run('attach', '--fetch', name, owner.name, *more)


def held(node, name):
    try:
        return os.path.getsize(f'{node.home}/attachments/{name}.part')
    except FileNotFoundError:
        return 0


def delivered(node):
    """Returns the bytes that the node's line has delivered in both directions. The packets that
    it drops are left out, because their number depends on the kernel's congestion control."""
    host = json.loads(node.sh(f'ip -j -s link show h{node.number}'))[0]
    return host['stats64']['rx']['bytes'] + node.traffic()[1]


def transfer(owner, reader, size, what, meanwhile=lambda name: None):
    """Expects that a file arrives, and that it crosses the slow line about once."""
    slow = owner if owner.line else reader
    name = share(owner, reader, size)
    before, results = delivered(slow), []
    thread = threading.Thread(target=lambda: results.append(fetch(reader, name, owner)),
                              daemon=True)
    thread.start()
    meanwhile(name)
    thread.join()
    carried = delivered(slow) - before
    expect(not results[0].returncode, f'{what}: the file arrives', results[0].text)
    expect(carried < 1.5 * size, f'{what}: {carried} bytes are sent for {size}')


def on_terminal(node, *words):
    """Returns what trac prints on a terminal."""
    master, terminal = pty.openpty()
    with subprocess.Popen([*node.enter, f'{BIN}/trac', '--home', node.home, *words],
                          env=node.env, stdout=terminal, stderr=terminal):
        os.close(terminal)
        printed = b''
        try:
            while piece := os.read(master, 4096):
                printed += piece
        except OSError:  # EIO: the program has ended.
            pass
    return printed.decode()


def both_directions():
    *_, lac, pont = network(2, 'lac', 'pont', lines=['lac'])
    lac.line.shape(**SLOW)
    transfer(lac, pont, MB, 'upload')
    transfer(pont, lac, MB, 'download')
    lac.line.shape(**dict(SLOW, kbit=64))
    transfer(lac, pont, MB // 4, 'upload at 64 kbit/s')
    # After a lost packet, several pieces arrive at once, so the file must have many.
    printed = on_terminal(lac, 'attach', '--fetch', share(pont, lac, MB // 4), 'pont')
    expect(len(set(re.findall(r'(\d+)%', printed))) > 3 and 'now on this node' in printed,
           'a terminal shows the progress', printed)


def interrupted():
    server, lac, pont = network(0, 'lac', 'pont', lines=['lac'])

    def restart_all(name):
        for percent, node in (20, lac), (50, server):
            need(lambda: held(pont, name) > MB * percent // 100, f'{percent} % have arrived')
            node.stop(signal.SIGKILL)
            node.start()

    def unplug(name):
        need(lambda: held(pont, name) > MB // 4, 'a quarter has arrived')
        firewall(unplugged(lac))
        need(lambda: lac.status('links') == 0, 'the connection is closed')
        firewall()

    lac.line.shape(**SLOW)
    transfer(lac, pont, MB, 'the owner and the relay restart', restart_all)
    transfer(lac, pont, MB // 2, 'the line fails', unplug)


def causes():
    server, lac, pont = network(0, 'lac', 'pont', lines=['lac'])
    name = share(lac, pont, MB)
    lac.line.shape(**dict(SLOW, kbit=64))
    need(lambda: fetch(pont, name, lac, '--wait', '1').returncode and held(pont, name),
         'the transfer has begun')
    late = fetch(pont, name, lac, '--wait', '1').text
    expect('--wait' in late and 'resume' in late, 'the time limit is named', late)

    lac.line.shape(kbit=2000)
    need(lambda: held(pont, name) > MB // 4, 'the transfer continues without a client')
    lac.stop(signal.SIGKILL)
    gone = fetch(pont, name, lac).text
    expect('stopped after' in gone and 'lac is not connected' in ' '.join(gone.split()),
           'an owner that has left is named', gone)
    missing, before = MB - held(pont, name), delivered(lac)
    lac.line.shape()
    lac.start()
    need(lambda: not fetch(pont, name, lac).returncode, 'the repeated command succeeds')
    carried = delivered(lac) - before
    expect(carried < missing + MB // 5, f'the transfer resumes: {carried} bytes for {missing}')

    name = share(lac, pont, MB)
    os.kill(server.daemon.pid, signal.SIGSTOP)
    silent = fetch(pont, name, lac).text
    expect('no data has arrived from lac' in silent, 'silence is named', silent)


{'directions': both_directions, 'interrupted': interrupted, 'causes': causes}[sys.argv[1]]()
finish()
