#!/usr/bin/python3
"""Crashes a workshop while it records, and checks that every operation is stored exactly once.

Each operation runs once undisturbed, which counts its crash points. Every later run is crashed at a
random one of them, or just after its acknowledgement. Without an acknowledgement it is repeated.
"""
import argparse
import collections
import concurrent.futures
import os
import random
import threading

from crash_monitor import Disk, Monitor
from driver import Workshop
from operations import OPERATIONS, Arrival, Undo


class Trial:
    def __init__(self, options):
        self.random = random.Random(options.seed)
        path = os.path.join(os.path.dirname(options.home), f'monitor-{os.getpid()}')
        self.shop = Workshop(options.programs, options.home,
                             {'LD_PRELOAD': options.preload, 'CRASH_MONITOR': path})
        roots = [options.home, options.home + '.fence']
        self.disk = Disk(roots, options.ignore_flush_of) if options.power_loss else None
        self.monitor = Monitor(path, self.disk)
        self.worker = concurrent.futures.ThreadPoolExecutor(1)
        self.done = []
        self.tally = collections.Counter()

    def start(self):
        self.shop.start_tracd()
        self.shop.start_web()

    def perform_with_crash(self, operation, point):
        """Returns True if the operation was acknowledged."""
        victim = 'both' if self.disk else self.random.choice(['trac', 'tracd', 'both'])
        interrupted = threading.Event()

        def crash():
            if victim != 'tracd':
                self.shop.kill_clients()
            if victim != 'trac':
                self.shop.kill_tracd()
            interrupted.set()

        self.monitor.arm(point, crash)
        result = self.worker.submit(operation.perform)
        result.add_done_callback(lambda _: interrupted.set())
        interrupted.wait()
        if self.monitor.disarm():
            crash()
        if self.disk:
            with self.monitor.lock:
                self.disk.lose_power()
        self.shop.start_tracd()  # a command that survived may be waiting for it
        is_acknowledged = result.result()
        self.shop.start_web()
        self.tally[f'killed {victim}'] += 1
        return is_acknowledged

    def check_unacknowledged(self, operation):
        # A request of a killed process may still be recorded between two queries.
        first, second = operation.count(), operation.count()
        assert max(second) <= 1, f'doubled: {second}'
        assert not operation.is_atomic or max(first) <= min(second), f'incomplete: {first} {second}'
        self.tally['unacknowledged, ' + ('stored' if min(second) else 'not or partly stored')] += 1

    def check_acknowledged(self, operation):
        counts = operation.count()
        assert set(counts) == {1}, f'{operation.serial} is lost or doubled: {counts}'

    def run_one(self, kind, point):
        """Returns the number of crash points of an undisturbed run, for which point is None."""
        operation = kind(self.shop, len(self.done))
        self.monitor.arm(None, None)
        if point is None:
            operation.complete()
        elif self.perform_with_crash(operation, point):
            self.tally['acknowledged'] += 1
        else:
            self.check_unacknowledged(operation)
            operation.complete()
        points = self.monitor.points
        self.check_acknowledged(operation)
        if issubclass(kind, Arrival) and kind is not Undo:
            assert self.shop.offered_undo() == operation.id, 'Undo would retract another action'
        self.done.append(operation)
        return points

    def run(self, crashes):
        self.start()
        self.run_one(Arrival, None)  # the first write may create files
        points = {kind: self.run_one(kind, None) for kind in OPERATIONS}
        for number in range(crashes):
            kind = OPERATIONS[number % len(OPERATIONS)]
            point = self.random.randrange(points[kind] * 5 // 4 + 1)
            if number < len(OPERATIONS):  # a short run must cover the time after tracd's commit
                point = points[kind] * 4 // 5
            print(f'crash {number}: {kind.__name__} at point {point} of {points[kind]}', flush=True)
            self.run_one(kind, point)
        # No later crash may have harmed an earlier operation.
        self.perform_with_crash(self.done[0], None)
        for operation in self.done:
            self.check_acknowledged(operation)
        print(f'{len(self.done)} operations are each stored once;', dict(self.tally))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    for name in 'programs', 'home', 'preload':
        parser.add_argument(name)
    parser.add_argument('crashes', type=int)
    parser.add_argument('--seed', type=int, default=1)
    parser.add_argument('--power-loss', action='store_true', help='also drop unflushed writes')
    parser.add_argument('--ignore-flush-of', metavar='FILE', help='to show that the test can fail')
    options = parser.parse_args()
    trial = Trial(options)
    try:
        trial.run(options.crashes)
    finally:
        trial.shop.kill_clients()
        trial.shop.kill_tracd()


if __name__ == '__main__':
    main()
