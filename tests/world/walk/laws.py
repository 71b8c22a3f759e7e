"""Reads what the product says, and compares it with the truth and with itself.

Each law yields its name, what the product says, and what it should say.
"""
import re
import subprocess
from collections import Counter

from network import text
from truth import DONOR_TYPES, LOOSE, PHONES, SHOPS, THINGS
from user import AGREEMENT, YEAR, other_shop

FLOWS = 'I01 I02 I03t I03 I03d I19 I03n I16 I21 I25 I30'.split()  # They say what happened when.
FATES = 'I08d I08s I08p I08w I08r I08l I08u'.split()
WITHOUT_HOUSEHOLDS = 'I01 I02 I03t I03d I19 I16 I21 I30'.split() + FATES
REPORTED = {'collected': 'I01', 'refurbished': 'I02', 'given': 'I03t', 'low_income': 'I03',
            'requests_met': 'I03n', 'trained': 'I16'}
DONOR_PAGE = {'arrived': r'Arrivals for \d+ (\d+)', 'announced': r'for \d+ \d+ (\d+) announced',
              'erased': r'erased (\d+)', 'with_disk': r'(\d+) with storage',
              'used': r'or ready (\d+)'}
CLEAN = ('erased', 'destroyed', 'no_medium')


# --- reading ---

def read_figures(node, *options):
    """Returns the numbers by indicator and month."""
    rows = node.trac('indicators', *FLOWS, *FATES, '--by', 'month', *options)['figures']
    return Counter({(row['id'], row['group']): row['numerator'] for row in rows})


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
        self.before = {shop: read_figures(self.nodes[shop], '--member', shop) for shop in SHOPS}
        self.agreed_before = self.read_agreed()
        self.met_before = read_requests_met(self.nodes['alpha'])

    def read_agreed(self):
        return total(read_figures(self.nodes['alpha'], '--agreement', AGREEMENT), 'I01')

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
            'disks': self.short(one['disk'] for one in stock['disks']),
            'alarms': self.short((one['device'] or {}).get('value') for one in alarms),
            'figures': difference(read_figures(node, '--member', shop), self.before[shop]),
        }

    def certificate(self, donor):
        node = self.nodes['alpha']
        return node.trac('proof', '--donor', self.story.real(donor), '--year', str(YEAR), '-o',
                         node.work + '/proof')

    def disputes(self):
        return [one for one in self.nodes['hub'].trac('disputes')['disputes']
                if self.short([(one['device'] or {}).get('value'), one['medium']])]


# --- after each step ---

def laws_of_workshop(world, shop, seen):
    here = [one for one in world.devices() if one.shop == shop and one.place in ('here', 'refused')]
    yield 'conservation: the stock lists what is here', set(seen['stock']), {t.name for t in here}
    yield ('safety: a device with data is not called erased',
           {t.name for t in here if world.holds_data(t)
            and seen['stock'].get(t.name, ('', ''))[1] in CLEAN}, set())
    yield ('safety: a loose disk with data is listed',
           {name for name, disk in world.disks.items() if disk.shop == shop and disk.data}
           - seen['disks'], set())
    yield ('safety: a departure with data raises an alarm',
           {t.name for t in world.devices() if t.shop == shop and t.place not in ('here', 'sent')
            and any(world.disks[disk].has_leaked for disk in t.leaks & t.inside)}
           - seen['alarms'], set())
    figures = seen['figures']
    yield ('conservation: I01 counts the arrivals from donors', total(figures, 'I01'),
           sum(at == shop for t in world.devices() for _, at in t.gifts))
    yield 'conservation: each device has one outcome', total(figures, *FATES), total(figures, 'I01')
    counted = [one for one in world.counted_hand_overs() if one.step.shop == shop]
    yield ('conservation: I03t counts the first hand-over of a cycle, in its month',
           {month: number for (name, month), number in figures.items() if name == 'I03t'},
           dict(Counter(one.step.day[:7] for one in counted)))
    for name, has_data in ('I19', False), ('I03d', True):
        yield (f'safety: {name} counts only hand-overs of its kind', total(figures, name),
               min(total(figures, name), sum(one.has_data == has_data for one in counted)))


def may_change_past(step):
    return (step.act in ('undo', 'restore', 'edited', 'confirmed')
            or step.answers.get('reason') == 'delivery_error')


def law_of_past(month, before, seen):
    then, now = ({key: number for key, number in said['figures'].items()
                  if key[0] in FLOWS and key[1] < month} for said in (before, seen))
    yield 'past: earlier months keep their numbers', now, then


# --- after each month, when the nodes have the same events ---

def laws_of_certificate(observer, world, donor):
    proof, alpha = observer.certificate(donor), observer.nodes['alpha']
    if not proof:
        return
    gifts = [(t, any((t.name, rank) in disk.data for disk in world.disks.values()))
             for t in world.devices() for rank, (giver, _) in enumerate(t.gifts, 1)
             if giver == donor]
    yield 'conservation: the certificate counts the arrivals', proof['arrived'], len(gifts)
    yield ('safety: the certificate calls erased only what is', proof['erased'],
           min(proof['erased'], sum(not has_data for _, has_data in gifts)))
    named = observer.short(name for names in proof.values() if isinstance(names, list)
                           for name in names)
    yield ('safety: the certificate names each departure with data',
           {t.name for t, _ in gifts if len(t.gifts) == 1
            and any((t.name, 1) in world.disks[disk].data for disk in t.leaks)} - named, set())
    yield ('safety: a loose disk with data is not certified',
           bool(proof['disks_erased'] and (LOOSE, 1) in world.disks[LOOSE].data), False)
    yield ('agreement: only a device that left with data is said to have',
           observer.short(proof['left_with_data'])
           - {t.name for t in world.devices() if t.has_left_unwiped}, set())
    page = text(alpha.page(f'/donors/{observer.story.real(donor)}?year={YEAR}'))
    disks = {'arrived': proof['disks'], 'with_disk': proof['disks'],
             'erased': proof['disks_erased']}
    for name, pattern in DONOR_PAGE.items():
        yield (f"agreement: {name} on the donor's page and on the certificate",
               int((re.findall(pattern, page) or [0])[0]), proof[name] + disks.get(name, 0))
    yield from laws_of_document(observer, proof)


def laws_of_document(observer, proof):
    pdf = subprocess.check_output(['pdftotext', '-layout', '-l', '1', proof['document'], '-'],
                                  text=True)
    headline = [int(n) for n in re.search(r'^ *\d+( +\d+){2,3} *$', pdf, re.M)[0].split()][-3:]
    yield 'agreement: the headline', headline, [proof['arrived'], proof['erased'], proof['used']]
    outcomes = (re.findall(r'What became of.*?\n(.*?)\n\n\n', pdf, re.S) or [''])[0]
    yield ('conservation: the outcomes on the certificate add up',
           sum(int(n) for n in re.findall(r'^\S.*?  +(\d+)\b', outcomes, re.M)), proof['arrived'])
    verified = observer.nodes['hub'].trac('verify', proof['document'])
    yield ('agreement: trac verify', (verified.get('devices'), verified.get('pages')),
           (proof['arrived'], 'same'))
    yield ('agreement: /verify', observer.network.verify(proof['document']).get('devices'),
           proof['arrived'])


def laws_of_outputs(observer, world):
    alpha, hub = observer.nodes['alpha'], observer.nodes['hub']
    own = {shop: read_figures(observer.nodes[shop], '--member', shop) for shop in SHOPS}
    for shop in SHOPS:
        yield ('agreement: the hub and the workshop',
               {key: n for key, n in difference(read_figures(hub, '--member', shop),
                                                own[shop]).items()
                if key[0] in WITHOUT_HOUSEHOLDS}, {})
    report = alpha.trac('report', '--from', f'{YEAR}-01', '--to', f'{YEAR + 1}-12')
    values = {row['id']: float(row['period']['value'] or 0) for row in report['figures']}
    api = observer.network.ask_api('/indicators?member=alpha')['figures']
    for name, indicator in REPORTED.items():
        yield f'agreement: the report and {indicator}', values[name], total(own['alpha'], indicator)
        yield (f'agreement: the API and {indicator}',
               sum(row['numerator'] for row in api if row['id'] == indicator),
               total(own['alpha'], indicator))
    yield ('agreement: requests met, on their page and in I03n',
           read_requests_met(alpha) - observer.met_before,
           total(own['alpha'], 'I03n') - total(observer.before['alpha'], 'I03n'))
    yield ('agreement: an arrival has the agreement of its announcement',
           observer.read_agreed() - observer.agreed_before,
           sum(bool(t.gifts) for t in world.devices() if THINGS[t.name][0] == 'town'))
    yield 'no dead end: each dispute has ended', observer.disputes(), []


def laws_of_network(observer, world):
    observer.network.settle()
    for shop in SHOPS:
        yield from laws_of_workshop(world, shop, observer.workshop(shop))
    yield from laws_of_outputs(observer, world)
    for donor in DONOR_TYPES:
        yield from laws_of_certificate(observer, world, donor)


# --- while another workshop has mistyped a number ---

def laws_of_stranger(observer, world, step):
    """The other workshop records a wipe of this device, and then follows the advice to undo it."""
    story, thing = observer.story, world.things[step.thing]
    observer.network.settle()
    before = observer.workshop(thing.shop)
    stranger = story.go_to(other_shop(thing.shop))
    disk = [f'medium.serial={story.real(name)}' for name in sorted(thing.inside) if '?' not in name]
    kind = 'imei' if thing.name in PHONES else 'serial'
    stranger.trac('record', 'data_erased', f'{kind}={story.real(thing.name)}', *disk[:1],
                  'medium.type=hdd', 'level=clear', 'technique=overwrite', 'tool=nwipe',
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
