"""A model of a laptop, of the people who put data on its disk, and of what workshops record.

Each record is true, but a hand-over, a return or the arrival of a shipment may be forgotten. The
model omits the histories whose records are exactly those of another, complete history, because no
rule can tell the two apart:

- both a hand-over and the return that follows it are forgotten;
- a lent laptop comes back unrecorded, and is then given or sold, as if the loan had become a gift;
- a laptop comes back unrecorded, and is then lost, as if by its user;
- a laptop comes back unrecorded from a partner, and then leaves, as if from that partner.
"""
from dataclasses import dataclass, field

WORKSHOPS = ('lac', 'pont')
SENSITIVITIES = (None, 'standard', 'personal_data', 'personal_data', 'restricted')
WIPES = {'overwrite': {'technique': 'overwrite', 'verification': 'no_verification'},
         'verified': {'technique': 'overwrite', 'verification': 'full'},
         'purge': {'technique': 'block_erase', 'verification': 'full'}}
HOUSEHOLD = {'public': 'low_income', 'department': '31'}
DEPARTURES = {'given': HOUSEHOLD, 'lent': HOUSEHOLD, 'sold': HOUSEHOLD | {'price': '40'},
              'partner': HOUSEHOLD | {'recipient_type': 'intermediary'},
              'lost': {'nature': 'theft'}}
RETURNS = {'given': ('after_sales', 'donated_back', 'delivery_error', 'replaced'),
           'sold': ('after_sales', 'donated_back', 'delivery_error', 'refunded'),
           'lent': ('loan_ended', 'after_sales', 'delivery_error'),
           'partner': ('from_partner', 'delivery_error'),
           'lost': ('found',)}


def is_enough(wipe, disk_type, sensitivity):
    if sensitivity == 'personal_data':
        return wipe == 'purge' or (wipe == 'verified' and disk_type == 'hdd')
    return sensitivity != 'restricted'


@dataclass(eq=False)
class Data:
    """The files of a donor or of a user."""
    sensitivity: str = None
    donor: tuple = None  # the workshop that it gave to, and the number of that gift
    is_gone: bool = False
    is_proved_gone: bool = False  # The records are enough to show that.
    has_leaked: bool = False  # A recorded hand-over took it to a stranger.
    has_left_unproved: bool = False


@dataclass
class Record:
    workshop: str
    fields: dict
    is_complete: bool  # No earlier record is missing.
    exposes_data: bool = False


@dataclass
class Laptop:
    serial: str
    disk_type: str
    disk_number: str  # "" if nobody records it
    workshop: str = 'lac'
    away: str = ''  # how it has left, or "sent" while it travels
    recorded_away: str = ''  # the same according to the records
    is_type_recorded: bool = False
    has_new_disk: bool = False
    is_in_repair: bool = False
    is_complete: bool = True
    was_clean: bool = False  # by complete records, when it last left
    data: list = field(default_factory=list)
    records: list = field(default_factory=list)

    def holds_data(self):
        return not all(one.is_gone for one in self.data)

    def is_proved_clean(self):
        return all(one.is_proved_gone for one in self.data)

    def knows_its_disk(self):
        """Whether a workshop can say which disk it takes out."""
        return (not self.has_new_disk and self.is_complete
                and (self.disk_number or len(self.data) == 1))

    def record(self, action, exposes_data=False, **fields):
        fields = {name: value for name, value in fields.items() if value}
        self.records.append(Record(self.workshop, {'action': action, **fields}, self.is_complete,
                                   exposes_data))

    def forget(self):
        self.is_complete = False

    # --- at a workshop ---

    def donate(self, workshop, sensitivity):
        self.workshop, self.away, self.recorded_away = workshop, '', ''
        self.data.append(Data(sensitivity, (workshop, len(self.data))))
        self.record('received', maker='HP', type='laptop', donor_type='company',
                    donor=donor_number(self.data[-1].donor), sensitivity=sensitivity)

    def name_disk(self):
        if self.disk_number:
            return {'medium.serial': self.disk_number}
        return {'disk': 'fitted'} if self.has_new_disk else {}

    def wipe(self, wipe, states_type):
        self.is_type_recorded |= states_type
        self.is_in_repair = False
        recorded_type = self.disk_type if self.is_type_recorded else None
        for one in self.data:
            one.is_gone |= is_enough(wipe, self.disk_type, one.sensitivity)
            one.is_proved_gone |= is_enough(wipe, recorded_type, one.sensitivity)
        self.record('wiped', result='success', **WIPES[wipe], **self.name_disk(),
                    **{'medium.type': self.disk_type if states_type else None})
        self.recorded_away = ''

    def replace_disk(self):
        old = self.disk_number or 'original'
        self.disk_number = self.disk_number and self.disk_number + 'N'
        self.has_new_disk, self.is_type_recorded, self.is_in_repair = True, False, False
        for one in self.data:
            one.is_gone = one.is_proved_gone = True
        self.record('disk_changed', old_disk=old, destination='to_destruction', part='new',
                    **{'medium.serial': self.disk_number})
        self.record('disk_destroyed', disk=old, method='shredding', result='success')
        self.recorded_away = ''

    # --- departures ---

    def leave(self, way, is_recorded):
        self.away, self.is_in_repair = way, False
        self.was_clean = self.is_complete and self.is_proved_clean()
        for one in self.data:
            one.has_leaked |= is_recorded and not one.is_gone
            one.has_left_unproved |= not one.is_proved_gone
        if is_recorded:
            self.recorded_away = way
            self.record('given' if way == 'partner' else way, self.holds_data(), **DEPARTURES[way])
        else:
            self.forget()
        self.data.append(Data())

    def hand_back(self, way):
        self.away, self.recorded_away, self.is_in_repair = way, way, False
        self.record('handed_back')

    def ship(self):
        for one in self.data:
            one.has_left_unproved |= not one.is_proved_gone
        addressee = WORKSHOPS[self.workshop == WORKSHOPS[0]]
        self.record('sent', to=addressee, nature='possession')
        self.workshop, self.away, self.recorded_away = addressee, 'sent', 'sent'
        self.is_in_repair = False

    # --- returns ---

    def resurface(self, sensitivity):
        """The addressee has forgotten the arrival and the sale, and the buyer donates it."""
        self.leave('sold', is_recorded=False)
        self.donate(self.workshop, sensitivity)

    def come_back(self, reason):
        self.is_in_repair = reason == 'after_sales' and self.is_complete and self.away != 'lent'
        self.away = ''
        if not reason:
            self.forget()
            return
        self.recorded_away = ''
        self.is_complete &= reason != 'replaced'  # The replacement is not recorded.
        self.record('arrived') if reason == 'shipment' else self.record('returned', reason=reason)


def donor_number(donor):
    """A SIREN for each donor, whose last digit is the key of Luhn."""
    digits = f'8{WORKSHOPS.index(donor[0])}0000{donor[1]:02}'
    total = sum(sum(divmod(int(digit) * (1 + i % 2), 10)) for i, digit in enumerate(digits))
    return digits + str(-total % 10)


def move_away(laptop, chance):
    ways = [way for way in DEPARTURES if way != 'lost' or not laptop.recorded_away]
    if laptop.recorded_away == 'lent':
        ways = ['lent']
    laptop.leave(chance.choice(ways), chance.random() > 0.15)


def work(laptop, chance):
    draw = chance.random()
    if laptop.is_in_repair and draw < 0.3:
        laptop.hand_back('given')
    elif draw < 0.45 or laptop.recorded_away == 'partner':
        wipes = [wipe for wipe in WIPES if wipe != 'purge' or laptop.disk_type == 'ssd']
        laptop.wipe(chance.choice(wipes), chance.random() < 0.5)
    elif draw < 0.55 and laptop.knows_its_disk():
        laptop.replace_disk()
    elif draw < 0.7 and laptop.is_complete:
        laptop.ship()
    else:
        move_away(laptop, chance)


def bring_back(laptop, chance):
    draw = chance.random()
    if laptop.away == 'sent' and draw < 0.2:
        laptop.resurface(chance.choice(SENSITIVITIES))
    elif laptop.away == 'sent':
        laptop.come_back('shipment' if draw < 0.6 else None)
    elif draw < 0.3 and laptop.away in ('given', 'sold'):
        laptop.donate(chance.choice(WORKSHOPS), chance.choice(SENSITIVITIES))
    elif draw > 0.85 and laptop.recorded_away == laptop.away:
        laptop.come_back(None)
    else:
        laptop.come_back(chance.choice(RETURNS[laptop.away]))


def advance(laptop, chance):
    """Makes one step, and returns its records."""
    laptop.records = []
    if not laptop.data:
        laptop.donate(laptop.workshop, chance.choice(SENSITIVITIES))
        if laptop.disk_number:
            laptop.record('identified', type='laptop', medium=laptop.disk_number)
    elif laptop.away:
        bring_back(laptop, chance)
    else:
        work(laptop, chance)
    return laptop.records
