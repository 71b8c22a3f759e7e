#!/usr/bin/env python3
"""Checks the modules that doc/source.md lists, on their includes and on their symbols.

- A directory refers only to directories below it in that list.
- Of a module, others include only NAME/NAME.h, and use only the symbols that it declares. Libraries
  and the front ends of cli/ may have several headers.
- Nothing in cli/ uses a subsystem of tracd, and no page or route uses a part of a command.
- Of cli/, only the front ends use the terminal or the command line.
- Nothing outside cli/workshop includes one of its headers.
- Only append_request.c of the module `recording` can build the request that appends events.
- Only the module `parties` reads donors and recipients, except for the history and for corrections.

usage: modules.py BUILD    (in the root of the source tree)
"""
import functools
import glob
import re
import subprocess
import sys
from os.path import basename, dirname, exists

TERMINAL = {'stdout', 'stderr', 'isatty', 'getopt_long', 'printf', '__printf_chk', 'puts'}
LIBC_WRAPPERS = {'pthread_sigmask', 'malloc', 'calloc', 'realloc'}
SENDER, QUEUE = 'cli/core/recording/append_request.c', 'cli/core/recording/batch.c'
PAGES = ('cli/workshop/app/', 'cli/workshop/web/', 'cli/workshop/api/')
COMMANDS = {'cli/commands', 'cli/node', 'cli/workshop/commands'}
WORKSHOP_FRONT_ENDS = {'cli/workshop', *(f'cli/workshop/{name}' for name in (
    'app', 'web', 'api', 'admin', 'commands', 'render'))}
# These files show the history, repeat the last action, or undo and edit one.
HISTORY = ('cli/core/activity/', 'cli/core/corrections/', 'cli/core/actions/describe.c',
           'cli/core/actions/source.c', 'cli/workshop/app/page_history.c',
           'cli/workshop/app/device_next.c', 'cli/scan/scan.c')
READERS = [
    # Version 1.3.0 kept some donors only in actions. An erasure asks which workers are left.
    (r'activity_(find.*|person)', ('cli/core/parties/unnamed.c', 'cli/workshop/web/erasure.c')),
    (r'actions_select', ()),
    # A lookup completes the hand-overs of this workshop, for the module to read. The comparison of
    # two events only asks whether there is a name to leave out.
    (r'client_(recipients|hand_overs)|recipient_name',
     ('cli/core/parties/', 'cli/core/provenance/query.c', 'cli/core/recording/repetition.c',
      'cli/core/recording/replacement.c', 'cli/core/recording/requests.c',
      'cli/core/recording/borrower.c')),
]


@functools.cache
def read(path):
    with open(path, encoding='utf-8') as file:
        return file.read()


PURPOSE = dict(re.findall(r'^((?:cli|daemon|store|proto)[a-z_/]*)/ +(.*)', read('doc/source.md'),
                          re.M))
RANK = {directory: i for i, directory in enumerate(PURPOSE)}
FILES = sorted(path for top in ('cli', 'daemon', 'store', 'proto')
               for path in glob.glob(f'{top}/**/*.[ch]', recursive=True))


def is_front_end(directory):
    return 'cli' in (directory, dirname(directory)) or directory in WORKSHOP_FRONT_ENDS


def public_header(directory):
    """Returns the only header that others may include, or None if there is no such limit."""
    if PURPOSE[directory].startswith('a library') or is_front_end(directory):
        return None
    return f'{directory}/{basename(directory)}.h'


def read_symbols(build):
    """Returns the directories that define each symbol, and each use as a file and a symbol."""
    sources = {f'{build}/obj/{path[:-1]}o': path for path in FILES if path.endswith('.c')}
    owners, uses = {}, []
    for line in subprocess.check_output(['nm', '-A', *sources], text=True).splitlines():
        source, (letter, symbol) = sources[line.split(':')[0]], line.split()[-2:]
        if letter == 'U':
            uses.append((source, symbol))
        elif letter in 'TDRB' and symbol not in LIBC_WRAPPERS:
            owners.setdefault(symbol, set()).add(dirname(source))
    return owners, uses


def check_includes():
    for path in FILES:
        for header in filter(exists, re.findall(r'^#include "(.*)"', read(path), re.M)):
            other = dirname(header)
            if RANK[other] < RANK[dirname(path)]:
                yield f'{path}: {header} belongs to a higher directory'
            elif header.startswith('cli/workshop/') and not path.startswith('cli/workshop/'):
                yield f'{path}: the core must build without {header}'
            elif other != dirname(path) and public_header(other) not in (None, header):
                yield f'{path}: of another module, include only {public_header(other)}'


@functools.cache
def read_interface(header):
    """Returns the text of a header, and of the headers of its directory that it includes."""
    parts = re.findall(rf'#include "({dirname(header)}/.*)"', read(header))
    return ''.join(map(read, [header, *parts]))


def check_use(source, symbol, other):
    header = public_header(other)
    if RANK[other] < RANK[dirname(source)]:
        yield f'{source}: {symbol} belongs to a higher directory'
    elif header and source.startswith('cli/') and other.startswith('daemon'):
        yield f'{source}: trac must not depend on the main process, which has {symbol}'
    elif header and not re.search(rf'\b{symbol}\b', read_interface(header)):
        yield f'{source}: {symbol} is private, since {header} does not declare it'


def find_owner(source, directories):
    """Two programs may define the same symbol. The nearest definition below the user counts."""
    return min(directories, key=lambda other: (RANK[other] - RANK[dirname(source)]) % len(RANK))


def check_symbols(owners, uses):
    commands = {name for path in FILES
                for name in re.findall(r'^const struct verb (\w+) =', read(path), re.M)}
    commands |= {name for name, places in owners.items() if places <= COMMANDS}
    # cli/main.c replaces the few functions of the application that the core calls.
    replaced = {name for name, places in owners.items() if 'cli' in places and places & COMMANDS}
    for source, symbol in uses:
        if symbol in owners and dirname(source) not in owners[symbol] and symbol not in replaced:
            yield from check_use(source, symbol, find_owner(source, owners[symbol]))
        if symbol in TERMINAL and source.startswith('cli/') and not is_front_end(dirname(source)):
            yield f'{source}: a module must not use {symbol}; tell the observer instead'
        if symbol in commands and source.startswith(PAGES):
            yield f'{source}: call a module instead of {symbol}, which belongs to a command'
        if source.startswith('cli/') and any(
                re.fullmatch(pattern, symbol) and not source.startswith(HISTORY + readers)
                for pattern, readers in READERS):
            yield f'{source}: get donors and recipients from cli/core/parties, not with {symbol}'
    senders = {source for source, symbol in uses
               if source.startswith('cli/') and symbol.startswith('trac__append_request__')}
    senders |= {source for source, symbol in uses if symbol == 'append_request_send'}
    if senders != {SENDER, QUEUE} or (QUEUE, 'rules_apply') not in uses:
        yield f'only {QUEUE} may send events, after rules_apply(); found {sorted(senders)}'


if __name__ == '__main__':
    unlisted = sorted({dirname(path) for path in FILES} - set(RANK))
    if unlisted:
        sys.exit(f'doc/source.md does not list {", ".join(unlisted)}')
    sys.exit('\n'.join([*check_includes(), *check_symbols(*read_symbols(sys.argv[1]))]) or 0)
