#!/usr/bin/python3
"""Readiness follows the erasure that a donor requires. Usage: erasure_level.py PROGRAMS HOME"""
import json
import os
import re
import time
import urllib.parse

from pages import expect, listed, run, text

DONOR = '12345678200010'
FROM = {'kind': 'received', 'origin': 'external', 'donor_type': 'company', 'donor': DONOR,
        'maker': 'HP', 'device_type': 'laptop'}
GIFT = {'recipient_type': 'final_user', 'public': 'everyone'}
PURGE = 'data require a purge'


def wipe(serial, **fields):
    return {'kind': 'data_erased', 'serial': serial, 'medium.serial': 'S21' + serial,
            'medium.type': 'ssd', 'technique': 'overwrite', 'tool': 'nwipe',
            'verification': 'full', 'result': 'success', **fields}


def overwrite_and_declare(shop, serial):
    shop.record(wipe(serial), {'kind': 'refurbished_declared', 'serial': serial})


def page(shop, serial):
    return text(shop.main('/device/' + serial))


def is_ready(shop, serial):
    """Returns the answer on which the lists, the device's page and the commands agree."""
    ready = serial in listed(shop.main('/devices?step=ready'))
    assert ready != (serial in listed(shop.main('/devices?step=wipe')))
    assert ready != ('To wipe' in page(shop, serial)), page(shop, serial)
    assert ready != shop.query('show', serial)['devices'][0]['below_level']
    row, = [d for d in shop.query('stock')['devices'] if d['device'] == serial]
    assert ready != row['below_level']
    return ready


def check_counts(shop, count):
    """Every erased device of these stories is declared, so the three numbers are equal."""
    deadline = time.monotonic() + 30
    while shop.query('status')['unpublished'] and time.monotonic() < deadline:
        time.sleep(0.1)
    out = os.path.join(shop.work, os.urandom(4).hex())
    assert shop.query('certificate', '--donor', DONOR, '-o', out)['erased'] == count
    expect(f'Ready to leave {count} ', text(shop.main('/')))
    rows = shop.query('indicators', '--all')['figures']
    assert [row['numerator'] for row in rows if row['id'] == 'I28'] == [count]


def edit(shop, path, **answers):
    """Returns the refusal, or ''. Without a script, the first press only shows the changes."""
    markup = shop.get(path)
    expect('Personal data require a purge', text(markup))
    for _ in range(2):
        form = markup.split('action="/act"', 1)[1].split('</form>')[0]
        fields = re.findall(r'type="hidden" name="([^"]*)" value="([^"]*)"', form)
        shop.last_id = dict(fields)['id']
        fields += [('form', shop.form)] + [('a.' + name, value) for name, value in answers.items()]
        markup = shop.request('/act', urllib.parse.urlencode(fields))[1]
    return text(markup)


def check_overwritten_ssd(shop):
    serial = '5CG1000AAA'
    expect('Personal data require a purge', page(shop, serial + '?act=received'))
    assert not shop.act(serial, 'received', donor_type='company', donor=DONOR,
                        device_type='laptop', sensitivity='personal_data')
    expect(PURGE, page(shop, serial))
    overwrite_and_declare(shop, serial)
    assert not is_ready(shop, serial)
    check_counts(shop, 0)
    for words in 'The recorded wipe is not enough', PURGE, 'Wipe too weak', 'Next step: wipe it':
        expect(words, page(shop, serial))
    expect(PURGE, ' '.join(shop.trac('show', serial).split()))

    expect('needs your confirmation', shop.act(serial, 'given', **GIFT))
    shop.post('/devices/tray', {'device': serial})
    expect('1 is left out', text(shop.main('/tray?act=given')))
    shop.post('/tray', {'do': 'empty'})
    strict = shop.output('record', '--strict', 'given', serial, 'public=everyone',
                         'recipient_type=final_user', 'department=31')
    assert strict.returncode and 'below_level' in strict.stderr, strict

    # The advice helps, and nobody is asked for the level.
    assert 'a.level' not in shop.get(f'/device/{serial}?act=wiped')
    again = {'technique': 'crypto_erase', 'result': 'success', 'tool': 'hdparm'}
    assert not shop.act(serial, 'wiped', verification='no_verification', **again)
    assert not is_ready(shop, serial)
    assert not shop.act(serial, 'wiped', verification='full', **again)
    assert is_ready(shop, serial)
    check_counts(shop, 1)

    # After a loan, the disk holds only the borrower's files.
    assert not shop.act(serial, 'lent', **GIFT)
    assert not shop.act(serial, 'returned', reason='loan_ended')
    overwrite_and_declare(shop, serial)
    assert is_ready(shop, serial)
    check_counts(shop, 1)


def check_phones(shop):
    android, apple, other = 'R58M1000AAA', 'F2LX1000AAAA', 'R58M2000BBB'
    phone = dict(FROM, device_type='smartphone', maker='Samsung', sensitivity='personal_data')
    shop.record(dict(phone, serial=android), dict(phone, serial=apple, maker='Apple'),
                dict(phone, serial=other, sensitivity='standard'))
    for serial in android, apple, other:
        assert ('a.encrypted' in shop.get(f'/device/{serial}?act=reset')) == (serial == android)
    shop.post('/devices/tray', {'device': [apple, android, other]})
    assert 'a.encrypted' in shop.get('/tray?act=reset')
    shop.post('/tray', {'do': 'empty'})
    expect('Was the storage encrypted', shop.act(android, 'reset', result='success'))
    for serial in android, apple, other:
        assert not shop.act(serial, 'reset', result='success', encrypted='no')
        shop.record({'kind': 'refurbished_declared', 'serial': serial})
        assert is_ready(shop, serial) == (serial != android)
    expect('while its storage is encrypted', page(shop, android))
    assert not shop.act(android, 'reset', result='success', encrypted='yes')
    assert is_ready(shop, android)
    # A further reset does not undo the purge.
    for answer in 'no', 'yes':
        shop.trac('record', 'reset', android, 'result=success', 'encrypted=' + answer)
        assert is_ready(shop, android)
    check_counts(shop, 4)


def check_announced_lot(shop):
    """The sensitivity is stated only in the donor's list, and is then corrected twice."""
    lot = ['5CG2000AAA', '5CG2000BBB']
    rows = ''.join(f'donation_announced,1,company,2026-03-02,{one},HP,laptop\n' for one in lot)
    shop.trac('import', '--donor', DONOR, '--sensitivity', 'restricted',
              shop.write('lot.csv', 'kind,count,donor_type,date,serial,maker,device_type\n' + rows))
    arrivals = [dict(FROM, serial=serial, id=os.urandom(16).hex()) for serial in lot]
    shop.record(*arrivals)
    shop.record(*arrivals)  # a retry
    for serial in lot:
        overwrite_and_declare(shop, serial)
        assert not is_ready(shop, serial)
    expect('Next step: destroy its storage', page(shop, lot[0]))
    check_counts(shop, 4)

    assert not edit(shop, f'/device/{lot[0]}?act=edited', sensitivity='personal_data')
    expect(PURGE, page(shop, lot[0]))
    shop.post('/devices/tray', {'device': lot})
    assert not edit(shop, '/tray?act=edited', sensitivity='standard')
    assert all(is_ready(shop, serial) for serial in lot)
    check_counts(shop, 6)
    expect('certificate is no longer right', shop.submit('/undo', {'act': shop.last_id}))
    assert shop.post('/undo', {'act': shop.last_id, 'sure': '1'})
    assert not any(is_ready(shop, serial) for serial in lot)
    check_counts(shop, 4)

    assert not shop.act(lot[1], 'disk_destroyed', method='shredding', result='success')
    assert is_ready(shop, lot[1])
    check_counts(shop, 5)
    assert not shop.act(lot[0], 'given', confirmed='below_level', **GIFT)
    assert len(json.loads(shop.output('alarms', '--json').stdout)['alarms']) == 1


def check_edits(shop):
    """The list, the arrival or both state the sensitivity, which is lowered and raised again."""
    for serial, listed_as, arrived_as in (('5CG4000AAA', 'personal_data', None),
                                          ('5CG4000BBB', 'personal_data', 'standard'),
                                          ('5CG4000CCC', 'standard', 'personal_data')):
        shop.record({'kind': 'donation_announced', 'donor_type': 'company', 'donor': DONOR,
                     'count': 1, 'serial': serial, 'maker': 'HP', 'sensitivity': listed_as},
                    dict(FROM, serial=serial, **{'sensitivity': arrived_as} if arrived_as else {}))
        overwrite_and_declare(shop, serial)
        assert not is_ready(shop, serial)
        for sensitivity in 'standard', 'personal_data':
            assert not edit(shop, f'/device/{serial}?act=edited', sensitivity=sensitivity)
            assert is_ready(shop, serial) == (sensitivity == 'standard')
            check_counts(shop, 5 + (sensitivity == 'standard'))


def check_stated_level(shop):
    """A level that a program states is kept. Otherwise it follows from the technique."""
    serial = '5CG3000AAA'
    shop.record(dict(FROM, serial=serial, sensitivity='personal_data'),
                wipe(serial, technique='ata_secure_erase', level='clear'),
                {'kind': 'refurbished_declared', 'serial': serial})
    assert not is_ready(shop, serial)
    shop.record(wipe(serial, technique='ata_secure_erase'))
    assert is_ready(shop, serial)


run(check_overwritten_ssd, check_phones, check_announced_lot, check_edits, check_stated_level)
