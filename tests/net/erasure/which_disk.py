#!/usr/bin/python3
"""Imports wipes that can mean two disks, at every entrance. Usage: which_disk.py PROGRAMS HOME"""
import html
import os
import re
import shutil
import subprocess
import time

from pages import expect, run, text

QUESTION = 'Which disk?'


def arrive(shop, serial):
    shop.trac('record', 'received', serial, 'maker=HP', 'origin=external', 'donor_type=company',
              'device_type=laptop', 'date=2026-03-01')


def change_disk(shop, serial):
    """Both disks lack a number, and both hold data."""
    arrive(shop, serial)
    shop.trac('record', 'disk_changed', serial, 'destination=to_stock', 'part=used',
              'date=2026-03-02')


def add_disk(shop, serial):
    """Either disk may be the one that a later report finds in the device."""
    arrive(shop, serial)
    shop.trac('record', 'upgraded', serial, 'component=disk', 'before_bytes=500GB',
              'after_bytes=500GB', 'part=used', 'date=2026-03-02')


def donor_data(shop, serial):
    return shop.query('show', serial)['devices'][0]['donor_data']


def typed(shop, answers, *words):
    """Returns what the terminal shows. A question without an answer would run into the timeout."""
    done = subprocess.run(['tests/lib/typist.py', *answers, '--', *shop.argv(*words)],
                          env=shop.plain, capture_output=True, text=True, timeout=90)
    return ' '.join(done.stdout.split())


def report(shop, name):
    return os.path.join(shop.work, name)


def send_to_inbox(shop, name):
    spool = os.path.join(shop.work, 'spool')
    os.makedirs(spool + '/bench', exist_ok=True)
    shutil.copy(report(shop, name), spool + '/bench')
    deadline = time.monotonic() + 60
    while not shop.query('inbox')['reports']:
        assert time.monotonic() < deadline, 'the report does not reach the inbox'
        time.sleep(0.5)
        shop.trac('inbox', 'watch', '--once', spool)


def waiting_item(shop, name):
    shop.output('import', report(shop, name))
    return str(shop.query('review')['items'][0]['number'])


def answer_page(shop, page, word):
    """Follows the link of the last note, chooses a disk, and confirms the effects."""
    expect(QUESTION, text(page))
    form = shop.main(html.unescape(re.findall(r'href="([^"]*)">State which disk', page)[-1]))
    assert re.findall(r'name="a.disk" value="([^"]*)">', form) == ['original', 'fitted'], form
    for _ in range(2):
        fields = re.findall(r'type="hidden" name="([^"]*)" value="([^"]*)"', form)
        form = shop.submit_page('/event', {**dict(fields), 'a.disk': word})
        if shop.landing:
            break
    assert QUESTION not in text(shop.main(shop.landing))


def check_usual_case(shop):
    arrive(shop, '5CG0000001')
    assert QUESTION not in typed(shop, [], 'import', report(shop, 'laptop/1'))
    assert QUESTION not in text(shop.main('/device/5CG0000001'))
    assert donor_data(shop, '5CG0000001') == 'erased'


def check_terminal(shop):
    add_disk(shop, '5CG0000002')
    shown = typed(shop, ['7', '1'], 'import', report(shop, 'laptop/2'))
    expect('1. the disk that it came with 2. the disk fitted on', shown)
    assert donor_data(shop, '5CG0000002') == 'erased'
    assert shop.query('import', report(shop, 'laptop/2'))['recorded'] == 0
    shop.trac('undo', re.search(r'To undo this: trac undo (\S+)', shown)[1])
    assert donor_data(shop, '5CG0000002') == 'unknown'

    add_disk(shop, '5CG0000003')
    send_to_inbox(shop, 'laptop/3')
    expect(QUESTION, typed(shop, ['2'], 'inbox', 'record'))
    assert donor_data(shop, '5CG0000003') == 'unknown'
    assert 'trac edit' not in shop.trac('show', '5CG0000003')

    add_disk(shop, 'CZC0000001')
    typed(shop, ['1'], 'review', '--accept', waiting_item(shop, 'desktop/1'), 'device=CZC0000001')
    assert donor_data(shop, 'CZC0000001') == 'erased'


def check_list(shop):
    change_disk(shop, '5CG1000001')
    path = shop.write('wipes.csv', 'kind,serial,maker,date,result\n'
                                   'data_erased,5CG1000001,HP,2026-03-04,success\n')
    expect(QUESTION, typed(shop, ['yes', '2'], 'import', path))
    assert shop.query('show', '5CG1000001')['devices'][0]['data'] == 'erased'
    assert donor_data(shop, '5CG1000001') == 'to_erase'


def check_unanswered(shop):
    """A script gets a warning. Its question waits on the device's page, like a skipped one."""
    add_disk(shop, '5CG0000004')
    result = shop.query('import', report(shop, 'laptop/4'))
    assert [w['code'] for w in result['warnings']] == ['ambiguous_disk'], result
    wipe = shop.events('5CG0000004', 'data_erased')[0]['reference']
    verdicts = shop.query('show', wipe, '5CG0000001')['numbers']
    assert [number['verdict'] == 'erased' for number in verdicts] == [False, True], verdicts
    add_disk(shop, '5CG0000005')
    expect(QUESTION, typed(shop, [''], 'import', report(shop, 'laptop/5')))
    for serial in '5CG0000004', '5CG0000005':
        assert donor_data(shop, serial) == 'unknown'
        answer_page(shop, shop.main('/device/' + serial), 'original')
        assert donor_data(shop, serial) == 'erased'


def check_typed_event(shop):
    change_disk(shop, '5CG1000002')
    shop.record({'kind': 'medium_destroyed', 'serial': '5CG1000002', 'medium.type': 'other',
                 'method': 'shredding', 'result': 'success', 'date': '2026-03-04'})
    answer_page(shop, shop.main('/device/5CG1000002'), 'original')
    assert donor_data(shop, '5CG1000002') == 'destroyed'


def check_report_without_number(shop):
    """The answer adds a serial number to a wipe whose other fields cannot be edited."""
    arrive(shop, '5CG1000003')
    shop.trac('record', 'identified', '5CG1000003', 'medium=WD77000001:hdd,WD77000002:hdd',
              'date=2026-03-02')
    log = open(report(shop, 'laptop/9')).read()
    path = shop.write('bare.log', log.replace('WD0000009', '').replace('5CG0000009', '5CG1000003'))
    expect('WD77000002', typed(shop, ['2'], 'import', path))
    disks = shop.query('show', '5CG1000003')['devices'][0]['disks']
    states = {disk['serial']: disk['data'] for disk in disks}
    assert states == {'WD77000001': 'to_erase', 'WD77000002': 'erased'}, states


def check_failure(shop):
    """A failure counts for both disks until somebody states which one it was."""
    change_disk(shop, '5CG1000004')
    shop.record({'kind': 'data_erased', 'serial': '5CG1000004', 'medium.type': 'other',
                 'result': 'failure', 'date': '2026-03-04'})
    assert donor_data(shop, '5CG1000004') == 'failed'
    answer_page(shop, shop.main('/device/5CG1000004'), 'fitted')
    assert donor_data(shop, '5CG1000004') == 'to_erase'


def check_disk_of_later_event(shop):
    """Only the removals show that there were two disks, so one of them must cite the wipe."""
    arrive(shop, '5CG1000005')
    disk = {'serial': '5CG1000005', 'medium.type': 'other'}
    shop.record({**disk, 'kind': 'data_erased', 'result': 'success', 'date': '2026-03-02'},
                {**disk, 'kind': 'medium_removed', 'destination': 'back_to_donor',
                 'date': '2026-03-03'},
                {**disk, 'kind': 'medium_removed', 'destination': 'to_stock', 'date': '2026-03-04'})
    wipe = shop.events('5CG1000005', 'data_erased')[0]['reference']
    assert shop.output('edit', wipe, 'disk=fitted').returncode == 65
    assert donor_data(shop, '5CG1000005') == 'to_erase'
    shop.trac('edit', wipe, 'disk=original-3')
    assert donor_data(shop, '5CG1000005') == 'erased'


def check_moved_disk(shop):
    """The donor's disk has gone to another device, whose wipe can mean it."""
    arrive(shop, '5CG1000006')
    arrive(shop, '5CG1000007')
    disk = {'medium.serial': 'WD88000001', 'medium.type': 'hdd'}
    shop.record({**disk, 'kind': 'medium_removed', 'serial': '5CG1000006',
                 'destination': 'to_stock', 'date': '2026-03-02'},
                {**disk, 'kind': 'upgraded', 'serial': '5CG1000007', 'component': 'disk',
                 'before_bytes': '500GB', 'after_bytes': '500GB', 'part': 'used',
                 'date': '2026-03-03'},
                {'kind': 'data_erased', 'serial': '5CG1000007', 'medium.type': 'other',
                 'result': 'success', 'date': '2026-03-04'})
    shown = shop.trac('show', '5CG1000006')
    shop.trac(*re.search(r'trac (edit \S+ disk=WD88000001)', shown)[1].split())
    assert donor_data(shop, '5CG1000006') == 'erased'


def check_application(shop):
    add_disk(shop, '5CG0000006')
    assert shop.post('/import', {'path': report(shop, 'laptop/6')})
    assert shop.post('/import/record', {'drop': shop.landing.split('/')[-1]})
    deadline = time.monotonic() + 60
    while 'Import more' not in (page := shop.main(shop.landing)):
        assert time.monotonic() < deadline, text(page)
        time.sleep(0.1)
    expect('1 device not erased', text(page))
    answer_page(shop, page, 'original')

    add_disk(shop, '5CG0000007')
    send_to_inbox(shop, 'laptop/7')
    assert shop.post('/inbox', {})
    answer_page(shop, shop.main(shop.landing), 'original')

    add_disk(shop, 'CZC0000002')
    item = waiting_item(shop, 'desktop/2')
    assert shop.post('/import/decide', {'which': item, 'device': 'CZC0000002'})
    answer_page(shop, shop.main(shop.landing), 'original')
    for serial in '5CG0000006', '5CG0000007', 'CZC0000002':
        assert donor_data(shop, serial) == 'erased'


run(check_usual_case, check_terminal, check_list, check_unanswered, check_typed_event,
    check_report_without_number, check_failure, check_disk_of_later_event, check_moved_disk,
    check_application)
