#!/usr/bin/python3 -B
"""Checks on random records that a batch gives the same result as its records one by one.

The result is the histories, the warnings of each record, the shelves, the notes and the requests.
The entrances are a stream, the API and a list. Each batch has more than 100 records.

usage: batches.py BIN_DIR SEED
"""
import contextlib
import csv
import datetime
import json
import random
import signal
import sqlite3
import sys
import tempfile
from pathlib import Path

sys.path.append(str(Path(__file__).parent.parent / 'lib'))

from entrances import Api  # noqa: E402

DEVICES = [f'5CG{n * 7919:06}XY' for n in range(1, 13)]
NEEDS = [f'n-7f3a9c{n:02}' for n in range(12)]
RECORDS = 170
# Most records confirm whatever they contradict, so that the histories get odd.
CODES = ('already_gone,already_here,foreign_disk,never_left,never_received,not_arrived,not_working,'
         'repeated,request_met,request_taken,reserved,still_away,unknown_request,wrong_reason')
HOUSEHOLD = {'recipient_type': 'final_user', 'public': 'low_income', 'department': '31'}
RETRIED_WIPE = [{'kind': 'wiped', 'result': 'failure'}, {'kind': 'wiped'}]


def choose_step(chance):
    shelf, disk = f'S{chance.randrange(4)}', f'WD{chance.randrange(6) * 104729:08}'
    wipe = {'medium.serial': disk, 'medium.type': 'hdd', 'level': 'clear', 'tool': 'nwipe',
            'technique': 'overwrite', 'verification': 'full', 'result': 'success', 'maker': 'HP'}
    return chance.choice([
        {'kind': 'received', 'maker': 'HP', 'device_type': 'laptop', 'shelf': shelf},
        {'kind': 'received', 'maker': 'HP', 'origin': 'external', 'donor_type': 'company',
         'device_type': 'laptop'},
        {'kind': 'wiped'}, {'kind': 'wiped', 'result': 'failure'}, {'kind': 'data_erased', **wipe},
        {'kind': 'tested', 'failed': chance.choice(['0', 'keyboard'])},
        {'kind': 'ready', 'grade': 'a'},
        {'kind': 'stored', 'shelf': shelf},
        {'kind': 'disk_changed', 'destination': 'to_stock', 'part': 'new'},
        {'kind': 'reserved', 'need': chance.choice(NEEDS)},
        {'kind': 'reserved', 'need': chance.choice(NEEDS)},
        {'kind': 'given'}, {'kind': 'given', **HOUSEHOLD},
        {'kind': 'lent', 'due': '2040-01-31', **HOUSEHOLD},
        {'kind': 'made_available', 'maker': 'HP', 'mode': 'donation', **HOUSEHOLD},
        {'kind': 'returned', 'reason': chance.choice(['loan_ended', 'after_sales'])},
        {'kind': 'handed_back'},
    ])


def generate(seed, is_list):
    """Returns records in which a device is often named again soon. A list needs dates, and has
    neither requests nor notes in its rows."""
    chance = random.Random(seed)
    records = [{'kind': 'need_requested', 'need': need, 'device_type': 'laptop',
                'public': 'low_income'} for need in NEEDS[1:] if not is_list]
    device = DEVICES[0]
    for number in range(RECORDS):
        device = device if chance.random() < 0.6 else chance.choice(DEVICES)
        record = choose_step(chance) | {'serial': device}
        if is_list:
            record['date'] = str(datetime.date(2025, 1, 1) + datetime.timedelta(number))
        elif 'maker' not in record and chance.random() < 0.2:
            record['note'] = f'remark {number}'
        records.append(record | {'confirm': CODES} if chance.random() < 0.9 else record)
    if not is_list:  # A batch builds these pairs within a millisecond.
        records += [step | {'serial': device, 'confirm': CODES}
                    for device in DEVICES for step in RETRIED_WIPE]
    return records


def by_stream(shop, records):
    text = ''.join(json.dumps(record) + '\n' for record in records)
    answer = shop.trac('record', '-', text=text, statuses=(0, 65) if len(records) == 1 else (0,))
    return answer if answer.get('recorded') else None


def by_api(shop, records):
    return shop.post('', records)


def by_list(shop, records):
    names = dict.fromkeys(['kind', 'serial', 'date', 'result', 'shelf', 'failed'])
    names |= {name: None for record in records for name in record}
    path = shop.write('.csv', '')
    with open(path, 'w', newline='', encoding='utf-8') as file:
        writer = csv.DictWriter(file, names)
        writer.writerow({name: name for name in names} | {'kind': 'action'})
        writer.writerows({'result': 'success'} | record if record['kind'] == 'wiped' else record
                         for record in records)
    return shop.trac('import', path, statuses=(0, 1, 65))


def observe(shop):
    seen = []
    for serial in DEVICES:
        for device in shop.trac('show', serial, statuses=(0, 1, 66)).get('devices', []):
            seen += [(serial, device['state'], device['data'], device['donor_data'])]
            for position, event in enumerate(device['events']):
                # A citation and a placeholder depend on the ids of a node's events.
                disk = event['body'].get('medium', {})
                disk.update({name: disk[name][:size] for name, size in (('wwn', 6), ('entry', 0))
                             if name in disk})
                for name in 'target', 'replacement':
                    event['body'].pop(name, None)
                seen.append((serial, position, event['kind'], event['body'], event['notes']))
    with contextlib.closing(sqlite3.connect(Path(shop.shop.home, 'bench', 'private.db'))) as db:
        seen += db.execute('SELECT id, device, shelf, due, reserved_for FROM placements')
        seen += db.execute('SELECT id, device, text FROM notes')
    for option in [], ['--closed']:
        seen += sorted((one['request'], one['state'])
                       for one in shop.trac('requests', *option)['requests'])
    return seen


@contextlib.contextmanager
def new_workshop(programs):
    with tempfile.TemporaryDirectory(prefix='batches-') as work:
        shop = Api(programs, Path(work, 'shop'))
        try:
            shop.start()
            yield shop
        finally:
            shop.stop()


def list_warnings(answer, first=0):
    return [(first + one['index'], one['device'], one['code']) for one in answer['warnings']]


def dismiss_waiting(shop):
    """A refused record would hold back later ones, and might be recorded after them."""
    for item in shop.trac('review')['items']:
        shop.trac('review', '--dismiss', str(item['number']), '--reason', 'other')


def play_singly(programs, records, record):
    """Returns the records that are accepted, their warnings, and the result."""
    accepted, warnings, count = [], [], 0
    with new_workshop(programs) as shop:
        for one in records:
            answer = record(shop, [one])
            if answer and answer.get('recorded'):
                accepted.append(one)
                warnings += list_warnings(answer, count)
                count += answer['recorded']
            else:
                dismiss_waiting(shop)
        return accepted, warnings, observe(shop)


def assert_same(name, expected, found):
    assert found == expected, (f'{name} lacks {[one for one in expected if one not in found]}, '
                               f'and has {[one for one in found if one not in expected]}')


def check(programs, records, single, entrances):
    accepted, warnings, result = play_singly(programs, records, single)
    assert len(accepted) > 100 and len({code for *_, code in warnings}) > 4, (accepted, warnings)
    for entrance in entrances:
        with new_workshop(programs) as shop:
            answer = entrance(shop, accepted)
            assert_same(entrance.__name__, result, observe(shop))
            assert_same(entrance.__name__, warnings, list_warnings(answer))


def main():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))  # stops the nodes, too
    programs, seed = str(Path(sys.argv[1]).resolve()), int(sys.argv[2])
    check(programs, generate(seed, False), by_stream, [by_stream, by_api])
    check(programs, generate(seed, True), by_list, [by_list])


if __name__ == '__main__':
    main()
