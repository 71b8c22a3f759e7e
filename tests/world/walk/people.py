"""Enters, corrects and erases the names of donors and buyers at random, at every entrance.

Two laws hold after each step:
- Every output names the current person and no former one, except the marked history.
- After an erasure, no spelling of the name is in any output, or in any file of the node.
"""
import itertools
import os
import random
import re
import subprocess
import time
import urllib.parse

import entrances
from network import TIMEOUT_S, Form, text

STEPS = 12
SALE = {'mode': 'solidarity_sale', 'recipient_type': 'final_user', 'public': 'everyone',
        'department': '31', 'price_cents': '5000'}
SHEET = "N° de série;Type;Marque;Donateur;Date d'entrée;Statut;Date de sortie;Bénéficiaire;Prix"


def pdf_text(path):
    return subprocess.check_output(['pdftotext', path, '-'], text=True)


def without_marked(page):
    """Removes the lines of a history that are marked as undone or corrected."""
    return re.sub(r'<li[^>]*>(?:(?!</li>).)*</li>', lambda row: row[0] * (
        'class="undone"' not in row[0] and 'corrected since' not in row[0]), page, flags=re.S)


class Device:
    def __init__(self, serial):
        self.serial, self.sale_action, self.receipt = serial, None, None
        self.donor = self.buyer = None  # Each is a spelling, or '' after its erasure.


class People:
    """Only family names differ, and no name is a part of another."""

    def __init__(self, network, number, seed):
        self.node, self.errors = network.nodes['alpha'], network.errors
        self.dice, self.number, self.steps = random.Random(f'people {seed}'), number, []
        self.names = random.Random(f'names {seed} {number}')
        self.devices, self.erased = [], set()
        self.spellings = {}  # This maps each name that was typed to the right one.
        self.linked = set()  # A correction has replaced these misspellings with the right name.

    # --- names ---

    def new_person(self):
        name = ''.join(self.names.choice('bdfklmnprstv') + self.names.choice('aeiou')
                       for _ in range(6))
        self.spellings[name.title()] = name.title()
        return name.title()

    def person(self, role):
        known = sorted({self.spellings[getattr(one, role)] for one in self.devices
                        if getattr(one, role)})
        return self.dice.choice(known) if known and self.dice.random() < 0.4 else self.new_person()

    def typed(self, name):
        if self.dice.random() < 0.5:
            return name
        at = self.dice.randrange(2, len(name) - 1)
        wrong = name[:at] + 'h' + name[at:]
        self.spellings[wrong] = name
        return wrong

    def named_in(self, output):
        return {name for name in self.spellings if name.lower() in output.lower()}

    # --- entrances ---

    def run(self, *words):
        self.node.pages = {}
        return self.accept(entrances.run(self.node, *words))

    def accept(self, said):
        self.errors += [said['detail']] if 'detail' in said else []
        return said

    def page(self, path):
        self.node.pages = {}
        return self.node.page(path).split('<main', 1)[-1]

    def press(self, device, act, **answers):
        """Sends a form, and sends it again if the page asks for a confirmation."""
        form = Form(self.page(f'/device/{device.serial}?act={act}')).sent
        answers = {'a.' + name: [value] for name, value in answers.items()}
        page = self.node.send('/act', form | answers)
        page = page and self.node.send('/act', Form(page).sent | answers)
        self.errors += [f'{act}: {text(page)[-600:]}'] if page else []
        return form['id'][0]

    def event(self, device, kind):
        events = self.run('show', device.serial)['devices'][0]['events']
        return [one for one in events
                if one['kind'] == kind and 'corrected' not in one['notes']][-1]

    def import_row(self, *cells):
        with open(self.node.work + '/people.csv', 'w') as out:
            print(SHEET, ';'.join(cells), sep='\n', file=out)
        with open(self.node.work + '/people.map', 'w') as out:
            print('kind=history', 'donor_type=individual', 'public=everyone', 'sales=solidarity',
                  sep='\n', file=out)
        self.run('import', '--map', out.name, self.node.work + '/people.csv')

    # --- steps ---

    def give(self, via):
        device = Device(f'8CC{self.number:04}{len(self.devices)}PW{len(self.devices) * 7 % 10}')
        device.donor = self.typed(self.person('donor'))
        name = 'Anne ' + device.donor
        gift = {'kind': 'received', 'serial': device.serial, 'maker': 'HP', 'origin': 'external',
                'donor': name, 'donor_type': 'individual', 'device_type': 'laptop'}
        if via == 'page':
            self.press(device, 'received', person=name, donor_type='individual',
                       device_type='laptop')
        elif via == 'command':
            self.run('record', 'received', *entrances.words_of(gift))
        elif via == 'api':
            self.accept(self.node.call_api('POST', '/events', gift))
        else:
            device.buyer, day = self.typed(self.person('buyer')), time.strftime('%d/%m/%Y')
            self.import_row(device.serial, 'Portable', 'HP', name, day, 'Vendu', day,
                            'Paul ' + device.buyer, '50')
        self.devices.append(device)
        return device

    def sell(self, via, device, buyer=None):
        device.buyer, device.sale_action = buyer or self.typed(self.person('buyer')), None
        sale = {'kind': 'made_available', 'serial': device.serial, **SALE,
                'person': 'Paul ' + device.buyer}
        if via == 'page':
            device.sale_action = self.press(device, 'sold', person=sale['person'],
                                            price_cents='50', public='everyone')
        elif via == 'command':
            self.run('record', 'made_available', *entrances.words_of(sale))
        elif via == 'api':
            self.accept(self.node.call_api('POST', '/events', sale))
        else:
            self.accept(entrances.import_row(self.node, sale | {'date': time.strftime('%F')}))

    def undo_sale(self, via, device):
        self.run('undo', self.event(device, 'made_available')['reference'])
        device.buyer = device.sale_action = None

    def change_price(self, via, device):
        self.run('edit', device.serial, f'price={self.dice.randint(51, 99)}')

    def corrected(self, name):
        """Returns the right spelling, or else another person."""
        right = self.spellings[name]
        self.linked |= {name} - {right}
        return right if right != name else self.new_person()

    def correct_buyer(self, via, device):
        buyer, sale = self.corrected(device.buyer), self.event(device, 'made_available')
        if via == 'list':
            self.undo_sale(via, device)
            return self.sell(via, device, buyer)
        if via == 'command' and self.dice.random() < 0.5:
            self.run('household', device.serial, 'person=Paul ' + buyer)
        else:
            refusal = entrances.edit_event(
                self.node, {'page': 'app', 'api': 'api'}.get(via, 'scan'),
                int(sale['reference'].split('/')[-1]), {'person': 'Paul ' + buyer})
            self.errors += [refusal] if refusal else []
        device.buyer = buyer

    def correct_donor(self, via, device):
        former, donor = device.donor, self.corrected(device.donor)
        book = {one['name']: one['code'] for one in self.run('people')['people']}
        if self.spellings[former] == donor and 'Anne ' + donor not in book and via != 'list':
            if via == 'page':
                self.node.send('/donor', {'known': 'Anne ' + former, 'name': 'Anne ' + donor,
                                          'type': 'individual'})
            else:
                self.run('people', '--add', 'Anne ' + donor, '--code', book['Anne ' + former])
            for one in self.devices:
                one.donor = donor if one.donor == former else one.donor
            return
        if via == 'page':
            self.press(device, 'edited', donor='Anne ' + donor)
        elif via == 'api':
            self.accept(self.node.call_api(
                'PATCH', '/events/' + self.event(device, 'received')['id'],
                {'donor': 'Anne ' + donor, 'other_donor': 'yes'}))
        else:
            self.run('edit', device.serial, 'donor=Anne ' + donor, 'other_donor=yes')
        device.donor = donor
        # A receipt loses this device, and so no longer shows who has given the others.
        for one in [one for one in self.devices if one.receipt == device.receipt]:
            one.receipt = None

    def make_receipt(self, via, device):
        said = self.run('receipt', '--donor', 'Anne ' + device.donor, '-o',
                        self.node.work + '/receipt.pdf')
        fresh = [one for one in self.devices if one.donor == device.donor and not one.receipt]
        for one in fresh * (said.get('new') and said['arrived'] == len(fresh) or 0):
            one.receipt = said['receipt']

    def erase(self, via, device):
        """A misspelling that is still current is another person, as far as tracd can know."""
        role = self.dice.choice([role for role in ('donor', 'buyer') if getattr(device, role)])
        spelling = getattr(device, role)
        name = {'donor': 'Anne ', 'buyer': 'Paul '}[role] + spelling
        if via == 'page':
            self.node.send('/privacy/erase', {'name': name, 'yes': '1'})
        elif via == 'api':
            self.accept(self.node.call_api('POST', '/names/erase', {'name': name}))
        elif role == 'donor':
            self.run('people', '--remove', name)
        else:
            self.run('privacy', 'erase', '--name', name, '--yes')
        for one in self.devices:
            setattr(one, role, '' if getattr(one, role) == spelling else getattr(one, role))
        current = {name for one in self.devices for name in (one.donor, one.buyer)}
        self.erased |= {spelling} | {one for one in self.linked - current
                                     if self.spellings[one] == spelling}

    def possible_steps(self, device):
        yield from [self.sell] * 3 * (device.buyer is None)
        yield from [self.correct_donor, self.correct_donor, self.make_receipt] * bool(device.donor)
        yield from [self.correct_buyer] * 3 * bool(device.buyer)
        yield from [self.change_price, self.undo_sale] * bool(device.buyer)
        # A misspelling would otherwise be typed again after its erasure.
        yield from [self.erase] * 2 * (bool(device.donor or device.buyer)
                                       and len(self.steps) > STEPS * 2 // 3)

    # --- laws ---

    def print_file(self, *words):
        path = self.node.work + '/people.pdf'
        return pdf_text(path) if 'detail' not in self.run(*words, '-o', path) else ''

    def outputs(self, device):
        """Yields the name of each output about a device, its text, and whom it must name."""
        both = {device.donor, device.buyer}
        yield 'the page', without_marked(self.page('/device/' + device.serial)), both
        for kind, role in ('received', 'donor'), ('made_available', 'buyer'):
            if getattr(device, role) is not None:
                names = self.node.ask_api(f'/events/{self.event(device, kind)["id"]}/names')
                yield 'the API', str(names), {getattr(device, role)}
        yield ('trac household', self.node.command_text('household', device.serial, may_fail=True),
               {device.buyer})
        if device.buyer is not None:
            yield 'trac delivery', self.print_file('delivery', device.serial), {device.buyer}
        if device.sale_action:
            yield ('the delivery note', self.print_file('delivery', '--act', device.sale_action),
                   {device.buyer})
        if device.receipt:
            yield 'the receipt', self.print_file('receipt', device.receipt), {device.donor}

    def all_donors(self):
        """The earlier walks of this network may have filled several pages."""
        pages = [self.page('/donors')]
        while (more := f'/donors?page={len(pages) + 1}') in pages[-1]:
            pages.append(self.page(more))
        return ' '.join(pages)

    def lists(self):
        donors, buyers = ({getattr(one, role) for one in self.devices}
                          for role in ('donor', 'buyer'))
        yield 'the list of donors', self.all_donors(), donors
        yield 'the names that a form offers', self.page('/device/8CC0000NEW?act=received'), donors
        for path in '/acts', '/devices?step=left':
            page = without_marked(self.page(path))
            yield path, page, self.named_in(page) & (donors | buyers)

    def devices_in(self, output):
        return {one.serial for one in self.devices if one.serial in output}

    def law_of_name(self, name):
        right = {one.serial for one in self.devices if name in (one.donor, one.buyer)}
        yield (f'people: the search finds the devices of {name}',
               self.devices_in(self.page('/devices?q=' + urllib.parse.quote(name))), right)
        answer = self.node.command_text('privacy', 'person', name, may_fail=True)
        yield f'people: the personal data of {name} have their devices', self.devices_in(
            answer), right

    def law_of_erasure(self):
        self.page('/')
        for name in sorted(self.erased):
            pages = [self.page(path) for path in ['/acts', '/donors'] + [
                '/device/' + one.serial for one in self.devices]]
            said = [self.node.command_text('show', one.serial, '--json') for one in self.devices]
            yield (f'erasure: no output has {name}',
                   name in self.named_in(' '.join(pages + said)), False)
            found = subprocess.run(
                ['grep', '-rlai', '-D', 'skip', name, self.node.home,
                 os.path.join(self.node.work, 'run')],
                capture_output=True, text=True, timeout=TIMEOUT_S)
            yield f'erasure: no file has {name}', found.stdout, ''

    def laws(self, device, touched, is_erasure):
        for name, output, people in itertools.chain(self.outputs(device), self.lists()):
            yield (f'people: {name} names the current person and no former one',
                   self.named_in(output), people - {None, ''})
        for name in sorted(touched - {None, ''}):
            yield from self.law_of_name(name)
        if is_erasure:
            yield from self.law_of_erasure()

    def walk(self):
        """Yields each law, what the product says, and what it should say."""
        for _ in range(STEPS):
            via = self.dice.choice(['page', 'command', 'api', 'list'])
            device = self.dice.choice(self.devices + [None] * (len(self.devices) < 3) or [None])
            steps = list(self.possible_steps(device)) if device else []
            step = self.dice.choice(steps) if steps else self.give
            if step == self.give and self.erased:
                continue
            before = {device.donor, device.buyer} if steps else set()
            device = (step(via, device) if steps else step(via)) or device
            self.steps.append(f'{step.__name__} via {via}: {vars(device)}')
            yield 'no dead end: every page and command works', self.errors[:], []
            yield from self.laws(device, before | {device.donor, device.buyer}, step == self.erase)
