"""The ways to record an action. Each returns the warnings that it showed, by serial number."""
import csv
import html
import http.client
import itertools
import json
import os
import pty
import re
import select
import subprocess
import termios
import urllib.parse
from html.parser import HTMLParser
from pathlib import Path

from driver import TIMEOUT_S, Workshop, kill_group
from parity_story import now_text

KINDS = {'received': 'received', 'wiped': 'data_erased', 'locked': 'locked',
         'sold': 'made_available', 'recycled': 'weee_handed_over'}
# People read these words where programs get a code.
WORDS = {'already_gone': 'has already left', 'never_received': 'not received yet',
         'not_erased': 'never wiped|wipe failed', 'locked': 'locked: the donor'}


def fields(action, laptop):
    """The fields of the event, without its kind, device and date."""
    answers = action.answers
    if action.kind == 'received':
        return {'origin': 'external', 'donor_type': 'company', 'device_type': 'laptop'}
    if action.kind == 'wiped':
        return {'medium.serial': laptop.disk, 'medium.type': 'hdd', 'level': 'clear',
                'technique': 'overwrite', 'tool': 'nwipe', 'verification': 'full', **answers}
    if action.kind == 'sold':
        return {'mode': 'solidarity_sale', 'price_cents': answers['price'] + ',00',
                'recipient_type': answers['recipient_type'], 'public': answers['public'],
                'department': '31'}
    if action.kind == 'recycled':
        return {'recipient': 'ecologic', 'waste_code': '16 02 14', 'weight_grams': '2 kg'}
    return answers


def codes_in(text):
    text = ' '.join(html.unescape(text).split())
    return {code for code, words in WORDS.items() if re.search(words, text)}


def by_device(action, warnings):
    return {one.serial: {w['code'] for w in warnings if w['device'] == one.serial}
            for one in action.laptops}


class Entrance:
    """A workshop of its own, in which all actions enter in one way."""
    checks_numbers = False  # whether work on a device that never arrived gets a warning

    def __init__(self, programs, folder):
        folder.mkdir()
        self.shop = Workshop(programs, str(folder / 'home'), {'LC_ALL': 'C.UTF-8'})
        self.shop.plain = self.shop.environment
        self.paths = (folder / f'file{n}' for n in itertools.count())
        self.ids = (f'ERP-{n}' for n in itertools.count())
        self.process = None

    def start(self):
        """The folder may already have a home, and USB drives with the logs of its network."""
        drives = sorted(Path(self.shop.work).glob('drive?'))
        if not drives:
            self.trac('init', 'standalone', '--name', 'shop', '--commune', '31555')
        self.shop.start_tracd()
        for drive in drives:
            self.trac('sync', str(drive), '--yes')
        assert not drives or self.trac('status')['members_size']
        while not self.trac('status')['members_size']:
            assert self.shop.tracd.poll() is None

    def stop(self):
        kill_group(self.process)
        self.shop.kill_clients()
        self.shop.kill_tracd()

    def trac(self, *words, text='', statuses=(0,)):
        done = subprocess.run(self.shop.argv('--json', *words), env=self.shop.environment,
                              input=text, text=True, capture_output=True, timeout=TIMEOUT_S)
        assert done.returncode in statuses, f'{words}: {done.returncode} {done.stderr}{done.stdout}'
        return json.loads(done.stdout or '{}')

    def write(self, suffix, text):
        path = next(self.paths).with_suffix(suffix)
        path.write_text(text)
        return str(path)


class Program(Entrance):
    """An entrance for programs. A retry stores nothing, and gets the same warnings."""
    checks_numbers = True

    def record(self, action):
        events = [{'kind': KINDS[action.kind], 'serial': one.serial, 'maker': 'HP',
                   'id': next(self.ids), **fields(action, one)}
                  | ({'date': action.day} if action.day else {}) for one in action.laptops]
        self.check_before(events, any(action.warnings.values()) or bool(action.unarrived))
        for event, laptop in zip(events, action.laptops, strict=True):
            codes = action.contradictions(laptop)
            if codes:
                self.check_refused(event, codes)
                event['confirm'] = ','.join(sorted(codes))
        recorded, warnings = self.send(events)
        assert recorded == len(events), f'{recorded} of {events} are recorded'
        if action.is_retried:
            self.check_retry(self.send(events), warnings)
        return by_device(action, warnings)

    def check_before(self, events, is_warned):
        pass

    def check_refused(self, event, codes):
        size = self.trac('status')['own_size']
        answer = self.refuse(event)
        found = {one['code'] for one in answer['warnings'] if one.get('contradicts')}
        assert found == codes, answer
        assert self.trac('status')['own_size'] == size, f'{event} is signed'

    def dismiss(self, answer):
        (item,) = self.trac('review')['items']
        self.trac('review', '--dismiss', str(item['number']), '--reason', 'other')
        return answer

    def check_retry(self, answer, warnings):
        assert answer == (0, warnings), f'the retry answers {answer}'


class Record(Program):
    def words(self, event):
        return [event['kind'], *(f'{k}={v}' for k, v in event.items() if k != 'kind')]

    def check_before(self, events, is_warned):
        if is_warned and len(events) == 1:
            self.trac('record', '--strict', *self.words(events[0]), statuses=[65])

    def refuse(self, event):
        return self.trac('record', *self.words(event), statuses=[65])

    def send(self, events):
        answers = [self.trac('record', *self.words(event)) for event in events]
        return sum(a['recorded'] for a in answers), [w for a in answers for w in a['warnings']]


class Words(Record):
    """The word of the action, and the device before the fields."""

    def words(self, event):
        action = next(word for word, kind in KINDS.items() if kind == event['kind'])
        return [action, event['serial'],
                *(f'--{k}={v}' for k, v in event.items() if k not in ('kind', 'serial'))]


class Lot(Words):
    """Each device arrives as a lot of its own. --lot skips a device that is not here."""

    def record(self, action):
        self.is_here = {one.serial: self.has_arrived(one.serial) for one in action.laptops}
        self.may_use_lot = action.kind != 'received' and not action.is_retried
        return super().record(action)

    def has_arrived(self, serial):
        devices = self.trac('show', serial, statuses=range(128)).get('devices', [])
        kinds = {event['kind'] for device in devices for event in device['events']}
        return 'received' in kinds and not kinds & {'made_available', 'weee_handed_over'}

    def words(self, event):
        action, serial, *options = super().words(event)
        if action == 'received':
            return [action, serial, *options, f'lot=L-{serial}']
        if not self.may_use_lot or not self.is_here[serial]:
            return [action, serial, *options]
        # The note distinguishes equal actions of one day, which a lot takes for a retry.
        return [action, '--lot', f'L-{serial}',
                *(option.replace('--id=', '--note=') for option in options)]


class Stream(Program):
    def refuse(self, event):
        return self.dismiss(self.trac('record', '-', text=json.dumps(event), statuses=[65]))

    def send(self, events):
        answer = self.trac('record', '-', text=''.join(json.dumps(e) + '\n' for e in events))
        return answer['recorded'], answer['warnings']


class Api(Program):
    def start(self):
        super().start()
        self.token = self.trac('token', 'add', 'erp', '--scope', 'write')['token']
        self.process = self.shop.spawn(self.shop.argv('api', '--json', '--listen', '127.0.0.1:0'),
                                       stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        with self.process.stdout as out:
            line = next(line for line in out if b'"url"' in line).decode()
        self.url = urllib.parse.urlsplit(re.search('http[^"]*', line)[0])

    def post(self, query, events, status=200):
        connection = http.client.HTTPConnection(self.url.netloc, timeout=TIMEOUT_S)
        connection.request('POST', f'{self.url.path}/events{query}', json.dumps(events),
                           {'Authorization': 'Bearer ' + self.token,
                            'Content-Type': 'application/json'})
        response = connection.getresponse()
        answer = json.loads(response.read())
        connection.close()
        assert response.status == status, f'{query} {events}: {response.status} {answer}'
        return answer

    def check_before(self, events, is_warned):
        self.post('?dry_run=true&strict=true', events, 422 if is_warned else 200)
        # A failed wipe would be signed although its request is refused.
        if is_warned and all(one.get('result') != 'failure' for one in events):
            self.post('?strict=true', events, 422)

    def refuse(self, event):
        return self.post('', [event], 422)

    def send(self, events):
        tried, answer = self.post('?dry_run=true', events), self.post('', events)
        assert ([tried[key] for key in ('would_record', 'repeated', 'warnings')]
                == [answer[key] for key in ('recorded', 'repeated', 'warnings')]), (tried, answer)
        return answer['recorded'], answer['warnings']


class Import(Program):
    """A spreadsheet with a column for each field."""

    def check_before(self, events, is_warned):
        for event in events:
            event.setdefault('date', now_text())

    def check_retry(self, answer, warnings):
        assert answer[0] == 0, f'the retry answers {answer}'

    def write_sheet(self, events):
        path = self.write('.csv', '')
        with open(path, 'w', newline='') as file:
            sheet = csv.DictWriter(file, {name: None for event in events for name in event},
                                   delimiter=';')
            sheet.writeheader()
            sheet.writerows(events)
        return path

    def refuse(self, event):
        return self.dismiss(self.trac('import', self.write_sheet([event]), statuses=[65]))

    def send(self, events):
        answer = self.trac('import', self.write_sheet(events))
        return answer['recorded'], answer['warnings']


class Scan(Entrance):
    """trac scan at a terminal. It cannot express a retry."""

    def connect(self):
        """Returns our end of the dialogue, and that of trac."""
        outer, inner = pty.openpty()
        termios.tcsetwinsize(inner, (50, 200))
        return outer, inner

    def start(self):
        super().start()
        self.terminal, inner = self.connect()
        self.process = self.shop.spawn(self.shop.argv('scan'), stdin=inner, stdout=inner,
                                       stderr=inner)
        os.close(inner)
        self.shown = ''
        self.read_prompt()

    def stop(self):
        super().stop()
        os.close(self.terminal)

    def read_prompt(self):
        data = b''
        while not data.endswith((b': ', b'? ')):
            assert select.select([self.terminal], [], [], TIMEOUT_S)[0], self.shown + data.decode()
            data += os.read(self.terminal, 65536)
        self.shown += data.decode()
        self.prompt = data.decode().split('\n')[-1]

    def enter(self, line):
        os.write(self.terminal, line.encode() + b'\n')
        self.read_prompt()

    def record_one(self, action, laptop):
        pending = [f'{name}={value}' for name, value in fields(action, laptop).items()]
        self.shown = ''
        self.enter(laptop.serial)
        if 'Did you mean' in self.prompt:
            self.enter('no')
        if 'Its maker' in self.prompt:
            self.enter('HP')
        if action.day:
            self.enter('date=' + action.day)
        self.shown = ''
        self.enter(KINDS[action.kind])
        codes = codes_in(self.shown)
        is_warned = bool(codes) or 'has not arrived' in self.shown
        assert ('What happened' in self.prompt) == is_warned, self.shown
        if is_warned:
            self.enter(KINDS[action.kind])
        if action.kind == 'wiped' and 'What is it?' in self.prompt:
            self.enter('laptop')
        while '(y/n)' not in self.prompt:
            assert len(self.shown) < 20000, self.shown[:3000]
            self.enter(pending.pop(0) if pending else '-')
        assert not pending, f'{pending} were not asked for: {self.shown}'
        self.enter('y')
        # The dialogue shows in advance what it can tell without the details.
        is_refused = bool(action.contradictions(laptop)) and not is_warned
        assert ('confirm=' in self.shown) == is_refused, self.shown
        if is_refused:
            self.enter('y')
        assert 'recorded: 1 event' in self.shown, self.shown
        return codes

    def record(self, action):
        return {one.serial: self.record_one(action, one) for one in action.laptops}


class ActionForm(HTMLParser):
    """The fields that a browser would send from the form of an action, if nothing is changed."""

    def __init__(self, page):
        super().__init__()
        self.fields, self.confirmation, self.is_inside = {}, None, False
        self.feed(page)

    def handle_starttag(self, tag, attrs):
        a = dict(attrs)
        if tag == 'form':
            self.is_inside = 'act' in a.get('class', '').split()
        if tag == 'select':
            self.select = a.get('name')
        if tag == 'option' and self.is_inside and 'selected' in a:
            self.fields[self.select] = [a.get('value', '')]
        if tag != 'input' or not self.is_inside or 'name' not in a:
            return
        if a['name'] == 'a.confirmed':
            assert 'checked' not in a
            self.confirmation = a['value']
        elif a.get('type') not in ('radio', 'checkbox') or 'checked' in a:
            self.fields.setdefault(a['name'], []).append(a.get('value', ''))


class Form(Entrance):
    """The page of each device."""

    def start(self):
        super().start()
        self.shop.start_web()

    def fill(self, form, action, laptop):
        answers = {'a.' + name: value for name, value in fields(action, laptop).items()}
        return form.fields | answers | {'a.maker': 'HP'} | ({'a.day': action.day} if action.day
                                                            else {})

    def submit(self, action, body):
        for _ in range(1 + action.is_retried):
            assert self.shop.post('/act', body), f'{body}: {self.shop.last_reply}'

    def record_one(self, action, laptop):
        page = self.shop.get(f'/device/{laptop.serial}?act={action.kind}&new=1&thing=device')
        form = ActionForm(page)
        body = self.fill(form, action, laptop)
        is_unarrived = laptop.serial in action.unarrived
        assert ('not_arrived' in (form.confirmation or '')) == is_unarrived, form.confirmation
        if not form.confirmation:
            self.submit(action, body)
            return set()
        codes = set(form.confirmation.split(',')) - {'not_arrived'}
        assert codes_in(re.search('name="a.confirmed".*', page)[0]) == codes
        if codes or action.contradictions(laptop):
            assert not self.shop.post('/act', body), 'a risk is recorded without a confirmation'
        self.submit(action, body | {'a.confirmed': form.confirmation})
        return codes

    def record(self, action):
        return {one.serial: self.record_one(action, one) for one in action.laptops}


class Tray(Form):
    """The tray. A device that it keeps back, or whose disk must be named, uses its own page."""

    def record(self, action):
        if action.kind == 'wiped':
            return super().record(action)
        self.shop.post('/tray', {'do': 'empty'})
        for laptop in action.laptops:
            assert self.shop.post('/tray', {'do': 'sure', 'code': laptop.serial})
        page = self.shop.get('/tray?act=' + action.kind)
        form = ActionForm(page)
        included = [device.split()[1] for device in form.fields.get('device', [])]
        if included:
            body = self.fill(form, action, action.laptops[0])
            if 'a.weight_grams' in body:  # The tray asks for the total.
                body['a.weight_grams'] = f'{2 * len(included)} kg'
            self.submit(action, body)
        shown = {}
        for laptop in action.laptops:
            row = next(row for row in re.findall('<li.*?</p>', page, re.S) if laptop.serial in row)
            shown[laptop.serial] = codes_in(row)
            assert (laptop.serial in included) != bool(shown[laptop.serial]), row
            if laptop.serial not in included:
                self.record_one(action, laptop)
        return shown


ENTRANCES = [Record, Words, Lot, Stream, Api, Import, Scan, Form, Tray]
