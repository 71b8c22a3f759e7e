#!/usr/bin/python3
"""Prints the page on which the application offers a donor's certificate, with unsigned events.

usage: certificate_page.py PROGRAMS HOME DONOR YEAR
"""
import sys
import time

from driver import Workshop

programs, home, donor, year = sys.argv[1:]
shop = Workshop(programs, home)
try:
    shop.start_web()
    assert shop.post('/print/proof', {'donor': donor, 'year': year, 'pending': '1'})
    while 'data-task' in (page := shop.get(shop.landing)):
        time.sleep(0.05)
    print(page)
finally:
    shop.kill_clients()
