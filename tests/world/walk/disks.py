"""Works on disks as people do: imports reports, types work late, and says which disk it was.

These answers of a step change how it is recorded, but not what has happened:

    host      The report was made on the laptop itself (the default), on the device as a 'desktop',
              or on a 'bench'. The report of a bench has no inventory.
    unread    The user does not read the number of a removed disk that no event has named yet.
    unsure    A script records the removal without stating the disk, until the step 'answered'.
    none_out  The form has asked which disk came out, and none has. The event does not say so.
    log       In a removal or a fitting, the work is typed only after this report was imported.
    delay     That report is so many days older than the date that the user types.
"""
import datetime
import os
import re
import sys

import entrances
from truth import LAPTOPS, ON_DISKS, PHONES, THINGS, disk_type, removed_by

sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), '..'))
import model  # noqa: E402
import tools  # noqa: E402

SIZE = '500 GB'  # Reports give this size for a fitted disk.
NO_NUMBER = re.compile(r'disk=(original|fitted|other)(-\d+)?')
KINDS = {'wiped': 'data_erased', 'disk_destroyed': 'medium_destroyed',
         'disk_removed': 'medium_removed', 'disk_changed': 'medium_removed'}


# --- reports ---

def review(node, accepts_all, device=None, time=None, is_bench=False):
    """Empties the review queue, which all walks share. An unexpected question is an error."""
    for item in node.trac('review')['items']:
        if 'its event was taken back' in item['why']:  # An earlier step has undone this report.
            node.trac('review', '--dismiss', str(item['number']), '--reason', 'other')
            continue
        # The bench's clock is right, so the user confirms the order of the day's events.
        answers = re.findall(r'accept this item with (date=\S+)\.', item['why'])
        answers += [f'date={time}'] * ('came back on the day of this wipe' in item['why'])
        # After a mistake, a disk may be recorded in two devices.
        if is_bench or (device and accepts_all and 'which one has it' in item['why']):
            answers.append(f'serial={device}')
        number, refusal = str(item['number']), item['why']
        if answers or accepts_all:
            refusal = entrances.run(node, 'review', '--accept', number, *answers).get('detail')
        if accepts_all and (codes := re.search(r'without (confirm=[\w,]+)', refusal or '')):
            answers.append(codes[1])
            refusal = entrances.run(node, 'review', '--accept', number, *answers).get('detail')
        if refusal and 'Enter the true date' in refusal:  # The arrival has the wrong date.
            refusal = entrances.run(node, 'review', '--accept', number, *answers,
                                    f'date={time}').get('detail')
        if refusal:
            node.errors.append(f'{item["what"]} waits for review: {refusal}')
            node.trac('review', '--dismiss', number, '--reason', 'other')


def import_log(story, node, step):
    disks = {model.Disk(story.real(name), story.real(name), disk_type(name)): outcome
             for name, outcome in step.answers['log'].items()}
    host, device = step.answers.get('host', 'laptop'), story.real(step.thing)
    computer = model.Computer('CZC7BENCH1' if host == 'bench' else device, host == 'laptop',
                              list(disks))
    end = datetime.datetime.fromisoformat(story.time_of(step))
    with open(node.work + '/nwipe.log', 'w') as out:
        out.write(tools.nwipe_log(model.Run(computer, disks), 'nwipe 0.40', end))
    node.trac('import', *['--own-disks'] * (host != 'bench'), out.name, may_fail=True)
    # After a mistake, a disk may seem to be in another device, or to have two sizes.
    has_wrong_size = any(one.answers.get('after_bytes', SIZE) != SIZE for one in story.steps()
                         if one.answers.get('medium.serial') in step.answers['log'])
    review(node, story.world().is_mistaken(step) or story.world().mistyped() or has_wrong_size,
           device, story.time_of(step), host == 'bench')
    node.pages = {}


# --- which disk? ---

def listed_word(story, step, name):
    """Returns the word under which tracd lists a disk without a number, or None."""
    world = story.world()
    if world.disks[name].is_overlooked():
        return None
    shown = story.network.nodes[step.shop].trac('show', story.real(story.number_of(step)))
    was_removed = world.disks[name].is_removed
    return next((one['disk'] for device in shown['devices'] for one in device['disks'][::-1]
                 if not one['serial'] and one['data'] != 'destroyed'
                 and (one['place'] == 'removed') == was_removed), None)


def choose(story, step, name, form, field):
    """Returns the true answer to a form's question about a disk, as fields of that form."""
    choices, disk = form.choices[field], story.world().disks.get(name)
    is_unread = disk and (disk.is_numberless or step.answers.get('unread'))
    number = '' if is_unread else story.real(name)
    if not choices or number in choices or (number and 'a.scanned' not in form.choices):
        return {field: [number]}
    word = listed_word(story, step, name)
    return {field: [word if word in choices else 'another'], 'a.scanned': [number]}


def state_disks(story, step, form):
    """Returns the answers to "Which disk?", "Which disk came out?" and "Which disk went in?"."""
    said, fields = step.answers, {}
    if step.act in ON_DISKS and 'a.medium.serial' in form.choices and 'at' not in said:
        return choose(story, step, said['medium.serial'], form, 'a.medium.serial')
    if step.act == 'disk_changed' and 'a.old_disk' in form.choices:
        fields = choose(story, step, said['old_disk'], form, 'a.old_disk')
    elif 'none' in form.choices.get('a.old_disk', []) and (
            said.get('component') == 'disk' or said.get('operation') == 'storage'):
        fields = {'a.old_disk': ['none']}
    fitted = story.real(said.get('medium.serial', '?'))
    if said.get('part') == 'used' and fitted in form.choices.get('a.part', []):
        fields |= {'a.part': [fitted], 'a.medium.serial': ['']}
    return fields


def record_unsure(story, node, step):
    said = step.answers
    fields = {name: said[name] for name in ('destination', 'part', 'after_bytes') if name in said}
    if step.act == 'disk_changed':
        fields['medium.serial'] = story.real(said['medium.serial'])
    node.trac('record', step.act, story.real(step.thing), f'date={step.day}',
              *entrances.words_of(fields))
    node.pages = {}


def offered_answers(story, step):
    """Returns the fields and the label of each edit that trac show offers, by its event."""
    shown = story.network.nodes[step.shop].command_text('show', story.real(step.thing))
    offers = {}
    for reference, words, label in re.findall(r'trac edit (\w+/\d+) (disk=.*)# (.*)', shown):
        offers.setdefault(reference, []).append((words.split(), label))
    return offers


def without_number(offers, name):
    """Returns the offered answer that means this disk without a number, or None."""
    is_original = any(name in disks for _, disks in THINGS.values())
    fitting = [words for words, label in offers[::-1] if NO_NUMBER.fullmatch(words[0])
               and is_original == ('came with' in label)]
    others = [words for words, _ in offers if words == ['disk=another'] and not is_original]
    return next(iter(fitting + others), None)


def answer_removal(story, node, step):
    """States which disk the script has removed."""
    name = removed_by(story.world().unanswered[step.thing])
    reference = story.unanswered.pop(step.thing)
    offers = offered_answers(story, step).get(reference, [])
    number = story.real(name)  # The user reads it, if tracd does not list it.
    words = without_number(offers, name) if '?' in name else next(
        (words for words, _ in offers if f'disk={number}' in words), [f'medium.serial={number}'])
    if words:
        node.trac('edit', reference, *words)


def find_answer(story, step):
    """A later record can reopen the question which disk an event without a number was about.
    Returns the rank of such a step, the reference of its event and the true answer, or None."""
    world = story.world()
    thing = world.things.get(step.thing)
    if not (thing and thing.name in LAPTOPS and world.is_plain(thing) and any(
            disk.is_numberless and name[0] == thing.name for name, disk in world.disks.items())):
        return None
    for reference, offers in offered_answers(story, step).items():
        shop, index = reference.split('/')
        event = entrances.read_event(story.network.nodes[shop], index)
        for rank, (one, _, undo) in enumerate(story.taken):
            name = removed_by(one) or one.answers.get('medium.serial')
            is_meant = (not undo and 'medium.serial' not in event and world.disks.get(name)
                        and (one.day, one.shop, one.thing, KINDS.get(one.act))
                        == (event['date'], shop, thing.name, event['kind']))
            if is_meant and world.disks[name].is_numberless and without_number(offers, name):
                return rank, reference, without_number(offers, name)
    return None


def give_answer(story, rank, reference, words):
    step = story.taken[rank][0]
    story.go_to(step.shop).trac('edit', reference, *words)
    story.taken[rank] = (step, None, None)  # The edit has replaced the event.
    story.network.settle()


# --- inventing ---

def ways_of(step):
    """Returns the names under which a run counts these variants."""
    ways = {'unread': 'number unread', 'unsure': 'disk unstated', 'delay': 'typed late',
            'host': f'report of a {step.answers.get("host")}'}
    return [way for name, way in ways.items() if name in step.answers]


def invent_report(dice, inside):
    """Returns the answers of a report on these disks, or None if the tool wiped none."""
    log = {name: dice.choice(['good', 'good', 'good', 'failed', 'skipped'])
           for name in sorted(inside)}
    host = dice.choice(['laptop', 'laptop', 'desktop', 'bench'])
    if host == 'bench':
        log = {name: outcome for name, outcome in log.items() if outcome != 'skipped'}
    if set(log.values()) <= {'skipped'}:
        return None
    return {'log': log} | ({'host': host} if min(log)[0] not in PHONES and host != 'laptop' else {})


def vary(story, dice, step):
    """Returns a removal or a fitting that may be typed late, or without the disk's number."""
    world, said = story.world(), dict(step.answers)
    if step.act != 'disk_removed' and said.get('component') != 'disk':
        return step
    way = dice.choice(['unread', 'unread', 'unsure', None]) if removed_by(step) else None
    report = dice.random() < 0.5 and invent_report(dice, world.inside_after(step))
    for more in {way: True} if way else {}, report and report | {'delay': dice.randrange(2)}:
        if more and not world.objection(step._replace(answers=said | more)):
            said |= more
    return step._replace(answers=said)
