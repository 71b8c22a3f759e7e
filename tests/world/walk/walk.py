#!/usr/bin/env python3
"""A random user takes whatever the application offers, and the laws must hold after each step.

usage: walk.py FIRST:END [--jobs N] [--shrink]    walks with these seeds
       walk.py FILE...                            repeats walks that an earlier run has printed

With --all-actions, it also fails if an action of act_kind.c was never reached. A new action is
walked without a change here. If it moves a device or a disk, add its effect to truth.py.
"""
import argparse
import concurrent.futures
import datetime
import json
import os
import random
import re
import sys
from collections import Counter

import laws
from network import HERE, Network
from truth import HAND_OVERS, LOOSE, THINGS, Step
from user import YEAR, Story, corrections, invent, name_of

STEPS_PER_MONTH = 9
WALKS_PER_NETWORK = 25  # The lists of a workshop grow with each walk.
ENDS = ['not_coming', 'recycled', 'dismantled', 'lost', 'refused']
END_OF_MONTH = 'check'


def wander(story, seed):
    """Each seed avoids some actions and prefers some things, so that rare pairs meet."""
    dice = random.Random(seed)
    avoided = {act for act in ENDS if dice.random() < 0.6}
    avoided |= {act for act in sorted(HAND_OVERS - {'replacement'}) if dice.random() < 0.2}
    interest = [dice.random() ** 2 / (4 if name == LOOSE else 1) for name in THINGS]
    for month in 1, 2, 3:
        day, end = datetime.date(YEAR, month, 4), len(story.taken) + STEPS_PER_MONTH
        for name in dice.choices(list(THINGS), interest, k=6 * STEPS_PER_MONTH):
            count = len(story.taken)
            step = invent(story, dice, str(day), name) if count < end and day.day < 27 else None
            if not step or step.act in avoided:
                continue
            # Nothing would order these among the steps of the same day: the first two have a time
            # of day, which the others lack, and a disk that moves has no shipment.
            is_alone = step.act in ('imported', 'stranger') or (
                step.act == 'disk_received' and 'at' in step.answers)
            day += datetime.timedelta(days=is_alone)
            yield step._replace(day=str(day))
            day += datetime.timedelta(days=is_alone or (len(story.taken) > count
                                                        and dice.random() < 0.6))
        yield from corrections(story.world(), str(day))
        yield Step(str(day), 'alpha', '', END_OF_MONTH, {})


class Walk:
    """It takes steps until a law is broken. `steps` has those that were recorded."""

    def __init__(self, network, number):
        self.story = Story(network, number)
        self.observer = laws.Observer(self.story)
        self.steps, self.violation = [], None
        self.seen = {}  # By workshop, this is the last output, and the one before the last step.

    def run(self, steps):
        for step in steps:
            taken = step if step.act == END_OF_MONTH else self.story.take(step)
            self.steps += [taken or step] * bool(taken or self.story.network.errors)
            checks = [*self.check(taken)] if taken and not self.story.network.errors else []
            checks.insert(0, ('no dead end: every page and command works',
                              self.story.network.errors[:], []))
            self.story.network.errors.clear()
            for law, said, right in checks:
                if said != right:
                    self.violation = (law, f'{said}, not {right}')
                    return self
        return self

    def check(self, step):
        world = self.story.world()
        if corrections(world, step.day):  # The product cannot know the truth yet.
            self.seen = {}
        elif step.act == END_OF_MONTH:
            yield from laws.laws_of_network(self.observer, world)
        elif step.act == 'stranger':
            yield from laws.laws_of_stranger(self.observer, world, step)
        else:
            yield from self.check_step(step, world)

    def check_step(self, step, world):
        seen = self.observer.workshop(step.shop)
        last, earlier = self.seen.get(step.shop, (None, None))
        yield from laws.laws_of_workshop(world, step.shop, seen)
        if last and not laws.may_change_past(step):
            yield from laws.law_of_past(step.day[:7], last, seen)
        if earlier and step.act == 'undo' and step.answers['of'] == name_of(self.steps[-2]):
            yield 'past: an undo restores every output', seen, earlier
        self.seen = {step.shop: (seen, last)}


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


def play(sources, shrinks):
    """Returns the actions that were reached, and the number of walks that broke a law."""
    reached, failures, numbers = Counter(), 0, iter(range(1, 10**6))
    with Network() as network:
        for source in sources:
            walk = Walk(network, next(numbers))
            steps = read_steps(source) if isinstance(source, str) else wander(walk.story, source)
            walk.run(steps)
            if isinstance(source, str) and not walk.violation and len(walk.steps) < len(steps):
                walk.violation = ('the saved walk is still possible', 'a step was not offered')
            reached.update(step.act for step in walk.steps)
            if walk.violation:
                failures += 1
                walk = shrink(network, walk, numbers) if shrinks else walk
                print(f'{source}: {": ".join(walk.violation)}',
                      *map(json.dumps, walk.steps), sep='\n    ', flush=True)
    return reached, failures


def unreached(reached):
    with open(os.path.join(HERE, '../../../cli/actions/act_kind.c')) as source:
        actions = set(re.findall(r'^\t\{ "(\w+)", "\w+", \w*GROUP', source.read(), re.M))
    # A replacement records both of its halves.
    return sorted((actions | {'edited'}) - set(reached) - {'replaced' * ('replacement' in reached)})


def main():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('sources', nargs='+')
    parser.add_argument('--jobs', type=int, default=1)
    parser.add_argument('--shrink', action='store_true')
    parser.add_argument('--all-actions', action='store_true')
    options = parser.parse_args()
    sources = [one for word in options.sources for one in (
        range(*map(int, word.split(':'))) if re.fullmatch(r'\d+:\d+', word) else [word])]
    size = min(WALKS_PER_NETWORK, -(-len(sources) // options.jobs))
    parts = [sources[at:at + size] for at in range(0, len(sources), size)]
    with concurrent.futures.ProcessPoolExecutor(options.jobs) as pool:
        results = list(pool.map(play, parts, [options.shrink] * len(parts)))
    reached, failures = sum((r[0] for r in results), Counter()), sum(r[1] for r in results)
    print('steps:', ', '.join(f'{act} {count}' for act, count in reached.most_common()))
    print(f'{len(sources) - failures} of {len(sources)} walks broke no law')
    if options.all_actions and unreached(reached):
        sys.exit('never reached: ' + ', '.join(unreached(reached)))
    sys.exit(failures > 0)


if __name__ == '__main__':
    main()
