"""The scenario of out-of-memory.sh."""
import ctypes
import itertools
import json
import mmap
import os
import random
import shutil
import signal
import subprocess
import sys
import time
from pathlib import Path

from driver import TIMEOUT_S, Workshop

PROGRAMS, WORK, DONOR, SEED, RUNS = sys.argv[1:]
OUT, COUNTDOWN = Path(WORK, 'documents'), Path(WORK, 'countdown')
FAILING = {'LD_PRELOAD': f'{WORK}/fail_allocation.so', 'COUNTDOWN': str(COUNTDOWN)}
CERTIFICATE = ['certificate', '--donor', DONOR, '--year', '2026']
WIPE = ['maker=HP', 'medium.type=hdd', 'technique=overwrite', 'tool=nwipe', 'verification=full']

COUNTDOWN.write_bytes(bytes(8))
countdown = ctypes.c_int64.from_buffer(mmap.mmap(os.open(COUNTDOWN, os.O_RDWR), 8))
chance = random.Random(SEED)
serials = (f'5CD{number:07}' for number in itertools.count(1234))
lac, hub = Workshop(PROGRAMS, f'{WORK}/lac'), Workshop(PROGRAMS, f'{WORK}/hub')


def wait_until(condition):
    deadline = time.monotonic() + TIMEOUT_S
    while not condition():
        assert time.monotonic() < deadline, 'the state was not reached'
        time.sleep(0.02)


def fail_allocations(step):
    """Counts the allocations of a step, then repeats the step with one of them failing."""
    countdown.value = 0
    assert step(), f'{step.__name__} fails with enough memory'
    total, failures = -countdown.value, 0
    for number in chance.choices(range(1, total + 1), k=int(RUNS)):
        print(f'{step.__name__}: allocation {number} of {total}', flush=True)
        countdown.value = number
        failures += not step()
    countdown.value = 0
    assert failures, f'no allocation of {step.__name__} has failed'


def run(*words):
    """Runs a command with the countdown. Returns its output, or None after a clean error."""
    shutil.rmtree(OUT, ignore_errors=True)
    OUT.mkdir()
    done = subprocess.run(lac.argv(*words), env=dict(os.environ, **FAILING), text=True,
                          stdin=subprocess.DEVNULL, capture_output=True, timeout=TIMEOUT_S)
    if done.returncode == 0:
        return done.stdout
    # trac record may already have said what it recorded.
    errors = [line for line in done.stderr.splitlines() if 'received from a company' not in line]
    assert done.returncode == 73 and len(errors) == 1, done
    assert 'out of memory' in done.stderr, done
    return None


def compare(*words):
    output = run(*words)
    assert output is None or output == lac.output(*words).stdout, output
    return output


def count_events(serial):
    return sum(len(device['events']) for device in lac.query('show', serial).get('devices', []))


def show_one():
    return compare('show', '5CG2000BB2', '--json')


def show_two():
    return compare('show', '5CG1000AA1', '5CG2000BB2')


def verify():
    return compare('verify', str(next(Path(WORK, 'genuine').glob('*.pdf'))))


def certificate():
    output = run(*CERTIFICATE, '--out', str(OUT), '--json')
    assert output is None or json.loads(output)['erased'] == 1, output
    assert output is None or list(OUT.glob('*.pdf'))
    for file in OUT.iterdir():
        assert file.suffix in ('.pdf', '.bundle', '.csv', '.xlsx'), file
        assert file.suffix != '.pdf' or lac.output('verify', str(file)).returncode == 0, file
    return output


def export():
    output = run('export', 'devices', '-o', str(OUT / 'devices.csv'))
    files = [file.read_text() for file in OUT.iterdir()]
    lac.output('export', 'devices', '-o', f'{WORK}/devices.csv')
    assert files == [Path(WORK, 'devices.csv').read_text()] or (output, files) == (None, []), files
    return output is not None


def record():
    serial = next(serials)
    output = run('record', 'received', serial, 'maker=HP', 'donor_type=company')
    assert count_events(serial) in ([1] if output else [0, 1])
    return output


def import_list():
    """An import that has ended is completed by running it again."""
    pair, path = [next(serials), next(serials)], Path(WORK, 'list.csv')
    rows = ''.join(f'received;{serial};HP;company;2026-03-02\n' for serial in pair)
    path.write_text('kind;serial;maker;donor_type;date\n' + rows)
    words = 'import', str(path), '--quiet'
    output = run(*words)
    assert output is not None or lac.output(*words).returncode == 0
    assert [count_events(serial) for serial in pair] == [1, 1]
    return output is not None


def is_replicated():
    logs = hub.output('members', '--csv', '--detail').stdout.splitlines()
    size = lac.query('status').get('own_size')
    return any(row.startswith('lac,') and f',{size},20' in row for row in logs)


def restart():
    """Restarts both nodes, because a survivor would wait ever longer before it reconnects."""
    lac.kill_tracd()
    hub.kill_tracd()
    hub.start_tracd()
    lac.start_tracd()
    wait_until(is_replicated)


def fail_in_node(node):
    """Records failed wipes while allocations fail in a node. The hub must learn of each wipe."""
    commands = {}  # A command that has lost its node waits for the restart.
    node.environment.update(FAILING)
    for number in chance.choices(range(1, 500), k=int(RUNS) // 4):
        print(f'{node.home}: allocation {number}', flush=True)
        restart()
        countdown.value = number
        while countdown.value > 0:
            serial = next(serials)
            commands[serial] = subprocess.Popen(
                lac.argv('record', 'wiped', serial, *WIPE, 'result=failure', '--quiet'))
            wait_until(lambda: countdown.value <= 0
                       or (commands[serial].poll() is not None and is_replicated()))
        assert node.tracd.wait(TIMEOUT_S) == 73
    node.environment = dict(node.plain)
    restart()
    acknowledged = [serial for serial, command in commands.items() if command.wait() == 0]
    wait_until(is_replicated)
    assert acknowledged
    for serial in acknowledged:
        assert hub.query('show', serial)['devices'][0]['data'] == 'failed', serial


signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
try:
    restart()
    wait_until(lambda: lac.run(*CERTIFICATE, '--out', f'{WORK}/genuine'))
    for command in show_one, show_two, verify, certificate, export, record, import_list:
        fail_allocations(command)
    fail_in_node(hub)
    fail_in_node(lac)
finally:
    lac.kill_tracd()
    hub.kill_tracd()
