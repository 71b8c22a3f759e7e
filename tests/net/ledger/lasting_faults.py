#!/usr/bin/python3
"""Mixes lasting obstacles with records, erasures, stops, kills, starts and backups.

The laws hold at the end, and in each backup for what happened before it:
- An acknowledged event is there once, with its recipient, its text and its effect on a request.
- A refused event is absent, and has changed nothing. No event is there twice.
- An erased name does not return.
During the run, tracd starts and answers lookups on a full disk, and a backup always succeeds.

usage: lasting_faults.py PROGRAMS HOLDING-PROGRAMS PRELOAD WORK FIRST-SEED:END
"""
import collections
import concurrent.futures
import contextlib
import dataclasses
import json
import os
import random
import re
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import time

from driver import TIMEOUT_S, Workshop, kill_group

PROGRAMS, HOLDING, PRELOAD, WORK, SEEDS = sys.argv[1:]
STEPS = 40
JOBS = 4
YES, NO, MAYBE = 'acknowledged', 'refused', 'unanswered'
REFUSALS = (65, 71, 73, 74, 77, 78)
FLUSHED = ('store/journal', 'store/data.mdb', 'bench/private.db-wal', 'bench/private.db', '.')
STALE = ('store/journal', 'bench/private.db-wal')


@dataclasses.dataclass
class Gift:
    serial: str
    name: str
    lot: str
    need: str
    outcome: str = MAYBE
    erased: str = NO


def word(number):
    return ''.join('bdfgklmnpr'[int(digit)] + 'o' for digit in f'{number:03}')


class Node(Workshop):
    def attempt(self, *words):
        """Runs a command. If tracd ends, the command would wait for it, and is killed instead."""
        command = subprocess.Popen(self.argv(*words), env=self.plain, stdin=subprocess.DEVNULL,
                                   stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True,
                                   start_new_session=True)
        deadline = time.monotonic() + TIMEOUT_S
        while command.poll() is None and self.is_running():
            assert time.monotonic() < deadline, 'the command does not end'
            time.sleep(0.002)
        with contextlib.suppress(subprocess.TimeoutExpired):
            command.wait(0.1)
        kill_group(command)
        with command.stderr:
            self.last_reply = command.stderr.read().strip()
        return YES if command.returncode == 0 else NO if command.returncode in REFUSALS else MAYBE

    def is_running(self):
        return self.tracd is not None and self.tracd.poll() is None

    def start(self, programs=PROGRAMS):
        """Returns True if tracd answers."""
        with open(os.path.join(self.work, 'tracd.log'), 'a') as log:
            self.tracd = self.spawn([programs + '/tracd', '--home', self.home], stderr=log)
        deadline = time.monotonic() + TIMEOUT_S
        while self.is_running() and self.attempt('status') != YES:
            assert time.monotonic() < deadline, 'tracd does not answer'
        return self.is_running()

    def stop(self):
        if self.is_running():
            self.tracd.terminate()
            self.tracd.wait(TIMEOUT_S)

    def select(self, sql):
        with contextlib.closing(sqlite3.connect(self.home + '/bench/private.db')) as database:
            return [row[0] for row in database.execute(sql)]


class Run:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.work = tempfile.mkdtemp(prefix=f'seed-{seed}-', dir=WORK)
        self.disk, self.links = self.work + '/disk', self.work + '/obstacles'
        os.mkdir(self.disk)
        os.mkdir(self.links)
        subprocess.run(['mount', '-t', 'tmpfs', '-o', 'size=48m', 'none', self.disk], check=True)
        kind = ('standalone', 'member')[seed % 2]
        for name in (kind, kind + '.fence'):
            if os.path.exists(f'{WORK}/{name}'):
                shutil.copytree(f'{WORK}/{name}', f'{self.disk}/{name}')
        self.node = Node(PROGRAMS, f'{self.disk}/{kind}', work=self.work, environment={
            'LD_PRELOAD': PRELOAD, 'OBSTACLES': self.links, 'LIE': 'late'})
        self.obstacles, self.locker, self.is_mounted_read_only = set(), None, False
        self.gifts, self.arrivals, self.needs, self.stale = [], {}, {}, {}
        self.steps, self.seen = [], collections.Counter()

    # --- obstacles ---

    def fill(self):
        with contextlib.suppress(OSError), open(self.disk + '/filler', 'ab', 0) as filler:
            while True:
                filler.write(bytes(1 << 20))

    def remount(self):
        """A disk with open files cannot be remounted, so the preloaded library imitates that."""
        wanted = 'read-only' in self.obstacles and not self.node.is_running() and not self.locker
        if wanted != self.is_mounted_read_only:
            mode = 'remount,bind,' + ('ro' if wanted else 'rw')
            done = subprocess.run(['mount', '-o', mode, self.disk], capture_output=True)
            self.is_mounted_read_only ^= done.returncode == 0

    def lock(self):
        self.locker = subprocess.Popen(
            ['sqlite3', '-cmd', '.timeout 30000', self.node.home + '/bench/private.db'],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        print("BEGIN IMMEDIATE; SELECT 'locked';", file=self.locker.stdin, flush=True)
        self.locker.stdout.readline()

    def obstruct(self):
        obstacle = self.random.choice(('full', 'full', 'locked', 'read-only', 'flush'))
        target = self.random.choice(FLUSHED) if obstacle == 'flush' else '.'
        if obstacle in self.obstacles:
            return None
        self.obstacles.add(obstacle)
        if obstacle == 'locked':
            self.lock()
        elif obstacle != 'full':
            os.symlink(f'{self.node.home}/{target}', f'{self.links}/{obstacle}')
        return f'{obstacle} {target}'

    def remove(self, obstacle):
        self.obstacles.remove(obstacle)
        if obstacle == 'locked':
            self.locker.kill()
            self.locker.communicate()
            self.locker = None
        elif obstacle != 'full':
            os.unlink(f'{self.links}/{obstacle}')

    def relieve(self):
        if not self.obstacles:
            return None
        obstacle = self.random.choice(sorted(self.obstacles))
        self.remove(obstacle)
        # After a failed write, tracd may still be on its way out.
        if obstacle in ('read-only', 'flush') and self.node.is_running():
            if self.node.attempt('status') != YES:
                self.node.tracd.wait(TIMEOUT_S)
        return obstacle

    def apply_obstacles(self):
        """Whatever has filled the disk also takes the space that tracd frees."""
        self.remount()
        if 'full' in self.obstacles:
            self.fill()
        else:
            with contextlib.suppress(OSError):
                os.unlink(self.disk + '/filler')

    # --- actions ---

    def recorded(self, outcome):
        assert outcome == YES or self.obstacles or not self.node.is_running(), self.node.last_reply
        self.seen[outcome] += 1
        return outcome

    def give(self):
        number = len(self.gifts)
        waiting = [need for need, outcome in self.needs.items() if outcome == YES
                   and all(gift.need != need or gift.outcome == NO for gift in self.gifts)]
        gift = Gift(f'5CG7{number:05}Z', self.random.choice(('', 'Odile Ka' + word(number))),
                    self.random.choice(('', '', 'dupont ' + word(number))),
                    self.random.choice(waiting + ['']))
        self.gifts.append(gift)
        optional = {'person': gift.name, 'lot': gift.lot, 'need': gift.need}
        gift.outcome = self.recorded(self.node.attempt(
            'record', '-q', 'made_available', 'serial=' + gift.serial, 'maker=HP', 'mode=donation',
            'recipient_type=final_user', 'public=low_income', 'department=81',
            *(f'{field}={value}' for field, value in optional.items() if value)))
        return gift

    def request(self):
        need = f'n-7f3a{len(self.needs):04}'
        self.needs[need] = self.recorded(self.node.attempt(
            'record', '-q', 'need_requested', 'need=' + need, 'device_type=laptop',
            'public=low_income'))
        return self.needs[need]

    def receive(self):
        first = len(self.arrivals)
        serials = [f'5CG8{first + i:05}A' for i in range(self.random.choice((1, 1, 1, 400)))]
        with open(self.work + '/list.csv', 'w') as file:
            print('kind,serial,maker,donor_type,origin', file=file)
            file.writelines(f'received,{serial},HP,school,external\n' for serial in serials)
        if len(serials) == 1 or 'locked' in self.obstacles:  # An import would wait for the lock.
            serials = serials[:1]
            outcome = self.node.attempt('record', '-q', 'received', 'serial=' + serials[0],
                                        'maker=HP', 'donor_type=school')
        else:
            outcome = self.node.attempt('import', '--date', '2026-02-01', self.work + '/list.csv')
            outcome = outcome if outcome == YES else MAYBE  # A part may be recorded.
        self.arrivals.update(dict.fromkeys(serials, self.recorded(outcome)))
        return len(serials), outcome

    def erase(self):
        named = [gift for gift in self.gifts if gift.name and gift.erased != YES]
        if not named:
            return None
        gift = self.random.choice(named)
        is_done = self.node.attempt('privacy', 'erase', '--name', gift.name, '--yes') == YES
        gift.erased = YES if is_done else MAYBE
        self.seen['erasures'] += is_done
        return gift.serial, gift.erased

    def look_up(self):
        known = [serial for serial, outcome in self.arrivals.items() if outcome == YES]
        if known and self.obstacles <= {'full', 'locked'}:
            assert len(self.node.events(known[-1], 'received')) == 1, known[-1] + ' is not found'

    def start(self):
        has_started = self.node.start(self.random.choice((PROGRAMS, HOLDING, HOLDING)))
        assert has_started or self.obstacles - {'full', 'locked'}, 'tracd does not start'
        if has_started:
            self.seen['starts with a pending journal'] += self.is_pending()
            self.look_up()
        return has_started

    def stop(self):
        self.node.stop()

    def kill(self):
        self.node.kill_tracd()

    def copy_files(self):
        for name in STALE:
            with contextlib.suppress(OSError), open(f'{self.node.home}/{name}', 'rb') as file:
                self.stale[name] = file.read()

    def leave_stale_files(self):
        """A second pass of a copy leaves the files that a clean stop has deleted."""
        if self.obstacles or any(os.path.exists(f'{self.node.home}/{name}') for name in STALE):
            return None
        for name, content in self.stale.items():
            with open(f'{self.node.home}/{name}', 'wb') as file:
                file.write(content)
        self.seen['stale files'] += len(self.stale)
        return self.start()

    def is_pending(self):
        with contextlib.suppress(OSError), open(self.node.home + '/store/journal', 'rb') as file:
            return any(file.read(8))
        return False

    def back_up(self):
        """Each backup replaces the one before, and is restored."""
        backup = self.node.output('backup', self.work + '/backup')
        assert backup.returncode == 0, 'no backup: ' + backup.stderr
        self.seen['backups with a pending journal' if self.is_pending() else 'other backups'] += 1
        work = tempfile.mkdtemp(dir=self.work)
        copy = Node(PROGRAMS, work + '/restored')
        restore = copy.output('restore', '--from', self.work + '/backup', '--keys',
                              self.node.home + '/keys')
        assert restore.returncode == 0, 'no restore: ' + restore.stderr
        self.verify(copy)
        shutil.rmtree(work)

    # --- laws ---

    def verify_gift(self, node, gift, is_there, texts):
        if gift.lot:
            assert (gift.lot in texts) == is_there, f'the text of {gift} is lost or left over'
        household = node.output('household', gift.serial)
        assert (household.returncode == 0) == is_there, f'{gift}: {household.stderr}'
        if gift.name and is_there and gift.erased != MAYBE:
            assert (gift.name in household.stdout) == (gift.erased == NO), f'the name of {gift}'

    def verify(self, node):
        try:
            assert node.start(), 'tracd does not start without an obstacle'
            export = node.output('export', 'events', '--as', 'json')
            assert export.returncode in (0, 1), export.stderr
            lines = export.stdout.splitlines()
            count = collections.Counter(
                serial for line in lines for serial in set(re.findall(r'5CG[78]\d{5}[AZ]', line)))
            outcomes = {**self.arrivals, **{gift.serial: gift.outcome for gift in self.gifts}}
            for serial, outcome in outcomes.items():
                allowed = {YES: (1,), NO: (0,), MAYBE: (0, 1)}[outcome]
                assert count[serial] in allowed, f'{serial} was {outcome}: {count[serial]} events'
            texts = node.select('SELECT text FROM texts')
            for gift in self.gifts:
                self.verify_gift(node, gift, count[gift.serial] == 1, texts)
            self.verify_requests(node, {gift.need for gift in self.gifts if count[gift.serial]})
            alerts = json.dumps(node.query('status')['alerts'])
            assert not re.search('journal|private database', alerts), alerts
        finally:
            node.stop()
        check = node.output('store', 'check')
        assert check.returncode == 0, check.stdout + check.stderr

    def verify_requests(self, node, met):
        listed = node.query('requests')['requests'] + node.query('requests', '--closed')['requests']
        states = {request['request']: request['state'] for request in listed}
        for need, outcome in self.needs.items():
            expected = None if outcome == NO else 'met' if need in met else 'waiting'
            assert outcome == MAYBE or states.get(need) == expected, f'{need}: {states.get(need)}'

    # --- the run ---

    def choose(self):
        actions = {self.obstruct: 2 if self.obstacles else 3, self.relieve: 3, self.back_up: 1}
        if not self.node.is_running():
            actions.update({self.start: 8, self.back_up: 2, self.leave_stale_files: 4})
        else:
            actions.update({self.give: 7, self.receive: 4, self.request: 2, self.stop: 2,
                            self.kill: 2, self.copy_files: 2, self.look_up: 1})
            if 'locked' not in self.obstacles:  # The command would wait for the lock.
                actions[self.erase] = 2
        return self.random.choices(list(actions), list(actions.values()))[0]

    def play(self):
        self.start()
        for _ in range(STEPS):
            action = self.choose()
            self.steps.append(action.__name__)
            self.node.last_reply = ''
            self.steps[-1] += f': {action()} {self.node.last_reply}'[:300]
            self.apply_obstacles()
        self.random.choice((self.stop, self.kill))()
        for obstacle in sorted(self.obstacles):
            self.remove(obstacle)
        self.apply_obstacles()
        self.steps.append('verify')
        self.verify(self.node)


def run_seed(seed):
    run = Run(seed)
    try:
        run.play()
    except Exception as error:
        steps = '\n  '.join(run.steps)
        print(f'seed {seed} fails in {run.work}: {error!r}\n  {steps}', file=sys.stderr, flush=True)
        return collections.Counter(failures=1)
    finally:
        run.node.kill_tracd()
        if run.locker:
            run.remove('locked')
        subprocess.run(['umount', '--lazy', run.disk], check=True)
    shutil.rmtree(run.work)
    return run.seen + collections.Counter(seeds=1)


def main():
    with concurrent.futures.ProcessPoolExecutor(JOBS) as pool:
        seen = sum(pool.map(run_seed, range(*map(int, SEEDS.split(':')))), collections.Counter())
    print('; '.join(f'{what}: {count}' for what, count in sorted(seen.items())))
    sys.exit(seen['failures'] > 0)


if __name__ == '__main__':
    main()
