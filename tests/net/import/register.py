"""Imports a generated register, changes cells at random, and imports it again.

After each import, the preview, the stock, the indicators by year, the alarms and the certificates
must equal what the sheet says, and a further import must record nothing.

usage: register.py PROGRAM HOME DIRECTORY ROWS ROUNDS [SEED]
"""
import csv
import datetime
import json
import random
import subprocess
import sys
from collections import Counter

PROGRAM, HOME, WORK = sys.argv[1:4]
ROWS, ROUNDS, SEED = map(int, (sys.argv[4:] + ['1'])[:3])
DICE = random.Random(SEED)
FIRST_DAY = datetime.date.today() - datetime.timedelta(days=3 * 365 + 200)
DONORS = {'Mairie de Labège': 'local_authority', 'Cabinet Arnaud': 'company',
          'Lycée Fermat': 'school', 'Mme Lucie Garnier': 'individual'}
FATES = {'En stock': 'in_stock', 'Vendu': 'sold', 'Donné': 'given', 'Prêté': 'lent',
         'Recyclé': 'recycled', 'Parti à la benne': 'recycled'}
TITLES = {'arrival': "Date d'entrée", 'donor': 'Donateur', 'type': 'Type', 'maker': 'Marque',
          'model': 'Modèle', 'serial': 'N° de série', 'condition': 'État',
          'wipe': "Date d'effacement", 'result': 'Effacement', 'ready': 'Reconditionné le',
          'status': 'Statut', 'exit': 'Date de sortie', 'person': 'Bénéficiaire', 'price': 'Prix'}
HAND_OVERS = ('Vendu', 'Donné', 'Prêté')


def trac(*words):
    done = subprocess.run([PROGRAM, '--home', HOME, *words, '--json'], text=True,
                          capture_output=True, stdin=subprocess.DEVNULL)
    assert done.returncode == 0, (words, done.stderr)
    return json.loads(done.stdout)


def after(day):
    return day + datetime.timedelta(days=DICE.choice([0, 0, 1, 9, 40]))


def set_serial(row):
    row['serial'] = f'5CG{DICE.randrange(10**8):08}'


def set_wipe(row):
    row['result'] = DICE.choice(['OK'] * 8 + ['Échec', 'Non'])
    row['wipe'] = min(after(row['arrival']), row.get('exit') or datetime.date.max)
    row['wipe'] = '' if row['result'] == 'Non' or DICE.random() < 0.03 else row['wipe']
    row['ready'] = row['wipe'] if row['result'] == 'OK' and DICE.random() < 0.8 else ''


def set_exit(row):
    """A borrower who keeps the device is no correction, so a loan only gets another date."""
    row['status'] = 'Prêté' if row.get('status') == 'Prêté' else DICE.choice([*FATES])
    row['exit'] = '' if row['status'] == 'En stock' else after(row['wipe'] or row['arrival'])
    row['person'] = DICE.choice(['Awa Diallo', 'Paul Rivière']) * (row['status'] in HAND_OVERS)
    row['price'] = DICE.choice([40, 80, 120]) if row['status'] == 'Vendu' else ''


def set_arrival(row):
    row['arrival'] -= datetime.timedelta(days=DICE.choice([0, 3]))
    row['donor'], row['maker'] = DICE.choice([*DONORS]), DICE.choice(['HP', 'Dell'])


def new_row():
    row = {'arrival': FIRST_DAY + datetime.timedelta(days=DICE.randrange(3 * 365)),
           'type': 'Portable', 'model': 'Pro 450', 'condition': DICE.choice(['Bon', 'Moyen'])}
    for change in set_serial, set_arrival, set_wipe, set_exit:
        change(row)
    return row


def write(rows):
    with open(WORK + '/register.csv', 'w') as out:
        csv.writer(out, delimiter=';').writerows([TITLES.values()] + [
            [f'{row[key]:%d/%m/%Y}' if isinstance(row[key], datetime.date) else row[key]
             for key in TITLES] for row in rows])
    return out.name


def is_erased(row):
    return row['result'] == 'OK' and bool(row['wipe'])


def same(name, said, right):
    assert said == right, f'seed {SEED}: {name}: {said}, not {right}'


def check_indicators(rows):
    said, right = Counter(), Counter()
    for one in trac('indicators', 'I01', 'I02', 'I03t', 'I21', 'I25', '--by', 'year')['figures']:
        said[one['id'], int(one['group'])] += one['numerator']
    for row in rows:
        for name, day, amount in (('I01', row['arrival'], 1), ('I02', row['ready'], 1),
                                  ('I03t', row['exit'], row['status'] in HAND_OVERS),
                                  ('I21', row['exit'], FATES[row['status']] == 'recycled'),
                                  ('I25', row['exit'], 100 * (row['price'] or 0))):
            right += {(name, day.year): amount} if day else {}
    same('the indicators', +said, right)


def check_certificates(rows):
    """A later year would also have the devices that were only reused in it."""
    year = min(row['arrival'].year for row in rows)
    for donor in DONORS:
        gifts = [row for row in rows if (row['donor'], row['arrival'].year) == (donor, year)]
        if gifts:
            proof = trac('certificate', '--donor', donor, '--year', str(year), '-o', WORK + '/c',
                         '--confirm', 'same_person')
            same(donor, (proof['arrived'], proof['erased']),
                 (len(gifts), sum(map(is_erased, gifts))))


def check(rows, *options):
    path, size = write(rows), trac('status')['own_size']
    preview = trac('import', '--dry-run', path, *options)['history']
    same('a preview signs nothing', trac('status')['own_size'], size)
    same('the import follows its preview', trac('import', path, *options)['history'], preview)
    alarms = {row['serial'] for row in rows if row['exit'] and not is_erased(row)}
    right = dict(Counter(FATES[row['status']] for row in rows), alarms=len(alarms))
    same('the preview', {key: preview['counts'][key] for key in right}, right)
    same('the stock',
         {(one['device'], one['data'] == 'erased')
          for one in trac('stock', '--limit', str(ROWS))['devices']}
         ^ {(row['serial'], is_erased(row)) for row in rows if not row['exit']}, set())
    same('the alarms', {one['device']['value'] for one in trac('alarms')['alarms']} ^ alarms, set())
    check_indicators(rows)
    check_certificates(rows)
    same('a repeated import', trac('import', path)['recorded'], 0)


def main():
    rows = [new_row() for _ in range(ROWS)]
    with open(WORK + '/register.map', 'w') as out:
        print(*(f'donor:{name}={kind}' for name, kind in DONORS.items()), sep='\n', file=out)
        print('siret:Mairie de Labège=21310395500018\nstatus:Parti à la benne=recycled', file=out)
        print('undated=skip', 'sales=solidarity', 'wipe_date=success', 'remarks=unrelated',
              'public_column=none', 'refurbished_on_column=none', sep='\n', file=out)
    check(rows, '--map', out.name)
    changed = rows[:40]
    for _ in range(ROUNDS):
        serials = [row['serial'] for row in changed]
        for row in changed:
            DICE.choice([set_serial, set_arrival, set_wipe, set_exit, len])(row)
        with open(out.name, 'w') as answers:
            print('reused:*=mistake', 'failed:*=mistake',
                  *(f'corrects:{row["serial"]}=yes' for row in changed
                    if row['serial'] not in serials), sep='\n', file=answers)
        rows.append(new_row())
        DICE.shuffle(rows)
        check(rows, '--map', out.name)


main()
