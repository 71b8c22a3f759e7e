"""Makes mistakes that change nothing in truth, and corrects them after other steps.

A step 'mistake' has one of these kinds. A step 'mended' corrects that of its device.

    field       One field of an earlier event gets another value. Any field of its form may.
    misplaced   An earlier wipe or test moves to the device 'with'.
    withdrawn   An earlier step is undone, even if later ones need it.
    false       A workshop records something that never happened, even without having the device.

The step 'renumbered' corrects a number or a maker that was wrong from the arrival on.
"""
import re
import time

import entrances
from entrances import Recorded, log_size
from network import Form
from truth import LAPTOPS, MAKER, PHONES, SHOPS, Step, disk_type

FALSE_STATEMENTS = {
    'wiped': 'data_erased level=purge technique=crypto_erase tool=nwipe verification=full'
             ' verification_result=success result=success',
    'failed': 'data_erased level=clear technique=overwrite tool=nwipe'
              ' verification=no_verification result=failure',
    'ready': 'refurbished_declared warranty_months=6',
    'sold': 'made_available mode=solidarity_sale price=80 recipient_type=final_user'
            ' public=low_income department=31',
    'recycled': 'weee_handed_over recipient=ecologic waste_code=200136',
    'returned': 'returned reason=donated_back',
    'received': 'received origin=external donor_type=individual device_type=laptop',
}
WRONG_TEXTS = {'medium.serial': 'WD-WXOTHER', 'recipient': 'hub', 'person': 'Ali Bensaid',
               'donor': '55210055400013', 'department': '81'}
ARRIVALS = ('received', 'arrived', 'typed_arrival')


def event_form(node, index):
    return Form(node.page(f'/event?entry={node.name}/{index}&device=none'), '/event')


def values_of(form):
    return {name[2:]: value[-1] for name, value in form.sent.items() if name.startswith('a.')}


def identifier(story, name):
    thing = story.world().things[name]
    return f'{"imei" if name in PHONES else "serial"}={story.real(thing.number)}'


# --- inventing ---

def wrong_value(story, dice, form, name):
    present = values_of(form).get(name, '')
    options = [one for one in form.choices['a.' + name] if one not in (present, '')]
    if options:
        return dice.choice(options)
    if name == 'date':
        return f'{present[:4]}-{dice.randint(1, 3):02}-{dice.randint(3, 28):02}'
    if name in WRONG_TEXTS:
        return WRONG_TEXTS[name] + f'{story.number:04}' * (name == 'medium.serial')
    return str(int(float(present)) + 1) if re.fullmatch(r'[\d.]+', present) else present + 'x'


def invent(story, dice, day, thing):
    """Returns a mistake about a device that has arrived, or None."""
    if thing.name in story.world().mistaken():
        return None
    own = [(one, recorded) for one, recorded, undo in story.taken
           if one.thing == thing.name and recorded and not undo and one.act != 'edited']
    kind = dice.choice(['field'] * 4 + ['false', 'false', 'withdrawn', 'misplaced'])
    if kind == 'false' or not own:
        shop = thing.shop if dice.random() < 0.7 else dice.choice(SHOPS)
        return Step(day, shop, thing.name, 'mistake',
                    {'kind': 'false', 'statement': dice.choice(sorted(FALSE_STATEMENTS))})
    if kind == 'misplaced':
        own = [one for one in own if one[0].act in ('wiped', 'imported', 'tested')] or own
    target, recorded = dice.choice(own)
    said = {'kind': kind, 'in': story.name_of(target)}
    if kind == 'withdrawn' and 'also' in target.answers:
        return None  # The undo of a tray would be a mistake about two devices.
    if kind == 'misplaced':
        said['with'] = dice.choice(PHONES if thing.name in PHONES else LAPTOPS)
    elif kind == 'field':
        if len(recorded.indexes) > 1 or target.act == 'imported':
            return None
        form = event_form(story.go_to(target.shop), recorded.indexes[0])
        names = [name[2:] for name in form.choices]
        if not names:
            return None
        said['field'] = dice.choice(
            names + [name for name in names
                     if name in ('date', 'result', 'recipient', 'medium.serial')] * 3)
        said['value'] = wrong_value(story, dice, form, said['field'])
    return Step(day, target.shop, thing.name, 'mistake', said)


# --- making: each function returns another, which corrects the mistake at an entrance ---

def undone_by(node, start):
    def undo(via):
        if via == 'import':  # A row has whole seconds, and must follow what it corrects.
            time.sleep(1 - time.time() % 1)
        return entrances.undo(node, via, recorded, entrances.now())
    recorded = Recorded(None, range(start, log_size(node)))
    return undo


def state_falsely(story, node, step):
    words = FALSE_STATEMENTS[step.answers['statement']].split()
    disk = min(story.world().things[step.thing].inside, default='?')
    if words[0] == 'data_erased':
        words += ['medium.type=' + disk_type(disk)]
        words += [f'medium.serial={story.real(disk)}'] * ('?' not in disk)
    start = log_size(node)
    node.insist('record', *words, identifier(story, step.thing), 'date=' + step.day)
    return undone_by(node, start)


def withdraw(node, step, recorded):
    start = log_size(node)
    return None if entrances.undo(node, step.answers['via'], recorded,
                                  entrances.now()) else undone_by(node, start)


def misplace(story, node, step, recorded):
    def move(name):
        return entrances.run(node, 'edit', f'{node.name}/{recorded.indexes[-1]}',
                             identifier(story, name))
    if entrances.read_entry(node, recorded.indexes[-1])['kind'] not in ('data_erased', 'tested'):
        return None
    return (lambda via: move(step.thing).get('detail')) if move(
        step.answers['with']).get('recorded') else None


def change_field(node, step, recorded):
    """A value that is refused is no mistake. The user corrects all fields that have changed."""
    def restore(via):
        wrong = values_of(event_form(node, index))
        fields = {name: right.get(name, '') for name in right | wrong
                  if right.get(name, '') != wrong.get(name, '')}
        if set(fields) - set(wrong) or (via == 'record' and 'date' in fields):
            via = 'scan'  # Only trac edit takes these.
        return entrances.edit_event(node, via, index, fields) if fields else ''
    index, start = recorded.indexes[0], log_size(node)
    right = values_of(event_form(node, index))
    entrances.run(node, 'edit', f'{node.name}/{index}',
                  f'{step.answers["field"]}={step.answers["value"]}')
    if log_size(node) == start:
        return None
    undo = undone_by(node, start)
    return lambda via: undo('record') if via == 'import' else restore(via)


def make(story, step):
    """Returns the function that corrects the mistake, or None if the product has refused it."""
    node, kind = story.go_to(step.shop), step.answers['kind']
    node.pages = {}
    if kind == 'false':
        return state_falsely(story, node, step)
    recorded = next((recorded for one, recorded, undo in story.taken[::-1]
                     if story.name_of(one) == step.answers['in'] and not undo), None)
    if not recorded:
        return None
    if kind == 'withdrawn':
        return withdraw(node, step, recorded)
    if kind == 'misplaced':
        return misplace(story, node, step, recorded)
    return change_field(node, step, recorded)


# --- a wrong number or maker ---

def has_events(story, shop, number):
    shown = story.network.nodes[shop].trac('show', number, may_fail=True)
    return any(one['author'] == shop and one['counted'] and one['kind'] != 'corrected'
               and 'corrected' not in one['notes']
               for device in shown.get('devices', []) for one in device['events'])


def renumber(story, step):
    """The step's workshop edits the device, and all follow the advice that tracd then gives."""
    def edit(shop, target, *fields):
        story.network.settle()
        said = entrances.run(story.network.nodes[shop], 'edit', '--merge', target, *fields)
        for effect in said.get('effects', []):
            if effect.get('reference') in reports:
                story.network.nodes[shop].trac('edit', effect['reference'], *fields)
        return said
    thing = story.world().things[step.thing]
    serial, old = 'serial=' + story.real(thing.name), story.real(thing.number)
    arrivals = [(one.shop, f'{one.shop}/{recorded.indexes[0]}')
                for one, recorded, undo in story.taken
                if one.thing == thing.name and recorded and not undo
                and (one.act in ARRIVALS or one == thing.cycles[0].arrival)]
    reports = {f'{one.shop}/{index}' for one, recorded, _ in story.taken
               if (one.thing, one.act) == (thing.name, 'imported') and recorded
               for index in recorded.indexes}
    own = [one for one in arrivals if one[0] == step.shop][-1:] or arrivals[-1:]
    said = {}
    if thing.number != thing.name:
        said = edit(*own[0], serial)
        advice = re.search(r'workshop (\w+) can do that with: trac edit (\S+)',
                           ' '.join(said.get('detail', '').split()))
        said = edit(*advice.groups(), serial) if advice else said
        if any(one['device'] == old and 'other workshops' in one['detail']
               for one in said.get('effects', [])):
            for one in arrivals[1:]:
                said = edit(*one, serial) if 'detail' not in said else said
            # A report has followed its disk to the old number.
            for shop in thing.read_at & {one.split('/')[0] for one in reports}:
                if has_events(story, shop, old) and 'detail' not in said:
                    said = edit(shop, old, serial)
        elif any('earlier visits' in one['detail'] for one in said.get('effects', [])):
            for one in arrivals * thing.has_travelled:
                if one[0] == own[0][0] and one != own[0] and 'detail' not in said:
                    said = edit(*one, serial)
    if thing.maker != MAKER and 'detail' not in said:
        said = edit(*own[0], 'maker=' + MAKER)
    story.network.settle()
    story.network.errors += [f'the number is not corrected: {said}'] * ('detail' in said)
