"""Reads the lines "round key value" that run.sh saves, and prints the table of doc/speed.md."""
import collections
import math
import statistics
import sys

SYSTEMS = {'pg': 'PostgreSQL', 'plain': 'PostgreSQL, one index', 'hypercore': 'Hypercore',
           'ssb': 'ssb-db2'}
# The last part of a key gives the unit in the table, and the divisor that converts to it.
UNITS = {'p50_us': (' ms', 1000), 'p99_us': (' ms', 1000), 'first_ms': (' ms', 1),
         'per_s': ('/s', 1), 'bytes': (' B', 1), 'mb': (' MB', 1)}
# Each row has a title, a key, the system that tracd is compared with, and the goal for the ratio.
ROWS = [
    ('Sale in the app', 'sale.p50_us', None, ''),
    ('One durable record', 'record.p50_us', 'pg', '≤ 1.8'),
    ('One durable record with a recipient', 'recipient.p50_us', 'pg', ''),
    ('Durable records, 64 clients', 'clients.per_s', 'pg', '≥ 3'),
    ('Import', 'import.per_s', 'pg', '≥ 1.2'),
    ('Import', 'import.per_s', 'plain', ''),
    ('Import of a workbook', 'workbook.per_s', None, ''),
    ('Replication to an empty hub', 'replicate.per_s', 'pg', '≥ 1.5'),
    ('Replication to an empty hub', 'replicate.per_s', 'hypercore', ''),
    ('Replication to an empty hub', 'replicate.per_s', 'ssb', ''),
    ('Lookup of 10 events, with proofs', 'lookup.p50_us', 'pg', '≤ 1.5'),
    ('Lookup during an import, 99th percentile', 'busy.p99_us', None, ''),
    ('`trac show`, whole process', 'show.p50_us', None, ''),
    ('Start after `kill -9`', 'killed.first_ms', None, ''),
    ('Disk space for an event', 'disk.bytes', 'pg', ''),
    ('Memory of an idle workshop', 'idle.mb', 'pg', ''),
    ('Memory of a hub, all workshops connected', 'hub.mb', None, ''),
]


def rounded(value, digits):
    decimals = digits - 1 - math.floor(math.log10(value))
    return format(round(value, decimals), ',.%df' % max(decimals, 0))


def median_text(key, values):
    unit, divisor = UNITS[key.split('.')[1]]
    return rounded(statistics.median(values) / divisor, 3) + unit


def comparison(system, key, ours, theirs):
    """Returns the other system's result, and the median and the range of the rounds' ratios."""
    if not theirs:
        return SYSTEMS[system] + ': not measured', ''
    ratios = [a / b for a, b in zip(ours, theirs, strict=True)]
    return (SYSTEMS[system] + ': ' + median_text(key, theirs), '%s (%s to %s)' % tuple(
        rounded(pick(ratios), 2) for pick in (statistics.median, min, max)))


def main():
    results = collections.defaultdict(list)
    for line in sys.stdin:
        _, key, value = line.split()
        results[key].append(float(value))
    print('| Measurement | tracd | Compared with | Ratio (range) | Goal |')
    print('| --- | ---: | --- | --- | --- |')
    for title, key, system, goal in ROWS:
        ours = results['tracd.' + key]
        other = comparison(system, key, ours, results[system + '.' + key]) if system else ('', '')
        cells = title, median_text(key, ours), *other, goal
        print('|' + ''.join(' %s |' % cell if cell else ' |' for cell in cells))


main()
