#!/usr/bin/env python3
"""A year of a region with seven workshops, from 25 to 3,000 hand-overs a year.

Three quarters of the households have a low income, and a fifth live in another département. Of the
hand-overs, 12 % are typed up to 14 days late, and 4 % are refunded or corrected within 30 days.

widths.py type DAY     the workshops type what they have not typed until that day
widths.py check DAY    prints the low-income households of the third quarter, and the hub's range
widths.py exact DAY    the hub has the number of each past month, workshop and destination exactly

The environment has WORK, BIN, SEED and YEAR.
"""
import collections
import datetime
import json
import os
import random
import subprocess
import sys
from pathlib import Path

WORK, YEAR = Path(os.environ['WORK']), int(os.environ['YEAR'])
A_YEAR = [3000, 225, 150, 100, 60, 40, 25]


def trac(node, *words, text=''):
    return subprocess.run([f'{os.environ["BIN"]}/trac', '--home', WORK / node, *words], input=text,
                          stdout=subprocess.PIPE, text=True, check=True).stdout


def make_ledger():
    dice = random.Random(os.environ['SEED'])
    for shop, count in enumerate(A_YEAR):
        for number in range(count):
            day = datetime.date(YEAR, 1, 1) + datetime.timedelta(dice.randrange(365))
            typed = day + datetime.timedelta(dice.randint(1, 14) if dice.random() < 0.12 else 0)
            yield {'shop': f'shop{shop}', 'serial': f'5CG{shop}{number * 7919:08}', 'day': str(day),
                   'typed': str(typed), 'is_low_income': dice.random() < 0.75,
                   'goal': '31' if dice.random() < 0.8 else dice.choice(['09', '32', '81']),
                   'change': dice.choices(['', 'refund', 'edit'], [96, 2, 2])[0],
                   'changed': str(typed + datetime.timedelta(dice.randint(1, 30)))}


def public(is_low_income):
    return 'low_income' if is_low_income else 'everyone'


def events_of(row):
    device = {'serial': row['serial'], 'maker': 'HP', 'date': row['day']}
    yield device | {'action': 'received', 'type': 'laptop'}
    yield device | {'action': 'wiped'}
    yield device | {'action': 'refurbished'}
    yield device | {'action': 'sold', 'price': 40, 'department': row['goal'],
                    'public': public(row['is_low_income'])}


def type_until(day):
    mark = WORK / 'typed'
    since = mark.read_text() if mark.exists() else ''
    for shop in (f'shop{number}' for number in range(len(A_YEAR))):
        rows = [row for row in make_ledger() if row['shop'] == shop]
        events = [event for row in rows if since < row['typed'] <= day for event in events_of(row)]
        # A workshop without a recent event would count as silent.
        events.append({'action': 'received', 'serial': f'CZC{shop}{day}', 'maker': 'HP'})
        trac(shop, 'record', '--quiet', '-', text=''.join(json.dumps(e) + '\n' for e in events))
        for row in (row for row in rows if since < row['changed'] <= day):
            if row['change'] == 'refund':
                trac(shop, 'record', 'returned', row['serial'], 'reason=refunded')
            elif row['change'] == 'edit':
                trac(shop, 'edit', row['serial'], f'public={public(not row["is_low_income"])}')
    mark.write_text(day)


def counted(day):
    for row in make_ledger():
        change = row['change'] if row['changed'] <= day else ''
        if row['typed'] <= day and change != 'refund' and row['is_low_income'] != bool(change):
            yield row


def ask(*options):
    return json.loads(trac('authority', 'indicators', 'I03', '--json', *options))['figures']


def check(day):
    truth = sum(f'{YEAR}-07' <= row['day'] < f'{YEAR}-10' for row in counted(day))
    row = ask('--from', f'{YEAR}-07', '--to', f'{YEAR}-09')[0]
    least, most = int(row['value']), int(row['at_most'])
    print(f'{truth} households: {least} to {most}, {(most - least) / truth:.1%} wide')
    assert least <= truth <= most and most - least <= truth / 10


def exact(day):
    truth = collections.Counter((row['day'][:7], row['shop'], row['goal']) for row in counted(day)
                                if row['day'][:7] < day[:7])
    rows = ask('--by', 'month,structure,destination', '--to', max(truth)[0])
    assert {row['status'] for row in rows} == {'exact'}, rows
    assert {tuple(row['groups'].values()): row['numerator'] for row in rows} == truth


if __name__ == '__main__':
    {'type': type_until, 'check': check, 'exact': exact}[sys.argv[1]](sys.argv[2])
