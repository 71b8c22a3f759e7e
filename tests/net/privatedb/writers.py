#!/usr/bin/python3
"""Runs one writer for each kind of operation, all at once. Usage: writers.py PROGRAMS HOME COUNT"""
import concurrent.futures
import os
import sys

from driver import Workshop
from operations import OPERATIONS


def write(programs, home, kind, numbers):
    work = os.path.join(os.path.dirname(home), kind.__name__)
    shop = Workshop(programs, home, work=work)
    try:
        shop.start_web(kind.__name__)
        operations = [kind(shop, number) for number in numbers]
        for operation in operations:
            operation.complete()
        for operation in operations:
            counts = operation.count()
            assert set(counts) == {1}, f'{kind.__name__} {operation.serial}: {counts}'
    finally:
        shop.kill_clients()


def main(programs, home, count):
    count = int(count)
    with concurrent.futures.ThreadPoolExecutor(len(OPERATIONS)) as pool:
        writers = [pool.submit(write, programs, home, kind, range(i * count, (i + 1) * count))
                   for i, kind in enumerate(OPERATIONS)]
    for writer in writers:
        writer.result()


if __name__ == '__main__':
    main(*sys.argv[1:])
