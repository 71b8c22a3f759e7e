"""Four workshops work while random faults strike the network. Then everything is repaired.

usage: nemesis.py SEED SECONDS HUBS

The workshops lac and pont are peers, and mont has a line that can become slow. The workshop val,
or with an odd seed the first hub, runs version 1.2.0. The seed fixes the choices, not the timing.

The laws:
  lookup     A lookup contains each event that was published a minute earlier, or says that it may
             be incomplete. An event is published once so many servers show it that any two include
             one of them. An event that only a cut-off server has is as invisible as an unsent one.
  record     A workshop whose clock is right can record, unless two servers have wrong clocks.
             After the repair, every workshop can record without any command.
  converge   After the repair, every server holds all logs, and no node is in quarantine.
  durable    Every node shows each acknowledged event, as exactly one entry of a log.
  agree      All nodes give each device the same state, and all servers have the same indicators
             and alarms.
  innocent   No log is forked, nobody is accused, no daemon ends by itself, no database is damaged.

The node of 1.2.0 is exempt from lookup and record, and its accusations are ignored: those are its
known faults. It also orders wipes by their times alone, so it need not agree on a device that a
workshop handled while its clock was wrong. Its I03d omits the devices with no recorded disk.
"""
import collections
import json
import os
import random
import shutil
import signal
import sys
import time

from lab import DAY, SLOW, WORK, expect, finish, firewall, network, released, unplugged, wait

SEED, SECONDS, HUBS = map(int, sys.argv[1:])
PUBLISHED_S = 60  # A silent connection is closed well within this time.
SEALED = ['--passphrase-file', f'{WORK}/passphrase']
ACCUSATIONS = ('omitted', 'dishonest', 'failed verification', 'did not send')
DAMAGE = ('bug:', 'forked', 'conflicting')
OLD = 'hub-1' if HUBS and SEED % 2 else 'val'

everyone = network(HUBS, 'lac', 'pont', 'mont', 'val', lines=['mont'],
                   programs={OLD: released('1.2.0')})
servers, shops = everyone[:-4], everyone[-4:]
lac, pont, mont, _ = shops
authority = servers[0]
lac.trac('join', pont.trac('join', '--peer', 'lac', '--address', f'{pont.ip}:7500', '--quiet'))
for member in everyone[1:]:
    member.trac('backup', '--keys', *SEALED, member.home + '.backup')
paused = set()
counts = collections.Counter()
start = time.monotonic()


def now():
    return time.monotonic() - start


def awake(nodes):
    return [node for node in nodes if node.daemon and node not in paused]


class Faults:
    """Each method whose name is in KINDS starts a fault, and returns the function that ends it."""

    KINDS = ['split', 'unplug', 'one_way', 'loss', 'slow', 'peer_only', 'kill', 'kill', 'pause',
             'restore', 'restore', 'clock', 'clock']

    def __init__(self):
        self.dice = random.Random(f'faults {SEED}')
        self.rules = {}
        self.repairs = []  # pairs of a time and a function
        self.next_at = 8
        self.wrong_clock = set()
        self.excused = set()  # the workshops that may have had a reason to doubt their clock

    def tick(self):
        for repair in [r for r in self.repairs if r[0] < now()]:
            self.repairs.remove(repair)
            repair[1]()
        if now() < self.next_at:
            return
        kind, node = self.dice.choice(self.KINDS), self.dice.choice(everyone)
        length = self.dice.choice([2, 5, 10, 20, 40, 100])
        self.next_at = now() + self.dice.uniform(3, 12)
        if awake([node]):
            print(f'{now():4.0f} s: {kind} ({node.name}), for {length} s')
            counts[kind] += 1
            self.repairs.append((now() + length, getattr(self, kind)(node)))

    def end_all(self):
        for _, repair in self.repairs:
            repair()

    def drop(self, rules):
        key = object()

        def remove():
            del self.rules[key]
            firewall(*self.rules.values())

        self.rules[key] = rules
        firewall(*self.rules.values())
        return remove

    def ports(self, node):
        """Returns the nft set of the ports of this node and two others."""
        others = self.dice.sample([other for other in everyone if other is not node], 2)
        return '{%s}' % ','.join(one.port for one in [node, *others])

    def isolate(self, ports):
        return self.drop(f'iifname {ports} oifname != {ports} drop\n'
                         f'iifname != {ports} oifname {ports} drop')

    def split(self, node):
        return self.isolate(self.ports(node))

    def unplug(self, node):
        return self.drop(unplugged(node))

    def one_way(self, node):
        return self.drop(f'oifname {node.port} drop')

    def loss(self, node):
        return self.drop(f'iifname {self.ports(node)} numgen random mod 100 < 20 drop')

    def slow(self, _):
        mont.line.shape(**SLOW)
        return mont.line.shape

    def peer_only(self, _):
        return self.drop(f'iifname {lac.port} oifname != {pont.port} drop')

    def kill(self, node):
        node.stop(signal.SIGKILL)
        return node.start

    def pause(self, node):
        def resume():
            os.killpg(node.daemon.pid, signal.SIGCONT)
            paused.remove(node)

        os.killpg(node.daemon.pid, signal.SIGSTOP)
        paused.add(node)
        return resume

    def restore(self, node):
        """Replaces the disk with the first backup, if the authority has the node's events."""
        if node is authority or not awake([authority]) or not is_saved(node):
            return self.kill(node)
        node.stop(signal.SIGKILL)
        shutil.rmtree(node.home)
        shutil.rmtree(node.home + '.fence', ignore_errors=True)
        node.trac('restore', '--keys', node.home + '.backup', *SEALED)
        node.start()
        return lambda: None

    def clock(self, node):
        def correct():
            node.clock(0)
            self.wrong_clock.discard(node)

        node.clock(self.dice.choice([-6000 * DAY, -DAY, -3600, 1200, 3600, DAY, 365 * DAY]))
        self.wrong_clock.add(node)
        self.excused |= set(shops) if len(self.wrong_clock & set(servers)) > 1 else {node}
        return correct


def is_saved(node):
    status = node.json('status')
    last = f'{node.name}/{status["own_size"] - 1}'
    return not status['quarantine'] and (
        status['own_size'] == 0 or authority.run('show', last).returncode == 0)


class Workload:
    """Moves devices through the workshops, and looks them up."""

    def __init__(self, faults):
        self.faults = faults
        self.dice = random.Random(SEED)
        self.place = {}  # by serial number: the workshop, and the device's last step
        self.acknowledged = collections.defaultdict(set)  # by serial number: event ids
        self.shown_by = collections.defaultdict(set)  # by event id: servers
        self.published_at = {}  # by event id
        self.misdated = set()  # serial numbers
        self.silent_gaps, self.refusals = [], []

    def tick(self):
        for shop in awake([self.dice.choice(shops)]):
            self.record(shop)
        if not self.place:
            return
        serial = self.dice.choice(list(self.place))
        askers = self.dice.sample(servers, min(2, len(servers)))
        if self.dice.random() < 0.4:
            askers.append(self.dice.choice(shops))
        for node in awake(askers):
            self.look_up(node, serial)

    def record(self, shop):
        here = [serial for serial, (at, _) in self.place.items() if at is shop]
        is_new = not here or self.dice.random() > 0.85
        serial = f'5CG{len(self.place) * 7919:07}' if is_new else self.dice.choice(here)
        other = self.dice.choice([one for one in shops if one is not shop])
        step = self.dice.choice(['wipe', 'wipe', 'send', 'send', 'send', 'give'])
        if is_new:
            step, done = 'receive', shop.receive(serial, '--json')
        elif self.place[serial][1] == 'send':
            step = 'receive'
            done = shop.run('record', 'received', serial, 'maker=HP', 'origin=network', '--json')
        elif step == 'wipe':
            done = shop.wipe(serial, self.dice.choice(['success'] * 3 + ['failure']), '--json')
        else:
            done = shop.send(serial, other, '--json') if step == 'send' else shop.give(
                serial, '--json')
        counts['refused' if done.returncode else 'recorded'] += 1
        if not done.returncode:
            self.acknowledged[serial] |= {e['id'] for e in json.loads(done.stdout)['events']}
            if shop in self.faults.wrong_clock:
                self.misdated.add(serial)
            self.place[serial] = {'send': other, 'give': None}.get(step, shop), step
        elif 'clock' in done.text and shop not in self.faults.excused and shop.name != OLD:
            self.refusals.append(f'{now():.0f} s: {shop.name}: {done.text}')

    def look_up(self, node, serial):
        asked_at, reply = now(), node.json('show', serial)
        if 'devices' not in reply:
            counts['failed lookups'] += 1
            return
        ids = {event['id'] for device in reply['devices'] for event in device['events']}
        for one in ids if node in servers else ():
            self.shown_by[one].add(node)
            if len(self.shown_by[one]) >= len(servers) - 1:
                self.published_at.setdefault(one, now())
        if node.name == OLD:
            return
        counts['complete lookups' if reply['complete'] else 'lookups with a warning'] += 1
        lacking = [one for one in self.acknowledged[serial] - ids
                   if self.published_at.get(one, asked_at) < asked_at - PUBLISHED_S]
        if lacking and reply['complete']:
            self.silent_gaps.append(f'{asked_at:.0f} s: {node.name}, {serial}, {reply["hubs"]}')


def has_converged():
    states = [node.json('status') for node in everyone]
    entries = sum(s['own_size'] for s in states)
    return all(not s['quarantine'] and not s['unpublished'] and not s['missing']
               and s['links'] > min(HUBS, 2) and (s['scope'] != 'all' or s['entries'] == entries)
               for s in states)


def find_differences(work):
    """Returns the lookups with wrong events, and the devices on whose state nodes differ."""
    lost, disputed = [], []
    for serial, ids in work.acknowledged.items():
        answers = [node.json('show', serial).get('devices', []) for node in everyone]
        for node, devices in zip(everyone, answers):
            # A failed wipe is shown in both versions of a disputed device.
            entries = {e['reference']: e['id'] for d in devices for e in d['events']}
            if sorted(entries.values()) != sorted(ids):
                lost.append((node.name, serial))
        # Of two versions of a disputed device, a workshop lists its own first.
        states = {node.name: str(sorted(f'{d["state"]} {d["data"]} {d["holder"]}' for d in devices))
                  for node, devices in zip(everyone, answers)
                  if node.name != OLD or serial not in work.misdated}
        if len(set(states.values())) > 1:
            disputed.append((serial, states))
    return lost, disputed


def find_server_differences(work):
    """Returns the indicators and alarms in which a server differs from the authority."""
    def results(server, omitted):
        figures = [f for f in server.json('indicators', '--all')['figures'] if f['id'] != omitted]
        return collections.Counter(map(str, figures + server.json('alarms')['alarms']))

    found = []
    for server in servers[1:]:
        omitted = 'I03d' if server.name == OLD else None
        own, expected = results(server, omitted), results(authority, omitted)
        if own != expected and (server.name != OLD or not work.misdated):
            found.append((server.name, list(own - expected), list(expected - own)))
    return found


def find_accusations():
    found = [f'{node.name}: {line}' for node in everyone for line in node.log().splitlines()
             if any(word in line for word in DAMAGE + ACCUSATIONS * (node.name != OLD))]
    return found + [node.name for node in everyone
                    if node.daemon.poll() is not None or node.status('forks')
                    or node.run('store', 'check').returncode]


def main():
    faults = Faults()
    work = Workload(faults)
    while now() < SECONDS:
        faults.tick()
        work.tick()
        time.sleep(0.15)
    faults.end_all()
    print(dict(counts))
    expect(counts['recorded'] and counts['complete lookups'], 'the network has worked')
    expect(not work.silent_gaps, 'lookup', work.silent_gaps[:5])
    expect(wait(has_converged, 150), 'converge', ''.join(n.run('status').text for n in everyone))
    lost, disputed = find_differences(work)
    expect(not lost, 'durable', lost)
    expect(not disputed and wait(lambda: not find_server_differences(work)), 'agree',
           disputed + find_server_differences(work))
    accusations = find_accusations()
    expect(not accusations, 'innocent', accusations[:5])
    for shop in shops:
        serial = f'END{shop.number}00001'
        if shop.name != OLD and not wait(lambda: not shop.receive(serial).returncode):
            work.refusals.append(f'at the end: {shop.name}: {shop.receive(serial).text}')
    expect(not work.refusals, 'record', work.refusals[:5])
    finish()


main()
