"""Changes the cells of generated lists, in all layouts of layouts.py, and checks four laws.

corrected  Importing a list and then its corrections gives the same devices, events, stock,
           indicators and certificates as importing only the last version, which a second node
           does. Only a changed exit or number, or a removed failure, raises a question.
reused     If a row is used again for a device that came back, its exits stay, each is followed by
           a return, and the earlier wipe no longer counts.
older      If an older copy is imported again, no failure vanishes without an answer. If it was
           real, both wipes stand, their dates decide, and neither copy changes anything again.
loans      With a row for each loan, in any order, the history has each loan and each wipe once,
           after rows were added, inserted or corrected. A deleted row changes nothing.

After each import, a further one records nothing.

usage: edits.py PROGRAM HOME DIRECTORY SEED [LAYOUT...]
The second node is in DIRECTORY/fresh.
"""
import datetime
import json
import subprocess
import sys
from collections import Counter

from layouts import (DICE, HAND_OVERS, HOME, LAYOUTS, PERSON, RESULT, SEED, START, WIPE, WORK,
                     Column, Layout, answer, day, is_erased, make_history, needs_answer, options,
                     run, tick, trac, value, write)

FRESH = WORK + '/fresh'
DIFFERENCES = []
DONORS = ('Cabinet Arnaud', 'Garage Noguès')
VALUES = {'donor': DONORS, 'maker': ('HP', 'Dell'),
          'type': ('Portable', 'Fixe', 'Smartphone', '', 'Poste de travail', 'Périphérique', 'PC'),
          'memory': ('8 Go', '16 Go', ''), 'model': ('ProBook 450', 'Latitude 5490', ''),
          'result': ('OK', 'Échec', ''), 'is_ready': (True, False), 'shelf': ('A1', 'B2', '')}
EXITS = {'sold': 'solidarity_sale', 'given': 'donation', 'lent': 'loan',
         'recycled': 'weee_handed_over'}


def is_ready(device):
    return device['is_ready'] and is_erased(device)


def extend(layout):
    """Adds the columns that no layout needs for its own sake."""
    columns = [one._replace(cell=value('maker')) if one.field == 'maker' else one
               for one in layout.columns]
    columns += [Column('Donateur', 'donor_name', value('donor')),
                Column('Type', 'device_type', value('type')),
                Column('RAM', 'memory_bytes', value('memory')),
                Column('Étagère', 'shelf', value('shelf')),
                Column('Reconditionné le', 'refurbished_on',
                       DICE.choice([day('wipe', is_ready), tick(is_ready)]))]
    return layout._replace(columns=DICE.sample(columns, len(columns)))


def days(count):
    return datetime.timedelta(days=count)


def set_fate(device, fate, date):
    device.update(fate=fate, exit=None if fate == 'stock' else date, is_back=False,
                  price=(device['price'] or 60) if fate == 'sold' else '',
                  person=(device['person'] or 'Foyer Lilas') * (fate in HAND_OVERS))


def other(choices, present):
    return DICE.choice([one for one in choices if one != present])


def correct(layout, device):
    """Corrects one fact, and returns its name."""
    key = DICE.choice([*VALUES, 'result', 'fate', 'fate', 'arrival', 'wipe', 'exit', 'price',
                       'person', 'is_back', 'serial'])
    if key in VALUES:
        device[key] = other(VALUES[key], device[key])
    elif key == 'fate':
        set_fate(device, other(layout.fates, device['fate']),
                 device['exit'] or device['wipe'] + days(0 if device['is_back'] else 20))
    elif key == 'arrival':
        device[key] = DICE.choice([device[key] - days(3), device['wipe']])
    elif key == 'wipe' and not device['is_back']:
        device[key] = DICE.choice([device['arrival'], device['exit'] or device[key] + days(5)])
    elif key == 'exit' and device[key]:
        device[key] = DICE.choice([device['wipe'], device[key] + days(40)])
    elif key == 'price' and device[key]:
        device[key] += 5
    elif key == 'person' and device[key]:
        device[key] = other(('Foyer Lilas', 'Foyer Iris'), device[key])
    elif key == 'is_back' and device['fate'] == 'stock':
        device[key] = not device[key]
    elif key == 'serial':
        device[key] = device[key][:-1] + other('ABCDEFGH', device[key][-1])
        device['result'] = 'OK'
    return key


def load(layout, history, lines, reuse='mistake', failure='mistake', home=HOME):
    """Imports the list with true answers. Returns the keys of the questions about single rows."""
    path, asked = write(layout, history), []
    truth = {'reused': reuse, 'failed': failure, 'corrects': 'yes'}
    while True:
        status, result, error = run('import', '--dry-run', path, *options(lines + asked), home=home)
        questions = [one for one in (result or {}).get('questions', []) if needs_answer(one)]
        if not questions:
            break
        known = set(lines)
        for one in questions:
            subject = one['key'].partition(':')[0]
            if subject in truth:
                asked.append(f'{one["key"]}={truth[subject]}')
            else:
                assert answer(layout, one) not in known, f'asked again: {one}'
                lines += {answer(layout, one)} - set(lines)
    assert status == 0, (lines, error)
    done = trac('import', path, *options(lines + asked), home=home)
    assert done['history'] == result['history'], 'the import differs from its preview'
    again = trac('import', path, *options(lines), home=home)
    assert again['recorded'] == 0, again['history']
    return [line.partition('=')[0] for line in asked], done['history']['counts']


def name_of(layout, device):
    has_serial = any(one.field == 'serial' for one in layout.columns)
    return device['serial' if has_serial else 'tag']


def standing(found):
    """The edit of a number or a maker is an event of its own."""
    return [one for one in found['events'] if one['kind'] != 'corrected'
            and 'corrected' not in one['notes'] and 'edit' not in one['body']]


def stated(event):
    """The wipe of a computer has two placeholders that the wipe of a phone lacks."""
    return {key: one for key, one in event['body'].items()
            if (key, one) not in (('tool', 'unknown'), ('verification', 'no_verification'))}


def describe(found):
    return {'state': found['state'], 'data': found['data'], 'type': found['type'],
            'identifiers': sorted(json.dumps(one) for one in found['identifiers']),
            'alarms': len(found['alarms']),
            'verdicts': [(one['rule'], one['verdict']) for one in found['verdicts']],
            **Counter(f'{one["time"][:10]} {one["kind"]} {one.get("estimated")} {stated(one)}'
                      for one in standing(found))}


def show(layout, device, home=HOME):
    found, = trac('show', name_of(layout, device), home=home)['devices']
    return found


def same(subject, edited, fresh):
    for key in sorted({*edited, *fresh}):
        if edited.get(key) != fresh.get(key):
            DIFFERENCES.append(key)
            print(f'{subject}: {key}: {edited.get(key)}, but {fresh.get(key)} if imported once')


def check_corrected(layout, history, lines):
    edits = {id(device): [] for device in history}
    for _ in range(DICE.choice([1, 2])):
        keys = {}
        for device in history:
            key = correct(layout, device)
            keys[name_of(layout, device).replace('-', '')] = key, device['fate']
            edits[id(device)].append(key)
        for question in load(layout, history, lines)[0]:
            key, fate = keys[question.split(':')[1].replace('-', '')]
            if question.startswith('failed:'):
                assert key in ('result', 'serial'), (question, key)
            else:
                assert key in ('fate', 'is_back', 'serial') or fate == 'lent', (question, key)
    load(layout, history, lines, home=FRESH)
    for device in history:
        same(f'{name_of(layout, device)} after {edits[id(device)]}', describe(show(layout, device)),
             describe(show(layout, device, FRESH)))
    return Counter(key for keys in edits.values() for key in keys)


def read_totals(home):
    totals = {(one['id'], one['group']): one['value']
              for one in trac('indicators', '--by', 'year', home=home)['figures']}
    for step in 'here', 'left':
        totals |= {(step, one['device'], key): str(one.get(key)).lower()
                   for one in trac('stock', '--step', step, home=home)['devices']
                   for key in ('data', 'brand', 'model', 'way', 'price_cents', 'donor')}
    for donor, year in zip(DONORS, ('2023', '2024')):
        proof = trac('certificate', '--donor', donor, '--year', year, '-o', home + '.proof',
                     home=home)
        text = subprocess.check_output(['pdftotext', '-l', '1', proof['document'], '-'], text=True)
        totals[donor, 'all erased'] = 'all recorded as erased' in text.lower()
        totals |= {(donor, key): len(one) if isinstance(one, list) else one
                   for key, one in proof.items() if isinstance(one, (int, list))}
    return {str(key): one for key, one in totals.items()}


def movements(found):
    return [one['body'].get('mode', one['kind']) for one in standing(found)
            if one['kind'] in ('made_available', 'weee_handed_over', 'returned')]


def check_reused(layout, history, lines):
    """A sheet shows a direct second hand-over only by its recipient or by a loan's date."""
    fields = {one.field for one in layout.columns}
    is_dated = 'left_on' in fields
    has_months = any(one.title.startswith('Mois') for one in layout.columns)
    chosen = [one for one in history if one['fate'] in HAND_OVERS][:6]
    right = {id(one): movements(show(layout, one)) for one in chosen}
    for number in range(3):
        for device in chosen:
            fates = set(layout.fates)
            if device['fate'] == 'recycled' or device['exit'] == datetime.date.today():
                continue
            if device['fate'] == 'stock':
                fates.remove('stock')
            elif not (is_dated and 'recipient' in fields):
                fates &= {'stock', 'recycled'}
            # The return after an estimated exit is not before the day of its import.
            device['last'] = (datetime.date.today() if has_months and device['fate'] == 'stock'
                              else (device['exit'] or device['last']) + days(45))
            right[id(device)] += ['returned'] * (device['fate'] != 'stock')
            device['person'] = f'Foyer {number}'
            set_fate(device, DICE.choice(sorted(fates)), device['last'])
            right[id(device)] += [EXITS[device['fate']]] if device['exit'] else []
        load(layout, history, lines, 'returned')
        for device in chosen:
            found = show(layout, device)
            assert movements(found) == right[id(device)], (device, movements(found))
            assert found['data'] != 'erased', device
            assert (found['state'] == 'returned') == (device['fate'] == 'stock'), device


def steps(device):
    """Returns the day of each wipe, loan and return, with its result or kind."""
    found, = trac('show', device['serial'])['devices']
    return sorted((one['time'][:10], one['body'].get('result', one['kind']))
                  for one in standing(found) if one['kind'] != 'identified'), found['data']


def wipe_of(row):
    return [(str(row['wipe']), 'success' if is_erased(row) else 'failure')] * bool(row['result'])


def check_older():
    layout, lines = LAYOUTS['manual'], []
    older = make_history(('stock',))
    newer = [{**one, 'result': 'OK' if one['result'] == 'Échec' else 'Échec',
              'wipe': one['wipe'] + days(DICE.randrange(1, 300))} for one in older]
    load(layout, older, lines)
    load(layout, newer, lines, failure='real')
    before = [steps(one) for one in older]
    for result in 'OK', '':
        rows = [old if old['result'] == result else new for old, new in zip(older, newer)]
        assert run('import', write(layout, rows), *options(lines))[0] == 65 * (rows != newer)
        assert before == [steps(one) for one in older], 'a script has changed a wipe'
    load(layout, older, lines, failure='real')
    for copy in older, newer, older:
        asked = {key.split(':')[1] for key in load(layout, copy, lines, failure='real')[0]}
        assert asked <= {one['serial'] for one in copy if not one['result']}, 'asked again'
        for old, new in zip(older, newer):
            events, data = steps(old)
            assert events == sorted([(str(old['arrival']), 'received'), *wipe_of(old),
                                     *wipe_of(new)]), (old, new, events)
            assert (data == 'erased') == is_erased(new), (old, new, data)


LOANS = Layout([*START, WIPE, RESULT, Column('Date de prêt', 'lent_on', day('exit')),
                Column('Date de retour', 'returned_on', day('back')), PERSON])


def make_loans(device):
    """A row has the wipe before its loan, or that after it. The last loan may not have ended."""
    rows, start = [], device['arrival']
    for number in range(DICE.randrange(2, 6)):
        left = start + days(DICE.choice([10, 20]))
        rows.append({**device, 'exit': left, 'back': left + days(30), 'person': f'Foyer {number}',
                     'wipe': left + days(DICE.choice([-5, -5, 0, 33])),
                     'result': DICE.choice(['OK', 'OK', 'Échec', ''])})
        start = left + days(35)
    rows[-1].update(DICE.choice([{}, {'back': None, 'wipe': left},
                                 {'back': None, 'exit': None, 'person': ''}]))
    return rows


def load_loans(shown, recorded, lines):
    rows = [row for one in shown for row in one]
    asked, counts = load(LOANS, DICE.sample(rows, len(rows)), lines)
    assert all(key.startswith('failed:') for key in asked), asked
    for one in recorded:
        right = [(str(one[0]['arrival']), 'received')]
        for row in one:
            right += wipe_of(row) + [(str(row[key]), kind) for key, kind in
                                     (('exit', 'made_available'), ('back', 'returned')) if row[key]]
        found = steps(one[0])[0]
        assert found == sorted(right), (found, set(found) ^ set(right), len(rows))
    return counts


def check_loans():
    lines, whole = [], [make_loans(one) for one in make_history(('lent',))]
    shown = [[row for row in one if row is not one[-1] and DICE.random() < 0.7] or one[:1]
             for one in whole]
    load_loans(shown, shown, lines)
    counts = load_loans(whole, whole, lines)
    lent = sum(bool(one[-1]['exit']) and not one[-1]['back'] for one in whole)
    assert (counts['lent'], counts['in_stock']) == (lent, len(whole) - lent), counts
    for one in whole:
        row = DICE.choice(one)
        key = DICE.choice(['exit', 'back', 'wipe', 'result'])
        if key == 'result':
            row[key] = other(('OK', 'Échec', ''), row[key])
        elif row[key] and row['wipe'] != row['exit']:
            row[key] += days(DICE.choice([-1, 1]))
    load_loans(whole, whole, lines)
    for kept in slice(1, None), slice(-1), slice(-1, None), slice(1), slice(None):
        shown = [one[kept] if one[kept][0]['exit'] else one for one in whole]
        load_loans(shown, whole, lines)


def main():
    edits, lists = Counter(), []
    for name in sys.argv[5:] or LAYOUTS:
        print(f'seed {SEED}: {name}', flush=True)
        layout, lines = extend(LAYOUTS[name]), []
        history = make_history(layout.fates)
        for device in history:
            device.update({key: DICE.choice(VALUES[key]) for key in VALUES if key != 'result'})
        load(layout, history, lines)
        edits += check_corrected(layout, history, lines)
        lists.append((name, layout, history, lines))
    same('the totals', read_totals(HOME), read_totals(FRESH))
    print(f'seed {SEED}: {edits.total()} corrections')
    assert not DIFFERENCES
    for name, *one in lists:
        print(f'seed {SEED}: {name}, used again', flush=True)
        check_reused(*one)
    for check in check_older, check_loans:
        print(f'seed {SEED}: {check.__name__}', flush=True)
        check()


main()
