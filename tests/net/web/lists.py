#!/usr/bin/python3
"""Lists of devices are sorted, filtered, paged and searched. Usage: lists.py PROGRAMS HOME"""
import html
import re
import time

from pages import expect, listed, run, text

SERIAL = ['5CG%07dK' % (n * 7919 + 1000003) for n in range(30)]


def fill(shop):
    for n, serial in enumerate(SERIAL):
        device = {'serial': serial, 'maker': 'HP', 'date': f'2026-03-{n + 1:02}',
                  'device_type': 'desktop' if n == 4 else 'laptop'}
        specs = {'no_medium': 'yes'} if n < 4 else {
            'medium.serial': 'S4EUNX%08d' % n, 'medium.type': 'hdd' if n == 5 else 'ssd',
            'medium.capacity_bytes': str((100 + n) * 10 ** 9)}
        shop.record(dict(device, kind='received', origin='external', donor_type='company'),
                    dict(device, kind='identified', brand='HP', memory='16' if n == 7 else '8',
                         model='EliteBook 840' if n == 9 else 'ProBook 450', **specs))


def check_order_and_filters(shop):
    def devices(query):
        return listed(shop.main('/devices?' + query))
    page = shop.main('/devices')
    assert listed(page) == SERIAL[:25]
    expect('1 to 25 of 30', text(page))
    expect(f'HP ProBook 450 {SERIAL[5]} {SERIAL[5]} 8 GB', text(page))
    assert listed(shop.main(html.unescape(re.search(r'rel="next" href="([^"]*)', page)[1]))) \
        == SERIAL[25:]
    assert devices('sort=date&down=1')[0] == SERIAL[29]
    assert devices('sort=model')[0] == SERIAL[9]
    assert devices('sort=memory&down=1')[0] == SERIAL[7]
    assert devices('sort=disk&down=1&page=2') == SERIAL[4::-1]
    assert devices('memory=16') == [SERIAL[7]]
    assert devices('type=desktop') == [SERIAL[4]]
    assert devices('disk=hdd') == [SERIAL[5]]
    assert devices('disk=none&step=work') == SERIAL[:4]
    assert devices('data=1&page=2') == SERIAL[29:]
    assert devices('stage=identified&page=2') == SERIAL[25:]
    assert devices('page=9') == []
    assert len(shop.get('/devices?csv=1').splitlines()) == 31


def check_placements(shop):
    for serial, shelf in (SERIAL[10], 'B10'), (SERIAL[11], 'B2'):
        assert not shop.act(serial, 'stored', place='storeroom', shelf=shelf)
    assert listed(shop.main('/devices?sort=shelf'))[:2] == [SERIAL[11], SERIAL[10]]
    assert listed(shop.main('/devices?shelf=b2')) == [SERIAL[11]]
    expect('Shelf B2 Shelf B10', text(shop.main('/devices?add=shelf')))

    assert not shop.act(SERIAL[0], 'reserved', reserved_for='Nadia Benali')
    expect('Nadia Benali', text(shop.main('/devices?step=reserved')))
    assert listed(shop.search('benali')) == [SERIAL[0]]

    to = {'recipient_type': 'final_user', 'public': 'everyone', 'person': 'Yann Morvan'}
    for serial, due in (SERIAL[1], '2099-05-01'), (SERIAL[2], '2098-05-01'):
        assert not shop.act(serial, 'lent', due=due, **to)
    assert not shop.act(SERIAL[3], 'given', **to)
    page = shop.main('/devices?step=lent')
    assert listed(page) == [SERIAL[2], SERIAL[1]]
    expect('Yann Morvan 1 May 2098', text(page))
    assert listed(shop.main('/devices?step=left')) == SERIAL[3:0:-1]
    assert shop.query('stock')['held'] == 27
    assert shop.post('/undo', {'act': shop.last_id})
    shop.record({'kind': 'returned', 'serial': SERIAL[2], 'maker': 'HP', 'reason': 'loan_ended'})
    page = shop.main('/devices?step=left')
    assert listed(page) == [SERIAL[2], SERIAL[1]] and text(page).count('Back on') == 1
    assert listed(shop.main('/devices?step=lent')) == [SERIAL[1]]


def check_departures(shop):
    to = {'recipient_type': 'final_user', 'public': 'everyone'}
    assert not shop.act(SERIAL[3], 'given', person='Zoe Aubert', **to)
    sale = {'person': 'Ana Roux', 'price_cents': '60', **to}
    expect('needs your confirmation: never wiped', shop.act(SERIAL[2], 'sold', **sale))
    assert not shop.act(SERIAL[2], 'sold', confirmed='not_erased', **sale)

    def gone(query):
        return listed(shop.main('/devices?step=left&' + query))
    assert gone('') == [SERIAL[2], SERIAL[3], SERIAL[2], SERIAL[1]]
    assert gone('sort=serial') == [SERIAL[1], SERIAL[2], SERIAL[2], SERIAL[3]]
    assert gone('sort=shelf&down=1') == [SERIAL[3], SERIAL[2], SERIAL[1], SERIAL[2]]
    assert [gone('way=' + way) for way in ('lent', 'sold', 'given')] == [
        [SERIAL[2], SERIAL[1]], [SERIAL[2]], [SERIAL[3]]]
    assert gone('type=desktop') == [] and len(gone('type=laptop')) == 4


def check_many_deliveries(shop, stages):
    """Newer lots do not hide an announcement, and a partial count is marked as such."""
    shop.record(*({'kind': 'stocked', 'serial': 'PF1BROKE7', 'maker': 'LENOVO', 'place': 'shop',
                   'commune': '31555', 'lot': f'L-{100 + n}'} for n in range(20)))
    assert stages()[0] == '1', stages()
    shop.record(*({'kind': 'donation_announced', 'donor_type': 'company', 'lot': f'L-{200 + n}',
                   'count': 1, 'announced': f'serial:PF2K{n:02}8X:Lenovo'}
                  for n in range(20)))
    assert stages()[0] == '≥\u00a012', stages()


def check_stages(shop):
    def stages():
        flow = re.search(r'<ol class="figures flow".*?</ol>', shop.main('/'), re.S)[0]
        return re.findall(r'<strong>(.*?)</strong>', flow)
    device = {'serial': 'PF1BROKE7', 'maker': 'LENOVO', 'device_type': 'laptop'}
    shop.record(dict(device, kind='received', origin='external', donor_type='company'),
                dict(device, kind='identified', model='ThinkPad T480', no_medium='yes'),
                {'kind': 'donation_announced', 'donor_type': 'company', 'lot': 'L-7', 'count': 1,
                 'date': time.strftime('%F'), 'announced': 'serial:PF1LATER8:Lenovo'})
    # The device that was lent and then sold counts once among the hand-overs.
    assert stages() == ['1', '26', '2', '0', '0', '3'], stages()
    assert listed(shop.main('/devices?step=expected')) == ['PF1LATER8']
    assert not shop.act(device['serial'], 'tested', failed='keyboard')
    assert stages()[2:4] == ['1', '1'], stages()
    page = shop.main('/devices?step=repair')
    assert listed(page) == ['PF1BROKE7']
    expect('Lenovo ThinkPad T480', text(page))

    # A tray hands a broken device over only if the user insists.
    shop.post('/devices/tray', {'device': 'PF1BROKE7'})
    expect('1 is left out', text(shop.main('/tray?act=given')))
    shop.post('/tray', {'do': 'sure', 'code': 'PF1BROKE7'})
    expect('1 is included', text(shop.main('/tray')))
    shop.post('/tray', {'do': 'empty'})
    assert not shop.act(device['serial'], 'repaired', operation='keyboard', result='success')
    assert stages()[2:4] == ['2', '0'], stages()
    check_many_deliveries(shop, stages)


def check_search_and_tray(shop):
    shop.trac('note', SERIAL[20], 'Batterie HS, écran rayé')
    assert listed(shop.search('ecran batt')) == [SERIAL[20]]
    assert listed(shop.search('batterie neuve')) == []
    assert shop.query('search', 'batterie')['notes'] == [SERIAL[20]]
    page = shop.search(f'{SERIAL[8]}, {SERIAL[6]};ZZ99887766')
    assert listed(page) == [SERIAL[8], SERIAL[6], 'ZZ99887766']
    assert text(page).count('Not known here') == 1
    assert shop.post('/devices/tray', {'device': SERIAL[6:8]})
    assert all(serial in shop.main('/tray') for serial in SERIAL[6:8])
    expect('no device is selected', shop.submit('/devices/tray', {}).lower())


run(fill, check_order_and_filters, check_placements, check_departures, check_stages,
    check_search_and_tray)
