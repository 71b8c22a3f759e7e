#!/usr/bin/env python3
"""Edits devices as a browser without a script does: the first press only shows the changes."""
import re
import urllib.parse

from pages import expect, run, text


def press(shop, page, **answers):
    """Sends the form of the page. Returns the next page, or '' after a redirection."""
    form = page.split('action="/act"', 1)[1].split('</form>')[0]
    fields = re.findall(r'type="hidden" name="([^"]*)" value="([^"]*)"', form)
    fields += [('form', shop.form)] + [('a.' + name, value) for name, value in answers.items()]
    return shop.request('/act', urllib.parse.urlencode(fields))[1]


def edit(shop, path, **answers):
    size = shop.query('status')['own_size']
    page = press(shop, shop.get(path), **answers)
    expect('Will be recorded A correction', text(page))
    assert shop.query('status')['own_size'] == size, 'the first press has recorded'
    assert not press(shop, page, **answers)
    size, before = shop.query('status')['own_size'], size
    assert not press(shop, page, **answers)
    assert shop.query('status')['own_size'] == size > before, 'the third press has recorded'


def correct(shop):
    edit(shop, '/device/5CG84O1AAA?act=edited', serial='5CG8491AAA', model='ProBook 450',
         year='2019')
    for serial in '5CG8402BBB', '5CG8403CCC':
        shop.submit('/tray', {'do': 'put', 'code': serial})
    edit(shop, '/tray?act=edited', year='2016', cpu='Core i3')
    assert not shop.act('5CG8404DDD', 'not_coming')
    assert not shop.act('5CG8403CCC', 'recycled', recipient='ecologic', weight_grams='')


def refuse_other_workshop(shop):
    page = shop.get('/device/5CG8402BBB?act=edited')
    expect('another workshop has recorded', text(press(shop, page, serial='5CG8405EEE')))
    page = shop.main('/device/5CG8405EEE?act=edited')
    assert 'a.serial' not in page, text(page)
    expect('held by another workshop', text(page))


run(correct, refuse_other_workshop)
