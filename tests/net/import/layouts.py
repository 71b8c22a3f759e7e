"""Writes generated histories in many layouts, and checks four laws of their import.

truth    With truthful answers to the open questions, the stock, the exits, the erased devices,
         the types and the recipients equal the history. A further import records nothing.
stated   Each recorded day is in a cell of its row, or is marked as estimated. The preview has
         counted all events, returns and estimates.
titles   After any title is renamed, the outcome is the same, or a question is open.
cells    After one cell is changed, one field of one event is changed.

usage: layouts.py PROGRAM HOME DIRECTORY SEED [LAYOUT...]
"""
import csv
import datetime
import json
import os
import random
import subprocess
import sys
import zipfile
from collections import namedtuple
from xml.sax.saxutils import escape

PROGRAM, HOME, WORK, SEED = sys.argv[1:5]
DICE = random.Random(SEED)
DEVICES = 24
HAND_OVERS = ('sold', 'given', 'lent')
FRENCH = {'stock': 'En stock', 'sold': 'Vendu', 'given': 'Donné', 'lent': 'Prêté',
          'recycled': 'Recyclé'}
OWN_WORDS = {'stock': 'Sur étagère', 'sold': 'Caisse', 'given': 'Offert au CCAS',
             'lent': 'Chez un usager', 'recycled': 'Benne'}
GLPI = {**FRENCH, 'stock': 'Disponible', 'recycled': 'Réformé', 'lent': 'En prêt'}
SNIPE = {'stock': 'Ready to Deploy', 'lent': 'Deployed', 'sold': 'Archived - sold',
         'given': 'Archived - donated', 'recycled': 'Archived - recycled'}
RESULTS = {'OK': 'success', 'Échec': 'failure', '': 'none', 'oui': 'success', 'non': 'none',
           'x': 'success', 'checked': 'success', 'true': 'success', 'false': 'none',
           'Propre': 'success', 'Planté': 'failure'}
TYPES = {'Portable': 'laptop', 'Ordi portable': 'laptop', 'Poste de travail': 'desktop',
         'Périphérique': 'other', 'Ordinateur': 'laptop'}
MEANINGS = {'status': {text: fate for words in (FRENCH, OWN_WORDS, GLPI, SNIPE)
                       for fate, text in words.items()} | {'(recipient)': 'given'},
            'wipe_result': RESULTS, 'device_type': TYPES}
ANSWERS = {'kind': 'history', 'undated': 'estimate', 'wipe_date': 'success', 'sheet': '*',
           'donor_type': 'company', 'price': '50', 'exit_in_stock': 'ignore',
           'sales': 'solidarity', 'remarks': 'unrelated', 'public_column': 'none',
           'refurbished_on_column': 'none', 'device_type_column': 'none'}
MONTHS = ('janvier février mars avril mai juin juillet août septembre octobre novembre '
          'décembre').split()

# `field` is the truth about a column, and `cell` gives its text for a device.
Column = namedtuple('Column', 'title field cell')
Layout = namedtuple('Layout', 'columns tab fates', defaults=(None, tuple(FRENCH)))


def run(*words, home=HOME):
    done = subprocess.run([PROGRAM, '--home', home, *words, '--json'], text=True,
                          capture_output=True, stdin=subprocess.DEVNULL)
    return done.returncode, json.loads(done.stdout or 'null'), done.stderr


def trac(*words, home=HOME):
    status, result, error = run(*words, home=home)
    assert status == 0, (words, error)
    return result


def make_history(fates):
    history = []
    for number in range(DEVICES):
        arrival = datetime.date(2023, 1, 13) + datetime.timedelta(days=DICE.randrange(900))
        arrival = arrival.replace(day=max(arrival.day, 13))
        wipe = arrival + datetime.timedelta(days=DICE.randrange(9))
        left = wipe + datetime.timedelta(days=DICE.randrange(1, 60))
        fate = fates[number % len(fates)]
        history.append({
            'serial': f'5CG{DICE.randrange(10**9):09}', 'tag': f'AT-{DICE.randrange(10**7)}',
            'arrival': arrival, 'result': DICE.choice(['OK'] * 4 + ['Échec', '']), 'wipe': wipe,
            'fate': fate, 'exit': None if fate == 'stock' else left, 'model': 'ProBook 450',
            'price': DICE.choice([40, 85, 120]) if fate == 'sold' else '',
            'person': DICE.choice(['Foyer Lilas', 'Foyer Iris']) * (fate in HAND_OVERS),
            'is_back': fate == 'stock' and number % 2 == 0, 'type': DICE.choice([*TYPES])})
    return history


def day(key, when=lambda device: True, form='%d/%m/%Y'):
    return lambda device: device[key].strftime(form) if device[key] and when(device) else ''


def month(key):
    return lambda one: f'{MONTHS[one[key].month - 1]} {one[key].year}' if one[key] else ''


def word(key, words):
    return lambda device: words.get(device[key], '')


def value(key):
    return lambda device: device[key]


def is_erased(device):
    return device['result'] == 'OK'


def has_fate(fate):
    return lambda device: device['fate'] == fate


def tick(when, yes='x', no=''):
    return lambda device: yes if when(device) else no


def lent_on(device):
    return day('exit', has_fate('lent'))(device) or day('wipe', value('is_back'))(device)


def returned_on(device):
    back = device['wipe'] + datetime.timedelta(days=30)
    return f'{back:%d/%m/%Y}' if device['is_back'] else ''


def day_of_status(device):
    return day('exit')(device) or day('wipe')(device)


def initialled(device):
    initials = 'JP' if device['wipe'].day % 2 else '(M.L.)'
    return f'{device["wipe"]:%d/%m/%y} {initials}' * is_erased(device)


def person_if(fate):
    return lambda device: device['person'] * (device['fate'] == fate)


SERIAL = Column('N° de série', 'serial', value('serial'))
MAKER = Column('Marque', 'maker', lambda device: 'HP')
MODEL = Column('Modèle', 'model', value('model'))
ARRIVAL = Column("Date d'entrée", 'arrived_on', day('arrival'))
WIPE = Column("Date d'effacement", 'wiped_on', day('wipe', value('result')))
WIPE_IF_GOOD = WIPE._replace(cell=day('wipe', is_erased))
RESULT = Column('Effacement', 'wipe_result', value('result'))
STATUS = Column('Statut', 'status', word('fate', FRENCH))
EXIT = Column('Date de sortie', 'left_on', day('exit'))
PERSON = Column('Bénéficiaire', 'recipient', value('person'))
PRICE = Column('Prix', 'price', value('price'))
KEYBOARD = Column('Clavier', '-', lambda device: 'KO' if device['serial'][-1] < '3' else 'OK')
START = [SERIAL, MAKER, MODEL, ARRIVAL]
USUAL = [*START, WIPE, RESULT, STATUS, EXIT, PERSON, PRICE]


def retitled(titles, **cells):
    return [Column(title, column.field, cells.get(column.field, column.cell))
            for title, column in zip(titles.split(';'), USUAL) if title]


LAYOUTS = {
    'manual': Layout([*USUAL, KEYBOARD]),
    'date-for-each-exit': Layout([*START, WIPE, RESULT, PRICE, *(
        Column(f'{FRENCH[fate]} le', f'{fate}_on', day('exit', has_fate(fate)))
        for fate in ('sold', 'given', 'lent', 'recycled'))]),
    'wipe-date-alone': Layout([*START, WIPE_IF_GOOD, STATUS, EXIT, PRICE, KEYBOARD]),
    'ticked-wipes': Layout([*START, Column('Effacé', 'wipe_result', tick(is_erased, 'oui', 'non')),
                            STATUS, EXIT, PRICE]),
    'ticked-exits': Layout([*START, WIPE, RESULT, PRICE, *(
        Column(FRENCH[fate], f'{fate}_on', tick(has_fate(fate)))
        for fate in ('sold', 'given', 'lent', 'recycled'))]),
    'tab-for-each-fate': Layout([*START, WIPE, RESULT, EXIT, PRICE], word('fate', FRENCH)),
    'tab-for-each-year': Layout([*USUAL[:-1], PRICE._replace(title='Participation')],
                                day('arrival', form='%Y')),
    'status-without-dates': Layout([*START, WIPE, RESULT, STATUS, PRICE]),
    'date-of-each-status': Layout([*START, WIPE, RESULT, STATUS, PERSON, PRICE,
                                   Column('Mis à jour le', 'left_on', day_of_status)]),
    'recipient-alone': Layout([*START, WIPE, RESULT, PERSON._replace(title='Donné à')],
                              fates=('stock', 'given')),
    'returned-loans': Layout([*START, WIPE, RESULT, Column('Date de prêt', 'lent_on', lent_on),
                              Column('Date de retour', 'returned_on', returned_on)],
                             fates=('stock', 'lent', 'stock')),
    'own-numbers-and-months': Layout([
        Column('Notre n°', 'asset_tag', value('tag')), MODEL,
        Column('Mois arrivée', 'arrived_on', month('arrival')),
        Column('Nettoyé', 'wipe_result', tick(is_erased)),
        Column('Où ?', 'status', word('fate', OWN_WORDS)),
        Column('Mois départ', 'left_on', month('exit')), PRICE]),
    'glpi': Layout(retitled('Numéro de série;Fabricant;Modèle;Date de création;;Effacement;Statut;;'
                            'Usager;', status=word('fate', GLPI))),
    'snipe-it': Layout(retitled('Serial;Manufacturer;Model;Created At;Wipe date;;Status;'
                                'Last Checkout;;', status=word('fate', SNIPE),
                                wiped_on=WIPE_IF_GOOD.cell)),
    'airtable': Layout(retitled('Serial;Brand;Model;Intake;;Wiped?;Stage;Out;;Amount',
                                wipe_result=tick(is_erased, 'checked'),
                                arrived_on=day('arrival', form='%Y-%m-%d'),
                                left_on=day('exit', form='%Y-%m-%d'))),
    'grist': Layout(retitled('Numero_de_serie;Marque;Modele;Date_entree;Date_effacement;Efface;'
                             'Statut;Date_sortie;Beneficiaire;Prix',
                             wipe_result=tick(is_erased, 'true', 'false'))),
    'own-words': Layout(retitled('Identifiant machine;Constructeur;Désignation;Pris en charge;'
                                 'Passage au banc;Verdict;Suite donnée;Quand;Pour qui;Tarif',
                                 wipe_result=word('result', {'OK': 'Propre', 'Échec': 'Planté'}),
                                 status=word('fate', OWN_WORDS))),
    'no-known-title': Layout(retitled('eqt_serial;eqt_fab;eqt_mod;dt_1;dt_2;eqt_res;eqt_pos;dt_3;;'
                                      'eqt_pv')),
    'initials-and-own-types': Layout([*START, WIPE._replace(cell=initialled), STATUS, EXIT, PRICE,
                                      Column('Type', 'device_type', value('type'))]),
    'recipient-for-each-fate': Layout([*START, WIPE, RESULT, STATUS, EXIT, PRICE, *(
        Column(title, 'recipient', person_if(fate))
        for title, fate in zip(('Acheteur', 'Bénéficiaire', 'Emprunteur'), HAND_OVERS))]),
}


def write(layout, history):
    tabs = {}
    for device in history:
        rows = tabs.setdefault(layout.tab and layout.tab(device),
                               [[column.title for column in layout.columns]])
        rows.append([str(column.cell(device)) for column in layout.columns])
    if not layout.tab:
        with open(WORK + '/list.csv', 'w') as out:
            csv.writer(out, delimiter=';').writerows(tabs[None])
        return out.name
    cell = '<table:table-cell><text:p>{}</text:p></table:table-cell>'
    text = ''.join(f'<table:table table:name="{name}">' + ''.join(
        f'<table:table-row>{"".join(cell.format(escape(one)) for one in row)}</table:table-row>'
        for row in rows) + '</table:table>' for name, rows in sorted(tabs.items()))
    with zipfile.ZipFile(WORK + '/list.ods', 'w') as out:
        out.writestr('content.xml', f'<d xmlns:table="t" xmlns:text="x">{text}</d>')
    return out.filename


def answer(layout, question):
    """Returns the line of a mapping with which a truthful user answers."""
    key = question['key']
    subject, _, cell = key.partition(':')
    if subject == 'column':
        return f'{cell} -> {next(one.field for one in layout.columns if one.title == cell)}'
    results = [one.title for one in layout.columns if one.field == 'wipe_result']
    if key == 'wipe_date' and results:
        return f'{results[0]} -> wipe_result'
    if subject == 'wipe_result' and ': ' in cell:  # a remark about something else
        return f'{key}=success'
    if subject in MEANINGS:
        return f'{key}={MEANINGS[subject][cell]}'
    return f'{key}={ANSWERS["donor_type" if subject == "donor" else key]}'


def options(lines):
    with open(WORK + '/list.map', 'w') as out:
        print(*lines, sep='\n', file=out)
    return '--map', out.name


def needs_answer(question):
    state = question['state']
    return state == 'open' or (state, question['key']) == ('optional', 'price')


def settle(layout, path):
    """Answers until no question is open. Returns the answers, and the predicted counts."""
    lines = []
    while True:
        status, result, error = run('import', '--dry-run', path, *options(lines))
        more = [answer(layout, one) for one in (result or {}).get('questions', [])
                if needs_answer(one)]
        if not more:
            assert status == 0, (lines, error)
            return lines, result['history']['counts']
        assert not set(more) & set(lines), f'asked again: {more}'
        if any(one['state'] == 'open' for one in result['questions']):
            size = trac('status')['own_size']
            assert run('import', path, *options(lines))[0] == 65
            assert trac('status')['own_size'] == size, 'a refused list has recorded events'
        lines += more


def check_titles(layout, history, lines, counts):
    for at, column in enumerate(layout.columns):
        title = DICE.choice(['Colonne', 'Info', 'Champ', 'Divers']) + ' ' + DICE.choice('GHJKQ')
        renamed = layout._replace(columns=[*layout.columns[:at], column._replace(title=title),
                                           *layout.columns[at + 1:]])
        kept = [line for line in lines if not line.startswith(column.title + ' ->')]
        status, result, _ = run('import', '--dry-run', write(renamed, history), *options(kept))
        questions = result['questions']
        assert not any(map(column.cell, history)) or any(
            one['key'] == 'column:' + title for one in questions), f'{title} is not shown'
        # Without any other sign of an exit, nothing distinguishes a recipient from a remark.
        # Without its type, any device may hold data.
        if not any(map(needs_answer, questions)) and column.title not in ('Donné à', 'Type'):
            now = result.get('history', {}).get('counts')
            assert (status, now) == (0, counts), f'{column.title} as {title}: {now}, not {counts}'


def check_stated(layout, device, events):
    cells = {str(column.cell(device)).partition(' ')[0] for column in layout.columns}
    for event in events:
        date = datetime.date.fromisoformat(event['time'][:10])
        forms = {f'{date:%d/%m/%Y}', f'{date:%d/%m/%y}', f'{date}'}
        assert event.get('estimated') or cells & forms, (device, event)


def check_truth(layout, history, counts):
    key = 'serial' if any(one.field == 'serial' for one in layout.columns) else 'tag'
    has_loans = any(one.field == 'returned_on' for one in layout.columns)
    has_types = any(one.field == 'device_type' for one in layout.columns)
    shares_recipient = sum(one.field == 'recipient' for one in layout.columns) > 1
    events = []
    for device in history:
        found, = trac('show', device[key])['devices']
        check_stated(layout, device, found['events'])
        events += found['events']
        kinds = [one['body'].get('mode', one['kind']) for one in found['events']
                 if one['kind'] in ('made_available', 'weee_handed_over', 'returned')]
        is_back = has_loans and device['is_back']
        right = {'stock': ['loan', 'returned'] * is_back, 'sold': ['solidarity_sale'],
                 'given': ['donation'], 'lent': ['loan'], 'recycled': ['weee_handed_over']}
        assert kinds == right[device['fate']], (device, kinds)
        assert not has_types or found['type'] == TYPES[device['type']], (device, found['type'])
        if shares_recipient and device['person']:
            assert device['person'] in str(trac('household', device[key])), device
        # A borrower may have left data on the device.
        assert (found['data'] == 'erased') == (is_erased(device) and not is_back), device
    stock = {one['device'].replace('-', '') for one in trac('stock', '--limit', '9999')['devices']}
    for device in history:
        assert (device[key].replace('-', '') in stock) == (device['fate'] == 'stock'), device
    erased = sum(is_erased(one) and not (has_loans and one['is_back']) for one in history)
    assert counts['erased_by_result'] + counts['erased_by_date'] == erased, counts
    assert (counts['new'], counts['returns'], counts['estimated']) == (
        len(events), sum(one['kind'] == 'returned' for one in events),
        sum('estimated' in one for one in events)), counts


def check_cells(layout, history, lines):
    questions = trac('import', '--dry-run', write(layout, history), *options(lines))['questions']
    fields = {one['answer'].removesuffix('_cents') for one in questions
              if one['key'].startswith('column:')}
    changes = [('model', 'model', lambda one: True, lambda one: 'EliteBook 840'),
               ('price', 'price_cents', has_fate('sold'), lambda one: one['price'] + 5),
               ('person', 'person', value('person'), lambda one: 'Foyer Jasmin'),
               ('exit', 'date', value('exit'), lambda one: one['exit'] + datetime.timedelta(40))]
    needs = {'model': 'model', 'price': 'price', 'person': 'recipient', 'exit': 'left_on'}
    for key, field, suits, change in changes:
        if needs[key] not in fields:
            continue
        # Another borrower without another date is a question.
        device = DICE.choice([one for one in history if suits(one) and one['fate'] != 'lent'])
        device[key] = change(device)
        result = trac('import', write(layout, history), *options(lines))
        changed = [[one['field'] for one in correction['changes']]
                   for correction in result['history']['corrections']]
        assert (changed, result['recorded']) == ([[field]], 2), (key, changed, result['recorded'])


def main():
    for name in sys.argv[5:] or LAYOUTS:
        print(f'seed {SEED}: {name}', flush=True)
        layout = LAYOUTS[name]
        layout = layout._replace(columns=DICE.sample(layout.columns, len(layout.columns)))
        history = make_history(layout.fates)
        lines, counts = settle(layout, write(layout, history))
        if os.environ.get('V'):
            print('   ', lines)
        check_titles(layout, history, lines, counts)
        path = write(layout, history)
        trac('import', path, *options(lines))
        check_truth(layout, history, counts)
        assert trac('import', path, *options(lines))['recorded'] == 0
        check_cells(layout, history, lines)


if __name__ == '__main__':
    main()
