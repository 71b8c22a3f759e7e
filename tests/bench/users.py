"""Measures users' work for users.sh, and prints lines of the form "round key value".

usage: users.py PROGRAMS WORK ROUNDS PSQL CONNINFO <SERIALS

WORK contains the homes "member" and "standalone", whose daemons are running. SERIALS are devices
that all systems know. For each kind of work, p50_us is the median time that the user waits, and
cpu_us is the mean CPU time of trac, tracd and their children, until tracd is idle again.

A single command spends its time loading libraries, opening the private database, verifying the
member log and asking the hubs. A stream or a sheet is limited by the CPU time of trac, which looks
up the devices and verifies each answer. A directory of logs also waits for the disk.
"""
import contextlib
import itertools
import json
import os
import resource
import statistics
import subprocess
import sys
import time
from functools import partial
from pathlib import Path

import workshop

COMMANDS, SALES = 40, 20  # in each round
RECORDS, LOGS = 1000, 100  # in one stream, sheet, request or directory
REST_S = 0.25  # longer than the delay of a late commit
NWIPE_LOG = Path('tests/vectors/benches/shredos-stick/nwipe_log_20261201-100000.txt').read_text()
BEFORE_WIPE = '2026-11-30'
ARRIVAL = {'type': 'laptop', 'maker': 'HP', 'donor_type': 'company'}
NUMBERS = itertools.count()


def new_serials(count):
    return ['8CC%07d' % next(NUMBERS) for _ in range(count)]


def short_records():
    """Each device arrives and is wiped. trac must complete the wipe from the device's history."""
    for serial in new_serials(RECORDS // 2):
        yield {'kind': 'received', 'serial': serial, **ARRIVAL}
        yield {'kind': 'wiped', 'serial': serial}


def json_lines(records):
    return ''.join(json.dumps(record) + '\n' for record in records)


def nwipe_log(serial):
    return NWIPE_LOG.replace('5CG8TSTS01', serial).replace('S3TSTS01', 'S3T' + serial[3:])


def run(command, expected, text=''):
    """Checks the output, because a wrong answer could be fast."""
    done = subprocess.run(command, input=text, capture_output=True, text=True)
    if done.returncode:
        raise workshop.Failed('%s: %s' % (' '.join(command), done.stdout + done.stderr))
    workshop.expect(expected, done.stdout + done.stderr)


def tree_ms(pid):
    children = Path('/proc/%d/task/%d/children' % (pid, pid)).read_text().split()
    return workshop.process_ms(pid) + sum(tree_ms(int(child)) for child in children)


class Workshop:
    """The method for each kind of work prepares its input, and returns the calls to measure."""

    def __init__(self, programs, home, known):
        self.node, self.known = workshop.Node(programs, home), known
        self.pid = int((home / 'pid').read_text())
        self.scratch = home.with_suffix('.scratch')
        self.scratch.mkdir(mode=0o700)
        self.browser = workshop.Browser(self.node, self.scratch)
        self.api = workshop.Api(self.node, 'write')

    def close(self):
        self.browser.close()
        self.api.close()

    def idle_cpu_ms(self):
        """Waits until tracd is idle, and returns the CPU time that has been used so far."""
        before, daemon = -1, tree_ms(self.pid)
        while daemon - before > 2:
            time.sleep(REST_S)
            before, daemon = daemon, tree_ms(self.pid)
        commands = resource.getrusage(resource.RUSAGE_CHILDREN)
        return (daemon + self.browser.cpu_ms() + self.api.cpu_ms()
                + (commands.ru_utime + commands.ru_stime) * 1000)

    def trac(self, args, expected, text=''):
        return partial(run, self.node.command(*args), expected, text)

    def show(self):
        return [self.trac(['show', serial], 'signed and verified')
                for serial in itertools.islice(self.known, COMMANDS)]

    def command(self):
        fields = ['%s=%s' % field for field in ARRIVAL.items()]
        return [self.trac(['record', 'received', serial, *fields], 'received from a company')
                for serial in new_serials(COMMANDS)]

    def sale(self):
        serials = new_serials(SALES)
        for serial in serials:
            self.node.trac(*workshop.arrival(serial))
        return [partial(self.browser.sell, serial) for serial in serials]

    def stream(self):
        return [self.trac(['record', '-'], 'recorded', json_lines(short_records()))]

    def sheet(self):
        titles = ['kind', 'serial', *ARRIVAL]
        rows = [[record.get(title, '') for title in titles] for record in short_records()]
        path = self.scratch / ('%d.csv' % next(NUMBERS))
        path.write_text(''.join(','.join(row) + '\n' for row in [titles, *rows]))
        return [self.trac(['import', '--json', '--date', time.strftime('%F'), path],
                          '"recorded": %d' % RECORDS)]

    def batch(self):
        body = json_lines(short_records()).encode()
        return [lambda: workshop.expect('"recorded":%d' % RECORDS, self.api.get('/events', body))]

    def labels(self):
        path = self.scratch / str(next(NUMBERS))
        serials = new_serials(RECORDS)
        path.write_text('\n'.join(serials))
        arrivals = ({'kind': 'received', 'serial': serial, **ARRIVAL} for serial in serials)
        self.trac(['record', '-'], 'recorded', json_lines(arrivals))()
        return [self.trac(['label', '--devices', path, '--sheet', '24', '-o', f'{path}.pdf'],
                          '.pdf')]

    def logs(self):
        directory = self.scratch / str(next(NUMBERS))
        directory.mkdir()
        serials = new_serials(LOGS)
        arrivals = ({'kind': 'received', 'serial': serial, 'date': BEFORE_WIPE, **ARRIVAL}
                    for serial in serials)
        self.trac(['record', '-'], 'recorded', json_lines(arrivals))()
        for serial in serials:
            (directory / (serial + '.txt')).write_text(nwipe_log(serial))
        # A log gives two events: the device's model and the wipe.
        return [self.trac(['import', '--json', directory], '"recorded": %d' % (2 * LOGS))]


class Postgres:
    """Does the same work with psql. It stores the text of a record or log without parsing it."""

    def __init__(self, psql, address, known):
        self.psql, self.known = [psql, '-X', '-v', 'ON_ERROR_STOP=1', address, '-c'], known

    def copy(self, texts):
        rows = ''.join('%s\t\\\\x%s\t\\\\x%s\tlot\t%d\n'
                       % (serial, text.encode().hex(), os.urandom(16).hex(), time.time() * 1000)
                       for serial, text in texts)
        return [partial(run, [*self.psql, 'copy event from stdin'], 'COPY %d' % len(texts), rows)]

    def show(self):
        query = "select body from event where serial = '%s'"
        return [partial(run, [*self.psql, query % serial], '(10 rows)')
                for serial in itertools.islice(self.known, COMMANDS)]

    def command(self):
        insert = "insert into event values ('%s', '%s', '\\x%s', 'lot', %d)"
        return [partial(run, [*self.psql, insert % (serial, json.dumps(ARRIVAL),
                                                    os.urandom(16).hex(), time.time() * 1000)],
                        'INSERT 0 1') for serial in new_serials(COMMANDS)]

    def stream(self):
        return self.copy([(record['serial'], json.dumps(record)) for record in short_records()])

    sheet = stream

    def logs(self):
        return self.copy([(serial, nwipe_log(serial)) for serial in new_serials(LOGS)])


def elapsed_us(call):
    start = time.perf_counter()
    call()
    return (time.perf_counter() - start) * 1e6


def measure(system, work):
    """Returns the results of one round, by their names."""
    if not hasattr(system, work):
        return {}
    calls = getattr(system, work)()
    if isinstance(system, Postgres):
        return {'p50_us': statistics.median(map(elapsed_us, calls))}
    before_ms = system.idle_cpu_ms()
    return {'p50_us': statistics.median(map(elapsed_us, calls)),
            'cpu_us': (system.idle_cpu_ms() - before_ms) * 1000 / len(calls)}


def main(programs, directory, rounds, psql, address):
    serials = sys.stdin.read().split()
    with contextlib.ExitStack() as stack:
        systems = [(name, stack.enter_context(contextlib.closing(
            Workshop(Path(programs), Path(directory, home), itertools.cycle(serials)))))
            for name, home in [('tracd', 'member'), ('standalone', 'standalone')]]
        systems.append(('pg', Postgres(psql, address, itertools.cycle(serials))))
        for number in range(1, int(rounds) + 1):
            for work in 'show', 'command', 'sale', 'stream', 'sheet', 'batch', 'logs', 'labels':
                for name, system in systems:
                    for key, value in measure(system, work).items():
                        print(number, '%s.%s.%s' % (name, work, key), round(value), flush=True)
            systems.reverse()


main(*sys.argv[1:])
