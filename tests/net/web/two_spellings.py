#!/usr/bin/python3
"""Merges donors on their page, and uses them afterwards. Usage: two_spellings.py PROGRAMS HOME"""
import json
import os
import re
import time
import urllib.parse

from pages import expect, run, text

RIGHT, WRONG, THIRD = 'Camille Exemple', 'Camille Example', 'C. Exemple'
TOWN = '21310395500018'
LAPTOP = {'device_type': 'laptop', 'maker': 'HP', 'origin': 'external'}


def give(shop, serial, name, donor_type='individual', **more):
    assert not shop.act(serial, 'received', person=name, donor_type=donor_type, **LAPTOP, **more)


def receipt(shop, *choice):
    """Returns the reference of a receipt, and its number of devices."""
    said = shop.trac('receipt', *choice, '-o', os.path.join(shop.work, 'receipt.pdf'))
    return re.search(r'alpha/\d+', said)[0], int(re.search(r'received: (\d+)', said)[1])


def certified(shop, *choice):
    return json.loads(shop.trac('certificate', *choice, '--pending', '--here', '--json', '-o',
                                os.path.join(shop.work, 'proofs')))['arrived']


def merge(shop, former, name):
    form = {'known': former, 'name': name, 'number': '', 'type': 'individual'}
    expect('Merge the two donors?', shop.submit('/donor', form))
    for _ in 'first', 'sent twice':
        assert shop.post('/donor', {'known': former, 'name': name, 'merge': '1'}), shop.last_reply


def import_sheet(shop, serial, name):
    answers = shop.write('answers', 'kind=history\n')
    shop.trac('import', '--map', answers, shop.write('stock.csv', (
        "N° de série;Marque;Type;Date d'entrée;Donateur;Type de donateur\n"
        f'{serial};HP;Portable;{time.strftime("%d/%m/%Y")};{name};Particulier\n')))


def expect_one_donor(shop, names, serials):
    assert sum(name in text(shop.main('/donors')) for name in names) == 1
    for name in names:
        page = text(shop.main('/donors/' + urllib.parse.quote(name)))
        assert page.split('>', 1)[1].strip().startswith(names[0]), page
        expect(f'Arrivals for {time.strftime("%Y")} {len(serials)}', page)
        assert certified(shop, '--donor', name) == len(serials)
        assert len(shop.query('stock', '--donor', name)['devices']) == len(serials)
        gave = shop.query('privacy', 'person', name)['gave']
        assert sorted(one['device'] for one in gave) == serials, gave
    for word in 'Camille', 'Example':
        found = shop.search(word)
        assert [found.count(f'href="/device/{one}"') for one in serials] == [1] * len(serials)


def check_private_donor(shop):
    serials = ['5CG1000AA1', '5CG2000BB2']
    give(shop, serials[0], RIGHT)
    give(shop, serials[1], WRONG)
    receipts = [receipt(shop, '--donor', name) for name in (RIGHT, WRONG)]
    merge(shop, WRONG, RIGHT)
    expect_one_donor(shop, [RIGHT, WRONG], serials)
    assert len(shop.actions_of(RIGHT)) == 2

    # Neither spelling is a change of the donor any more.
    arrival = shop.events(serials[1], 'received')[0]['reference']
    for target in serials[1], arrival:
        assert shop.query('edit', target, 'donor=' + RIGHT)['recorded'] == 0

    # A later gift and a list have the old spelling, and a third one follows.
    serials += ['5CG3000CC3', '5CG4000DD4', '5CG5000EE5']
    give(shop, serials[2], WRONG)
    import_sheet(shop, serials[3], WRONG)
    give(shop, serials[4], THIRD)
    merge(shop, THIRD, RIGHT)
    expect_one_donor(shop, [RIGHT, WRONG, THIRD], serials)
    both = receipt(shop, '--donor', RIGHT)
    assert (both[1], certified(shop, '--receipt', both[0])) == (3, 3), both
    import_sheet(shop, serials[3], RIGHT)
    assert receipt(shop, both[0]) == both

    # The other spelling was the right one, and then the donor marries.
    merge(shop, RIGHT, WRONG)
    expect_one_donor(shop, [WRONG, RIGHT, THIRD], serials)
    assert shop.post('/donor', {'known': WRONG, 'name': 'Camille Example-Roy',
                                'type': 'individual'})
    expect_one_donor(shop, ['Camille Example-Roy', RIGHT, THIRD], serials)

    expect('Separate them again', shop.main('/donors/' + urllib.parse.quote(RIGHT)))
    assert shop.post('/donor', {'separate': THIRD})
    assert [certified(shop, '--donor', name) for name in (RIGHT, THIRD)] == [4, 1]
    for one in receipts + [both]:
        assert receipt(shop, one[0]) == one


def check_organisation(shop):
    """The donor with the number has another type, which its other spelling takes."""
    give(shop, '8CC1000AA1', 'Mairie de Labège', 'local_authority', donor=TOWN)
    give(shop, '8CC2000BB2', 'Commune de Labège', 'company')
    give(shop, '8CC3000CC3', 'Ville de Labège', 'company')
    second = receipt(shop, '--donor', 'Commune de Labège')
    merge(shop, 'Ville de Labège', 'Commune de Labège')
    merge(shop, 'Commune de Labège', 'Mairie de Labège')
    assert text(shop.main('/donors')).count('Labège') == 1
    for name in 'Mairie', 'Commune', 'Ville':
        assert certified(shop, '--donor', name + ' de Labège') == 3
    expect('local_authority', str(shop.events('8CC2000BB2', 'received')))
    assert receipt(shop, second[0]) == second


def check_announced(shop):
    """A device that was announced under one spelling arrives under the other."""
    shop.trac('record', 'donation_announced', 'serial=PF1000AA1', 'maker=HP', 'count=1',
              'device_type=laptop', 'donor_type=individual', 'donor=Yves Morelle')
    give(shop, 'PF2000BB2', 'Yves Morel')
    merge(shop, 'Yves Morelle', 'Yves Morel')
    give(shop, 'PF1000AA1', 'Yves Morel')
    assert 'not arrived' not in text(shop.main('/donors/Yves%20Morel'))
    assert receipt(shop, '--donor', 'Yves Morel')[1] == 2


run(check_private_donor, check_organisation, check_announced)
