"""Lists all tests of the tree in the current directory, with their areas.

A test describes itself in the lines "cost:" and "seeds:" of its opening comment, which
tests/README.md explains. Its areas follow from its path and from tests/areas.tsv.
"""
import re
import subprocess
from dataclasses import dataclass, replace
from functools import cache
from pathlib import Path

HEADER_LINE = re.compile(r'^(?:#|/\*) (cost|seeds): (.*?)(?: \*/)?$', re.MULTILINE)


@dataclass(frozen=True)
class Test:
    build: str
    command: str
    files: tuple[str, ...]  # A change to one of them changes the test. The first gives its areas.
    cost: str = 'light'
    is_quick: bool = False  # part of make check
    seeds: range = range(0)  # The command needs one more argument, FIRST:END, in this range.


@cache
def area_table() -> dict[str, tuple[str, list[str]]]:
    """Returns the subject and the paths of each area."""
    lines = Path('tests/areas.tsv').read_text('utf-8').splitlines()
    rows = [line.split('\t') for line in lines if not line.startswith('#')]
    return {row[0]: (row[1], ' '.join(row[2:]).split()) for row in rows}


def areas_of(file: str) -> list[str]:
    directory = str(Path(file).parent)
    names = {file, directory, directory.removeprefix('tests/unit/')}
    return [area for area, (_, paths) in area_table().items()
            if directory == f'tests/net/{area}' or names.intersection(paths)]


def find(pattern: str) -> list[Path]:
    return sorted(Path().glob(pattern))


def read_header(source: Path) -> dict[str, str]:
    return dict(HEADER_LINE.findall(source.read_text('utf-8', 'replace')))


def network_parts(script: Path, header: dict[str, str], build: str) -> list[Test]:
    """Returns a test for each part of a split script, or else one for the whole script."""
    cost, *words = header.get('cost', 'light').split()
    scenario = script.with_name(script.stem.replace('-', '_') + '.py')
    parts = ['']
    if 'split' in words:
        parts = subprocess.check_output([script, '--list'], text=True).split()
    return [Test(build, f'{script} {part}'.strip(),
                 files=(str(script), str(scenario), f'tests/web/{part}.mjs'), cost=cost)
            for part in parts]


def network_tests(script: Path, plain: str, sanitized: str) -> list[Test]:
    header = read_header(script)
    words = header.get('cost', '').split()
    tests = []
    for test in network_parts(script, header, plain):
        if 'quick' in words:
            tests.append(replace(test, is_quick=True))
        if 'short' in words:
            tests.append(replace(test, command=f'{test.command} --short', is_quick=True))
        if 'sanitized' in words:
            tests.append(replace(test, build=sanitized))
        elif 'quick' not in words:
            tests.append(test)
        if 'seeds' in header:
            tests.append(replace(test, seeds=range(*map(int, header['seeds'].split(':')))))
    return tests


def program_tests(source: Path, plain: str, sanitized: str) -> list[Test]:
    """Returns the runs of a unit test, a simulation or a fuzz corpus."""
    cost, *words = read_header(source).get('cost', 'light').split()
    kind = source.parts[1]
    program = f'{kind}/{source.stem}'
    if kind == 'fuzz':
        target = source.stem.removeprefix('fuzz_')
        program = f'fuzz/replay_{target} tests/fuzz/corpus/{target}'
    whole = Test(plain, f'{plain}/{program}', (str(source),), cost)
    if 'short' in words:
        tests = [replace(whole, command=f'{whole.command} --short', is_quick=True), whole]
    else:
        tests = [replace(whole, is_quick=True)]
    if 'unsanitized' not in words:
        tests.append(replace(whole, build=sanitized, command=f'{sanitized}/{program}'))
    return tests


def all_tests(plain: str, sanitized: str) -> list[Test]:
    """The arguments are the directories of the two builds."""
    tests = []
    for script in find('tests/net/*/*.sh'):
        tests += network_tests(script, plain, sanitized)
    for pattern in 'unit/*/*/test_*.c', 'sim/test_*.c', 'fuzz/fuzz_*.c':
        for source in find(f'tests/{pattern}'):
            tests += program_tests(source, plain, sanitized)
    # The first loop is the smallest.
    for number, loop in enumerate(find('tests/loops/*.loop')):
        tests.append(Test(plain, f'tests/loops/loop.sh {plain} {loop}', (str(loop),), 'heavy',
                          is_quick=number == 0))
    for script in find('tests/bench/year.sh'):
        tests.append(Test(plain, f'{script} {plain} 430000', (str(script),), 'heavy'))
    for script in find('tests/country/country.py'):
        tests.append(Test(plain, f'{script} {plain}/bin 12', (str(script),), 'heavy'))
    for script in find('tests/installed/run.sh'):
        tests += [Test(plain, f'make check-installed SUITE={suite}', (str(script),), 'long')
                  for suite in ('bookworm', 'trixie', 'container')]
    return tests
