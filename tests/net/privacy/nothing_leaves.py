"""The two steps of nothing-leaves.sh. Usage: nothing_leaves.py plant | search"""
import csv
import itertools
import json
import os
import re
import shlex
import stat
import subprocess
import sys
from pathlib import Path

from client import new_client, trac
from pages import Shop

WORK = Path(os.environ['WORK'])
DONOR, SOLD = '21310555400017', '5CG7000SOLD'
NAME, TELEPHONE, NUMBER = 'Zoe Kervadec', '06 39 98 71 24', 'P01KERVADEC'
MARKS = {'name': rb'(?i)kervadec', 'telephone': rb'06.?39.?98.?71.?24',
         'price': rb'\b63[.,]71\b|cents": ?6371\b', 'sale': rb'(?i)solidarity.sale',
         'situation': rb'(?i)precarious'}
# The marks that a place may have, and why.
EXCEPTIONS = {
    "the donor's certificate": {'name'},  # It prints this donor's own inventory numbers.
    'the table of devices': {'name', 'telephone'},  # It is the workshop's own list, with mode 0600.
    'the definitions of indicators': {'sale', 'situation'},  # They have these words.
}
CONFIRM = 'not_arrived,never_received,never_left,unknown_recipient,unknown_request,already_gone'
SALE = {'mode': 'solidarity_sale', 'price': '63.71', 'recipient_type': 'final_user',
        'public': 'precarious', 'department': '31', 'person': NAME}
numbers = itertools.count()


def run(*words, node='lac', text=''):
    return subprocess.run([os.environ['TRAC'], '--home', WORK / node, *words], input=text.encode(),
                          capture_output=True, check=False)


def output(*words, **options):
    done = run(*words, **options)
    assert done.returncode == 0, (words, done.stderr)
    return done.stdout


def curl(*words):
    return subprocess.check_output(['curl', '-sSL', *words])


def words_of(fields):
    return [f'{name}={value}' for name, value in fields.items()]


# --- planting ---

def text_fields(schemas, schema, prefix=''):
    """Yields the name of each field that takes a free text."""
    if '$ref' in schema:
        schema = schemas[schema['$ref'].split('/')[-1]]
    for part in schema.get('allOf', []) + schema.get('oneOf', []) + schema.get('anyOf', []):
        yield from text_fields(schemas, part, prefix)
    if 'items' in schema:
        yield from text_fields(schemas, schema['items'], prefix)
    for name, part in schema.get('properties', {}).items():
        yield from text_fields(schemas, part, f'{prefix}{name}.')
    if 'string' in schema.get('type', '') and not {'enum', 'const'} & set(schema):
        yield prefix[:-1]


def marked_events(api, mark):
    """Yields the example of each kind once for each of its texts, on a new device."""
    schemas = api.description.document['components']['schemas']
    kinds = schemas['NewEvent']['discriminator']['mapping']
    lines = Path('conf/data/examples.tsv').read_text(encoding='utf-8').splitlines()
    for kind, words in (line.split('\t') for line in lines if line[0] != '#'):
        for field in sorted(set(text_fields(schemas, {'$ref': kinds[kind]})) - {'confirm', 'id'}):
            number = f'{next(numbers):04}'
            unique = words.replace('8301', number).replace('0M715', number)
            example = dict(word.split('=', 1) for word in shlex.split(unique))
            yield {'kind': kind, **example, 'confirm': CONFIRM, field: f'{mark} ({number})'}


def by_command(events, _):
    for event in events:
        run('record', event.pop('kind'), *words_of(event))


def by_stream(events, _):
    for event in events:
        run('record', '-', text=json.dumps(event) + '\n')


def by_api(events, api):
    for event in events:
        api.send('POST', '/events', json.dumps(event))
        api.receive(200, 400, 404, 409, 422)


def by_list(events, _):
    for event in events:
        import_row(event, '--date', 'today')


def import_row(row, *options):
    with open(WORK / 'list.csv', 'w', encoding='utf-8') as out:
        csv.writer(out, delimiter=';').writerows([row.keys(), row.values()])
    return run('import', *options, WORK / 'list.csv')


def log_size():
    return trac('status')['own_size']


def plant_in_every_field():
    api = new_client('erp', 'write')
    for entrance, mark in ((by_command, NAME), (by_stream, TELEPHONE), (by_api, 'Kervadec'),
                           (by_list, f'Mme Kervadec {TELEPHONE}')):
        before = log_size()
        entrance(list(marked_events(api, mark)), api)
        print(f'{entrance.__name__} has recorded {log_size() - before} marked events')
        assert log_size() - before > 100


def plant_in_application():
    shop = Shop(os.path.dirname(os.environ['TRAC']), str(WORK / 'lac'))
    try:
        shop.start_web(NAME)
        refusal = shop.act('5CG7000GIFT', 'sold', price_cents='63.71', person=NAME,
                           public='precarious', recipient_type='final_user', department='31',
                           confirmed='not_erased,not_refurbished')
        assert not refusal, refusal
    finally:
        shop.kill_clients()


def plant_in_documents():
    """Uses the entrances that have fields of their own."""
    label = trac('label', 'new')['shown']
    output('record', 'received', SOLD, 'maker=HP', f'asset_tag={NUMBER}', f'scope={DONOR}',
           f'donor={DONOR}', 'donor_type=local_authority', 'device_type=laptop', f'lot=Don {NAME}')
    output('record', 'identified', f'serial={SOLD}', 'maker=HP', f'label={label}',
           'device_type=laptop', f'model=ProBook de {NAME}')
    output('record', 'made_available', SOLD, *words_of(SALE))
    output('edit', SOLD, 'person=Zoé Kervadec')
    output('note', SOLD, f'{NAME} {TELEPHONE}')
    output('record', 'received', '5CG7000GIFT', 'maker=HP', 'donor_type=individual',
           f'donor={NAME}', 'device_type=laptop')
    output('scan', text=f'5CG7000GIFT\nlot=Cave {NAME}\noperator={NAME}\nstocked\nshop\n\n')
    platform = new_client('platform', 'write')
    platform.send('POST', '/requests', json.dumps({
        'device_type': 'laptop', 'person': NAME, 'contact': TELEPHONE, 'note': NAME,
        'public': 'precarious'}))
    platform.receive(200)
    (WORK / 'map').write_text('kind=history\n')
    before = log_size()
    done = import_row({'N° de série': '5CG7000ROW1', 'Marque': 'HP', 'Type': 'Portable',
                       'N° inventaire': 'W10KERVADEC', "Date d'entrée": '2026-03-02',
                       'Statut': 'En stock', 'Donateur': NAME, 'Type de donateur': 'Particulier',
                       'Observations': TELEPHONE}, '--map', WORK / 'map')
    assert log_size() > before, done.stderr
    plant_in_application()
    receipt = trac('receipt', '--donor', DONOR, '-o', str(WORK / 'receipt.pdf'))
    (WORK / 'links').write_text(f'{os.environ["PAGES"]}/d/{label} {receipt["link"]}')


# --- searching ---

def files_in(folder):
    return b''.join(path.read_bytes() for path in folder.rglob('*') if path.is_file())


def certificate(node):
    pdf = WORK / f'{node}.pdf'
    output('certificate', SOLD, '--annex', '-o', pdf, node=node)
    proof = pdf.with_suffix('.bundle').rename(WORK / 'alone.bundle')
    return (subprocess.check_output(['pdftotext', pdf, '-']) + pdf.read_bytes(),
            output('verify', proof, '--detail', '--json', node='hub'))


def read_api():
    api = new_client('reader', 'read')
    events, _ = api.follow('start')
    assert len(events) > 400
    yield 'the feed', json.dumps(events).encode()
    for path, query in [('/devices', {'limit': 1000}), ('/devices', {'step': 'left'}),
                        (f'/devices/{SOLD}', {}), ('/alarms', {}), ('/requests', {})]:
        api.get(path, **query)
        yield path, api.raw
    for name in NAME, 'Nobody Known':
        api.get('/devices', 403, donor=name)
    assert api.get('/devices', donor=DONOR)
    everything = new_client('manager', 'read,names')
    for query in [{'id': 'I03'}, {'id': 'I25'}, {'id': 'I05'}, {'id': 'I03t', 'by': 'public'},
                  {'id': 'I03t', 'by': 'party'}, {'id': 'I03t', 'destination': '31'}]:
        api.get('/indicators', 403, member='lac', **query)
        everything.get('/indicators', member='lac', **query)
    shown = {row['id'] for row in api.get('/indicators', member='lac', limit=1000)['figures']}
    assert 'I01' in shown and not shown & {'I03', 'I03q', 'I03xp', 'I05', 'I09', 'I25', 'I25b'}
    yield 'the definitions of indicators', api.raw


def read_outside():
    """Yields each place that the workshop does not control, and its content."""
    for node in 'hub', 'authority':
        yield f'the files of {node}', files_in(WORK / node)
    for what in 'events', 'devices':
        yield f"the hub's export of {what}", output('export', what, '--as', 'json', node='hub')
    for form in 'json', 'csv', 'epcis':
        yield f'the events as {form}', output('export', 'events', '--as', form)
    yield 'the events of a lot', output('export', 'events', '--lot', f'Don {NAME}')
    yield 'the table of devices', output('export', 'devices', '--as', 'csv')
    for link in (WORK / 'links').read_text().split():
        yield link, curl('--fail', link)
    yield 'the definitions of indicators', curl('--fail', os.environ['PAGES'])
    for node, place in ('lac', "the donor's certificate"), ('hub', "the hub's certificate"):
        pages, proof = certificate(node)
        yield place, pages
        yield f'the proof of {node}', proof
    output('backup', WORK / 'backup')
    yield 'the backup', files_in(WORK / 'backup')
    yield from read_api()
    yield 'the logs', b''.join(path.read_bytes() for path in (WORK / 'lac').glob('*.log'))


def check_modes():
    output('requests', '-o', WORK / 'requests.txt')
    output('export', 'devices', '-o', WORK / 'devices.csv')
    output('delivery', SOLD, '--pdf', WORK / 'delivery.pdf')
    for name in 'requests.txt', 'devices.csv', 'delivery.pdf', 'receipt.pdf', 'lac.pdf':
        assert stat.S_IMODE((WORK / name).stat().st_mode) == 0o600, name


def search():
    local = output('show', SOLD, '--json') + output('household', SOLD, '--json')
    assert all(re.search(mark, local) for mark in MARKS.values()), 'the marks can be found'
    leaks = [f'{place} has the {name}: {content[max(0, found.start() - 80):found.end() + 40]}'
             for place, content in read_outside() for name, mark in MARKS.items()
             if name not in EXCEPTIONS.get(place, ()) and (found := re.search(mark, content))]
    assert not leaks, '\n'.join(leaks)
    check_modes()


if sys.argv[1] == 'plant':
    plant_in_documents()
    plant_in_every_field()
else:
    search()
