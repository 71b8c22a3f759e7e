#!/usr/bin/python3 -B
"""Plays each story through every entrance, each in a workshop of its own.

The warnings, device states, alarms, and the counts of certificates and indicators must be those of
the story. All other figures must be equal in all workshops. parity_placements.py adds a story about
shelves, due dates and requests for equipment.
"""
import argparse
import signal
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.path.append(str(Path(__file__).parent.parent / 'lib'))

import parity_placements  # noqa: E402
from entrances import ENTRANCES  # noqa: E402
from parity_story import Report, Story  # noqa: E402

SEEDS_PER_NODE = 25
GONE = ('distributed', 'weee')


def play(entrance, story):
    for step in story.steps:
        if isinstance(step, Report):
            assert entrance.trac('import', entrance.write('.log', step.text))['recorded']
        else:
            shown = entrance.record(step)
            expected = {serial: set(codes) for serial, codes in step.warnings.items()}
            for serial in step.unarrived if entrance.checks_numbers else ():
                expected[serial].add('not_arrived')
            for serial in () if entrance.checks_numbers else step.confirmed:
                expected[serial].discard('never_received')
            assert shown == expected, f'{step}: the warnings are {shown}'


def observe(entrance, story):
    """Checks the answers of the node against the story, and returns those that it cannot check."""
    laptops = [one for one in story.laptops if one.state]
    alarmed = {alarm['device']['value'] for alarm in entrance.trac('alarms')['alarms']}
    states = []
    for laptop in laptops:
        (device,) = entrance.trac('show', laptop.serial)['devices']
        state = device['state'] if device['state'] in GONE else 'here'
        is_erased = laptop.is_clean and not laptop.is_resold
        assert ((state, device['data'] == 'erased', laptop.serial in alarmed)
                == (laptop.state, is_erased, laptop.state in GONE and not is_erased)), (
            laptop, state, device['data'], alarmed)
        states.append([device['state'], device['data']])
    donated = [one for one in laptops if one.was_received]
    if not donated:
        return states
    listing = entrance.write('.txt', ''.join(one.serial + '\n' for one in donated))
    proof = entrance.trac('proof', '--pending', '--devices', listing, '--out', entrance.shop.work)
    exposed = [one for one in donated if one.state in GONE and not one.is_clean]
    truth = {'devices': len(donated), 'erased': sum(one.is_clean for one in donated),
             'used': sum(one.state == 'distributed' for one in donated),
             'left_with_data': [one.serial for one in exposed if one.has_wipe],
             'left_unknown': [one.serial for one in exposed if not one.has_wipe]}
    assert {key: proof[key] for key in truth} == truth, (proof, truth)
    return states + [{key: value for key, value in proof.items() if isinstance(value, int | list)}]


def read_indicators(entrance, stories):
    figures = {row['id']: row['value'] for row in entrance.trac('indicators')['figures']}
    fates = Counter(one.state for story in stories for one in story.laptops if one.was_received)
    truth = {'I01': fates.total(), 'I08d': fates['distributed'], 'I08w': fates['weee']}
    assert {key: int(figures[key]) for key in truth} == truth, (figures, truth)
    return figures


def run_workshop(kind, programs, stories, work):
    """Returns what one entrance makes of each story, and its indicators."""
    entrance, seen = kind(programs, work / kind.__name__), {}
    try:
        entrance.start()
        for seed, story in stories.items():
            try:
                play(entrance, story)
                seen[f'seed {seed}'] = observe(entrance, story)
            except AssertionError as error:
                error.add_note(f'seed {seed}, {kind.__name__}, with {sorted(story.mistakes)}')
                raise
        return seen | {'indicators': read_indicators(entrance, stories.values())}
    finally:
        entrance.stop()


def play_seeds(programs, seeds, work):
    stories = {seed: Story(seed) for seed in seeds}
    with ThreadPoolExecutor(2) as pool:
        results = list(pool.map(lambda kind: run_workshop(kind, programs, stories, work),
                                ENTRANCES))
    for kind, result in zip(ENTRANCES, results, strict=True):
        for what, expected in results[0].items():
            assert result[what] == expected, (
                f'{what} of {seeds}: {ENTRANCES[0].__name__} has {expected}, '
                f'but {kind.__name__} has {result[what]}')
    return Counter(mistake for story in stories.values() for mistake in story.mistakes)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('binaries', metavar='BIN_DIR', type=Path, help='contains trac and tracd')
    parser.add_argument('--seeds', metavar='A:B', default='0:100', help='from A to B - 1')
    args = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))  # stops the nodes, too
    seeds = range(*map(int, args.seeds.split(':')))
    mistakes = Counter()
    for first in range(0, len(seeds), SEEDS_PER_NODE):
        with tempfile.TemporaryDirectory(prefix='parity-') as work:
            mistakes += play_seeds(str(args.binaries.resolve()),
                                   seeds[first:first + SEEDS_PER_NODE], Path(work))
    with tempfile.TemporaryDirectory(prefix='parity-') as work:
        parity_placements.check(str(args.binaries.resolve()), Path(work))
    print(f'{len(seeds)} stories agree in {len(ENTRANCES)} entrances. Stories with each mistake:',
          ', '.join(f'{name} {count}' for name, count in sorted(mistakes.items())))


if __name__ == '__main__':
    main()
