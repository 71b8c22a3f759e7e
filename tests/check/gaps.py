#!/usr/bin/python3 -B
"""Reports source directories and tests without an area, and tests that no command would run.

Run this program in the root of the tree.
"""
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[1]))
from catalogue import all_tests, area_table, areas_of, find  # noqa: E402

TABLE = 'tests/areas.tsv'
SOURCE_TREES = ('cli', 'conf', 'daemon', 'proto', 'store', 'systemd')
TEST_NAMES = ('test_*.c', 'fuzz_*.c', '*.loop')

errors = []
covered = {path for _, paths in area_table().values() for path in paths}
sources = [path for tree in SOURCE_TREES for path in find(f'{tree}/**/[!.]*') if path.is_file()]
for directory in sorted({str(source.parent) for source in sources} - covered):
    errors.append(f'{directory}: this directory has no area: add it to {TABLE}')
for path in sorted(covered):
    if not Path(path).exists():
        errors.append(f'{TABLE}: {path} does not exist')

tests = {test.files[0] for test in all_tests('build', 'build')}
for test in sorted(tests):
    if not areas_of(test):
        errors.append(f'{test}: this test has no area: add its directory to {TABLE}')
for area in area_table().keys() - {area for test in tests for area in areas_of(test)}:
    errors.append(f'{TABLE}: the area {area} has no test')
for path in [path for name in TEST_NAMES for path in find(f'tests/**/{name}')]:
    if str(path) not in tests:
        errors.append(f'{path}: this test would never run: move it beside the others of its kind')
sys.exit('\n'.join(errors) or None)
