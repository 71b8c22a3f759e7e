#!/usr/bin/env python3
"""Measures everyday commands and pages in workshops of several sizes.

A command or page whose output does not grow with the workshop must take at most 100 ms of CPU time,
and at most three times as long in the largest workshop as in the smallest. An export or a
certificate must process 5,000 devices a second, and delay a recording by at most 50 ms.
"""
import argparse
import contextlib
import fcntl
import html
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
COMMAND_RUNS, PAGE_RUNS = 5, 10  # the kernel counts the time of pages in ticks of 10 ms
CERTIFICATE_RUNS = 25  # on a shared machine, single runs differ by up to a factor of two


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

    def is_resting(self):
        """After its start, tracd also does work that `trac status` does not report."""
        before = process_ms(self.daemon.pid)
        time.sleep(1)
        return process_ms(self.daemon.pid) - before < 5

    def wait_idle(self):
        wait_for('tracd is idle', lambda: not self.status()['catching_up'], 3600)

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
                       'confirm=not_arrived',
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
        workshop.wait_idle()


def fill(programs, directory, size):
    """Fills in memory if there is room: waiting for the disk takes several times as long."""
    has_room = shutil.disk_usage('/dev/shm').free > size * BYTES_PER_DEVICE
    with tempfile.TemporaryDirectory(dir='/dev/shm' if has_room else directory) as scratch:
        authority, workshop = (Node(programs, Path(scratch, n)) for n in ('authority', 'alpha'))
        create_network(authority, workshop)
        data.write_bench_files(size, workshop.home / 'bench', 'alpha')
        record_histories(authority, workshop, size)
        data.write_stored_files(size, workshop.home / 'attachments')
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
            workshop.wait_idle()
            wait_for('tracd has no background work', workshop.is_resting, 3600)
            yield workshop


# --- measuring ---

class Server:
    """A trac that starts a process for each request."""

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


class Browser(Server):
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

    def sell(self, serial, person='Zoe Le Gall'):
        return self.act(serial, 'sold', person=person, mode='solidarity_sale',
                        public='low_income', recipient_type='final_user', department='31',
                        price_cents='25')


class Api(Server):
    def __init__(self, node, scope='read'):
        with socket.create_server(('127.0.0.1', 0)) as unused:
            address = '127.0.0.1:%d' % unused.getsockname()[1]
        self.node, self.name = node, 'bench-' + os.urandom(4).hex()
        self.token = node.trac('token', 'add', self.name, '--scope', scope, '--quiet').strip()
        self.server = subprocess.Popen(node.command('api', '--listen', address, '--json'),
                                       stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        self.server.stdout.readline()
        self.site = 'http://%s/api/v1' % address
        self.opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def get(self, path, body=None):
        headers = {'Authorization': 'Bearer ' + self.token, 'Content-Type': 'application/json'}
        with self.opener.open(urllib.request.Request(self.site + path, body, headers),
                              timeout=600) as reply:
            return reply.read().decode()

    def close(self):
        super().close()
        self.node.trac('token', 'revoke', self.name)


def expect(text, output):
    if text not in output:
        raise Failed('no "%s" in: %s' % (text, ' '.join(re.sub('<[^>]*>', ' ', output).split())))


class Bench:
    """Each measurement returns milliseconds of CPU time, of trac and tracd together."""

    def __init__(self, node, size, scratch, seconds):
        self.node, self.size, self.scratch, self.seconds = node, size, scratch, seconds
        self.browser, self.api = Browser(node, scratch), Api(node)

    def close(self):
        self.browser.close()
        self.api.close()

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
        self.node.wait_idle()
        return statistics.median(self.run(args() if callable(args) else args, expected)
                                 for _ in range(COMMAND_RUNS))

    def page(self, visit, expected='', prepare=lambda: None, server=None):
        """The mean of several visits for the server, and their median for tracd."""
        server, daemon_ms = server or self.browser, []
        prepared = [prepare() for _ in range(PAGE_RUNS)]
        self.node.wait_idle()
        server_before = server.cpu_ms()
        for subject in prepared:
            before = process_ms(self.node.daemon.pid)
            expect(expected, visit(subject) if callable(visit) else server.get(visit))
            daemon_ms.append(process_ms(self.node.daemon.pid) - before)
        return (server.cpu_ms() - server_before) / PAGE_RUNS + statistics.median(daemon_ms)

    def recording_ms(self):
        time.sleep(0.1)
        start = time.monotonic()
        self.node.trac(*arrival(new_serial()))
        return (time.monotonic() - start) * 1000

    def bulk(self, args, devices, runs=1):
        """Also returns the devices a second, and the longest delay of a recording meanwhile."""
        usual_ms = statistics.median(self.recording_ms() for _ in range(COMMAND_RUNS))
        waits = [usual_ms]
        cpu_ms = statistics.median(
            self.run(args, meanwhile=lambda: waits.append(self.recording_ms()))
            for _ in range(runs))
        return cpu_ms, devices * 1000 / cpu_ms, max(waits) - usual_ms

    def receive(self, _=None):
        return self.browser.act(new_serial(), 'received', person='Anne Le Goff', maker='HP',
                                donor_type='individual', device_type='screen', origin='external')

    def screen_in_stock(self):
        serial = new_serial()
        self.node.trac(*arrival(serial))
        return serial

    def sell(self, serial):
        return self.browser.sell(serial)

    def device_in_after_sales(self):
        serial = self.screen_in_stock()
        # A later sale to the same person would be questioned as a replacement.
        self.browser.sell(serial, 'Yves Morvan')
        self.browser.act(serial, 'returned', reason='after_sales')
        return serial

    def indicators_after_sale(self):
        self.sell(self.screen_in_stock())
        return ['indicators']


def arrival(serial):
    return ['record', 'received', 'serial=' + serial, 'maker=HP', 'origin=external',
            'donor_type=school', 'device_type=screen']


OLD = data.serial(61)  # one of the first devices, in the second lot
PART = OLD[4:10]
SERIALS = ' '.join(data.serial(i) for i in range(100, 2100, 100))


def command(*args, expected=''):
    return lambda b: b.command(args, expected)


def page(path, expected=''):
    return lambda b: b.page(path, expected)


def following_page(path, link, expected=''):
    """The page to which the first page links with that parameter."""
    def measure(b):
        address = re.search(r'href="([^"]*[?;]%s=[^"]*)"' % link, b.browser.get(path))[1]
        return b.page(html.unescape(address), expected)
    return measure


def api(path, expected, cursor=None):
    """With the name of the response's cursor, measures the second page."""
    def measure(b):
        after = '?after=' + json.loads(b.api.get(path))[cursor] if cursor else ''
        return b.page(path + after, expected, server=b.api)
    return measure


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
    'search: a note': command('search', 'rayure capot', expected='rayure'),
    'search --like': command('search', '--like', OLD.replace('0', 'O'), expected=OLD),
    'stock': command('stock', expected='devices are here'),
    'stock --lot': command('stock', '--lot', data.lot(61), expected=data.serial(59)),
    'stock --with-data': command('stock', '--with-data', expected='devices are here'),
    'stock --older': command('stock', '--older', '30', expected=data.serial(9)),
    'lot NAME': command('lot', data.lot(61), expected='50 arrived'),
    'limbo': command('limbo'),
    'review': command('review'),
    'inbox': command('inbox'),
    'people NAME': command('people', data.surname(70001), expected='p-000101'),
    'label': command('label', OLD, '-o', 'label.pdf'),
    'indicators': command('indicators', expected='I03'),
    'indicators after a sale': lambda b: b.command(b.indicators_after_sale, 'I03'),
    'export: a month of 2 devices': command('export', 'devices', '--from', data.QUIET_MONTH,
                                            '--to', data.QUIET_MONTH, expected=data.serial(1)),
    'export: a lot': command('export', 'devices', '--lot', data.lot(61), expected=OLD),
    'page /': page('/', 'devices are here'),
    'page /devices': page('/devices', 'At the workshop'),
    'page /devices?step=ready': page('/devices?step=ready', data.serial(9)),
    'page /devices?step=left': page('/devices?step=left', 'page=2'),
    'page /devices?step=left, older': following_page('/devices?step=left', 'page', '5CG'),
    'page /devices?step=lent': page('/devices?step=lent', 'On loan'),
    **{'page /devices?' + query: page('/devices?' + query, 'At the workshop')
       for query in ('sort=model', 'sort=serial&down=1', 'sort=memory', 'sort=step', 'sort=shelf',
                     'type=laptop&memory=8&disk=ssd', 'page=10', 'sort=model&page=10',
                     'add=shelf', 'step=left&sort=model')},
    'page /devices?shelf=A1': page('/devices?shelf=A1', 'At the workshop'),
    'page /requests': page('/requests', 'n-0000'),
    'page /requests?show=partners': page('/requests?show=partners', 'No device is with a partner'),
    'page /requests?show=closed': page('/requests?show=closed', 'Median wait'),
    'page /report': page('/report', 'Median wait'),
    'page /donors': page('/donors', 'Last donation'),
    'page /donors/DONOR': page('/donors/' + data.donor(2000), '200'),
    'page /device': page('/device/' + OLD, OLD),
    'page /device, after-sales': lambda b: b.page('/device/' + b.device_in_after_sales(), 'Yves'),
    'page /lots/LOT': page('/lots/' + urllib.parse.quote(data.lot(61)), data.serial(50)),
    'page /lots': page('/lots', 'href="/lots/don'),
    'page /acts': page('/acts', 'Undo'),
    'page /acts, older': following_page('/acts', 'before', 'Undo'),
    'page /inbox': page('/inbox'),
    'page /tray': page('/tray'),
    'page /import': page('/import'),
    'page /print': page('/print'),
    'page /node': page('/node'),
    'page /tokens': page('/tokens'),
    'page /privacy': page('/privacy'),
    'page: scan a known device': scan(OLD, OLD),
    'page: scan a new device': scan(None),
    'page: look for a buyer': scan(data.surname(61), OLD),
    'page: look for a model': scan('thinkpad', 'ThinkPad'),
    'page: look for a note': scan('rayure capot', 'rayure sur'),
    'page: look for part of a serial': scan(PART, OLD),
    'page: look for 20 serials': scan(SERIALS, data.serial(2000)),
    'API /devices': api('/devices', data.serial(9)),
    'API /devices, next page': api('/devices', '5CG', cursor='next'),
    'API /devices/SERIAL': api('/devices/' + OLD, OLD),
    'API /events, next page': api('/events', 'received', cursor='cursor'),
    'API /alarms?limit=5': api('/alarms?limit=5', data.serial(7)),
    'API /indicators': api('/indicators', 'I03'),
    'action: receive (3 pages)': lambda b: b.page(b.receive),
    'action: sell (3 pages)': lambda b: b.page(b.sell, prepare=b.screen_in_stock),
    'action: undo': lambda b: b.page(lambda act: b.browser.post('/undo', act=act, back='/tray'),
                                     'Restore', b.receive),
}
# Lists that are longer in a larger workshop. They have no target.
GROWING = {
    'lot (up to 1,000 lots)': command('lot', expected='don '),
    'alarms (1 device in 500)': command('alarms', expected='alarm'),
    'privacy person': command('privacy', 'person', data.person(61), expected=OLD),
}
BULK = {
    'export: all devices': lambda b: b.bulk(['export', 'devices', '-o', 'devices.csv'], b.size),
    'proof: 2,000 devices': lambda b: b.bulk(
        ['proof', '--donor', data.LARGE_DONOR, '--here', '--pending', '--quiet'],
        data.LARGE_DONATION, CERTIFICATE_RUNS),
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
    print('| %-44s |%s %-24s | Target |' % (
        'CPU time in ms', ''.join(' %7s |' % format(size, ',') for size in sizes), 'Largest size'))
    print('| %s |%s %s | ------ |' % ('-' * 44, ' ------: |' * len(sizes), '-' * 24))
    for name, row in results.items():
        times = [result[0] if isinstance(result, tuple) else result for result in row]
        is_met, remark = verdicts[name]
        print('| %-44s |%s %-24s | %-6s |' % (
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
    with contextlib.ExitStack() as stack:
        benches = []
        for size in sorted(options.sizes):
            scratch = stack.enter_context(tempfile.TemporaryDirectory(dir='/var/tmp'))
            node = stack.enter_context(filled_workshop(
                options.build.resolve() / 'bin',
                Path(options.keep or scratch, 'workshop-%d' % size).resolve(), size))
            benches.append(stack.enter_context(
                contextlib.closing(Bench(node, size, scratch, options.seconds))))
        # Each row is measured at all sizes in turn, so that a change of load affects them alike.
        results = {name: [measure(bench, name) for bench in benches]
                   for name in FIXED | GROWING | BULK if re.search(options.rows, name)}
    print('\nMissed targets: %d' % print_table(sorted(options.sizes), results))


if __name__ == '__main__':
    try:
        main()
    except Failed as failure:
        sys.exit('workshop.py: %s' % failure)
