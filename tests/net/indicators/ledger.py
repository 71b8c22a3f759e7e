#!/usr/bin/env python3
"""A random year of a small region, and a ledger that shares no code with the product.

ledger.py live MONTH SHOP...      the workshops record a month's work; MONTH is 0 for January
ledger.py deliver SHOP...         the hubs now hold all that these workshops have recorded
ledger.py check HUB [URL]         no number of the hub, or of its pages, is false
ledger.py complete SHOP...        completes the hand-overs that the advised command lists
ledger.py count                   prints the low-income households of the year, and its hand-overs

The environment has WORK, BIN, SEED and YEAR.
"""
import copy
import csv
import io
import json
import os
import random
import subprocess
import sys
import urllib.request
from pathlib import Path

WORK, YEAR = Path(os.environ['WORK']), int(os.environ['YEAR'])
PLACES = {'large': '31', 'small': '82', 'remote': '09'}
A_MONTH = {'large': (14, 26), 'small': (0, 5), 'remote': (4, 13)}
LOW_INCOME = ('low_income', 'precarious')


def trac(node, *words, text=None):
    done = subprocess.run([f'{os.environ["BIN"]}/trac', '--home', WORK / node, *words],
                          input=text or '', capture_output=True, text=True, check=False)
    assert done.returncode == 0, f'{node}: trac {words}: {done.stderr}'
    return done.stdout


def day(month, number):
    return f'{YEAR + month // 12}-{month % 12 + 1:02}-{number:02}'


# --- the ledger: a list of hand-overs for each workshop ---

def may_count(row):
    return row['type'] != 'screen' and row['mode'] != 'market_sale'


def households(book, **wanted):
    """A household counts once for its device, and never for a replacement."""
    return sum(not row['is_cancelled'] and may_count(row) and row['public'] in LOW_INCOME
               and all(str(row[key]).startswith(value) for key, value in wanted.items())
               for rows in book.values() for row in rows)


# --- the work of a month ---

class Month:
    def __init__(self, state, shop, month):
        self.state, self.shop, self.month, self.events = state, shop, month, []
        self.rows = state['book'][shop]
        self.dice = random.Random(f'{os.environ["SEED"]} {shop} {month}')

    def add(self, kind, serial, date, **fields):
        self.events.append({'kind': kind, 'serial': serial, 'maker': 'HP', 'date': date, **fields})

    def make_ready(self, serial, date):
        self.add('wiped', serial, date)
        self.add('refurbished', serial, date)

    def new_device(self, month, kind):
        self.state['devices'] += 1
        serial = f'5CG{self.state["devices"] * 7919:07}'
        self.add('received', serial, day(month, 4), donor_type='company', device_type=kind)
        self.make_ready(serial, day(month, 5))
        return serial

    def hand_over(self, serial, month, kind, mode):
        row = {'serial': serial, 'shop': self.shop, 'month': day(month, 1)[:7], 'type': kind,
               'mode': mode, 'is_cancelled': False, 'is_closed': False,
               'public': self.dice.choice([*LOW_INCOME, 'low_income', 'everyone']),
               'is_stated': self.dice.random() > 0.02,
               'goal': self.dice.choice([PLACES[self.shop]] * 4 + ['31', '35'])}
        fields = {'price': '40'} if 'sale' in mode else {}
        if row['is_stated']:
            fields['public'] = row['public']
        self.add('made_available', serial, day(month, 9), mode=mode, department=row['goal'],
                 recipient_type='final_user', **fields)
        self.rows.append(row)

    def give_new(self, month):
        kind = self.dice.choice(['laptop'] * 12 + ['desktop'] * 4 + ['screen'])
        mode = self.dice.choice(['donation'] * 9 + ['solidarity_sale'] * 4
                                + ['loan', 'market_sale'])
        self.hand_over(self.new_device(month, kind), month, kind, mode)

    def pick(self, chance, *modes):
        """Returns an earlier hand-over that nothing has happened to, or None."""
        rows = [row for row in self.rows if row['mode'] in modes and not row['is_closed']
                and row['is_stated'] and row['month'] < day(self.month, 1)[:7]]
        if not rows or self.dice.random() > chance:
            return None
        row = self.dice.choice(rows)
        row['is_closed'] = True
        return row

    def receive_shipments(self):
        for serial, kind in self.state['shipments'].pop(self.shop, []):
            self.add('arrived', serial, day(self.month, 4))
            self.make_ready(serial, day(self.month, 5))
            self.hand_over(serial, self.month, kind, 'donation')

    def take_back(self):
        today = day(self.month, 10)
        if row := self.pick(0.5, 'solidarity_sale'):
            self.add('returned', row['serial'], today, reason='refunded')
            row['is_cancelled'] = True
        if row := self.pick(0.3, 'donation'):
            self.add('returned', row['serial'], today, reason='replaced', exchange='yes',
                     confirm='wrong_reason')
            self.add('made_available', self.new_device(self.month, row['type']), today,
                     mode='donation', recipient_type='final_user', public=row['public'],
                     exchange='yes')
        if self.shop == 'large' and (row := self.pick(0.7, 'loan')):
            self.add('returned', row['serial'], today, reason='loan_ended')
            self.add('sent', row['serial'], day(self.month, 11), to='small')
            self.state['sent'].append((row['serial'], row['type']))

    def correct(self):
        if row := self.pick(0.4, 'donation', 'solidarity_sale'):
            row['public'] = 'everyone' if row['public'] in LOW_INCOME else 'low_income'
            trac(self.shop, self.dice.choice(['edit', 'household']), row['serial'],
                 f'public={row["public"]}')
        if row := self.pick(0.2, 'donation'):
            trac(self.shop, 'undo', '--yes', row['serial'])
            row['is_cancelled'] = True
        if (row := self.pick(0.2, 'donation')) and row['type'] != 'screen':
            trac(self.shop, 'edit', row['serial'], 'device_type=screen')
            row['type'] = 'screen'

    def live(self):
        self.correct()
        self.receive_shipments()
        for _ in range(self.dice.randint(*A_MONTH[self.shop])):
            is_late = self.dice.random() < 0.1
            self.give_new(max(0, self.month - is_late * self.dice.randint(1, 3)))
        self.take_back()
        self.new_device(self.month, 'laptop')
        trac(self.shop, 'record', '--quiet', '-',
             text=''.join(json.dumps(event) + '\n' for event in self.events))


def live(state, month, *shops):
    state['shipments'].setdefault('small', []).extend(state['sent'])
    state['sent'] = []
    for shop in shops:
        Month(state, shop, int(month)).live()


def deliver(state, *shops):
    for shop in shops:
        state['delivered'][shop] = copy.deepcopy(state['book'][shop])


def complete(state, *shops):
    for shop in shops:
        rows = {row['serial']: row for row in state['book'][shop]
                if not row['is_stated'] and not row['is_cancelled'] and may_count(row)}
        listed = json.loads(trac(shop, 'stock', '--step', 'incomplete', '--json'))['devices']
        assert sorted(rows) == sorted(one['device'] for one in listed), (rows, listed)
        for serial, row in rows.items():
            trac(shop, 'edit', serial, f'public={row["public"]}')
            row['is_stated'] = True
        assert json.loads(trac(shop, 'indicators', 'I03', '--member', shop, '--json'))[
            'figures'][0]['status'] == 'exact'


# --- the laws ---

def compare(where, value, status, truth):
    number = int(value) if str(value).isdigit() else None
    is_right = {'exact': number == truth, 'at_least': number and number <= truth,
                'unknown': not number, 'secret': number is None}[status]
    assert is_right, f'{where}: {value!r} is called {status}, but the ledger has {truth}'
    return status


def check_command(book, hub):
    keys = {'year': 'month', 'month': 'month', 'structure': 'shop', 'destination': 'goal',
            'type': 'type'}
    for by in ('year', 'month', 'year,structure', 'month,structure', 'year,destination',
               'month,destination', 'year,type'):
        for row in json.loads(trac(hub, 'indicators', 'I03', '--by', by, '--json'))['figures']:
            groups = row['groups']
            if None not in groups.values():
                wanted = {keys[name]: value for name, value in zip(by.split(','), groups.values())}
                yield compare(f'I03 {groups}', row['value'], row['status'],
                              households(book, **wanted))


def check_pages(book, url):
    for name, key in (('years', 'year'), ('months', 'month'), ('departments', 'department')):
        with urllib.request.urlopen(f'{url}/{name}.csv?period={YEAR}&department=') as page:
            rows = list(csv.DictReader(io.TextIOWrapper(page, encoding='utf-8')))
        for row in rows:
            wanted = {'month': str(YEAR), 'goal' if key == 'department' else 'month': row[key]}
            assert key != 'month' or not row['given'], f'a month is published: {row}'
            compare(f'{name}.csv {row[key]}', row['given'], row['given_status'],
                    households(book, **wanted))


def check(state, hub, url=None):
    statuses = list(check_command(state['delivered'], hub))
    if url:
        check_pages(state['delivered'], url)
    print(hub, {status: statuses.count(status) for status in sorted(set(statuses))})


def count(state):
    print(households(state['book'], month=str(YEAR)),
          sum(row['month'] < str(YEAR + 1) for rows in state['book'].values() for row in rows))


def main(command, *words):
    path = WORK / 'ledger.json'
    state = json.loads(path.read_text()) if path.exists() else {
        'book': {shop: [] for shop in PLACES}, 'delivered': {}, 'devices': 0, 'sent': [],
        'shipments': {}}
    {'live': live, 'deliver': deliver, 'check': check, 'complete': complete,
     'count': count}[command](state, *words)
    path.write_text(json.dumps(state))


if __name__ == '__main__':
    main(*sys.argv[1:])
