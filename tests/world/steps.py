"""Takes any action at any entrance. Unlike entrances.py, it checks only that the step is recorded.

An entrance that cannot express a step leaves it to trac record.
"""
import hashlib
import html
import re
import socket
import urllib.parse
from collections import namedtuple
from datetime import date, timedelta
from pathlib import Path

import entrances

# The answers have the names that forms give them. An empty day means now.
Step = namedtuple('Step', 'action serials answers day')

FIRST_DAY = date(2026, 3, 2)
SOURCE = Path(__file__).parents[2] / 'cli/core'
# The kind of each action, and the field that it implies.
ACTIONS = {name.lower(): (kind.lower(), dict(re.findall(r'd = "(\w+)",\s+.word = "(\w+)', rest)))
           for name, kind, rest in re.findall(r'^\tROW\((\w+), (\w+),(.*?)\),\n(?=\t[R/]|})',
                                              (SOURCE / 'actions/table.c').read_text(),
                                              re.M | re.S)}
# The kind, the field and the first words of each question of trac scan.
QUESTIONS = re.findall(r'\{ "(\w+)", "([\w.]+)",\s+N_\("([^"]*)"',
                       (SOURCE / 'forms/steps.c').read_text())
OTHER_QUESTIONS = {'old disk go': 'destination', 'old disk|came out': 'old_disk',
                   'Which disk': 'medium.serial', 'Is the disk new': 'part'}
PRIVATE = {'shelf', 'due', 'note'}
ONLY_IN_FORMS = {'reserved_for', 'household_commune', 'disks'}
# A step has these answers only to state that it is about a loose disk, or has no day.
MARKS = {'loose', 'now'}


def read_story(text, names):
    """Yields a step for each line, which has an action, its devices and its answers. Each has a day
    of its own. `names` has the value of each device, and of each $NAME in an answer."""
    for number, line in enumerate(text.strip().splitlines()):
        action, *words = re.sub(r'\$(\w+)', lambda name: names[name[1]], line).split()
        answers = dict(word.split('=') for word in words if '=' in word)
        yield Step(action, [names[word] for word in words if '=' not in word], answers,
                   '' if 'now' in answers else str(FIRST_DAY + timedelta(number)))


def stated_fields(step):
    """Returns the answers as a command or a program states them."""
    fields = {'need' if name == 'request' else name: value for name, value in step.answers.items()
              if name not in ONLY_IN_FORMS | MARKS}
    return fields | ({'date': step.day} if step.day else {})


def options(fields):
    return [f'{name}={value}' for name, value in fields.items()]


class Taker:
    has_derived_ids = True
    lacks = set()  # these actions, and the steps with these answers

    def take(self, step):
        """Returns a list of the replies that a user depends on, or None."""
        if self.lacks & {step.action, *step.answers}:
            return Command.perform(self, step)
        return self.perform(step)

    def add_request(self, reference):
        """Returns the code of a new request for equipment, which is derived from the reference."""
        return self.trac('requests', 'add', 'device_type=laptop', 'public=precarious',
                         'commune=31069', f'person=Foyer {reference}', 'prescriber=CCAS',
                         f'reference={reference}', f'date={FIRST_DAY}')['request']


class Command(Taker, entrances.Entrance):
    """trac record ACTION DEVICE..."""

    def perform(self, step):
        is_shared = not {'price_cents', 'weight_grams'} & set(step.answers)
        for serials in [step.serials] if is_shared else [[one] for one in step.serials]:
            assert self.trac('record', step.action, *serials, *options(stated_fields(step)),
                             'id=' + next(self.ids))['recorded']


class Lot(Taker, entrances.Entrance):
    """Each device arrives as a lot of its own."""
    lacks = {'returned', 'refused', 'taught', 'passed_on', 'request', 'medium.serial'}
    lots = frozenset()

    def perform(self, step):
        if step.action == 'received':
            self.lots = self.lots | set(step.serials)
        if not self.lots >= set(step.serials):
            return Command.perform(self, step)
        for serial in step.serials:
            device = [serial, f'lot=L-{serial}', 'id=' + next(self.ids)]
            assert self.trac('record', step.action,
                             *(device if step.action == 'received' else ['--lot', f'L-{serial}']),
                             *options(stated_fields(step)))['recorded']


class Objects(Taker):
    """Objects or rows that name an action and a device."""

    def describe(self, step, serial):
        return {'action': step.action, 'device': serial}

    def perform(self, step):
        events = [self.describe(step, serial) | stated_fields(step) for serial in step.serials]
        if not isinstance(self, entrances.Import):  # A row derives its id from its cells.
            events = [event | {'id': next(self.ids)} for event in events]
        assert self.send(events)[0] >= len(events)


class Kinds(Objects):
    """Objects or rows that name a kind of event and a serial number, as older programs do."""
    lacks = {'loose', 'disk_received', 'old_disk'}

    def describe(self, step, serial):
        kind, implied = ACTIONS[step.action]
        return {'kind': kind, 'serial': serial, 'maker': 'HP', **implied}


class CommandOfKinds(Kinds, entrances.Record):
    pass


class Stream(Objects, entrances.Stream):
    pass


class StreamOfKinds(Kinds, entrances.Stream):
    pass


class Api(Objects, entrances.Api):
    pass


class ApiOfKinds(Kinds, entrances.Api):
    pass


class Import(Objects, entrances.Import):
    lacks = {'now', 'taught'}  # A column "type" is that of the device.


class ImportOfKinds(Kinds, entrances.Import):
    lacks = Kinds.lacks | {'now'}


class Scan(Taker, entrances.Scan):
    """trac scan at a terminal. A question without an answer in the step gets its default."""
    has_derived_ids = False
    lacks = PRIVATE | {'not_coming', 'unreserved'}

    def select(self, serial, step):
        self.enter(serial)
        for words, line in (('Did you mean', 'no'), ('Its maker', 'HP'),
                            ('What is it?', '1' if 'loose' in step.answers else '2')):
            if words in self.prompt:
                self.enter(line)

    def find_field(self, kind):
        names = [name for of, name, words in QUESTIONS
                 if of == kind and self.prompt.startswith(words)]
        names += [name for words, name in OTHER_QUESTIONS.items() if re.search(words, self.prompt)]
        name = names[0] if names else None
        return 'medium.serial' if (kind, name) == ('medium_removed', 'old_disk') else name

    def answer_questions(self, step, is_date_first=True):
        """Returns the fields that were asked for, in their order."""
        kind, implied = ACTIONS[step.action]
        answers = implied | stated_fields(step._replace(day='') if is_date_first else step)
        has_question = {name for of, name, _ in QUESTIONS if of == kind and name != 'date'} | {
            'old_disk', 'destination', 'maker', 'person'}
        named = options({name: answers[name] for name in answers if name not in has_question})
        asked, last_prompt, self.shown = [], '', ''
        if step.day and is_date_first:
            self.enter('date=' + step.day)
        while 'recorded: ' not in self.shown:
            field, is_repeated = self.find_field(kind), self.prompt == last_prompt
            assert len(asked) < 25, self.shown
            last_prompt = self.prompt
            if 'What happened' in self.prompt:
                self.enter(kind)
            elif '(y/n)' in self.prompt or 'Pending:' in self.shown:
                self.confirm(answers)
            elif named:
                self.enter(named.pop())
                last_prompt = ''
                continue
            else:
                self.enter(answers.get(field) or ('-' if is_repeated else ' '))
            asked.append(field)
        assert 'recorded: 0' not in self.shown, self.shown
        return asked

    def confirm(self, answers):
        if 'Who receives' in self.shown and 'person' in answers:
            self.enter(answers['person'])
        self.enter('y')

    def perform(self, step):
        for serial in step.serials:
            self.select(serial, step)
            self.answer_questions(step)


class ScanOfAll(Scan):
    """The same, with the word "all" for several devices."""

    def perform(self, step):
        if len(step.serials) == 1:
            return super().perform(step)
        for serial in step.serials:
            self.select(serial, step)
        self.enter('all')
        self.answer_questions(step, is_date_first=False)


class Pipe(Scan):
    """trac scan without a terminal. Scripts answer by position, so it returns the questions."""
    lacks = Scan.lacks | {'loose', 'disk_received', 'handed_back'}

    def connect(self):
        return [end.detach() for end in socket.socketpair()]

    def confirm(self, answers):
        self.enter('')

    def perform(self, step):
        asked = []
        for serial in step.serials:
            self.select(serial, step)
            asked += filter(None, self.answer_questions(step))
        return asked


class Form(Taker, entrances.Form):
    """The page of each device. It confirms every warning, and sends each form twice."""
    lacks = {'described', 'note'}

    def send_form(self, page, step):
        body = read_form(page)
        assert body, f'no form: {text_of(page)}'
        digest = hashlib.sha256(next(self.ids).encode()).hexdigest()
        body['id'] = f'01a2e155df0e7{digest[:3]}8{digest[3:18]}'
        body |= {'a.' + name: value.split(',') if name in ('operation', 'failed', 'lock', 'part')
                 else value for name, value in step.answers.items() if name not in MARKS}
        body |= {'a.day': step.day} if step.day else {}
        if 'shown' in body:  # An edit first shows its effects.
            body['shown'] = read_form(self.shop.request(
                '/act', urllib.parse.urlencode(body, doseq=True))[1]).get('shown', '')
        assert self.shop.post('/act', body), f'{self.shop.last_reply}: {body}'
        return [] if self.shop.post('/act', body) else ['refused when it is sent again']

    def perform(self, step):
        thing = 'disk' if 'loose' in step.answers else 'device'
        replaces = step.answers.get('replaces', '')
        query = f'act={step.action}&new=1&thing={thing}&replaces={replaces}'
        return [remark for serial in step.serials
                for remark in self.send_form(self.shop.get(f'/device/{serial}?{query}'), step)]


class Tray(Form):
    """The tray, unless the step is about a disk or a request."""

    def perform(self, step):
        if {'loose', 'medium.serial', 'old_disk', 'request', 'replaces'} & set(step.answers):
            return super().perform(step)
        self.shop.post('/tray', {'do': 'empty'})
        for serial in step.serials:
            assert self.shop.post('/tray', {'do': 'sure', 'code': serial})
        page = self.shop.get('/tray?act=' + step.action)
        if len(read_form(page).get('device', [])) < len(step.serials):
            assert len(step.serials) == 1, f'the tray keeps a device back: {text_of(page)}'
            return super().perform(step)
        return self.send_form(page, step)


def text_of(page):
    return ' '.join(html.unescape(re.sub('<[^>]*>', ' ', page.split('<main')[-1])).split())


def read_form(page):
    form = entrances.ActionForm(page)
    return form.fields | ({'a.confirmed': form.confirmation} if form.confirmation else {})


TAKERS = [Command, CommandOfKinds, Lot, Stream, StreamOfKinds, Api, ApiOfKinds, Import,
          ImportOfKinds, Scan, ScanOfAll, Pipe, Form, Tray]
