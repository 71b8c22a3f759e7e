"""Reads the lines "round key value" that run.sh saves, and prints the tables of doc/speed.md.

A key has the form system.measurement.unit. The system "pg" is PostgreSQL with a plain table, and
"log" is PostgreSQL with proofs. A row without results is left out.
"""
import collections
import math
import statistics
import sys

# The last part of a key gives the unit in the table, and the divisor that converts to it.
UNITS = {'p50_us': (' ms', 1000), 'p99_us': (' ms', 1000), 'cpu_us': (' ms', 1000),
         'first_ms': (' ms', 1), 'per_s': ('/s', 1), 'bytes': (' B', 1), 'mb': (' MB', 1)}
COMPARED = {
    'show.p50_us': '`trac show`',
    'command.p50_us': '`trac record`',
    'stream.p50_us': 'A stream of 1,000 short records',
    'sheet.p50_us': 'A sheet of 1,000 actions',
    'logs.p50_us': 'A directory of 100 logs of nwipe',
    'sale.p50_us': 'A sale in the application',
    'record.p50_us': 'One durable record',
    'recipient.p50_us': 'One durable record with a recipient',
    'recipient.per_s': 'The same as a rate, with the late commits',
    'clients.per_s': 'Durable records, 64 clients',
    'clients.p99_us': 'The same, 99th percentile',
    'import.per_s': 'Bulk import',
    'counted.per_s': 'The same, until the indicators are ready',
    'replicate.per_s': 'Replication to an empty hub',
    'lookup.p50_us': 'Lookup of 10 events',
    'sums.p50_us': 'Indicators over a million events',
    'new_sums.p50_us': 'The same after a new event',
    'disk.bytes': 'Disk space for an event',
    'unpadded.bytes': 'The same without padding',
    'idle.mb': 'Memory of an idle workshop',
}
# These rows are compared with PostgreSQL's result in the row above.
SAME_IN_POSTGRESQL = {'counted.per_s': 'import.per_s'}
# The title of each row, and the goal for its ratio to a standalone workshop.
NETWORK_COST = {
    'show.cpu_us': (COMPARED['show.p50_us'], '1.5'),
    'command.cpu_us': (COMPARED['command.p50_us'], '1.5'),
    'stream.cpu_us': (COMPARED['stream.p50_us'], '1.3'),
    'sheet.cpu_us': (COMPARED['sheet.p50_us'], '1.3'),
    'batch.cpu_us': ('An API request with 1,000 short records', '1.3'),
    'logs.cpu_us': (COMPARED['logs.p50_us'], '1.5'),
    'labels.cpu_us': ('1,000 labels', '1.5'),
    'sale.cpu_us': (COMPARED['sale.p50_us'], '1.2'),
}
FURTHER = {
    'batch.p50_us': NETWORK_COST['batch.cpu_us'][0],
    'show_many.p50_us': '`trac show -` with 1,000 numbers',
    'workbook.per_s': 'Import of a workbook',
    'busy.p99_us': 'Lookup during a bulk import, 99th percentile',
    'killed.first_ms': 'Start after `kill -9`',
    'table.bytes': 'Disk space for an event: only entries, tree and index',
    'hub_lookup.p50_us': 'Lookup at the hub',
    'hub_idle.p99_us': 'Lookup at the idle hub, 99th percentile',
    'hub_asked.p99_us': 'The same during queries for indicators',
    'indicators.p50_us': 'All indicators, with medians and shares',
    'recount.per_s': 'Recount after an upgrade',
    'hub.mb': 'Memory of a hub, all workshops connected',
}
OTHERS = {'plain': 'PostgreSQL with one index', 'hypercore': 'Hypercore', 'ssb': 'ssb-db2',
          'couchdb': 'CouchDB'}


def rounded(value, digits):
    decimals = digits - 1 - math.floor(math.log10(value))
    return format(round(value, decimals), ',.%df' % max(decimals, 0))


def median_text(key, values):
    if not values:
        return ''
    unit, divisor = UNITS[key.split('.')[1]]
    return rounded(statistics.median(values) / divisor, 3) + unit


def ratio_text(key, ours, theirs, digits=2):
    """Returns our cost divided by theirs, for the medians and as the range of the rounds."""
    if not theirs:
        return ''
    if key.endswith('per_s'):  # The cost of an event is the inverse of a rate.
        ours, theirs = theirs, ours
    ratios = [a / b for a, b in zip(ours, theirs, strict=True)]
    of_medians = statistics.median(ours) / statistics.median(theirs)
    return '%s (%s to %s)' % tuple(rounded(r, digits)
                                   for r in (of_medians, min(ratios), max(ratios)))


def compared_rows(results):
    for key, title in COMPARED.items():
        ours = results[f'tracd.{key}']
        if not ours:
            continue
        row = [title, median_text(key, ours)]
        for system in 'pg', 'log':
            theirs = results[f'{system}.{SAME_IN_POSTGRESQL.get(key, key)}']
            row += [median_text(key, results[f'{system}.{key}']), ratio_text(key, ours, theirs)]
        yield row


def network_rows(results):
    for key, (title, goal) in NETWORK_COST.items():
        member, alone = results[f'tracd.{key}'], results[f'standalone.{key}']
        if member:
            yield (title, median_text(key, member), median_text(key, alone),
                   ratio_text(key, member, alone, 3), goal)


def further_rows(results):
    titles = {('tracd', key): title for key, title in FURTHER.items()}
    titles |= {(system, key): f'{title}: {name}'
               for system, name in OTHERS.items() for key, title in COMPARED.items()}
    for (system, key), title in titles.items():
        if values := results[f'{system}.{key}']:
            yield title, median_text(key, values)


def print_table(titles, rows):
    for cells in titles, ['---'] + ['---:'] * (len(titles) - 1), *rows:
        print('|' + ''.join(' %s |' % cell if cell else ' |' for cell in cells))


def main():
    results = collections.defaultdict(list)
    for line in sys.stdin:
        _, key, value = line.split()
        results[key].append(float(value))
    print_table(['Measurement', 'tracd', 'PostgreSQL', 'Cost ratio', 'PostgreSQL with proofs',
                 'Cost ratio'], compared_rows(results))
    print()
    print_table(['CPU time', 'In the network', 'Standalone', 'Ratio', 'Goal'],
                network_rows(results))
    print()
    print_table(['Further measurement', 'Result'], further_rows(results))


main()
