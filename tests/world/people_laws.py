#!/usr/bin/python3 -B
"""Plays random histories of people.py at two workshops, and checks these laws after each step:

1. A laptop that holds somebody's data is never shown as erased at a workshop.
2. If such a laptop is handed to a stranger, it raises an alarm.
3. If the records are complete and prove that no data is left, the laptop is shown as erased, and
   it has no alarm unless it has left too early.

At the end:

4. Each stated donor's certificate lists the laptop, and counts it as erased only if that donor's
   data is gone and has not reached a stranger. It does so whenever complete records prove that.
5. trac reassess lists each laptop that waits for another wipe because its wipe was too weak, or
   because a delivery error or a new donation has followed it.

The first histories are typed as commands and into the forms. The others are sent as streams.

usage: people_laws.py BIN_DIR WORK_DIR SEED COUNT
"""
import datetime
import json
import random
import subprocess
import sys
import time
from pathlib import Path

sys.path.append(str(Path(__file__).parent.parent / 'lib'))

from driver import TIMEOUT_S, Workshop  # noqa: E402
from entrances import ActionForm  # noqa: E402
from people import WORKSHOPS, Laptop, advance, donor_number  # noqa: E402

STEPS = 9
TYPED = 12  # the number of histories for commands, and again for forms
FIRST_DAY = datetime.date(2025, 3, 3)
CLEAN = ('erased', 'destroyed', 'no_medium')
# A workshop confirms these contradictions, which follow from a forgotten record.
FORGOTTEN = ('already_gone,already_here,never_left,never_received,not_arrived,held_elsewhere,'
             'wrong_reason,still_away,disputed,not_counted,open_shipment')
FORM_FIELDS = {'type': 'device_type', 'to': 'recipient', 'price': 'price_cents',
               'disk': 'medium.serial'}
TROUBLES = ('left_with_data', 'left_unknown', 'erasure_failed', 'erasure_doubtful',
            'not_erased_yet', 'erasure_too_low')


class Network:
    def __init__(self, programs, work):
        self.work = Path(work)
        self.shops = {name: Workshop(programs, f'{work}/{name}', {'LC_ALL': 'C.UTF-8'})
                      for name in (*WORKSHOPS, 'hub')}
        self.stories, self.violations = {}, []

    def trac(self, name, *words, text='', statuses=(0,)):
        shop = self.shops[name]
        done = subprocess.run(shop.argv('--json', *words), env=shop.environment, input=text,
                              text=True, capture_output=True, timeout=TIMEOUT_S)
        assert done.returncode in statuses, '\n'.join(
            [done.stderr, *(line for serial, story in self.stories.items()
                            if serial in done.stderr for line in story)])
        return json.loads(done.stdout)

    def settle(self):
        deadline = time.monotonic() + TIMEOUT_S
        for name in WORKSHOPS:
            line = f',{self.trac(name, "status")["own_size"]},20'
            while not any(row.startswith(name) and line in row for row in
                          self.shops['hub'].output('members', '--csv', '--detail').stdout.split()):
                assert time.monotonic() < deadline, f'the hub lacks events of {name}'
                time.sleep(0.05)

    def check(self, holds, laptop, law):
        if not holds:
            self.violations.append(f'{law}: {laptop.serial} ({laptop.disk_type})\n  '
                                   + '\n  '.join(self.stories[laptop.serial]))

    # --- entrances ---

    def type_command(self, workshop, fields):
        self.trac(workshop, 'record', fields.pop('action'), fields.pop('serial'),
                  *(f'{name}={value}' for name, value in fields.items()))

    def fill_form(self, workshop, fields):
        shop = self.shops[workshop]
        shop.start_web()
        form = ActionForm(shop.get(f'/device/{fields.pop("serial")}?act={fields.pop("action")}'
                                   '&new=1&thing=device'))
        fields['day'] = fields.pop('date')
        body = form.fields | {'a.' + FORM_FIELDS.get(name, name): value
                              for name, value in fields.items()}
        assert shop.post('/act', body | {'a.confirmed': form.confirmation or ''}), (
            body, shop.last_reply)

    def enter(self, laptops, chance, day):
        streams = {name: '' for name in WORKSHOPS}
        for position, laptop in enumerate(laptops):
            for record in advance(laptop, chance):
                self.stories.setdefault(laptop.serial, []).append(
                    f'{record.workshop} {record.fields}')
                fields = record.fields | {'serial': laptop.serial, 'date': str(day)}
                is_questioned = not record.is_complete or not laptop.is_complete
                if is_questioned:
                    fields['confirm'] = FORGOTTEN
                if position >= 2 * TYPED:
                    streams[record.workshop] += json.dumps(fields) + '\n'
                elif position < TYPED or is_questioned or fields['action'] == 'identified':
                    self.type_command(record.workshop, fields)
                else:
                    self.fill_form(record.workshop, fields)
        for name, text in streams.items():
            if text:
                self.trac(name, 'record', '-', text=text)
        self.settle()

    # --- laws ---

    def check_step(self, name, laptops):
        rows = self.trac(name, 'show', '-', text='\n'.join(one.serial for one in laptops),
                         statuses=range(128))['numbers']
        alarms = {one['device']['value'] for one in self.trac(name, 'alarms')['alarms']}
        for laptop, row in zip(laptops, rows, strict=True):
            if laptop.records and not laptop.away:
                self.check(row['data'] not in CLEAN or not laptop.holds_data(), laptop,
                           'erased with data')
                self.check(row['data'] in CLEAN or not laptop.is_proved_clean()
                           or not laptop.is_complete, laptop, 'not erased')
            if any(record.exposes_data for record in laptop.records):
                self.check(laptop.serial in alarms, laptop, 'no alarm')
            if laptop.is_complete and not any(one.has_left_unproved for one in laptop.data):
                self.check(laptop.serial not in alarms, laptop, 'false alarm')

    def check_certificate(self, donor, gifts):
        answer = self.trac(donor[0], 'certificate', '--donor', donor_number(donor), '--year',
                           str(FIRST_DAY.year), '-o', str(self.work))
        troubled = {serial for key in TROUBLES for serial in answer[key]}
        if answer['devices'] != len(gifts):
            self.violations.append(f'{donor} gave {len(gifts)} laptops, not {answer["devices"]}')
        for laptop, data in gifts:
            is_erased = laptop.serial not in troubled
            self.check(not is_erased or (data.is_gone and not data.has_leaked), laptop,
                       f'certified with the data of {donor}')
            # A disk is not erased while it may hold the data of an earlier donor.
            is_proved = all(one.is_proved_gone and not one.has_left_unproved
                            for one in laptop.data[:data.donor[1] + 1] if one.donor)
            self.check(is_erased or not laptop.is_complete or not is_proved, laptop,
                       f'not certified to {donor}')

    def check_reassessment(self, laptops):
        listed = {row['device'] for row in self.trac('hub', 'reassess')['devices']}
        for laptop in laptops:
            *earlier, last = self.stories[laptop.serial]
            is_weak = "'wiped'" in last and laptop.holds_data() and laptop.is_complete
            follows_shipment = "'received'" in last and "'sent'" in earlier[-1]
            was_kept = "'delivery_error'" in last or follows_shipment
            if is_weak or (was_kept and "'wiped'" in earlier[-2] and laptop.was_clean):
                self.check(laptop.serial in listed, laptop, 'not listed by reassess')

    def play(self, chance, count):
        laptops = [Laptop(f'5CG{chance.getrandbits(32):08X}', chance.choice(['hdd', 'ssd']),
                          chance.choice(['', f'WD{chance.getrandbits(32):08X}']))
                   for _ in range(count)]
        for step in range(STEPS):
            self.enter(laptops, chance, FIRST_DAY + datetime.timedelta(days=3 * step))
            for name in WORKSHOPS:
                here = [one for one in laptops if one.workshop == name]
                if here:
                    self.check_step(name, here)
        gifts = {}
        for laptop in laptops:
            for data in laptop.data:
                gifts.setdefault(data.donor, []).append((laptop, data))
        gifts.pop(None)
        for donor, of_donor in gifts.items():
            self.check_certificate(donor, of_donor)
        self.check_reassessment(laptops)


def main(programs, work, seed, count):
    network = Network(programs, work)
    try:
        network.play(random.Random(int(seed)), int(count))
    finally:
        for shop in network.shops.values():
            shop.kill_clients()
        by_law = {}
        for text in sorted(network.violations, key=len):
            by_law.setdefault(text.split(':')[0].split(' (')[0], []).append(text)
        for texts in by_law.values():
            print(f'{len(texts)} times, such as', *texts[:2], sep='\n')
    return 1 if network.violations else 0


if __name__ == '__main__':
    sys.exit(main(*sys.argv[1:]))
