#!/usr/bin/env python3
"""A random year of a small region, and a ledger that shares no code with the product.

ledger.py live MONTH SHOP...      the workshops record a month's work; MONTH is 0 for January
ledger.py deliver SHOP...         the hubs now hold all that these workshops have recorded
ledger.py check HUB [URL]         no number of the hub, or of its pages, is false, and no range is
                                  wider than at the last check of the same hand-overs
ledger.py complete SHOP...        completes the hand-overs that the advised command lists
ledger.py count                   prints the low-income households of the year, its hand-overs, and
                                  those of a device that another workshop had lent
ledger.py paper SHOP              prints the low-income households of the workshop's last month

The environment has WORK, BIN, SEED and YEAR. The workshop "old" runs the programs in OLD_BIN.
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
PLACES = {'large': '31', 'small': '82', 'remote': '09', 'old': '46', 'closing': '48'}
A_MONTH = {'large': (14, 26), 'small': (0, 5), 'remote': (4, 13), 'old': (6, 16),
           'closing': (11, 14)}
LOW_INCOME = ('low_income', 'precarious')


def trac(node, *words, text=None):
    programs = os.environ['OLD_BIN' if node == 'old' else 'BIN']
    done = subprocess.run([f'{programs}/trac', '--home', WORK / node, *words],
                          input=text or '', capture_output=True, text=True, check=False)
    assert done.returncode == 0, f'{node}: trac {words}: {done.stderr}'
    return done.stdout


def day(month, number):
    return f'{YEAR + month // 12}-{month % 12 + 1:02}-{number:02}'


# --- the ledger: a list of hand-overs for each workshop ---

def may_count(row):
    return row['type'] != 'screen' and row['mode'] != 'market_sale'


def is_low_income(row):
    return not row['is_cancelled'] and may_count(row) and row['public'] in LOW_INCOME


def households(book, **wanted):
    """A device counts once, for its first low-income household, and never as a replacement."""
    first = {}
    for row in sorted((row for rows in book.values() for row in rows), key=lambda r: r['month']):
        if is_low_income(row):
            first.setdefault(row['serial'], row)
    return sum(all(str(row[key]).startswith(value) for key, value in wanted.items())
               for row in first.values())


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

    def hand_over(self, serial, month, kind, mode, **known):
        row = {'serial': serial, 'shop': self.shop, 'month': day(month, 1)[:7], 'type': kind,
               'quarter': f'{YEAR + month // 12}-Q{month % 12 // 3 + 1}',
               'place': PLACES[self.shop], 'mode': mode, 'is_cancelled': False,
               'is_closed': False,
               'public': self.dice.choice([*LOW_INCOME, 'low_income', 'everyone']),
               'is_stated': self.dice.random() > 0.02,
               'goal': self.dice.choice([PLACES[self.shop]] * 4 + ['31', '35'])} | known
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
            for other in (one for rows in self.state['book'].values() for one in rows):
                other['type'] = 'screen' if other['serial'] == row['serial'] else other['type']
        if row := self.pick(0.5, 'donation'):
            trac(self.shop, 'edit', row['serial'], 'warranty_months=12')

    def live_tidily(self):
        """All of its hand-overs count in its own département."""
        for _ in range(self.dice.randint(*A_MONTH[self.shop])):
            self.hand_over(self.new_device(self.month, 'laptop'), self.month, 'laptop', 'donation',
                           is_stated=True, goal=PLACES[self.shop])

    def live(self):
        self.correct()
        self.receive_shipments()
        for _ in range(self.dice.randint(*A_MONTH[self.shop])):
            is_late = self.dice.random() < 0.1
            self.give_new(max(0, self.month - is_late * self.dice.randint(1, 3)))
        self.take_back()
        self.new_device(self.month, 'laptop')

    def record(self):
        (self.live_tidily if self.shop == 'closing' else self.live)()
        trac(self.shop, 'record', '--quiet', '-',
             text=''.join(json.dumps(event) + '\n' for event in self.events))


def live(state, month, *shops):
    state['shipments'].setdefault('small', []).extend(state['sent'])
    state['sent'] = []
    for shop in shops:
        Month(state, shop, int(month)).record()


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
        assert json.loads(trac(shop, 'indicators', 'I03xp', '--member', shop, '--json'))[
            'figures'][0]['at_most'] == '0'


# --- the laws ---

def compare(where, value, status, truth, most=None):
    number = int(value) if str(value).isdigit() else None
    is_right = {'exact': number == truth, 'at_least': number is not None and number <= truth,
                'unknown': not number, 'secret': number is None}[status]
    assert is_right and (most is None or truth <= int(most)), (
        f'{where}: {value!r} to {most!r} is called {status}, but the ledger has {truth}')


def check_command(book, hub):
    """Yields the groups of each row, and its range."""
    keys = {'year': 'month', 'quarter': 'quarter', 'month': 'month', 'structure': 'shop',
            'department': 'place', 'destination': 'goal', 'type': 'type'}
    for by in ('year', 'quarter', 'month', 'year,structure', 'quarter,structure', 'month,structure',
               'year,department', 'year,destination', 'month,destination', 'structure,type',
               'year,type'):
        for row in json.loads(trac(hub, 'indicators', 'I03', '--by', by, '--json'))['figures']:
            groups = row['groups']
            if None not in groups.values():
                wanted = {keys[name]: value for name, value in zip(by.split(','), groups.values())}
                compare(f'I03 {groups}', row['value'], row['status'], households(book, **wanted),
                        row['at_most'])
                yield json.dumps(groups), (row['numerator'], row['at_most'])


def check_narrowed(before, now):
    """A node of 2.0.0 withdraws its own totals in January, so that is left out."""
    for groups, (least, most) in now.items():
        if groups not in before or os.environ.get('OLD_WITHDRAWS') and (
                'structure' not in groups or '"old"' in groups):
            continue
        was_least, was_most = before[groups]
        assert least >= was_least and (not most or not was_most or int(most) <= int(was_most)), (
            f'I03 {groups} has widened from {before[groups]} to {(least, most)}')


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
    ranges = dict(check_command(state['delivered'], hub))
    book, before = state['checked'].get(hub, (None, {}))
    if book == state['delivered']:
        check_narrowed(before, ranges)
    state['checked'][hub] = state['delivered'], ranges
    if url:
        check_pages(state['delivered'], url)
    print(hub, len(ranges), 'rows,', sum(str(a) == b for a, b in ranges.values()), 'exact')


def count(state):
    rows = [row for rows in state['book'].values() for row in rows if row['month'] < str(YEAR + 1)]
    print(households(state['book'], month=str(YEAR)), len(rows),
          len(rows) - len({row['serial'] for row in rows}))


def paper(state, shop):
    print(households(state['book'], shop=shop, month=state['book'][shop][-1]['month']))


def main(command, *words):
    path = WORK / 'ledger.json'
    state = json.loads(path.read_text()) if path.exists() else {
        'book': {shop: [] for shop in PLACES}, 'delivered': {}, 'devices': 0, 'sent': [],
        'shipments': {}, 'checked': {}}
    {'live': live, 'deliver': deliver, 'check': check, 'complete': complete,
     'count': count, 'paper': paper}[command](state, *words)
    path.write_text(json.dumps(state))


if __name__ == '__main__':
    main(*sys.argv[1:])
