"""Runs two procedures, follows the advice that the programs print, and checks the law.

usage: pairs.py SECOND-ORDER-FIRST-CONTACT[-restarts] HUBS

The procedures (pairs_procedures.py) concern the authority or the workshop lac. ORDER is "after" or
"during". CONTACT is one of:
  connected  lac has a connection.
  absent     lac has none until both procedures are over, or until they cannot continue without it.
  usb        lac exchanges a drive with a server, and connects only when a message asks for that.

The law: every remaining member publishes again, certificates verify, the servers count the truth or
give a lower bound, and no alert stays. Each procedure must end, unless the programs refuse it
because lac is revoked, or because the same procedure has just been completed.

A case that ends with "-restarts" also checks the laws of pairs_restarts.py after each step, and
after each consent or reload.
"""
import re

from lab import expect, failures, finish
from pairs_procedures import PROCEDURES, STOCK, name_guardian, prepare, record_again, revoke
from pairs_restarts import check_restart
from pairs_world import (CASE, CONTACT, DRIVE, FIRST, ORDER, SECOND, at_risk, authority, back_up,
                         carry_drive, given, is_published, lac, leave, plug, pont, read, retry,
                         revoked, risk_unsent, run, servers, unplugged, unread, void, work)

PATIENCE_S = 120
# The refusals that end a procedure: at a revoked workshop, and if it was done in the meantime.
REVOKED = '"lac" is (already )?revoked|log is healthy|not the current keys of a member'
DUPLICATE = 'log is healthy|has named no guardians'
started = []
reports = []  # A workshop can send only one early report in a month.


class Procedure:
    def __init__(self, name):
        self.name, self.steps, self.position, self.refusal = name, PROCEDURES[name], 0, ''
        started.append(self)

    def is_over(self):
        return (self.position == len(self.steps)
                or lac in revoked and re.search(REVOKED, self.refusal)
                or (FIRST, ORDER) == (SECOND, 'during') and re.search(DUPLICATE, self.refusal)
                and any(one.position == len(one.steps) for one in started))

    def step(self):
        """Tries the next step, and follows the advice. Returns True if the step is done."""
        refusal = self.refusal = self.steps[self.position]() or ''
        self.position += not refusal
        if not refusal:
            check_restart(authority, lac)
        follow_advice()
        return not refusal

    def advance(self):
        while not self.is_over() and self.step():
            pass
        return self.is_over()


def follow_advice():
    """Does what the unread messages advise. Nothing else in this test repairs anything."""
    def says(pattern):
        return re.search(pattern, message, re.IGNORECASE)

    done = set()
    while unread:
        node, message = unread.pop(0)
        if (node, message) in done:
            continue
        done.add((node, message))
        refused = next((one for one in started if one.refusal == message), None)
        if says('(run|see) trac recover(?! --)'):
            run(node, 'recover')
        if says('trac reload'):
            run(node, 'reload')
            check_restart(node)
        if says('back up (the )?keys/? now|make a backup now|run trac backup DIR'):
            back_up(node)
        if says('trac backup --confirm-code'):
            node.confirm_code()
        if says('trac sync --sign'):
            run(node, 'sync', '--sign', '--yes', DRIVE)
        if says('name them first with trac guardian name'):
            name_guardian()
        if says('for a new (request|one)|succession again|already approved') and refused:
            refused.position -= 1
            refused.refusal = ''
        if says('connect this node to the network: a USB') and CONTACT == 'usb':
            plug(node)
        if says(r'awaits: lac\. .* --consent') and lac in unplugged:
            check_restart(node)
            run(node, 'recover', '--consent', '--yes')
            check_restart(node)
        if says('trac evidence lists'):
            record_again()
        if says('trac indicators send there') and CONTACT == 'usb' and not reports:
            reports.append(run(lac, 'indicators', 'send', '--yes'))
        elif (end := says(r'add --from (\d+)')) and may_end_at(int(end[1])):
            refused.refusal = revoke('--reason', 'retired', '--from', end[1]) or ''
            refused.position += not refused.refusal


def may_end_at(size):
    """The operator gives up the last events of a workshop only while it is absent."""
    if CONTACT == 'absent' and lac in unplugged:
        risk_unsent()
        return True
    status = lac.json('status')
    return status['own_size'] == size and not status['waiting']


def remaining():
    return [node for node in (*servers, lac, pont) if node not in revoked]


def read_alerts(node):
    return [read(node, 'trac doctor', f'{check["says"]} -> {check["todo"]}')
            for check in node.json('doctor')['checks'] if not check['good']]


def attend():
    """Carries the drive, and lets every operator act on the alerts. Returns those alerts."""
    carry_drive()
    alerts = [alert for node in remaining() for alert in read_alerts(node)]
    follow_advice()
    return alerts


def require(condition, what):
    if not retry(condition, PATIENCE_S):
        expect(False, what, [one.refusal for one in started])
        finish()


def complete_procedures():
    def have_ended():
        attend()
        return all([procedure.advance() for procedure in started])

    if CONTACT == 'absent' and not retry(have_ended, 12):
        plug(lac)
    require(have_ended, 'the procedures end')


def check_publishing(nodes):
    waiting = [work(node) for node in nodes]

    def have_published():
        attend()
        waiting[:] = [serial for serial in waiting if not is_published(serial)]
        return not waiting

    require(have_published, 'every member publishes')


def check_statement():
    def has_spread():
        attend()
        return len({node.status('members_size') for node in remaining()}) == 1

    def is_refused():
        refusal = run(authority, 'member', 'move', 'server', f'{authority.ip}:7500')
        attend()
        return refusal

    require(lambda: not is_refused(), 'the authority can change the members')
    require(has_spread, 'every member has the list of members')


def is_certified(node):
    done = node.certify()
    if node in unplugged and 'add --here' in done.text:
        done = node.certify('--here')
    if not done.returncode:
        done = node.run('verify', done.pdf, '--authority', f'{pont.home}/authority.vkey')
    if done.returncode:
        read(node, 'certificate', done.text)
    return not done.returncode


def find_miscounts(server):
    """The lookups must show what happened, and the indicators must agree with the lookups."""
    collected, counted, ready = set(), set(), set()
    for serial in *given, *STOCK:
        for device in server.json('show', serial).get('devices', []):
            valid = {(e['kind'], e['reference'][:3].upper()) for e in device['events']
                     if e['counted']}
            if ('received', serial[:3]) in valid:
                collected.add(serial)
            if device['state'] == 'distributed':
                counted.add(serial)
            elif (('refurbished_declared', 'LAC') in valid and device['state'] != 'in_transfer'
                  and not (revoked and device['holder'] == 'lac')):
                ready.add(serial)
    wrong = sorted(set(given) - counted - at_risk - void | counted & void)
    truth = {'I01': len(collected), 'I03': len(counted), 'I03t': len(counted), 'I28': len(ready)}
    for figure in server.json('indicators', *truth)['figures']:
        name, value, status = figure['id'], figure['numerator'], figure['status']
        if value > truth[name] or value < truth[name] and status == 'exact':
            wrong.append(f'{name} is {value}, {status}, instead of {truth[name]}')
    return wrong


def check_law():
    check_publishing(remaining())
    check_statement()
    is_calm = retry(lambda: not attend(), PATIENCE_S)
    expect(is_calm, 'no alert stays', is_calm or attend())
    expect(retry(lambda: all([is_certified(node) for node in remaining()]), PATIENCE_S),
           'the certificates verify')
    is_true = retry(lambda: not any(map(find_miscounts, servers)), PATIENCE_S)
    expect(is_true, 'the servers count the truth', is_true or list(map(find_miscounts, servers)))


def main():
    prepare()
    work(lac)
    require(Procedure(FIRST).step, 'the first procedure begins')
    work(lac)
    if ORDER == 'after':
        complete_procedures()
        check_publishing([one for one in remaining() if CONTACT == 'usb' or one not in unplugged])
        leave()
    retry(Procedure(SECOND).advance, 3)
    work(lac)
    complete_procedures()
    if CONTACT == 'absent':
        plug(lac)
    work(lac)
    check_law()
    print(f'{CASE}:', 'FAILED' if failures else 'ok',
          *[f'- {one.name} is refused: {one.refusal}' for one in started if one.refusal])
    finish()


main()
