#!/usr/bin/python3 -B
"""Checks laws on random commands, by comparing devices that have the same history.

- Simultaneous commands end as they would in some order.
- So do two commands, if one is suspended while the other runs: after any of its requests, or by
  Ctrl-Z at a random system call.
- An edit that is overtaken twice, by a return and by another edit, loses none of the three.
- A list ends while a bench keeps recording events of its devices, and no event is lost.
- A correction that is killed before any request, and is repeated, ends as one that was not.

usage: writers.py BIN_DIR SEED
"""
import contextlib
import itertools
import json
import os
import random
import re
import signal
import subprocess
import sys
import tempfile
import threading
from pathlib import Path

sys.path.append(str(Path(__file__).parent.parent / 'lib'))

from entrances import Entrance  # noqa: E402

ROUNDS = 12
LISTED = 600
# @ is the device, # its other number, and ^ the reference of its sale.
IN_STOCK = ['record sold @ price=70 public=everyone', 'record given @ public=low_income',
            'record lent @ public=low_income', 'record recycled @ recipient=ecologic',
            'record reserved @ need=%', 'record wiped @', 'edit @ model=T480', 'edit @ year=2019']
SOLD = ['edit ^ price=80', 'edit ^ public=low_income', 'edit ^ warranty_months=12', 'undo ^',
        'record returned @ reason=refunded', 'record returned @ reason=after_sales']
CORRECTIONS = [['edit @ person=Pierre_Roy&'], ['edit @ serial=#'], ['undo @'],
               ['edit @ serial=#', 'undo #'], ['edit @ person=Pierre_Roy&', 'undo @']]


class Device:
    """A laptop that is ready, with a note and a request."""
    numbers = itertools.count(1000, 37)

    def __init__(self, shop, is_sold):
        number = next(self.numbers)
        self.shop = shop
        self.names = {'@': f'5CG{number}AAA', '#': f'8CC{number}BBB',
                      '&': str(number).translate(str.maketrans('0123456789', 'abcdefghij'))}
        steps = [{'action': 'received', 'type': 'laptop', 'maker': 'HP', 'note': 'cracked lid'},
                 {'action': 'wiped'}, {'action': 'tested', 'failed': 0}, {'action': 'ready'}]
        shop.trac('record', '-', text=''.join(
            json.dumps(step | {'serial': self.names['@'], 'date': f'2026-03-0{day}'}) + '\n'
            for day, step in enumerate(steps, 1)))
        self.names['%'] = shop.trac(*self.words(
            'requests add device_type=laptop person=Paul_Roy& date=2026-03-01'))['request']
        if is_sold:
            sale = 'record sold @ price=50 public=everyone person=Paul_Roy& need=% date=2026-03-09'
            self.names['^'] = shop.trac(*self.words(sale))['events'][0]['reference']

    def words(self, command):
        table = str.maketrans(self.names | {'_': ' '})
        return [name + equals + value.translate(table) if equals else name.translate(table)
                for name, equals, value in (word.partition('=') for word in command.split())]

    def start(self, command, prefix=()):
        return subprocess.Popen([*prefix, *self.shop.shop.argv(*self.words(command))],
                                env=self.shop.shop.environment, stdin=subprocess.DEVNULL,
                                stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                                process_group=0)

    def observe(self):
        seen = []
        for number in '@#':
            shown = self.shop.trac('show', self.names[number], statuses=(0, 1))
            for device in shown.get('devices', []):
                seen.append((number, device['state'], device['data'], sorted(
                    json.dumps([event['kind'], event['body']], sort_keys=True)
                    for event in device['events']
                    if event['kind'] != 'corrected' and 'corrected' not in event['notes'])))
            seen.append('cracked lid' in self.shop.shop.output('note', self.names[number]).stdout)
        for option in [], ['--closed']:
            seen += [(one['state'], one.get('person'))
                     for one in self.shop.trac('requests', *option)['requests']
                     if one['request'] == self.names['%']]
        text = repr(seen)
        for symbol, name in self.names.items():
            text = text.replace(name, symbol)
        return text


def run_in_turn(shop, is_sold, commands):
    device = Device(shop, is_sold)
    for command in commands:
        device.start(command).wait()
    return device.observe()


def signal_at(number, name, call='sendto'):
    """Returns a prefix that sends a command a signal at its system call with that number."""
    return ['strace', '-D', '-o', '/dev/null', '-e', f'trace={call}',
            '-e', f'inject={call}:signal={name}:when={number}']


def list_calls(shop, is_sold, command):
    """Returns the number and the name of each system call of a command since it has connected."""
    trace = shop.write('.trace', '')
    Device(shop, is_sold).start(command, ['strace', '-o', trace]).wait()
    names = re.findall(r'^(\w+)\(', Path(trace).read_text(), re.M)
    return [(names[:i + 1].count(names[i]), names[i])
            for i in range(names.index('connect'), len(names))]


def check_simultaneous(shop, chance):
    is_sold = chance.random() < 0.5
    commands = chance.sample(SOLD if is_sold else IN_STOCK, 3)
    device = Device(shop, is_sold)
    for process in [device.start(command) for command in commands]:
        process.wait()
    found, possible = device.observe(), []
    for order in itertools.permutations(commands):
        possible.append(run_in_turn(shop, is_sold, order))
        if found in possible:
            return
    raise AssertionError(f'{commands} at once give {found}, and in turn {possible}')


def overtake(device, slow, prefix, *fast):
    """Runs a fast command whenever the slow one is suspended. Returns false if that ends early."""
    process = device.start(slow, prefix)
    for command in fast:
        state = os.waitid(os.P_PID, process.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)
        status = device.start(command).wait()
        process.send_signal(signal.SIGCONT)
        assert status in (0, 1, 65), f'{command} ends with {status} beside {prefix} {slow}'
    process.wait()
    return state.si_code == os.CLD_STOPPED


def check_overtaken(shop, is_sold, slow, fast, chance):
    possible = [run_in_turn(shop, is_sold, order) for order in ((slow, fast), (fast, slow))]
    calls = list_calls(shop, is_sold, slow)
    prefixes = [signal_at(number, 'STOP') for number, call in calls if call == 'sendto']
    prefixes += [signal_at(number, 'TSTP', call) for number, call in chance.sample(calls, ROUNDS)]
    suspended = 0
    for prefix in prefixes:
        device = Device(shop, is_sold)
        suspended += overtake(device, slow, prefix, fast)
        assert device.observe() in possible, (slow, prefix, fast, device.observe(), possible)
    assert suspended > len(prefixes) / 2, f'{slow} is rarely suspended'


def check_overtaken_twice(shop):
    fast = 'record returned @ reason=refunded', 'edit ^ public=low_income'
    slow = 'edit ^ price=80'
    expected = run_in_turn(shop, True, [*fast, slow])
    for first in 2, 8:
        for second in itertools.count(first + 1):
            device = Device(shop, True)
            prefix = signal_at(f'{first}..{second}+{second - first}', 'STOP')
            is_suspended = overtake(device, slow, prefix, *fast)
            assert device.observe() == expected, (prefix, device.observe(), expected)
            if not is_suspended:
                break


def check_long_list(shop, chance):
    serials = [f'CZC{number:04}{chance.getrandbits(24):06X}' for number in range(LISTED)]
    shop.trac('record', '-', text=''.join(
        json.dumps({'action': 'received', 'serial': serial, 'type': 'laptop', 'maker': 'HP',
                    'date': '2026-03-01'}) + '\n' for serial in serials))
    rows = ''.join(f'{action};{serial};2026-03-0{day}\n' for serial in serials
                   for day, action in enumerate(['wiped', 'recycled'], 2))
    size, is_done, graded = shop.trac('status')['own_size'], threading.Event(), []

    def work():
        for serial in itertools.cycle(serials):
            if is_done.is_set():
                return
            graded.append(shop.trac('record', 'graded', serial, 'grade=b', 'date=2026-03-02',
                                    '--confirm=repeated')['recorded'])
    bench = threading.Thread(target=work)
    bench.start()
    try:
        shop.trac('import', shop.write('.csv', 'action;serial;date\n' + rows))
        assert bench.is_alive(), 'a command of the bench has failed'
    finally:
        is_done.set()
        bench.join()
    assert graded and shop.trac('status')['own_size'] == size + 2 * LISTED + sum(graded)


def check_killed(shop, commands):
    whole = Device(shop, True)
    assert [whole.start(command).wait() for command in commands] == [0] * len(commands), commands
    for request in itertools.count(1):
        device = Device(shop, True)
        for command in commands[:-1]:
            device.start(command).wait()
        if device.start(commands[-1], signal_at(request, 'KILL')).wait() == 0:
            assert request > 1, f'{commands} is never interrupted'
            return
        device.start(commands[-1]).wait()
        assert device.observe() == whole.observe(), (commands, request, device.observe(),
                                                     whole.observe())


def main():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))  # stops the node, too
    chance = random.Random(int(sys.argv[2]))
    with tempfile.TemporaryDirectory(prefix='writers-') as work, contextlib.ExitStack() as stack:
        shop = Entrance(str(Path(sys.argv[1]).resolve()), Path(work, 'shop'))
        stack.callback(shop.stop)
        shop.start()
        for _ in range(ROUNDS):
            check_simultaneous(shop, chance)
        for slow in SOLD:
            check_overtaken(shop, True, slow, 'edit ^ warranty_months=24', chance)
        for is_sold, commands in (True, SOLD), (False, IN_STOCK):
            check_overtaken(shop, is_sold, *chance.sample(commands, 2), chance)
        check_overtaken_twice(shop)
        check_long_list(shop, chance)
        for commands in CORRECTIONS:
            check_killed(shop, commands)


if __name__ == '__main__':
    main()
