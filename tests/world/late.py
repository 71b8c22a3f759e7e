#!/usr/bin/python3 -B
"""Types true histories as several volunteers do: some steps up to two weeks late, and some only
when tracd asks for them, or at the very end. It checks these laws.

- Once everything is typed, a device is in the same state as one whose history was typed in order,
  and the indicators are the same. A history in order meets no question.
- Advice names a step that has happened and is not typed yet, and its command succeeds.
- Each question is about a gap, and no gap is asked about twice. That also holds for volunteers who
  confirm each question instead of following its advice.
- A step that somebody has typed on advice is not recorded again by the colleague who was late.

usage: late.py BIN_DIR NETWORK_DIR FIRST:END [LATE_PERCENT FORGOTTEN_PERCENT]
"""
import datetime
import random
import re
import shlex
import sys
from collections import Counter
from typing import NamedTuple

from node import Node

HISTORIES_PER_SEED = 20
YEAR_IN_ORDER, YEAR_UNTIDY = 2025, 2026
ARRIVALS = {'received', 'arrived', 'returned'}
MOVEMENTS = ARRIVALS | {'sent', 'lent', 'given', 'sold', 'recycled'}


class Step(NamedTuple):
    day: int
    node: str
    word: str
    fields: tuple


def invent_work(chance):
    if chance.random() < 0.1:
        yield 'wiped failed'
    yield 'wiped'
    if chance.random() < 0.25:
        yield 'tested failed=keyboard'
        if chance.random() < 0.7:
            yield 'repaired operation=keyboard'
    yield from ('tested passed', 'refurbished')


def invent_lines(chance):
    """Yields the steps of one device. It is at the other workshop after each shipment."""
    yield 'received type=laptop maker=HP donor_type=company'
    if chance.random() < 0.1:
        yield from ('wiped', 'recycled recipient=ecologic')
        return
    work = list(invent_work(chance))
    if chance.random() < 0.25:
        at = chance.randint(0, len(work))
        work[at:at] = 'sent to=beta', 'arrived'
    yield from work
    if chance.random() < 0.15:
        yield from ('lent public=low_income person="Anne Roux"', 'returned reason=loan_ended')
        yield from invent_work(chance)
    yield chance.choice(['given', 'sold price=60']) + ' public=low_income person="Paul Blanc"'


def invent(chance):
    day, node, steps = chance.randrange(120), 'alpha', []
    for line in invent_lines(chance):
        word, *fields = shlex.split(line)
        day += chance.randint(1, 7)
        steps.append(Step(day, node, word, tuple(fields)))
        node = 'beta' if word == 'sent' else node
    return steps


def order_of_typing(steps, chance, late, forgotten):
    """Returns the steps that are typed unasked, and those that are forgotten."""
    typed, left_out = [], []
    for step in steps:
        lot = chance.random() * 100
        if lot < forgotten:
            left_out.append(step)
        else:
            delay = chance.randint(1, 14) if lot < forgotten + late else 0
            typed.append((step.day + delay, step))
    return [step for _, step in sorted(typed)], left_out


def have_own_gaps(questions, taken=frozenset()):
    """Each question is the set of the gaps that can explain it."""
    return not questions or any(have_own_gaps(questions[1:], taken | {gap})
                                for gap in questions[0] - taken)


class Typing:
    """The recording of one history."""

    def __init__(self, nodes, steps, year, number):
        self.nodes, self.steps, self.year = nodes, steps, year
        letters = str(number).translate(str.maketrans('0123456789', 'ACDEFHJKMN'))
        self.serial = f'5CG{number}{letters}{year % 100}{"XY"[year % 2]}'
        self.typed, self.asked, self.diary = [], [], []

    def date(self, step):
        return datetime.date(self.year, 1, 1) + datetime.timedelta(step.day)

    def run(self, step, words):
        node = self.nodes[step.node]
        if self.typed and self.typed[-1].node != step.node:
            node.await_log(self.nodes[self.typed[-1].node], self.serial)
        status, result = node.run(*words)
        self.diary.append(f'{step.node}: {shlex.join(words)}    {result["stderr"].strip()}')
        assert status in (0, 65), f'the exit status is {status}'
        if status == 0:
            self.typed.append(step)
        return status == 0, result

    def record(self, step, *more):
        # trac asks for the type with a test that it cannot complete.
        if 'passed' in step.fields and self.steps[0] not in self.typed:
            more += ('type=laptop',)
        return self.run(step, ['record', step.word, self.serial, *step.fields,
                               f'date={self.date(step)}', *more])

    def blame_gap(self, step, codes):
        last = max(self.typed + [step])
        causes = {'tested', 'repaired'} if codes == {'not_working'} else MOVEMENTS
        self.asked.append({one for one in self.steps if one < last and one != step
                           and one.word in causes and one not in self.typed})
        assert have_own_gaps(self.asked), 'no gap is left that this question could be about'

    def follow(self, step, advice):
        """Runs a printed command, with the true values of the step that it names."""
        _, _, word, *rest = shlex.split(advice)
        meant = (word, 'arrived') if word == 'received' else (word,)
        missing = [one for one in self.steps if one <= step and one not in self.typed
                   and one.node == step.node and one.word in meant]
        assert missing, f'"{advice}" names no step that has happened'
        true = missing[-1]
        words = [one for one in rest if not re.fullmatch(r'OUTCOME|\w+=[A-Z]+', one)]
        assert not any(re.match('(date|reason)=', one) for one in words), f'"{advice}" guesses'
        words += ['origin=network'] * (true.word == 'arrived' and 'origin=network' not in words
                                       and word == 'received')
        is_recorded, result = self.run(true, ['record', word, *words, *true.fields,
                                              f'date={self.date(true)}'])
        if not is_recorded:
            self.answer(true, result, True)

    def answer(self, step, refusal, follows_advice):
        open_ones = [one for one in refusal['warnings'] if 'contradicts' in one]
        codes = {one['code'] for one in open_ones}
        self.blame_gap(step, codes)
        text = ' '.join([one['advice'] or '' for one in open_ones] + [refusal['stderr']])
        advice = re.search(r'trac record \w+ \w+( OUTCOME| \w+=[\w-]+)*', text)
        if advice and (follows_advice or not codes):
            self.follow(step, advice[0])
            if step in self.typed:
                return
            is_recorded, refusal = self.record(step)
            if not is_recorded:
                self.answer(step, refusal, follows_advice)
        else:
            is_recorded, _ = self.record(step, 'confirm=' + ','.join(codes))
            assert is_recorded, 'a confirmation does not help'

    def enter(self, step, follows_advice):
        is_known = step in self.typed
        is_recorded, result = self.record(step)
        assert not (is_known and is_recorded), 'a step is recorded twice'
        if not is_known and not is_recorded:
            self.answer(step, result, follows_advice)

    def read_state(self):
        hub = self.nodes['lille']
        for name in {step.node for step in self.steps}:
            hub.await_log(self.nodes[name], self.serial)
        (device,) = hub.must('show', self.serial)['devices']
        keys = 'state', 'holder', 'data', 'donor_data', 'cycles', 'type'
        standing = [one for one in device['events']
                    if one['kind'] not in ('corrected', 'identified')
                    and 'corrected' not in one['notes']]
        return {key: device[key] for key in keys} | {
            'alarms': [(one['kind'], one['healed']) for one in device['alarms']],
            'verdicts': [(one['rule'], one['verdict']) for one in device['verdicts']],
            'events': [(one['time'][5:10], one['author'], one['counted']) for one in standing]}


def compare_indicators(nodes):
    for name in 'alpha', 'beta':
        years = [{one['id']: one['value'] for one in nodes[name].must(
            'indicators', 'I01', 'I02', 'I03', 'I04', f'--year={year}')['figures']}
            for year in (YEAR_IN_ORDER, YEAR_UNTIDY)]
        assert years[0] == years[1], f'the indicators of {name} differ: {years}'


def play(tidy, untidy, chance, shares, totals):
    for step in tidy.steps:
        assert tidy.record(step)[0], tidy.diary[-1]
    follows_advice = chance.random() < 0.7
    typed, forgotten = order_of_typing(untidy.steps, chance, *shares)
    for step in typed:
        untidy.enter(step, follows_advice)
    totals.update(steps=len(untidy.steps), questions=len(untidy.asked))
    for step in forgotten:
        if step not in untidy.typed:
            untidy.enter(step, follows_advice)
    expected, found = tidy.read_state(), untidy.read_state()
    assert found == expected, {key: (found[key], expected[key]) for key in found
                               if found[key] != expected[key]}


def main():
    programs, network, seeds, *shares = sys.argv[1:]
    nodes = {name: Node(programs, f'{network}/{name}') for name in ('alpha', 'beta', 'lille')}
    totals, failures = Counter(), 0
    first, end = (HISTORIES_PER_SEED * int(one) for one in seeds.split(':'))
    for number in range(first, end):
        chance = random.Random(number)
        steps = invent(chance)
        tidy, untidy = (Typing(nodes, steps, year, number) for year in (YEAR_IN_ORDER, YEAR_UNTIDY))
        try:
            play(tidy, untidy, chance, [int(one) for one in shares] or (12, 5), totals)
        except AssertionError as failure:
            failures += 1
            print(f'history {number}: {failure}', *untidy.diary, sep='\n    ')
    print(f'{totals["questions"]} questions in {totals["steps"]} true steps')
    if not failures:
        compare_indicators(nodes)
    sys.exit(failures > 0)


if __name__ == '__main__':
    main()
