#!/usr/bin/python3
"""Checks that no reader answers differently while the last events are only in the journal.

usage: journal_readers.py PROGRAMS HOME API TOKEN

The commands, pages and routes come from the product's own tables. A new command fails this test
until it is listed below.
"""
import glob
import itertools
import json
import os
import re
import subprocess
import sys
import urllib.error
import urllib.request

from driver import Workshop

DONOR = '21310555400017'
COMMANDS = {
    'show': '{serial}', 'search': '{serial}', 'stock': '', 'lot': '{serial}L', 'overdue': '',
    'alarms': '', 'disputes': '', 'requests': '', 'note': '{serial}', 'reassess': '',
    'export': 'events', 'indicators': '', 'indicators_explain': 'I01', 'report': '',
    'certificate': '--donor ' + DONOR + ' -o {out}', 'label': '{serial} -o {out}.pdf',
    'delivery': '{serial} -o {out}.pdf', 'log_export': '{out}',
    'log_proof': 'alpha/{index} -o {out}', 'log': '',
    'household': '{serial}', 'privacy_person': '{name}', 'people': '', 'workshops': '',
    'members': '', 'peers': '', 'status': '', 'doctor': '', 'evidence': '', 'inbox': '',
    'backup': '{out}', 'store_check': '',
}
# These record, change settings or members, or read only the files that they are given.
OTHER_COMMANDS = '''web api scan import review record undo edit attach merge inbox_record
    inbox_discard receipt indicators_send indicators_declare
    inbox_watch requests_add requests_edit requests_close requests_reopen requests_import
    verify glpi
    indicators_diff beneficiary privacy privacy_forget privacy_erase init join sync scope restore
    recover store_repair reload stop version help invite'''.split()
OTHER_FAMILIES = ('member_', 'guardian_', 'token_', 'config_')
MUST_SHOW = {'show', 'search', 'export', 'household', 'privacy_person', '/device', '/events',
             '/devices/{identifier}', 'log'}


def read(pattern):
    return '\n'.join(open(path).read() for path in sorted(glob.glob(pattern, recursive=True)))


class Trial:
    def __init__(self, programs, home, api, token):
        self.shop, self.api, self.token = Workshop(programs, home), api, token
        self.numbers = itertools.count()
        self.shown = set()

    def record(self):
        number = next(self.numbers)
        self.serial = f'5CG7{number:05}Z'
        self.name = 'Odile-' + ''.join(chr(ord('k') + int(digit)) for digit in f'{number:04}')
        self.index = self.shop.query('status')['own_size']
        device = ['serial=' + self.serial, 'maker=HP']
        assert self.shop.run('record', 'received', *device, 'donor=' + DONOR, 'device_type=laptop',
                             'donor_type=company', f'lot={self.serial}L'), self.shop.last_reply
        assert self.shop.run('record', 'made_available', *device, 'mode=donation', 'department=81',
                             'recipient_type=final_user', 'public=low_income',
                             'person=' + self.name), self.shop.last_reply
        with open(os.path.join(self.shop.home, 'store/journal'), 'rb') as journal:
            assert self.serial.encode() in journal.read(), 'the events have left the journal'

    def command(self, verb):
        out = os.path.join(self.shop.work, f'out{next(self.numbers)}')
        words = COMMANDS[verb].format(out=out, **vars(self)).split()
        done = self.shop.output(*verb.split('_'), *words)
        assert done.returncode != 64, done.stderr
        return done.returncode, done.stdout

    def page(self, path):
        return self.shop.request(path + ('/' if path == '/device' else '?q=') + self.serial)

    def route(self, path):
        url = self.api + re.sub(r'\{\w+\}', self.serial, path) + '?limit=1000' * (path == '/events')
        request = urllib.request.Request(url, headers={'Authorization': 'Bearer ' + self.token})
        try:
            with urllib.request.urlopen(request) as response:
                return response.status, response.read().decode(errors='replace')
        except urllib.error.HTTPError as error:
            return error.code, ''

    def check(self, reader, name):
        self.record()
        answers = []
        for _ in range(2):
            status, text = reader(name)
            answers.append((status, text.count(self.serial), text.count(self.name)))
            subprocess.run(self.shop.argv('status'), stdout=subprocess.DEVNULL, check=True)
        assert answers[0] == answers[1], f'{name}: {answers[0]}, and {answers[1]} after the commit'
        if any(answers[0][1:]):
            self.shown.add(name)


def main():
    verbs = re.findall(r'X\((\w+), [A-Z]+, [A-Z]+\)', read('cli/terminal/verb.h'))
    unknown = [verb for verb in verbs if verb not in COMMANDS and verb not in OTHER_COMMANDS
               and not verb.startswith(OTHER_FAMILIES)]
    assert verbs and not unknown, f'say whether these commands read events: {unknown}'
    route = r'"(/[a-z/-]*)",\s+(?:\.where = )?WEB_APART'
    pages = sorted(set(re.findall(route, read('cli/**/*.c'))))
    routes = sorted(path for file in glob.glob('cli/workshop/api/*.json')
                    for path, methods in json.load(open(file)).get('paths', {}).items()
                    if 'get' in methods)
    trial = Trial(*sys.argv[1:])
    try:
        trial.shop.start_web()
        for reader, names in (trial.command, COMMANDS), (trial.page, pages), (trial.route, routes):
            for name in names:
                trial.check(reader, name)
    finally:
        trial.shop.kill_clients()
    assert trial.shown >= MUST_SHOW, f'these show nothing: {MUST_SHOW - trial.shown}'
    print(f'{len(COMMANDS)} commands, {len(pages)} pages and {len(routes)} routes agree')


if __name__ == '__main__':
    main()
