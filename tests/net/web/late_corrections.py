#!/usr/bin/env python3
"""Corrects mistakes in the application after a wipe, and after a certificate.

usage: late_corrections.py BIN HOME
"""
import html
import re
import time

from edit_serial import WIPE, arrive, data, edit, tell
from pages import expect, run, text

DONOR = '55210055400013'


def form_of(page, action):
    markup = page.split(f'action="{action}"')[-1].split('</form>')[0]
    return {name: html.unescape(value)
            for name, value in re.findall(r'type="hidden" name="([^"]*)" value="([^"]*)"', markup)}


def last_reference(shop, serial):
    return shop.query('show', serial)['devices'][0]['events'][-1]['reference']


def shows_effects_first(shop):
    arrive(shop, '5CG5001AAA', donor=DONOR)
    tell(shop, '5CG5001AAA', 2, **WIPE)
    wipe = last_reference(shop, '5CG5001AAA')
    assert shop.post('/print/proof', {'donor': DONOR, 'year': 2026, 'pending': '1'})
    task = shop.landing
    while 'data-task' in shop.get(task):
        time.sleep(0.05)
    asked = shop.submit('/undo', {'act': wipe, 'back': '/acts'})
    expect('a signed certificate is no longer right', asked)

    form = form_of(shop.get(f'/event?entry={wipe}&device=5CG5001AAA'), '/event')
    page = shop.submit_page('/event', {**form, 'a.result': 'failure'})
    for words in 'no longer erased', 'a signed certificate is no longer right', DONOR:
        expect(words, text(page))
    assert data(shop, '5CG5001AAA') == ['erased']
    assert not shop.submit('/event', {**form_of(page, '/event'), 'a.result': 'failure'})
    assert data(shop, '5CG5001AAA') != ['erased']


def joins_two_makers(shop):
    arrive(shop, '5CG5002AAA', maker='Dell')
    tell(shop, '5CG5002AAA', 2, confirm='other_maker', **WIPE)
    link = re.search(r'href="\?(act=edited&amp;maker=[^"]*)"', shop.main('/device/5CG5002AAA'))
    edit(shop, '5CG5002AAA', query=html.unescape(link[1]), brand='HP')
    assert data(shop, '5CG5002AAA') == ['erased']


run(shows_effects_first, joins_two_makers)
