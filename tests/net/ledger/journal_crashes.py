#!/usr/bin/python3
"""Crashes tracd at every crash point of three phases, and checks each acknowledged hand-over.

usage: journal_crashes.py PROGRAMS HOME PRELOAD kill|power-loss [FILE-WHOSE-FLUSH-IS-IGNORED]
"""
import itertools
import os
import subprocess
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(__file__), '../privatedb'))

from crash_monitor import Disk, Monitor  # noqa: E402
from driver import TIMEOUT_S, Workshop, kill_group  # noqa: E402


class Trial:
    def __init__(self, programs, home, preload, mode, ignored=None):
        path = os.path.join(os.path.dirname(home), f'monitor-{os.getpid()}')
        self.shop = Workshop(programs, home, {'LD_PRELOAD': preload, 'CRASH_MONITOR': path})
        self.disk = Disk([home, home + '.fence'], ignored) if mode == 'power-loss' else None
        self.monitor = Monitor(path, self.disk)
        self.numbers = itertools.count()
        self.acknowledged = []

    def run_until_crash(self, *words):
        """Returns True if the command succeeded. It would otherwise wait for tracd to return."""
        command = subprocess.Popen(self.shop.argv(*words), env=self.shop.plain,
                                   stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                                   start_new_session=True)
        deadline = time.monotonic() + TIMEOUT_S
        while command.poll() is None and self.shop.tracd.poll() is None:
            assert time.monotonic() < deadline, 'the command does not end'
            time.sleep(0.002)
        kill_group(command)
        return command.returncode == 0

    def give(self):
        serial = f'5CG8{next(self.numbers):05}Z'
        if self.run_until_crash('record', 'made_available', 'serial=' + serial, 'maker=HP',
                                'confirm=never_received',
                                'mode=donation', 'recipient_type=final_user', 'public=low_income',
                                'department=81', 'person=Odile Petit'):
            self.acknowledged.append(serial)

    def crash(self):
        self.shop.kill_tracd()
        if self.disk:
            with self.monitor.lock:
                self.disk.lose_power()

    def acknowledge(self, arm):
        arm()
        self.give()

    def commit(self, arm):
        self.give()
        arm()
        self.run_until_crash('status')

    def replay(self, arm):
        self.give()
        self.give()
        self.crash()
        arm()
        try:
            self.shop.start_tracd()
        except AssertionError:
            assert self.shop.tracd.returncode == -9, 'tracd does not start'

    def check(self, serials):
        for serial in serials:
            count = len(self.shop.events(serial, 'made_available'))
            has_name = 'Odile Petit' in self.shop.output('household', serial).stdout
            assert count == 1 and has_name, f'{serial} is lost or doubled: {count} {has_name}'

    def crash_everywhere(self, phase):
        for point in itertools.count():
            phase(lambda: self.monitor.arm(point, lambda: os.killpg(self.shop.tracd.pid, 9)))
            is_past_end = self.monitor.disarm()
            self.crash()
            self.shop.start_tracd()
            self.check(self.acknowledged[-2:])
            if is_past_end:
                assert point > 0, 'the monitor saw no crash point'
                print(f'{phase.__name__}: crashed at {point} points')
                return


def main():
    trial = Trial(*sys.argv[1:])
    try:
        trial.shop.start_tracd()
        trial.give()
        for phase in trial.acknowledge, trial.commit, trial.replay:
            trial.crash_everywhere(phase)
        trial.check(trial.acknowledged)
    finally:
        trial.shop.kill_tracd()


if __name__ == '__main__':
    main()
