#!/usr/bin/python3
"""Incomplete hand-overs and loans in the lists. Usage: incomplete.py PROGRAMS HOME"""
import datetime
import html
import re
import shlex

from pages import expect, listed, run, text

REMINDER = 'a detail for the FNE indicator'


def hand_over(shop, serial, device_type='laptop', is_declared=True, **details):
    arrival = {'kind': 'received', 'origin': 'external', 'donor_type': 'company', 'maker': 'HP'}
    events = [arrival | ({'device_type': device_type} if device_type else {})]
    if is_declared:
        events.append({'kind': 'refurbished_declared'})
    events.append({'kind': 'made_available', 'mode': 'donation', 'recipient_type': 'final_user',
                   **details})
    shop.record(*(event | {'serial': serial} for event in events))


def gaps(shop):
    rows = shop.query('stock', '--step', 'incomplete')['devices']
    assert [row['device'] for row in rows] == listed(shop.main('/devices?step=incomplete'))
    assert (REMINDER in shop.trac('stock')) == (REMINDER in text(shop.main('/'))) == bool(rows)
    return {row['device']: row['not_stated'] for row in rows}


def counted(shop):
    return sum(figure['numerator'] for figure in shop.query('indicators', 'I03')['figures'])


def check_no_gap(shop):
    hand_over(shop, '5CG1000AA1', public='low_income')
    hand_over(shop, '5CG1000AA2', None, public='everyone')
    hand_over(shop, '5CG1000AA3', 'screen')
    hand_over(shop, '5CG1000AA4', mode='market_sale', price_cents=9000)
    assert gaps(shop) == {} and counted(shop) == 1


def check_advised_edits(shop):
    hand_over(shop, '5CG2000BB1', mode='solidarity_sale', price_cents=5000)
    hand_over(shop, '5CG2000BB2', None, public='precarious')
    hand_over(shop, '5CG2000BB3', None)
    assert gaps(shop) == {'5CG2000BB1': 'public', '5CG2000BB2': 'device_type',
                          '5CG2000BB3': 'public device_type'}
    for command in re.findall(r'trac (edit .*)', shop.trac('stock', '--step', 'incomplete')):
        assert shop.output(*shlex.split(command)).returncode == 65, command
        command = command.replace('SITUATION', 'low_income').replace('TYPE', 'laptop')
        shop.trac(*shlex.split(command))
    assert gaps(shop) == {} and counted(shop) == 4


def check_application(shop):
    hand_over(shop, '5CG3000CC1', None)
    page = html.unescape(shop.main('/devices?step=incomplete'))
    expect('name="a.device_type"', shop.main(re.search(r'/device/\w+\?act=edited', page)[0]))
    shop.trac('edit', '5CG3000CC1', 'device_type=laptop')
    form = shop.main(re.search(r'/event\?[^"]*', page)[0])
    expect('name="a.public"', form)
    entry = re.search(r'name="entry" value="([^"]*)', form)[1]
    assert not shop.submit('/event', {'entry': entry, 'a.public': 'low_income'})
    assert gaps(shop) == {} and counted(shop) == 5


def check_undeclared(shop):
    hand_over(shop, '5CG4000DD1', is_declared=False)
    expect('declared refurbished', shop.trac('stock', '--step', 'incomplete'))
    expect('declared refurbished', shop.main('/devices?step=incomplete'))


def check_due_dates(shop):
    due = str(datetime.date.today() + datetime.timedelta(days=60))
    hand_over(shop, '5CG5000EE1', mode='loan')
    hand_over(shop, '5CG5000EE2', mode='loan')
    shop.trac('edit', '5CG5000EE1', 'due=' + due)
    for option in '--step', '--way':
        loans = shop.query('stock', option, 'lent', '--sort', 'serial')['devices']
        assert [loan['due'] for loan in loans] == [due, None], loans
    assert ',below_level,due,' in shop.trac('stock', '--step', 'lent', '--csv').split()[0]


run(check_no_gap, check_advised_edits, check_application, check_undeclared, check_due_dates)
