#!/usr/bin/python3 -B
"""Tests tests/pick.py on a copy of the tests that has a history of its own."""
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / 'tests'))
from catalogue import areas_of  # noqa: E402


def output(*command):
    return subprocess.check_output(command, text=True).splitlines()


def pick(*options):
    return output('tests/pick.py', 'build', 'build/san', *options)


def started(lines):
    return [line for line in lines if line[0] not in '#-']


def commit(*files):
    for file in map(Path, files):
        file.parent.mkdir(parents=True, exist_ok=True)
        with file.open('a') as text:
            text.write('# Changed.\n')
        output('git', 'add', file)
    output('git', '-c', 'user.name=a', '-c', 'user.email=a@example.org', '-c',
           'commit.gpgSign=false', 'commit', '--allow-empty', '--no-verify', '-m', 'change')


def name(line):
    """Removes the build and the seeds from a line."""
    return [word for word in line.split()[1:] if ':' not in word]


class Picker(unittest.TestCase):
    def setUp(self):
        tree = tempfile.TemporaryDirectory()
        self.addCleanup(tree.cleanup)
        os.chdir(tree.name)
        shutil.copytree(ROOT / 'tests', 'tests', symlinks=True,
                        ignore=shutil.ignore_patterns('corpus', 'vectors'))
        output('git', 'init', '--quiet')
        # The copied files are not changes.
        Path('.git/info').mkdir(exist_ok=True)
        Path('.git/info/exclude').write_text('/tests/\n')
        commit()

    def change_tests(self, *files):
        output('git', 'add', '--force', *files)
        commit()

    def test_every_test_is_quick_or_core_or_listed_or_counted_as_not_started(self):
        commit('daemon/usb/import.c')
        self.change_tests('tests/net/upgrade/go-back.sh', 'tests/net/node/one-hub.sh')
        lines = pick('--quick') + pick('--core')
        lines += [line for line in pick('--sample') if line[0] != '#']
        self.assertEqual(sorted(map(name, lines)), sorted(map(name, pick())))

    def test_no_light_test_of_a_core_area_depends_on_the_sample(self):
        always = {line.split()[1] for line in pick('--quick') + pick('--core')}
        for area in 'record', 'ledger', 'privatedb', 'replication', 'query':
            light = {str(script) for script in Path('tests/net', area).glob('*.sh')
                     if '\n# cost: light' in script.read_text()}
            self.assertGreater(len(light), 10)
            self.assertEqual(light - always, set())

    def test_one_commit_has_one_order_and_the_next_one_advances(self):
        first = pick('--sample')
        self.assertEqual(first, pick('--sample'))
        commit()
        before, after = (list(map(name, started(lines))) for lines in (first, pick('--sample')))
        step = before.index(after[0])
        self.assertIn(step, range(1, 6))
        self.assertEqual(after, before[step:] + before[:step])

    def test_changed_tests_come_first_and_then_the_latest_area(self):
        self.change_tests('tests/net/node/one-hub.sh')
        commit('cli/workshop/api/http.c')
        commit('daemon/usb/import.c')
        self.change_tests('tests/web/scan.mjs')
        names = list(map(name, started(pick('--sample'))))
        self.assertEqual(names[:2], [['tests/net/web/chromium.sh', 'scan'],
                                     ['tests/net/node/one-hub.sh']])
        related = [words for number, words in enumerate(names[2:]) if number % 3 != 2]
        for area in 'usb', 'api':
            of_area = list(map(name, pick('--areas', area)))
            expected = [words for words in names if words in of_area]
            self.assertGreater(len(expected), 5)
            self.assertEqual(related[:len(expected)], expected)
            del related[:len(expected)]

    def test_an_uncommitted_change_comes_before_the_last_commit(self):
        commit('daemon/usb/import.c', 'cli/workshop/api/http.c')
        commit('daemon/usb/import.c')
        Path('cli/workshop/api/http.c').write_text('')
        self.assertIn('net/api/', started(pick('--sample'))[0])

    def test_without_a_history_the_changes_are_unknown_and_tests_still_start(self):
        shutil.rmtree('.git')
        lines = pick('--sample')
        self.assertIn('the changes are unknown', lines[1])
        self.assertNotIn('# Changed areas: none.', lines)
        self.assertTrue(started(lines))

    def test_a_source_file_selects_its_areas(self):
        for file, areas in {
            'daemon/usb/import.c': 'usb',
            'proto/wire/event.proto': 'record replication',
            'conf/data/words.tsv': 'import record',
            'tests/bench/budgets.tsv': 'speed',
            'store/private/schema.sql': 'privatedb',
            'cli/workshop/labels/label.c': 'labels',
            'cli/workshop/app/form.js': 'web',
            'daemon/pages/verify/tree.js': 'pages verify',
            'daemon/gossip/node.c': 'lab replication',
            'README.md': '',
        }.items():
            self.assertEqual(areas_of(file), areas.split(), file)


unittest.main()
