"""Observes how tracd treats each request, and compares the result with permissions.tsv.

usage: permissions.py members HUB_ADDRESS | waits | local ROLE NODE | compare; see permissions.sh
"""
import itertools
import json
import pathlib
import re
import sys

from control import (DEVICE, DONOR, LOT, RECEIPT, REFUSAL, SERIAL, SIREN, TYPES, WATCH, WORK,
                     Member, Node, check_answered, lookup, lookup_list, parse, request)
from damage import pack
from member import origin, stocked

TABLE = pathlib.Path(__file__).with_suffix('.tsv')
COLUMNS = ['workshop asks hub', 'hub asks hub', 'trac at hub', 'commits at hub',
           'trac at workshop', 'commits at workshop', 'waits for']
FAULT_NAMES = re.findall(r'^\tX\((\w+),', pathlib.Path('proto/base/fault.h').read_text(), re.M)
# The refusals that do not come from the handler of a request.
GENERAL_REFUSALS = {
    'a hub answers only requests about devices and identifiers': 'forbidden',
    'does not know the request': 'unknown',
    'this node does not store all logs': 'lacks logs',
}
HASH, EVENT_ID = bytes(range(32)), bytes(range(16))
HERE = [5, 1]
I01 = [10, b'I01']
ALPHA = [4, b'alpha']


def sign_publication(file):
    return request('sign_publication', [1, b'2025-01'], [2, b'2025-12'], [3, 5],
                   [4, [[1, file], [2, HASH]]])


# Each type has a row under its own name, with an empty request unless one is given here.
REQUESTS = {name: request(name) for name in TYPES} | {
    'append': request('append', [1, stocked('5CG8000NEW')]),
    'append dry_run': request('append', [1, stocked('5CG8000DRY')], [4, 1]),
    'append empty': request('append'),
    'attest': request('attest', [1, SIREN]),
    'commit': request('commit', [2, EVENT_ID]),
    'confirm': request('confirm', [1, origin('alpha')]),
    'explain': request('explain', [1, [I01]]),
    'explain here': request('explain', [1, [I01]], [3, 1]),
    'explain invalid': request('explain', [1, [[10, b'I99']]]),
    'explain structure': request('explain', [1, [ALPHA, I01]]),
    'explain structure no figure': request('explain', [1, [ALPHA]]),
    'feed': request('feed', [2, 1]),
    'forget': request('forget', [1, EVENT_ID]),
    'holders': request('holders', [1, origin('alpha')], [2, 0]),
    'horizon households': request('horizon', [5, 1]),
    'ids': request('ids', [1, EVENT_ID]),
    'indicators': request('indicators', I01),
    'indicators agreement': request('indicators', [10, b'I30'], [11, b'']),
    'indicators agreement structure': request('indicators', I01, ALPHA, [11, b'']),
    'indicators at invalid': request('indicators', I01, [15, b'no snapshot']),
    'indicators invalid': request('indicators', [10, b'I99']),
    'indicators recompute': request('indicators', I01, [8, 1]),
    'indicators structure': request('indicators', I01, ALPHA),
    'lookup': request('lookup', [1, SERIAL]),
    'lookup device': lookup(DEVICE, SERIAL),
    'lookup device here': lookup(DEVICE, SERIAL, HERE),
    'lookup donor name': lookup(DONOR, b'Mairie de Toulouse'),
    'lookup donor siren': lookup(DONOR, SIREN),
    'lookup donor siren own_newest': lookup(DONOR, SIREN, [7, 1]),
    'lookup donor without query': request('lookup', [2, DONOR]),
    'lookup list of 128': lookup_list(128),
    'lookup list of 129': lookup_list(129),
    'lookup lot': lookup(LOT, b'L-1'),
    'lookup receipt': lookup(RECEIPT, b'alpha/0'),
    'lookup watch': lookup(WATCH, b'limbo'),
    'lookup watch own_newest': lookup(WATCH, b'alarm', [7, 1]),
    'lookup watch recipient': lookup(WATCH, b'limbo', [4, b'beta']),
    'partners': request('partners', [1, b'beta']),
    'recipients': request('recipients', [1, EVENT_ID]),
    'recipients changed': request('recipients', [1, EVENT_ID], [4, b'']),
    'recipients forget': request('recipients', [1, EVENT_ID], [3, 1]),
    'recipients name': request('recipients', [5, b'Camille Exemple']),
    'sayers': request('sayers', [1, b'Camille Exemple']),
    'search': request('search', [1, b'5CG8']),
    'search inside': request('search', [1, b'8123'], [4, 1]),
    'search name': request('search', [1, b'Camille']),
    'show': request('show', [1, HASH]),
    'sign_proof': request('sign_proof', [1, HASH], [2, HASH], [3, SIREN], [4, 2025]),
    'sign_publication': sign_publication(b'indicators.csv'),
    'sign_publication report': sign_publication(b'report.pdf'),
    'words': request('words', [1, b'HP']),
    'own_events': request('own_events', [1, b'5CG8123ABC']),
    '(no body)': pack([[92, HASH]]),
    '(malformed)': b'\xff',
}
# Nothing can follow the request to stop.
ORDER = sorted(REQUESTS.keys() - {'stop'}) + ['stop']


def describe(reply):
    if REFUSAL not in reply:
        return 'answered'
    refusal = parse(reply[REFUSAL])
    code, text = FAULT_NAMES[refusal[1]], refusal[2].decode()
    reasons = [reason for words, reason in GENERAL_REFUSALS.items() if words in text]
    return ' '.join([code, *reasons])


def save(column, cells):
    (WORK / f'{column}.json').write_text(json.dumps(cells))


def observe_members(address):
    for column, name in ('workshop asks hub', 'beta'), ('hub asks hub', 'nantes'):
        member = Member(name, address)
        save(column, {row: describe(member.ask(REQUESTS[row])) for row in ORDER})
        member.close()


def find_unanswered(node, rows):
    """Returns the rows whose requests are still unanswered when the worker thread is idle."""
    clients = {row: node.submit(REQUESTS[row]) for row in rows}
    check_answered(node.client.ask(lookup_list(129, HERE)))  # The worker keeps the order.
    node.catch_up()
    unanswered = {row for row, client in clients.items() if not client.has_reply()}
    for client in clients.values():
        client.close()
    return unanswered


def observe_waits():
    node, rows = Node('alpha'), ORDER[:-1]
    with node.timers_frozen(), node.hub_silent('lille'):
        cells = dict.fromkeys(find_unanswered(node, rows), 'hubs')
        with node.date_changed():
            others = [row for row in rows if row not in cells]
            cells |= dict.fromkeys(find_unanswered(node, others), 'clock')
            check_answered(node.client.ask(REQUESTS['stop']))
    save('waits for', {row: cells.get(row, '-') for row in ORDER})


def is_in_journal(node, serial):
    with open(WORK / node.name / 'store/journal', 'rb') as journal:
        return serial.encode() in journal.read(4096)


def leave_in_journal(node, serial):
    check_answered(node.client.ask(request('commit_journal')))
    node.catch_up()
    check_answered(node.client.ask(request('append', [1, stocked(serial)])))
    node.catch_up()
    assert is_in_journal(node, serial), f'the journal was committed without a request: {serial}'


def observe_local(role, name):
    """The node has no connection, so only a request can cause a commit."""
    node, outcomes, commits = Node(name), {}, {}
    with node.timers_frozen():
        for number, row in enumerate(ORDER[:-1]):
            serial = f'8CC9{number:06}'
            leave_in_journal(node, serial)
            outcomes[row] = describe(node.client.ask(REQUESTS[row]))
            commits[row] = 'no' if is_in_journal(node, serial) else 'yes'
        outcomes['stop'], commits['stop'] = describe(node.client.ask(REQUESTS['stop'])), '-'
    save(f'trac at {role}', outcomes)
    save(f'commits at {role}', commits)


def read_table():
    """Returns the cells of each row, without the note."""
    lines = [line.split('\t') for line in TABLE.read_text().splitlines() if line[0] != '#']
    return {cells[0]: cells[1:1 + len(COLUMNS)] for cells in lines[1:]}


def compare():
    columns = [json.loads((WORK / f'{column}.json').read_text()) for column in COLUMNS]
    observed, expected = {row: [cells[row] for cells in columns] for row in ORDER}, read_table()
    lines = ['\t'.join([row, *observed[row]]) + '\n' for row in sorted(observed)]
    (WORK / 'observed.tsv').write_text(''.join(lines))
    differences = [
        f'{row}: {column}: expected {wanted}, found {found}'
        for row in sorted(observed.keys() | expected.keys())
        for column, wanted, found in itertools.zip_longest(
            COLUMNS, expected.get(row, []), observed.get(row, []), fillvalue='no row')
        if wanted != found]
    if differences:
        sys.exit('\n'.join([*differences, f'The observed rows are in {WORK}/observed.tsv']))


STEPS = {'members': observe_members, 'waits': observe_waits, 'local': observe_local,
         'compare': compare}
STEPS[sys.argv[1]](*sys.argv[2:])
