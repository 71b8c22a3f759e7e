#!/usr/bin/env python3
"""A random user takes whatever the application offers, and the laws must hold after each step.

usage: walk.py FIRST:END [--jobs N] [--shrink]    walks with these seeds
       walk.py FILE...                            repeats walks that an earlier run has printed

Each step has a random entrance. The application records it first; for another entrance, that
record is undone and repeated there, and must give the same event and the same warnings.

Some seeds prefer work on disks, which may be typed late or without a number (disks.py).

Each seed also makes a story about names (people.py). --only selects one of the two.

It prints the offered steps that it has declined. exemptions.py lists all such limits.
It also fails if no saved walk has some action of table.c. A new action is walked without a change
here. If it moves a device or a disk, add its effect to truth.py.
"""
import argparse
import concurrent.futures
import datetime
import glob
import json
import os
import random
import re
import sys
import traceback
from collections import Counter

import disks
import exemptions
import laws
import people
from network import HERE, Network
from truth import HAND_OVERS, LAPTOPS, LOOSE, PHONES, THINGS, Step
from user import YEAR, Story, at_any_entrance, corrections, invent, name_of, prepare, things_of

STEPS_PER_MONTH = 10
WALKS_PER_NETWORK = 25  # The lists of a workshop grow with each walk.
ENDS = ['not_coming', 'recycled', 'dismantled', 'lost', 'refused']
END_OF_MONTH = 'check'


def things_and_disks_of(step):
    keys = 'at', 'medium.serial', 'old_disk'
    return things_of(step) | {step.answers.get(key) for key in keys} - {None}


def on_a_free_day(story, step):
    """Returns the step, on the next day if the order of that day would be unclear. Work that is
    typed late gets the day on which it is typed."""
    is_mistyped = any(one.name == step.thing for one in story.world().mistyped())
    waits = any(one.day == step.day and things_and_disks_of(one) & things_and_disks_of(step)
                and exemptions.needs_another_day(step, one, is_mistyped)
                for one, _, _ in story.taken)
    return step._replace(day=day_after(step.day, waits + step.answers.get('delay', 0)))


def day_after(day, days=1):
    return str(datetime.date.fromisoformat(day) + datetime.timedelta(days))


def regret(story, dice, day, names):
    """Yields one more step and its undo, after which the certificates must be as before."""
    count = len(story.taken)
    for step in (invent(story, dice, day, name) for name in names):
        if step and 'of' not in step.answers and step.act not in (
                'stranger', 'described', 'typed_arrival', 'mistake', 'mended', 'renumbered',
                'answered') and not {'unsure', 'delay'} & set(step.answers):
            yield step
        if len(story.taken) > count:
            yield Step(day, 'alpha', '', 'undo', {'of': name_of(step)})
            yield Step(day, 'alpha', '', END_OF_MONTH, {})
            return


def wander(story, seed):
    dice = random.Random(-1 - seed)
    return (at_any_entrance(step, dice) for step in invent_months(story, seed))


def wrongly_recorded(world):
    """The user prefers to work on these devices, so that corrections come late."""
    return sorted([*world.mistakes, *world.unanswered]) + [
        thing.number if world.has_twin(thing) else thing.name for thing in world.mistyped()]


def invent_months(story, seed):
    """Each seed avoids some actions and prefers some things, so that rare pairs meet."""
    dice = random.Random(seed)
    avoided = {act for act in ENDS if dice.random() < 0.6}
    avoided |= {act for act in sorted(HAND_OVERS - {'replacement'}) if dice.random() < 0.2}
    interest = {name: dice.random() ** 2 / (4 if name == LOOSE else 1) for name in THINGS}
    story.disk_work = dice.choice([0, 0.2, 0.5])
    interest |= {name: interest[name] * (1 + 6 * story.disk_work) for name in LAPTOPS}
    favourites = sorted(LAPTOPS + PHONES, key=interest.get, reverse=True)
    for name in favourites[:dice.choice([0, 1, 2])]:
        yield from prepare(f'{YEAR}-01-03', name)
    for month in 1, 2, 3:
        day, end = f'{YEAR}-{month:02}-04', len(story.taken) + STEPS_PER_MONTH
        names = dice.choices(list(THINGS), interest.values(), k=6 * STEPS_PER_MONTH)
        for name in names:
            name = dice.choice([name, name, *wrongly_recorded(story.world())])
            count = len(story.taken)
            step = invent(story, dice, day, name) if count < end and day[8:] < '26' else None
            if step and step.act not in avoided:
                step = on_a_free_day(story, step)
                yield step
                moves_on = len(story.taken) > count and dice.random() < 0.6
                day = day_after(step.day) if moves_on or step.act == 'stranger' else step.day
        yield from corrections(story.world(), day)
        yield Step(day, 'alpha', '', END_OF_MONTH, {})
        if dice.random() < 0.2:
            yield from regret(story, dice, day_after(day), names)


class Walk:
    """It takes steps until a law is broken. `steps` has those that were recorded."""

    def __init__(self, network, number):
        self.story = Story(network, number)
        self.observer = laws.Observer(self.story)
        self.steps, self.violation = [], None
        self.seen = {}  # By workshop, this is the last output, and the one before the last step.

    def run(self, steps):
        try:
            self.take_all(steps)
        except Exception:  # The steps that led here must be printed, and other walks must run.
            self.violation = ('the walker works', traceback.format_exc())
            self.story.network.errors.clear()
        return self

    def take_all(self, steps):
        errors = self.story.network.errors
        for step in steps:
            self.steps.append(step)
            taken = step if step.act == END_OF_MONTH else self.story.take(step)
            self.steps[-1:] = [taken or step] * bool(taken or errors)
            checks = [*self.check(taken)] if taken and not errors else []
            self.violation = first_violation(
                [('no dead end: every page and command works', errors[:], []), *self.story.checks,
                 *checks])
            self.story.checks.clear()
            errors.clear()
            if self.violation:
                break

    def check(self, step):
        world = self.story.world()
        if step.act not in (END_OF_MONTH, 'stranger'):
            yield from self.check_step(step, world)
            yield from laws.laws_of_receipt(self.observer, step)
        elif step.act == END_OF_MONTH and not corrections(world, step.day):
            yield from laws.laws_of_network(self.observer, world)
        elif not corrections(world, step.day):
            yield from laws.laws_of_stranger(self.observer, world, step)

    def answer_questions(self, step, world):
        """Nothing false is claimed before an answer, and the answers end the questions."""
        answered = []
        while (answer := disks.find_answer(self.story, step)) and answered.count(answer[0]) < 2:
            yield from laws.laws_of_workshop(world, step.shop, self.observer.workshop(step.shop),
                                             open_question=step.thing)
            disks.give_answer(self.story, *answer)
            answered.append(answer[0])
            self.story.entrances['an answer about a disk'] += 1
            self.seen = {}
        yield 'no dead end: a true answer ends its question', answer, None
        if answered:
            yield from laws.law_of_removed_disk(self.observer, world, step)

    def check_step(self, step, world):
        yield from laws.law_of_removed_disk(self.observer, world, step)
        yield from self.answer_questions(step, world)
        seen = self.observer.workshop(step.shop)
        last, earlier = self.seen.get(step.shop, (None, None))
        yield from laws.laws_of_workshop(world, step.shop, seen)
        if not exemptions.has_comparable_numbers(world):
            self.seen = {}
            return
        if last:
            month = laws.first_changed_month(world, step, self.steps)
            yield from laws.law_of_past(month, last, seen)
        if earlier and step.act == 'undo' and step.answers['of'] == name_of(self.steps[-2]):
            yield 'past: an undo restores every output', seen, earlier
        if last and step.act == 'late':
            yield 'order: a late record gives the same outputs', seen, last
        self.seen = {step.shop: (seen, last)}


def first_violation(checks):
    return next(((law, f'{said}, not {right}') for law, said, right in checks if said != right),
                None)


def shrink(network, walk, numbers):
    """Deletes all steps about one thing, then single steps, while the same law is broken."""
    def without(unwanted):
        nonlocal walk
        rest = [step for step in walk.steps[:-1] if step not in unwanted] + walk.steps[-1:]
        if len(rest) < len(walk.steps):
            other = Walk(network, next(numbers)).run(rest)
            walk = other if other.violation and other.violation[0] == walk.violation[0] else walk
    for name in ['', *THINGS]:
        without([step for step in walk.steps if step.thing == name])
    for step in walk.steps[-2::-1]:
        without([step])
    return walk


def read_steps(path):
    """A saved walk fits any year."""
    with open(path) as lines:
        rows = [json.loads(line) for line in lines if line.lstrip().startswith('[')]
    return [Step(f'{YEAR}{day[4:]}', *rest) for day, *rest in rows]


def walk_people(network, number, seed):
    """Returns the number of failures."""
    story = people.People(network, number, seed)
    violation = first_violation(story.walk())
    network.errors.clear()
    if violation:
        print(f'{seed}: {": ".join(violation)}', *story.steps, sep='\n    ', flush=True)
    return bool(violation)


def play(sources, shrinks, parts):
    """Returns the reached actions, the declined ones, and the number of failures.

    A failed walk may leave wrong totals behind, so the remaining walks get a new network.
    """
    reached, declined, failures = Counter(), Counter(), 0
    numbers, worlds, rest = iter(range(1, 10**6)), [], []
    with Network() as network:
        for rank, source in enumerate(sources * ('devices' in parts)):
            walk = Walk(network, next(numbers))
            steps = read_steps(source) if isinstance(source, str) else wander(walk.story, source)
            walk.run(steps)
            if isinstance(source, str) and not walk.violation and len(walk.steps) < len(steps):
                walk.violation = ('the saved walk is still possible', 'a step was not offered')
            reached.update(step.act for step in walk.steps)
            reached.update(way for step in walk.steps for way in disks.ways_of(step))
            reached.update({'via ' + name: n for name, n in walk.story.entrances.items()})
            reached.update({'late: ' + name: n for name, n in walk.story.late_corrections.items()})
            declined.update(walk.story.declined)
            worlds.append(walk.story.world())
            if walk.violation:
                failures += 1
                walk = shrink(network, walk, numbers) if shrinks else walk
                print(f'{source}: {": ".join(walk.violation)}',
                      *map(json.dumps, walk.steps), sep='\n    ', flush=True)
                sources, rest = sources[:rank + 1], sources[rank + 1:]
                break
        for seed in [one for one in sources if 'people' in parts and isinstance(one, int)]:
            failures += walk_people(network, next(numbers), seed)
        violation = not failures and worlds and first_violation(
            laws.laws_of_households(network, worlds))
        if violation:
            failures += 1
            print(f'one of {sources}: {": ".join(violation)}', flush=True)
    more = play(rest, shrinks, parts) if rest else (Counter(), Counter(), 0)
    return reached + more[0], declined + more[1], failures + more[2]


def print_declined(declined):
    for reason in sorted({key[0] for key in declined}):
        print(f'declined, because {reason}:\n   ', ', '.join(
            f'{act} ({place}) {count}' for (why, act, place), count in sorted(declined.items())
            if why == reason))


def unsaved_actions():
    saved = {step.act for path in glob.glob(os.path.join(HERE, 'found/*.walk'))
             for step in read_steps(path)}
    with open(os.path.join(HERE, '../../../cli/core/actions/table.c')) as source:
        actions = set(re.findall(r'^\trow\((\w+),', source.read().lower(), re.M))
    # A replacement records both of its halves.
    return sorted(actions - saved - {'replaced' * ('replacement' in saved)})


def main():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('sources', nargs='+')
    parser.add_argument('--jobs', type=int, default=1)
    parser.add_argument('--shrink', action='store_true')
    parser.add_argument('--only', choices=['devices', 'people'])
    options = parser.parse_args()
    sources = [one for word in options.sources for one in (
        range(*map(int, word.split(':'))) if re.fullmatch(r'\d+:\d+', word) else [word])]
    count = min(len(sources), max(options.jobs, -(-len(sources) // WALKS_PER_NETWORK)))
    parts = [sources[first::count] for first in range(count)]
    with concurrent.futures.ProcessPoolExecutor(options.jobs) as pool:
        results = list(pool.map(play, parts, [options.shrink] * len(parts),
                                [options.only or 'devices people'] * len(parts)))
    reached, declined = (sum((result[i] for result in results), Counter()) for i in (0, 1))
    failures = sum(result[2] for result in results)
    print_declined(declined)
    late = {act[6:]: reached.pop(act) for act, _ in reached.most_common() if act[:6] == 'late: '}
    print('steps:', ', '.join(f'{act} {count}' for act, count in reached.most_common()))
    print(f'{sum(late.values())} late corrections:', ', '.join(f'{k} {n}' for k, n in late.items()))
    print(f'{len(sources) - failures} of {len(sources)} walks broke no law')
    if unsaved_actions():
        sys.exit('in no saved walk: ' + ', '.join(unsaved_actions()))
    sys.exit(failures > 0)


if __name__ == '__main__':
    main()
