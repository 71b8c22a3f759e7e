#!/usr/bin/python3
"""Performs every operation with less and less free space. Usage: full_disk.py PROGRAMS HOME WORK"""
import os
import signal
import sys

from driver import Workshop
from operations import OPERATIONS, Arrival, Import, Undo

# From room for both databases, through room for one of them, to none.
FREE_KIB = 160, 48, 0


def fill_disk(path, free_kib):
    # tracd may take some of the space between the two calls
    for attempts_left in range(9, -1, -1):
        with open(path, 'wb') as file:
            space = os.statvfs(os.path.dirname(path))
            size = space.f_bavail * space.f_frsize - free_kib * 1024
            try:
                return os.posix_fallocate(file.fileno(), 0, size)
            except OSError:
                if not attempts_left:
                    raise


def check(operation, ballast, free_kib):
    """Returns True if the operation was refused."""
    fill_disk(ballast, free_kib)
    is_refused = not operation.perform()
    counts = operation.count()
    os.remove(ballast)
    what = f'{type(operation).__name__} with {free_kib} KiB: {counts}'
    if not is_refused:
        assert set(counts) == {1}, 'acknowledged, but not stored: ' + what
    elif isinstance(operation, Import):
        assert counts[0] <= counts[2], 'an event without its note: ' + what
    else:
        assert set(counts) == {0}, 'refused, but stored: ' + what
        if not isinstance(operation, Undo):
            assert operation.name not in operation.shop.output('people').stdout, what
    operation.complete()
    assert set(operation.count()) == {1}, 'lost or doubled: ' + what
    return is_refused


def check_restarts(shop, ballast):
    """The private database stays readable when tracd ends and starts on a full disk."""
    for number, end in enumerate([signal.SIGKILL, signal.SIGTERM]):
        name = 'Anne Kerbrat' + 'a' * number
        assert shop.run('people', '--add', name), shop.last_reply
        fill_disk(ballast, 0)
        shop.tracd.send_signal(end)
        shop.tracd.wait()
        assert name in shop.output('people').stdout, 'unreadable without tracd'
        fill_disk(ballast, 0)
        shop.start_tracd()
        assert name in shop.output('people').stdout, 'unreadable with tracd'
        os.remove(ballast)
        shop.kill_tracd()
        shop.start_tracd()


def main(programs, home, work):
    shop = Workshop(programs, home, work=work)
    ballast = os.path.join(os.path.dirname(home), 'ballast')
    try:
        shop.start_tracd()
        shop.start_web()
        for number, (free_kib, kind) in enumerate((f, k) for f in FREE_KIB for k in OPERATIONS):
            is_refused = check(kind(shop, number), ballast, free_kib)
            print(kind.__name__, free_kib, 'KiB:', 'refused' if is_refused else 'stored')
            assert is_refused or free_kib or kind is not Arrival, 'the disk was not full'
        check_restarts(shop, ballast)
    finally:
        shop.kill_clients()
        shop.kill_tracd()


if __name__ == '__main__':
    main(*sys.argv[1:])
