#!/usr/bin/python3
"""usage: released_spellings.py BIN RELEASED_BIN..."""
import re
import subprocess
import sys

GLOBAL = {'home', 'json', 'quiet', 'help'}


def trac(programs, *words):
    return subprocess.run([f'{programs}/trac', *words], capture_output=True, text=True)


def commands(programs):
    page = trac(programs, 'help', 'all').stdout or trac(programs, 'help').stdout
    return re.findall(r'^  ([a-z]+(?: [a-z]+)?)  ', page.split('\nOptions')[0], re.M)


def options(programs, command):
    """Returns the letter of each option, and whether it takes a value."""
    page = trac(programs, *command.split(), '--help').stdout
    if f'trac {command} --help all\n' in page and '--home' not in page:
        page = trac(programs, *command.split(), '--help', 'all').stdout
    rows = re.findall(r'^  (?:(-\w), |    )--([a-z-]+)( [A-Z0-9]\S*(?=  | [a-z]))?', page, re.M)
    return {name: (letter, bool(value)) for letter, name, value in rows}


def spellings(programs):
    """Yields the command, the spelling, the full option, and the words of a value."""
    for command in commands(programs):
        table = options(programs, command)
        assert GLOBAL <= set(table), f'{programs}: no options in the help of {command}'
        for name, (letter, has_value) in table.items():
            prefixes = (name[:size] for size in range(1, len(name) + 1))
            unique = [f'--{prefix}' for prefix in prefixes if prefix == name
                      or sum(other.startswith(prefix) for other in table) == 1]
            for spelling in unique + [letter] * bool(letter):
                yield command, spelling, name, ('1',) * has_value


def is_kept(programs, command, spelling, name, value):
    """An option that is given twice shows that two spellings mean the same."""
    words = [*command.split(), spelling, *value]
    if trac(programs, *words, '--help').returncode != 0:
        return False
    both = trac(programs, *words, f'--{name}', *value, '--help')
    if 'was given twice' in both.stderr:
        return True
    may_repeat = trac(programs, *command.split(), *[f'--{name}', *value] * 2, '--help')
    return both.returncode == may_repeat.returncode == 0


def is_obvious(table, spelling, name, value):
    """Today's help lists the option, and getopt has no other candidate."""
    if name not in table or table[name][1] != bool(value):
        return False
    matches = [other for other in table if f'--{other}'.startswith(spelling)]
    has_other_name = spelling[:3] in ('--o', '--w', '--x')  # These are not rows of the help.
    return spelling == table[name][0] or (matches == [name] and not has_other_name)


def main(today, *released):
    wanted = {row for programs in released for row in spellings(programs)}
    assert ('status', '--j', 'json', ()) in wanted
    if any('1.0.0' in trac(programs, '--version').stdout.split() for programs in released):
        assert {('stock', '--st', 'stage', ('1',)), ('invite', '--re', 'revoke', ('1',))} <= wanted
    tables = {command: options(today, command) for command in {row[0] for row in wanted}}
    lost = [row for row in sorted(wanted)
            if not is_obvious(tables[row[0]], *row[1:]) and not is_kept(today, *row)]
    for command, spelling, name, _ in lost:
        print(f'FAILED: trac {command} {spelling} no longer means --{name}')
    print(f'{len(wanted)} spellings checked')
    return bool(lost)


sys.exit(main(*sys.argv[1:]))
