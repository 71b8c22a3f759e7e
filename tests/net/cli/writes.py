#!/usr/bin/python3
"""Breaks each request of each way to record. Usage: writes.py PROGRAMS HOME [OPERATION...]

An acknowledged operation must be stored whole. Any other must be stored exactly once by a retry.
"""
import itertools
import json
import os
import re
import subprocess
import sys

import operations
from client import new_client
from driver import TIMEOUT_S, Workshop
from operations import Operation
from proxy import Proxy

GIFT = {'kind': 'made_available', 'maker': 'HP', 'mode': 'donation', 'department': '31',
        'recipient_type': 'final_user', 'public': 'low_income'}


class Gifts(Operation):
    """Hand-overs to named households, whose names and situations stay in the private database."""
    is_atomic = False

    def prepare(self):
        self.receive()
        self.advice = []
        self.events = [dict(GIFT, serial=serial, person='Yann ' + self.name,
                            confirm='never_received')
                       for serial in self.serials]

    def count(self):
        rows = [self.shop.output('household', serial).stdout for serial in self.serials]
        return ([len(self.shop.events(serial, 'made_available')) for serial in self.serials]
                + [row.count(self.name) for row in rows])

    def record(self, words, text=''):
        """Runs trac record with the words that its last failure advised."""
        done = subprocess.run(self.shop.argv('record', '--json', *words, *self.advice), input=text,
                              text=True, capture_output=True, timeout=TIMEOUT_S)
        self.shop.last_reply = done.stdout + done.stderr
        self.advice = json.loads(done.stdout or '{}').get('repeat_with', '').split()
        return done.returncode == 0


class OneGift(Gifts):
    def prepare(self):
        self.serials = [self.serial]
        super().prepare()

    def perform(self):
        return self.record(['made_available'] + [f'{name}={value}' for name, value
                                                 in self.events[0].items() if name != 'kind'])


class Stream(Gifts):
    def perform(self):
        return self.record(['-'], ''.join(json.dumps(event) + '\n' for event in self.events))


class Api(Gifts):
    def perform(self):
        events = [dict(event, id='ERP-' + event['serial']) for event in self.events]
        self.shop.api.send('POST', '/events', json.dumps(events))
        answer = self.shop.last_reply = self.shop.api.receive(200, 503)
        if self.shop.api.response.status == 200:
            assert answer['recorded'] + answer['repeated'] == len(events), answer
        return self.shop.api.response.status == 200


class ImportWipe(Operation):
    """The log of a laptop that wipes one disk and fails on the other."""
    is_atomic = False

    def prepare(self):
        assert self.shop.run('record', 'received', 'serial=' + self.serial, 'maker=HP',
                             'origin=external', 'donor_type=school', 'device_type=laptop',
                             'date=2026-03-01')
        self.path = os.path.join(self.shop.work, self.serial + '.log')
        with open(os.path.join(self.shop.work, 'wipe.log')) as sample, open(self.path, 'w') as log:
            log.write(sample.read().replace('SERIAL', self.serial))

    def perform(self):
        return self.shop.run('import', self.path)

    def count(self):
        results = [event['body']['result'] for event in self.shop.events(self.serial, 'data_erased')
                   if 'corrected' not in event['notes']]
        waiting = self.shop.output('review', '--json').stdout
        assert self.serial not in waiting, f'a lost request became a question: {waiting}'
        return [results.count('success'), results.count('failure')]


class InboxRecord(ImportWipe):
    def prepare(self):
        super().prepare()
        with open(self.path) as log:
            self.shop.api.send('POST', '/reports', log.read())
        self.shop.api.receive(200, 201, 202)

    def perform(self):
        return self.shop.run('inbox', 'record')

    def count(self):
        return super().count() + [int(not self.shop.query('inbox')['reports'])]


class Erase(Operation):
    """A name in an event and in a note. A retry may find that nothing is left to erase."""
    is_atomic = False

    def prepare(self):
        assert self.shop.run('record', '--no-names', 'received', 'serial=' + self.serial,
                             *operations.RECEIVED, 'label=PC-' + self.name)
        assert self.shop.run('note', self.serial, 'call ' + self.name)
        self.tries = 0

    def perform(self):
        self.tries += 1
        is_done = self.shop.run('erase', '--yes', '--name', self.name)
        return is_done or (self.tries > 1 and self.shop.command.returncode == 1)

    def count(self):
        shown = [self.shop.output(command, self.serial, '--json').stdout
                 for command in ['show', 'note']]
        return [int(not re.search(self.name, text, re.I)) for text in shown]


# Erase comes first, because it makes a request for each file that the imports have attached.
KINDS = [Erase] + [kind for kind in operations.OPERATIONS if kind is not operations.Note]
KINDS += [OneGift, Stream, Api, ImportWipe, InboxRecord]


def check(proxy, operation, plan):
    """Returns the ways to break this run."""
    shop = operation.shop
    with proxy.breaking(plan):
        is_acknowledged = operation.perform()
    breaks = proxy.breaks()
    context = f'{type(operation).__name__}, {plan}: {shop.last_reply}'
    assert is_acknowledged or proxy.has_broken, context
    if not is_acknowledged:
        assert max(operation.count()) <= 1, f'doubled by {context}'
        assert operation.perform(), f'the retry failed with {shop.last_reply} after {context}'
    counts = operation.count()
    assert set(counts) == {1}, f'{counts} after {context}'
    return breaks


def main():
    if sys.argv[1] == '--list':
        print(*(kind.__name__ for kind in KINDS), sep='\n')
        return
    shop = Workshop(*sys.argv[1:3])
    shop.api = new_client('erp', 'write,upload')
    proxy, numbers = Proxy(shop.home), itertools.count()
    try:
        shop.start_web()
        for kind in KINDS:
            if sys.argv[3:] and kind.__name__ not in sys.argv[3:]:
                continue
            breaks = check(proxy, kind(shop, next(numbers)), None)
            for plan in breaks:
                check(proxy, kind(shop, next(numbers)), plan)
            print(f'{kind.__name__}: {len(breaks)} breaks', flush=True)
    finally:
        shop.kill_clients()
        proxy.close()


main()
