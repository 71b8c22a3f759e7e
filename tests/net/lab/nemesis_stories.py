"""The faults of nemesis.py that take several steps.

A story is a generator, which yields whenever it waits. Work and random faults then continue at the
nodes that it has not reserved.
"""
import random
import signal
import sys

from lab import Node
from nemesis_world import (SEED, authority, everyone, examine, lac, mont, now, pont, reserved,
                           servers, shops)

PUBLISHED_S = 60  # A silent connection is closed well within this time.


def within(seconds, condition):
    end = now() + seconds
    while not condition():
        if now() > end:
            return False
        yield
    return True


def until(condition, what):
    if not (yield from within(150, condition)):
        sys.exit(f'FAILED: not within 150 s: {what}')


def pause(seconds):
    yield from within(seconds, lambda: False)


def move_authority():
    """Tries a statement that changes nothing."""
    return authority.run('member', 'move', 'server', f'{authority.ip}:7500')


class Stories:
    def __init__(self, faults, work):
        self.faults, self.work = faults, work
        self.forked = set()  # the logs that a story has forked

    def run(self):
        stories = [self.cut_off_peers, self.restore_authority, self.fork]
        random.Random(f'stories {SEED}').shuffle(stories)
        for story in stories:
            yield from pause(10)
            print(f'{now():4.0f} s: {story.__name__}')
            yield from story()
            reserved.clear()

    def reserve(self, *nodes):
        """Ends all random faults, and waits until these nodes have recovered."""
        self.faults.end_all()
        reserved.update(nodes)
        yield from until(lambda: all(not s['quarantine'] and not s['unpublished'] and s['links']
                                     for s in (node.json('status') for node in nodes)),
                         'the nodes of a story recover')

    def receive(self, shop):
        serial = self.work.next_serial()
        yield from until(lambda: self.work.record(shop, serial, 'receive'), f'{shop.name} records')
        return serial

    def cut_off_peers(self):
        """Two peers lose all servers. One is then restored, and only the other has its events."""
        yield from self.reserve(lac, pont, mont, *servers)
        reconnect = self.faults.isolate(lac, pont)
        elsewhere = yield from self.receive(mont)
        yield from until(lambda: self.work.is_published(elsewhere), 'the servers have an event')
        lookup_at = now() + PUBLISHED_S + 1
        for sender, receiver in (lac, pont), (pont, lac):
            sender.restart()
            serial = yield from self.receive(sender)
            has_arrived = yield from within(60, lambda r=receiver, s=serial: r.events(s))
            examine('progress', has_arrived, f'{receiver.name} lacks {serial} of its peer')
        yield from pause(lookup_at - now())
        self.work.look_up(pont, elsewhere)
        if not self.faults.is_saved(lac, pont):
            reconnect()
            return
        pont.stop(signal.SIGKILL)
        lac.restore()
        reconnect()
        yield from self.receive(lac)
        yield from pause(15)
        pont.start()

    def restore_authority(self):
        """The authority forgets an admission, and meets only mont, which has missed it. The new
        member later retires."""
        yield from self.reserve(mont, *servers)
        yield from self.state(move_authority)
        if SEED % 3:
            authority.back_up()
        mont.stop()
        neuf = Node('neuf')
        invitation = authority.trac('invite', 'neuf', '--quiet', '--commune', '31555')
        yield from self.state(lambda: neuf.run('join', '--yes', invitation))
        neuf.start()
        reserved.add(neuf)
        everyone.append(neuf)
        shops.append(neuf)
        stock = yield from self.receive(neuf)
        yield from until(lambda: all(server.events(stock) for server in servers), 'neuf publishes')
        size = authority.status('members_size')

        reconnect = self.faults.isolate(authority, mont)
        mont.start()
        authority.restore()
        # The quarantine lasts if the authority has entries that only the hubs can return.
        yield from within(20, lambda: not authority.status('quarantine'))
        examine('innocent', move_authority().returncode, 'an outdated member log is extended')
        reconnect()
        is_back = yield from within(120, lambda: authority.status('members_size') >= size)
        examine('progress', is_back, 'the authority does not get its member log back')
        yield from self.retire(neuf, stock)

    def state(self, command):
        """Repeats a change of members. An authority that was restored may await absent members."""
        def is_done():
            if authority.json('recover')['unconfirmed']:
                self.faults.end_all()
            return command().returncode == 0

        yield from until(is_done, 'the authority changes its members')

    def retire(self, shop, stock):
        given = yield from self.receive(shop)
        self.work.record(shop, given, 'wipe')
        self.work.record(shop, given, 'give')
        yield from self.state(lambda: authority.run('member', 'revoke', shop.name, '--reason',
                                                    'retired'))
        shop.stop()
        everyone.remove(shop)
        shops.remove(shop)
        self.work.leave_stock(shop, mont)
        yield from until(lambda: mont.status('members_size') == authority.status('members_size')
                         and self.work.record(mont, stock, 'arrive'), 'mont takes over the stock')

    def fork(self):
        """A disk image of lac is restored while only its peer has the last event."""
        yield from self.reserve(lac, pont, *servers)
        lac.stop()
        lac.save_image()
        reconnect = self.faults.isolate(lac, pont)
        pont.restart()  # Its old connections would deliver the checkpoint later.
        lost = self.work.next_serial()
        lac.start().receive(lost)
        if not (yield from within(60, lambda: pont.events(lost))):
            reconnect()
            self.work.adopt(lac, lost)
            return
        lac.stop()
        pont.stop()
        lac.load_image()
        reconnect()
        lac.start()
        kept = yield from self.receive(lac)
        yield from until(lambda: authority.events(kept), 'the restored image publishes')
        pont.start()
        yield from until(lambda: lac.json('recover')['forked'], 'the fork is found')
        self.forked.add('lab.example/lac')
        yield from self.repair()

    def repair(self):
        """Follows doc/troubleshooting.md."""
        def discarded():
            return [e['device'] for fork in authority.json('evidence')['forks']
                    for e in fork['discarded_events']]

        lac.trac('recover', '--new-epoch', '--reason', 'fork', '-o', 'epoch.request', '--yes')
        yield from self.state(lambda: authority.run('member', 'epoch', 'epoch.request'))
        yield from until(lambda: lac.status('epoch') == 2 and not lac.status('quarantine'),
                         'the new epoch begins')
        examine('repair', (yield from within(90, discarded)), 'no event to record again is listed')
        for serial in discarded():
            self.work.discarded.add(serial)
            yield from until(lambda s=serial: self.work.record(lac, s, 'receive'), 'lac records')
