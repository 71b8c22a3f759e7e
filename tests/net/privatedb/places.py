"""The steps of places.sh. usage: places.py PROGRAMS HOME"""
import json
import pathlib
import time

from client import new_client
from pages import expect, run

ARRIVAL = {'kind': 'received', 'maker': 'HP', 'origin': 'external', 'donor_type': 'school',
           'device_type': 'screen', 'date': '2026-03-02'}
GIFT = {'kind': 'made_available', 'maker': 'HP', 'mode': 'donation', 'department': '31',
        'recipient_type': 'final_user', 'public': 'low_income'}


def files_with(directory, word):
    return [path for path in pathlib.Path(directory).rglob('*')
            if path.is_file() and word.lower().encode() in path.read_bytes().lower()]


def erasing_takes_whole_words_and_shows_them_first(shop):
    shop.record(dict(ARRIVAL, serial='5CG4001AAA', lot='don Martinez'),
                dict(GIFT, serial='5CG4002AAA', person='Eva Martinez'),
                dict(GIFT, serial='5CG4003AAA', person='Luc Martin'))
    shop.trac('record', '--no-names', 'stocked', 'serial=5CG4001AAA', 'maker=HP', 'place=shop',
              'label=PC-Martinez')
    shop.trac('note', '5CG4001AAA', 'promised to Mme Martinez')
    shop.trac('note', '5CG4001AAA', 'carried by Paul Martin')
    shop.trac('attach', shop.write('a.txt', 'header\nwiped by MARTIN today\n'))
    shop.trac('attach', shop.write('b.txt', 'wiped by Martinez\n'))
    preview = shop.output('erase', '--name', 'Martin').stdout
    for text in ['carried by Paul Martin', 'Luc Martin', 'wiped by MARTIN today']:
        expect(text, preview)
    assert 'Martinez' not in preview + shop.trac('privacy', 'person', '--others', 'Paul Martin')
    erased = shop.query('erase', '--name', 'Martin', '--yes')
    assert (erased['texts'], len(erased['files']), erased['places']) == ([], 1, 2), erased
    expect('Mme Martinez', shop.trac('note', '5CG4001AAA'))
    expect('Paul xxxxxx', shop.trac('note', '5CG4001AAA'))
    expect('Eva Martinez', shop.trac('household', '5CG4002AAA'))
    expect('5CG4001AAA', shop.trac('stock', '--lot', 'don Martinez'))


def an_erased_label_leaves_the_search_index(shop):
    shop.trac('record', '--no-names', 'stocked', 'serial=5CG4005AAA', 'maker=HP', 'place=shop',
              'label=PC-Kerbrat')
    shop.trac('erase', '--name', 'Kerbrat', '--yes')
    assert not files_with(shop.home, 'Kerbrat'), files_with(shop.home, 'Kerbrat')


def finding_covers_the_inbox(shop):
    bench = new_client('bench-1', 'upload')
    bench.send('POST', '/reports', json.dumps({
        'id': 'pc', 'class': 'system', 'vendor': 'HP', 'product': 'ProDesk 600 Yann Morvan',
        'serial': '5CG4009AAA'}))
    bench.receive(200, 201, 202)
    expect('ProDesk 600 Yann Morvan', shop.trac('privacy', 'person', 'Yann Morvan'))
    expect('ProDesk 600 Yann Morvan', shop.trac('erase', '--name', 'Yann Morvan', '--yes'))
    expect('No event, note, list', shop.trac('privacy', 'person', 'Yann Morvan'))


def reserve(shop, serial, name):
    shop.record(dict(ARRIVAL, serial=serial),
                {'kind': 'refurbished_declared', 'serial': serial, 'maker': 'HP',
                 'date': '2026-03-03'})
    assert shop.act(serial, 'reserved', reserved_for=name) == ''
    # A hand-over in the second of the reservation could be ordered before it.
    second = int(time.time())
    while int(time.time()) == second:
        time.sleep(0.05)


def a_reservation_gives_its_name_to_the_hand_over(shop):
    reserve(shop, '5CG4010AAA', 'Nadia Benali')
    shop.record(dict(GIFT, serial='5CG4010AAA', person='Nadia Benali', id='gift-1'))
    shop.trac('backup', shop.work + '/usb')
    assert not files_with(shop.work + '/usb', 'Benali')
    shop.record({'kind': 'corrected', 'target': 'gift-1', 'reason': 'did_not_occur',
                 'serial': '5CG4010AAA', 'maker': 'HP'})
    expect('Nadia Benali', shop.main('/device/5CG4010AAA?act=reserved'))
    expect('Nadia Benali', shop.output('erase', '--name', 'Benali').stdout.split('reservation')[1])


def forgetting_deletes_the_reservation_and_reports_notes(shop):
    reserve(shop, '5CG4011AAA', 'Mme Lemoine')
    reserve(shop, '5CG4012AAA', 'Omar Diallo')
    shop.record(dict(GIFT, serial='5CG4011AAA'),
                dict(GIFT, serial='5CG4012AAA', person='Ines Caron'))
    shop.trac('note', '5CG4012AAA', 'Ines Caron comes on Monday')
    assert 'still in notes' not in shop.trac('household', '5CG4011AAA', '--forget')
    assert not files_with(shop.home, 'Lemoine')
    expect('still in notes', shop.trac('household', '5CG4012AAA', '--forget'))
    assert files_with(shop.home, 'Diallo'), "another person's reservation was deleted"


run(erasing_takes_whole_words_and_shows_them_first, an_erased_label_leaves_the_search_index,
    finding_covers_the_inbox, a_reservation_gives_its_name_to_the_hand_over,
    forgetting_deletes_the_reservation_and_reports_notes)
