#!/usr/bin/python3
"""Every order of the stock, read page by page from its indexes, equals a plain sort.
Usage: list_orders.py PROGRAMS HOME"""
import datetime
import random

from pages import expect, listed, run, text

COUNT = 90
dice = random.Random(7)
# The first five serial numbers contain a word, so the log has only a code for them.
DEVICES = [{
    'serial': ('MAMADOU%d' if n < 5 else dice.choice(['5CG', 'PF3']) + '%dK') % number,
    'date': n, 'type': dice.choice(['laptop', 'laptop', 'laptop', 'desktop']),
    'model': dice.choice([None, 'EliteBook 840', 'ProBook 450', 'ProDesk 400']),
    'memory': dice.choice([None, 4, 8, 16]), 'disk': dice.choice([None, 128, 256, 500]),
    'shelf': None, 'lot': 'lot 2026-%d' % (n % 2),
} for n, number in enumerate(dice.sample(range(1000000, 9999999), COUNT))]


def fill(shop):
    events = []
    for d in dice.sample(DEVICES, COUNT):
        day = datetime.date(2026, 1, 1) + datetime.timedelta(d['date'])
        device = {'serial': d['serial'], 'maker': 'HP', 'date': str(day), 'device_type': d['type']}
        specs = {'model': d['model'], 'memory': d['memory'] and str(d['memory'])}
        if d['disk']:
            specs.update({'medium.serial': 'S4EUNX%08d' % d['date'], 'medium.type': 'ssd',
                          'medium.capacity_bytes': str(d['disk'] * 10 ** 9)})
        events += [dict(device, kind='received', origin='external', donor_type='company',
                        lot=d['lot']),
                   dict(device, kind='identified', **{k: v for k, v in specs.items() if v})]
    shop.record(*events)
    # Some devices are moved, so that a shelf has placements that no longer count.
    for d in DEVICES[3:35] + DEVICES[10:14]:
        d['shelf'] = dice.choice([2, 9, 10, 11])
        assert not shop.act(d['serial'], 'stored', place='storeroom', shelf='B%d' % d['shelf'])


def all_pages(shop, query, count):
    return [serial for page in range(1, count // 25 + 2)
            for serial in listed(shop.main(f'/devices?{query}&page={page}'))]


def check_orders(shop):
    filters = {'': DEVICES, '&type=laptop': [d for d in DEVICES if d['type'] == 'laptop'],
               '&shelf=b10': [d for d in DEVICES if d['shelf'] == 10]}
    for order in 'date', 'model', 'serial', 'memory', 'disk', 'shelf':
        for down, more in ('', ''), ('1', ''), ('1', '&type=laptop'), ('', '&shelf=b10'):
            devices = sorted(filters[more], key=lambda d: d['date'], reverse=bool(down))
            expected = sorted((d for d in devices if d[order] is not None),
                              key=lambda d: d[order], reverse=bool(down))
            expected += [d for d in devices if d[order] is None]
            query = f'sort={order}&down={down}{more}'
            found = all_pages(shop, query, len(expected))
            assert found == [d['serial'] for d in expected], f'{query}: {found}'


def check_lot_and_stage(shop):
    """A lot or a stage combines with the other filters, with an order and with the export."""
    lot = [d for d in DEVICES if d['date'] % 2]
    for query, devices in (
            ('lot=lot+2026-1', lot),
            ('lot=lot+2026-1&type=desktop', [d for d in lot if d['type'] == 'desktop']),
            ('lot=lot+2026-1&shelf=b10&down=1', [d for d in lot[::-1] if d['shelf'] == 10]),
            ('lot=lot+2026-1&sort=serial', sorted(lot, key=lambda d: d['serial'])),
            ('stage=stocked&memory=8',
             [d for d in DEVICES if d['shelf'] and (d['memory'] or 0) >= 8])):
        found = all_pages(shop, query, len(devices))
        assert devices and found == [d['serial'] for d in devices], f'{query}: {found}'
        assert len(shop.get(f'/devices?{query}&csv=1').splitlines()) == 1 + len(devices), query
    expect('Remove the filter Lot lot 2026-1', text(shop.main('/devices?lot=lot+2026-1')))
    expect('is not a stage', text(shop.main('/devices?stage=moon')))


def check_stock(shop):
    stock = shop.query('stock', '--lot', 'lot 2026-1', '--older', '1', '--limit', '7')
    old = [d['serial'] for d in DEVICES if d['date'] % 2 and not d['shelf']]
    assert (stock['held'], stock['found']) == (COUNT, len(old)), stock
    assert [d['device'] for d in stock['devices']] == old[:7], stock
    shop.record(*({'kind': 'received', 'serial': '8CC%d' % n, 'maker': 'HP', 'origin': 'external',
                   'donor_type': 'school', 'date': '2026-05-01'} for n in range(1000000, 1000600)))
    stock = shop.query('stock')  # takes two replies, which divide devices of the same time
    assert stock['found'] == len({d['device'] for d in stock['devices']}) == COUNT + 600


def check_deliveries(shop):
    """Only lots with an announcement are compared, whether their name is in the log or a code."""
    for serial, lot in ('5CG7000001', 'lot 2026-7'), ('5CG7000002', 'don Guivarch'):
        shop.record({'kind': 'donation_announced', 'serial': serial, 'maker': 'HP', 'lot': lot,
                     'donor': '21310555400017', 'donor_type': 'school', 'count': '1'})
    shop.record(*({'kind': 'received', 'serial': '5CG800000%d' % n, 'maker': 'HP',
                   'origin': 'external', 'donor_type': 'school', 'lot': 'lot 2027-%d' % n}
                  for n in range(4)))
    page = text(shop.main('/'))
    expect('lot 2026-7', page)
    expect('don Guivarch', page)
    shop.record({'kind': 'received', 'serial': '5CG7000002', 'maker': 'HP', 'origin': 'external',
                 'donor_type': 'school', 'lot': 'don Guivarch'})
    assert listed(shop.main('/devices?lot=don+Guivarch')) == ['5CG7000002']


run(fill, check_orders, check_lot_and_stage, check_stock, check_deliveries)
