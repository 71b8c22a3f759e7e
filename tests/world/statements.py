#!/usr/bin/python3 -B
"""Checks two laws on generated commands of trac record.

1. The command, --lot, a stream, the API and a list give the same events and placements, whichever
   synonyms they use. A retry records nothing.
2. A short record that trac edit completes gives the same results as the full record.

usage: statements.py BIN_DIR SEEDS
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

HOUSEHOLD = {'public': 'low_income', 'department': '31'}
# Each step has the words for its action, the fields that it always has, and its details.
RECEIVED = ('received reçu INTAKE', {'device_type': 'laptop'}, {'donor_type': 'company'})
WORK = [
    ('wiped effacé Erased', {}, {'technique': 'overwrite', 'tool': 'nwipe', 'verification': 'full',
                                 'medium.type': 'ssd'}),
    ('wiped effacé', {'result': 'KO'}, {'tool': 'nwipe'}),
    ('repaired réparé fixed', {}, {'operation': 'keyboard'}),
    ('tested testé', {'result': 'passed'}, {}),
    ('tested testé', {'failed': 'keyboard'}, {}),
    ('stored rangé', {'shelf': 'B2'}, {'place': 'shop'}),
    ('disk_changed disque_changé', {'destination': 'back_to_donor', 'part': 'new'}, {}),
]
# One of these follows the wipes. Each states which disk came out, or leaves that open.
DISK_WORK = [
    ('disk_changed', {'destination': 'to_stock', 'part': 'new'}, {}),
    ('disk_changed', {'old_disk': 'another', 'destination': 'to_stock', 'part': 'used'}, {}),
    ('upgraded', {'component': 'disk', 'old_disk': 'unknown', 'destination': 'to_stock',
                  'part': 'new'}, {}),
    ('repaired réparé', {'operation': 'storage', 'old_disk': 'none'}, {}),
]
# A defect lasts until its repair is recorded, which a story may omit.
READY = ('ready refurbished reconditionné', {'grade': 'a', 'confirm': 'not_working'}, {})
LENT = ('lent loaned prêté', {'due': '2030-01-31'}, HOUSEHOLD)
RETURNED = ('retourné return', {}, {'reason': 'loan_ended'})
DEPARTURES = [
    ('given donated donné', {}, HOUSEHOLD),
    ('sold vente vendu', {'price': '80'}, HOUSEHOLD),
    ('market_sale sold_dear', {}, {'price': '300', **HOUSEHOLD}),
    ('recycled recyclé', {}, {'recipient': 'ecologic', 'waste_code': '16 02 14'}),
]


def generate(seed):
    """Yields the words for each action, its stated fields, and its omitted details."""
    chance = random.Random(seed)
    steps = [RECEIVED, *chance.sample(WORK, 4), WORK[0], DISK_WORK[seed % len(DISK_WORK)], WORK[3],
             READY]
    steps += [LENT, RETURNED] * (seed % 2) + [DEPARTURES[seed % len(DEPARTURES)]]
    for number, (words, fixed, details) in enumerate(steps):
        day = datetime.date(2026, 3, 2) + datetime.timedelta(number)
        omitted = {name: value for name, value in details.items() if chance.random() < 0.6}
        stated = {name: value for name, value in details.items() if name not in omitted}
        yield words.split(), {'date': str(day), 'lot': f'L{seed}', **fixed, **stated}, omitted


def pairs(fields):
    return [f'{name}={value}' for name, value in fields.items()]


def with_id(serial, fields):
    return fields | {'id': serial + fields['date']}


def by_command(shop, word, serial, fields):
    return shop.trac('record', word, serial, *pairs(with_id(serial, fields)))


def by_lot(shop, word, serial, fields):
    if word in RECEIVED[0].split():
        return by_command(shop, word, serial, fields)
    return shop.trac('record', word, *(f'--{pair}' for pair in pairs(fields)))


def by_stream(shop, word, serial, fields):
    line = json.dumps({'action': word, 'device': serial, **with_id(serial, fields)})
    return shop.trac('record', '-', text=line + '\n')


def by_api(shop, word, serial, fields):
    return shop.post('', [{'kind': word, 'serial': serial, **with_id(serial, fields)}])


def by_list(shop, word, serial, fields):
    path = shop.write('.csv', '')
    with open(path, 'w', newline='', encoding='utf-8') as file:
        csv.writer(file).writerows([['action', 'serial', *fields],
                                    [word, serial, *fields.values()]])
    return shop.trac('import', path)


def observe_device(shop, serial):
    (device,) = shop.trac('show', serial)['devices']
    events = []
    for event in device['events']:
        if event['kind'] == 'corrected' or 'corrected' in event['notes']:
            continue
        # A citation and the digits of a placeholder depend on the ids of a node's events.
        disk = event['body'].get('medium', {})
        disk.update({name: disk[name][:size] for name, size in (('wwn', 6), ('entry', 0))
                     if name in disk})
        events.append(json.dumps([event['time'], event['kind'], event['body']], sort_keys=True))
    return [device['state'], device['data'], device['donor_data'], *sorted(events)]


def read_placements(shop):
    path = Path(shop.shop.home, 'bench', 'private.db')
    with contextlib.closing(sqlite3.connect(path)) as db:
        return sorted(db.execute('SELECT device, shelf, due FROM placements WHERE NOT is_undone'))


def play(programs, seeds, record):
    """Returns all that a new workshop knows after record() has been called for each step."""
    with tempfile.TemporaryDirectory(prefix='statements-') as work:
        shop, seen = Api(programs, Path(work, 'shop')), []
        try:
            shop.start()
            for seed in seeds:
                serial = f'5CG{seed:04}XYZ'
                for step in generate(seed):
                    record(shop, serial, *step)
                seen += observe_device(shop, serial)
            figures = shop.trac('indicators')['figures']
            return seen + read_placements(shop) + [(row['id'], row['value']) for row in figures]
        finally:
            shop.stop()


def short_record(entrance):
    chance = random.Random(entrance.__name__)

    def record(shop, serial, words, stated, _omitted):
        word = chance.choice(words)
        for is_new in True, False:
            answer = entrance(shop, word, serial, stated)
            assert bool(answer['recorded']) == is_new, (entrance.__name__, word, stated, answer)
    return record


def full_record(shop, serial, words, stated, omitted):
    by_command(shop, words[0], serial, stated | omitted)


def edited_record(shop, serial, words, stated, omitted):
    reference = by_command(shop, words[0], serial, stated)['events'][0]['reference']
    if omitted:
        shop.trac('edit', reference, *pairs(omitted))


def assert_same(name, expected, found):
    assert found == expected, (f'{name} lacks {[one for one in expected if one not in found]}, '
                               f'and has {[one for one in found if one not in expected]}')


def main():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))  # stops the nodes, too
    programs, seeds = str(Path(sys.argv[1]).resolve()), range(int(sys.argv[2]))
    short = play(programs, seeds, short_record(by_command))
    assert ('5CG0001XYZ', '', '2030-01-31') in short, 'the loan has no due date'
    for entrance in by_lot, by_stream, by_api, by_list:
        assert_same(entrance.__name__, short, play(programs, seeds, short_record(entrance)))
    full = play(programs, seeds, full_record)
    assert full != short, 'no detail was omitted'
    assert_same('the edited record', full, play(programs, seeds, edited_record))


if __name__ == '__main__':
    main()
