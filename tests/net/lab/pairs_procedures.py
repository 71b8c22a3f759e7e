"""The seven procedures of pairs.py, as doc/network.md and doc/operation.md describe them.

A procedure is a list of steps. It has begun after the first step, and ended after the last. A step
returns None, or the message that explains why it is not done.
"""
import shutil
import signal
import tempfile

from lab import SEALED, WORK, need, sh
from pairs_world import (CONTACT, DRIVE, FIRST, SECOND, at_risk, authority, back_up, backups, given,
                         lac, leave, plug, pont, publish, read, revoked, risk_unsent, run, servers,
                         unplug, unplugged, void)

SHIPPED, ABANDONED = STOCK = 'LACSTOCK01', 'LACSTOCK02'
mislaid_drives = {}  # by identity()
unwiped = []  # the devices whose wipe a revocation has voided


def prepare():
    """Gives the network the past that the two procedures need."""
    authority.trac('config', 'set', 'commune', '31555')
    publish(pont)
    for serial in STOCK:
        lac.receive(serial)
        lac.wipe(serial)
        lac.trac('record', 'refurbished_declared', serial)
    publish(lac)
    for node in backups:
        back_up(node)
    publish(lac)
    if 'epoch' in (FIRST, SECOND):
        mislay_drive()
    need(lambda: len(pont.events(given[-1])) == 4, 'the neighbour has the events')
    leave()
    if CONTACT == 'usb':
        lac.trac('sync', '--sign', '--yes', DRIVE)


# --- restore, and reinstall, which is the restore of the authority ---

def lose_machine(node):
    """Restores the first backup with the newest keys, on a machine that has no connection yet."""
    if node is lac:
        risk_unsent()
    node.stop(signal.SIGKILL)
    shutil.rmtree(node.home)
    shutil.rmtree(node.home + '.fence')
    node.trac('restore', '--from', backups[node][0], '--keys', f'{backups[node][-1]}/keys.sealed',
              *SEALED)
    unplugged.discard(node)
    unplug(node)


def end_quarantine(node):
    if node is authority or CONTACT == 'connected':
        plug(node)
    advice = node.trac('recover')
    if node in revoked or not node.status('quarantine'):
        return None
    return read(node, 'trac recover', advice)


# --- retire and revoke ---

def ship_stock():
    lac.send(SHIPPED, pont)


def revoke(*options):
    refusal = run(authority, 'member', 'revoke', 'lac', *options)
    if not refusal:
        revoked.add(lac)
    return refusal


def revoke_for_fraud():
    """Voids the last wipe that the authority knows in the current log, and all later events."""
    serials = [serial for serial in given if serial.startswith('LAC') and serial not in void]
    serial, index = [(serial, int(event['reference'].split('/')[-1])) for serial in serials
                     for event in authority.events(serial) if event['kind'] == 'data_erased'][-1]
    size, = [one['head'] for one in authority.json('members')['members'] if one['name'] == 'lac']
    refusal = revoke('--reason', 'misbehaved', '--from', str(min(index, size)))
    if not refusal:
        (void if index < size else at_risk).update(serials[serials.index(serial):])
        unwiped.append(serial)
    return refusal


def take_over(serial):
    if pont.json('show', serial)['devices'][0]['holder'] == 'lac':
        pont.trac('record', 'received', serial, 'origin=network')
        pont.wipe(serial)


# --- epoch ---

def identity():
    """A drive cannot fork a later epoch, nor a log that newer keys have signed."""
    return lac.status('epoch'), lac.status('link_key')


def mislay_drive():
    """lac signs an event on a drive that is then mislaid, and returns to an older disk image."""
    drive = tempfile.mkdtemp(dir=WORK)
    unplug(lac)
    lac.stop()
    lac.save_image()
    lac.start().receive(f'FORK{len(mislaid_drives):06}')
    lac.trac('sync', '--sign', '--yes', drive)
    for node in servers[-1], lac:
        node.trac('sync', drive)
    lac.stop()
    lac.load_image()
    plug(lac)
    publish(lac.start())
    mislaid_drives[identity()] = drive


def find_drive():
    """The mislaid drive shows the network that the current log of lac has forked."""
    if identity() not in mislaid_drives:
        mislay_drive()
        leave()
    return run(servers[-1], 'sync', mislaid_drives[identity()])


def request_epoch():
    return run(lac, 'recover', '--new-epoch', '--reason', 'fork', '--yes', '-o', 'lac.epoch')


def list_discarded(server):
    return {event['device'] for fork in server.json('evidence')['forks']
            for event in fork['discarded_events']} & set(given)


def record_again():
    """Records the true events that the new epoch has discarded. The server that has read the
    mislaid drive knows them, even if a restart has kept the fork from the authority."""
    for serial in list_discarded(authority) | list_discarded(servers[-1]):
        lac.equip(serial)


# --- succeed ---

def name_guardian():
    sh(f'rm -f {WORK}/guardian.key')
    key = pont.trac('guardian', 'init', 'lab.example', 'guardian.key')
    run(authority, 'guardian', 'name', '1', key)


def propose_successor():
    return (run(authority, 'member', 'succession', '-o', 'succession.txt')
            or run(pont, 'guardian', 'sign', '-y', '--key', 'guardian.key', 'succession.txt'))


PROCEDURES = {
    'restore': [lambda: lose_machine(lac),
                lambda: end_quarantine(lac)],
    'rotate': [lambda: run(lac, 'member', 'rotate', '-o', 'lac.rotate'),
               lambda: run(authority, 'member', 'rotate', '--yes', 'lac.rotate')],
    'retire': [ship_stock,
               lambda: revoke('--reason', 'retired'),
               lambda: take_over(SHIPPED)],
    'revoke': [revoke_for_fraud,
               lambda: take_over(unwiped[-1])],
    'epoch': [find_drive,
              request_epoch,
              lambda: run(authority, 'member', 'epoch', 'lac.epoch')],
    'reinstall': [lambda: lose_machine(authority),
                  lambda: end_quarantine(authority)],
    'succeed': [propose_successor,
                lambda: run(authority, 'member', 'succeed', 'succession.txt')],
}
