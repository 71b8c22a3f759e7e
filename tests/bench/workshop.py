#!/usr/bin/env python3
"""Measures everyday commands and pages in workshops of several sizes; see doc/speed.md."""
import argparse
import contextlib
import fcntl
import http.cookiejar
import json
import os
import random
import re
import shutil
import socket
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.parse
import urllib.request
from pathlib import Path

sys.dont_write_bytecode = True
import workshop_data as data  # noqa: E402

FIXED_MS, FIXED_RATIO = 100, 3
BULK_RATE, BULK_DELAY_MS = 5000, 50
BYTES_PER_DEVICE = 20000  # generous, because other programs need memory too
COMMAND_RUNS, PAGE_RUNS = 3, 5


class Failed(Exception):
    pass


def wait_for(what, condition, seconds):
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            raise Failed('not within %d s: %s' % (seconds, what))
        time.sleep(0.2)


def process_ms(pid):
    """The CPU time of all threads of a process, from the clock of clock_getcpuclockid(3)."""
    return time.clock_gettime(~pid << 3 | 2) * 1000


def new_serial():
    return '8CC%07d' % random.randrange(10 ** 7)


class Node:
    def __init__(self, programs, home):
        self.programs, self.home, self.daemon = programs, home, None

    def command(self, *args):
        return [str(word) for word in (self.programs / 'trac', '--home', self.home, *args)]

    def trac(self, *args):
        done = subprocess.run(self.command(*args), capture_output=True, text=True)
        if done.returncode:
            raise Failed('trac %s: %s' % (args[0], done.stderr.strip()))
        return done.stdout

    def succeeds(self, *args):
        return subprocess.run(self.command(*args), capture_output=True).returncode == 0

    def status(self):
        return json.loads(self.trac('status', '--json'))

    def has_started(self):
        if self.daemon.poll() is not None:
            raise Failed('tracd has ended: see %s/tracd.log' % self.home)
        return self.succeeds('status')

    def has_signed(self):
        status = self.status()
        return status['published_size'] == status['own_size']

    def is_idle(self):
        before = process_ms(self.daemon.pid)
        time.sleep(1.2)
        return process_ms(self.daemon.pid) - before < 5

    @contextlib.contextmanager
    def running(self):
        with open(self.home / 'tracd.log', 'a') as log:
            self.daemon = subprocess.Popen([self.programs / 'tracd', '--home', self.home],
                                           stderr=log)
        try:
            wait_for('tracd answers', self.has_started, 3600)
            yield
        finally:
            self.daemon.terminate()
            self.daemon.wait()


# --- filling ---

def create_network(authority, workshop):
    """Admits the workshop. The authority's event shows that households may stay out of logs."""
    with socket.create_server(('127.0.0.1', 0)) as unused:
        address = '127.0.0.1:%d' % unused.getsockname()[1]
    authority.trac('init', 'authority', '--network', 'fne.example', '--name', 'authority',
                   '--title', 'Authority', '--listen', address)
    with authority.running():
        workshop.trac('init', 'workshop', '--name', 'alpha', '--commune', '31555',
                      '--authority', (authority.home / 'authority.vkey').read_text().strip(),
                      '--peer', authority.status()['link_key'] + '@' + address)
        workshop.trac('member', 'request', '-o', workshop.home / 'request')
        authority.trac('member', 'admit', workshop.home / 'request')
        authority.trac('record', 'stocked', 'serial=8CB0000001', 'maker=HP', 'place=shop',
                       'commune=31555')
        with workshop.running():
            wait_for('the workshop joins', lambda: workshop.succeeds('show', '8CB0000001'), 90)


def record_histories(authority, workshop, size):
    with workshop.running():
        with subprocess.Popen(workshop.command('record', '--quiet', '-'), text=True,
                              stdin=subprocess.PIPE, stdout=subprocess.DEVNULL) as record:
            data.write_events(size, record.stdin)
        if record.returncode:
            raise Failed('trac record has failed')
    # A node signs its log only for a peer. The authority need not receive the entries.
    with authority.running(), workshop.running():
        wait_for('the log is signed', workshop.has_signed, 600)
    # From now on the workshop is offline: another program may get the authority's port.
    settings = workshop.home / 'tracd.conf'
    settings.write_text(re.sub(r'(?m)^peers? *=.*\n', '', settings.read_text())
                        + 'hubs_to_dial = 0\n')
    shutil.rmtree(workshop.home / 'bench' / 'before-database', ignore_errors=True)
    with workshop.running():
        wait_for('tracd is idle', workshop.is_idle, 3600)


def fill(programs, directory, size):
    """Fills in memory if there is room: waiting for the disk takes several times as long."""
    has_room = shutil.disk_usage('/dev/shm').free > size * BYTES_PER_DEVICE
    with tempfile.TemporaryDirectory(dir='/dev/shm' if has_room else directory) as scratch:
        authority, workshop = (Node(programs, Path(scratch, n)) for n in ('authority', 'alpha'))
        create_network(authority, workshop)
        data.write_bench_files(size, workshop.home / 'bench', 'alpha')
        record_histories(authority, workshop, size)
        for name in 'alpha', 'alpha.fence':
            shutil.rmtree(directory / name, ignore_errors=True)
            shutil.move(Path(scratch, name), directory)


@contextlib.contextmanager
def filled_workshop(programs, directory, size):
    """Yields a running workshop that has nothing left to compute. An earlier one is reused."""
    directory.mkdir(parents=True, exist_ok=True)
    workshop = Node(programs, directory / 'alpha')
    with open(directory / 'lock', 'w') as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (directory / 'filled').exists():
            print('filling', directory, file=sys.stderr)
            fill(programs, directory, size)
            (directory / 'filled').touch()
        with workshop.running():
            wait_for('tracd is idle', workshop.is_idle, 3600)
            yield workshop


# --- measuring ---

class Browser:
    def __init__(self, node, scratch):
        places = {name: scratch for name in ('XDG_RUNTIME_DIR', 'XDG_STATE_HOME', 'XDG_DATA_HOME')}
        self.server = subprocess.Popen(node.command('web', '--no-browser', '--json'),
                                       stdout=subprocess.PIPE, env=dict(os.environ, **places))
        address = json.loads(self.server.stdout.readline())['address']
        self.site = address.split('/?')[0]
        self.opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}),
            urllib.request.HTTPCookieProcessor(http.cookiejar.CookieJar()))
        self.get(re.search(r'url=([^"]*)"', self.get(address[len(self.site):]))[1])
        self.form = re.search(r'name="form" value="([^"]*)"', self.get('/tray'))[1]

    def get(self, path, body=None):
        request = urllib.request.Request(self.site + path, body, {'Origin': self.site})
        with self.opener.open(request, timeout=600) as reply:
            return reply.read().decode()

    def post(self, path, **fields):
        return self.get(path, urllib.parse.urlencode(dict(fields, form=self.form)).encode())

    def act(self, serial, act, **answers):
        """Opens the form of an action, sends it, and shows the result. Returns the action's id."""
        page = self.get('/device/%s?act=%s' % (serial, act))
        device = re.search(r'name="device" value="([0-9a-f]+ [^"]*)"', page)[1]
        action = os.urandom(16).hex()
        fields = {'a.' + name: value for name, value in answers.items()}
        expect(action, self.post('/act', act=act, device=device, id=action, **fields))
        return action

    def cpu_ms(self):
        """Includes the child process of each page, which is counted in clock ticks at its end."""
        pid = self.server.pid
        children = Path('/proc/%d/task/%d/children' % (pid, pid))
        wait_for('the pages end', lambda: not children.exists() or not children.read_text(), 60)
        ticks = Path('/proc/%d/stat' % pid).read_text().rsplit(')', 1)[1].split()[13:15]
        return process_ms(pid) + sum(map(int, ticks)) * 1000 / os.sysconf('SC_CLK_TCK')

    def close(self):
        self.server.terminate()
        self.server.wait()


def expect(text, output):
    if text not in output:
        raise Failed('no "%s" in: %s' % (text, ' '.join(re.sub('<[^>]*>', ' ', output).split())))


class Bench:
    """Each measurement returns milliseconds of CPU time, of trac and tracd together."""

    def __init__(self, node, size, scratch, seconds):
        self.node, self.size, self.scratch, self.seconds = node, size, scratch, seconds
        self.browser = Browser(node, scratch)

    def close(self):
        self.browser.close()

    def run(self, args, expected='', meanwhile=None):
        output = Path(self.scratch, 'output')
        before = process_ms(self.node.daemon.pid)
        with open(output, 'w') as out:
            child = subprocess.Popen(self.node.command(*args), cwd=self.scratch,
                                     stdin=subprocess.DEVNULL, stdout=out, stderr=out)
        while not (ended := os.wait4(child.pid, os.WNOHANG if meanwhile else 0))[0]:
            if process_ms(child.pid) + process_ms(self.node.daemon.pid) - before \
                    > self.seconds * 1000:
                child.kill()
                child.wait()
                raise Failed('stopped after %d s of CPU time' % self.seconds)
            meanwhile()
        daemon_ms = process_ms(self.node.daemon.pid) - before
        child.returncode = os.waitstatus_to_exitcode(ended[1])
        if child.returncode not in (0, 1):
            raise Failed('exit status %d: %s' % (child.returncode, output.read_text()))
        expect(expected, output.read_text())
        return (ended[2].ru_utime + ended[2].ru_stime) * 1000 + daemon_ms

    def command(self, args, expected=''):
        """The median of several runs. args may be a function that prepares each of them."""
        return statistics.median(self.run(args() if callable(args) else args, expected)
                                 for _ in range(COMMAND_RUNS))

    def page(self, visit, expected='', prepare=lambda: None):
        """The mean of several visits for trac web, and their median for tracd."""
        daemon_ms = []
        prepared = [prepare() for _ in range(PAGE_RUNS)]
        web_before = self.browser.cpu_ms()
        for subject in prepared:
            before = process_ms(self.node.daemon.pid)
            expect(expected, visit(subject) if callable(visit) else self.browser.get(visit))
            daemon_ms.append(process_ms(self.node.daemon.pid) - before)
        return (self.browser.cpu_ms() - web_before) / PAGE_RUNS + statistics.median(daemon_ms)

    def recording_ms(self):
        time.sleep(0.1)
        start = time.monotonic()
        self.node.trac(*arrival(new_serial()))
        return (time.monotonic() - start) * 1000

    def bulk(self, args, devices):
        """Also returns the devices a second, and the longest delay of a recording meanwhile."""
        usual_ms = statistics.median(self.recording_ms() for _ in range(COMMAND_RUNS))
        waits = [usual_ms]
        cpu_ms = self.run(args, meanwhile=lambda: waits.append(self.recording_ms()))
        return cpu_ms, devices * 1000 / cpu_ms, max(waits) - usual_ms

    def receive(self, _=None):
        return self.browser.act(new_serial(), 'received', person='Anne Le Goff', maker='HP',
                                donor_type='individual', device_type='screen', origin='external')

    def screen_in_stock(self):
        serial = new_serial()
        self.node.trac(*arrival(serial))
        return serial

    def sell(self, serial):
        return self.browser.act(serial, 'sold', person='Zoe Le Gall', mode='solidarity_sale',
                                public='low_income', recipient_type='final_user', department='31',
                                price_cents='80')

    def indicators_after_sale(self):
        self.sell(self.screen_in_stock())
        return ['indicators']


def arrival(serial):
    return ['record', 'received', 'serial=' + serial, 'maker=HP', 'origin=external',
            'donor_type=school', 'device_type=screen']


OLD = data.serial(61)  # one of the first devices, in the second lot
PART = OLD[4:10]


def command(*args, expected=''):
    return lambda b: b.command(args, expected)


def page(path, expected=''):
    return lambda b: b.page(path, expected)


def scan(code, expected=''):
    return lambda b: b.page(lambda _: b.browser.post('/look', code=code or new_serial()), expected)


# Answers of fixed size.
FIXED = {
    'status': command('status'),
    'show': command('show', OLD, expected=OLD),
    'household': command('household', OLD, expected=data.surname(61)),
    'note': command('note', OLD),
    'record': lambda b: b.command(lambda: arrival(new_serial())),
    'search: start of a serial': command('search', OLD[:10], expected=OLD),
    'search: part of a serial': command('search', PART, expected=OLD),
    'search: model': command('search', 'thinkpad', expected='100 devices'),
    'search: old lot': command('search', data.lot(61), expected=OLD),
    'search: old donor': command('search', data.donor(2000), expected=data.serial(2199)),
    'search: absent word': command('search', 'zzqq', expected='no identifier'),
    'stock': command('stock', expected='devices are here'),
    'stock --lot': command('stock', '--lot', data.lot(61), expected=data.serial(59)),
    'lot NAME': command('lot', data.lot(61), expected='50 arrived'),
    'limbo': command('limbo'),
    'indicators': command('indicators', expected='I03'),
    'indicators after a sale': lambda b: b.command(b.indicators_after_sale, 'I03'),
    'export: a month of 2 devices': command('export', 'devices', '--from', data.QUIET_MONTH,
                                            '--to', data.QUIET_MONTH, expected=data.serial(1)),
    'export: a lot': command('export', 'devices', '--lot', data.lot(61), expected=OLD),
    'page /': page('/', 'devices are here'),
    'page /devices': page('/devices', 'At the workshop'),
    'page /devices?step=ready': page('/devices?step=ready', data.serial(9)),
    'page /devices?step=left': page('/devices?step=left', 'Handed over'),
    'page /devices?sort=model': page('/devices?sort=model', 'At the workshop'),
    'page /donors': page('/donors', 'Last donation'),
    'page /device': page('/device/' + OLD, OLD),
    'page /lots': page('/lots', '50 arrived'),
    'page /acts': page('/acts', 'Undo'),
    'page /tray': page('/tray'),
    'page /import': page('/import'),
    'page /print': page('/print'),
    'page /node': page('/node'),
    'page /privacy': page('/privacy'),
    'page: scan a known device': scan(OLD, OLD),
    'page: scan a new device': scan(None),
    'page: look for a buyer': scan(data.surname(61), OLD),
    'action: receive (3 pages)': lambda b: b.page(b.receive),
    'action: sell (3 pages)': lambda b: b.page(b.sell, prepare=b.screen_in_stock),
    'action: undo': lambda b: b.page(lambda act: b.browser.post('/undo', act=act, back='/tray'),
                                     'Restore', b.receive),
}
# Lists that are longer in a larger workshop. They have no target.
GROWING = {
    'lot (up to 1,000 lots)': command('lot', expected='don '),
    'alarms (1 device in 500)': command('alarms', expected='alarm'),
}
BULK = {
    'export: all devices': lambda b: b.bulk(['export', 'devices', '-o', 'devices.csv'], b.size),
    'proof: 2,000 devices': lambda b: b.bulk(
        ['proof', '--donor', data.LARGE_DONOR, '--here', '--pending', '--quiet'],
        data.LARGE_DONATION),
}


def measure(bench, name):
    try:
        return (FIXED | GROWING | BULK)[name](bench)
    except (Failed, OSError) as error:
        print('%s, at %d: %.400s' % (name, bench.size, error), file=sys.stderr)
        return None


def verdict(name, results):
    """Returns whether the target is met (None if there is no target), and a remark."""
    if None in results:
        return False, 'failed'
    if name in BULK:
        rate, delay_ms = results[-1][1], max(result[2] for result in results)
        return (rate >= BULK_RATE and delay_ms <= BULK_DELAY_MS,
                '%.0f/s, delay %.0f ms' % (rate, delay_ms))
    ratio = results[-1] / results[0]
    is_met = max(results) <= FIXED_MS and ratio <= FIXED_RATIO
    return is_met if name in FIXED else None, '%.1f times' % ratio


def print_table(sizes, results):
    """Prints Markdown, and returns the number of missed targets."""
    verdicts = {name: verdict(name, row) for name, row in results.items()}
    print('| %-28s |%s %-24s | Target |' % (
        'CPU time in ms', ''.join(' %7s |' % format(size, ',') for size in sizes), 'Largest size'))
    print('| %s |%s %s | ------ |' % ('-' * 28, ' ------: |' * len(sizes), '-' * 24))
    for name, row in results.items():
        times = [result[0] if isinstance(result, tuple) else result for result in row]
        is_met, remark = verdicts[name]
        print('| %-28s |%s %-24s | %-6s |' % (
            name, ''.join(' %7s |' % ('-' if ms is None else format(ms, ',.0f')) for ms in times),
            remark, {True: 'met', False: 'MISSED', None: 'none'}[is_met]))
    return sum(is_met is False for is_met, _ in verdicts.values())


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('build', type=Path)
    parser.add_argument('--sizes', type=int, nargs='+', default=[3000, 30000, 300000],
                        help='numbers of devices, at least 3000')
    parser.add_argument('--rows', default='', help='only rows that match this regular expression')
    parser.add_argument('--keep', default='', help='keep and reuse the homes KEEP/workshop-SIZE')
    parser.add_argument('--seconds', type=int, default=120, help='CPU time allowed for an export')
    options = parser.parse_args()
    os.environ['LC_ALL'] = 'C.UTF-8'
    results = {name: [] for name in FIXED | GROWING | BULK if re.search(options.rows, name)}
    for size in sorted(options.sizes):
        with tempfile.TemporaryDirectory(dir='/var/tmp') as scratch, \
                filled_workshop(options.build.resolve() / 'bin',
                                Path(options.keep or scratch, 'workshop-%d' % size).resolve(),
                                size) as node, \
                contextlib.closing(Bench(node, size, scratch, options.seconds)) as bench:
            for name, row in results.items():
                row.append(measure(bench, name))
    print('\nMissed targets: %d' % print_table(sorted(options.sizes), results))


if __name__ == '__main__':
    try:
        main()
    except Failed as failure:
        sys.exit('workshop.py: %s' % failure)
