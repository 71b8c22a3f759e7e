"""The ways in which a workshop records something, each with a count of what it has stored.

perform() returns True if the operation was acknowledged, and may be called again. count() returns
how often each part of the operation is stored, events first: all ones after an acknowledgement.
"""
import json
import os
import pty
import re

GIFT = {'a.donor_type': 'individual', 'a.device_type': 'screen', 'a.maker': 'HP',
        'a.origin': 'external'}
RECEIVED = ['maker=HP', 'origin=external', 'donor_type=school', 'device_type=screen']


class Operation:
    # True: no part is ever visible without the others, even before the operation is repeated.
    is_atomic = True

    def __init__(self, shop, number):
        self.shop = shop
        self.id = os.urandom(16).hex()
        self.serials = [f'5CG{number:05}{letter}Z' for letter in 'AKR']
        self.serial = self.serials[0]
        self.name = 'Guivarch' + ''.join('abcdefghij'[int(digit)] for digit in f'{number:05}')
        self.prepare()

    def prepare(self):
        pass

    def complete(self):
        assert self.perform(), f'{type(self).__name__} was refused: {self.shop.last_reply}'

    def receive(self):
        assert self.shop.run('record', 'received', 'serial=' + self.serial, *RECEIVED)


class Arrival(Operation):
    """A device from a named donor, on its page."""

    def prepare(self):
        self.serials = [self.serial]

    def perform(self):
        devices = ['00000000 ' + serial for serial in self.serials]
        form = dict(GIFT, act='received', id=self.id, device=devices)
        if len(devices) > 1:
            form['tray'] = '1'
        return self.shop.post('/act', {**form, 'a.person': 'Anne ' + self.name})

    def count(self):
        events = [len(self.shop.events(serial, 'received')) for serial in self.serials]
        return events + [len(self.shop.actions_of(self.name))]


class TrayArrival(Arrival):
    def prepare(self):
        pass


class ReloadedTray(Operation):
    """Devices on a tray. After a failure, the user loads the tray again and presses its button."""

    def prepare(self):
        for serial in self.serials:
            assert self.shop.run('record', 'received', 'serial=' + serial, *RECEIVED)
        self.shop.post('/tray', {'do': 'empty'})
        for serial in self.serials:
            assert self.shop.post('/tray', {'do': 'sure', 'code': serial})
        self.page = self.shop.get('/tray?act=stored')
        assert 'name="device"' in self.page, 'the tray offers no action'

    def perform(self):
        page, self.page = self.page or self.shop.get('/tray'), None
        devices = re.findall(r'name="device" value="([0-9a-f]+ [^"]*)"', page)
        if not devices:
            return True
        return self.shop.post('/act', {
            'act': 'stored', 'tray': '1', 'device': devices, 'a.place': 'storeroom',
            'id': re.search(r'name="id" value="([0-9a-f]+)"', page)[1]})

    def count(self):
        return [len(self.shop.events(serial, 'stocked')) for serial in self.serials]


class Sale(Operation):
    """A device to a named buyer, whom tracd stores."""

    def prepare(self):
        self.receive()
        page = self.shop.get(f'/device/{self.serial}?act=given')
        self.device = re.search(r'name="device" value="([0-9a-f]+ [^"]*)"', page)[1]

    def perform(self):
        return self.shop.post('/act', {
            'act': 'given', 'id': self.id, 'device': self.device, 'a.person': 'Yann ' + self.name,
            'a.recipient_type': 'final_user', 'a.public': 'everyone'})

    def count(self):
        return [len(self.shop.events(self.serial, 'made_available')),
                len(self.shop.actions_of(self.name))]


class Undo(Arrival):
    def prepare(self):
        super().prepare()
        assert super().perform()

    def perform(self):
        return self.shop.post('/undo', {'act': self.id, 'back': '/'})

    def count(self):
        actions = self.shop.actions_of(self.name)
        return [len(self.shop.events(self.serial, 'corrected')),
                sum('class="undone"' in action for action in actions)]


class Scan(Operation):
    """A device to a named buyer, at a terminal. The user repeats it only if it is not recorded."""

    def prepare(self):
        self.receive()

    def perform(self):
        if self.shop.events(self.serial, 'made_available'):
            return True
        terminal, inner = pty.openpty()
        scan = self.shop.spawn(self.shop.argv('scan'), stdin=inner, stdout=inner, stderr=inner)
        self.shop.command = scan
        os.close(inner)
        lines = [self.serial, 'made_available', 'donation', 'final_user', 'everyone', '31',
                 'Yann ' + self.name, 'y', 'quit']
        shown = b''
        try:
            os.write(terminal, ''.join(line + '\n' for line in lines).encode() + b'\x04')
            while piece := os.read(terminal, 4096):
                shown += piece
        except OSError:
            pass  # Linux reports the end of a terminal as an error
        os.close(terminal)
        scan.wait()
        self.shop.last_reply = shown.decode()
        return b'recorded: 1 event' in shown

    count = Sale.count


class Record(Operation):
    """An event with a text that stays at the workshop."""

    def perform(self):
        return self.shop.run('record', 'received', 'serial=' + self.serial, *RECEIVED,
                             'id=' + self.id, 'lot=don ' + self.name)

    def count(self):
        events = self.shop.events(self.serial, 'received')
        return [len(events), sum(self.name in json.dumps(event) for event in events)]


class Note(Operation):
    def prepare(self):
        self.receive()

    def perform(self):
        return self.shop.run('note', self.serial, 'scratched')

    def count(self):
        return [len(self.shop.query('note', self.serial)['notes'])]


class Import(Operation):
    """A list with notes, and a row that needs a review."""
    is_atomic = False

    def prepare(self):
        self.path = os.path.join(self.shop.work, self.name + '.csv')
        with open(self.path, 'w', encoding='utf-8') as file:
            file.write('N° de série;Marque;Date de collecte;Observations\n')
            file.writelines(f'{serial};HP;23/03/2026;scratched\n' for serial in self.serials[:2])
            file.write(f'{self.serials[2]};HP;31/02/2026;\n')
        with open(self.path + '.map', 'w') as file:
            file.write('kind=received\ndonor_type=school\n')

    def perform(self):
        self.shop.run('import', '--map', self.path + '.map', self.path)
        return self.shop.command.returncode == 65  # a row waits

    def count(self):
        waiting = self.shop.query('review')['items']
        return ([len(self.shop.events(serial, 'received')) for serial in self.serials[:2]]
                + [len(self.shop.query('note', s).get('notes', [])) for s in self.serials[:2]]
                + [sum(item['file'] == self.path for item in waiting)])


OPERATIONS = [Arrival, TrayArrival, ReloadedTray, Sale, Undo, Scan, Record, Note, Import]
