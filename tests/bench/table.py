"""Reads the lines "round key value" that run.sh saves, and prints two tables in Markdown.

The first table is that of doc/speed.md, and the second has further results for developers. A key
has the form system.measurement.unit. The system "pg" is PostgreSQL. A row without results is left
out.
"""
import collections
import math
import statistics
import sys

# The last part of a key gives the unit in the table, and the divisor that converts to it.
UNITS = {'p50_us': (' ms', 1000), 'p99_us': (' ms', 1000), 'cpu_us': (' ms', 1000),
         'first_ms': (' ms', 1), 'per_s': ('/s', 1), 'bytes': (' B', 1), 'mb': (' MB', 1)}
MANUAL = {
    'show.p50_us': '`trac show`',
    'command.p50_us': '`trac record`',
    'stream.p50_us': 'A stream of 1,000 short records',
    'sheet.p50_us': 'A sheet of 1,000 actions',
    'logs.p50_us': 'A directory of 100 logs of nwipe',
    'sale.p50_us': 'A sale in the application',
    'record.p50_us': 'One durable record',
    'recipient.p50_us': 'One durable record with a recipient',
    'recipient.per_s': 'Durable records with a recipient, one client',
    'clients.per_s': 'Durable records, 64 clients',
    'clients.p99_us': 'Durable records, 64 clients, 99th percentile',
    'import.per_s': 'Bulk import',
    'counted.per_s': 'Bulk import, until the indicators are ready',
    'replicate.per_s': 'Replication to an empty hub',
    'lookup.p50_us': 'Lookup of 10 events',
    'sums.p50_us': 'Indicators over a million events',
    'new_sums.p50_us': 'Indicators after a new event',
    'recount.per_s': 'Recount after an upgrade',
    'killed.first_ms': 'Start after `kill -9`',
    'disk.bytes': 'Disk space for a padded event',
    'unpadded.bytes': 'Disk space for an event without padding',
    'idle.mb': 'Memory of an idle workshop',
    'hub.mb': 'Memory of a hub, all workshops connected',
}
FURTHER = {
    'batch.p50_us': 'An API request with 1,000 short records',
    'show_many.p50_us': '`trac show -` with 1,000 numbers',
    'workbook.per_s': 'Import of a workbook',
    'busy.p99_us': 'Lookup during a bulk import, 99th percentile',
    'table.bytes': 'Disk space for an event: only entries, tree and index',
    'hub_lookup.p50_us': 'Lookup at the hub',
    'hub_idle.p99_us': 'Lookup at the idle hub, 99th percentile',
    'hub_asked.p99_us': 'Lookup during queries for indicators, 99th percentile',
    'indicators.p50_us': 'All indicators, with medians and shares',
    'show.cpu_us': 'CPU time of `trac show`',
    'command.cpu_us': 'CPU time of `trac record`',
    'stream.cpu_us': 'CPU time of the stream',
    'sheet.cpu_us': 'CPU time of the sheet',
    'batch.cpu_us': 'CPU time of the API request',
    'logs.cpu_us': 'CPU time of the logs of nwipe',
    'labels.cpu_us': 'CPU time of 1,000 labels',
    'sale.cpu_us': 'CPU time of the sale',
}
# These rows are compared with PostgreSQL's result in the row above.
SAME_IN_POSTGRESQL = {'counted.per_s': 'import.per_s'}
OTHERS = {'log': 'with proofs', 'plain': 'with one index', 'hypercore': 'Hypercore',
          'ssb': 'ssb-db2', 'couchdb': 'CouchDB'}


def rounded(value, digits):
    decimals = digits - 1 - math.floor(math.log10(value))
    return format(round(value, decimals), ',.%df' % max(decimals, 0))


def median_text(key, values):
    if not values:
        return ''
    unit, divisor = UNITS[key.split('.')[1]]
    return rounded(statistics.median(values) / divisor, 3) + unit


def ratio_text(key, ours, theirs):
    """Returns our cost divided by theirs, for the medians and as the range of the rounds."""
    if not theirs:
        return ''
    if key.endswith('per_s'):  # The cost of an event is the inverse of a rate.
        ours, theirs = theirs, ours
    ratios = [a / b for a, b in zip(ours, theirs, strict=True)]
    of_medians = statistics.median(ours) / statistics.median(theirs)
    return '%s (%s to %s)' % tuple(rounded(r, 2) for r in (of_medians, min(ratios), max(ratios)))


def print_row(*cells):
    print('|' + ''.join(' %s |' % cell if cell else ' |' for cell in cells))


def print_table(results, titles, others):
    print_row('Measurement', 'tracd', 'PostgreSQL', 'Cost ratio', 'Others')
    print_row('---', '---:', '---:', '---:', '---')
    for key, title in titles.items():
        ours = results[f'tracd.{key}']
        if not ours:
            continue
        theirs = results[f'pg.{SAME_IN_POSTGRESQL.get(key, key)}']
        rest = [f'{name}: {median_text(key, values)}' for system, name in others.items()
                if (values := results[f'{system}.{key}'])]
        print_row(title, median_text(key, ours), median_text(key, results[f'pg.{key}']),
                  ratio_text(key, ours, theirs), '; '.join(rest))


def main():
    results = collections.defaultdict(list)
    for line in sys.stdin:
        _, key, value = line.split()
        results[key].append(float(value))
    print_table(results, MANUAL, OTHERS)
    print()
    print_table(results, FURTHER, OTHERS | {'standalone': 'standalone workshop'})


main()
