#!/usr/bin/python3
"""Records two arrivals in the browser before the workshop joins, and undoes one on each side.
Usage: bench.py before|after PROGRAMS HOME"""
import re
import sys

from driver import Workshop
from operations import Arrival


def undo(shop, name):
    action = re.search(r'act=([0-9a-f]{32})|name="act" value="([0-9a-f]{32})"',
                       shop.actions_of(name)[0])
    assert shop.post('/undo', {'act': action[1] or action[2], 'back': '/'}), shop.last_reply


def is_undone(shop, name):
    return 'class="undone"' in shop.actions_of(name)[0]


def before(shop):
    for number, name in enumerate(('Morvan', 'Kerjean'), 1):
        gift = Arrival(shop, number)
        gift.name = name
        gift.complete()
    undo(shop, 'Morvan')


def after(shop):
    assert is_undone(shop, 'Morvan') and not is_undone(shop, 'Kerjean')
    serial = re.search(r'5CG\w+', shop.actions_of('Kerjean')[0])[0]
    assert serial in shop.output('stock').stdout
    undo(shop, 'Kerjean')
    assert is_undone(shop, 'Kerjean') and serial not in shop.output('stock').stdout


def main(when, programs, home):
    shop = Workshop(programs, home)
    try:
        shop.start_web()
        {'before': before, 'after': after}[when](shop)
    finally:
        shop.kill_clients()


if __name__ == '__main__':
    main(*sys.argv[1:])
