#!/usr/bin/python3
"""Breaks each request of each way to read. Usage: reads.py PROGRAMS HOME

The answer must be the undisturbed one, or say that tracd is unavailable.
"""
import glob
import os
import re
import shutil
import subprocess
import sys

from client import new_client
from pages import Shop, text
from proxy import Proxy

DONOR = '21310555400017'
COMMANDS = [
    'show 5CG7READ01', 'show 5CG7READ01 --json', 'search 5CG7READ', 'search READ0', 'stock',
    'stock --json', f'lot --donor {DONOR}', 'lot', 'alarms', 'limbo', 'household 5CG7READ01',
    'note 5CG7READ02', 'indicators --csv', 'indicators explain I03', 'export devices',
    'export events --as json', 'privacy person Guivarch', 'reassess', 'members',
]
ROUTES = ['/devices', '/devices/5CG7READ01', '/alarms', '/indicators', '/events']
PAGES = ['/', '/devices', '/devices?q=Guivarch', '/devices?q=5CG7READ', '/device/5CG7READ01',
         '/donors', '/lots']


def without_times(answer):
    return re.sub(r'\d\d:\d\d(:\d\d)?|\d+ (second|minute)s? ago|just now', '', answer)


# Each reader returns the answer, or None if it reported that tracd is unavailable.

def run(shop, command):
    done = shop.output(*command.split())
    return None if done.returncode == 69 else f'{done.returncode} {done.stdout}'


def certify(shop, options):
    folder = os.path.join(shop.work, 'proof')
    shutil.rmtree(folder, ignore_errors=True)
    answer = run(shop, f'proof {options} --quiet --out {folder}')
    files = glob.glob(folder + '/*.pdf')
    if answer is None:
        assert not files, 'a certificate was written, although the command failed'
        return None
    words = subprocess.check_output(['pdftotext', *files, '-'], text=True)
    return re.sub(r'\b[0-9a-f]{4,}\b', '', words)  # the hash of the proof file


def call(shop, route):
    shop.api.send('GET', route)
    answer = shop.api.receive(200, 503)
    return None if shop.api.response.status == 503 else str(answer)


def visit(shop, path):
    status, page = shop.request(path)
    return None if status == 503 else f'{status} {text(page)}'


def check(shop, proxy, read, what):
    with proxy.breaking(None):
        truth = read(shop, what)
    assert truth and not re.match(r'(64|404) ', truth), f'{what}: {truth}'
    wrong = []
    for plan in proxy.breaks():
        with proxy.breaking(plan):
            answer = read(shop, what)
        if answer is not None and without_times(answer) != without_times(truth):
            wrong.append(f'{what}, {plan}:\n{answer}\ninstead of\n{truth}')
    print(f'{what}: {plan.request + 1} requests, {len(wrong)} wrong answers', flush=True)
    return wrong[:1]


def fill(shop):
    for number in 1, 2, 3:
        shop.record({'kind': 'received', 'serial': f'5CG7READ0{number}', 'maker': 'HP',
                     'donor': DONOR, 'donor_type': 'school', 'device_type': 'laptop',
                     'lot': 'don Morvan', 'date': '2026-03-01'})
    shop.record({'kind': 'data_erased', 'serial': '5CG7READ02', 'medium': 'S3T0000002:ssd',
                 'level': 'clear', 'technique': 'overwrite', 'tool': 'nwipe',
                 'verification': 'full', 'result': 'failure', 'date': '2026-03-02'})
    shop.record({'kind': 'made_available', 'serial': '5CG7READ01', 'mode': 'donation',
                 'recipient_type': 'final_user', 'public': 'low_income', 'department': '31',
                 'person': 'Yann Guivarch', 'date': '2026-03-03'})
    shop.trac('note', '5CG7READ02', 'scratched')
    shop.trac('proof', '--donor', DONOR, '--year', '2026', '--out', shop.work)  # awaits signatures


def main():
    shop = Shop(*sys.argv[1:])
    shop.api = new_client('erp', 'read')
    fill(shop)
    proxy = Proxy(shop.home)
    proxy.refuses = True
    readers = ([(run, command) for command in COMMANDS]
               + [(certify, f'--donor {DONOR} --year 2026')]
               + [(call, route) for route in ROUTES] + [(visit, path) for path in PAGES])
    try:
        shop.start_web()
        wrong = [answer for reader in readers for answer in check(shop, proxy, *reader)]
    finally:
        shop.kill_clients()
        proxy.close()
    sys.exit('\n\n'.join(wrong) or None)


main()
