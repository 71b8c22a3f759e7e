#!/usr/bin/python3
"""Moves events, and reads what is said about corrections. Usage: wrong_device.py PROGRAMS HOME"""
import os
import re
import shlex
import subprocess
import time
import urllib.parse

from pages import expect, run, text

ONE, TWO = '5CG1000AA1', '5CG2000BB2'
ARRIVAL = {'device_type': 'laptop', 'origin': 'external', 'donor_type': 'company'}
WIPE = {'kind': 'data_erased', 'medium.type': 'hdd', 'level': 'clear', 'technique': 'overwrite',
        'tool': 'nwipe', 'verification': 'full', 'result': 'success'}


def last_reference(shop):
    return f'alpha/{shop.query("status")["own_size"] - 1}'


def erased(shop):
    return [shop.query('show', one)['devices'][0]['data'] == 'erased' for one in (ONE, TWO)]


def check_move(shop):
    shop.record(*(dict(ARRIVAL, kind='received', serial=one, maker='HP') for one in (ONE, TWO)))
    assert 'wrong device' not in shop.main(f'/event?entry=alpha/0&device={ONE}')
    shop.record(dict(WIPE, serial=ONE, **{'medium.serial': 'WD11111111'}))
    form = {'entry': last_reference(shop), 'device': ONE}
    shop.trac('certificate', ONE, '--pending', '--here', '-o', os.path.join(shop.work, 'proofs'))
    expect('wrong device', shop.main('/event?entry={entry}&device={device}'.format(**form)))
    expect('receive that device first', shop.submit('/event', {**form, 'a.serial': '5CG9000ZZ9'}))
    form['a.serial'] = TWO
    page = shop.submit_page('/event', form)
    assert re.search(r'no longer right.*created on \d+\s[A-Z]', text(page)), text(page)
    assert erased(shop) == [True, False]
    assert shop.post('/event', dict(form, shown=re.search('name="shown" value="(.*?)"', page)[1]))
    assert shop.landing == '/device/' + TWO and erased(shop) == [False, True]
    for page in ('/acts', '/device/' + TWO):
        expect(f'event moved: {ONE} → {TWO}', text(shop.main(page)))


def check_move_of_report(shop):
    """A wipe that cites a report has no field to correct, but can move."""
    shop.record(dict(ARRIVAL, kind='received', serial='5CG3000CC3', maker='HP'))
    shop.record(dict(WIPE, serial='5CG3000CC3', certificate_sha256='ab' * 32,
                     **{'medium.serial': 'WD33333333'}))
    address = f'/event?entry={urllib.parse.quote(last_reference(shop), safe="")}'
    expect(address, shop.main('/device/5CG3000CC3'))
    assert re.findall(r'name="a\.([^"]*)"', shop.main(address)) == ['serial']


def check_history(shop):
    shop.record(dict(WIPE, **{'medium.serial': 'WD22222222'}))
    shop.trac('edit', last_reference(shop), 'medium.serial=WD22222223')
    shop.record({'kind': 'training_given', 'people': 3, 'minutes': 60, 'type': 'first_steps',
                 'frame': 'at_delivery'})
    reference = last_reference(shop)
    shop.trac('edit', reference, 'people=4')
    page = text(shop.main('/acts'))
    expect('disk WD22222223, edited · medium: serial number', page)
    expect(f'event {reference}, edited · people', page)


def check_undo_of_edited_import(shop):
    """The edited copies are withdrawn with the import, and only the grade stays."""
    first = shop.query('status')['own_size']
    rows = ''.join(f'received,{time.strftime("%F")},8CC{n}000AA{n},HP,external,company\n'
                   for n in (1, 2)) + f'stocked,{time.strftime("%F")},8CC1000AA1,HP,,\n'
    shop.trac('import', shop.write('list.csv', 'kind,date,serial,maker,origin,donor_type\n' + rows))
    for index in first, first + 1:
        shop.trac('edit', f'alpha/{index}', 'lot=spring')
    shop.record({'kind': 'graded', 'serial': '8CC2000AA2', 'grade': 'b'})
    entries = f'alpha/{first}-{first + 2}'
    expect('1 later record relies', shop.submit('/undo', {'entries': entries}))
    later = shop.trac('undo', entries).split('stay valid:\n')[1].split('Undone.')[0]
    assert len(later.splitlines()) == 1 and 'grade' in later, later


def kind_of(shop, number):
    return [one['kind'] for one in shop.query('show', number)['devices'][0]['identifiers']]


def check_serial_like_a_label(shop):
    drawn = shop.trac('label', 'new', '--count', '6', '--pdf', shop.work + '/labels.pdf', '--json')
    number = sorted({one.replace('-', '') for one in re.findall(r'\b\w{4}-\w{4}-\w\b', drawn)})
    assert not shop.act(number[0], 'received', maker='HP', **ARRIVAL)
    assert not shop.act(number[1], 'received', **ARRIVAL)
    assert not shop.act('TRAC:' + number[2], 'received', maker='HP', **ARRIVAL)
    shop.post('/look', {'code': 'TRAC:' + number[3], 'at': '/tray'})
    page = shop.main('/tray?act=received')
    devices = re.findall(r'name="device" value="([0-9a-f]+ [^"]*)"', page)
    assert shop.post('/act', {'act': 'received', 'tray': '1', 'id': os.urandom(16).hex(),
                              'device': devices, 'a.maker': 'HP',
                              **{'a.' + name: value for name, value in ARRIVAL.items()}})
    for one, maker in (number[4], 'HP'), (number[5], '-'):
        subprocess.run(['script', '-qec', shlex.join(shop.argv('scan')), '/dev/null'], text=True,
                       input=f'{one}\n{maker}\ngraded\nb\ny\ny\nquit\n', timeout=60, check=True,
                       stdout=subprocess.DEVNULL)
    kinds = [kind_of(shop, one) for one in number]
    assert kinds == [['serial'], ['label'], ['label'], ['label'], ['serial'], ['label']], kinds

    # An event moves to a device that has only a label, and from there to a serial number.
    shop.record({'kind': 'graded', 'serial': ONE, 'grade': 'c'})
    entry = last_reference(shop)
    for device in number[1], TWO:
        assert shop.post('/event', {'entry': entry, 'device': ONE, 'a.serial': device})
        entry = shop.events(device, 'graded')[0]['reference']
    assert [kind_of(shop, one) for one in (number[1], TWO)] == [['label'], ['serial']]


run(check_move, check_move_of_report, check_history, check_undo_of_edited_import,
    check_serial_like_a_label)
