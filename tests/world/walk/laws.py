"""Reads what the product says, and compares it with the truth and with itself.

Each law yields its name, what the product says, and what it should say.
"""
import re
import time
import subprocess
from collections import Counter

import exemptions
from network import TIMEOUT_S, WITHOUT_PROXY, text
from truth import (DONOR_TYPES, HAND_OVERS, LOOSE, PHONES, SHOPS, THINGS, cents, disk_type,
                   month_of)
from user import AGREEMENT, LOT, YEAR, name_of, other_shop

FLOWS = 'I01 I02 I03t I03 I03d I19 I03n I16 I21 I25 I30'.split()  # They say what happened when.
FATES = 'I08d I08s I08p I08w I08r I08l I08u'.split()
WAYS = {'donation': 'given', 'solidarity_sale': 'sold', 'market_sale': 'sold', 'loan': 'lent',
        'rental': 'lent', 'recycled': 'recycled'}  # or 'other'
PERIODS = [('01', '12'), ('01', '01'), ('02', '02'), ('01', '02'), ('02', '03'), ('03', '03')]
REPORTED = {'collected': 'I01', 'refurbished': 'I02', 'given': 'I03t', 'low_income': 'I03',
            'requests_met': 'I03n', 'trained': 'I16', 'recycled': 'I21'}
STAGES = ('wipe', 'work', 'repair', 'ready')
DONOR_PAGE = {'arrived': r'Arrivals for \d+ (\d+)', 'announced': r'for \d+ \d+ (\d+) announced',
              'erased': r'erased (\d+)', 'with_disk': r'(\d+) with storage',
              'used': r'or ready (\d+)'}
VOLATILE = ('document_sha256', 'bundle_sha256', 'replaces', 'hubs', 'attestation')
GIFT_PAGE = ('arrived erased used disks disks_erased left_with_data left_unknown erasure_failed '
             'erasure_doubtful erasure_too_low lost never_arrived on_the_way given_back '
             'not_erased_yet other_serial disputed').split()
CLEAN = ('erased', 'destroyed', 'no_medium')


# --- reading ---

def by_month(answer):
    figures = Counter()
    for row in answer.get('figures', []):
        figures[exemptions.SAME_FATE.get(row['id'], row['id']), row['group']] += row['numerator']
    return figures


def read_figures(node, *options, ids=FLOWS + FATES, by='month'):
    """Returns the numbers by indicator and period."""
    return by_month(node.trac('indicators', *ids, '--by', by, *options))


def read_own_figures(network, shop):
    """The API answers with a fraction of the CPU time that the command takes to start."""
    return by_month(network.nodes[shop].ask_api(
        f'/indicators?id={",".join(FLOWS + FATES)}&by=month&member={shop}&limit=500'))


def select(figures, *ids):
    return {key: number for key, number in sorted(figures.items()) if key[0] in ids and number}


def total(figures, *ids):
    return sum(number for (name, _), number in figures.items() if name in ids)


def difference(now, before):
    return Counter({key: now[key] - before[key] for key in now | before if now[key] != before[key]})


def read_requests_met(node):
    page = text(node.page(f'/requests?show=closed&year={YEAR}'))
    return int((re.findall(r'Requests met (\d+)', page) or [0])[0])


class Observer:
    """It subtracts what earlier stories have left in the network."""

    def __init__(self, story):
        self.story, self.network, self.nodes = story, story.network, story.network.nodes
        self.before = {shop: read_own_figures(self.network, shop) for shop in SHOPS}
        self.departed_before = {shop: self.read_departures(shop) for shop in SHOPS}
        self.agreed_before = self.read_agreed()
        self.met_before = read_requests_met(self.nodes['alpha'])
        self.documents = {}  # The certificates and requests, by the steps that stood.
        self.last_documents = {}
        self.receipt = {}

    def read_agreed(self):
        return total(read_figures(self.nodes['alpha'], '--agreement', AGREEMENT, ids=['I01']),
                     'I01')

    def read_departures(self, shop):
        answer = self.nodes[shop].ask_api(f'/indicators?id=I33&by=party&member={shop}')
        return Counter({row['group']: row['numerator'] for row in answer['figures']})

    def short(self, serials):
        names = {self.story.real(name): name for name in [*THINGS, *self.story.world().disks]}
        return {names[serial] for serial in serials if serial in names and serial}

    def workshop(self, shop):
        """Returns the outputs that are quick to read."""
        node = self.nodes[shop]
        stock, alarms = node.trac('stock', '--limit', '1000'), node.trac('alarms')['alarms']
        return {
            'stock': {name: (one['stage'], one['data']) for one in stock['devices']
                      for name in self.short([one['device']])},
            'ready': self.short(one['device'] for one in self.listed(shop, 'ready')['devices']),
            'disks': self.short(one['disk'] for one in stock['disks']),
            'alarms': self.short((one['device'] or {}).get('value') for one in alarms),
            'figures': difference(read_own_figures(self.network, shop), self.before[shop]),
        }

    def listed(self, shop, step):
        return self.nodes[shop].trac('stock', '--step', step, '--limit', '1000')

    def certificate(self, donor, *options):
        node = self.nodes['alpha']
        return node.trac('proof', '--donor', self.story.real(donor), *options, '-o',
                         node.work + '/proof')

    def requests(self):
        return {one['request']: (one['state'], one.get('device'))
                for one in self.nodes['alpha'].trac('requests')['requests']
                if one['request'] in self.story.requests}

    def disputes(self):
        return [one for one in self.nodes['hub'].trac('disputes')['disputes']
                if self.short([(one['device'] or {}).get('value'), one['medium']])]


# --- after each step ---

def laws_of_workshop(world, shop, seen, open_question=None):
    unsure = exemptions.misrecorded(world)
    things = [thing for thing in world.devices() if thing.name not in unsure]
    here = [one for one in things if one.shop == shop and one.place in ('here', 'refused')]
    yield ('conservation: the stock lists what is here', set(seen['stock']) - unsure,
           {t.name for t in here})
    clean = {name for name, (_, data) in seen['stock'].items() if data in CLEAN} - unsure
    withheld = exemptions.may_be_withheld(world, open_question)
    yield ('safety: a device is called erased if and only if it is', clean,
           {t.name for t in here if not world.holds_data(t)} - (withheld - clean))
    yield ('safety: a device is called ready if and only if it is', seen['ready'] - unsure,
           {t.name for t in here if world.is_ready(t)} - (withheld - seen['ready']))
    yield ('safety: a loose disk with data is listed',
           {name for name, disk in world.disks.items() if disk.shop == shop and disk.data}
           - seen['disks'] - unsure, set())
    yield ('safety: a removed disk without a number is listed under its device',
           {t.name for t in things if world.kept_disks(t, shop)} - seen['disks'], set())
    yield ('safety: a departure with data raises an alarm',
           {t.name for t in things if world.must_have_alarm(t, shop)} - seen['alarms'], set())
    yield ('safety: no alarm is false',
           seen['alarms'] - unsure - withheld - {t.name for t in things if world.may_have_alarm(t)},
           set())
    if exemptions.has_comparable_numbers(world) and not open_question:
        yield from laws_of_figures(seen['figures'], world.figures(shop), FLOWS + FATES, shop)


def law_of_removed_disk(observer, world, step):
    """This law holds whether or not anybody has answered the questions of tracd."""
    thing, node = world.things.get(step.thing), observer.nodes[step.shop]
    if (not thing or thing.name in exemptions.misrecorded(world)
            or not world.has_data_on_removed_disk(thing)):
        return
    with open(node.work + '/devices', 'w') as out:
        print(observer.story.real(thing.name), file=out)
    proof = node.trac('proof', '--devices', out.name, '-o', node.work + '/proof')
    earlier = sum(world.certified(thing, cycle)[1] for cycle in thing.cycles[:-1])
    yield ("safety: no device is certified while a removed disk has the donor's data",
           max(proof.get('erased', 0), earlier), earlier)


def laws_of_figures(said, right, ids, where):
    for name in ids:
        if name not in exemptions.WITHOUT_TRUTH:
            yield f'counting: {name} at {where}', select(said, name), select(right, name)


def first_changed_month(world, step, steps):
    """A past month changes only through a correction, or a delivery error. If a hand-over is
    undone, a later delivery error cancels the one before it instead."""
    errors = [step]
    if any(one.act == 'edited' and 'sensitivity' in one.answers for one in steps
           if one is step or name_of(one) == step.answers.get('of')):
        return ''
    if 'of' in step.answers:
        step = next(one for one in steps if name_of(one) == step.answers['of'])
        errors = [step] + [one for one in steps[steps.index(step):]
                           if step.act in HAND_OVERS and one.thing == step.thing]
    if all(one.answers.get('reason') not in ('delivery_error', 'refunded') for one in errors):
        return month_of(step)
    earlier = [month_of(one.step) for cycle in world.things[step.thing].cycles
               for one in cycle.hand_overs if one.step.day <= step.day]
    return min([month_of(step)] + earlier[-2:])


def law_of_past(month, before, seen):
    then, now = ({key: number for key, number in said['figures'].items()
                  if key[0] in FLOWS and key[1] < month} for said in (before, seen))
    yield 'past: earlier months keep their numbers', now, then


def read_counts(page):
    """The page of a single device has steps in place of numbers."""
    steps = dict.fromkeys(re.findall(r'data-step="(\w+)"', page), 1)
    counts = re.findall(r'data-count="(\w+)">(\d+)', page)
    return Counter(steps | {key: int(n) for key, n in counts})


def laws_of_receipt(observer, step):
    """The first arrival gets a receipt, which also has the other devices of its donor's list."""
    alpha = observer.nodes['alpha']
    if not observer.receipt and step.act == 'received' and step.shop == 'alpha':
        observer.receipt = alpha.trac('receipt', '-o', alpha.work + '/receipt.pdf', '--donor',
                                      observer.story.real(THINGS[step.thing][0]), may_fail=True)
    receipt = observer.receipt
    if not receipt:
        return
    observer.network.settle()
    with WITHOUT_PROXY.open(receipt['link'], timeout=TIMEOUT_S) as response:
        markup = response.read().decode()
    page, app = read_counts(markup), read_counts(alpha.page('/receipt/' + receipt['receipt']))
    lines = receipt['arrived'] + receipt['disks'] + receipt['missing']
    yield ('conservation: each line of the receipt is on its page',
           sum(page[key] for key in ('arrived', 'disks', 'never_arrived', 'withdrawn')), lines)
    yield "agreement: the gift's page and the application", {key: page[key] for key in app}, app
    yield ("safety: the gift's page names no device or donor",
           [name for name in [*THINGS, *DONOR_TYPES] if observer.story.real(name) in markup], [])
    if page['withdrawn'] == lines:
        return
    proof = alpha.trac('proof', '--receipt', receipt['receipt'], '-o', alpha.work + '/proof')
    for key in GIFT_PAGE if proof else ():
        yield (f"agreement: {key} on the gift's page and on the certificate", page[key],
               len(proof[key]) if isinstance(proof[key], list) else proof[key])


# --- after each month, when the nodes have the same events ---

def laws_of_certificate(observer, world, donor, proof):
    gifts = [(thing, cycle) for thing, cycle in world.cycles() if cycle.donor == donor]
    yield 'conservation: the certificate counts the arrivals', proof['arrived'], len(gifts)
    announced = world.announced(donor)
    missing = {thing.name for thing in announced if not thing.cycles}
    yield ('conservation: announced = arrived + not arrived',
           (proof['announced'], observer.short(proof['never_arrived']),
            proof['never_arrived_unnamed']), (len(announced), missing, 0))
    bounds = [world.certified(*gift) for gift in gifts]
    yield ('safety: the certificate calls erased only what is, to the required level',
           proof['erased'], min(proof['erased'], sum(may for _, may in bounds)))
    yield ('past: an erased device stays erased on the certificate',
           proof['erased'], max(proof['erased'], sum(must for must, _ in bounds)))
    yield ('counting: reused or ready, on the certificate', proof['used'],
           sum(world.is_reused(*gift) for gift in gifts))
    named = observer.short(name for names in proof.values() if isinstance(names, list)
                           for name in names)
    yield ('safety: the certificate names each departure with data',
           {t.name for t, cycle in gifts if len(t.cycles) == 1 and not exemptions.is_back_unused(t)
            and any(cycle in world.disks[disk].data for disk in t.leaks
                    if not world.disks[disk].is_overlooked())} - named, set())
    yield ('safety: a loose disk with data is not certified',
           bool(proof['disks_erased'] and world.things[LOOSE].cycle in world.disks[LOOSE].data),
           False)
    yield ('agreement: only a device that left with data is said to have',
           observer.short(proof['left_with_data'])
           - {t.name for t in world.devices() if t.has_left_unwiped}, set())
    page = text(observer.nodes['alpha'].page(f'/donors/{observer.story.real(donor)}?year={YEAR}'))
    disks = {'arrived': proof['disks'], 'with_disk': proof['disks'],
             'erased': proof['disks_erased']}
    for name, pattern in DONOR_PAGE.items():
        yield (f"agreement: {name} on the donor's page and on the certificate",
               int((re.findall(pattern, page) or [0])[0]), proof[name] + disks.get(name, 0))


def law_of_lot(observer, world, donor):
    proof, announced = observer.certificate(donor, '--lot', LOT), world.announced(donor)
    least, most = world.arrived_in_lot(donor)
    most += observer.story.restored_stays
    yield ("conservation: a lot has only its donor's devices",
           (proof.get('announced'), proof.get('arrived')),
           (len(announced), max(least, min(most, proof.get('arrived') or 0))))


def laws_of_document(observer, proof):
    pdf = subprocess.check_output(['pdftotext', '-layout', '-l', '1', proof['document'], '-'],
                                  text=True)
    headline = [int(n) for n in re.search(r'^ *\d+( +\d+){2,3} *$', pdf, re.M)[0].split()][-3:]
    yield 'agreement: the headline', headline, [proof['arrived'], proof['erased'], proof['used']]
    came = re.search(r'(\d+) of (\d+) announced', pdf)
    if came:
        yield ('conservation: announced = arrived + not arrived, in the headline',
               [int(came[1]) + len(proof['never_arrived']), int(came[2]),
                int(came[1]) <= proof['arrived']], [proof['announced']] * 2 + [True])
    outcomes = (re.findall(r'What became of.*?\n(.*?)\n\n\n', pdf, re.S) or [''])[0]
    yield ('conservation: the outcomes on the certificate add up',
           sum(int(n) for n in re.findall(r'^\S.*?  +(\d+)\b', outcomes, re.M)), proof['arrived'])
    verified = observer.nodes['hub'].trac('verify', proof['document'])
    yield ('agreement: trac verify', (verified.get('devices'), verified.get('pages')),
           (proof['arrived'], 'same'))
    yield ('agreement: /verify', observer.network.verify(proof['document']).get('devices'),
           proof['arrived'])


def law_of_sales(observer, shop):
    """Each check takes another period. The report omits market sales, and those to partners."""
    first, last = PERIODS[(len(observer.story.taken) + SHOPS.index(shop)) % len(PERIODS)]
    node, period = observer.nodes[shop], ['--from', f'{YEAR}-{first}', '--to', f'{YEAR}-{last}']
    report = {row['id']: row['period']['value'] or 0
              for row in node.trac('report', *period)['figures']}
    right = int(report.get('sold', 0)), round(100 * float(report.get('sales', 0)))
    listed = node.trac('stock', '--way', 'sold', *period)
    totals, prices = listed['totals'], {'reported': [], 'other': []}
    for one in listed['devices']:
        prices.setdefault(one.get('sale'), []).append(one['price_cents'] or 0)
    yield ('agreement: the sales of the list and of the report',
           (totals['sold'] - len(prices['other']), totals['price_cents'] - sum(prices['other'])),
           right)
    yield ('agreement: the rows and the totals that the list marks as reported',
           [(len(prices['reported']), sum(prices['reported'])),
            (totals['reported'], totals['reported_cents'])], [right] * 2)


def law_of_departures(observer, world, shop):
    said = [(name, one['since'][:10], one['way'], one['price_cents'] or 0,
             (one['came_back'] or '')[:10])
            for one in observer.listed(shop, 'left')['devices']
            for name in observer.short([one['device']])]
    right = []
    for name, one in world.departures(shop):
        way = WAYS.get(one.terms.get('mode', one.step.act), 'other')
        way = 'other' if one.step.act == 'replacement' and way != 'lent' else way
        price = cents(one.terms.get('price_cents')) * (way == 'sold')
        right.append((name, one.step.day, way, price, one.back or ''))
    yield 'past: the list has each departure, and its return', sorted(said), sorted(right)


def read_stages(node):
    return {step: int(number) for step, number in re.findall(
        r'<li><a href="/devices\?step=(\w+)"[^>]*>[^<]*<strong>(\d+)<', node.page('/'))}


def read_table(rows):
    return {row['id']: row['period']['value'] for row in rows}


def laws_of_stages(observer, shop):
    """Each list equals the truth of its stories, so these numbers must equal the lists."""
    node, hub = observer.nodes[shop], observer.nodes['hub']
    home = read_stages(node)
    listed = {step: observer.listed(shop, step)['found'] for step in STAGES}
    if not home:  # A new workshop has no stages yet.
        home = dict.fromkeys([*STAGES, 'expected', 'left'], 0)
    yield ('same number: the stages, on the home page and in the lists',
           {step: home.get(step) for step in STAGES}, listed)
    for where in node, hub:
        rows = where.trac('indicators', 'I28', '--member', shop)['figures']
        yield (f'same number: ready at {shop}, in the list and in I28 at {where.name}',
               rows[0]['numerator'], listed['ready'])
    month = time.strftime('%Y-%m')
    yield ('same number: handed over this month, on the home page and in I03t', home.get('left'),
           read_own_figures(observer.network, shop)['I03t', month])
    shipped = [one for one in hub.trac('overdue')['limbo']
               if one['to'] == shop and not one['refused']]
    if shop == 'beta':  # Donors announce their devices to alpha.
        yield 'same number: awaited, and the shipments', home.get('expected'), len(shipped)


def laws_of_report(observer, shop):
    """Each check takes another period."""
    node, hub = observer.nodes[shop], observer.nodes['hub']
    first, last = (f'{YEAR}-{month}' for month in PERIODS[
        (len(observer.story.taken) + SHOPS.index(shop)) % len(PERIODS)])
    report = node.trac('report', '--from', first, '--to', last)
    figures, stock = read_table(report['figures']), read_table(report['stock'])
    moved = {way: sum(int(number) for name, number in stock.items() if name.startswith(way))
             for way in ('in_', 'out_')}
    yield ('conservation: the report balances',
           int(stock.get('start', 0)) + moved['in_'] - moved['out_'], int(stock.get('end', 0)))
    yield ('same number: collected, in the figures and in the stock of the report',
           int(stock.get('in_collected', 0)), int(figures['collected'] or 0))
    page = node.page(f'/report?period={first}/{last}')
    tiles = dict(re.findall(r'data-figure="(\w+)">[^<]*<strong>(?:≥.)?(\d+)', page))
    yield ('same number: the figures of the report, on its page and in the command',
           {name: tiles.get(name) for name in REPORTED}, {name: figures[name] for name in REPORTED})
    table = ''.join(re.findall('<table id="stock">.*?</table>', page, re.S))
    cells = [int(sign.replace('−', '-') + number) for sign, number in re.findall(
        r'<th scope="row"><span>([+−]?)[^<]*</span></th><td[^>]*><span>(\d+)', table)] or [0]
    yield ('conservation: the page of the report balances', [sum(cells[:-1]), cells[-1]],
           [int(stock.get('end', 0))] * 2)
    remote = hub.trac('report', '--from', first, '--to', last, '--member', shop)
    public = ['collected', 'refurbished', 'given', 'reuse_rate', 'recycled', 'recycled_weight']
    known = {row['id']: row['period']['value'] for row in remote['figures'] + remote['stock']
             if row['id'] in [*public, *stock] and row['period']['value'] is not None}
    yield ('same number: the report, at the hub and at the workshop', known,
           {name: (figures | stock)[name] for name in known})
    until_now = node.trac('report', '--from', last, '--to', f'{YEAR + 1}-12')
    yield ('same number: the final stock of the report, and the devices that are here',
           int(read_table(until_now['stock']).get('end', 0)),
           node.trac('stock', '--limit', '1000')['found'])


def law_of_ways(observer, world, shop):
    rows = observer.read_departures(shop) - observer.departed_before[shop]
    left = Counter(one.step.act for _, one in world.departures(shop))
    yield ('counting: the departures in the stock of the report',
           [rows['recycling'], rows['parts']], [left['recycled'], left['dismantled']])


def laws_of_outputs(observer, world, own):
    alpha, hub = observer.nodes['alpha'], observer.nodes['hub']
    public = [name for name in FLOWS + FATES if name not in exemptions.OF_HOUSEHOLDS]
    for shop in SHOPS:
        yield from laws_of_figures(read_figures(hub, '--member', shop, ids=public), own[shop],
                                   public, 'the hub')
    report = alpha.trac('report', '--from', f'{YEAR}-01', '--to', f'{YEAR + 1}-12')
    values = {row['id']: float(row['period']['value'] or 0) for row in report['figures']}
    yield ('agreement: trac indicators and the API', +read_figures(alpha, '--member', 'alpha'),
           own['alpha'])
    for name, indicator in REPORTED.items():
        yield f'agreement: the report and {indicator}', values[name], total(own['alpha'], indicator)
    yield ('agreement: requests met, on their page and in I03n',
           read_requests_met(alpha) - observer.met_before,
           total(own['alpha'], 'I03n') - total(observer.before['alpha'], 'I03n'))
    agreed = observer.read_agreed() - observer.agreed_before
    least, most = world.arrived_under_agreement('town')
    yield ('agreement: an arrival has the agreement of its announcement', agreed,
           min(max(agreed, least), most))
    yield 'no dead end: each dispute has ended', observer.disputes(), []


def laws_of_network(observer, world):
    observer.network.settle()
    own, documents = {}, {'requests': observer.requests()}
    for shop in SHOPS:
        seen = observer.workshop(shop)
        own[shop] = observer.before[shop] + seen['figures']
        yield from laws_of_workshop(world, shop, seen)
        yield from law_of_sales(observer, shop)
        yield from law_of_departures(observer, world, shop)
        yield from laws_of_stages(observer, shop)
        yield from laws_of_report(observer, shop)
        yield from law_of_ways(observer, world, shop)
    yield from laws_of_outputs(observer, world, own)
    for donor in DONOR_TYPES:
        proof = observer.certificate(donor, '--year', str(YEAR))
        documents[donor] = {key: value for key, value in proof.items() if key not in VOLATILE}
        yield from laws_of_certificate(observer, world, donor, proof) if proof else ()
        if proof and documents[donor] != observer.last_documents.get(donor):
            yield from laws_of_document(observer, proof)
            yield from law_of_lot(observer, world, donor)
    observer.last_documents = documents
    yield ('past: an undo restores the certificates and the requests', documents,
           observer.documents.setdefault(repr(observer.story.steps()), documents))


# --- after all walks of a network ---

def laws_of_households(network, worlds):
    """The workshops send their totals, and the hub then has the sum of all truths of each year."""
    network.settle()
    network.report_households()
    ids = exemptions.OF_HOUSEHOLDS
    for shop in SHOPS:
        said = read_figures(network.nodes['hub'], '--member', shop, ids=ids, by='year')
        # The sales of people.py are dated today and have no truth. The next law covers them.
        walked = {key: number for key, number in said.items()
                  if key != ('I25', time.strftime('%Y'))}
        truth = Counter()
        for world in worlds:
            for (name, month), number in world.figures(shop).items():
                truth[name, month[:4]] += number
        yield from laws_of_figures(walked, truth, ids, 'the hub')
        own = read_figures(network.nodes[shop], '--member', shop, ids=ids, by='year')
        yield ('agreement: the households at the hub and at the workshop', select(said, *ids),
               select(own, *ids))
    yield 'no dead end: every page and command works', network.errors, []


# --- while another workshop has mistyped a number ---

def laws_of_stranger(observer, world, step):
    """The other workshop records a wipe of this device, and then follows the advice to undo it."""
    story, thing = observer.story, world.things[step.thing]
    observer.network.settle()
    before = observer.workshop(thing.shop)
    stranger = story.go_to(other_shop(thing.shop))
    disk = [f'medium.serial={story.real(name)}' for name in sorted(thing.inside) if '?' not in name]
    kind = 'imei' if thing.name in PHONES else 'serial'
    stranger.insist('record', 'data_erased', f'{kind}={story.real(thing.name)}', *disk[:1],
                    'medium.type=' + disk_type(min(thing.inside, default='')),
                    'level=clear', 'technique=overwrite', 'tool=nwipe',
                    'verification=full', 'verification_result=success', 'result=success',
                    f'date={step.day}T23:00')
    observer.network.settle()
    yield "safety: no member improves another's record", observer.workshop(thing.shop), before
    told = [one for one in observer.nodes[thing.shop].trac('disputes')['disputes']
            if observer.short([(one['device'] or {}).get('value')])]
    yield 'no dead end: the keeper is told of an event that does not count', len(told), 1
    for one in told:
        stranger.send('/undo', {'entries': one['reference'], 'back': '/', 'sure': '1'})
    observer.network.settle()
    yield 'no dead end: an undo ends the dispute', observer.disputes(), []
