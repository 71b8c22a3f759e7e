#!/usr/bin/env python3
"""Writes random true histories in many layouts, and imports them with true answers: see truth.sh.

usage: truth.py TRAC NODE new|first|again COUNT
"""
import csv
import json
import os
import random
import subprocess
import sys
import zipfile
from collections import Counter
from pathlib import Path
from types import SimpleNamespace
from xml.sax.saxutils import escape

TRAC, NODE, PHASE, COUNT = sys.argv[1:]
WORK = Path(os.environ['WORK'])
DISKS = {'OK': 'success', 'Échec': 'failure', 'À faire': 'none', 'Percé': 'destroyed'}
FATES = {'En stock': 'stock', 'Donné': 'given', 'Vendu': 'sold', 'Recyclé': 'recycled'}
PUBLICS = {'RSA': 'low_income', 'Salarié': 'everyone'}
COLUMNS = {'Disque A': 'wipe_result', 'Disque B': 'wipe_result', 'Traité le': 'wiped_on',
           'Critère': 'public', 'Couleur du capot': '-'}
SETTINGS = {'sheet': '*', 'undated': 'estimate', 'sales': 'solidarity', 'date_order': 'day-first',
            'public_column': 'Critère', 'refurbished_on_column': 'none'}


def trac(*words):
    return subprocess.run([TRAC, '--home', WORK / NODE, *words], stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, check=False)


# --- the truth ---

def make_device(dice, name, layout):
    outcomes = ['OK'] * 5 + ['Échec', 'À faire'] + ['Percé'] * layout.is_new
    disks = [dice.choice(outcomes) for _ in range(layout.disks)]
    is_clean = set(disks) <= {'OK', 'Percé'}
    month = dice.randint(1, 3)
    return SimpleNamespace(
        serial=f'9V{name}{dice.randrange(16 ** 6):06X}', tag=f'AT-{name}', disks=disks,
        month=month, is_clean=is_clean, is_ready=set(disks) == {'OK'} and dice.random() < 0.8,
        fate=dice.choice(list(FATES)), public=dice.choice(list(PUBLICS)))


def count_truth(devices, layout):
    if layout.is_of_donor:
        return Counter(I01=len(devices))
    return Counter(
        I01=len(devices), I02=sum(d.is_ready for d in devices),
        I03=sum(d.is_ready and d.fate in ('Donné', 'Vendu') and d.public == 'RSA' for d in devices),
        alarms=sum(d.fate != 'En stock' and not d.is_clean for d in devices))


def count_recorded():
    figures = json.loads(trac('indicators', 'I01', 'I02', 'I03', '--json').stdout)['figures']
    alarms = json.loads(trac('alarms', '--json').stdout)['alarms']
    return Counter({f['id']: f['numerator'] for f in figures},
                   alarms=len({alarm['device']['value'] for alarm in alarms}))


# --- the layouts ---

def day(device, number):
    return f'{number}/{device.month:02}/2026'


def arrival_cells(d, layout):
    cells = {'N° inventaire': d.tag, 'N° de série': d.serial, 'Marque': 'HP', 'Type': 'Portable'}
    if not layout.has_headings:
        cells |= {"Date d'entrée": day(d, 13), 'Donateur': 'Société Exemple'}
    return cells | {'Couleur du capot': 'gris'}


def work_cells(d, layout):
    cells = dict(zip(('Disque A', 'Disque B'), d.disks))
    if layout.has_ticks:
        return cells | {'Reconditionné': 'Oui' if d.is_ready else 'Non'}
    return cells | {'Traité le': day(d, 15) if set(d.disks) != {'À faire'} else '',
                    'Reconditionné': day(d, 17) if d.is_ready else ''}


def exit_cells(d):
    is_given = d.fate in ('Donné', 'Vendu')
    return {'Statut': d.fate, 'Date de sortie': day(d, 20) if d.fate != 'En stock' else '',
            'Prix': '40' if d.fate == 'Vendu' else '', 'Critère': d.public if is_given else ''}


def table(rows):
    return [list(rows[0]), *(list(row.values()) for row in rows)] if rows else []


def lots(dice, devices):
    """A donor lists its devices by lots. Some lots lack a serial number."""
    rows, is_whole = [], True
    while devices:
        size = dice.randint(1, 4)
        lot, devices = devices[:size], devices[size:]
        serials = [d.serial for d in lot][:1 if dice.random() < 0.1 else None]
        is_whole &= len(serials) == len(lot)
        rows.append({'Désignation': 'Portable HP ProBook 640', 'Qté': str(len(lot)),
                     'N° de série': dice.choice([' / ', ', ', '\n']).join(serials)})
    return {'Liste': table(rows)}, is_whole


def lay_out(dice, devices, layout):
    """Returns the sheets, and whether they can be imported whole."""
    if layout.is_of_donor:
        return lots(dice, devices)
    stays = [arrival_cells(d, layout) | work_cells(d, layout) for d in devices]
    if layout.exits_by:
        exits = [{layout.exits_by: stay[layout.exits_by]} | exit_cells(d)
                 for d, stay in zip(devices, stays) if d.fate != 'En stock']
        return {'Entrées': table(stays), 'Sorties': table(exits)}, not layout.has_headings
    rows = table([stay | exit_cells(d) for d, stay in zip(devices, stays)])
    return {'Liste': rows}, not layout.has_headings


def add_headings(rows):
    for at in (len(rows) // 2 + 1, 1):
        rows.insert(at, [f'Don Société Exemple du {at}/01/2026'] + [''] * (len(rows[0]) - 1))


def write_workbook(path, sheets):
    space = 'http://schemas.openxmlformats.org'
    with zipfile.ZipFile(path, 'w') as book:
        book.writestr('xl/workbook.xml', f'<workbook xmlns:r="{space}/r"><sheets>' + ''.join(
            f'<sheet name="{name}" r:id="s{i}"/>' for i, name in enumerate(sheets))
            + '</sheets></workbook>')
        book.writestr('xl/_rels/workbook.xml.rels', '<Relationships>' + ''.join(
            f'<Relationship Id="s{i}" Target="worksheets/s{i}.xml"/>' for i in range(len(sheets)))
            + '</Relationships>')
        for i, rows in enumerate(sheets.values()):
            data = ''.join(
                '<row>' + ''.join(f'<c t="inlineStr"><is><t>{escape(cell)}</t></is></c>'
                                  for cell in row) + '</row>' for row in rows)
            book.writestr(f'xl/worksheets/s{i}.xml',
                          f'<worksheet><sheetData>{data}</sheetData></worksheet>')


def write_files(dice, number, sheets, layout):
    if len(sheets) > 1 and not layout.has_two_files:
        write_workbook(WORK / f'{number}.xlsx', sheets)
        return [WORK / f'{number}.xlsx']
    paths = [WORK / f'{number}-{name}.csv' for name in sheets]
    for path, rows in zip(paths, sheets.values()):
        with open(path, 'w', newline='',
                  encoding=dice.choice(['utf-8', 'utf-8-sig', 'utf-16', 'cp1252'])) as out:
            csv.writer(out, delimiter=';').writerows(rows)
    return paths


# --- true answers ---

def true_line(key):
    subject, _, value = key.partition(':')
    if subject == 'column':
        return f'{value} -> {COLUMNS[value]}'
    meanings = {'wipe_result': DISKS, 'status': FATES | {'Entrées': 'stock'}, 'public': PUBLICS,
                'donor': {value: 'company'}}
    return f'{key}={meanings[subject][value] if value else SETTINGS[key]}'


def import_file(path, layout):
    """The user knows what the columns about disks have, and answers every other question."""
    lines = ['kind=received', 'donor_type=company', 'date=2026-03-13'] if layout.is_of_donor else [
        'kind=history', *(f'{title} -> {COLUMNS[title]}' for title in ('Disque A', 'Disque B',
                                                                       'Traité le'))]
    if not layout.is_new:
        lines += ['Critère -> public']
    answers = path.with_suffix('.map')
    for _ in range(8):
        answers.write_text('\n'.join(lines) + '\n')
        plan = json.loads(trac('import', '--dry-run', '--json', '--map', answers, path).stdout)
        keys = [q['key'] for q in plan.get('questions', []) if q['state'] == 'open']
        if not keys:
            return trac('import', '--map', answers, path), plan.get('history', {}).get('counts')
        lines += map(true_line, keys)
    raise AssertionError(f'{path}: the questions never end: {lines}')


def choose_layout(dice):
    is_new = PHASE == 'new'
    return SimpleNamespace(
        is_new=is_new, is_of_donor=is_new and dice.random() < 0.15,
        disks=dice.randint(1, 1 + is_new), has_ticks=dice.random() < 0.4,
        has_headings=is_new and dice.random() < 0.1, has_two_files=dice.random() < 0.4,
        exits_by=is_new and dice.choice([None, 'N° inventaire', 'N° de série']))


def check_list(number):
    dice = random.Random(f'{os.environ["SEED"]} {number}')
    layout = choose_layout(dice)
    devices = [make_device(dice, f'{number:03}{i:02}', layout) for i in range(dice.randint(6, 14))]
    devices[0].fate = 'Donné'
    sheets, is_whole = lay_out(dice, devices, layout)
    if layout.has_headings and not layout.is_of_donor:
        add_headings(next(iter(sheets.values())))
    paths, truth = write_files(dice, number, sheets, layout), count_truth(devices, layout)
    before = count_recorded()
    for path in paths:
        done, preview = import_file(path, layout)
        if done.returncode:
            assert not is_whole and ('heading' in done.stderr or 'quantity' in done.stderr), (
                path, layout, done.stderr)
            return 'waits'
    added = count_recorded()
    added.subtract(before)
    if PHASE == 'first':
        return 'recorded'
    if PHASE == 'again':
        assert added['I01'] == 0 and added['I02'] <= truth['I02'], (paths, layout, added)
        return truth
    assert is_whole and added == truth, (paths, layout, added, truth)
    if preview and len(paths) == 1:
        assert all(preview[key] == truth[key] for key in truth), (paths, preview, truth)
    for path in paths:
        done, again = import_file(path, layout)
        assert done.returncode == 0 and 'To undo' not in done.stderr + done.stdout, (path, done)
        assert len(paths) > 1 or not preview or again['I03'] == truth['I03'], (path, again)
    return 'right'


def main():
    results = [check_list(number) for number in range(int(COUNT))]
    if PHASE == 'again':
        assert count_recorded() == sum(results, Counter()), (count_recorded(), results)
    else:
        print(dict(Counter(results)))


if __name__ == '__main__':
    main()
