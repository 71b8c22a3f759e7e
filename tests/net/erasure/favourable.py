#!/usr/bin/python3 -B
"""The application proposes no favourable answer. Usage: favourable.py PROGRAMS HOME"""
import re

from entrances import ActionForm
from pages import expect, run

LAPTOP = {'a.device_type': 'laptop', 'a.maker': 'HP', 'a.donor_type': 'company'}


def data_of(shop, serial):
    return shop.query('show', serial)['devices'][0]['data']


def submit(shop, page, answers):
    assert shop.post('/act', ActionForm(page).fields | answers), shop.last_reply


def check_receive_more(shop):
    shop.post('/look', {'code': '5CG1000AA1, 5CG1000BB2', 'at': '/tray'})
    submit(shop, shop.get('/tray?act=received'), LAPTOP | {'a.disks': '0'})
    assert data_of(shop, '5CG1000AA1') == 'no_medium'
    shop.post('/tray', {'do': 'receive_more'})
    shop.post('/look', {'code': 'PF1000CC3, PF1000DD4', 'at': '/tray'})
    page = shop.get('/tray')
    assert ActionForm(page).fields['a.donor_type'] == ['company']
    submit(shop, page, {'a.maker': 'Lenovo'})
    assert data_of(shop, 'PF1000CC3') != 'no_medium'


def check_same_as_previous(shop):
    submit(shop, shop.get('/device/5CG2000AA1?act=received&new=1&thing=device'),
           LAPTOP | {'a.disks': '0'})
    page = shop.get('/device/5CG2000BB2?new=1&thing=device')
    form = next(one for one in re.findall(r'<form.*?</form>', page, re.S)
                if 'Record the same as for the previous device' in one)
    assert 'a.donor_type' in form and 'a.disks' not in form, form


def check_wipe(shop):
    shop.trac('record', 'received', '5CG3000AA1', 'maker=HP', 'type=laptop', 'donor_type=company',
              'sensitivity=personal_data')
    page = shop.get('/device/5CG3000AA1?act=wiped')
    assert page.index('a.medium.type') < page.index('<details class="settled"'), page
    fields = ActionForm(page).fields
    assert 'a.result' not in fields and fields['a.medium.type'] == ['other'], fields
    wipe = {'a.technique': 'overwrite', 'a.verification': 'full', 'a.result': 'success'}
    submit(shop, page, wipe)
    assert data_of(shop, '5CG3000AA1') == 'below_level'
    expect('Wipe too weak', shop.main('/device/5CG3000AA1'))
    submit(shop, shop.get('/device/5CG3000AA1?act=wiped'), wipe | {'a.medium.type': 'hdd'})
    assert data_of(shop, '5CG3000AA1') == 'erased'

    expect('act=disk_found', shop.main('/device/5CG3000AA1'))
    submit(shop, shop.get('/device/5CG3000AA1?act=disk_found'), {'a.medium.serial': 'WD3000A002'})
    assert data_of(shop, '5CG3000AA1') == 'to_erase'
    assert len(shop.query('show', '5CG3000AA1')['devices'][0]['disks']) == 2


def check_loose_disk(shop):
    shop.trac('record', 'received', '5CG4000AA1', 'maker=HP', 'type=laptop', 'donor_type=company')
    shop.trac('record', 'disk_changed', '5CG4000AA1', 'old_disk=TEAVUKAC1234', 'part=new',
              'destination=to_stock')
    link = re.search(r'href="(/device/TEAVUKAC1234[^"]*)"', shop.main('/'))[1]
    page = shop.main(link)
    assert 'Never seen here' not in page
    expect('act=sent', page)
    submit(shop, shop.get('/device/TEAVUKAC1234?act=sent'), {'a.recipient': '21310555400017'})
    assert 'disk sent to' in shop.main(shop.landing) + shop.trac('show', '--detail', 'TEAVUKAC1234')


run(check_receive_more, check_same_as_previous, check_wipe, check_loose_disk)
