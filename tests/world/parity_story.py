"""Generates stories that any entrance can record, with their true outcome."""
import random
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta

from model import FIRST_DAY, Computer, Disk, Run
from tools import NWIPE, nwipe_log


@dataclass(eq=False)
class Laptop:
    """The true state of a device, and what the node has been told about it."""
    serial: str
    state: str = ''
    has_wipe: bool = False
    is_clean: bool = False
    is_locked: bool = False
    was_received: bool = False
    is_known_clean: bool = False
    is_confirmed: bool = False  # Somebody has confirmed that it is here, without an arrival.
    is_resold: bool = False  # It may hold the data of its first buyer

    @property
    def disk(self):
        return 'S3T' + self.serial[3:]

    def warnings(self, kind):
        if kind not in ('sold', 'recycled'):
            return set()
        if self.state in ('distributed', 'weee'):
            return {'already_gone'}
        found = {'never_received': not self.was_received, 'not_erased': not self.is_known_clean,
                 'locked': self.is_locked and kind == 'sold'}
        return {code for code, applies in found.items() if applies}


@dataclass
class Action:
    """What a person or a program records. Without a day, it is happening now."""
    kind: str
    laptops: list
    day: str
    answers: dict = field(default_factory=dict)
    is_retried: bool = False
    warnings: dict = field(default_factory=dict)  # the expected codes, by serial number
    unarrived: set = field(default_factory=set)  # the serial numbers of work without an arrival
    confirmed: set = field(default_factory=set)  # those whose presence needs no confirmation

    def contradictions(self, laptop):
        """Returns the codes without which the action is refused for that device."""
        codes = self.warnings[laptop.serial] & {'already_gone', 'never_received'}
        is_bad_news = self.answers.get('result') == 'failure'
        if laptop.serial in self.unarrived and not is_bad_news:
            codes.add('not_arrived')
        if laptop.serial in self.confirmed:
            codes -= {'never_received', 'not_arrived'}
        return codes


@dataclass
class Report:
    """The log of a wipe, which only an import can record."""
    laptop: Laptop
    text: str
    is_good: bool


class Story:
    def __init__(self, seed):
        self.random = r = random.Random(seed)
        self.laptops = [Laptop(f'5CG{seed:05}{letter}7') for letter in 'AKR'[:r.randint(1, 3)]]
        self.steps, self.late_reports = [], []
        self.time = FIRST_DAY + timedelta(days=r.randrange(300))
        self.is_live = False
        self.mistakes = set()
        self.act('received', [one for one in self.laptops if not self.errs('never received', .1)])
        self.pass_time()
        for laptop in self.laptops:
            if not self.errs('no wipe', .1):
                self.wipe(laptop, not self.errs('failed wipe', .25))
        for laptop in self.laptops:
            if laptop.was_received and self.errs('lock', .15):
                self.act('locked', [laptop], lock='firmware_password')
        if r.random() < .3:
            self.pass_time(1)
            self.deliver_late_reports()
            for laptop in self.laptops:
                if not laptop.is_clean:
                    self.wipe(laptop, True)
        self.pass_time()
        self.depart()
        self.deliver_late_reports()

    def errs(self, mistake, probability):
        if happens := self.random.random() < probability:
            self.mistakes.add(mistake)
        return happens

    def pass_time(self, least_days=0):
        self.time += timedelta(days=self.random.choice([least_days, least_days, 2, 9]))
        self.is_live |= self.errs('same second', .15)

    def act(self, kind, laptops, **answers):
        if not laptops:
            return
        day = '' if self.is_live else f'{self.time:%Y-%m-%d}'
        self.steps.append(Action(kind, laptops, day, answers, self.errs('retry', .15),
                                 {one.serial: one.warnings(kind) for one in laptops},
                                 {one.serial for one in laptops if not one.was_received
                                  and kind not in ('received', 'sold', 'recycled')},
                                 {one.serial for one in laptops if one.is_confirmed}))
        for laptop in laptops:
            laptop.is_confirmed |= not laptop.was_received and answers.get('result') != 'failure'
            laptop.was_received |= kind == 'received'
            laptop.is_locked |= kind == 'locked'
            laptop.state = {'sold': 'distributed', 'recycled': 'weee'}.get(kind, 'here')

    def wipe(self, laptop, is_good):
        laptop.has_wipe, laptop.is_clean = True, is_good
        if self.is_live or not laptop.was_received or self.random.random() < .4:
            self.act('wiped', [laptop], result='success' if is_good else 'failure')
            laptop.is_known_clean = is_good
            return
        disk = Disk(laptop.disk, laptop.disk, 'hdd')
        run = Run(Computer(laptop.serial, True, [disk]), {disk: 'good' if is_good else 'failed'})
        end = self.time.replace(hour=self.random.choice([9, 11, 15, 18]), tzinfo=UTC)
        report = Report(laptop, nwipe_log(run, NWIPE['nwipe'], end), is_good)
        if self.errs('late report', .4):
            self.late_reports.append(report)
        else:
            self.deliver(report)

    def deliver(self, report):
        self.steps.append(report)
        report.laptop.is_known_clean = report.is_good

    def deliver_late_reports(self):
        while self.late_reports:
            self.deliver(self.late_reports.pop(0))

    def sell(self, laptops):
        buyer = self.random.choice([('final_user', 'low_income'), ('public_body', 'everyone')])
        self.act('sold', laptops, recipient_type=buyer[0], public=buyer[1],
                 price=str(self.random.randint(40, 200)))

    def depart(self):
        fates = {one: self.random.choice(['sold'] * 4 + ['recycled', '']) for one in self.laptops}
        # An unknown number needs no wipe, so only known laptops leave.
        sold, recycled = ([one for one in self.laptops if fates[one] == fate and one.state]
                          for fate in ('sold', 'recycled'))
        self.sell(sold)
        self.act('recycled', recycled)
        if sold and self.errs('second sale', .2):
            sold[0].is_resold = True
            self.pass_time(1)
            self.sell(sold[:1])


def now_text():
    return datetime.now(UTC).isoformat(timespec='milliseconds')
