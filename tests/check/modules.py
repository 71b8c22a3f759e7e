#!/usr/bin/env python3
"""Checks the structure of trac on the symbols of its object files.

- A directory refers only to directories below it in doc/HACKING.md.
- Nothing below cli/terminal uses the terminal or the command line.
- Only batch.c of the module `recording` can build the request that appends events.

usage: modules.py BUILD
"""
import glob
import os
import re
import subprocess
import sys

TERMINAL = {'stdout', 'stderr', 'isatty', 'getopt_long', 'printf', '__printf_chk', 'puts'}
SENDER = 'cli/core/recording/batch.c'
# The server of the application calls its pages, and runs commands for them.
CALLS_UP = {'cli/web'}


def read_symbols(build):
    """Returns the file that defines each symbol, and each use as a file and a symbol."""
    sources = {f'{build}/obj/{path[:-1]}o': path
               for path in glob.glob('cli/**/*.c', recursive=True)}
    owner, uses = {}, []
    listing = subprocess.check_output(['nm', '-A', *filter(os.path.exists, sources)], text=True)
    for line in listing.splitlines():
        source, (letter, symbol) = sources[line.split(':')[0]], line.split()[-2:]
        if letter == 'U':
            uses.append((source, symbol))
        elif letter in 'TDRB' and not source.startswith('cli/main'):
            owner[symbol] = source
    return owner, uses


def find_errors(owner, uses):
    with open('doc/HACKING.md', encoding='utf-8') as page:
        order = re.findall(r'^(cli[a-z/]*)/ ', page.read(), re.M)
    for source, symbol in uses:
        directory = os.path.dirname(source)
        rank = order.index(directory)
        if (order.index(os.path.dirname(owner.get(symbol, source))) < rank
                and directory not in CALLS_UP):
            yield f'{source}: {symbol} belongs to a higher directory'
        if symbol in TERMINAL and rank > order.index('cli/terminal'):
            yield f'{source}: a module must not use {symbol}; tell the observer instead'
    senders = {source for source, symbol in uses if symbol.startswith('trac__append_request__')}
    if senders != {SENDER} or (SENDER, 'batch_admit') not in uses:
        yield f'only {SENDER} may send events, after batch_admit(); found {sorted(senders)}'


if __name__ == '__main__':
    sys.exit('\n'.join(find_errors(*read_symbols(sys.argv[1]))) or 0)
