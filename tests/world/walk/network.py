"""Runs a hub and two workshops, and uses their commands, pages and API as people do."""
import html
import json
import os
import re
import subprocess
import sys
import time
import urllib.error
import urllib.parse
import urllib.request

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(HERE, '..', '..', 'lib'))
from driver import TIMEOUT_S, Workshop  # noqa: E402

WITHOUT_PROXY = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def text(markup):
    return ' '.join(html.unescape(re.sub(r'<[^>]*>', ' ', markup)).split())


class Form:
    """This is a page's last form for that address, as a browser would send it."""

    def __init__(self, page, action='/act'):
        self.sent, self.choices, name = {}, {}, None
        markup = (re.findall(f'<form[^>]*action="{action}".*?</form>', page, re.S) or [''])[-1]
        markup = re.sub('<datalist.*?</datalist>', '', markup, flags=re.S)
        for tag, rest in re.findall('<(input|select|option)([^>]*)>', markup):
            has = {key: html.unescape(value)
                   for key, value in re.findall(r'([\w-]+)(?:="([^"]*)")?', rest)}
            name, value = name if tag == 'option' else has.get('name'), has.get('value', '')
            is_choice = tag == 'option' or has.get('type') in ('radio', 'checkbox')
            if name and has.get('type') != 'hidden':
                self.choices.setdefault(name, []).extend([value] * is_choice)
            is_ticked = {'checked', 'selected'} & set(has) or name == 'a.confirmed'
            if name and tag != 'select' and (is_ticked or not is_choice):
                self.sent.setdefault(name, []).append(value)


class Node(Workshop):
    """A failed command or page is added to `errors`."""

    def __init__(self, programs, home, errors):
        super().__init__(programs, home, work=home + '-work')
        self.errors, self.pages, self.landing = errors, {}, None
        self.name, self.api, self.token = os.path.basename(home), None, None

    def command_text(self, *words, lines='', may_fail=False):
        done = subprocess.run(self.argv(*words), env=self.plain, input=lines, capture_output=True,
                              text=True, timeout=TIMEOUT_S)
        if done.returncode and not may_fail:
            self.errors.append(f'trac {words[0]}: {done.stderr}')
        return done.stdout

    def trac(self, *words, may_fail=False):
        return json.loads(self.command_text(*words, '--json', may_fail=may_fail) or '{}')

    def insist(self, *words):
        """Runs a command that states something false, and confirms what it contradicts."""
        tried = self.trac(*words, '--dry-run', may_fail=True)
        codes = ','.join({one['code'] for one in tried.get('warnings', [])
                          if one.get('contradicts')})
        return self.trac(*words, *['confirm=' + codes] * bool(codes))

    def ask_api(self, path):
        request = urllib.request.Request(self.api + path,
                                         headers={'Authorization': 'Bearer ' + self.token})
        with WITHOUT_PROXY.open(request, timeout=TIMEOUT_S) as response:
            return json.load(response)

    def call_api(self, method, path, body):
        """Returns the response, also that of a refusal."""
        request = urllib.request.Request(self.api + path, json.dumps(body).encode(), method=method,
                                         headers={'Authorization': 'Bearer ' + self.token})
        try:
            with WITHOUT_PROXY.open(request, timeout=TIMEOUT_S) as response:
                return json.load(response)
        except urllib.error.HTTPError as refusal:
            return json.load(refusal)

    def page(self, path):
        if path not in self.pages:
            status, self.pages[path] = self.request(path)
            if status >= 400 and not Form(self.pages[path]).sent:
                self.errors.append(f'{path}: {status} {text(self.pages[path])[-300:]}')
        return self.pages[path]

    def send(self, path, fields):
        """Returns the page that asks again, or '' if the form was accepted."""
        self.pages = {}
        status, page = self.request(
            path, urllib.parse.urlencode(dict(fields, form=self.form), doseq=True))
        if status >= 400 and not Form(page).sent:
            self.errors.append(f'{path}: {status} {text(page.split("<main")[-1])[:300]}')
        return '' if status == 303 else page


class Network:
    """The nodes live until this object is closed."""

    def __init__(self):
        self.launcher = subprocess.Popen([os.path.join(HERE, 'network.sh')], text=True,
                                         stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        programs, self.work, *apis = self.launcher.stdout.readline().split()
        self.errors = []
        self.nodes = {name: Node(programs, f'{self.work}/{name}', self.errors)
                      for name in ('alpha', 'beta', 'hub')}
        for shop, api, token in zip(('alpha', 'beta'), apis[::2], apis[1::2]):
            self.nodes[shop].api, self.nodes[shop].token = api, token
            self.nodes[shop].start_web()
        self.verifier = subprocess.Popen(
            ['node', os.path.join(HERE, 'verify.mjs'), f'{self.work}/authority/authority.vkey'],
            text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        for node in self.nodes.values():
            node.kill_clients()
        self.verifier.communicate()
        self.launcher.communicate()

    def settle(self):
        """Waits until each node has all events, and all are signed."""
        deadline = time.monotonic() + TIMEOUT_S
        while True:
            status = [node.trac('status') for node in self.nodes.values()]
            total = sum(one['own_size'] for one in status)
            if all(one['entries'] >= total and not one['unpublished'] for one in status):
                break
            assert time.monotonic() < deadline, f'the nodes do not exchange all events: {status}'
            time.sleep(0.05)
        for node in self.nodes.values():
            node.pages = {}

    def report_households(self):
        """The 3rd of the month comes, and the hub receives the totals. No walk can follow."""
        print(file=self.launcher.stdin, flush=True)
        assert self.launcher.stdout.readline(), 'the hub does not receive the monthly totals'

    def verify(self, certificate):
        """Returns what the scripts of the page /verify read in the file."""
        print(certificate, file=self.verifier.stdin, flush=True)
        return json.loads(self.verifier.stdout.readline())
