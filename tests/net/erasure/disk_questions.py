#!/usr/bin/python3
"""Answers the questions about disks at every entrance. Usage: disk_questions.py PROGRAMS HOME"""
import html
import itertools
import json
import os
import pty
import re
import select

from pages import expect, run, text

NUMBERS = itertools.count(100)
OUT, IN, WHICH = 'Which disk came out?', 'Which disk went in?', 'Which disk?'
WIPE = {'technique': 'overwrite', 'tool': 'nwipe', 'verification': 'full', 'result': 'success'}
# The other answers of each action. A terminal gets them by the first words of its questions.
DETAILS = {
    'disk_changed': {}, 'disk_removed': {}, 'wiped': WIPE,
    'disk_destroyed': {'method': 'shredding', 'result': 'success'},
    'upgraded': {'component': 'disk', 'before_bytes': '500GB', 'after_bytes': '256GB'},
    'repaired': {'operation': 'storage', 'result': 'success'},
}
PROMPTS = {'What was changed': 'disk', 'Size before': '500GB', 'Size after': '256GB',
           'What was done': 'storage', 'Did ': 'success', 'Where d': 'to_stock',
           'How was it wiped': 'overwrite', 'How was it destroyed': 'shredding',
           'Was the wipe': 'full', 'What kind of disk': 'other', 'Did you mean': 'no'}
KINDS = {'disk_changed': 'upgraded', 'disk_removed': 'medium_removed', 'wiped': 'data_erased',
         'disk_destroyed': 'medium_destroyed'}


def pairs(fields):
    return [f'{name}={value}' for name, value in fields.items()]


def device(shop, pc):
    return shop.query('show', pc)['devices'][0]


def arrive(shop, *steps):
    """Returns a new laptop after these commands, in which @ stands for its number."""
    number = next(NUMBERS)
    pc = f'5CG{number}X{number}Z'
    shop.trac('record', 'received', pc, 'maker=HP', 'donor_type=company', 'type=laptop',
              'date=2026-03-01')
    for day, step in enumerate(steps, 2):
        action, *words = step.replace('@', pc).split()
        shop.trac('record', action, pc, f'date=2026-03-{day:02}', *words)
    return pc


def signed(shop, pc, first):
    """Returns the kind and the identity of the disk in each event from that position."""
    found = []
    for event in device(shop, pc)['events'][first:]:
        body = event['body']
        disk = body.get('medium', body.get('installed', {}))
        names = [disk.get('serial', '').replace(pc, '@'), re.sub(r'\d.*', '', disk.get('wwn', '')),
                 'cited' * ('original' in disk or 'entry' in disk), body.get('part', '')]
        found.append(' '.join(filter(None, [event['kind'], *names])))
    return found


# --- the entrances: each gets the answers by question, and returns the questions that it asked ---

def converse(shop, words, lines, answers):
    """Answers a command at a terminal. A word of a choice is typed as its position in the list."""
    terminal, inner = pty.openpty()
    process = shop.spawn(shop.argv(*words), stdin=inner, stdout=inner, stderr=inner)
    os.close(inner)
    asked, whole = [], ''
    while len(whole) < 20000:
        shown = b''
        try:
            while not shown.endswith((b': ', b'? ')):
                assert select.select([terminal], [], [], 60)[0], whole + shown.decode()
                shown += os.read(terminal, 65536)
        except OSError:
            break
        whole += shown.decode()
        prompt = shown.decode().split('\n')[-1]
        question = next((one for one in (OUT, IN, WHICH) if prompt.startswith(one)), None)
        if question:
            assert 'Enter' not in prompt and question not in asked, whole
            asked.append(question)
            label, scan = answers[question]
            line = re.search(f'([0-9]+)[.] .*{label}', shown.decode())[1] + ' ' + scan
        elif prompt.startswith('Did you mean'):
            line = 'no'
        elif lines:
            line = lines.pop(0)
        elif prompt.startswith('Scan a device'):
            line = 'quit'
        elif '(y/n)' in prompt:
            line = 'y'
        else:
            line = next((word for start, word in PROMPTS.items() if prompt.startswith(start)), '-')
        os.write(terminal, line.encode() + b'\n')
    os.close(terminal)
    assert len(whole) < 20000 and process.wait() == 0, whole[:3000]
    return asked


def by_command(shop, pc, action, answers):
    return converse(shop, ['record', action, pc, *pairs(DETAILS[action])], [], answers)


def by_dialogue(shop, pc, action, answers):
    return converse(shop, ['scan'], [pc, KINDS.get(action, action)], answers)


def submit(shop, page, action, answers, **more):
    """Answers the questions of a page. `answers` has those of each device of a tray, or of ''."""
    form = page[page.rindex('<form', 0, page.index('name="id"')):]
    body = {}
    for name, value in re.findall(r'type="hidden" name="([^"]*)" value="([^"]*)"',
                                  form[:form.index('</form>')]):
        body.setdefault(name, []).append(value)
    body |= {'a.' + name: value for name, value in (DETAILS.get(action, {}) | more).items()}
    asked = []
    for pc, question, rest in re.findall(
            r'<legend>(?:<code>(\w+)</code> )?(Which disk[^<]*)</legend>(.*?)</fieldset>', form,
            re.S):
        assert ' checked' not in rest and 'data-scan value=""' in rest, rest
        if question == IN and action == 'repaired' and IN not in answers[pc]:
            continue  # A browser shows it only if a disk came out.
        asked.append(question)
        label, scan = answers[pc][question]
        name, value = re.search(rf'name="([^"]*)" value="([^"]*)" type="radio"><span>[^<]*{label}',
                                html.unescape(rest)).groups()
        body |= {name: value, re.search(r'name="([^"]*)" autocomplete', rest)[1]: scan}
    for _ in range(2):  # A form that is sent again is confirmed, and records nothing.
        assert shop.post('/act', body | {'a.destination': 'to_stock'}), (body, shop.last_reply)
    return asked


def by_page(shop, pc, action, answers):
    return submit(shop, shop.main(f'/device/{pc}?act={action}'), action, {'': answers})


def tray(shop, action, *devices):
    shop.post('/tray', {'do': 'empty'})
    for pc in devices:
        shop.post('/tray', {'do': 'sure', 'code': pc})
    return shop.main('/tray?act=' + action)


def by_tray(shop, pc, action, answers):
    return submit(shop, tray(shop, action, pc), action, {pc: answers})


# --- the laws ---

LISTED = 'identified medium=OLD@:hdd'
PULLED = 'disk_removed destination=to_stock'
CAME_WITH, NEW, USED = ('it came with', ''), ('a new disk', ''), ('a used disk', '')
# The history, the action, the answers of a person, those of a script, and what both sign.
CASES = [
    ([], 'wiped', {}, '', ['data_erased']),
    ([LISTED], 'wiped', {}, '', ['data_erased']),
    ([], 'disk_removed', {}, '', ['medium_removed']),
    (['wiped'], 'disk_removed', {OUT: CAME_WITH}, 'old_disk=original',
     ['medium_removed cited']),
    ([LISTED], 'disk_removed', {OUT: ("I don't know", '')}, 'old_disk=unknown', ['medium_removed']),
    ([LISTED], 'disk_changed', {OUT: ('OLD', ''), IN: NEW}, 'old_disk=OLD@ part=new',
     ['medium_removed OLD@', 'upgraded new']),
    ([LISTED, 'wiped'], 'disk_changed', {OUT: ('OLD', ''), IN: NEW}, 'old_disk=original part=new',
     ['medium_removed OLD@ cited', 'upgraded new']),
    (['wiped'], 'disk_changed', {OUT: ('it came with', 'OLD@'), IN: ('a used', 'NEW@')},
     'old_disk=original:OLD@ part=used medium.serial=NEW@',
     ['medium_removed OLD@ cited', 'upgraded NEW@ used']),
    (['wiped medium.serial=NEW@'], 'disk_changed', {OUT: ('another', 'OLD@'), IN: ('NEW', '')},
     'old_disk=another:OLD@ disk=NEW@', ['medium_removed OLD@ OTHER-', 'upgraded NEW@ used']),
    ([], 'upgraded', {OUT: ('no disk', ''), IN: NEW}, 'old_disk=none part=new', ['upgraded new']),
    ([PULLED], 'upgraded', {IN: CAME_WITH}, 'disk=original', ['upgraded cited used']),
    ([], 'repaired', {OUT: ('no disk', '')}, 'old_disk=none', ['repaired']),
    ([], 'repaired', {OUT: CAME_WITH, IN: ('a used', 'NEW@')}, 'old_disk=original disk=used:NEW@',
     ['medium_removed cited', 'repaired NEW@ used']),
    ([PULLED], 'disk_destroyed', {WHICH: CAME_WITH}, 'disk=original',
     ['medium_destroyed cited']),
    (['identified no_medium=yes', 'upgraded component=disk part=used'], 'wiped',
     {WHICH: ('fitted', '')}, 'disk=fitted', ['data_erased cited']),
]


def check_entrances_agree(shop):
    for steps, action, answers, stated, expected in CASES:
        for entrance in by_command, by_dialogue, by_page, by_tray:
            pc = arrive(shop, *steps)
            own = {question: (label, scan.replace('@', pc))
                   for question, (label, scan) in answers.items()}
            case = entrance.__name__, steps, action
            assert entrance(shop, pc, action, own) == list(answers), case
            assert signed(shop, pc, len(steps) + 1) == expected, (case, signed(shop, pc, 0))
        pc = arrive(shop, *steps)
        words = ['record', action, pc, *pairs(DETAILS[action]), *stated.replace('@', pc).split(),
                 *['destination=to_stock'] * expected[0].startswith('medium_removed'), f'id={pc}']
        assert shop.query(*words)['recorded'] == len(expected), words
        assert shop.query(*words).get('repeated') == len(expected), shop.output(*words)
        assert signed(shop, pc, len(steps) + 1) == expected, (words, signed(shop, pc, 0))


def codes(shop, *words):
    return [warning['code'] for warning in shop.query('record', *words)['warnings']]


def check_scripts(shop):
    """A script is not asked. It gets a warning, and nothing is signed in its place."""
    for history in 'wiped', 'wiped medium.serial=OLD@', LISTED:
        pc = arrive(shop, history)
        change = ['disk_changed', pc, 'destination=to_stock', 'part=new']
        expect('old_disk=', shop.output('record', '--dry-run', *change).stderr)
        assert converse(shop, ['record', '--quiet', '--dry-run', *change], [], {}) == []
        assert codes(shop, *change, 'medium.type=ssd') == ['old_disk_unknown']
        assert signed(shop, pc, 2) == ['medium_removed', 'upgraded new']
        assert device(shop, pc)['donor_data'] != 'erased'
        assert pc in json.dumps(shop.query('stock')['disks'])
    pc = arrive(shop)
    repair = ['repaired', pc, 'operation=storage', 'result=success']
    assert shop.output('record', *repair, '--strict').returncode == 65
    assert codes(shop, *repair, '--strict', 'old_disk=none') == []
    expect('disk_changed', shop.output('record', *repair).stderr)
    refusal = shop.output('record', *repair, 'old_disk=original', 'destination=to_stock')
    assert refusal.returncode == 65, 'a device without a recorded disk would be free of data'
    assert codes(shop, 'upgraded', pc, *pairs(DETAILS['upgraded'])) == ['old_disk_unknown']
    removal = {'kind': 'medium_removed', 'serial': pc, 'medium.type': 'other'}
    shop.record(removal | {'old_disk': 'another', 'destination': 'to_stock'})
    assert signed(shop, pc, -1) == ['medium_removed OTHER-']
    pc = arrive(shop, 'wiped')
    converse(shop, ['record', 'medium_removed', f'serial={pc}'], [], {OUT: CAME_WITH})
    assert signed(shop, pc, -1) == ['medium_removed cited']
    for word in 'other', 'fitted-7':
        assert shop.output('record', 'disk_removed', pc, f'old_disk={word}').returncode == 65


def check_late_answer(shop):
    """The question that a script has left open is answered by an edit."""
    for is_page in False, True:
        pc = arrive(shop, 'wiped medium.serial=OLD@', 'disk_changed destination=to_stock part=new')
        removal = shop.events(pc, 'medium_removed')[0]['reference']
        if is_page:
            expect(WHICH, text(shop.main('/device/' + pc)))
            form = shop.main(f'/event?entry={removal}&device={pc}')
            assert ' checked' not in form
            word = re.search(rf'name="a.disk" value="([^"]*)">[^<]*OLD{pc}', form)[1]
            for _ in range(2):
                fields = dict(re.findall(r'type="hidden" name="([^"]*)" value="([^"]*)"', form))
                form = shop.submit_page('/event', fields | {'a.disk': word}) if fields else ''
        else:
            shop.trac('edit', removal, f'disk=OLD{pc}')
        assert device(shop, pc)['donor_data'] == 'erased'


def check_contradictions(shop):
    pc = arrive(shop, 'wiped')
    change = {'destination': 'to_stock', 'part': 'new'}
    expect(OUT, shop.act(pc, 'disk_changed', **change))
    expect('Also choose', shop.act(pc, 'disk_changed', scanned='WD4711AB', **change))
    expect(IN, shop.act(pc, 'disk_changed', old_disk='original', destination='to_stock'))
    expect('cannot also', shop.act(pc, 'disk_changed', old_disk='original', part='original',
                                   destination='to_stock'))
    expect(IN, shop.act(pc, 'repaired', old_disk='original', destination='to_stock',
                        **DETAILS['repaired']))
    assert len(device(shop, pc)['events']) == 2


def check_tray(shop):
    """Each device of a tray has its own answers."""
    one, two, three = arrive(shop, LISTED), arrive(shop, 'wiped'), arrive(shop)
    answers = {one: {OUT: ('OLD', ''), IN: NEW}, two: {OUT: ('another', ''), IN: USED},
               three: {IN: ('a new', 'NEW' + three)}}
    submit(shop, tray(shop, 'disk_changed', one, two, three), 'disk_changed', answers)
    assert signed(shop, one, 2) == ['medium_removed OLD@', 'upgraded new']
    assert signed(shop, two, 2) == ['medium_removed OTHER-', 'upgraded used']
    assert signed(shop, three, 1) == ['medium_removed', 'upgraded NEW@ new']
    by_page(shop, two, 'disk_destroyed', {WHICH: ('taken out', '')})
    assert signed(shop, two, 4) == ['medium_destroyed cited']
    assert [disk['data'] for disk in device(shop, two)['disks']].count('destroyed') == 1


def check_group(shop):
    """The dialogue asks once for several devices, and therefore lists no disk."""
    devices = [arrive(shop, LISTED), arrive(shop, 'wiped')]
    converse(shop, ['scan'], [*devices, '+', 'upgraded'], {OUT: ("I don't know", ''), IN: NEW})
    for pc in devices:
        assert signed(shop, pc, 2) == ['medium_removed', 'upgraded new']


def check_many_changes(shop):
    pc = arrive(shop)
    by_page(shop, pc, 'disk_changed', {IN: ('a used', 'DISK00' + pc)})
    for n in range(1, 13):
        by_page(shop, pc, 'disk_changed', {OUT: (f'DISK{n - 1:02}', ''),
                                           IN: ('a used', f'DISK{n:02}{pc}')})
    by_command(shop, pc, 'wiped', {WHICH: ('DISK11', '')})
    by_page(shop, pc, 'wiped', {WHICH: ('DISK12', '')})
    assert device(shop, pc)['data'] == 'erased'


# --- the number of disks ---

def receive(shop, disks):
    number = next(NUMBERS)
    pc = f'CZC{number}X{number}Z'
    page = shop.main(f'/device/{pc}?act=received&new=1&thing=device')
    expect('name="a.disks">\n<option value="unknown">', page)
    submit(shop, page, 'received', {}, maker='HP', origin='external', donor_type='company',
           device_type='desktop', disks=disks)
    return pc


def edit(shop, page, disks):
    for _ in range(2):  # The page shows the change before it records it.
        fields = re.findall(r'type="hidden" name="([^"]*)" value="([^"]*)"',
                            page[page.rindex('<form', 0, page.index('name="id"')):]
                            .split('</form>')[0])
        body = {name: [value for other, value in fields if other == name] for name, _ in fields}
        page = shop.submit_page('/act', body | {'a.disks': disks})
        if shop.landing:
            return
    raise AssertionError(text(page))


def state(shop, pc):
    shown = device(shop, pc)
    return (shown['data'], shown['donor_data'], [disk['data'] for disk in shown['disks']],
            pc in json.dumps(shop.query('stock')['disks']), pc in json.dumps(shop.query('alarms')))


def check_corrected_count(shop):
    """A corrected answer gives the same state as the right answer at once."""
    right = {disks: state(shop, receive(shop, disks)) for disks in ('unknown', '0', '1', '2')}
    assert [len(right[disks][2]) for disks in '012'] == [0, 1, 2], right
    for wrong, disks in itertools.permutations(right, 2):
        pc = receive(shop, wrong)
        edit(shop, shop.main(f'/device/{pc}?act=edited'), disks)
        assert state(shop, pc) == right[disks], (wrong, disks, state(shop, pc))
    devices = [receive(shop, '2'), arrive(shop)]
    edit(shop, tray(shop, 'edited', *devices), '0')
    assert [state(shop, pc) for pc in devices] == [right['0']] * 2
    assert shop.post('/undo', {'act': shop.offered_undo(), 'back': '/acts', 'sure': '1'})
    assert state(shop, devices[0]) == right['2']
    assert shop.output('edit', arrive(shop, LISTED), 'disks=0').returncode == 65


def check_count_has_effect(shop):
    for action in 'recycled', 'given':
        pc = receive(shop, '0')
        assert 'not_erased' not in codes(shop, action, pc)
        assert state(shop, pc) == ('no_medium', 'no_medium', [], False, False), state(shop, pc)
    pc = arrive(shop, 'recycled')
    assert state(shop, pc)[-1]
    shop.trac('edit', pc, 'disks=none')
    assert not state(shop, pc)[-1]
    pc = receive(shop, '2')
    for rank, data in (1, 'to_erase'), (2, 'erased'):
        assert by_page(shop, pc, 'wiped', {WHICH: (rf'\({rank}\)', '')}) == [WHICH]
        assert state(shop, pc)[:2] == (data, data), state(shop, pc)
    pc = receive(shop, '2')
    by_page(shop, pc, 'wiped', {WHICH: (r'\(1\)', '')})
    shop.trac('edit', pc, 'disks=1')
    assert state(shop, pc) == ('erased', 'erased', ['erased'], False, False), state(shop, pc)
    for disks in '1', '2':
        pc = receive(shop, disks)
        numbers = [f'D{n}{pc}' for n in range(int(disks))]
        shop.trac('record', 'identified', pc, 'medium=' + ','.join(f'{n}:hdd' for n in numbers))
        for number in numbers:
            shop.trac('record', 'wiped', pc, 'disk=' + number)
        assert state(shop, pc)[:3] == ('erased', 'erased', ['erased'] * len(numbers)), disks


run(check_entrances_agree, check_contradictions, check_tray, check_group, check_many_changes,
    check_corrected_count, check_count_has_effect, check_scripts, check_late_answer)
