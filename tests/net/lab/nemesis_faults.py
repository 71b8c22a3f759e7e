"""The random faults of nemesis.py."""
import os
import random
import signal

from lab import DAY, SLOW, firewall, unplugged
from nemesis_world import (SEED, authority, awake, everyone, lac, mont, now, paused, pont, reserved,
                           servers, shops)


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
        self.excused = set()  # the workshops that may have a reason to doubt their clock
        self.last_event = {}  # by workshop: the serial number and the id

    def tick(self):
        for repair in [r for r in self.repairs if r[0] < now()]:
            self.repairs.remove(repair)
            repair[1]()
        if now() < self.next_at:
            return
        kind, node = self.dice.choice(self.KINDS), self.dice.choice(everyone)
        length = self.dice.choice([2, 5, 10, 20, 40, 100])
        self.next_at = now() + self.dice.uniform(3, 12)
        is_wide = kind in ('split', 'loss', 'slow', 'peer_only')
        if awake([node]) and node not in reserved and not (reserved and is_wide):
            print(f'{now():4.0f} s: {kind} ({node.name}), for {length} s')
            self.repairs.append((now() + length, getattr(self, kind)(node)))

    def end_all(self):
        while self.repairs:
            self.repairs.pop(0)[1]()

    def drop(self, rules):
        key = object()

        def remove():
            del self.rules[key]
            firewall(*self.rules.values())

        self.rules[key] = rules
        firewall(*self.rules.values())
        return remove

    def with_others(self, node):
        return [node, *self.dice.sample([other for other in everyone if other is not node], 2)]

    def isolate(self, *group):
        return self.drop(f'iifname {ports(group)} oifname != {ports(group)} drop\n'
                         f'iifname != {ports(group)} oifname {ports(group)} drop')

    def split(self, node):
        return self.isolate(*self.with_others(node))

    def unplug(self, node):
        return self.drop(unplugged(node))

    def one_way(self, node):
        return self.drop(f'oifname {node.port} drop')

    def loss(self, node):
        return self.drop(f'iifname {ports(self.with_others(node))} numgen random mod 100 < 20 drop')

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

    def is_saved(self, node, holder):
        """Returns True if the holder shows the node's last event."""
        if not awake([holder]) or node.status('quarantine'):
            return False
        serial, event = self.last_event.get(node, (None, None))
        return not serial or event in [e['id'] for e in holder.events(serial)]

    def restore(self, node):
        """Replaces the disk with the backup, unless that would lose an acknowledged event."""
        holders = [authority, *{lac: [pont], pont: [lac]}.get(node, [])]
        if node is not authority and not any(self.is_saved(node, holder) for holder in holders):
            return self.kill(node)
        node.restore()
        return lambda: None

    def clock(self, node):
        def correct():
            node.clock(0)
            self.wrong_clock.discard(node)

        node.clock(self.dice.choice([-6000 * DAY, -DAY, -3600, 1200, 3600, DAY, 365 * DAY]))
        self.wrong_clock.add(node)
        self.excused |= set(shops) if len(self.wrong_clock & set(servers)) > 1 else {node}
        return correct


def ports(group):
    """Returns the nft set of the router's ports to these nodes."""
    return '{%s}' % ','.join(node.port for node in group)
