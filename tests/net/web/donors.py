#!/usr/bin/python3
"""A donor is one record, and gets only its own devices. Usage: donors.py PROGRAMS HOME"""
import json
import os
import re
import time

from pages import expect, listed, run, text

TOWN, FIRM, SCHOOL = '21310395500018', '73282932000074', '21310555400017'
YEAR = time.strftime('%Y')
LAPTOP = {'device_type': 'laptop', 'maker': 'HP', 'origin': 'external'}


def announce(shop, kind, serials, *options):
    rows = ''.join(f'donation_announced,{kind},{serial},HP,laptop,1\n' for serial in serials)
    path = shop.write(kind + '.csv', 'kind,donor_type,serial,maker,device_type,count\n' + rows)
    return shop.output('import', '--date', time.strftime('%F'), *options, path)


def certified(shop, *choice):
    return json.loads(shop.trac('proof', *choice, '--pending', '--here', '--json', '--out',
                                os.path.join(shop.work, 'proofs')))['devices']


def donor_of(shop, serial):
    return shop.events(serial, 'received')[0]['body'].get('donor')


def check_tray(shop):
    town, firm = ['5CG1000AA1', '5CG2000BB2', '5CG3000CC3'], ['8CC4000DD4', '8CC5000EE5']
    done = announce(shop, 'local_authority', town, '--donor', TOWN,
                    '--donor-name', 'Mairie de Labège')
    assert done.returncode == 0, done
    expect('is the number of the donor "Mairie de Labège"',
           announce(shop, 'company', firm, '--donor', TOWN, '--donor-name', 'Acme').stderr)
    assert announce(shop, 'company', firm, '--donor', FIRM).returncode == 0
    shop.post('/tray', {'do': 'donor', 'code': TOWN})
    shop.post('/look', {'code': ', '.join(firm + [town[0], 'PF7000XY7']), 'at': '/tray'})
    page = shop.main('/tray')
    assert text(page).count('announced by another donor: ' + FIRM) >= 2, text(page)
    expect('value="Mairie de Labège"', page)
    form = {'act': 'received', 'tray': '1', 'id': os.urandom(16).hex(),
            'a.person': 'Mairie de Labège', **{'a.' + k: v for k, v in LAPTOP.items()}}
    devices = re.findall(r'name="device" value="([0-9a-f]+ [^"]*)"', page)
    assert sorted(d.split()[1] for d in devices) == [town[0], 'PF7000XY7'], devices

    # A form that was shown before the donor was changed still lists the other's device.
    stale = re.search(r'name="device" value="([0-9a-f]+ [^"]*)"',
                      shop.get(f'/device/{firm[0]}?act=received'))[1]
    expect('was announced by another donor',
           shop.submit('/act', dict(form, device=devices + [stale])))
    assert not shop.events(town[0], 'received')

    assert shop.post('/act', dict(form, device=devices)), shop.last_reply
    assert donor_of(shop, 'PF7000XY7') == TOWN
    assert certified(shop, '--act', form['id']) == 4, 'two have arrived, and two are missing'
    assert certified(shop, '--donor', 'mairie de labege') == 2
    page = text(shop.main('/donors/' + TOWN))
    expect('Mairie de Labège local authority · SIRET 213 103 955 00018', page)
    expect('2 not arrived', page)
    expect('already created', page)  # The command's certificates are listed too.
    assert shop.post('/print/proof', {'donor': 'mairie de labege', 'year': YEAR, 'pending': '1'})
    while 'data-task' in shop.get('/task/1'):
        time.sleep(0.05)
    assert 'lacks the section' not in shop.main('/task/1')
    page = text(shop.main('/donors/' + TOWN))
    assert re.search(f'already created Year {YEAR} Created on .* · 2 devices', page), page

    shop.trac('record', 'received', 'serial=PF7000XY8', 'maker=HP', 'donor=Mairie de Labège',
              'donor_type=local_authority', 'origin=external', 'device_type=laptop')
    assert shop.post('/print/proof', {'donor': 'mairie de labege', 'year': YEAR, 'pending': '1'})
    while 'data-task' in shop.get('/task/2'):
        time.sleep(0.05)
    expect('lacks the section on reuse', text(shop.main('/task/2')))


def check_name_and_number(shop):
    school = dict(LAPTOP, person='Collège Prévert', donor_type='school')
    assert not shop.act('PF1100AB1', 'received', **school)
    assert certified(shop, '--donor', 'Collège Prévert') == 1
    expect('SIRET missing', text(shop.main('/donors')))
    expect('is the number of', shop.act('PF2200CD2', 'received', donor=TOWN, **school))
    assert not shop.act('PF2200CD2', 'received', donor=SCHOOL, **school)
    assert not shop.act('PF3300EF3', 'received', **school)
    assert donor_of(shop, 'PF3300EF3') == SCHOOL
    for serial, donor in ('PF4400GH4', SCHOOL), ('PF5500JK5', 'Collège Prévert'):
        shop.record(dict(LAPTOP, kind='received', serial=serial, donor=donor, donor_type='school'))
    assert certified(shop, '--donor', 'Collège Prévert') == 5
    assert text(shop.main('/donors')).count('Prévert') == 1

    form = {'known': SCHOOL, 'number': SCHOOL, 'type': 'school'}
    expect('already the name', shop.submit('/donor', dict(form, name='Mairie de Labège')))
    assert shop.post('/donor', dict(form, name='Collège Jacques-Prévert'))
    assert certified(shop, '--donor', 'Collège Jacques-Prévert') == 5
    expect(f'Arrivals for {YEAR} 5', text(shop.main('/donors/' + SCHOOL)))
    expect('/donors/' + SCHOOL, shop.search('jacques'))

    assert not shop.act('PF6600LM6', 'received', person='Odile Vasseur', donor_type='individual',
                        **LAPTOP)
    assert certified(shop, '--donor', 'Odile Vasseur') == 1
    expect('Odile Vasseur individual', text(shop.main('/donors')))


def check_day_of_gift(shop):
    assert not shop.act('PF7700NP7', 'received', person='Yves Morel', donor_type='individual',
                        day='2025-12-22', **LAPTOP)
    expect('Yves Morel individual – 22 Dec', text(shop.main('/donors')))


def check_nameless_receipt(shop):
    for serial in 'PF8800QR8', 'PF9900ST9':
        assert not shop.act(serial, 'received', donor_type='individual', **LAPTOP)
    action = re.search(r'/receipt\?act=(\w+)', shop.main('/acts'))[1]
    page = text(shop.main('/receipt?act=' + action))
    assert 'PF9900ST9' in page and 'PF8800QR8' not in page, page
    sizes = set()
    for _ in range(2):
        assert shop.post('/receipt', {'act': action}), shop.last_reply
        sizes.add(json.loads(shop.trac('status', '--json'))['own_size'])
    assert len(sizes) == 1, 'a second click has recorded another receipt'


def check_locks(shop):
    shop.record({'kind': 'locked', 'serial': 'PF1100AB1', 'maker': 'HP', 'lock': 'autopilot'})
    expect('1 device is locked', text(shop.main('/donors/' + SCHOOL)))
    expect('PF1100AB1', shop.main(f'/donors/{SCHOOL}?show=locks'))
    rows = shop.get(f'/donors/{SCHOOL}?show=locks&csv=1').splitlines()
    assert len(rows) == 2 and 'PF1100AB1' in rows[1] and 'Autopilot' in rows[1], rows
    assert 'locked' not in shop.main('/donors/' + TOWN)
    assert len(listed(shop.main(f'/donors/{SCHOOL}?day=' + time.strftime('%F')))) == 5


run(check_tray, check_name_and_number, check_day_of_gift, check_nameless_receipt, check_locks)
