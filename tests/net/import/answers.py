"""Checks the laws of the questions about a workshop's own list.

values    Values that differ in more than case and spaces have separate answers.
memory    An answer survives any change of the other columns, and applies to no other list.
titles    Columns may share a title, and can be changed before any question is answered.
doubts    A doubt has no default, and a script gets no guess.
remarks   A remark beside a wipe, and a word for a failure anywhere in its row, need an answer.
released  The lists, mappings and answers of released versions give the same, once each doubt
          has an answer.

usage: answers.py PROGRAM HOME DIRECTORY PART
"""
import csv
import itertools
import json
import os
import shlex
import subprocess
import sys

PROGRAM, HOME, WORK, PART = sys.argv[1:]
NUMBERS = itertools.count(100)
IN, WIPED, OUT = '15/01/2026', '19/01/2026', '20/02/2026'
SERIAL, ARRIVAL, WIPE, EXIT = 'N° de série', "Date d'entrée", "Date d'effacement", 'Date de sortie'
COMMON = ['donor_type=company', 'wipe_date=success', 'sales=solidarity', 'public_column=none',
          'refurbished_on_column=none', 'device_type_column=none']
USUAL = ['kind=history', 'undated=estimate', *COMMON]


def sheet(columns):
    """Returns a list of new devices, as pairs of a title and its cells."""
    columns = list(columns.items() if isinstance(columns, dict) else columns)
    rows = len(columns[0][1])
    return [(SERIAL, [f'5CG8{next(NUMBERS)}AB' for _ in range(rows)]), ('Marque', ['HP'] * rows),
            (ARRIVAL, [IN] * rows), *columns]


def write(columns):
    with open(WORK + '/list.csv', 'w') as out:
        rows = zip(*([title, *cells] for title, cells in columns))
        csv.writer(out, delimiter=';').writerows(rows)
    return out.name


def run(columns, *lines, usual=USUAL, records=False, piped=False):
    """Returns the result of an import by a script, with its exit status."""
    with open(WORK + '/list.map', 'w') as out:
        print(*usual, *lines, sep='\n', file=out)
    with open(write(columns)) as file:
        done = subprocess.run([PROGRAM, '--home', HOME, 'import', '--json', '--map', out.name,
                               *['--dry-run'] * (not records), '-' if piped else file.name],
                              text=True, capture_output=True, stdin=file)
    return {**json.loads(done.stdout or '{}'), 'status': done.returncode, 'error': done.stderr}


def record(columns, *lines, **options):
    result = run(columns, *lines, records=True, **options)
    assert result['status'] == 0, (columns, result['error'])
    return result


def asked(result):
    """Returns the keys of the open questions, none of which may have a default."""
    questions = [one for one in result['questions'] if one['state'] == 'open']
    assert not any(one['proposal'] for one in questions), questions
    assert (result['status'] == 65) == bool(questions), result['error']
    return sorted(one['key'] for one in questions)


def count(result, *names):
    assert result['status'] == 0, result['error']
    return sum(result['history']['counts'][name] for name in names)


def erased(result):
    return count(result, 'erased_by_result', 'erased_by_date')


def warnings(result):
    return ' '.join(one['text'] for one in result['doubts'])


def same(said, right, *context):
    assert said == right, (said, right, *context)


def talk(columns, *answers):
    """Imports at a terminal, and returns what was shown."""
    command = shlex.join([PROGRAM, '--home', HOME, 'import', write(columns)])
    done = subprocess.run(['script', '-qec', command, '/dev/null'], text=True, capture_output=True,
                          input='\n'.join(answers) + '\n', env={**os.environ, 'COLUMNS': '100'})
    assert done.returncode == 0, done.stdout
    return done.stdout


def check_values():
    for yes, other in ('Oui', 'oui ?'), ('OK', 'OK ?'), ('OK', '(OK)'), ('Effacé', '❌ Effacé'):
        for cells in [yes, other], [other, yes], [other]:
            same(asked(run(sheet({'Effacé': cells}), f'wipe_result:{yes}=success')),
                 ['wipe_result:' + other])
    same(erased(run(sheet({'Effacé': ['Très bien', 'TRÈS  BIEN', 'OK ✅']}),
                    'wipe_result:très bien=success')), 3)
    for here, gone in ('Prête', 'Prêté'), ('Livre', 'Livré'), ('Donné ?', 'Donné'):
        for cells in [here, gone], [gone, here]:
            columns = sheet({'Statut': cells})
            same(count(run(columns, f'status:{here}=stock', f'status:{gone}=given'), 'given'), 1)
            result = run(columns, f'status:{here}=stock')
            assert asked(result) or count(result, 'in_stock') == 1, cells
    same(asked(run(sheet({'Statut': ['Prête', 'Prêté']}))), ['status:Prête'])
    numbers = sheet({'Effacement': [*(f'CE-{n:04}' for n in range(30)), 'CE-0031-KO']})
    same(asked(run(numbers)), ['wipe_result:CE-#', 'wipe_result:CE-#-KO'])
    same(erased(run(numbers, 'wipe_result:CE-#=success', 'wipe_result:CE-#-KO=failure',
                    'wipe_result:CE-0007=none')), 29)


def changes_of(columns):
    colour = ('Couleur', ['noir'] * len(columns[0][1]))
    yield [*columns, colour]
    yield [colour, *reversed(columns)]
    yield [(title.replace('Marque', 'Fabricant'), cells) for title, cells in columns]
    yield [(title, [*cells, '5CG8999ZZ' if title == SERIAL else cells[0]])
           for title, cells in [*columns, colour] if title != 'Modèle']


def check_memory():
    same_for_all = {'Modèle': ['840'] * 2, 'Statut': ['Parti', 'En stock']}
    dated = sheet({WIPE: [WIPED] * 2, **same_for_all})
    record(dated, 'wipe_date=unknown', 'status:Parti=given')
    inverse = sheet({'Données présentes': ['Non', 'Oui'], **same_for_all})
    record(inverse, 'Données présentes -> wipe_result', 'wipe_result:Non=success',
           'wipe_result:Oui=none', 'status:Parti=recycled')
    for columns, fate in (dated, 'given'), (inverse, 'recycled'):
        for changed in changes_of(columns):
            result = run(changed, usual=['donor_type=company', *COMMON[2:]])
            assert count(result, fate) and not count(result, 'corrected', 'withdrawn'), changed
            same(erased(result), fate == 'recycled' and len(changed[0][1]) > 2, changed)
        record(next(changes_of(columns)), usual=[])
        same(count(run(columns, usual=[]), 'new', 'corrected', 'withdrawn'), 0)
    same(asked(run(sheet({'Effacé': ['Non'] * 2, **same_for_all}))), ['status:Parti'])
    same(erased(run(sheet({'Effacé': ['Non'] * 2, **same_for_all}), 'status:Parti=given')), 0)
    renamed = [(title.replace('Données présentes', 'Effacé'), cells) for title, cells in inverse]
    same([one['answer'] for one in run(renamed)['questions'] if one['key'] == 'wipe_result:Non'],
         ['none'])


def check_titles():
    def grouped():
        return [(title.replace(ARRIVAL, 'Date'), cells) for title, cells in sheet([
            ('Type', ['Portable'] * 2), ('Date', [WIPED] * 2), ('Résultat', ['OK', 'KO']),
            ('Date', [OUT, '']), ('Type', ['Don', ''])])]
    columns = grouped()
    same(asked(run(columns)), ['column:Date #2', 'column:Date #3', 'column:Résultat',
                               'column:Type #2'])
    result = run(columns, 'Date #2 -> wiped_on', 'Date #3 -> left_on', 'Type #2 -> status')
    same([erased(result), count(result, 'given'), count(result, 'estimated')], [1, 1, 0])
    talk(columns, 'history', 'wiped_on', 'left_on', 'status', 'company', 'yes')
    same(count(run(columns, usual=[]), 'unchanged'), 5)
    same(asked(run([*columns[:4], ('Date', ['16/01/2026'] * 2), *columns[4:]])),
         [f'column:Date #{n}' for n in (2, 3, 4)])

    columns = sheet({'Statut': ['Bon', 'Moyen'], 'Où': ['Rayon', 'Dehors'], EXIT: ['', OUT]})
    talk(columns, 'history', 'c', '5', 'status', 'given', 'stock', 'company', 'none',
         'none', 'none', 'yes')
    same([count(run(columns), name) for name in ('given', 'in_stock', 'new')], [1, 1, 0])


def check_doubts():
    for title, columns in (
            ('État', {WIPE: [WIPED] * 2, 'État': ['Distribué', 'Livré']}),
            ('Devenir', {'Vendu le': ['', ''], 'Devenir': ['Distribué', 'Livré']}),
            ('Statut actuel', {WIPE: [WIPED] * 2, 'Statut actuel': ['Distribué', 'Livré']}),
            ('ShredOS', {WIPE: [WIPED] * 2, 'ShredOS': ['oui', 'non']}),
            ('Banc', {WIPE: [WIPED] * 2, 'Banc': ['oui', 'non']}),
            ('Emporté', {WIPE: [WIPED] * 2, 'Emporté': [OUT, '']}),
            ('Livré le', {'Statut': ['Donné'] * 2, EXIT: [OUT, ''], 'Livré le': ['', OUT]}),
            ('Devenir', {'Statut': ['Donné', 'Perdu'], 'Devenir': ['Don', 'Recyclage']}),
            ('Blanchi', {'Effacé': ['oui', ''], 'Blanchi': ['', 'oui']}),
            ('Participation', {'Statut': ['Vendu'] * 2, 'Prix': ['5', '5'],
                               'Participation': ['9', '9']})):
        same(asked(run(sheet(columns))), ['column:' + title])
    same(asked(run(sheet({'Statut': ['Donné', 'Stock'], 'Devenir': ['Don', ''],
                          'État': ['Testé', 'Bon'], EXIT: [OUT, ''], 'Livré le': [OUT, '']}))), [])
    for title, field in ('Effacé', 'wipe_result'), ('Donné le', 'given_on'):
        same(asked(run(sheet({title: ['x', '']}))), [])
        for tick in '✓', 'OK':
            assert f'{field}:x' in asked(run(sheet({title: ['x', tick]}))), (title, tick)
    same(asked(run(sheet({'Étape': ['4 - Donné', '5 - Perdu']}))),
         ['status:4 - Donné', 'status:5 - Perdu'])
    crossed = sheet({'Donné le': ['✅', '❌']})
    same(asked(run(crossed)), ['given_on:❌'])
    same(count(run(crossed, 'given_on:❌=no'), 'in_stock'), 1)
    shown = talk(sheet({WIPE: [WIPED] * 2, 'Banc': ['oui', 'non']}),
                 'history', '', '-', 'company', 'success', 'yes')
    assert 'this question needs an answer' in shown, shown


def check_remarks():
    for result in {}, {'Effacement': ['OK'] * 2}:
        def with_remark(title, text):
            return sheet({WIPE: [WIPED] * 2, **result, title: ['', text]})
        for title, text in (('Remarques', 'échec'), ('Notes atelier', 'bon état, à refaire'),
                            ('Observations', 'disque non détecté'), ('Disque dur', 'KO'),
                            ('Commentaire', 'pas de housse\nerreur'), ('Divers', 'wipe raté'),
                            ('Batterie', 'échec'), ('Son', 'une erreur'), ('Note', 'écran KO'),
                            ('Remarques', 'reste le 2e')):
            columns = with_remark(title, text)
            key, = asked(run(columns))
            same(erased(run(columns, key + '=failure')), 1, key)
            same(erased(run(columns, key + '=success')), 2, key)
    columns = sheet({WIPE: [WIPED] * 2, 'Remarques': ['', 'bloqué à 40 %'], 'Lot': ['A', 'B']})
    talk(columns, 'history', 'failure', 'company', 'success', 'yes')
    result = run(columns)
    same([count(result, 'new', 'corrected'), warnings(result)], [0, ''])
    many = sheet({WIPE: [WIPED] * 13, 'Remarques': [*(f'rayure {n}' for n in range(12)), 'échec']})
    same(asked(run(many)), ['remarks', 'wipe_result:Remarques: échec'])
    same(erased(record(many, 'remarks=unrelated', 'wipe_result:Remarques: échec=failure')), 12)
    same(asked(run(many)), [])
    many[-1][1][0] = 'a planté'
    same(asked(run(many)), ['wipe_result:Remarques: a planté'])


def released_lists():
    """Returns the lists that 1.3.0 imports correctly, with their numbers of erased devices."""
    stays = {'Statut': ['Donné', 'En stock', 'En stock', 'Prêté'], EXIT: [OUT, '', '', OUT]}
    wipes = {WIPE: [WIPED, '', WIPED, '']}
    installed = {"Date d'installation": ['22/01/2026'] * 4}
    return [(sheet(columns), 2 * (WIPE in columns)) for columns in (
        {**wipes, **stays, 'Sacoche': ['non', 'oui', 'oui', 'oui']},
        {**wipes, **stays, 'Pavé numérique': ['non', 'non', 'non', '']},
        {**wipes, **stays, 'Résultat': ['OK', '', 'OK', '']},
        {**wipes, **installed}, {**stays, **installed},
        {**wipes, **stays, 'Préparé le': ['22/01/2026'] * 4},
        {**stays, 'Nettoyé': ['oui', 'non', 'oui', 'oui']},
        {**wipes, **stays, 'Nettoyé': ['non', 'oui', 'oui', 'oui']},
        {**wipes, **stays, 'Remarques': ['effacé sans erreur', '', "pas d'erreur", '']},
        {**wipes, **stays, 'Statut': ['Donné', 'Réservé', '', 'Prêté'],
         'Bénéficiaire': ['', 'CCAS', 'CCAS', '']})]


def run_answered(columns, **options):
    """Answers that no doubtful column or remark of released_lists() means anything."""
    lines = [f'{key[7:]} -> -' if key.startswith('column:')
             else f'{key}={"stock" if key.startswith("status:") else "success"}'
             for key in asked(run(columns, usual=COMMON))]
    return run(columns, *lines, usual=COMMON, **options)


def check_released_lists():
    for columns, wipes in released_lists():
        result = run_answered(columns)
        same(erased(result), wipes, columns)
        same(count(result, 'in_stock'), 2 if EXIT in dict(columns) else 4, columns)
    same(count(run(sheet({'Statut': ['Livré', 'LIVRE', 'Hors-service']}), 'status:livré=given',
                   'status:hors service=recycled'), 'given', 'recycled'), 3)


def upgrade(is_before, version):
    """Imports with a released version, or checks what the same lists record after the upgrade."""
    clear = [columns for columns, _ in released_lists()]
    doubtful = [sheet({WIPE: [WIPED] * 2, 'Banc': ['oui', 'non']}),
                sheet({WIPE: [WIPED] * 2, 'Remarques': ['', 'échec']})]
    for columns in clear + doubtful if version == '1.3.0' else []:
        if columns in doubtful and not is_before:
            result = run(columns, usual=['donor_type=company'], records=True)
            same([result['status'], result['recorded']], [65, 0], columns)
            continue
        if is_before:
            assert record(columns, usual=['donor_type=company'])['recorded'], columns
        for piped in [] if is_before else [False, True]:
            result = run_answered(columns, records=True, piped=piped)
            same([result['status'], result['recorded']], [0, 0], columns)
    own = sheet({WIPE: [WIPED] * 2, 'Statut': ['Parti', 'En stock'], EXIT: [OUT, ''],
                 'Modèle': ['840'] * 2})
    if is_before:
        record(own, 'status:Parti=given', *['wipe_date=unknown'] * (version == '1.4.0'),
               usual=['kind=history', 'donor_type=company'])
        return
    for columns, piped in itertools.product([own, [*own, ('Couleur', ['noir'] * 2)]], (0, 1)):
        grown = [(title, [*cells, '5CG8999ZZ' if title == SERIAL else cells[0]])
                 for title, cells in columns]
        result = run(grown, usual=COMMON[:2 if version == '1.3.0' else 1] + COMMON[2:],
                     piped=piped)
        same([count(result, 'given'), erased(result)], [2, version == '1.3.0'], columns)
    same(asked(run(sheet({'Devenir': ['Parti', 'Donné']}))), ['status:Parti'])


if PART == 'laws':
    for check in (check_released_lists, check_values, check_doubts, check_remarks, check_titles,
                  check_memory):
        print(check.__name__, flush=True)
        check()
else:
    upgrade(PART.startswith('before'), PART[-5:])
