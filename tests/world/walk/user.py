"""Takes steps in the product, and invents them from what its pages offer."""
import contextlib
import datetime
import hashlib
import re
import sqlite3
import time
from collections import Counter

import disks
import entrances
import exemptions
import mistakes
from entrances import ENTRANCES, Recorded, log_size, now
from network import TIMEOUT_S, Form, text
from truth import (ANNOUNCED, DONOR_TYPES, HAND_OVERS, LAPTOPS, LOOSE, MAKER, ON_DISKS, PHONES,
                   SENSITIVITIES, SHOPS, THINGS, UNUSED, Step, World, disk_type, report_of)

YEAR = (datetime.date.today() - datetime.timedelta(days=100)).year  # Its March is over.
AGREEMENT = 'SIEG'
LOT = 'MAIRIE-7'  # All donors give their lists this name.
TYPED = {'person': 'Awa Diallo', 'reserved_for': 'Awa Diallo', 'price_cents': '50',
         'amount_cents': '30', 'minutes': '20', 'before_bytes': '4 GB', 'after_bytes': '8 GB'}
DISK_NAMES = ('WD-', 'original', 'fitted', 'other')  # Such choices are listed disks.
EDITS = {'model': 'ProBook 450', 'year': '2021', 'memory_bytes': '16',
         'due': f'{YEAR}-09-30'}
# These fields of these actions are corrected later, from one of the values to another.
AMENDMENTS = {'price_cents': ({'sold', 'sold_dear'}, ['50', '80', '120']),
              'amount_cents': ({'cost'}, ['30', '200', '300']),
              'public': ({'given', 'sold', 'lent'}, ['low_income', 'everyone']),
              'technique': ({'wiped'}, ['overwrite', 'crypto_erase'])}
# The user does not choose these answers at random.
FACTS = {'origin', 'donor_type', 'device_type', 'medium.type', 'confirmed', 'mode', 'disks',
         'medium.serial', 'old_disk'}
# These answers have the short names of truth.py.
NAMED = {'serial', 'medium.serial', 'old_disk', 'donor'}
# The truth depends on these answers, also if they are preselected.
DECISIVE = {'mode', 'recipient_type', 'public', 'result', 'reason', 'component', 'part',
            'destination', 'sent_back', 'origin', 'technique', 'verification', 'nature'}
# These techniques cannot be true of that type of disk.
IMPOSSIBLE = {'hdd': {'block_erase', 'nvme_format'}, 'ssd': {'nvme_format'},
              'emmc': {'ata_secure_erase', 'nvme_format'}, 'other': set()}
# Menus omit these actions. The form of the host has a tab or questions for each.
HOSTED = {'sold_dear': 'sold', 'rented': 'lent', 'sorted': 'tested', 'graded': 'ready',
          'installed': 'ready'}
IN_TRAY = {'received', 'tested', 'ready', 'stored', 'given', 'lent', 'sent', 'recycled', 'graded',
           'reset'}


def with_check_digit(digits):
    doubled = sum(sum(divmod(int(d) * (2 - i % 2), 10)) for i, d in enumerate(reversed(digits)))
    return digits + str(-doubled % 10)


class Story:
    """Stories share a network, so each has its own serial numbers, donors and requests."""

    def __init__(self, network, number):
        self.network, self.number = network, number
        self.taken = []  # Each is a step, what it has recorded, and what its undo has, or None.
        self.checks = []  # These laws concern the last step.
        self.entrances = Counter()
        self.remedies = {}  # The function that corrects the mistake about each device.
        self.unanswered = {}  # The reference of the removal that states no disk, by device.
        # An arrival keeps the lot that it got while an earlier stay of its device was undone.
        self.restored_stays = 0
        self.disk_work = 0  # The share of the steps on laptops that are about their disks.
        self.late_corrections = Counter()  # Those that followed another step of the device.
        self.known = (None, None)  # This is the world after some steps.
        self.last_shop, self.exchanged = 'alpha', None  # All nodes have these steps.
        self.declined = Counter()  # The offered steps, by reason, action and place of the device.
        self.alpha = network.nodes['alpha']
        for donor in DONOR_TYPES:
            self.announce(donor)
        self.requests = [f'n-{number:06x}{i}' for i in range(3)]
        for code in self.requests:
            self.alpha.trac('record', 'need_requested', 'device_type=laptop', 'public=low_income',
                            'need=' + code, f'date={YEAR}-01-03')

    def real(self, name):
        """Returns the serial number, the IMEI or the SIRET for a short name."""
        if name in DONOR_TYPES:
            siren = with_check_digit(f'{21 if name == "town" else 73}{self.number:06}')
            return with_check_digit(siren + '0001')
        digits = int(hashlib.sha256(f'{self.number} {name}'.encode()).hexdigest(), 16) % 10**9
        if name in set(PHONES):
            return with_check_digit(f'35693{digits:09}')
        return '' if '?' in name else f'{"5CG" if name in LAPTOPS + UNUSED else "WD-WX"}{digits:09}'

    def numbers(self, name):
        """Returns the serial number and the IMEI of a device, either of which may be empty."""
        if name not in PHONES:
            return self.real(name), ''
        return f'LGC{self.number:07}' * (name != 'R'), self.real(name)

    def announce(self, donor):
        path = self.alpha.work + '/list.csv'
        with open(path, 'w') as out:
            print('kind,donor_type,serial,imei,maker,device_type,count,agreement,lot,sensitivity',
                  file=out)
            for name, sensitivity in ANNOUNCED.items():
                if THINGS[name][0] == donor:
                    print('donation_announced', DONOR_TYPES[donor], *self.numbers(name), MAKER,
                          type_of(name), 1, AGREEMENT * (donor == 'town'), LOT, sensitivity,
                          sep=',', file=out)
        self.alpha.trac('import', path, '--date', f'{YEAR}-01-02', '--donor', self.real(donor),
                        may_fail=True)
        disks.review(self.alpha, accepts_all=True)  # Two phones have the same serial number.

    @staticmethod
    def name_of(step):
        return name_of(step)

    def steps(self, flipped=None):
        """Returns the steps that stand, as they would if step `flipped` were undone or restored."""
        return [step for rank, (step, _, undo) in enumerate(self.taken)
                if (undo is None) != (rank == flipped)]

    def world(self):
        if self.known[0] != self.taken:
            self.known = (self.taken[:], World(self.steps()))
        return self.known[1]

    def go_to(self, shop):
        """Work moves to another workshop only after the nodes have exchanged their events."""
        if shop != self.last_shop and self.exchanged != self.taken:
            self.network.settle()
            self.exchanged = self.taken[:]
        self.last_shop = shop
        return self.network.nodes[shop]

    # --- pages ---

    def number_of(self, step):
        return self.world().things[step.thing].number_at(step.shop)

    def path(self, step):
        said = step.answers
        number = said.get('at') or said.get('typo') or self.number_of(step)
        return f'/device/{self.real(number)}?' + 'thing=disk&' * (number == LOOSE)

    def offers(self, step):
        """Returns the actions on the page of the step's device, the suggested ones first."""
        page = self.go_to(step.shop).page(self.path(step))
        listed = re.findall(r'href="\?(?:thing=disk&amp;)?act=(\w+)', page)
        hosted = [act for act, host in HOSTED.items() if host in listed and act not in listed]
        return listed + hosted

    def form(self, step):
        """Returns the form of a step, which is empty if the application does not offer it."""
        node, said, things = self.go_to(step.shop), step.answers, self.world().things
        if step.act == 'replacement':
            old, new = (self.real(things[name].number_at(step.shop))
                        for name in (step.thing, said['with']))
            is_offered = 'replaced' in self.offers(step)
            return Form(node.page(f'/device/{new}?act=replacement&replaces={old}') * is_offered)
        if step.act not in self.offers(step) and not is_unexpected_arrival(step):
            return Form('')
        if 'also' not in said:
            return Form(node.page(f'{self.path(step)}act={step.act}'))
        node.send('/tray', {'do': 'empty'})
        for name in step.thing, said['also']:
            node.send('/tray', {'do': 'put', 'code': self.real(things[name].number_at(step.shop))})
        form = Form(node.page('/tray?act=' + step.act))
        return form if len(form.sent.get('device', [])) == 2 else Form('')

    # --- taking a step ---

    def take(self, step):
        """Returns the step with all its answers if it was possible and is recorded, or None."""
        if step.act in ('undo', 'restore'):
            return self.flip(step)
        if step.act in ('late', 'amended'):
            return self.revise(step)
        if step.act in ('mistake', 'mended', 'renumbered'):
            return self.err_or_correct(step)
        if step.act == 'stranger':
            is_here = self.world().things[step.thing].place == 'here'
            return step if is_here and step.thing != LOOSE else None
        other_way = {'imported': self.import_log, 'described': self.scan,
                     'confirmed': self.confirm, 'typed_arrival': self.type_arrival,
                     'delivery_closed': self.close_delivery, 'answered': self.answer}.get(step.act)
        if not other_way:
            return self.submit(step)
        if self.world().objection(step):
            return None
        node = self.go_to(step.shop)
        start = log_size(node)
        other_way(node, step)
        node.pages = {}
        has_undo = step.act in ('imported', 'delivery_closed')
        self.taken.append((step, recorded_since(node, start) if has_undo else None, None))
        return step

    def err_or_correct(self, step):
        if self.world().objection(step):
            return None
        if step.act == 'mistake':
            remedy = mistakes.make(self, step)
            if not remedy:
                return None
            self.remedies[step.thing] = remedy
        elif step.act == 'mended':
            self.go_to(step.shop)
            self.network.errors += filter(None, [self.remedies.pop(step.thing)(via(step))])
        else:
            mistakes.renumber(self, step)
        self.count_if_late(step)
        for node in self.network.nodes.values():
            node.pages = {}
        self.taken.append((step, None, None))
        return step

    def count_if_late(self, step):
        own = [one for one in self.steps() if step.thing in things_of(one)]
        if step.act == 'mended' and own[-1].act != 'mistake':
            mistake = self.world().mistakes[step.thing].answers
            self.late_corrections[mistake.get('field', mistake['kind'])] += 1
        elif (step.act == 'renumbered' or 'serial' in step.answers) and len(own) > 1:
            self.late_corrections[f'number or maker at {step.shop}'] += 1

    def declines(self, step, reason):
        """Counts a step that the application has offered, if there is a reason against it."""
        if reason:
            thing = self.world().things.get(step.thing)
            place = 'on a shelf' if 'at' in step.answers else thing.place if thing else 'any'
            self.declined[reason, step.act, place] += 1
        return bool(reason)

    def typed_answers(self, step, form):
        typed = {'a.' + name: [self.real(value) if name in NAMED else value]
                 for name, value in step.answers.items()
                 if 'a.' + name in form.choices or name == 'origin'}
        if 'a.request' in typed:
            typed['a.request'] = [code for code in [self.requests[int(step.answers['request'])]]
                                  if code in form.choices['a.request']] or ['']
        typed |= disks.state_disks(self, step, form)
        # A removal takes the type of a listed disk, for which trac scan does not ask.
        is_listed = step.act == 'disk_removed' and set(typed.get('a.medium.serial', [])) & set(
            form.choices.get('a.medium.serial', [])) - {'another'}
        if 'a.medium.type' in form.choices and not is_listed:
            typed['a.medium.type'] = [disk_type(disk_of(step))]
        if 'a.day' in form.sent:
            typed['a.day'] = [step.day]
        return typed

    def submit(self, step):
        form, node = self.form(step), self.network.nodes[step.shop]
        preset = {name[2:]: value[-1] for name, value in form.sent.items()
                  if name[2:] in DECISIVE and value[-1]}
        step = step._replace(answers=preset | step.answers)
        objection = self.world().objection(step)
        if not form.sent or (objection and is_unexpected_arrival(step)) or self.declines(
                step, objection):
            return None
        if 'log' in step.answers:
            disks.import_log(self, node, report_of(step))
            form = self.form(step)
        typed, start = self.typed_answers(step, form), log_size(node)
        if typed.get('a.old_disk') == ['none']:
            step = step._replace(answers=step.answers | {'none_out': True})
        self.count_if_late(step)
        if step.answers.get('unsure'):
            disks.record_unsure(self, node, step)
            self.unanswered[step.thing] = f'{node.name}/{start}'
            self.taken.append((step, None, None))
            return step
        if step.act == 'edited' and via(step) != 'app':
            return self.edit(node, step, {name[2:]: value[0] for name, value in typed.items()})
        for _ in range(3):  # The page may ask for a confirmation.
            page = node.send('/act', form.sent | typed)
            if not page:
                warnings = set(form.sent.get('a.confirmed', [''])[0].split(',')) - {''}
                recorded = self.repeat(node, step, via(step), recorded_since(node, start), warnings)
                # An undo would leave the report of late work behind.
                self.taken.append((step, None if 'log' in step.answers else recorded, None))
                return step
            form = Form(page) if Form(page).sent else form
        if self.world().is_mistaken(step):
            return None  # A wrong record may contradict the step, and the page says so.
        if step.act != 'edited' or 'serial' in step.answers:
            node.errors.append(f'{step.act} is refused: {text(page.split("<main")[-1])[:500]}')
        return None

    def repeat(self, node, step, entrance, recorded, warnings=None, is_late=False):
        """Undoes a step and records it at another entrance, with the same result."""
        thing, is_disk = self.world().things[step.thing], step.thing == LOOSE
        if self.world().is_mistaken(step) and entrance == 'scan':
            entrance = 'api'
        if entrance == 'app' or exemptions.needs_application(step, recorded):
            self.entrances['app'] += 1
            return recorded
        event = entrances.read_event(node, recorded.indexes[0])
        if not exemptions.can_state_none(step, entrance) or (
                entrance == 'scan' and not exemptions.can_scan(step, event)):
            entrance = 'record'
        self.entrances[entrance] += 1
        number = step.answers.get('at') or step.answers.get('typo') or thing.number_at(step.shop)
        serial, imei = self.numbers(number)
        identifiers = {'serial': serial, 'imei': imei,
                       'maker': serial and step.answers.get('maker', thing.maker_at(step.shop))}
        identifiers = {name: value for name, value in identifiers.items() if value and not is_disk}
        private = {'old_disk': 'none'} if step.answers.get('none_out') else {}
        if event['kind'] == 'reserved':  # trac show does not print the request of a reservation.
            codes = [one['request'] for one in node.trac('requests')['requests']
                     if one.get('device') in {serial, imei} - {''}]
            private['need'] = (codes + ['n-0000abcd'])[0]
        elif entrance == 'record' and 'request' in step.answers and 'need' not in event:
            private['need'] = ''  # The user has chosen "no request", whatever is reserved.
        node.errors += filter(None, [entrances.undo(node, entrance, recorded, now())])
        start = log_size(node)
        said = entrances.record(node, entrance, action_of(step, event), self.real(number),
                                identifiers, event | private)
        if not node.errors:
            both = map(entrances.comparable, (entrances.read_event(node, start), event))
            both = map(entrances.without_citation, both) if is_late else both
            # A failure is recorded at once, so the page has no confirmations to compare with.
            is_asked = warnings is not None and event.get('result', 'success') == 'success'
            self.checks += [(f'entrances: {entrance} records the same event', *both),
                            (f'entrances: {entrance} gives the same warnings', said,
                             said if not is_asked or self.world().is_mistaken(step)
                             else warnings - entrances.UNCONFIRMED)]
        return recorded_since(node, start)

    def edit(self, node, step, fields):
        """Edits a device outside the application. The API takes a new number in the arrival."""
        start, device = log_size(node), self.real(self.number_of(step))
        arrivals = [recorded for one, recorded, undo in self.taken
                    if (one.act, one.thing, undo) == ('received', step.thing, None)]
        if via(step) == 'api' and 'serial' in fields:
            refusal = entrances.edit_event(node, 'api', arrivals[-1].indexes[0], fields)
        else:
            command = ['record', 'edited'] if via(step) == 'record' else ['edit', '--merge']
            refusal = fields and entrances.run(node, *command, device,
                                               *entrances.words_of(fields)).get('detail')
        node.pages = {}
        if refusal and '--merge' in refusal:
            return self.edit(node, step._replace(answers=step.answers | {'via': 'scan'}), fields)
        node.errors += [refusal] * bool(refusal and 'serial' in fields)
        if log_size(node) == start:
            return None
        self.taken.append((step, recorded_since(node, start), None))
        return step

    def rank_of(self, step):
        return max((i for i, one in enumerate(self.taken) if name_of(one[0]) == step.answers['of']),
                   default=None)

    def revise(self, step):
        """Corrects one field of an earlier step, or moves its record to the end of the log."""
        rank = self.rank_of(step)
        target, recorded, undo = (None, None, None) if rank is None else self.taken[rank]
        if (not recorded or undo or exemptions.needs_application(target, recorded)
                or self.world().is_mistaken(target)):
            return None
        others = [one for one, _, _ in self.taken
                  if one is not target and things_of(one) & things_of(target)]
        changes = step.answers.get('to', {})
        if changes and changes.items() <= target.answers.items():
            return None
        revised = target._replace(answers=target.answers | changes | {step.act: True})
        is_possible = World(revised if one is target else one for one in self.steps()).is_possible
        reason = (exemptions.NEEDED_LATER if not is_possible else
                  exemptions.objection_to_lateness(target, others) if step.act == 'late' else
                  exemptions.OWN_TERMS * any(one.act == 'replacement' for one in others))
        if self.declines(step._replace(thing=''), reason):
            return None
        node = self.go_to(target.shop)
        if step.act == 'late':
            recorded = self.repeat(node, target, via(step), recorded, is_late=True)
        else:
            fields = {name.removesuffix('_cents'): value for name, value in changes.items()}
            node.errors += filter(None, [
                entrances.edit_event(node, via(step), recorded.indexes[0], fields)])
        self.taken[rank] = (revised, recorded, None)
        return step._replace(shop=target.shop, thing=target.thing)

    def flip(self, step):
        """Undoes an action of any age, or restores it, if all other steps remain possible."""
        rank = self.rank_of(step)
        target, action, undo = (None, None, None) if rank is None else self.taken[rank]
        if not action or (undo is None) != (step.act == 'undo') or self.world().is_mistaken(target):
            return None
        if self.declines(step._replace(thing=''), self.objection_to_flip(rank)):
            return None
        node = self.go_to(target.shop)
        start = log_size(node)
        if undo and via(step) == 'import':  # A row has whole seconds, and must follow the undo.
            time.sleep(1 - time.time() % 1)
        refusal = entrances.undo(node, via(step), undo or action, now())
        requests = Counter(one.answers.get('request') for one in self.steps(flipped=rank))
        is_edited = any(one.act == 'edited' and things_of(one) & things_of(target)
                        for one, _, _ in self.taken)
        if not refusal:
            self.restored_stays += bool(undo) and target.act in ('refused', 'received')
            self.taken[rank] = (target, action, None if undo else recorded_since(node, start))
        elif log_size(node) > start or not (
                max(requests[n] for n in '012') > 1 if 'has met the same request' in refusal
                else is_edited and re.search('(corrected|edited) since', refusal)):
            node.errors.append(f'{step.act} is refused: {refusal[:500]}')
        return step._replace(shop=target.shop, thing=target.thing)

    def objection_to_flip(self, rank):
        target, _, undo = self.taken[rank]
        if not World(self.steps(flipped=rank)).is_possible:
            return exemptions.NEEDED_LATER
        later = [one for one, _, _ in self.taken[rank + 1:] if things_of(one) & things_of(target)]
        return exemptions.objection_to_flip(target, bool(undo), later)

    def answer(self, node, step):
        disks.answer_removal(self, node, step)

    def type_arrival(self, node, step):
        """A device comes from the other workshop, and a script records the number that it has."""
        kind = 'imei' if step.thing in PHONES else 'serial'
        node.insist('record', 'received', f'{kind}={self.real(step.thing)}', 'origin=network',
                    f'maker={MAKER}', f'date={step.day}')

    def close_delivery(self, node, step):
        """The button puts the missing devices of one donor on the tray."""
        donor = step.answers['donor']
        node.send('/tray', {'do': 'empty'})
        node.send('/tray', {'do': 'close_donor', 'code': self.real(donor)})
        form = Form(node.page('/tray'))
        said = [device.split()[-1] for device in form.sent.get('device', [])]
        right = [self.real(thing.name) for thing in self.world().expected(donor)]
        if sorted(said) != sorted(right) or node.send('/act', form.sent | {'a.day': [step.day]}):
            node.errors.append(f'the delivery is not closed: the tray has {said}, not {right}')

    def time_of(self, step):
        """Each report of a day is later than the one before it."""
        earlier = sum('log' in one.answers and report_of(one).day == step.day
                      for one, _, _ in self.taken)
        return f'{step.day}T{15 + earlier}:00'

    def import_reset(self, node, step):
        """A list of resets has the serial number too, which does not tell P from Q."""
        is_done = 'good' in step.answers['log'].values()
        with open(node.work + '/resets.csv', 'w') as out:
            print('N° de série;IMEI;Marque;Réinitialisé;Date', file=out)
            print(*self.numbers(step.thing), MAKER, 'oui' if is_done else 'échec',
                  self.time_of(step), sep=';', file=out)
        with open(node.work + '/map', 'w') as mapping:
            print('kind=data_erased', file=mapping)
        is_mistaken = self.world().is_mistaken(step)
        node.trac('import', '--map', mapping.name, out.name, may_fail=is_mistaken)
        disks.review(node, is_mistaken)

    def import_log(self, node, step):
        if step.thing in PHONES:
            return self.import_reset(node, step)
        return disks.import_log(self, node, step)

    def scan(self, node, step):
        serial = self.real(self.number_of(step))
        lines = [serial, f'date={step.day}', 'identified', type_of(step.thing)] + [''] * 8
        # A device whose arrival was withdrawn by mistake seems to be new.
        if self.world().is_mistaken(step) and 'Its maker' in node.command_text(
                'scan', lines=serial + '\n'):
            lines.insert(1, self.world().things[step.thing].maker_at(step.shop) or '')
        said = node.command_text('scan', lines='\n'.join(lines), may_fail=True)
        if self.world().is_mistaken(step) and 'CAREFUL' in said:  # The choice must be repeated.
            lines.insert(lines.index('identified'), 'identified')
            said = node.command_text('scan', lines='\n'.join(lines), may_fail=True)
        if self.world().is_mistaken(step):
            said += entrances.accept_refused(node, said)
        node.errors += [said] * (f'{serial}, identified' not in said or 'recorded: 1 ' not in said)

    def confirm(self, node, step):
        """Presses the button that the home page must offer."""
        self.network.settle()
        item = self.real(step.answers.get('at', step.thing))
        forms = [Form(markup, '/confirm-shipment').sent
                 for markup in re.findall('<form.*?</form>', node.page('/device/' + item)
                                          + node.page('/'), re.S)]
        forms = [form for form in forms if form.get('device') == [item]]
        if forms:
            node.send('/confirm-shipment', forms[0])
        else:
            node.errors.append(f'no page offers to confirm the shipment of {item}')


def type_of(name):
    return 'smartphone' if name in PHONES else 'laptop'


def disk_of(step):
    return step.answers.get('at') or step.answers.get('medium.serial') or step.thing


def things_of(step):
    return {step.thing, *(step.answers.get(key) for key in ('with', 'also', 'typo'))} - {None}


def is_unexpected_arrival(step):
    return step.answers.get('origin') == 'network' or 'typo' in step.answers


def via(step):
    return step.answers.get('via', 'app')


def action_of(step, event):
    """Returns the word for trac record. An action does not take a field that it implies."""
    is_implied = step.act in ('arrived', 'reset', 'handed_back', 'unreserved')
    return event['kind'] if is_implied else step.act


def recorded_since(node, start):
    """The action has the id that the button "Undo" or "Restore" has on a page of the history."""
    with contextlib.closing(sqlite3.connect(f'file:{node.home}/bench/private.db?mode=ro',
                                            TIMEOUT_S, uri=True)) as db:
        row = db.execute('SELECT id, entries FROM actions ORDER BY seq DESC').fetchone()
    is_new = row and re.match(rf'{node.name}/{start}\b', row[1])
    indexes = range(start, log_size(node))
    return Recorded(row[0] if is_new else None, indexes) if indexes else None


def name_of(step):
    return f'{step.day[5:]} {step.thing} {step.act}'


# --- inventing steps ---

def other_shop(shop):
    return SHOPS[shop == SHOPS[0]]


def corrections(world, day):
    """Returns the steps that end all mistakes."""
    steps = [Step(day, one.shop, name, 'mended', {}) for name, one in world.mistakes.items()]
    steps += [Step(day, one.shop, name, 'answered', {}) for name, one in world.unanswered.items()]
    for thing in world.mistyped():
        shop = SHOPS[int(day[8:]) % 2] if thing.has_travelled else 'alpha'
        steps.append(Step(day, shop, thing.name, 'renumbered', {}) if thing.is_corrected_late else
                     Step(day, shop, thing.name, 'edited', {'serial': thing.name, 'brand': MAKER}))
    for sender, name in world.unconfirmed:
        steps.append(Step(day, other_shop(world.disks[name].shop), LOOSE, 'confirmed', {'at': name})
                     if sender == 'at' else Step(day, sender, name, 'confirmed', {}))
    return steps


def invent_unusual(story, dice, day, thing):
    """Returns a step that no button of the device's page leads to."""
    world, shop = story.world(), thing.shop
    report = disks.invent_report(dice, thing.inside)
    taken = [name_of(step) for step, _, _ in story.taken]
    undone = [name_of(step) for step, _, undo in story.taken if undo]
    steps = [Step(day, shop, thing.name, 'imported', report)] * 6 * bool(report)
    steps += [Step(day, shop, thing.name, 'described', {}),
              Step(day, other_shop(shop), thing.name, 'stranger', {}),
              Step(day, other_shop(shop), thing.name, 'received', {'origin': 'network'}),
              Step(day, other_shop(shop), thing.name, 'typed_arrival', {}),
              Step(day, 'alpha', '', 'delivery_closed', {'donor': THINGS[thing.name][0]})]
    steps += [Step(day, shop, thing.name, 'typed_arrival', {})] * 20 * (
        thing.place == 'sent')
    steps += [Step(day, shop, thing.name, 'undo', {'of': name})
              for name in taken[-1:] + dice.choices(taken, k=2)]
    steps += [Step(day, shop, thing.name, 'restore', {'of': name}) for name in undone[-2:]]
    return dice.choice(steps + corrections(world, day) * 4)


def invent_revision(story, dice, day):
    """Returns a step that corrects a field of an earlier one, or records that one late."""
    steps = story.steps()
    changes = [(one, {name: dice.choice([v for v in values if v != one.answers[name]])})
               for one in steps
               for name, (acts, values) in AMENDMENTS.items()
               if one.act in acts and one.answers.get(name) in values]
    if changes and dice.random() < 0.5:
        target, to = dice.choice(changes)
        return Step(day, 'alpha', '', 'amended', {'of': name_of(target), 'to': to})
    return Step(day, 'alpha', '', 'late', {'of': name_of(dice.choice(steps)),
                                           'via': dice.choice(['record', 'import', 'api'])})


def at_any_entrance(step, dice):
    return step._replace(answers={'via': dice.choice(ENTRANCES)} | step.answers)


def choose_action(story, dice, day, thing):
    """Returns a step without the answers to its form."""
    world, said = story.world(), {}
    goes_elsewhere = (thing.owner or thing.place == 'sent') and dice.random() < 0.1
    shop = other_shop(thing.shop) if goes_elsewhere else thing.shop
    shelved = sorted(name for name, disk in world.disks.items() if disk.shop)
    if shelved and (thing.name == LOOSE or dice.random() < 0.1):
        said['at'] = dice.choice(shelved)
        shop = world.disks[said['at']].shop
        if dice.random() < 0.2:
            said['donor_type'] = 'association'
            return Step(day, other_shop(shop), LOOSE, 'disk_received', said)
    offers = story.offers(Step(day, shop, thing.name, '', said))
    moves = [act for act in offers if act in HAND_OVERS | {'returned', 'handed_back', 'ready',
                                                           'replaced', 'sent', 'locked'}]
    if thing.is_mistyped() and dice.random() < 0.3:
        offers = moves = [act for act in offers if act in ('sent', 'arrived')] or offers
    act = dice.choice(dice.choice([offers[:1], offers[:4], offers, offers, moves, moves])
                      or ['tested'])
    peers = [one.name for one in world.devices() if thing.name not in (one.name, LOOSE)
             and (one.place, one.shop) == (thing.place, thing.shop)
             and type_of(one.name) == type_of(thing.name)]
    if peers and thing.is_in_repair() and 'at' not in said and dice.random() < 0.4:
        act, said['with'] = 'replacement', dice.choice(peers)
    elif act == 'received' and thing.name in LAPTOPS and dice.random() < 0.4:
        said['typo'] = dice.choice(LAPTOPS.replace(thing.name, UNUSED))
    elif peers and act in IN_TRAY - {'received'} and dice.random() < 0.2:
        said['also'] = dice.choice(peers)
    return Step(day, shop, LOOSE if 'at' in said else thing.name, act, said)


def fill(story, dice, step, form):
    """Returns the answers that differ from the preselected ones."""
    thing, said = story.world().things[step.thing], dict(step.answers)
    if step.act in ON_DISKS | {'disk_found'} and 'at' not in said:
        kept = story.world().kept_disks(thing, step.shop) * (step.act != 'disk_removed')
        said['medium.serial'] = dice.choice(sorted(thing.inside) + kept or ['?'])
    for field, options in form.choices.items():
        name = field[2:]
        if name == 'technique':
            impossible = IMPOSSIBLE[disk_type(disk_of(step._replace(answers=said)))]
            options = [option for option in options if option not in impossible]
        elif name == 'part' and step.act != 'dismantled':
            options = [option for option in options if not option.startswith(DISK_NAMES)]
        if name == 'destination' and step.act in ('upgraded', 'repaired'):
            continue  # No disk comes out.
        if name == 'verification':
            said[name] = dice.choice(options)
        elif name == 'sensitivity':
            said |= {name: dice.choice(SENSITIVITIES[1:4])} if dice.random() < 0.25 else {}
        elif step.act == 'edited':
            said |= {name: EDITS[name]} if name in EDITS and dice.random() < 0.3 else {}
        elif name == 'request':
            said |= {name: str(dice.randrange(3))} if dice.random() < 0.6 else {}
        elif name == 'maker':
            said[name] = 'Dell' if dice.random() < 0.2 and thing.name in LAPTOPS else MAKER
        elif name == 'recipient':
            said[name] = other_shop(step.shop) if step.act == 'sent' else 'ecologic'
        elif name in TYPED and not any(form.sent[field]):
            said |= {name: TYPED[name]} if name != 'person' or step.act in HAND_OVERS else {}
        elif options and name not in FACTS:
            is_open = field not in form.sent or name in ('operation', 'lock') or (
                step.act == 'dismantled')
            chance = 0.8 if name == 'reason' else 0.25
            options = options + ['after_sales'] * 2 * ('after_sales' in options)
            choice = dice.choice(options) if dice.random() < chance else options[0] * is_open
            said |= {name: choice} if choice else {}
    if step.act == 'edited':
        if thing.name not in ANNOUNCED and dice.random() < 0.5:
            donor = dice.choice([*DONOR_TYPES])
            said |= {'donor': donor, 'donor_type': DONOR_TYPES[donor]}
    elif 'a.donor' in form.sent and 'origin' not in said and 'at' not in said:
        donor = THINGS[thing.name][0] if thing.place == 'awaited' else dice.choice([*DONOR_TYPES])
        said |= {'donor': donor, 'donor_type': DONOR_TYPES[donor],
                 'device_type': type_of(thing.name)}
    if step.act == 'disk_changed':
        said |= {'component': 'disk', 'old_disk': dice.choice(sorted(thing.inside) or ['?'])}
    if said.get('component') == 'disk':
        said |= {'medium.serial': f'N{len(story.taken)}', 'after_bytes': disks.SIZE}
    return said


def prepare(day, name):
    """Returns the steps that make an awaited device ready."""
    donor, disks = THINGS[name]
    wipe = (('imported', {'log': dict.fromkeys(disks, 'good')}) if len(disks) > 1 else
            ('wiped', {'medium.serial': disks[0], 'technique': 'crypto_erase',
                       'verification': 'full', 'result': 'success'}))
    gift = {'donor': donor, 'donor_type': DONOR_TYPES[donor], 'device_type': type_of(name)}
    return [Step(day, 'alpha', name, *one)
            for one in (('received', gift | {'maker': MAKER}), wipe, ('ready', {}))]


def invent_disk_work(story, dice, day, thing):
    act = dice.choice(['disk_changed'] * 3 + ['imported', 'imported', 'wiped', 'wiped',
                                              'disk_removed', 'disk_destroyed', 'upgraded'])
    if act == 'imported':
        report = disks.invent_report(dice, thing.inside)
        return report and Step(day, thing.shop, thing.name, act, report)
    step = Step(day, thing.shop, thing.name, act, {})
    form = story.form(step)
    if not form.sent:
        return None
    if act == 'upgraded':
        del form.choices['a.component']
        step.answers['component'] = 'disk'
    return disks.vary(story, dice, step._replace(answers=fill(story, dice, step, form)))


def invent(story, dice, day, name):
    """Returns a step with the thing of that name, or None."""
    thing = story.world().things[name]
    if name in LAPTOPS and thing.place == 'here' and dice.random() < story.disk_work:
        return invent_disk_work(story, dice, day, thing)
    if story.steps() and dice.random() < 0.12:
        return invent_revision(story, dice, day)
    if thing.cycles and name != LOOSE and dice.random() < 0.15:
        return mistakes.invent(story, dice, day, thing)
    is_unusual = dice.random() < 0.2 + 0.1 * thing.is_mistyped() and thing.place != 'awaited'
    step = (invent_unusual if is_unusual else choose_action)(story, dice, day, thing)
    if step.act in ('undo', 'restore', 'stranger', 'imported', 'described', 'confirmed',
                    'typed_arrival', 'delivery_closed', 'mended', 'renumbered', 'answered'):
        return step
    if 'serial' in step.answers or step.act == 'replaced':
        return step if 'serial' in step.answers else None
    form = story.form(step)
    is_deterred = 'a.confirmed' in form.sent and dice.random() < 0.7  # Most people heed a warning.
    if is_deterred:
        return None
    return disks.vary(story, dice, step._replace(answers=fill(story, dice, step, form)))
