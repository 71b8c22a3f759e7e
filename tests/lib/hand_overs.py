#!/usr/bin/python3
"""Lives of devices that a workshop gives to households, the same each time; and what figures say of them."""
import collections
import json
import random
import sys

r = random.Random(5)
count = 0


def tell(kind, day, serial, **fields):
    global count
    event = {'kind': kind, 'date': f'{day}T10:00:00Z', 'maker': 'HP', 'serial': serial}
    event.update({name: str(value) for name, value in fields.items() if value is not None})
    event['id'] = f'{count:08x}{5:024x}'
    count += 1
    print(json.dumps(event))
    return event['id']


def live(i):
    month = r.choice(['09', '10', '11'])
    serial = f'5CG{i:07}'
    disk = {'medium.serial': f'DISK{i:05}', 'medium.type': 'ssd', 'medium.capacity_bytes': '256GB'}
    kind = r.choice(['laptop'] * 6 + ['desktop'] * 2 + ['smartphone', 'screen'])
    tell('received', f'2026-{month}-01', serial, origin='external', device_type=kind,
         donor_type=r.choice(['company', 'local_authority', 'school']),
         origin_commune=r.choice(['31555', '46042', '82121']))
    tell('identified', f'2026-{month}-02', serial, device_type=kind, **disk)
    tell('data_erased', f'2026-{month}-03', serial, level='purge', technique='block_erase', tool='nwipe',
         verification='full', verification_result='success',
         result=r.choice(['success'] * 9 + ['failure']), **disk)
    if r.random() < .85:
        tell('refurbished_declared', f'2026-{month}-05', serial, warranty_months=6)
    mode = r.choice(['donation'] * 5 + ['solidarity_sale'] * 4 + ['market_sale', 'loan'])
    given = {
        'mode': mode, 'recipient_type': r.choice(['final_user'] * 12 + ['intermediary']),
        'public': r.choice(['low_income'] * 5 + ['precarious'] * 3 + ['everyone', 'not_known']),
        'department': r.choice(['31'] * 5 + ['46', '82', '48']),
        'price': r.choice(['40', '60', '250']) if 'sale' in mode else None,
        'prescriber_type': r.choice(['ccas', 'local_mission', None]),
        'priority_district': r.choice(['yes', 'no', None]), 'need': r.choice(['n-7f3a9c21', None]),
    }
    if given['recipient_type'] == 'intermediary':
        given['need'] = None
    elif given['prescriber_type']:
        given['prescriber'] = r.choice(['ccas-muret', None])
    event = tell('made_available', f'2026-{month}-20', serial, **given)
    chance = r.random()
    if chance < .06:
        tell('returned', f'2026-{month}-25', serial, reason='after_sales')
    elif chance < .1:
        tell('corrected', f'2026-{month}-26', serial, target=event, reason='did_not_occur')
    elif chance < .14:
        tell('returned', f'2026-{month}-26', serial, reason='loan_ended')
        tell('made_available', f'2026-{month}-27', serial, **{**given, 'public': 'precarious'})


def figures(path):
    with open(path, encoding='utf-8') as file:
        return {(f['id'], f.get('group')): (f['numerator'], f['denominator'])
                for f in json.load(file)['figures']}


def rows(path):
    with open(path, encoding='utf-8') as file:
        return {(f['id'], f.get('group')): f for f in json.load(file)['figures']}


def contains(told, truth):
    if told['status'] == 'unknown':
        return told['denominator'] is not None
    value = float(truth['value'] or 0) if truth else 0
    return float(told['value'] or 0) <= value <= float(told['at_most'] or 0)


def compare(home, hub, *by):
    """The hub's ranges contain the workshop's numbers, and it has the same I03."""
    home, hub = rows(home), rows(hub)
    differ = {key: (home.get(key), told) for key, told in hub.items()
              if not (by and 'destination' in by[1] and told['groups']['destination'] is None)
              and not contains(told, home.get(key))}
    differ |= {key: (truth, hub.get(key)) for key, truth in home.items()
               if key[0] == 'I03' and truth['numerator'] != hub.get(key, {}).get('numerator', 0)}
    print(len(home), differ)
    sys.exit(bool(differ) or len(home) < 30)


def households(path):
    """The gifts of computers to households in need that count: by what was typed alone."""
    with open(path, encoding='utf-8') as file:
        events = [json.loads(line) for line in file]
    lives, gifts = {}, {}
    for e in events:
        lives.setdefault(e['serial'], {})[e['kind']] = e
    undone = {e['target'] for e in events if e['kind'] == 'corrected'}
    for gift in events:
        life = lives[gift['serial']]
        if (gift['kind'] == 'made_available' and gift['id'] not in undone
                and gift['recipient_type'] == 'final_user' and gift['mode'] != 'market_sale'
                and gift['public'] in ('low_income', 'precarious') and 'refurbished_declared' in life
                and life['identified']['device_type'] != 'screen'
                and life.get('data_erased', {}).get('result') != 'failure'):
            gifts.setdefault(gift['serial'], gift)  # A device counts once, whatever follows.
    return gifts.values()


def given(path, field, number):
    """One of the computers that were given for nothing to poor households whom somebody had sent."""
    print([e[field] for e in households(path) if e['mode'] == 'donation' and e['public'] == 'low_income'
           and 'prescriber' in e][int(number)])


def check(path, told, field):
    """Whether I03 by that field is what was typed, to the device."""
    typed = collections.Counter(e[field][:7] if field == 'date' else e[field] for e in households(path))
    hub = {group: n for (figure, group), (n, _) in figures(told).items() if figure == 'I03' and n}
    print(typed, hub)
    sys.exit(typed != hub or typed.total() < 40)


if sys.argv[1] == 'lives':
    for number in range(int(sys.argv[2])):
        live(number)
elif sys.argv[1] == 'clear':
    count = 1 << 20                    # other ids than those of the lives
    tell('identified', '2026-11-01', '5CGCLEAR', device_type='laptop')
    tell('refurbished_declared', '2026-11-02', '5CGCLEAR')
    tell('made_available', '2026-11-03', '5CGCLEAR', mode='donation', recipient_type='final_user',
         public='low_income', department='31')
elif sys.argv[1] == 'compare':
    compare(*sys.argv[2:])
elif sys.argv[1] == 'given':
    given(*sys.argv[2:])
elif sys.argv[1] == 'counted':
    print('\n'.join(e['serial'] for e in households(sys.argv[2])))
elif sys.argv[1] == 'check':
    check(*sys.argv[2:])
else:
    print(figures(sys.argv[2])['I03', None][0])
