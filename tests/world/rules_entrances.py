"""The ways in which rules.py enters one step. Each returns an Answer."""
import csv
import datetime
import http.client
import json
import os
import pty
import re
import select
import subprocess
import termios
import urllib.parse
from typing import NamedTuple

import model
import tools
from driver import TIMEOUT_S, kill_group
from entrances import ActionForm

# The kind of each action of the table, and the fields that its word implies.
MEANINGS = {
    'received': ('received', {'origin': 'external'}),
    'wiped': ('data_erased', {}),
    'ready': ('refurbished_declared', {}),
    'repaired': ('repaired', {'result': 'success'}),
    'given': ('made_available', {'mode': 'donation'}),
    'sold': ('made_available', {'mode': 'solidarity_sale'}),
    'sent': ('transfer_sent', {}),
    'recycled': ('weee_handed_over', {}),
}


class Answer(NamedTuple):
    is_refused: bool
    codes: set


def read_warnings(result):
    return {one['code'] for one in result.get('warnings', [])}


class Entrance:
    has_dry_run = True
    takes_note = True
    confirms_risks = False  # A person confirms a risk here, and is not told of a notice.
    keeps_order = False  # Its rows wait behind those in review.
    omits = {}  # the codes that it cannot meet, each with the reason

    def __init__(self, node):
        self.node = node

    def stop(self):
        pass

    def accepts(self, row):
        return (row.code not in self.omits and not row.step.startswith('report')
                and (self.keeps_order or row.code != 'behind_review'))

    def run(self, *words, text=''):
        status, result = self.node.run(*words, text=text)
        assert status in (0, 65), f'{words}: {status} {result}'
        # The dry run of several files succeeds, and counts those that would wait.
        is_dry_run = '--dry-run' in words
        return Answer(status != 0 or (is_dry_run and 'checked' in result and result['waiting'] > 0),
                      read_warnings(result))


class Command(Entrance):
    def words(self, step):
        return [step.word, *step.devices, *(f'{k}={v}' for k, v in step.fields.items())]

    def enter(self, step, confirmed, is_dry_run):
        return self.run('record', *self.words(step), *(f'--confirm={c}' for c in confirmed),
                        *['--dry-run'] * is_dry_run)


class Lot(Command):
    omits = dict.fromkeys(['already_gone', 'leaves_again', 'held_elsewhere', 'not_checked'],
                          'A lot leaves such a device out.') \
        | dict.fromkeys(['already_here', 'still_away', 'other_maker'], 'A lot does not arrive.') \
        | dict.fromkeys(['reserved', 'request_met', 'request_taken', 'unknown_request'],
                        'A request is for one device.')

    def accepts(self, row):
        return (super().accepts(row) and '@' in row.step
                and any(re.match('received @.*lot=', step) for step in row.history))

    def words(self, step):
        return [step.word, f'--lot=L-{step.devices[0]}', *super().words(step)[2:]]


class Stream(Entrance):
    keeps_order = True
    omits = {'repeated': 'Such a line counts as recorded before.'}

    def enter(self, step, confirmed, is_dry_run):
        return self.run('record', '-', *['--dry-run'] * is_dry_run,
                        text=json.dumps(step.as_object(confirmed)))


class Review(Stream):
    """A refused line of a stream is confirmed by accepting it."""
    has_dry_run = False

    def enter(self, step, confirmed, is_dry_run):
        answer = super().enter(step, [], False)
        if not confirmed or not answer.is_refused:
            return answer
        number = self.node.run('review')[1]['items'][-1]['number']
        return Answer(self.run('review', '--accept', str(number)).is_refused, answer.codes)


class Api(Entrance):
    def __init__(self, node):
        super().__init__(node)
        self.token = node.run('token', 'add', f'erp{os.getpid()}', '--scope', 'write')[1]['token']
        self.process = node.spawn(node.argv('api', '--json', '--listen', '127.0.0.1:0'),
                                  stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        with self.process.stdout as out:
            line = next(line for line in out if b'"url"' in line).decode()
        self.url = urllib.parse.urlsplit(re.search('http[^"]*', line)[0])

    def stop(self):
        kill_group(self.process)

    def enter(self, step, confirmed, is_dry_run):
        connection = http.client.HTTPConnection(self.url.netloc, timeout=TIMEOUT_S)
        connection.request('POST', f'{self.url.path}/events' + '?dry_run=true' * is_dry_run,
                           json.dumps(step.as_object(confirmed)),
                           {'Authorization': 'Bearer ' + self.token,
                            'Content-Type': 'application/json'})
        response = connection.getresponse()
        result = json.loads(response.read())
        connection.close()
        assert response.status in (200, 422), result
        return Answer(response.status != 200, read_warnings(result))


class Sheet(Entrance):
    """A spreadsheet of actions, with its notes in a column of remarks."""
    keeps_order = True
    omits = dict.fromkeys(['unknown_event', 'already_undone', 'unrelated_replacement'],
                          'A row names a device.') \
        | {'reserved': 'An empty cell does not state that no request is served.',
           'already_here': 'A list skips the devices that are in stock.'}

    def write(self, step):
        row = step.as_object([])
        row['Observations'] = row.pop('note')
        path = self.node.make_path('.csv')
        with open(path, 'w', newline='') as file:
            csv.writer(file, delimiter=';').writerows([row.keys(), row.values()])
        return path

    def enter(self, step, confirmed, is_dry_run):
        return self.run('import', self.write(step), *(f'--confirm={c}' for c in confirmed),
                        *['--dry-run'] * is_dry_run)


class Lines(Sheet):
    """A file of events in JSON, which are recorded as they are written."""
    keeps_order = takes_note = False
    omits = {'reserved': 'An event cannot state that no request is served.'}

    def write(self, step):
        kind, implied = MEANINGS.get(step.word, (step.word, {}))
        event = step.as_object([]) | implied | {'kind': kind}
        del event['action']
        path = self.node.make_path('.jsonl')
        path.write_text(json.dumps(event) + '\n')
        return path


class Report(Sheet):
    """The log of a wiping tool."""
    takes_note = False

    def accepts(self, row):
        return row.step.startswith('report')

    def write(self, step):
        (serial,) = step.devices
        disk = model.Disk(f'WD{serial}', f'WD{serial}', 'hdd')
        run = model.Run(model.Computer(serial, True, [disk]), {disk: 'good'})
        end = datetime.datetime.fromisoformat(step.fields['date'] + 'T15:00')
        path = self.node.make_path('.log')
        path.write_text(tools.nwipe_log(run, 'nwipe 0.40', end))
        return f'{path}'

    def enter(self, step, confirmed, is_dry_run):
        return self.run('import', '--own-disks', self.write(step),
                        *(f'--confirm={c}' for c in confirmed), *['--dry-run'] * is_dry_run)


class Attended(Entrance):
    has_dry_run = takes_note = False
    confirms_risks = True
    omits = dict.fromkeys(['unknown_event', 'already_undone', 'unrelated_replacement',
                           'over_value_limit'], 'This kind has no form.') \
        | dict.fromkeys(['ambiguous_disk', 'old_disk_unknown', 'storage_repaired'],
                        'The form asks which disk is meant.') \
        | dict.fromkeys(['unknown_request', 'other_maker'], 'The form offers no such answer.')

    def accepts(self, row):
        """Before the admission, no device is found."""
        return super().accepts(row) and row.node != 'new'


class Form(Attended):
    omits = Attended.omits | {'leaves_again': 'The form refuses that day.',
                              'unknown_recipient': 'The form offers only members.'}

    def __init__(self, node):
        super().__init__(node)
        node.start_web()

    def stop(self):
        self.node.kill_clients()

    def enter(self, step, confirmed, is_dry_run):
        path = f'/device/{step.devices[0]}?act={step.word}&new=1&thing=device'
        names = {'date': 'day', 'need': 'request'}
        body = ActionForm(self.node.get(path)).fields | {'act': step.word} | {
            'a.' + names.get(name, name): value for name, value in step.fields.items()}
        body |= {'a.confirmed': ','.join(confirmed), 'form': self.node.form}
        size = self.node.size()
        self.node.request('/preview', urllib.parse.urlencode(body, doseq=True))
        assert self.node.size() == size, 'the preview has recorded an event'
        status, page = self.node.request('/act', urllib.parse.urlencode(body, doseq=True))
        return Answer(status != 303, set((ActionForm(page).confirmation or '').split(',')) - {''})


class Scan(Attended):
    """trac scan at a terminal. It shows most warnings in words, before its questions."""
    omits = Attended.omits | {'reserved': 'The dialogue serves the request of the device.',
                              'foreign_asset_tag': 'The dialogue asks for a number of its own.',
                              'over_price_cap': 'The question about the price states the cap.',
                              'not_refurbished': 'The dialogue asks for the missing test first.'}

    def read_prompt(self):
        data = b''
        while not data.endswith((b': ', b'? ')):
            assert select.select([self.terminal], [], [], TIMEOUT_S)[0], self.shown + data.decode()
            data += os.read(self.terminal, 65536)
        self.shown += data.decode()
        self.prompt = data.decode().split('\n')[-1]

    def type(self, line):
        os.write(self.terminal, line.encode() + b'\n')
        self.read_prompt()

    def converse(self, step, is_confirmed):
        kind, implied = MEANINGS.get(step.word, (step.word, {}))
        answers = [f'{name}={value}' for name, value in (implied | step.fields).items()
                   if name not in ('maker', 'date')]
        self.read_prompt()
        self.type(step.devices[0])
        for question, answer in ('Did you mean', 'no'), ('Its maker', 'HP'):
            if question in self.prompt:
                self.type(answer)
        self.type('date=' + step.fields['date'])
        self.type(kind)
        if 'What happened' in self.prompt:
            if not is_confirmed:
                return False
            self.type(kind)
        while answers or '(y/n)' not in self.prompt:
            assert len(self.shown) < 20000, self.shown[:3000]
            self.type(answers.pop(0) if answers else '-')
        self.type('y')
        if is_confirmed and 'answer yes again' in self.shown:
            self.type('y')
        return 'recorded: 1 event' in self.shown

    def enter(self, step, confirmed, is_dry_run):
        self.terminal, inner = pty.openpty()
        termios.tcsetwinsize(inner, (50, 200))
        process = self.node.spawn(self.node.argv('scan'), stdin=inner, stdout=inner, stderr=inner)
        os.close(inner)
        self.shown = ''
        try:
            return Answer(not self.converse(step, bool(confirmed)), None)
        finally:
            kill_group(process)
            os.close(self.terminal)


ENTRANCES = [Command, Lot, Stream, Review, Api, Sheet, Lines, Report, Form, Scan]
