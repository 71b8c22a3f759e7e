#!/usr/bin/python3
"""The steps of agreed.sh. Usage: agreed.py PROGRAMS HOME"""
import json
import re
import subprocess

from pages import expect, listed, run, text

SERIAL = ['5CG%07dK' % (n * 7919 + 1000003) for n in range(9)]
HOUSEHOLD = ('public=low_income', 'department=31')


def ask(shop, *words):
    return json.loads(shop.trac(*words, '--json'))


def make_ready(shop, serial, day, *arrival):
    shop.trac('record', 'received', serial, 'type=laptop', 'maker=HP', f'date={day}', *arrival)
    for action, *fields in (['wiped'], ['tested', 'failed=0'], ['refurbished']):
        shop.trac('record', action, serial, f'date={day}', *fields)


def read_pdf(path):
    return ' '.join(subprocess.check_output(['pdftotext', path, '-'], text=True).split())


def check_search(shop):
    make_ready(shop, SERIAL[0], '2026-01-05', 'model=EliteBook 840')
    make_ready(shop, SERIAL[1], '2026-01-06', 'model=EliteBook 840')
    make_ready(shop, SERIAL[2], '2026-01-07')
    shop.trac('record', 'os_installed', SERIAL[1], SERIAL[2], 'system=Debian')
    shop.trac('record', 'stored', SERIAL[0], 'place=storeroom', 'shelf=B2')
    shop.trac('record', 'stored', SERIAL[1], 'place=storeroom', 'shelf=b-2')
    assert listed(shop.search('elitebook linux')) == [SERIAL[1]]
    assert sorted(listed(shop.search('B 2'))) == SERIAL[:2]
    assert sorted(listed(shop.search('hp'))) == SERIAL[:3]
    assert len(ask(shop, 'stock', '--shelf', 'B2')['devices']) == 2
    assert shop.main('/devices?add=shelf').count('?shelf=') == 1
    titles, *rows = shop.get('/devices?csv=1').splitlines()
    assert titles.endswith('"Maker"') and all(row.endswith('"HP"') for row in rows), (titles, rows)


def check_requests(shop):
    """A move to another shelf is no reason to wait again, and no rate mixes two periods."""
    codes = [ask(shop, 'requests', 'add', 'device_type=laptop', 'public=low_income',
                 f'date={day}')['request'] for day in ('2026-01-10', '2026-01-11', '2026-02-01')]
    expect(SERIAL[0], shop.trac('requests', codes[0]))
    for serial, code in zip(SERIAL, codes):
        shop.trac('record', 'given', serial, f'need={code}', *HOUSEHOLD, 'date=2026-02-10')
    figures = ask(shop, 'indicators', 'I03n', 'I03r', '--from', '2026-02', '--to', '2026-02')
    assert [(one['value'], one['unit']) for one in figures['figures']] == [
        ('3', 'count'), ('1', 'count')], figures
    sheet = shop.write('requests.csv', 'Name,Device,Public\nAwa Sy,laptop,martians\n')
    done = shop.output('requests', 'import', sheet)
    assert done.returncode and 'martians' in done.stdout + done.stderr, done
    assert not ask(shop, 'requests')['requests']


def check_departures(shop):
    """The report and the list leave out a delivery error, and an import a loan that came back."""
    shop.trac('record', 'returned', SERIAL[2], 'reason=delivery_error', 'date=2026-02-20')
    assert len(ask(shop, 'stock', '--step', 'left')['devices']) == 2
    report = ' '.join(shop.trac('report', '--year', '2026').split())
    expect('Left for a final user 2', report)
    expect('Delivered by mistake, or refunded 1', report)
    sheet = shop.write('register.csv', 'N° de série;Type;Date de réception;Date de prêt;'
                       f'Date de retour\n{SERIAL[3]};portable;01/02/2026;03/02/2026;10/03/2026\n')
    answers = shop.write('answers', 'kind = history\ndonor:=company\n')
    expect('Devices in stock 1 Devices sold 0 Devices given 0 Devices lent or rented 0',
           ' '.join(shop.trac('import', sheet, '--map', answers).split()))


def check_documents(shop):
    donor = ('donor=Garage Morel', 'donor_type=company')
    make_ready(shop, SERIAL[4], '2026-03-02', *donor)
    for serial, disks in ((SERIAL[5], 0), (SERIAL[6], 1)):
        shop.trac('record', 'received', serial, 'type=laptop', 'maker=Dell', f'disks={disks}',
                  'date=2026-03-02', *donor)
    shop.trac('record', 'disk_destroyed', SERIAL[6], 'method=shredding', 'date=2026-03-03')
    receipt, certificate = f'{shop.work}/receipt.pdf', shop.work
    shop.trac('receipt', '--donor', 'Garage Morel', '-o', receipt)
    assert read_pdf(receipt).count('Dell, without a disk') == 1, read_pdf(receipt)
    made = ask(shop, 'certificate', '--donor', 'Garage Morel', '--year', '2026', '--annex', '-o',
               certificate)
    words = read_pdf(made['document'])
    expect('For 1 erased device, the workshop declared the wipe', words)
    assert not any(wrong in words for wrong in ('?', 'unknown type', 'médiane')), words
    expect('Certificates already created Year 2026', text(shop.main('/donors/Garage%20Morel')))
    shop.submit('/donor', {'known': 'Garage Morel', 'name': 'Garage Morel', 'type': 'company',
                           'number': '35600000000048'})
    expect('Certificates already created Year 2026', text(shop.main('/donors/35600000000048')))


def check_previews(shop):
    """A preview names the chosen disk, and does not pass over the donor's old one."""
    serial = SERIAL[7]
    shop.trac('record', 'received', serial, 'type=laptop', 'maker=HP')
    shop.trac('record', 'identified', serial, 'type=laptop', 'medium=WDAAA111', 'medium=WDBBB222')
    page = shop.get(f'/device/{serial}?act=disk_destroyed')
    device = re.search(r'name="device" value="([0-9a-f]+ [^"]*)"', page)[1]
    expect('disk WDBBB222', shop.submit('/preview', {
        'act': 'disk_destroyed', 'id': 'ab' * 16, 'device': device, 'a.result': 'success',
        'a.medium.serial': 'WDBBB222', 'a.method': 'shredding'}))
    shop.trac('record', 'disk_removed', serial, 'disk=WDAAA111', 'destination=to_stock')
    shop.trac('record', 'wiped', serial, 'disk=WDBBB222')
    undo = shop.trac('undo', serial).split()[-1]
    expect('now erased, but its old disk still has data', shop.trac('undo', undo))


run(check_search, check_requests, check_departures, check_documents, check_previews)
