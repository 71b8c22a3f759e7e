#!/usr/bin/env python3
"""Prints the data of a large workshop.

workshop.py events FIRST END   JSON lines for `trac record -`: each device is received in a named
                               lot, with a model that has unknown words, and is sold to a person
workshop.py serial N           the serial number of device N
workshop.py buyer N            its buyer, whose family name is unique
"""
import hashlib
import itertools
import json
import sys
import time

SYLLABLES = 'ber mar dup gui tre que len mor van dal rou fon cha lam bou ker nic ol ant et'.split()
FIRST_NAMES = 'Aline Karim Fatou Jean Marie Yann Omar'.split()
YEAR_START = 1767600000
BLOCK = 1000  # devices that arrive before the first of them is sold


def serial(number):
    return '5CG%07dK' % (number * 7919 % 9999991)


def family_name(number):
    return ''.join(SYLLABLES[number // 20 ** k % 20] for k in range(5)).capitalize()


def buyer(number):
    return FIRST_NAMES[number % len(FIRST_NAMES)] + ' ' + family_name(number)


def events(number):
    device = {'serial': serial(number), 'maker': 'Asus'}
    received = YEAR_START + number * 60
    yield received, dict(
        device, kind='received', origin='external', donor_type='school', device_type='laptop',
        model='VivoBook X512DA clavier neuf', lot='don Guivarch %d' % (number // 50))
    yield received + 86400, dict(
        device, kind='made_available', mode='solidarity_sale', recipient_type='final_user',
        public='low_income', department='31', price='80', person=buyer(number))


def print_events(first, end):
    for start in range(first, end, BLOCK):
        lives = [events(number) for number in range(start, min(start + BLOCK, end))]
        for seconds, event in itertools.chain(*zip(*lives)):
            event['date'] = time.strftime('%Y-%m-%d', time.gmtime(seconds))
            event['id'] = hashlib.md5(json.dumps(event).encode()).hexdigest()
            print(json.dumps(event))


if __name__ == '__main__':
    numbers = [int(text) for text in sys.argv[2:]]
    if sys.argv[1] == 'events':
        print_events(*numbers)
    else:
        print({'serial': serial, 'buyer': buyer}[sys.argv[1]](*numbers))
