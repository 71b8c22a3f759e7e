"""Prints the median time of a sale in the app: its form, the recording and the resulting page.

usage: sale.py PROGRAMS HOME    HOME is a workshop whose tracd is running.
"""
import contextlib
import statistics
import sys
import tempfile
import time
from pathlib import Path

import workshop

SALES = 11


def sale_us(node, browser):
    serial = workshop.new_serial()
    node.trac(*workshop.arrival(serial))
    start = time.perf_counter()
    browser.sell(serial)
    return (time.perf_counter() - start) * 1e6


def main():
    node = workshop.Node(Path(sys.argv[1]), Path(sys.argv[2]))
    with tempfile.TemporaryDirectory() as scratch, \
            contextlib.closing(workshop.Browser(node, scratch)) as browser:
        print('p50_us', statistics.median(sale_us(node, browser) for _ in range(SALES)))


main()
