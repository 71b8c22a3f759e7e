"""Workshops work while faults strike the network. Then everything is repaired.

usage: nemesis.py SEED SECONDS HUBS

Random faults (nemesis_faults.py) strike for SECONDS. Then the stories (nemesis_stories.py) admit
and retire a workshop, restore the authority, cut off two peers, and fork a log.

The workshops lac and pont are peers, and mont has a line that can become slow. The seed fixes
the choices, not the timing.

The laws, each of which must have examined at least one case:
  lookup     A lookup that lacks an event that was published a minute earlier says that it may be
             incomplete. An event is published once so many servers show it that any two include
             one of them. An event that only a cut-off server has is as invisible as an unsent one.
  record     A workshop whose clock is right can record, unless two servers have wrong clocks.
             A restored workshop may have to confirm an event, because it lacks earlier ones.
             After the repair, every workshop can record without any command.
  progress   Connected peers exchange events while no server is in reach, and a restored authority
             gets its member log back.
  converge   After the repair, every node of full scope holds all logs, and none is in quarantine.
  durable    Every node shows each acknowledged event, as exactly one entry of a log.
  agree      All nodes give each device the same state, and all servers have the same indicators
             and alarms.
  innocent   Only a story forks a log, nobody is accused, no daemon ends by itself, and no database
             is damaged.
  repair     After the documented repair, every certificate verifies, every server counts the
             devices that were really collected and given, and no node reports a problem.
"""
import collections
import json
import random
import time
from functools import partial

from lab import expect, finish, wait
from nemesis_faults import Faults
from nemesis_stories import PUBLISHED_S, Stories
from nemesis_world import (HUBS, SECONDS, SEED, authority, awake, cases, everyone, examine,
                           now, reserved, servers, shops, violations)

LAWS = 'lookup', 'record', 'progress', 'converge', 'durable', 'agree', 'innocent', 'repair'
ACCUSATIONS = 'omitted', 'dishonest', 'failed verification', 'did not send'
ALWAYS = '--from', '2000-01', '--to', '2099-12'


class Workload:
    """Moves devices through the workshops, and looks them up."""

    def __init__(self, faults):
        self.faults = faults
        self.dice = random.Random(SEED)
        self.serials = 0
        self.place = {}  # by serial number: the workshop, and the device's last step
        self.acknowledged = collections.defaultdict(set)  # by serial number: event ids
        self.shown_by = collections.defaultdict(set)  # by event id: servers
        self.published_at = {}  # by event id
        self.misdated, self.inherited, self.discarded = set(), set(), set()  # serial numbers

    def tick(self):
        for shop in awake({self.dice.choice(shops)} - reserved):
            self.work(shop)
        if not self.place:
            return
        serial = self.dice.choice(list(self.place))
        askers = self.dice.sample(servers, min(2, len(servers)))
        if self.dice.random() < 0.4:
            askers.append(self.dice.choice(shops))
        for node in awake(askers):
            self.look_up(node, serial)

    def next_serial(self):
        self.serials += 1
        return f'5CG{self.serials * 7919:07}'

    def work(self, shop):
        here = [serial for serial, (at, _) in self.place.items() if at is shop]
        if not here or self.dice.random() > 0.85:
            self.record(shop, self.next_serial(), 'receive')
            return
        serial = self.dice.choice(here)
        step = self.dice.choice(['wipe', 'wipe', 'send', 'send', 'send', 'give'])
        self.record(shop, serial, 'arrive' if self.place[serial][1] == 'send' else step)

    def record(self, shop, serial, step):
        """Returns True if the step was acknowledged."""
        other = self.dice.choice([one for one in shops[:4] if one is not shop])
        result = self.dice.choice(['success'] * 3 + ['failure'])
        command = {
            'receive': partial(shop.receive, serial),
            'arrive': partial(shop.run, 'record', 'received', serial, 'maker=HP', 'origin=network'),
            'wipe': partial(shop.wipe, serial, result, '--confirm=repeated'),
            'send': partial(shop.send, serial, other),
            'give': partial(shop.give, serial),
        }[step]
        done = command('--json')
        if done.returncode and done.stdout and shop.was_restored:
            done = command('--json', *(f'--confirm={warning["code"]}'
                                       for warning in json.loads(done.stdout)['warnings']
                                       if warning['contradicts']))
        if shop not in self.faults.excused:
            examine('record', not done.returncode, f'{shop.name}: {done.text}')
        if done.returncode:
            return False
        event, = json.loads(done.stdout)['events']
        self.acknowledged[serial].add(event['id'])
        self.faults.last_event[shop] = serial, event['id']
        if shop in self.faults.wrong_clock:
            self.misdated.add(serial)
        elif not self.faults.wrong_clock:
            self.faults.excused.discard(shop)
        self.place[serial] = {'send': other, 'give': None}.get(step, shop), step
        return True

    def adopt(self, shop, serial):
        """Adds a device that a story has recorded by itself."""
        self.acknowledged[serial] = {event['id'] for event in shop.events(serial)}
        self.place[serial] = shop, 'receive'

    def leave_stock(self, closed, heir):
        for serial in [serial for serial, (at, _) in self.place.items() if at is closed]:
            self.place[serial] = heir, 'send'
            self.inherited.add(serial)

    def is_published(self, serial):
        for server in awake(servers):
            self.look_up(server, serial)
        return self.acknowledged[serial] <= set(self.published_at)

    def look_up(self, node, serial):
        asked_at, reply = now(), node.json('show', serial)
        if 'complete' not in reply:
            return
        ids = {event['id'] for device in reply['devices'] for event in device['events']}
        for one in ids if node in servers else ():
            self.shown_by[one].add(node)
            if len(self.shown_by[one]) >= len(servers) - 1:
                self.published_at.setdefault(one, now())
        cases['complete lookups'] += reply['complete']
        if any(self.published_at.get(one, asked_at) < asked_at - PUBLISHED_S
               for one in self.acknowledged[serial] - ids):
            examine('lookup', not reply['complete'], f'{node.name}, {serial}, {reply["hubs"]}')


def check_convergence():
    def has_converged():
        states = [node.json('status') for node in everyone]
        held = [{m['name']: m['held'] for m in node.json('members')['members']}
                for node, s in zip(everyone, states) if s['scope'] == 'all']
        return all(not s['quarantine'] and not s['unpublished'] and not s['missing']
                   and s['links'] > min(HUBS, 2) and s['members_size'] == states[0]['members_size']
                   and all(logs.get(s['member']) == s['own_size'] for logs in held)
                   for s in states)

    examine('converge', wait(has_converged, 150), ''.join(n.run('status').text for n in everyone))


def check_devices(work):
    for serial, ids in work.acknowledged.items():
        answers = [node.json('show', serial).get('devices', []) for node in everyone]
        for node, devices in zip(everyone, answers):
            # A failed wipe is shown in both versions of a disputed device.
            entries = {e['reference']: e['id'] for d in devices for e in d['events']
                       if e['counted'] or serial not in work.discarded}
            examine('durable', sorted(entries.values()) == sorted(ids), f'{node.name}, {serial}')
        # Of two versions of a disputed device, a workshop lists its own first.
        states = {node.name: str(sorted(f'{d["state"]} {d["data"]} {d["holder"]}' for d in devices))
                  for node, devices in zip(everyone, answers)}
        examine('agree', len(set(states.values())) == 1, f'{serial}: {states}')


def check_servers():
    def find_differences(server):
        own, expected = (
            collections.Counter(map(str, one.json('alarms')['alarms']
                                    + one.json('indicators', '--all')['figures']))
            for one in (server, authority))
        return list((own - expected) + (expected - own))

    for server in servers[1:]:
        examine('agree', wait(lambda s=server: not find_differences(s)),
                f'{server.name}: {find_differences(server)}')


def check_innocence(forked):
    for node in everyone:
        words = ('bug:', *ACCUSATIONS)
        lines = [line for line in node.log().splitlines() if any(word in line for word in words)]
        forks = {fork['log'] for fork in node.status('forks') or []}
        examine('innocent', not lines and forks <= forked, f'{node.name}: {forks} {lines[:3]}')
        examine('innocent', node.daemon.poll() is None, f'{node.name} has ended')
        examine('innocent', not node.run('store', 'check').returncode, f'{node.name} is damaged')


def check_repair(work):
    given = sum(step == 'give' for _, step in work.place.values())
    for server in servers:
        for name, truth in ('I01', len(work.place)), ('I03t', given):
            # A wrong date can split a device's history, or hide one of its steps.
            def is_true(server=server, name=name, truth=truth):
                counted = server.figure(name, *ALWAYS).get('numerator', -1)
                return counted >= 0 and abs(counted - truth) <= len(work.misdated)

            examine('repair', wait(is_true, 60),
                    f'{server.name}: {name} is not {truth}: {server.figure(name, *ALWAYS)}')
    for node in everyone:
        done = node.certify()
        checked = node.run('verify', done.pdf) if done.pdf else done
        examine('repair', not checked.returncode, f'certificate of {node.name}: {checked.text}')
        node.run('reload')  # This acknowledges the alerts about past incidents.
        examine('repair', wait(lambda n=node: not find_problems(n), 90),
                f'{node.name}: {find_problems(node)}')


def find_problems(node):
    """The workload gives devices away without a wipe, so alarms about devices are expected."""
    return [line for line in node.problems() if line.split()[1] not in ('devices', 'alarms')]


def main():
    faults = Faults()
    work = Workload(faults)
    stories = Stories(faults, work)
    steps = stories.run()
    while now() < SECONDS or next(steps, 'ended') is None:
        faults.tick()
        work.tick()
        time.sleep(0.15)
    faults.end_all()
    check_convergence()
    check_devices(work)
    check_servers()
    check_innocence(stories.forked)
    check_repair(work)
    for shop in shops:
        serial = f'END{shop.number}00001'
        examine('record', wait(lambda s=shop, n=serial: not s.receive(n).returncode), shop.name)
    expect(cases['complete lookups'], 'some lookups were complete')
    for law in LAWS:
        expect(cases[law] and not violations[law], f'{law} ({cases[law]} cases)',
               '\n    '.join(violations[law][:5]))
    finish()


main()
