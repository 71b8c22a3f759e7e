#!/usr/bin/python3 -B
"""Prints tests for run.sh, in the order in which they should start.

Each line has the directory of a build and a command. A test that this run cannot start has "-" in
place of the directory, and a remark has "#". Run this program in the root of the tree. Without an
option, it prints all tests.

With --sample, it omits the tests of --quick and --core, which continuous integration always runs.
The list then begins with the tests that are not committed yet, or that have changed in the most
recent commits since the last release. Then two tests of the changed areas alternate with one of the
rotation, which is all other tests in a fixed order. The newest changes come first. The number of
commits decides where the rotation begins, so two runs of one commit have the same order.
"""
import argparse
import hashlib
import subprocess
import sys
from collections.abc import Iterable
from itertools import zip_longest
from pathlib import Path

from catalogue import Test, all_tests, area_table, areas_of

# Recording, durability, replication and lookups.
CORE_AREAS = ('record', 'ledger', 'privatedb', 'replication', 'query')
RECENT_COMMITS = 30
# The rotation advances slowly, so that one more commit barely changes a sample that has passed.
TESTS_PER_COMMIT = 5
# Without a deadline, the short tests come last, and keep all processors busy until the end.
START_ORDER = ('waiting', 'heavy', 'light', 'long')


def unique(items: Iterable) -> list:
    return list(dict.fromkeys(items))


def is_core(test: Test) -> bool:
    """Returns true for a light network test of a core area that make check does not run."""
    directories = tuple(f'tests/net/{area}/' for area in CORE_AREAS)
    return (test.files[0].startswith(directories) and test.cost == 'light'
            and not test.is_quick and not test.seeds)


def git(*arguments: str) -> list[str]:
    """Returns the lines that git prints, or none if the tree lacks that history."""
    done = subprocess.run(['git', '-c', 'core.quotePath=false', *arguments], text=True,
                          capture_output=True)
    return [line for line in done.stdout.splitlines() if line and done.returncode == 0]


def recent_files(last_release: str) -> list[str]:
    """Returns the files that have recently changed, beginning with those not yet committed."""
    log = ('log', f'--max-count={RECENT_COMMITS}', '--name-only', '--format=')
    has_release = git('rev-parse', '--verify', f'{last_release}^{{commit}}')
    return unique(git('diff', '--name-only', 'HEAD')
                  + git('ls-files', '--others', '--exclude-standard')
                  + git(*log, f'{last_release}..HEAD' if has_release else 'HEAD'))


def rotate(tests: list[Test], commits: int) -> list[Test]:
    """Sorting by a hash mixes the areas, and a new test does not reorder the others."""
    ring = sorted(tests, key=lambda test: hashlib.sha256(f'{test.build} {test.command}'.encode())
                  .digest())
    start = commits * TESTS_PER_COMMIT % len(ring)
    return ring[start:] + ring[:start]


def alternate(related: list[Test], others: list[Test]) -> list[Test]:
    """Takes two tests from the first list for each test from the second."""
    rounds = zip_longest(related[0::2], related[1::2], others)
    return [test for tests in rounds for test in tests if test]


def format_test(test: Test, commits: int | None = None) -> str:
    """With the number of commits, a test gets only one of its seeds."""
    command, seeds = test.command, test.seeds
    if seeds and commits is not None:
        seeds = seeds[commits % len(seeds):][:1]
    if seeds:
        command += f' {seeds.start}:{seeds.stop}'
    return f'{test.build} {command}'


def pick_sample(tests: list[Test]) -> list[str]:
    """Returns the lines for a run that has a deadline."""
    files = recent_files(Path('tests/stored/releases.tsv').read_text('utf-8').split()[-1])
    commits = int(''.join(git('rev-list', '--count', 'HEAD')) or 0)

    ring = rotate([test for test in tests if not test.is_quick and not is_core(test)], commits)
    changed = unique(test for file in files for test in ring if file in test.files)
    # A changed test says nothing about the other tests of its area.
    test_files = {file for test in tests for file in test.files}
    areas = unique(area for file in files if file not in test_files for area in areas_of(file))

    omitted = [test for test in ring if test.cost == 'long']
    first = [test for test in changed if test not in omitted]
    others = {test: areas_of(test.files[0]) for test in ring if test not in changed + omitted}
    related = unique(test for area in areas for test in others if area in others[test])
    ordered = first + alternate(related, [test for test in others if test not in related])
    lines = [f'# Rotation {commits}.']
    if commits:
        lines += [f'# Changed tests: {len(changed)}, of which this run can start {len(first)}.',
                  f'# Changed areas: {", ".join(areas) or "none"}.']
    else:
        lines += ['# git cannot read a history here, so the changes are unknown.']
    lines += [format_test(test, commits) for test in ordered]
    return lines + [f'- {test.command}' for test in omitted]


def pick_whole(tests: list[Test]) -> list[str]:
    """Returns the lines for a run without a deadline."""
    ordered = sorted(tests, key=lambda test: START_ORDER.index(test.cost))
    return unique(format_test(test) for test in ordered)


def select_areas(tests: list[Test], areas: list[str]) -> list[Test]:
    unknown = [area for area in areas if area not in area_table()]
    if unknown:
        print(f'There is no area "{unknown[0]}". The areas are:', file=sys.stderr)
        for area, (subject, _) in area_table().items():
            print(f'  {area:12} {subject}', file=sys.stderr)
        sys.exit(64)
    return [test for test in tests if set(areas).intersection(areas_of(test.files[0]))]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('build', help='the directory of the plain build')
    parser.add_argument('sanitized', nargs='?', help='that of the sanitized build, if there is one')
    choice = parser.add_mutually_exclusive_group()
    choice.add_argument('--quick', action='store_true', help='only the tests of make check')
    choice.add_argument('--core', action='store_true',
                        help='the other light tests of ' + ', '.join(CORE_AREAS))
    choice.add_argument('--sample', action='store_true',
                        help='all other tests, ordered by recent changes and by the rotation')
    choice.add_argument('--areas', type=str.split, help='only the tests of these areas')
    options = parser.parse_args()

    tests = all_tests(options.build, options.sanitized or options.build)
    if options.quick:
        tests = [test for test in tests if test.is_quick]
    if options.core:
        tests = [test for test in tests if is_core(test)]
    if options.areas:
        tests = select_areas(tests, options.areas)
    for line in pick_sample(tests) if options.sample else pick_whole(tests):
        print(line)


if __name__ == '__main__':
    main()
