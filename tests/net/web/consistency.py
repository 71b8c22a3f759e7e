#!/usr/bin/python3
"""The lines of the pages do not contradict each other. Usage: consistency.py PROGRAMS HOME"""
import re

from pages import expect, listed, run, text

SERIAL = ['5CG%07dK' % (n * 7919 + 1000003) for n in range(9)]
AT_SCHOOL, FAILED, UNWIPED, GONE = SERIAL[:4], SERIAL[4:6], SERIAL[6:8], SERIAL[8]


def event(kind, serial, **fields):
    return dict(fields, kind=kind, serial=serial, maker='HP')


def wipe(serial, result):
    return event('data_erased', serial, level='purge', technique='block_erase', tool='nwipe',
                 verification='full', result=result, date='2026-03-03', **{'medium.type': 'ssd'})


def stage(shop, step):
    """The text of a stage of the home page."""
    return text(re.search(rf'<li><a href="/devices\?step={step}".*?</li>', shop.main('/'))[0])


def fill(shop):
    shop.record(*(event('received', serial, origin='external', donor_type='company',
                        device_type='laptop', date='2026-03-02') for serial in SERIAL),
                *(wipe(serial, 'success') for serial in AT_SCHOOL),
                *(wipe(serial, 'failure') for serial in FAILED))


def check_school(shop):
    """Like the report, the home page does not count the devices that a school receives."""
    for serial in AT_SCHOOL:
        assert not shop.act(serial, 'given', public='public_body')
    page = shop.main('/devices?step=left')
    assert sorted(listed(page)) == AT_SCHOOL, text(page)
    expect(' 0 to final users', stage(shop, 'left'))


def check_alarm(shop):
    """The home page names the device, and does not refer the user to itself or to a command."""
    shop.record(event('made_available', GONE, mode='donation', recipient_type='final_user',
                      public='low_income', department='31'))
    expect(' 1 to final users', stage(shop, 'left'))
    priorities = text(shop.get('/priorities'))
    expect(f'A device left without a recorded wipe {GONE}', priorities)
    assert not re.search(r'To do|trac alarms|Nothing', priorities), priorities


def check_count_to_wipe(shop):
    expect('To wipe 4 2 wipes failed', stage(shop, 'wipe'))
    home = text(shop.main('/'))
    assert home.lower().count('to wipe') == 1 and home.count('Failed wipe:') == 2, home
    page = shop.main('/devices?step=wipe')
    expect('To wipe 4 ', text(page))
    assert sorted(listed(page)) == FAILED + UNWIPED


def check_folds(shop):
    """The title of a form's fold has one entry per question. A repair needs no fold."""
    repair = shop.main(f'/device/{UNWIPED[0]}?act=repaired')
    assert 'name="a.minutes"' in repair and 'More:' not in repair, text(repair)
    title, fold = re.search(r'More:(.*?)</summary>(.*?)</details>',
                            shop.main('/device/PF1LATER8?act=received'), re.S).groups()
    fields = set(re.findall(r'name="a\.([^"]*)"', fold))
    assert len(text(title).split(', ')) == len(fields) > 1, (text(title), fields)
    expect('asset tag', text(title))


run(fill, check_school, check_alarm, check_count_to_wipe, check_folds)
