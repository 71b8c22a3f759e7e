"""The steps of one-list.sh."""
import csv
import datetime
import random
import urllib.parse

from client import new_client
from pages import expect, listed, run, text

dice = random.Random(3)
DONORS = ['21310555400017', '21310395500018', 'Cabinet Abgrall']
MODES = {'given': 'donation', 'sold': 'solidarity_sale', 'lent': 'loan'}


def day(n):
    return str(datetime.date(2023, 1, 1) + datetime.timedelta(n))


DEVICES = [{
    'serial': '5CG%dK' % number, 'n': n, 'since': day(n + 1), 'stage': 'identified',
    'type': dice.choice(['laptop', 'desktop']), 'lot': 'lot 2026-%d' % dice.randrange(3),
    'model': dice.choice(['EliteBook 840', 'ProBook 450']), 'memory': dice.choice([4, 8, 16]),
    'disk': dice.choice(['ssd', 'hdd', 'none']), 'donor': dice.choice(DONORS), 'shelf': None,
    'way': dice.choice([None, 'given', 'lent', 'other'] + 6 * ['sold']), 'price': 1000 + n,
} for n, number in enumerate(dice.sample(range(1000000, 9999999), 620))]
for d in DEVICES:
    d.update(grade=dice.choice([None, 'a', 'b']), seen=d['since'],
             system=dice.choice([None, 'Debian', 'Emmabuntüs', 'Linux Quenvelle', 'Windows']))
TESTS = {
    'system': lambda d, v: d['system'] not in (None, 'Windows') if v == 'linux'
    else (d['system'] or '').lower().endswith(v),
    'not_seen_since': lambda d, v: d['seen'] < v,
    'step': lambda d, v: d['way'] == 'lent' if v == 'lent' else bool(d['way']) == (v == 'left'),
    'memory': lambda d, v: d['memory'] >= int(v), 'with_data': lambda d, v: d['disk'] != 'none',
    'from': lambda d, v: d['since'] >= v, 'to': lambda d, v: d['since'] <= v,
    'donor': lambda d, v: d['donor'].startswith(v), 'older': lambda d, v: not d['shelf'],
    'sort': lambda d, v: True, 'down': lambda d, v: True,
}
QUERIES = [
    'step=left', 'step=lent&sort=date', 'step=left&sort=model&down=true', 'step=left&sort=serial',
    'step=left&sort=memory&down=true', 'step=left&way=sold&from=2023-03-01&to=2023-03-31',
    'step=left&donor=213105554&type=laptop', 'step=left&donor=Cabinet+Abgrall&way=given',
    'step=left&to=2023-02-01&sort=model', 'step=left&lot=lot+2026-2&way=other',
    'step=here&sort=date&lot=lot+2026-1&type=desktop', 'step=here&sort=serial&memory=8&disk=ssd',
    'step=here&sort=date&shelf=A1', 'step=here&sort=since&stage=identified&older=30',
    'step=here&sort=memory&with_data=true', 'step=here&sort=date&donor=21310395500018',
    'step=here&sort=date&type=laptop&grade=a&system=linux', 'step=left&system=linux&sort=serial',
    'step=left&grade=b&donor=213105554', 'step=here&sort=serial&not_seen_since=2024-01-01',
    'step=left&system=windows&from=2023-03-01',
]


def fill(shop):
    events = []
    for d in DEVICES:
        device = {'serial': d['serial'], 'maker': 'HP'}
        disk = {'no_medium': 'yes'} if d['disk'] == 'none' else {
            'medium.serial': 'S4EUNX%08d' % d['n'], 'medium.type': d['disk']}
        events += [dict(device, kind='received', origin='external', donor_type='company',
                        donor=d['donor'], lot=d['lot'], date=day(d['n'])),
                   dict(device, kind='identified', device_type=d['type'], model=d['model'],
                        memory=str(d['memory']), date=d['since'], **disk)]
        if d['grade']:
            events.append(dict(device, kind='graded', grade=d['grade'], date=d['since']))
        if d['system']:
            events.append(dict(device, kind='os_installed', system=d['system'], version='11',
                               licence='existing', date=d['since']))
        if not d['way'] and d['system']:
            d['stage'] = 'in_work'
        if not d['way']:
            continue
        d['since'] = day(d['n'] + 2)
        left = {'kind': 'lost', 'nature': 'theft'} if d['way'] == 'other' else {
            'kind': 'made_available', 'mode': MODES[d['way']], 'recipient_type': 'final_user',
            'public': 'everyone', 'department': '31'}
        if d['way'] == 'sold':
            left['price_cents'] = d['price']
        events.append(dict(device, date=d['since'], **left))
    shop.record(*events)
    for d in [d for d in DEVICES if not d['way']][:3]:
        d.update(shelf='A1', stage='stocked', seen='today')
        assert not shop.act(d['serial'], 'stored', place='storeroom', shelf='A1')


def true_list(query):
    found = [d for d in DEVICES
             if all(TESTS[k](d, v) if k in TESTS else d[k] == v for k, v in query.items())]
    order = query.get('sort', 'date')
    return sorted(found, key=lambda d: (d[order] if order != 'date' else 0, d['n']),
                  reverse='down' in query or 'sort' not in query)


def check_lists(shop):
    api = new_client('erp', 'read,names')
    asked = set()
    for address in QUERIES:
        query = dict(urllib.parse.parse_qsl(address))
        asked |= set(query)
        truth = true_list(query)
        serials = [d['serial'] for d in truth]
        prices = [d['price'] for d in truth if d['way'] == 'sold']
        totals = {'sold': len(prices), 'price_cents': sum(prices), 'unpriced': 0,
                  'reported': len(prices), 'reported_cents': sum(prices), 'not_counted': 0}
        options = ['--' + k.replace('_', '-') + ('' if v == 'true' else '=' + v)
                   for k, v in query.items()]
        stock = shop.query('stock', *options)
        assert serials and [d['device'] for d in stock['devices']] == serials, address
        assert (stock['found'], stock['totals']) == (len(serials), totals), address

        found, after = [], {}
        while after is not None:
            page = api.get('/devices', limit=70, **query, **after)
            assert (page['found'], page['totals']) == (len(serials), totals), address
            found += [d['device'] for d in page['devices']]
            after = page['next'] and {'after': page['next']}
        assert found == serials, address

        last = (len(serials) - 1) // 25
        page = shop.main(f'/devices?{address}&page={last + 1}')
        assert listed(page) == serials[25 * last:], address
        if prices:
            expect('%d sales (' % len(prices), text(page))
        rows = shop.get(f'/devices?{address}&csv=1').splitlines()[1:]
        assert [row.split(',')[1].strip('"') for row in rows] == serials, address
    described = api.description.document['paths']['/devices']['get']['parameters']
    of_hubs = {'region', 'department'}  # see tests/net/query/hub-stock.sh
    assert asked == {p['name'] for p in described} - {'limit', 'after', 'year', 'month'} - of_hubs
    assert len(true_list({'step': 'left'})) > 512  # more than one reply of tracd
    for name, value in ('type', 'moon'), ('from', 'soon'), ('way', 'x'), ('sort', 'shelf'):
        assert api.get('/devices', 400, **{name: value})['field'] == name


def check_facts(shop):
    """The command and both exports return what was entered, and nothing for an unknown fact."""
    stock = {d['device']: d for d in shop.query('stock')['devices']}
    saved = {row['Serial no.']: row
             for row in csv.DictReader(shop.get('/devices?csv=1').splitlines())}
    exported = {row['Serial']: row for row in csv.DictReader(
        shop.trac('export', 'devices', '--as', 'csv').splitlines())}
    for d in true_list({'step': 'here'}):
        system = d['system'] and d['system'] + ' 11'
        row = stock[d['serial']]
        assert [row[key] for key in ('grade', 'system', 'memory_bytes', 'arrived', 'cpu')] == [
            d['grade'], system, d['memory'] << 30, day(d['n']), None], row
        for row in saved[d['serial']], exported[d['serial']]:
            assert [row['Grade'].lower(), row['System'], row['Memory (GB)']] == [
                d['grade'] or '', system or '', str(d['memory'])], row
        row = saved[d['serial']]
        assert (row['Arrived on'], row['Lot']) == (day(d['n']), d['lot']), row
        assert row['Type'].startswith(d['type'])
        assert d['donor'] in (row['Donor'], row["Donor's name"])
    windows = {d['serial'] for d in DEVICES if d['system'] == 'Windows'}
    found = set(listed(shop.main('/devices?q=linux')))
    assert found and not found & windows
    quenvelle = [d['serial'] for d in true_list({'step': 'here', 'system': 'quenvelle'})]
    assert sorted(quenvelle) == sorted(
        d['device'] for d in shop.query('stock', '--system', 'quenvelle')['devices'])


def check_seen(shop):
    """An edit is no proof that the device is there, but shelving it again is."""
    def is_unseen():
        rows = shop.query('stock', '--not-seen-since', '2026-01-01')['devices']
        return device['serial'] in [d['device'] for d in rows]

    device = next(d for d in true_list({'step': 'here'}) if not d['shelf'])
    shop.record({'kind': 'stocked', 'serial': device['serial'], 'place': 'storeroom',
                 'date': '2025-12-31'})
    shop.trac('edit', device['serial'], 'model=ZBook 15')
    assert is_unseen()
    assert not shop.act(device['serial'], 'stored', place='storeroom', shelf='B2')
    assert not is_unseen()


run(fill, check_lists, check_facts, check_seen)
