"""Reads the lines "round key value" that run.sh saves, and prints the table of doc/speed.md."""
import collections
import math
import statistics
import sys

# PostgreSQL and CouchDB have columns of their own.
OTHERS = {'plain': 'PostgreSQL with one index', 'hypercore': 'Hypercore', 'ssb': 'ssb-db2'}
# The last part of a key gives the unit in the table, and the divisor that converts to it.
UNITS = {'p50_us': (' ms', 1000), 'p99_us': (' ms', 1000), 'first_ms': (' ms', 1),
         'per_s': ('/s', 1), 'bytes': (' B', 1), 'mb': (' MB', 1)}
# A row compares the results with its key, unless it has a second one, for PostgreSQL. The system
# "log" is PostgreSQL doing tracd's job.
ROWS = {
    'sale.p50_us': 'Sale in the app',
    'record.p50_us': 'One durable record',
    'recipient.p50_us': 'One durable record with a recipient',
    'recipient.per_s': 'The same as a rate, with the late commits',
    'clients.per_s': 'Durable records, 64 clients',
    'clients.p99_us': 'The same, 99th percentile',
    'import.per_s': 'Import',
    'import.per_s log.import.per_s': "The same, with PostgreSQL doing tracd's job",
    'counted.per_s pg.import.per_s': 'Import until the indicators are ready',
    'counted.per_s log.import.per_s': "The same, with PostgreSQL doing tracd's job",
    'workbook.per_s': 'Import of a workbook',
    'replicate.per_s': 'Replication to an empty hub',
    'lookup.p50_us': 'Lookup of 10 events, with proofs',
    'lookup.p50_us log.lookup.p50_us': "The same, with PostgreSQL doing tracd's job",
    'hub_lookup.p50_us': 'Lookup at a hub with 397 logs',
    'hub_idle.p99_us': 'Lookup at an idle hub, 99th percentile',
    'hub_asked.p99_us': 'The same during questions on indicators',
    'busy.p99_us': 'Lookup during an import, 99th percentile',
    'show.p50_us': '`trac show`, whole process',
    'show_many.p50_us': '`trac show -` with 1,000 numbers',
    'sums.p50_us': 'Indicators that count devices, from monthly summaries',
    'new_sums.p50_us': 'The same with a new event on both sides',
    'indicators.p50_us': 'All indicators, with medians and shares',
    'recount.per_s': 'Recount after an upgrade',
    'killed.first_ms': 'Start after `kill -9`',
    'disk.bytes': 'Disk space for an event',
    'disk.bytes log.disk.bytes': "The same, with PostgreSQL doing tracd's job",
    'table.bytes pg.disk.bytes': 'Disk space for entries, tree and index',
    'table.bytes log.disk.bytes': "The same, with PostgreSQL doing tracd's job",
    'unpadded.bytes': 'Disk space for an unpadded event',
    'unpadded.bytes log.unpadded.bytes': "The same, with PostgreSQL doing tracd's job",
    'idle.mb': 'Memory of an idle workshop',
    'hub.mb': 'Memory of a hub, all workshops connected',
}


def rounded(value, digits):
    decimals = digits - 1 - math.floor(math.log10(value))
    return format(round(value, decimals), ',.%df' % max(decimals, 0))


def median_text(key, values):
    if not values:
        return ''
    unit, divisor = UNITS[key.split('.')[1]]
    return rounded(statistics.median(values) / divisor, 3) + unit


def ratio_text(key, ours, theirs):
    """Returns tracd's cost divided by PostgreSQL's, for the medians and as the rounds' range."""
    if key.endswith('per_s'):  # The cost of an event is the inverse of a rate.
        ours, theirs = theirs, ours
    ratios = [a / b for a, b in zip(ours, theirs, strict=True)]
    of_medians = statistics.median(ours) / statistics.median(theirs)
    return '%s (%s to %s)' % tuple(rounded(r, 2) for r in (of_medians, min(ratios), max(ratios)))


def main():
    results = collections.defaultdict(list)
    for line in sys.stdin:
        _, key, value = line.split()
        results[key].append(float(value))
    print('| Measurement | tracd | PostgreSQL | Cost ratio (range) | CouchDB | Others |')
    print('| --- | ---: | ---: | --- | ---: | --- |')
    for row, title in ROWS.items():
        key, _, pg_key = row.partition(' ')
        ours, pg = results[f'tracd.{key}'], results[pg_key or f'pg.{key}']
        couchdb = results[f'couchdb.{row}']
        others = '; '.join(f'{name}: {median_text(key, results[system + "." + row])}'
                           for system, name in OTHERS.items() if results[f'{system}.{row}'])
        cells = (title, median_text(key, ours), median_text(key, pg),
                 pg and ratio_text(key, ours, pg), median_text(key, couchdb), others)
        print('|' + ''.join(' %s |' % cell if cell else ' |' for cell in cells))


main()
