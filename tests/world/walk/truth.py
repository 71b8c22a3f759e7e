"""Says what is true after a list of steps, and what the manual then requires of the product.

Steps use short names: laptops A to D, phones P to R, the loose disk L, and disks such as A1. The
disk of laptop B has no readable serial number. Laptop C has two disks. Each phone has an IMEI and
one built-in storage. P and Q have the same serial number, and R has none.

The rules are those of doc/erasure.md, doc/indicators.md, and their pages in doc/spec.
"""
import datetime
from collections import Counter, namedtuple

import exemptions as why

SHOPS = ('alpha', 'beta')
LOOSE = 'L'
# Each thing has a first donor and disks.
THINGS = {'A': ('town', ['A1']), 'B': ('town', ['B?']), 'C': ('firm', ['C1', 'C2']),
          'D': ('firm', ['D1']), 'P': ('town', ['P?']), 'Q': ('town', ['Q?']),
          'R': ('firm', ['R?']), LOOSE: ('firm', [LOOSE])}
LAPTOPS, PHONES = 'ABCD', 'PQR'
UNUSED = 'Z'  # No device has this number.
# The devices that the donors have announced, with the sensitivity of their data.
ANNOUNCED = {'A': 'personal_data', 'B': '', 'C': 'personal_data', 'P': 'personal_data', 'Q': ''}
MAKER = 'HP'
DONOR_TYPES = {'town': 'local_authority', 'firm': 'company'}
HAND_OVERS = {'sold', 'given', 'lent', 'sold_dear', 'rented', 'passed_on', 'replacement'}
ON_DISKS = {'wiped', 'disk_destroyed', 'disk_removed'}
MOVES_DISK = {'disk_removed', 'disk_changed', 'upgraded'}
DEPARTURES = HAND_OVERS | {'sent', 'recycled', 'dismantled', 'lost', 'refused', 'handed_back'}
USERS = {'final_user', 'public_body'}
AWAY = USERS | {'intermediary'}
SENSITIVITIES = ('', 'standard', 'personal_data', 'restricted', 'classified')
CLEAR, VERIFIED, PURGE, DESTROY = range(4)
PURGES = {'block_erase', 'crypto_erase', 'ata_secure_erase', 'nvme_format'}
OWN_FILES = {'user', 'failed'}  # They may stay on a device during a repair.
REPLACED_FUNCTION = {'ram': 'memory', 'disk': 'storage', 'battery_pack': 'battery'}
FATES = {'refused': 'I08r', 'given_back': 'I08r', 'recycled': 'I08w', 'dismantled': 'I08p',
         'lost': 'I08l'} | dict.fromkeys(AWAY, 'I08d')  # or 'I08u'

# `answers` has the fields of the form, and these others:
#   typo    the laptop whose number is typed instead    with   the laptop that replaces this one
#   also    a second laptop in the tray                 at     the loose disk that is worked on
#   log     the outcome of each disk in a wipe log      of     the step to undo or to restore
# mistakes.py explains the steps that make and correct mistakes, and disks.py the work on disks.
Step = namedtuple('Step', 'day shop thing act answers')


def month_of(step):
    return step.day[:7]


def cents(euros):
    return int(euros or 0) * 100


def disk_type(name):
    if '?' in name:
        return 'emmc' if name[0] in PHONES else 'other'
    return 'ssd' if name == 'A1' else 'hdd'


def recipient_of(terms):
    is_public = terms.get('public') == 'public_body'
    return 'public_body' if is_public else terms.get('recipient_type', 'final_user')


def is_loan(terms):
    return terms.get('mode') in ('loan', 'rental')


def unless(condition, objection):
    return None if condition else objection


class Disk:
    def __init__(self, name):
        self.is_flash = disk_type(name) in ('ssd', 'emmc')
        # It holds the files of a Cycle's donor, of 'user' or 'anyone', or its wipe has 'failed'.
        self.data = set()
        self.needs_purge = disk_type(name) != 'hdd'  # for personal data
        self.wipes = []  # The strength that it had reached after each successful wipe.
        self.strength = None  # Its wipes add up, until it fails or is used again.
        self.has_purge = False  # One of those was a purge, verified or not.
        self.demands = set()  # It must still meet the level of these cycles.
        self.is_known = False  # An event has named it.
        self.is_numberless = '?' in name  # Its number cannot be read, or was not at its removal.
        self.companions = []  # The donor has given these disks in the same device.
        self.is_removed = self.is_with_donor = False
        self.shop = None  # This workshop has it on a shelf, under its own number.
        self.kept_at = None  # This workshop has it on a shelf, under the number of its device.
        self.leaked_by = set()  # It has left these workshops with the data that it still holds.

    has_ended_alarm = False

    def is_overlooked(self):
        """The records show the other disk of its device, so nothing suggests that it exists."""
        return not self.is_known and any(one.is_known for one in self.companions)

    def fill(self, data):
        self.demands = self.demands if self.data else set()
        self.data.add(data)
        self.strength, self.has_purge = None, False

    def erase(self, result, strength, technique=None):
        """A verified wipe also verifies an earlier purge. Too weak a wipe leaves the data."""
        self.is_known = True
        if result != 'success':
            self.data.add('failed')
            self.strength, self.has_purge = None, False
            return
        if self.has_purge and strength == VERIFIED:
            strength = PURGE
        self.has_purge |= technique in PURGES
        is_new = self.strength == DESTROY
        self.strength = strength if is_new else max(strength, self.strength or CLEAR)
        self.wipes.append(self.strength)
        if all(self.strength >= self.required(one.sensitivity) for one in self.demands):
            self.data, self.leaked_by = set(), set()
        else:
            self.data = self.data - {'failed'} or set(self.demands)

    def required(self, sensitivity):
        if sensitivity == 'personal_data':
            return PURGE if self.needs_purge else VERIFIED
        return DESTROY if sensitivity in ('restricted', 'classified') else CLEAR

    def meets(self, sensitivity):
        return not self.data and self.wipes[-1] >= self.required(sensitivity)


class HandOver:
    def __init__(self, step, terms, is_declared, has_data):
        self.step, self.terms = step, terms
        self.is_declared, self.has_data = is_declared, has_data
        self.recipient = recipient_of(terms)
        self.is_passed_on = self.is_cancelled = self.is_exchanged = False
        self.wipes = {}  # The strength of the last wipe, for each disk that was erased.

    def may_be_fne(self, shop):
        """A workshop knows neither the households nor the prices of the other one."""
        return self.is_declared and (
            self.step.shop != shop or self.terms.get('mode') != 'market_sale'
            and self.terms.get('public') in ('low_income', 'precarious'))

    def is_solidarity_sale(self):
        return self.terms.get('mode') == 'solidarity_sale'


class Departure:
    def __init__(self, step, terms, hand_over):
        self.step, self.terms, self.hand_over = step, terms, hand_over
        self.back = None  # The day on which the device came back to that workshop.
        self.is_over = False  # The device was handed over again since then.


class Cycle:
    """One passage of a device through the network, from one donation."""

    def __init__(self, arrival, donor, sensitivity):
        self.arrival, self.donor, self.sensitivity = arrival, donor, sensitivity
        self.disks = {}  # Each disk with the donor's data, and the number of its earlier wipes.
        self.seen_early = []  # A report has shown these disks before their fitting was typed.
        self.hand_overs = []
        self.declaration = None  # The step of the declaration that holds.
        self.weak_declaration = None  # It holds once a wipe that was too weak is made good.
        self.returned_with = None  # The declaration that held at the last return.
        self.counted = None  # The step of the first declaration that lasted.
        self.needs_declaration = True
        self.defects, self.locks = set(), set()
        self.end = None  # The device's place when its next cycle began.
        self.was_lost = self.was_lost_below_level = False
        self.waste = None  # The step that recycled the device.

    def count_declaration(self):
        self.counted = self.counted or self.declaration

    def first_hand_overs(self, is_of_kind=lambda one: True, with_replacements=False):
        """A cycle counts its first hand-over of each kind to a user. A replacement takes over that
        count, so the replaced device can count again."""
        is_counted = False
        for one in self.hand_overs:
            if one.is_cancelled or one.recipient != 'final_user':
                continue
            if is_of_kind(one) and not is_counted and (with_replacements
                                                       or one.step.act != 'replacement'):
                yield one
            is_counted = (is_counted or is_of_kind(one)) and not one.is_exchanged


class Thing:
    def __init__(self, name):
        self.name = self.number = name  # It is recorded under `number` and `maker`.
        self.maker = MAKER
        self.has_travelled = False  # It was shipped under a wrong number or maker.
        self.read_at = set()  # These workshops have typed the right number on its arrival.
        self.is_corrected_late = False  # That, a report or a twin complicates the correction.
        self.taken_for = name  # It first arrived under the number of this awaited device.
        # This is 'awaited', 'here', 'sent', or in FATES. A 'refused' device is still kept.
        self.place = 'awaited'
        self.shop = 'alpha'  # This workshop has it, had it last, or awaits its shipment.
        self.inside = set(THINGS[name][1])
        self.removed = set()  # These disks were recorded as removed from it.
        self.cycles, self.departures = [], []
        self.owner = None  # It is in AWAY while the device is a recipient's, also in a repair.
        self.sent_on = self.lost_at = None
        self.is_expected = name in ANNOUNCED
        self.is_lent = self.has_left_unwiped = False
        self.has_left_unseen = False  # It left with no known disk, and was not erased since.
        self.leaks = set()  # These disks had data when they left with it.

    @property
    def cycle(self):
        return self.cycles[-1]

    def is_mistyped(self):
        return (self.number, self.maker) != (self.name, MAKER)

    def was_used(self):
        """Returns True if the device has been outside the network since its first arrival."""
        return any(one.step.act != 'sent' and not is_from_workshop(one.step)
                   for one in self.departures) or len(self.cycles) > 1

    def is_in_repair(self):
        return self.place == 'here' and self.owner

    def come_to(self, step):
        self.place, self.shop = 'here', step.shop
        for one in self.departures:
            one.back = one.back or (step.day if one.step.shop == step.shop else None)

    def number_at(self, shop):
        return self.name if shop in self.read_at else self.number

    def maker_at(self, shop):
        return MAKER if shop in self.read_at and self.number != self.name else self.maker

    def place_in(self, cycle):
        return cycle.end or self.place


class World:
    def __init__(self, steps):
        """An edited sensitivity applies to its whole cycle, so the steps may be taken twice."""
        steps, self.sensitivities = list(steps), {}
        self.take(steps)
        if any(step.act == 'edited' and 'sensitivity' in step.answers for step in steps):
            self.sensitivities = {(thing.name, rank): cycle.sensitivity
                                  for thing in self.things.values()
                                  for rank, cycle in enumerate(thing.cycles)}
            self.take(steps)

    def take(self, steps):
        self.things = {name: Thing(name) for name in THINGS}
        self.disks = {disk: Disk(disk) for _, disks in THINGS.values() for disk in disks}
        for _, names in THINGS.values():
            for name in names:
                self.disks[name].companions = [self.disks[one] for one in names if one != name]
        self.unanswered = {}  # The removal that does not state its disk yet, by device.
        self.unconfirmed = []  # Each is a forgotten shipment: the sender and what it has sent.
        self.mistakes = {}  # The step 'mistake' that is not corrected yet, by device.
        self.sums = Counter()  # The indicators that count events, by workshop, id and month.
        self.is_possible = True
        for step in steps:
            self.is_possible = self.is_possible and not self.objection(step)
            if self.is_possible:
                self.apply(step)
            for thing in self.devices():
                thing.has_left_unseen = thing.has_left_unseen and self.holds_data(thing)

    def devices(self):
        return [self.things[name] for name in LAPTOPS + PHONES]

    def cycles(self):
        return [(thing, cycle) for thing in self.devices() for cycle in thing.cycles]

    def disks_in(self, thing):
        """Omits an overlooked disk, because every claim is about the recorded disks only."""
        return [self.disks[name] for name in thing.inside if not self.disks[name].is_overlooked()]

    def inside_after(self, step):
        fitted = {step.answers['medium.serial']} if step.act != 'disk_removed' else set()
        return self.things[step.thing].inside - {removed_by(step)} | fitted

    def kept_disks(self, thing, shop):
        """Returns the removed disks without a number that still need a wipe."""
        return sorted(name for name in thing.removed
                      if self.disks[name].kept_at == shop and self.disks[name].data)

    def holds_data(self, thing):
        return any(disk.data for disk in self.disks_in(thing))

    def mistyped(self):
        return [thing for thing in self.devices() if thing.is_mistyped()]

    def has_twin(self, thing):
        return any(one.cycles and one.number == thing.number
                   for one in self.devices() if one != thing)

    def mistaken(self):
        return {*self.mistakes, *(one.answers.get('with') for one in self.mistakes.values())}

    def is_mistaken(self, step):
        return bool({*names_of(step), step.answers.get('with', step.thing)} & self.mistaken())

    def is_unconfirmed(self, thing):
        return any(name == thing.name for _, name in self.unconfirmed)

    def announced(self, donor):
        return [self.things[name] for name in ANNOUNCED if THINGS[name][0] == donor]

    def expected(self, donor):
        return [thing for thing in self.announced(donor) if thing.is_expected]

    # --- what can happen ---

    def objection(self, step):
        """Returns the reason in exemptions.py why the step is not taken, or None."""
        if step.act in ('mistake', 'mended', 'renumbered'):
            return self.objection_to_mistake(step, self.things[step.thing])
        if step.act == 'answered':
            return unless(step.thing in self.unanswered, why.UNTRUE)
        if self.is_mistaken(step) and why.depends_on_record(step, self.mistakes):
            return why.COPIES_MISTAKE
        if step.act == 'delivery_closed':
            donor = step.answers['donor']
            return why.MISTAKE_FIRST if self.mistyped() else unless(
                self.expected(donor) and any(t.cycles for t in self.announced(donor)), why.UNTRUE)
        if 'at' in step.answers:
            return self.objection_on_shelf(step, self.disks.get(step.answers['at']))
        other = step.answers.get('with') or step.answers.get('typo')
        found = [self.objection_to_partner(step, self.things.get(other))] if other else []
        found += [self.objection_on(step, self.things[name]) for name in names_of(step)]
        return next(filter(None, found), None)

    def objection_to_mistake(self, step, thing):
        if step.act != 'mistake':
            return unless(thing.name in self.mistakes if step.act == 'mended' else
                          thing.is_mistyped(), why.UNTRUE)
        both = {thing, self.things[step.answers.get('with', thing.name)]}
        return unless(not self.is_mistaken(step) and all(
            one.cycles and self.is_plain(one) for one in both), why.ONE_MISTAKE)

    def is_plain(self, thing):
        """Returns True if no record of the device waits for a correction or an answer."""
        return not (thing.is_mistyped() or self.has_twin(thing) or self.is_unconfirmed(thing)
                    or thing.name in self.mistaken() or thing.name in self.unanswered)

    def objection_on_shelf(self, step, disk):
        if not disk or not disk.shop:
            return why.ABSENT
        if ('at', step.answers['at']) in self.unconfirmed:
            return unless(step.act == 'confirmed' and disk.shop != step.shop, why.MISTAKE_FIRST)
        if step.act == 'disk_received':
            return unless(disk.shop != step.shop and disk.is_known, why.UNTRUE)
        if step.act not in ('wiped', 'disk_destroyed'):
            return why.NOT_A_DISK
        return unless(disk.shop == step.shop, why.ABSENT)

    def objection_to_partner(self, step, other):
        thing = self.things[step.thing]
        if self.mistyped():
            return why.MISTAKE_FIRST
        if 'typo' in step.answers:
            is_usable = not other or (other.name in set(LAPTOPS) - self.mistaken() and (
                other.place == 'awaited' or (other.place, other.shop) == ('here', 'alpha')
                and not other.owner and not self.is_unconfirmed(other)))
            return unless(thing.place == 'awaited' and thing.name in LAPTOPS and is_usable,
                          why.UNTRUE)
        if len(self.disks_in(other)) < len(other.inside):
            return why.OVERLOOKED
        if not (other.place == 'here' and other.shop == step.shop and not other.owner
                and thing.is_in_repair()):
            return why.ABSENT
        return unless(thing.cycle.hand_overs[-1].step.shop == step.shop, why.PRIVATE_TERMS)

    def objection_on(self, step, thing):
        act = step.act
        if (act == 'disk_received') != (thing.name == LOOSE) and act not in ON_DISKS:
            return why.NOT_A_DISK
        if thing.place == 'awaited':
            return self.objection_before_arrival(step, thing)
        if thing.name == LOOSE or act == 'not_coming':
            return why.UNTRUE
        if act == 'confirmed':
            return unless((step.shop, thing.name) in self.unconfirmed, why.UNTRUE)
        if act == 'edited' and 'sensitivity' in step.answers and any(
                name == thing.name for _, name in self.unconfirmed):
            return why.MISTAKE_FIRST
        if self.has_twin(thing) and (thing.is_mistyped()
                                     or act not in ('wiped', 'imported', 'tested')):
            return why.TWO_IN_ONE
        if act == 'sent' and thing.number not in (thing.name, UNUSED, *ANNOUNCED):
            return why.UNKNOWN_OWNER
        if act == 'edited' and 'serial' in step.answers and thing.is_corrected_late:
            return why.UNTRUE
        if act == 'described' and thing.is_corrected_late and thing.maker != MAKER:
            return why.MISTAKE_FIRST  # The dialogue would ask which maker is meant.
        if len(self.disks_in(thing)) < len(thing.inside) and (
                act in DEPARTURES | {'ready'} or is_from_workshop(step)):
            return why.OVERLOOKED
        if act in ('wiped', 'disk_destroyed') and step.answers.get(
                'medium.serial') in self.kept_disks(thing, step.shop):
            return unless(self.is_plain(thing), why.MISTAKE_FIRST)
        if act in ('received', 'arrived', 'returned', 'typed_arrival'):
            return self.objection_to_arrival(step, thing)
        if step.shop != thing.shop or thing.place == 'sent':
            return why.ABSENT
        if act == 'passed_on':
            return unless(thing.place == 'intermediary', why.UNTRUE)
        if thing.place in ('here', 'refused'):
            return self.objection_to_work(step, thing)
        if act in HAND_OVERS and thing.place == 'final_user' and is_loan(step.answers):
            return why.ABSENT  # A second loan implies a return.
        if act in HAND_OVERS:
            return unless(recipient_of(step.answers) == 'final_user' and (
                thing.is_lent and thing.place == 'final_user' or thing.place == 'intermediary'),
                why.ABSENT)
        if act == 'lost':
            return unless(thing.is_lent or thing.place == 'intermediary', why.ABSENT)
        return unless(act in ('edited', 'taught', 'cost', 'locked', 'unlocked'), why.ABSENT)

    def objection_before_arrival(self, step, thing):
        if any(other.number == thing.name for other in self.mistyped()):
            return why.MISTAKE_FIRST
        announcer = THINGS[thing.name][0]
        if thing.name in ANNOUNCED and step.answers.get('donor', announcer) != announcer:
            return why.UNTRUE
        if step.act == 'not_coming':
            return unless(thing.is_expected and step.shop == 'alpha', why.UNTRUE)
        return unless(step.act in ('received', 'disk_received', 'refused')
                      and step.shop == 'alpha', why.ABSENT)

    def objection_to_arrival(self, step, thing):
        act, reason = step.act, step.answers.get('reason')
        if act == 'arrived' or is_reception(step, thing):
            return unless(is_reception(step, thing), why.UNTRUE)
        if self.is_unconfirmed(thing) or (thing.is_mistyped() and act != 'returned'):
            return why.MISTAKE_FIRST
        if is_from_workshop(step):  # The sender has forgotten the shipment.
            return unless(thing.place == 'here' and step.shop != thing.shop and not thing.owner,
                          why.UNTRUE)
        if thing.place in ('recycled', 'dismantled'):
            return why.STAYS_AWAY
        if act == 'received' and thing.place == 'sent':  # Its recipient has recorded nothing.
            return unless(step.day > thing.sent_on, why.UNTRUE)
        if act == 'received':
            return unless(thing.place in USERS | {'lost', 'given_back'} and not thing.is_lent,
                          why.UNTRUE)
        if step.shop != thing.shop or thing.place not in AWAY | {'lost'}:
            return why.UNTRUE
        if reason == 'delivery_error' or thing.place == 'lost':  # Scripts give any reason.
            return None
        return unless({'loan_ended': thing.is_lent, 'donated_back': True, 'found': False,
                       'from_partner': thing.place == 'intermediary', 'refunded': True}.get(
            reason, thing.place in USERS), why.UNTRUE)

    def objection_to_work(self, step, thing):
        act, said = step.act, step.answers
        disk, is_phone = said.get('medium.serial'), thing.name in PHONES
        if is_phone and (act in ('disk_removed', 'described') or said.get('component') == 'disk'):
            return why.ONE_STORAGE
        if act == 'disk_found':
            return unless(disk in thing.inside and self.disks[disk].is_overlooked()
                          and self.is_plain(thing) and not thing.was_used(), why.UNTRUE)
        if act == 'reset':
            return unless(is_phone and thing.inside, why.UNTRUE)
        is_on_disk = (act in ON_DISKS or said.get('component') == 'disk'
                      or said.get('host') == 'bench')
        if is_on_disk and thing.was_used() and any(
                one.companions and not one.is_known for one in self.disks_in(thing)):
            return why.HIDDEN_DISK
        if act == 'imported':
            return self.objection_to_report(step, thing, thing.inside)
        if act in MOVES_DISK and is_on_disk:
            return self.objection_to_move(step, thing)
        if act in ON_DISKS:
            return unless(disk in thing.inside, why.UNTRUE)
        return unless(act != 'handed_back' or thing.owner, why.UNTRUE)

    def objection_to_report(self, step, thing, inside):
        seen, is_bench = set(step.answers['log']), step.answers.get('host') == 'bench'
        if not (seen <= inside if is_bench else seen == inside):
            return why.UNTRUE
        if thing.name not in PHONES and any('?' in name for name in seen):
            return why.NO_REPORT
        return unless(not is_bench or self.is_plain(thing) or thing.name in self.unanswered,
                      why.MISTAKE_FIRST)

    def objection_to_move(self, step, thing):
        said, old = step.answers, removed_by(step)
        if (old and old not in thing.inside) or (
                step.act != 'disk_removed' and said['medium.serial'] in self.disks):
            return why.UNTRUE
        if said.get('unread') and self.disks[old].is_known:
            return why.UNTRUE
        if {'unread', 'unsure', 'log'} & set(said) and not self.is_plain(thing):
            return why.MISTAKE_FIRST
        if step.act == 'disk_changed' and said['medium.serial'] in said.get('log', {}) and (
                self.disks[old].is_numberless and self.disks[old].is_known):
            return why.WIPE_MISREAD
        outcome = said.get('log', {}).get(said['medium.serial'], 'good')
        if said.get('part') == 'new' and outcome != 'good':
            return why.NOT_NEW
        return 'log' in said and self.objection_to_report(step, thing, self.inside_after(step))

    # --- what it changes ---

    def apply(self, step):
        said = step.answers
        for _, cycle in self.cycles():
            if cycle.declaration and month_of(cycle.declaration) < month_of(step):
                cycle.count_declaration()
        if step.act == 'mistake':
            self.mistakes[step.thing] = step
        elif step.act == 'mended':
            del self.mistakes[step.thing]
        elif step.act == 'answered':
            self.shelve(self.unanswered.pop(step.thing))
        elif step.act == 'delivery_closed':
            for thing in self.expected(said['donor']):
                thing.is_expected = False
        elif 'at' in said:
            self.apply_on_shelf(step, said['at'])
        elif step.act == 'replacement':
            self.exchange(step, self.things[step.thing], self.things[said['with']])
        else:
            for name in names_of(step):
                self.apply_on(step, self.things[name])

    def apply_on(self, step, thing):
        said = step.answers
        thing.number = said.get('typo') or said.get('serial') or thing.number
        thing.maker = said.get('maker') or said.get('brand') or thing.maker
        thing.is_expected = False
        if 'typo' in said and not self.has_twin(thing):
            thing.taken_for = said['typo']
        if thing.is_mistyped() and (step.act in ('sent', 'imported') or self.has_twin(thing)):
            thing.has_travelled |= step.act == 'sent'
            thing.is_corrected_late = True
        if step.act in HAND_OVERS:
            self.hand_over(step, thing, said)
        elif hasattr(self, 'on_' + step.act):
            getattr(self, 'on_' + step.act)(step, thing)
        if step.act in MOVES_DISK and 'log' in said:
            self.on_imported(report_of(step), thing)
            thing.cycle.seen_early += [self.disks[said['medium.serial']]] * (
                step.act != 'disk_removed')
        self.end_alarms_of_overlooked(thing)
        if thing.cycles and thing.cycle.weak_declaration and not self.holds_data(thing):
            cycle = thing.cycle
            cycle.declaration, cycle.weak_declaration = cycle.weak_declaration, None

    def end_alarms_of_overlooked(self, thing):
        """An alarm ends when all recorded disks are clean. A disk that is found afterwards, in a
        workshop, is work to do there."""
        if thing.place == 'here' and not self.holds_data(thing):
            for disk in (self.disks[name] for name in thing.inside):
                disk.has_ended_alarm |= disk.is_overlooked()

    def apply_on_shelf(self, step, name):
        disk = self.disks[name]
        if step.act == 'confirmed':
            self.unconfirmed.remove(('at', name))
        elif step.act == 'disk_received':
            self.unconfirmed += [('at', name)] * bool(disk.data)
            disk.shop = step.shop
            disk.fill('anyone')
        elif step.act == 'wiped':
            disk.erase(step.answers['result'], strength_of(step), step.answers.get('technique'))
        elif self.destroy(step, disk):
            disk.shop = None

    # arrivals

    def disks_after_use(self, thing):
        """Whoever has used a device without a disk has fitted one."""
        if not thing.inside:
            name = f'{thing.name}{len(self.disks)}?'
            thing.inside, self.disks[name] = {name}, Disk(name)
            self.disks[name].data, self.disks[name].demands = {'user'}, {thing.cycle}
        return self.disks_in(thing)

    def add_gift(self, step, thing, donor):
        stated = [step.answers.get('sensitivity', '')]
        if thing.cycles:
            thing.cycle.end = thing.place
        else:
            stated.append(ANNOUNCED.get(thing.name, ''))
        cycle = Cycle(step, donor, self.sensitivities.get(
            (thing.name, len(thing.cycles)), max(stated, key=SENSITIVITIES.index)))
        thing.cycles.append(cycle)
        thing.owner, thing.is_lent = None, False
        for disk in self.disks_after_use(thing):
            disk.fill(cycle)
            disk.demands.add(cycle)
            cycle.disks[disk] = len(disk.wipes)

    def on_received(self, step, thing):
        if is_reception(step, thing):
            pass
        elif is_from_workshop(step):
            self.unconfirmed.append((thing.shop, thing.name))
            self.leave(step._replace(shop=thing.shop), thing, 'sent')
        else:
            self.add_gift(step, thing, step.answers.get('donor'))
        thing.come_to(step)

    on_arrived = on_received

    def on_typed_arrival(self, step, thing):
        self.on_received(step, thing)
        thing.read_at.add(step.shop)

    def on_disk_received(self, step, thing):
        self.on_received(step, thing)
        self.disks[LOOSE].shop, self.disks[LOOSE].is_known = step.shop, True

    @staticmethod
    def on_renumbered(step, thing):
        thing.number, thing.maker = thing.name, MAKER
        thing.has_travelled = thing.is_corrected_late = False

    def on_confirmed(self, step, thing):
        self.unconfirmed.remove((step.shop, thing.name))

    def on_returned(self, step, thing):
        reason = step.answers['reason']
        if thing.place == 'lost' and not (reason == 'donated_back' and thing.lost_at in AWAY):
            reason = 'found'
        if reason == 'delivery_error' or (
                reason == 'refunded' and thing.cycle.hand_overs[-1].step.act != 'replacement'):
            self.cancel(thing.cycle.hand_overs)
        if reason == 'donated_back':
            thing.place = thing.lost_at if thing.place == 'lost' else thing.place
            self.add_gift(step, thing, None)
        else:
            for disk in self.disks_after_use(thing):
                disk.fill('anyone' if reason == 'found' else 'user')
        thing.come_to(step)
        thing.cycle.needs_declaration = True
        if reason != 'found':
            thing.cycle.returned_with = thing.cycle.declaration
        if reason != 'after_sales':
            thing.owner, thing.is_lent = None, False

    @staticmethod
    def cancel(hand_overs):
        """Cancels the last hand-over, and the partner's step before it."""
        hand_overs[-1].is_cancelled = True
        if hand_overs[-1].is_passed_on:
            hand_overs[-2].is_cancelled = True

    # disks

    def on_wiped(self, step, thing):
        self.disks[step.answers['medium.serial']].erase(
            step.answers['result'], strength_of(step), step.answers.get('technique'))

    def on_reset(self, step, thing):
        is_purge = step.answers.get('encrypted') == 'yes'
        self.disks[min(thing.inside)].erase(step.answers['result'], PURGE if is_purge else CLEAR)

    def on_disk_found(self, step, _):
        self.disks[step.answers['medium.serial']].is_known = True

    def on_imported(self, step, thing):
        for name, outcome in step.answers['log'].items():
            self.disks[name].is_known = True
            if outcome != 'skipped':
                self.disks[name].erase('success' if outcome == 'good' else outcome,
                                       CLEAR if thing.name in PHONES else VERIFIED)

    @staticmethod
    def destroy(step, disk):
        """Returns True if the disk is destroyed. Degaussing has no effect on flash memory."""
        has_no_effect = disk.is_flash and step.answers.get('method') == 'degaussing'
        result = 'failure' if has_no_effect else step.answers['result']
        disk.erase(result, DESTROY)
        return result == 'success'

    def on_disk_destroyed(self, step, thing):
        if self.destroy(step, self.disks[step.answers['medium.serial']]):
            thing.inside.discard(step.answers['medium.serial'])

    def on_disk_removed(self, step, thing):
        name = removed_by(step)
        disk = self.disks[name]
        thing.inside.discard(name)
        thing.removed.add(name)
        disk.is_known = disk.is_removed = True
        disk.is_numberless |= bool(step.answers.get('unread'))
        if step.answers.get('destination') == 'back_to_donor':
            disk.data, disk.is_with_donor = set(), True
            disk.wipes.append(DESTROY)
        if step.answers.get('unsure'):
            self.unanswered[thing.name] = step
        else:
            self.shelve(step)

    def shelve(self, removal):
        disk = self.disks[removed_by(removal)]
        if disk.is_with_donor:
            return
        if disk.is_numberless:
            disk.kept_at = removal.shop
        else:
            disk.shop = removal.shop

    def on_disk_changed(self, step, thing):
        self.on_disk_removed(step, thing)
        self.on_upgraded(step, thing)

    # work

    def on_upgraded(self, step, thing):
        said = step.answers
        thing.cycle.needs_declaration = True
        thing.cycle.defects.discard(REPLACED_FUNCTION.get(said['component']))
        if said['component'] == 'disk':
            name = said['medium.serial']
            thing.inside.add(name)
            disk = self.disks[name] = Disk(name)
            disk.is_known, disk.data = True, {'anyone'}
            if said.get('part') == 'new':  # A new disk has never held any data.
                disk.erase('success', DESTROY)

    @staticmethod
    def on_repaired(step, thing):
        if step.answers['result'] == 'success':
            thing.cycle.needs_declaration = True
            thing.cycle.defects.discard(step.answers.get('operation'))

    @staticmethod
    def on_tested(step, thing):
        if step.answers.get('failed'):
            thing.cycle.defects.add(step.answers['failed'])
            thing.cycle.declaration = thing.cycle.weak_declaration = None

    @staticmethod
    def on_sorted(step, thing):
        thing.cycle.defects |= {step.answers.get('defect')} - {None}
        if step.answers.get('decision') in ('parts', 'weee'):
            thing.cycle.declaration = thing.cycle.weak_declaration = None

    def on_ready(self, step, thing):
        """A declaration is void if the records show a disk with data."""
        cycle = thing.cycle
        with_data = [disk for disk in self.disks_in(thing) if disk.data and disk.is_known]
        if not with_data:
            cycle.declaration, cycle.weak_declaration, cycle.needs_declaration = step, None, False
        elif all(disk.strength is not None for disk in with_data):
            cycle.declaration, cycle.weak_declaration, cycle.needs_declaration = None, step, False

    @staticmethod
    def on_locked(step, thing):
        thing.cycle.locks.add(step.answers['lock'])

    @staticmethod
    def on_unlocked(step, thing):
        thing.cycle.locks -= {step.answers['lock']} if 'lock' in step.answers else thing.cycle.locks

    def on_edited(self, step, thing):
        if not self.is_unconfirmed(thing):  # The recipient edits only its own, mistaken arrival.
            thing.cycle.donor = step.answers.get('donor', thing.cycle.donor)
        if not self.sensitivities:
            thing.cycle.sensitivity = step.answers.get('sensitivity', thing.cycle.sensitivity)

    def on_cost(self, step, thing):
        if step.answers.get('item') != 'subsidy':
            self.sums[step.shop, 'I30', month_of(step)] += cents(step.answers['amount_cents'])

    def on_taught(self, step, thing):
        self.sums[step.shop, 'I16', month_of(step)] += step.answers.get('type') != 'staff_training'

    # departures

    def leave(self, step, thing, place, hand_over=None):
        thing.departures.append(Departure(step, hand_over.terms if hand_over else {}, hand_over))
        is_for_repair = thing.owner and step.answers.get('nature') == 'possession'
        self.leak(thing, OWN_FILES if is_for_repair else frozenset())
        thing.place, thing.cycle.weak_declaration = place, None

    def leak(self, thing, harmless):
        for name in thing.inside:
            disk = self.disks[name]
            thing.has_left_unwiped |= bool(disk.data - {'user'})
            if disk.data - harmless:
                disk.leaked_by.add(thing.shop)
                disk.has_ended_alarm = False
                thing.leaks.add(name)
                thing.has_left_unseen |= not disk.is_known

    def hand_over(self, step, thing, terms):
        cycle = thing.cycle
        cycle.count_declaration()
        one = HandOver(step, terms, bool(cycle.declaration), self.holds_data(thing))
        one.wipes = {disk: disk.wipes[-1] for disk in {*cycle.disks, *self.disks_in(thing)}
                     if not disk.data}
        one.is_passed_on = thing.place == 'intermediary'
        cycle.hand_overs.append(one)
        for earlier in thing.departures:
            earlier.is_over = bool(earlier.back)
        self.leave(step, thing, one.recipient, one)
        thing.owner, thing.is_lent = one.recipient, is_loan(terms)

    def exchange(self, step, old, new):
        """The replacement gets the terms of the old device."""
        replaced = old.cycle.hand_overs[-1]
        self.hand_over(step, new, replaced.terms | step.answers)
        replaced.is_exchanged = True
        old.cycle.needs_declaration = True  # The exchange records a return.
        old.owner, old.is_lent = None, False
        old.come_to(step)

    def on_handed_back(self, step, thing):
        self.leak(thing, OWN_FILES)
        for one in thing.departures:
            one.back = None if one.hand_over and not one.is_over else one.back
        if thing.cycle.hand_overs[-1].step.shop != step.shop:
            thing.departures.append(Departure(step, {'mode': 'loan' * thing.is_lent}, None))
        thing.place, thing.cycle.declaration = thing.owner, thing.cycle.returned_with

    def on_sent(self, step, thing):
        self.leave(step, thing, 'sent')
        thing.sent_on = step.day
        thing.shop = step.answers['recipient']

    def on_refused(self, step, thing):
        if thing.place == 'awaited':  # It is refused at the door.
            self.add_gift(step, thing, THINGS[thing.name][0] if thing.name in ANNOUNCED else None)
        thing.place = 'given_back' if step.answers.get('sent_back') == 'yes' else 'refused'
        if thing.place == 'given_back':
            thing.departures.append(Departure(step, {}, None))
            thing.owner, thing.is_lent = None, False

    def on_recycled(self, step, thing):
        self.leave(step, thing, 'recycled')
        thing.cycle.waste = step
        thing.owner, thing.is_lent = None, False

    def on_lost(self, step, thing):
        thing.lost_at = thing.place
        self.leave(step, thing, 'lost')
        thing.cycle.was_lost = True
        thing.cycle.was_lost_below_level |= not thing.cycle.hand_overs and not all(
            disk.meets(thing.cycle.sensitivity) for disk in self.disks_in(thing))
        thing.owner, thing.is_lent = None, False

    @staticmethod
    def on_dismantled(step, thing):
        thing.place, thing.owner, thing.is_lent = 'dismantled', None, False
        thing.departures.append(Departure(step, {}, None))

    # --- what the product must say ---

    def is_ready(self, thing):
        if thing.place != 'here' or self.holds_data(thing):
            return False
        cycle = thing.cycle
        return (bool(cycle.declaration) and not cycle.needs_declaration and not cycle.defects
                and not cycle.locks)

    def may_have_alarm(self, thing):
        return thing.has_left_unseen or any(self.disks[name].leaked_by for name in thing.leaks)

    def must_have_alarm(self, thing, shop):
        return any(shop in self.disks[name].leaked_by for name in thing.leaks
                   if why.needs_alarm(self.disks[name]))

    def departures(self, shop):
        """Yields the name of the device and each departure that no delivery error has cancelled."""
        for thing in self.devices():
            for one in thing.departures:
                if one.step.shop == shop and not (one.hand_over and one.hand_over.is_cancelled):
                    yield thing.name, one

    def arrived_in_lot(self, donor):
        """Returns the least and the greatest number."""
        given = [thing for thing in self.devices()
                 if thing.cycles and thing.cycles[0].donor == donor]
        return (sum(thing.name in ANNOUNCED for thing in given),
                sum(bool(why.announced_as(thing) & set(ANNOUNCED)) for thing in given))

    def arrived_under_agreement(self, donor):
        """Returns the least and the greatest number."""
        announced = {thing.name for thing in self.announced(donor)}
        given = [thing for thing in self.devices() if [donor] == [
            one.donor for one in thing.cycles if one.arrival.act != 'refused'][:1]]
        return (sum(thing.name in announced for thing in given),
                sum(bool(why.announced_as(thing) & announced) for thing in given))

    def is_reused(self, thing, cycle):
        return thing.place_in(cycle) in AWAY or (not cycle.end
                                                 and bool(thing.owner or self.is_ready(thing)))

    def certified(self, thing, cycle):
        """Returns whether a certificate must count the device as erased, and whether it may."""
        may = all(max(disk.wipes[earlier:], default=-1) >= disk.required(cycle.sensitivity)
                  for disk, earlier in cycle.disks.items() if not disk.is_overlooked())
        if thing.place_in(cycle) == 'given_back' or all(d.is_with_donor for d in cycle.disks):
            must = False  # Its disks are the donor's again.
        elif cycle.hand_overs:  # A later user's files do not change the donor's certificate.
            first = cycle.hand_overs[0]
            must = not first.is_cancelled and not first.has_data and all(
                first.wipes.get(disk, -1) >= disk.required(cycle.sensitivity)
                and not (disk.is_removed and 'failed' in disk.data)  # A failure on a shelf counts.
                for disk in {*cycle.disks, *first.wipes})
        else:
            must = not cycle.end and all(disk.meets(cycle.sensitivity)
                                         for disk in [*cycle.disks, *self.disks_in(thing)])
        was_exposed = cycle.was_lost_below_level or (cycle.was_lost and thing.leaks)
        wiped_spares = [self.disks[name] for name in thing.removed
                        if name[0] == 'N' and not self.disks[name].data]
        may_wait = not all(one.meets(cycle.sensitivity) for one in cycle.seen_early + wiped_spares)
        return must and may and not was_exposed and not may_wait, may

    def has_data_on_removed_disk(self, thing):
        return any(thing.cycle in self.disks[name].data for name in thing.removed)

    def counts_of(self, thing, cycle, shop):
        """Yields each indicator that a cycle adds to, the step that dates it, and the amount."""
        if cycle.arrival.act != 'refused':
            yield 'I01', cycle.arrival, 1
            yield FATES.get(thing.place_in(cycle), 'I08u'), cycle.arrival, 1
        yield 'I02', cycle.counted or cycle.declaration, 1
        yield 'I21', cycle.waste, 1
        for one in cycle.first_hand_overs():
            yield 'I03t', one.step, 1
            yield 'I19', one.step, not one.has_data
        for one in cycle.first_hand_overs(lambda one: one.has_data, with_replacements=True):
            yield 'I03d', one.step, 1
        for one in cycle.first_hand_overs(lambda one: one.may_be_fne(shop)):
            yield 'I03', one.step, 1
        for one in cycle.first_hand_overs(HandOver.is_solidarity_sale):
            yield 'I25', one.step, cents(one.terms.get('price_cents'))

    def figures(self, shop):
        """Returns a workshop's numerators by indicator and month."""
        sums = self.sums.copy()
        for thing, cycle in self.cycles():
            for name, step, amount in self.counts_of(thing, cycle, shop):
                if step:
                    sums[step.shop, name, month_of(step)] += amount
        return Counter({key[1:]: number for key, number in sums.items()
                        if key[0] == shop and number})


def names_of(step):
    return sorted({step.thing, step.answers.get('also', step.thing)})


def removed_by(step):
    key = {'disk_removed': 'medium.serial', 'disk_changed': 'old_disk'}.get(step.act)
    return step.answers.get(key)


def report_of(step):
    """Returns the report that was imported before this work was typed."""
    day = datetime.date.fromisoformat(step.day) - datetime.timedelta(step.answers.get('delay', 0))
    return step._replace(day=str(day), act='imported', answers={
        name: step.answers[name] for name in ('log', 'host') if name in step.answers})


def is_from_workshop(step):
    return step.act == 'typed_arrival' or step.answers.get('origin') == 'network'


def is_reception(step, thing):
    """An arrival from a donor never answers a shipment."""
    return (thing.place == 'sent' and step.shop == thing.shop
            and (step.act == 'arrived' or is_from_workshop(step)))


def strength_of(step):
    """A purge must be verified, except on a phone, whose storage cannot be read back."""
    technique = step.answers.get('technique')
    if technique == 'factory_reset' and step.answers.get('encrypted') == 'yes':
        technique = 'crypto_erase'
    is_verified = step.answers.get('verification') in ('sampled', 'full')
    if technique == 'crypto_erase' and step.thing in PHONES and 'at' not in step.answers:
        return PURGE
    return CLEAR if not is_verified else PURGE if technique in PURGES else VERIFIED
