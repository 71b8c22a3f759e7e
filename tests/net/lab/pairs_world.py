"""The network of pairs.py, the ways to reach the workshop lac, and the record of the truth."""
import os
import sys
import tempfile
import time

from lab import SEALED, WORK, need, network, sh

CASE = sys.argv[1]
SECOND, ORDER, FIRST, CONTACT, *HAS_RESTARTS = CASE.split('-')
DISK, DRIVE = f'{WORK}/disk', f'{WORK}/drive'

*servers, lac, pont = network(int(sys.argv[2]), 'lac', 'pont')
authority = servers[0]
unplugged = set()
revoked = set()
backups = {node: [] for node in (*servers, lac, pont)}  # directories, the oldest first
# The serial numbers of the devices that went to households. An accident or a decision may have
# cost those in `at_risk`, and those in `void` must not count.
given, at_risk, void = [], set(), set()
unread = []  # the messages that may hold advice, each with its node
told = set()
start = time.monotonic()


def retry(condition, seconds):
    """Is like wait(), but slows down sooner, because a condition here starts many programs."""
    began = time.monotonic()
    while not condition():
        elapsed = time.monotonic() - began
        if elapsed > seconds:
            return False
        time.sleep(min(6, 0.4 + elapsed / 3))
    return True


def read(node, source, message):
    """Keeps a message for its advice, and prints it unless it is a repetition."""
    message = ' '.join(message.replace(f'--home {node.home}', '').split())
    unread.append((node, message))
    line = f'{node.name}, {source}: {message}'.replace(WORK, '')
    if line not in told:
        print(f'{time.monotonic() - start:3.0f} s {line}')
    told.add(line)
    return message


def run(node, *words):
    """Runs a command. Returns its message if it fails, and otherwise None."""
    done = node.run(*words)
    message = read(node, f'trac {" ".join(words)} (exit {done.returncode})', done.text)
    return message if done.returncode else None


def plug(node):
    if node in unplugged:
        unplugged.remove(node)
        sh(f'ip link set {node.port} up')


def unplug(node):
    """The node is stopped first, so that its peers need not wait for a timeout."""
    if node not in unplugged:
        unplugged.add(node)
        node.stop()
        sh(f'ip link set {node.port} down')
        node.start()


def leave():
    """Gives lac its usual kind of contact again."""
    if CONTACT != 'connected':
        unplug(lac)


def carry_drive():
    """Takes the drive of a USB workshop to the last server and back."""
    if CONTACT == 'usb' and lac in unplugged and lac not in revoked:
        for node in lac, servers[-1], lac:
            run(node, 'sync', DRIVE)


def back_up(node):
    backups[node].append(tempfile.mkdtemp(dir=DISK))
    node.trac('backup', '--keys', *SEALED, backups[node][-1])


def work(node):
    """Takes a new device from its donor to a household, and returns its serial number."""
    serial = f'{node.name[:3].upper()}{len(given):07}'
    node.equip(serial)
    given.append(serial)
    if node in revoked:
        void.add(serial)
    return serial


def is_published(serial):
    return all(len(node.events(serial)) == 4 for node in servers)


def publish(node):
    serial = work(node)
    need(lambda: is_published(serial), f'{node.name} publishes')


def risk_unsent():
    """Notes that the events of lac are lost, unless the authority has them."""
    at_risk.update(serial for serial in given
                   if serial.startswith('LAC') and len(authority.events(serial)) < 4)


os.mkdir(DRIVE)
sh(f'mkdir {DISK}; mount -t tmpfs disk {DISK}')
