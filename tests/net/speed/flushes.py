#!/usr/bin/python3
"""Prints the files whose flushes a user waits for, in all processes together, as JSON.

usage: flushes.py PROGRAMS HOME PRELOAD

HOME is a stopped workshop whose peer runs. PRELOAD is built from crash_points.c. A sale includes
its result page. A list is that of the median run, because tracd also signs earlier events.
"""
import json
import os
import re
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(__file__), '../privatedb'))
from crash_monitor import Monitor  # noqa: E402
from driver import TIMEOUT_S, Workshop  # noqa: E402
from operations import RECEIVED  # noqa: E402

RUNS = 5
SALE = {'mode': 'solidarity_sale', 'public': 'low_income', 'recipient_type': 'final_user',
        'department': '31'}


class Flushes:
    """The names of the flushed files. It takes the place of the monitor's disk."""

    def __init__(self):
        self.files = []

    def flush(self, fd):
        self.files.append(os.path.basename(os.readlink(f'/proc/self/fd/{fd}')))


def prepare_sale(shop, serial, buyer):
    page = shop.get(f'/device/{serial}?act=sold')
    answers = dict(SALE, person=buyer, price_cents='25')
    form = {'a.' + name: value for name, value in answers.items()}
    form.update(act='sold', id=os.urandom(16).hex(),
                device=re.search(r'name="device" value="([0-9a-f]+ [^"]*)"', page)[1])
    return lambda: shop.post('/act', form) and shop.request(shop.landing)[0] == 200


def prepare_event(shop, serial, buyer):
    """The event is sent as a program does, so that no action is added to the history."""
    event = json.dumps(dict(SALE, kind='made_available', serial=serial, maker='HP', person=buyer,
                            price='25', id=os.urandom(16).hex()))
    path = os.path.join(shop.work, 'event.jsonl')
    with open(path, 'w') as file:
        file.write(event + '\n')

    def perform():
        with open(path) as file:
            return shop.spawn(shop.argv('record', '-q', '-'), stdin=file).wait(TIMEOUT_S) == 0
    return perform


def count(shop, flushes, prepare, letter):
    runs = []
    for number in range(RUNS):
        serial = f'5CG{number:05}{letter}Z'
        assert shop.run('record', 'received', 'serial=' + serial, *RECEIVED), shop.last_reply
        deadline = time.monotonic() + TIMEOUT_S
        while shop.query('status')['unpublished']:
            assert time.monotonic() < deadline, 'the peer gets no events'
            time.sleep(0.05)
        perform = prepare(shop, serial, 'Zoe Le Gall' + letter.lower() * number)
        flushes.files.clear()
        assert perform(), shop.last_reply
        runs.append(list(flushes.files))
        assert shop.events(serial, 'made_available'), 'nothing was recorded'
    return sorted(runs, key=len)[RUNS // 2]


def main(programs, home, preload):
    path = os.path.join(os.path.dirname(home), f'monitor-{os.getpid()}')
    flushes = Flushes()
    Monitor(path, flushes)
    shop = Workshop(programs, home, {'LD_PRELOAD': preload, 'CRASH_MONITOR': path})
    try:
        shop.start_tracd()
        shop.start_web()
        print(json.dumps({'sale': count(shop, flushes, prepare_sale, 'A'),
                          'event': count(shop, flushes, prepare_event, 'K')}))
    finally:
        shop.kill_clients()
        shop.kill_tracd()


if __name__ == '__main__':
    main(*sys.argv[1:])
