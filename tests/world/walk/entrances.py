"""Records, undoes and edits events at each entrance of the product.

An event is a dictionary of fields, as trac record takes them.
"""
import csv
import datetime
import json
import os
import re
import select
import subprocess
import uuid
from collections import namedtuple

from network import HERE, TIMEOUT_S, Form, text

ENTRANCES = ['app', 'record', 'scan', 'import', 'api']
# These warnings may be mere notices, which a form does not show.
UNCONFIRMED = {'not_refurbished', 'not_arrived', 'disputed'}

# What a step has recorded: the id of its action, if it has one, and the indexes of its entries.
Recorded = namedtuple('Recorded', 'action indexes')


def now():
    return datetime.datetime.now().isoformat(timespec='milliseconds')


def log_size(node):
    return node.trac('status')['own_size']


def flatten(body, prefix=''):
    fields = {}
    for name, value in body.items():
        if isinstance(value, dict):
            fields |= flatten(value, name + '.')
        elif isinstance(value, list):
            fields[name] = ','.join(':'.join(map(str, one.values())) if isinstance(one, dict)
                                    else one for one in value)
        else:
            fields[prefix + name] = json.dumps(value) if isinstance(value, bool) else str(value)
    return fields


def read_entry(node, index):
    reference = f'{node.name}/{index}'
    shown = node.trac('show', reference)
    events = shown['other'] + [one for device in shown['devices'] for one in device['events']]
    return next(one for one in events if one['reference'] == reference)


def read_event(node, index):
    """Returns what an entry says, with its private details, but without its device."""
    entry = read_entry(node, index)
    return ({'kind': entry['kind'], 'date': entry['time'][:10]} | flatten(entry['body'])
            | {name: entry[name] for name in ('lot', 'agreement') if entry.get(name)})


def comparable(event):
    """The placeholder for "another disk" is made from the id of its event."""
    return event | {'medium.wwn': 'OTHER-'} if is_other_disk(event) else event


def without_citation(event):
    """Once its device has left, a wipe or a destruction cites the disk and states its number."""
    if event['kind'] == 'medium_removed' or 'medium.serial' not in event:
        return event
    return {name: value for name, value in event.items()
            if name not in ('medium.entry', 'medium.entry_position', 'medium.original')}


def is_other_disk(event):
    return event.get('medium.wwn', '').startswith('OTHER-')


def words_of(fields):
    return [f'{name}={value}' for name, value in fields.items() if name != 'kind']


def run(node, *words):
    """Returns the JSON of a command. That of a refusal has a "detail", as in the API."""
    done = subprocess.run(node.argv(*words, '--json'), env=node.plain, capture_output=True,
                          text=True, stdin=subprocess.DEVNULL, timeout=TIMEOUT_S)
    return {'detail': done.stderr + done.stdout} if done.returncode else json.loads(done.stdout)


def insisting(send):
    """Calls send() with no further fields, and once more with the codes that a refusal names."""
    said = send({})
    codes = re.search(r'without confirm=([\w,]+)', said.get('detail', ''))
    return send({'confirm': codes[1]}) if codes else said


def import_row(node, event):
    """A row with its own id is recorded even if an equal one was undone."""
    event = event | {'id': uuid.uuid4().hex}
    with open(node.work + '/step.csv', 'w') as out:
        csv.writer(out, delimiter=';').writerows([event.keys(), event.values()])
    said = run(node, 'import', out.name)
    for item in [] if said.get('recorded') else node.trac('review')['items']:
        said['detail'] = json.dumps(item)
        node.trac('review', '--dismiss', str(item['number']), '--reason', 'other')
    return said


def read_questions():
    """Returns the kind, the field and the first words of each question of trac scan."""
    with open(os.path.join(HERE, '../../../cli/core/forms/steps.c')) as source:
        return re.findall(r'\{ "(\w+)", "([\w.]+)",\s+N_\("([^"]*)"', source.read())


def answer(prompt, event):
    if prompt.startswith('What happened'):
        return event['kind']
    name = next((name for kind, name, words in read_questions()
                 if kind == event['kind'] and prompt.startswith(words)), '')
    if name == 'failed':
        return ','.join(re.findall(r'(\w+):failure', event['results'])) or '0'
    value = event.get('medium.serial' if prompt.startswith('Which disk') else name)
    if prompt.startswith('Which disk') and is_other_disk(event):
        return 'another:' + (value or '')
    if not value:
        return '-' * bool(name and 'Enter: skip' not in prompt)
    if name.endswith('_cents'):
        return f'{int(value) / 100:.2f}'
    if name.endswith('_bytes'):
        return f'{int(value) // 10**9} GB'
    return value + ' g' * name.endswith('_grams')


def scan(node, device, event):
    """Answers the questions of trac scan, and insists after a warning. Returns the dialogue."""
    lines = [device] + words_of({name: event[name] for name in ('date', 'lot', 'agreement')
                                 if name in event})
    with subprocess.Popen(node.argv('scan'), env=node.plain, stdin=subprocess.PIPE, bufsize=0,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
        said = ''
        for _ in range(25):
            while not said.endswith((': ', '? ')):
                assert select.select([process.stdout], [], [], TIMEOUT_S)[0], said
                more = os.read(process.stdout.fileno(), 1 << 16)
                assert more, said
                said += more.decode()
            if 'recorded: 1 event' in said or 'without confirm=' in said:
                break
            line = (lines.pop(0) if lines else answer(said.splitlines()[-1], event)) + '\n'
            said += line
            process.stdin.write(line.encode())
        return said + process.communicate(timeout=TIMEOUT_S)[0].decode()


def accept_refused(node, dialogue):
    """The refused event of a pipe waits in the review list. Returns what a yes would print."""
    if 'without confirm=' not in dialogue:
        return ''
    node.trac('review', '--accept', str(node.trac('review')['items'][-1]['number']))
    return 'recorded: 1 event'


def record(node, entrance, action, device, identifiers, event):
    """Records an event outside the application, and returns the codes of its warnings."""
    if entrance == 'scan':
        known = node.call_api('POST', '/events?dry_run=true', identifiers | event)['warnings']
        codes = {one['detail']: one['code'] for one in known}
        output = scan(node, device, event)
        if accepted := accept_refused(node, output):
            output += accepted + ''.join(f'\nCAREFUL: {detail}' for detail in codes)
        # The dialogue gives some warnings before it records, and words that of defects otherwise.
        early = [detail for detail, code in codes.items() if f'CAREFUL: {detail}' in output
                 or code == 'not_working' and 'found broken' in output]
        said = {'recorded': output.count('recorded: 1 event'), 'detail': output, 'warnings': [
            {'code': codes.get(detail, detail)}
            for detail in early + re.findall(r'warning: \S+: (.*)', output)]}
    elif entrance == 'record':
        maker = {'maker': identifiers['maker']} if identifiers.keys() == {'serial', 'maker'} else {}
        said = insisting(lambda more: run(node, 'record', action, device,
                                          *words_of(maker | event | more)))
    elif entrance == 'import':
        said = insisting(lambda more: import_row(node, identifiers | event | more))
    else:
        said = insisting(lambda more: node.call_api('POST', '/events', identifiers | event | more))
    node.pages = {}
    if said.get('recorded') != 1:
        node.errors.append(f'{entrance} does not record {event}: {said}')
    return {one['code'] for one in said.get('warnings', [])} - UNCONFIRMED


def undo(node, entrance, recorded, day):
    """Returns the reason for a refusal, or ''."""
    first, last = recorded.indexes[0], recorded.indexes[-1]
    entries = f'{node.name}/{first}' + f'-{last}' * (last > first)
    corrections = [{'kind': 'corrected', 'reason': 'did_not_occur', 'target': f'{node.name}/{i}'}
                   for i in recorded.indexes]
    node.pages = {}
    if entrance == 'app':
        errors = node.errors[:]
        what = {'act': recorded.action} if recorded.action else {'entries': entries}
        page = node.send('/undo', what | {'back': '/acts', 'sure': '1'})
        node.errors[:] = errors
        return text(page.split('<main')[-1])
    # A batch keeps the events before a refused one, and a restore may be refused for one device.
    if entrance == 'api' and (first == last or read_entry(node, first)['kind'] != 'corrected'):
        return node.call_api('POST', '/events', corrections).get('detail', '')
    # A list has independent rows, and the dialogue offers single recent events.
    if entrance == 'import' and first == last:
        return import_row(node, corrections[0] | {'date': day}).get('detail', '')
    if entrance == 'scan' and first == log_size(node) - 1 and (
            read_entry(node, first)['kind'] != 'corrected'):
        output = node.command_text('scan', lines='<\n1\nyes\n')
        return '' if 'Undone' in output else output
    return run(node, 'undo', entries).get('detail', '')


def edit_event(node, entrance, index, fields):
    """Returns the reason for a refusal, or ''. The dialogue and lists have no such edit."""
    reference = f'{node.name}/{index}'
    node.pages = {}
    if entrance == 'app':
        form = Form(node.page(f'/event?entry={reference}&device=none'), '/event')
        page = node.send('/event', form.sent | {'a.' + name: [value]
                                                for name, value in fields.items()})
        asked = Form(page, '/event').sent  # The page shows effects before it records them.
        return text((node.send('/event', asked) if 'shown' in asked else page).split('<main')[-1])
    if entrance == 'api':
        said = node.call_api('PATCH', '/events/' + read_entry(node, index)['id'], fields)
    elif entrance == 'record':
        said = run(node, 'record', 'corrected', 'target=' + reference, *words_of(fields))
    else:
        said = run(node, 'edit', reference, *words_of(fields))
    return said.get('detail', '')
