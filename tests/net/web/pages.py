"""Reads the pages of trac web as text, and records what the tests of this directory need."""
import html
import json
import os
import re
import subprocess
import sys
import urllib.parse

from driver import Workshop


def text(markup):
    return ' '.join(html.unescape(re.sub(r'<[^>]*>', ' ', markup)).split())


def listed(page):
    """The devices in the tables of a page, in order."""
    return re.findall(r'type="checkbox" name="device" value="([^"]*)"', page)


def expect(words, found):
    assert words in found, f'no "{words}" in: {found}'


class Shop(Workshop):
    def main(self, path):
        return self.get(path).split('<main', 1)[1]

    def search(self, question):
        return self.main('/devices?q=' + urllib.parse.quote(question))

    def submit_page(self, path, fields):
        body = urllib.parse.urlencode(dict(fields, form=self.form), doseq=True)
        return self.request(path, body)[1]

    def submit(self, path, fields):
        """Returns the text of the answer, or '' for a redirection."""
        return text(self.submit_page(path, fields))

    def trac(self, *words):
        done = self.output(*words)
        assert done.returncode == 0, f'trac {words}: {done.stdout}{done.stderr}'
        return done.stdout

    def record(self, *events):
        subprocess.run(self.argv('record', '--quiet', '-'), check=True, text=True,
                       input=''.join(json.dumps(event) + '\n' for event in events))

    def write(self, name, content):
        path = os.path.join(self.work, name)
        os.makedirs(os.path.dirname(path), exist_ok=True)
        with open(path, 'w') as out:
            out.write(content)
        return path

    def act(self, serial, act, **answers):
        """Records an action from the page of a device. Returns the refusal, or ''."""
        page = self.get(f'/device/{serial}?act={act}')
        device = re.search(r'name="device" value="([0-9a-f]+ [^"]*)"', page)[1]
        self.last_id = os.urandom(16).hex()
        return self.submit('/act', {'act': act, 'id': self.last_id, 'device': device,
                                    **{'a.' + name: value for name, value in answers.items()}})


def run(*checks):
    shop = Shop(*sys.argv[1:])
    try:
        shop.start_web()
        for check in checks:
            check(shop)
    finally:
        shop.kill_clients()
