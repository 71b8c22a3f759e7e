"""Says what is physically true after a list of steps, whatever the product has understood.

Steps use short names: laptops A to D, phones P to R, the loose disk L, and disks such as A1. The
disk of laptop B has no readable serial number. Laptop C has two disks. Each phone has an IMEI and
one built-in storage. P and Q have the same serial number, and R has none.
"""
from collections import namedtuple

SHOPS = ('alpha', 'beta')
LOOSE = 'L'
# Each thing has a first donor and disks. The donors have announced A, B, C, P and Q.
THINGS = {'A': ('town', ['A1']), 'B': ('town', ['B?']), 'C': ('firm', ['C1', 'C2']),
          'D': ('firm', ['D1']), 'P': ('town', ['P?']), 'Q': ('town', ['Q?']),
          'R': ('firm', ['R?']), LOOSE: ('firm', [LOOSE])}
LAPTOPS, PHONES, ANNOUNCED = 'ABCD', 'PQR', 'ABCPQ'
MAKER = 'HP'
DONOR_TYPES = {'town': 'local_authority', 'firm': 'company'}
HAND_OVERS = {'sold', 'given', 'lent', 'sold_dear', 'rented', 'passed_on', 'replacement'}
ON_DISKS = {'wiped', 'disk_destroyed', 'disk_removed'}
AWAY = {'final_user', 'public_body', 'intermediary'}

# `answers` has the fields of the form, and these others:
#   typo    the laptop whose number is typed instead    with   the laptop that replaces this one
#   also    a second laptop in the tray                 at     the loose disk that is worked on
#   log     the outcome of each disk in a wipe log      of     the step to undo or to restore
Step = namedtuple('Step', 'day shop thing act answers')


class Disk:
    def __init__(self, data, is_known=False):
        # It holds the files of (thing, gift), 'user' or 'anyone', or its wipe has 'failed'.
        self.data = data
        self.is_known = is_known  # An event has named it.
        self.shop = None  # This workshop has it on a shelf.
        self.has_leaked = False


class HandOver:
    def __init__(self, step, recipient):
        self.step, self.recipient = step, recipient
        self.is_cancelled = self.is_exchanged = False
        self.has_data = False


class Thing:
    def __init__(self, name):
        self.name = self.number = name  # It is recorded under `number` and `maker`.
        self.maker = MAKER
        # This is 'awaited', 'here', 'refused' (but kept), 'sent', 'lost', 'gone', or in AWAY.
        self.place = 'awaited'
        self.shop = 'alpha'  # This workshop has it, had it last, or awaits its shipment.
        self.inside = set(THINGS[name][1])
        self.gifts = []  # Each is a donor and a workshop.
        self.cycles = []  # Each is a list of hand-overs.
        self.owner = None  # It is in AWAY while the device is a recipient's, also in a repair.
        self.sent_on = None
        self.is_lent = self.has_left_unwiped = False
        self.leaks = set()  # These disks had data when they left with it.

    def is_mistyped(self):
        return (self.number, self.maker) != (self.name, MAKER)

    def is_in_repair(self):
        return self.place == 'here' and self.owner


class World:
    def __init__(self, steps):
        self.things = {name: Thing(name) for name in THINGS}
        self.disks = {disk: Disk(set()) for _, disks in THINGS.values() for disk in disks}
        self.unconfirmed = []  # Each is a forgotten shipment: the sender and what it has sent.
        self.is_possible = True
        for step in steps:
            self.is_possible = self.is_possible and self.allows(step)
            if self.is_possible:
                self.apply(step)

    def devices(self):
        return [self.things[name] for name in LAPTOPS + PHONES]

    def holds_data(self, thing):
        return any(self.disks[disk].data for disk in thing.inside)

    def mistyped(self):
        return [thing for thing in self.devices() if thing.is_mistyped()]

    # --- what can happen ---

    def allows(self, step):
        """Returns False if the step could not happen, or if its answers would be a lie."""
        if 'at' in step.answers:
            return self.allows_on_shelf(step, self.disks.get(step.answers['at']))
        other = step.answers.get('with') or step.answers.get('typo')
        if other and not self.allows_partner(step, self.things[other]):
            return False
        names = {step.thing, step.answers.get('also', step.thing)}
        return all(self.allows_on(step, self.things[name]) for name in names)

    def allows_on_shelf(self, step, disk):
        if not disk or not disk.shop or ('at', step.answers['at']) in self.unconfirmed:
            return bool(disk) and step.act == 'confirmed' and disk.shop != step.shop
        if step.act == 'disk_received':
            return disk.shop != step.shop and disk.is_known
        return disk.shop == step.shop and step.act in ('wiped', 'disk_destroyed')

    def allows_partner(self, step, other):
        if 'typo' in step.answers:
            return (self.things[step.thing].place == other.place == 'awaited'
                    and not self.mistyped() and {step.thing, other.name} <= set(LAPTOPS))
        return (other.place == 'here' and other.shop == step.shop and not other.owner
                and self.things[step.thing].is_in_repair() and not self.mistyped())

    def allows_on(self, step, thing):
        act, said = step.act, step.answers
        if thing.place == 'awaited':
            acts = ['disk_received'] if thing.name == LOOSE else ['received', 'not_coming']
            is_taken = any(other.number == thing.name for other in self.mistyped())
            return act in acts and step.shop == 'alpha' and not is_taken
        if thing.name == LOOSE or act in ('not_coming', 'disk_received'):
            return False
        if act == 'confirmed':
            return (step.shop, thing.name) in self.unconfirmed
        if thing.is_mistyped() and (act in ('sent', 'imported') or step.shop != 'alpha'):
            return False
        if act in ('received', 'arrived', 'returned'):
            return self.allows_arrival(step, thing)
        if step.shop != thing.shop or thing.place == 'sent':
            return False
        if act == 'passed_on':
            return thing.place == 'intermediary'
        if thing.place in ('here', 'refused'):
            return self.allows_work(step, thing)
        if act in HAND_OVERS:
            return thing.is_lent and thing.place == said.get('recipient_type') == 'final_user'
        return act in ('edited', 'taught', 'cost', 'locked', 'unlocked')

    def allows_arrival(self, step, thing):
        reason = step.answers.get('reason')
        if step.act == 'arrived':
            return thing.place == 'sent' and step.shop == thing.shop
        if step.answers.get('origin') == 'network':  # The sender has forgotten the shipment.
            return (thing.place == 'here' and step.shop != thing.shop and not thing.owner
                    and not any(name == thing.name for _, name in self.unconfirmed))
        if thing.is_mistyped() or any(name == thing.name for _, name in self.unconfirmed):
            return False
        if step.act == 'received' and thing.place == 'sent':  # Its recipient has recorded nothing.
            return step.shop != thing.shop and step.day > thing.sent_on
        if step.act == 'received':
            return thing.place in ('final_user', 'public_body') and not thing.is_lent
        if step.shop != thing.shop or thing.place not in AWAY | {'lost'}:
            return False
        return reason == 'delivery_error' or (thing.place in ('final_user', 'public_body')
                                              and (reason != 'loan_ended' or thing.is_lent))

    def allows_work(self, step, thing):
        act, said = step.act, step.answers
        disk = said.get('medium.serial')
        if thing.name in PHONES:
            if act in ('disk_removed', 'described') or said.get('component') == 'disk':
                return False
        if act == 'reset':
            return thing.name + '?' in thing.inside and thing.name in PHONES
        if act == 'imported':
            return set(said['log']) == thing.inside and (
                thing.name in PHONES or not any('?' in d for d in thing.inside))
        # Nobody can know of a second disk before an inventory has shown it.
        if len(thing.inside) > 1 and not all(self.disks[d].is_known for d in thing.inside):
            return act not in ON_DISKS | {'upgraded', 'described'}
        if act in ON_DISKS:
            return disk in thing.inside
        if act == 'upgraded' and said['component'] == 'disk':
            return disk not in self.disks and all(self.disks[d].is_known for d in thing.inside)
        return act != 'handed_back' or bool(thing.owner)

    # --- what it changes ---

    def apply(self, step):
        said = step.answers
        if 'at' in said:
            return self.apply_on_shelf(step, said['at'])
        if step.act == 'replacement':
            self.exchange(step, self.things[step.thing], self.things[said['with']])
            return None
        for name in {step.thing, said.get('also', step.thing)}:
            thing = self.things[name]
            thing.number = said.get('typo') or said.get('serial') or thing.number
            thing.maker = said.get('maker') or said.get('brand') or thing.maker
            change = getattr(self, 'hand_over' if step.act in HAND_OVERS else 'on_' + step.act,
                             None)
            if change:
                change(step, thing)
        return None

    def apply_on_shelf(self, step, name):
        disk = self.disks[name]
        if step.act == 'confirmed':
            self.unconfirmed.remove(('at', name))
        elif step.act == 'disk_received':
            self.unconfirmed += [('at', name)] * bool(disk.data)
            disk.shop = step.shop
            disk.data.add('anyone')
        else:
            self.erase(disk, step.answers['result'])
            if step.act == 'disk_destroyed' and not disk.data:
                disk.shop = None

    @staticmethod
    def erase(disk, result):
        disk.is_known = True
        disk.data = set() if result == 'success' else disk.data | {'failed'}
        disk.has_leaked = disk.has_leaked and result != 'success'

    def add_gift(self, step, thing):
        thing.gifts.append((step.answers.get('donor'), step.shop))
        thing.cycles.append([])
        thing.owner, thing.is_lent = None, False
        for disk in thing.inside:
            self.disks[disk].data.add((thing.name, len(thing.gifts)))

    def on_received(self, step, thing):
        if step.answers.get('origin') == 'network':
            self.unconfirmed.append((thing.shop, thing.name))
        else:
            self.add_gift(step, thing)
        thing.place, thing.shop = 'here', step.shop

    def on_disk_received(self, step, thing):
        self.on_received(step, thing)
        self.disks[LOOSE].shop, self.disks[LOOSE].is_known = step.shop, True

    def on_confirmed(self, step, thing):
        self.unconfirmed.remove((step.shop, thing.name))

    @staticmethod
    def on_arrived(step, thing):
        thing.place = 'here'

    def on_returned(self, step, thing):
        reason, was = step.answers['reason'], thing.place
        thing.place = 'here'
        if reason == 'donated_back':
            self.add_gift(step, thing)
        elif reason == 'delivery_error' and was != 'lost':
            self.cancel(thing.cycles[-1])
        else:
            for disk in thing.inside:
                self.disks[disk].data.add('anyone' if was == 'lost' else 'user')
        if reason != 'after_sales':
            thing.owner, thing.is_lent = None, False

    @staticmethod
    def cancel(cycle):
        """A delivery error cancels the last hand-over, and the partner's step before it."""
        cycle[-1].is_cancelled = True
        if cycle[-1].step.act == 'passed_on':
            cycle[-2].is_cancelled = True

    def on_wiped(self, step, thing):
        self.erase(self.disks[step.answers['medium.serial']], step.answers['result'])

    def on_reset(self, step, thing):
        self.erase(self.disks[thing.name + '?'], step.answers['result'])

    def on_imported(self, step, thing):
        for name, outcome in step.answers['log'].items():
            self.disks[name].is_known = True
            if outcome != 'skipped':
                self.erase(self.disks[name], 'success' if outcome == 'good' else outcome)

    def on_disk_destroyed(self, step, thing):
        self.on_wiped(step, thing)
        if step.answers['result'] == 'success':
            thing.inside.discard(step.answers['medium.serial'])

    def on_disk_removed(self, step, thing):
        name = step.answers['medium.serial']
        thing.inside.discard(name)
        self.disks[name].is_known = True
        if step.answers.get('destination') == 'back_to_donor':
            self.disks[name].data = set()
        elif '?' not in name:
            self.disks[name].shop = step.shop

    def on_upgraded(self, step, thing):
        if step.answers['component'] == 'disk':
            name = step.answers['medium.serial']
            thing.inside.add(name)
            self.disks[name] = Disk(set() if step.answers.get('part') == 'new' else {'anyone'},
                                    is_known=True)

    def leave(self, thing, place, harmless=frozenset()):
        thing.place = place
        for name in thing.inside:
            disk = self.disks[name]
            thing.has_left_unwiped |= bool(disk.data - {'user'})
            if disk.data - harmless:
                disk.has_leaked = True
                thing.leaks.add(name)

    def hand_over(self, step, thing):
        said = step.answers
        recipient = ('public_body' if said.get('public') == 'public_body'
                     else said.get('recipient_type', 'final_user'))
        one = HandOver(step, recipient)
        one.has_data = self.holds_data(thing)
        thing.cycles[-1].append(one)
        self.leave(thing, recipient)
        thing.owner, thing.is_lent = recipient, said.get('mode') in ('loan', 'rental')

    def exchange(self, step, old, new):
        self.hand_over(step, new)
        old.cycles[-1][-1].is_exchanged = True
        old.owner, old.is_lent = None, False

    def on_handed_back(self, step, thing):
        self.leave(thing, thing.owner, harmless={'user', 'failed'})

    @staticmethod
    def on_sent(step, thing):
        thing.has_left_unwiped = True  # A change of owner may count as a departure.
        thing.sent_on = step.day
        thing.place, thing.shop, thing.owner = 'sent', step.answers['recipient'], None

    @staticmethod
    def on_refused(step, thing):
        thing.place = 'gone' if step.answers.get('sent_back') == 'yes' else 'refused'

    def on_recycled(self, step, thing):
        self.leave(thing, 'gone')

    def on_lost(self, step, thing):
        self.leave(thing, 'lost')
        thing.owner = None

    @staticmethod
    def on_dismantled(step, thing):
        thing.place = 'gone'

    # --- what must be counted ---

    def counted_hand_overs(self):
        """A cycle counts its first hand-over to a user. A replacement takes over that count, so the
        replaced device can count again."""
        for cycle in (cycle for thing in self.devices() for cycle in thing.cycles):
            is_counted = False
            for one in cycle:
                if one.is_cancelled or one.recipient != 'final_user':
                    continue
                if not is_counted and one.step.act != 'replacement':
                    yield one
                is_counted = not one.is_exchanged
