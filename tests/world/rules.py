#!/usr/bin/python3 -B
"""Plays each row of rules_table.py through every entrance, and checks these laws.

- The step gets the verdict of its row, without the confirmation and with it.
- A dry run gives the same answer as the real one, and stores nothing.
- A refused step stores nothing. A recorded one stores its note.
- The table has a row for each code of the reference, and some entrance meets each row.

usage: rules.py BIN_DIR NETWORK_DIR EVERY    (plays every EVERYth row at each entrance)
"""
import datetime
import itertools
import json
import re
import signal
import sys
from pathlib import Path
from typing import NamedTuple

sys.path.append(str(Path(__file__).parent.parent / 'lib'))

from node import Node  # noqa: E402
from rules_entrances import ENTRANCES  # noqa: E402
from rules_table import CONTRADICTION, ERROR, RISK, ROWS  # noqa: E402

NOTE = 'with two chargers'


class Step(NamedTuple):
    author: str
    word: str
    devices: list
    fields: dict

    def as_object(self, confirmed):
        return ({'action': self.word} | {'serial': serial for serial in self.devices}
                | self.fields | ({'confirm': ','.join(confirmed)} if confirmed else {}))


class Case:
    """A row with devices of its own."""
    numbers = itertools.count(1000, 37)

    def __init__(self, row, nodes):
        number = next(self.numbers)
        letters = str(number).translate(str.maketrans('0123456789', 'acdefhjkmn'))
        self.row, self.node = row, nodes[row.node]
        self.names = {'@': f'5CG{number}{letters.upper()}', '#': f'8CC{number}{letters.upper()}',
                      '$': f'WX{number}{letters.upper()}', '&': letters}
        if '%' in ''.join(row.history):
            self.names['%'] = self.node.must('requests', 'add', 'device_type=laptop',
                                             f'person=Eve Marin{letters}',
                                             f'date={self.date(0)}')['request']
        *self.history, self.step = (self.read(text, day) for day, text
                                    in enumerate([*row.history, row.step], 1))

    def date(self, day):
        return str(datetime.date(2026, 3, 1) + datetime.timedelta(int(day)))

    def read(self, text, day):
        author, _, text = text.translate(str.maketrans(self.names)).rpartition(': ')
        word, *rest = text.split()
        fields = dict(one.split('=') for one in rest if '=' in one)
        fields['date'] = self.date(fields.pop('day', day))
        if 'person' in fields:
            fields['person'] = fields['person'].replace('_', ' ')
        return Step(author or self.row.node, word, [one for one in rest if '=' not in one], fields)

    def has_note(self):
        return NOTE in json.dumps(self.node.run('show', self.names['@'])[1])


def record_histories(cases, nodes):
    """Records the steps of beta, then those of the other workshops, and then the edits."""
    steps = [step for case in cases for step in case.history]
    for name in 'beta', 'alpha', 'new':
        own = [step for step in steps if step.author == name and step.word != 'edit']
        nodes[name].must('record', '-', '--confirm=foreign_disk',
                         text=''.join(json.dumps(step.as_object([])) + '\n' for step in own))
        if name == 'beta' and own:
            nodes['alpha'].await_log(nodes['beta'], own[-1].devices[0])
    for step in steps:
        if step.author == 'review':
            assert nodes['alpha'].run('record', '-', text=json.dumps(step.as_object([])))[0] == 65
        if step.word == 'edit':
            nodes[step.author].must('edit', *step.devices, 'serial=' + step.fields['serial'])


def play(entrance, case):
    row, step = case.row, case.step
    takes_note = entrance.takes_note and step.devices and row.node == 'alpha'
    if entrance.takes_note:
        step = step._replace(fields=step.fields | ({'note': NOTE} if step.devices else {}))
    refusing = {CONTRADICTION, ERROR} | ({RISK} if entrance.confirms_risks else set())
    codes = []
    while True:
        is_refused = row.verdict == ERROR or (row.verdict in refusing and not codes)
        size = case.node.size()
        tried = entrance.enter(step, codes, True) if entrance.has_dry_run else None
        assert case.node.size() == size and not case.has_note(), 'the dry run has stored something'
        answer = entrance.enter(step, codes, False)
        assert answer.is_refused == is_refused, f'{answer} with {codes} confirmed'
        assert tried in (None, answer), f'the dry run gives {tried}, and the real one {answer}'
        is_silent = entrance.confirms_risks and (not is_refused or row.verdict == ERROR)
        assert is_silent or answer.codes is None or row.code in answer.codes, answer
        assert (case.node.size() == size) == is_refused, f'the log disagrees with {answer}'
        assert case.has_note() == bool(takes_note and not is_refused), f'the note, after {answer}'
        if codes or not is_refused:
            return
        codes = sorted({row.code} | (answer.codes or set()))


def check_codes():
    reference = Path('doc/reference.md').read_text()
    listed = re.findall(r'^\| `(\w+)` \| (?:notice|risk|contradiction|error) \|', reference, re.M)
    assert set(listed) == {row.code for row in ROWS}, listed


def main():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))
    programs, network, every = sys.argv[1], sys.argv[2], int(sys.argv[3])
    nodes = {name: Node(programs, f'{network}/{name}') for name in ('alpha', 'beta', 'new')}
    check_codes()
    met, failures = set(), []
    for offset, kind in enumerate(ENTRANCES):
        entrances = {name: kind(nodes[name]) for name in ('alpha', 'new')}
        try:
            rows = [row for row in ROWS if entrances[row.node].accepts(row)]
            met |= {row.code for row in rows}
            cases = [Case(row, nodes) for row in rows[offset % min(every, len(rows))::every]]
            record_histories(cases, nodes)
            for case in cases:
                try:
                    play(entrances[case.row.node], case)
                except AssertionError as failure:
                    failures.append(f'{kind.__name__}, {case.row.code}: {failure}')
        finally:
            for entrance in entrances.values():
                entrance.stop()
    assert met == {row.code for row in ROWS}, met
    sys.exit('\n'.join(failures) or None)


if __name__ == '__main__':
    main()
