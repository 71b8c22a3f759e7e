#!/usr/bin/python3
"""Donors and buyers in pages and documents. Usage: parties.py PROGRAMS HOME"""
import json
import os
import re
import time
import urllib.parse

from pages import expect, run, text

YEAR = int(time.strftime('%Y'))
GIFT = {'donor_type': 'individual', 'device_type': 'laptop', 'maker': 'HP'}
SALE = ['mode=solidarity_sale', 'recipient_type=final_user', 'public=low_income', 'department=31',
        'price_cents=5000']


def answer(shop, *words):
    return json.loads(shop.trac(*words, '--json'))


def bring(shop, name, serial):
    assert not shop.act(serial, 'received', person=name, **GIFT)


def arrive(shop, name, serial, date):
    shop.record(dict(GIFT, kind='received', serial=serial, origin='external', donor=name,
                     date=date))


def make_receipt(shop, *serials):
    """Ticks these devices among those that the last arrival proposes."""
    page = shop.main('/receipt?act=' + shop.last_id)
    boxes = re.findall(r'name="device" value="([^"]*)" checked> <span><code>([^<]*)', page)
    shop.post('/receipt', {'act': shop.last_id, 'listed': '1',
                           'device': [value for value, serial in boxes if serial in serials]})
    newest = re.findall(r'alpha/\d+', shop.main('/receipt?act=' + shop.last_id))[-1]
    return [serial for _, serial in boxes], newest


def reprint(shop, receipt):
    return answer(shop, 'receipt', receipt, '-o', os.path.join(shop.work, 'receipt.pdf'))


def certify(shop, *choice):
    return answer(shop, 'certificate', *choice, '--pending', '-o', os.path.join(shop.work, 'out'))


def check_receipt(shop):
    for serial in '5CG1000AAA', '5CG2000BBB', '5CG3000CCC':
        bring(shop, 'Hélène Exemlpe', serial)
    proposed, receipt = make_receipt(shop, '5CG1000AAA', '5CG3000CCC')
    assert sorted(proposed) == ['5CG1000AAA', '5CG2000BBB', '5CG3000CCC'], proposed
    assert reprint(shop, receipt)['arrived'] == 2

    assert shop.post('/donor', {'known': 'Hélène Exemlpe', 'name': 'Hélène Exemple',
                                'type': 'association'}), shop.last_reply
    said = reprint(shop, receipt)
    assert (said['arrived'], said['withdrawn']) == (2, 0), said
    expect('Hélène Exemple association',
           text(shop.main('/donors/' + urllib.parse.quote('Hélène Exemple'))))

    shop.record(*({'kind': 'made_available', 'serial': '5CG1000AAA',
                   **dict(one.split('=') for one in SALE)},
                  {'kind': 'returned', 'serial': '5CG1000AAA', 'reason': 'after_sales'}))
    assert certify(shop, '--receipt', receipt)['used'] == 1, 'a repair keeps the second life'

    expect(f'receipt {receipt} would lose', shop.output('edit', '5CG3000CCC', 'donor=Yves').stderr)
    shop.trac('edit', '5CG3000CCC', 'donor=Yves Autre', 'other_donor=yes')
    assert reprint(shop, receipt)['withdrawn'] == 1


def check_years(shop):
    arrive(shop, 'Zoé Récente', '8CC1000AAA', f'{YEAR - 1}-11-15')
    arrive(shop, 'Marc Ancien', '8CC2000BBB', f'{YEAR - 1}-06-15')
    arrive(shop, 'Zoé Récente', '8CC3000CCC', f'{YEAR - 1}-03-15')
    assert re.search('Récente.*Ancien', text(shop.main('/donors'))), 'the latest gift is first'
    expect('name="same_person"', shop.main(
        f'/donors/{urllib.parse.quote("Zoé Récente")}?year={YEAR - 1}'))
    made = answer(shop, 'receipt', '--donor', 'Marc Ancien', '-o', shop.work + '/old.pdf')
    assert certify(shop, '--receipt', made['receipt'])['year'] == YEAR - 1
    proposed = YEAR - (time.strftime('%m') == '01')
    assert re.search(f'name="year"[^>]*value="{proposed}"', shop.main('/print'))


def check_corrected_sale(shop):
    bring(shop, 'Hélène Exemple', 'PF1000AAA1')
    shop.trac('record', 'made_available', 'PF1000AAA1', *SALE, 'person=Paul Méprise')
    shop.trac('edit', 'PF1000AAA1', 'person=Rita Véritable', 'price=60')
    assert 'PF1000AAA1' not in shop.trac('privacy', 'person', 'Paul Méprise')
    audit = os.path.join(shop.work, 'audit')
    shop.trac('household', '--audit', audit, 'PF1000AAA1')
    shop.trac('household', '--check', audit)

    shop.trac('note', 'PF1000AAA1', 'Rappeler Rita Véritable au 06 12 34 56 78, clavier à voir')
    shop.submit('/privacy/erase', {'name': 'Rita Véritable', 'yes': '1'})
    page = text(shop.main('/device/PF1000AAA1'))
    assert not re.search('Véritable|Méprise|34 56', page), page
    expect('to name removed', page)
    expect('clavier à voir', page)


run(check_receipt, check_years, check_corrected_sale)
