"""The network of nemesis.py, and the tally of its laws."""
import collections
import sys
import time

from lab import network

SEED, SECONDS, HUBS = map(int, sys.argv[1:])

everyone = network(HUBS, 'lac', 'pont', 'mont', 'val', lines=['mont'])
servers, shops = everyone[:-4], everyone[-4:]
lac, pont, mont, _ = shops
authority = servers[0]
pont.add_peer(lac)
for member in everyone:
    member.back_up()
paused = set()
reserved = set()  # the nodes of the running story, which random faults and work leave alone
cases = collections.Counter()  # by law
violations = collections.defaultdict(list)  # by law
start = time.monotonic()


def now():
    return time.monotonic() - start


def awake(nodes):
    return [node for node in nodes if node.daemon and node not in paused]


def examine(law, holds, seen=''):
    """Counts one case of a law."""
    cases[law] += 1
    if not holds:
        violations[law].append(f'{now():.0f} s: {seen}')
