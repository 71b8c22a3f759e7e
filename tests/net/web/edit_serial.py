#!/usr/bin/env python3
"""Corrects serial numbers, makers and agreements in the form "Edit".

usage: edit_serial.py BIN HOME [OLD NEW]    With two numbers, it makes only that edit.
"""
import re
import sys
import urllib.parse

from pages import expect, run, text

WIPE = {'kind': 'data_erased', 'medium.type': 'hdd', 'level': 'clear', 'technique': 'overwrite',
        'tool': 'nwipe', 'verification': 'full', 'verification_result': 'success',
        'result': 'success'}


def press(shop, page, answers):
    form = page.split('action="/act"', 1)[1].split('</form>')[0]
    fields = re.findall(r'type="hidden" name="([^"]*)" value="([^"]*)"', form)
    shop.last_id = dict(fields)['id']
    fields += [('form', shop.form)] + [('a.' + name, value) for name, value in answers.items()]
    return shop.request('/act', urllib.parse.urlencode(fields))[1]


def edit(shop, device, ticked=None, query='act=edited', **answers):
    """`ticked` is the text of the event whose box is ticked."""
    page = press(shop, shop.get(f'/device/{device}?{query}'), answers)
    if ticked:
        answers['except'] = re.search(rf'name="a.except" value="(\w+)">[^<]*{ticked}', page)[1]
        page = press(shop, page, answers)  # The effects have changed, so the page asks again.
        assert 'now erased' not in page, text(page)
    assert not press(shop, page, answers), text(page)


def undo(shop, action):
    return shop.submit('/undo', {'act': action, 'back': '/acts', 'sure': '1'})


def tell(shop, serial, day, **fields):
    shop.record({'serial': serial, 'maker': 'HP', 'date': f'2026-03-{day:02}', **fields})


def arrive(shop, serial, day=1, **fields):
    tell(shop, serial, day, kind='received', donor_type='company', device_type='laptop', **fields)


def data(shop, serial):
    return [device['data'] for device in shop.query('show', serial)['devices']
            if any(not event['notes'] and event['kind'] != 'corrected'
                   for event in device['events'])]


def moves_everything(shop):
    arrive(shop, '5CG3001AAA')
    tell(shop, '5CG3001AAA', 2, **WIPE)
    shop.trac('note', '5CG3001AAA', 'The hinge is loose')
    assert not shop.act('5CG3001AAA', 'lent', person='Odile Petit', public='low_income',
                        recipient_type='final_user', department='31', due='2099-01-15')
    edit(shop, '5CG3001AAA', serial='5CG3007AAA')
    assert shop.landing == '/device/5CG3007AAA', shop.landing
    assert (data(shop, '5CG3001AAA'), data(shop, '5CG3007AAA')) == ([], ['erased'])
    for words in 'Odile Petit', 'The hinge is loose', '2099':
        expect(words, text(shop.main('/device/5CG3007AAA')))

    assert not undo(shop, shop.last_id)
    assert (data(shop, '5CG3001AAA'), data(shop, '5CG3007AAA')) == (['erased'], [])
    for words in 'Odile Petit', 'The hinge is loose', '2099':
        expect(words, text(shop.main('/device/5CG3001AAA')))

    edit(shop, '5CG3001AAA', serial='5CG3007AAA')
    shop.trac('household', '--forget', '5CG3007AAA')
    assert 'Odile' not in shop.output('household', 'Odile Petit').stdout
    arrive(shop, '5CG3001AAA', 3)
    assert data(shop, '5CG3001AAA') == ['unknown']


def leaves_what_is_ticked(shop):
    arrive(shop, '5CG3002AAA')
    tell(shop, '5CG3002AAA', 2, **WIPE)
    edit(shop, '5CG3002AAA', ticked='data erased', serial='5CG3008AAA')
    assert data(shop, '5CG3008AAA') == ['unknown']


def keeps_an_undone_wipe_undone(shop):
    arrive(shop, '5CG3003AAA')
    assert not shop.act('5CG3003AAA', 'wiped', **{k: v for k, v in WIPE.items() if k != 'kind'})
    wipe = shop.last_id
    edit(shop, '5CG3003AAA', serial='5CG3009AAA')
    assert not undo(shop, wipe)
    assert data(shop, '5CG3009AAA') == ['unknown']
    expect('Edit the device again', undo(shop, shop.last_id))
    edit(shop, '5CG3009AAA', serial='5CG3003AAA')
    assert data(shop, '5CG3003AAA') == ['unknown']


def restores_nothing_to_the_old_number(shop):
    arrive(shop, '5CG3011AAA')
    assert not shop.act('5CG3011AAA', 'wiped', **{k: v for k, v in WIPE.items() if k != 'kind'})
    assert not undo(shop, shop.last_id)
    restore = re.search(r'name="act" value="(\w+)"', shop.main('/acts'))[1]
    edit(shop, '5CG3011AAA', serial='5CG3017AAA')
    expect('Record the action again', undo(shop, restore))
    assert data(shop, '5CG3011AAA') == []


def links_a_mainboard(shop):
    arrive(shop, '5CG3004AAA')
    tell(shop, '5CG3004AAA', 2, **WIPE)
    edit(shop, '5CG3004AAA', serial='5CG3014AAA', mainboard='yes')
    assert data(shop, '5CG3004AAA') == data(shop, '5CG3014AAA') == ['erased']


def frees_a_maker(shop):
    arrive(shop, '5CG3005AAA')
    tell(shop, '5CG3005AAA', 2, **WIPE)
    edit(shop, '5CG3005AAA', brand='Dell')
    expect('Dell', text(shop.main('/device/5CG3005AAA')))
    arrive(shop, '5CG3005AAA', 3)
    assert sorted(data(shop, '5CG3005AAA')) == ['erased', 'unknown']


def changes_an_agreement(shop):
    def collected(*names):
        return [shop.query('indicators', 'I01', '--agreement', name)['figures'][0]['numerator']
                for name in names]
    arrive(shop, '5CG3006AAA')
    edit(shop, '5CG3006AAA', agreement='SIEG')
    assert collected('SIEG', 'FEDER') == [1, 0]
    edit(shop, '5CG3006AAA', agreement='FEDER')
    assert collected('SIEG', 'FEDER') == [0, 1]


def keeps_a_colleagues_change(shop):
    arrive(shop, '5CG3041AAA')
    edit(shop, '5CG3041AAA', model='ProBook 640')
    stale = shop.get('/device/5CG3041AAA?act=edited')
    edit(shop, '5CG3041AAA', model='ProBook 650')
    refused = press(shop, stale, {'model': 'ProBook 640', 'agreement': 'FSE'})
    values = dict(re.findall(r'<input[^>]* name="a\.(\w+)"[^>]* value="([^"]*)"', refused))
    assert (values['model'], values['agreement']) == ('ProBook 650', 'FSE'), values


if __name__ == '__main__' and len(sys.argv) > 3:
    new, old = sys.argv.pop(), sys.argv.pop()
    run(lambda shop: edit(shop, old, serial=new))
elif __name__ == '__main__':
    run(moves_everything, leaves_what_is_ticked, keeps_an_undone_wipe_undone,
        restores_nothing_to_the_old_number, links_a_mainboard, frees_a_maker, changes_an_agreement,
        keeps_a_colleagues_change)
