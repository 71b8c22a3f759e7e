"""Drives Firefox through Marionette: a laptop arrives, is wiped, tested, declared and given away.

usage: firefox_day.py ADDRESS DIRECTORY
"""
import base64
import json
import os
import socket
import sys
import time
from pathlib import Path

SERIAL = 'FOX5490A01'
ENTER = '\ue007'
ELEMENT = 'element-6066-11e4-a52e-4f735466cecf'
# Returns the first visible element with that text, once the page is at rest.
FIND = '''
const [selector, text] = arguments
if (document.readyState != "complete" || document.querySelector("[aria-busy=true], main.fresh"))
    return null
const all = [...document.querySelectorAll(selector)].filter(it => it.checkVisibility())
const found = all.find(it => it.textContent.replace(/\\s+/g, " ").includes(text))
found?.scrollIntoView({block: "center"})
return found
'''


class Firefox:
    def __init__(self):
        self.stream = socket.create_connection(('127.0.0.1', 2828), timeout=120).makefile('rwb')
        self.receive()
        self.call('NewSession')
        self.call('SetWindowRect', width=1366, height=900)

    def receive(self):
        size = b''.join(iter(lambda: self.stream.read(1) or b':', b':'))
        return json.loads(self.stream.read(int(size)))

    def call(self, command, **parameters):
        message = json.dumps([0, 1, 'WebDriver:' + command, parameters]).encode()
        self.stream.write(b'%d:%s' % (len(message), message))
        self.stream.flush()
        _, _, error, result = self.receive()
        if error:
            raise RuntimeError('%s: %s' % (command, error['message']))
        return result.get('value') if result else None

    def run(self, script, *args):
        return self.call('ExecuteScript', script=script, args=args)

    def find(self, selector, text=''):
        end = time.monotonic() + int(os.environ.get('PATIENCE_MS', 90000)) / 1000
        while time.monotonic() < end:
            try:
                found = self.run(FIND, selector, text)
            except RuntimeError:  # the page is being replaced
                found = None
            if found:
                return found[ELEMENT]
            time.sleep(0.1)
        sys.exit('no %s with "%s" in: %s' % (
            selector, text, self.run('return document.body.innerText')))

    def click(self, selector, text=''):
        self.call('ElementClick', id=self.find(selector, text))

    def type(self, selector, keys):
        self.call('ElementSendKeys', id=self.find(selector), text=keys)

    def scan(self, code):
        self.type('#code', code + ENTER)

    def record(self, words):
        self.click('main .record button, main button.record', 'Enregistrer')
        self.find('#said', words)

    def picture(self, name):
        if os.environ.get('PICTURES'):
            data = base64.b64decode(self.call('TakeScreenshot', full=True))
            Path(os.environ['PICTURES'], 'firefox-%s.png' % name).write_bytes(data)


def choose(f, *values):
    for value in values:
        f.click('form.act label:has([value="%s"])' % value)


def day(f, address, directory):
    f.call('Navigate', url=address)
    f.find('h1', 'Bienvenue')
    loaded = 'return document.fonts.ready.then(all => [...all][0].status == "loaded")'
    assert f.run(loaded), "the font is not loaded"

    f.scan(SERIAL)
    f.click('main a[href*="act=received"]')
    choose(f, 'company', 'laptop')
    f.picture('receive')
    f.record('reçu')

    f.click('main a[href*="act=wiped"]')
    choose(f, 'block_erase', 'full', 'success')
    f.picture('wipe')
    f.record('effacé')

    f.click('main a[href*="act=tested"]')
    f.record('testé')
    f.click('main a[href*="act=ready"]')
    f.record('reconditionné')
    f.picture('device')

    f.click('#menu a', 'Plateau')
    f.find('h1', 'Plateau')
    f.scan(SERIAL)
    f.find('main', SERIAL)
    f.click('main a[href*="act=given"]')
    choose(f, 'low_income')
    f.picture('tray')
    f.record('donné')

    listing = Path(directory, 'dons.csv')
    listing.write_text('kind;date;serial;maker;origin;donor_type\n'
                       'received;2026-03-02;FOX5490B02;Dell;external;company\n')
    f.click('#menu a', 'Importer')
    f.type('[data-import] input', str(listing))
    f.click('main button', 'Enregistrer 1 ligne')
    f.find('main', 'FOX5490B02')

    f.click('#menu a', 'À faire')
    f.find('.flow a.risk', '1')
    f.picture('home')


if __name__ == '__main__':
    day(Firefox(), *sys.argv[1:])
