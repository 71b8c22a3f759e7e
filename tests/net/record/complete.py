#!/usr/bin/python3
"""Completes the command in an error of trac record, as a user who reads the error would.

usage: complete.py ERROR-FILE    prints the command, with a value for each placeholder
"""
import re
import shlex
import subprocess
import sys

# Values for the fields that neither the error nor the help's examples supply.
VALUES = {
    'department département': '31', 'price prix': '40', 'tool outil': 'nwipe',
    'recipient destinataire': 'beta', 'failed en_panne': '0',
}


def value_for(name, error, program):
    for names, value in VALUES.items():
        if name in names.split():
            return value
    choices = re.search(rf'^  {re.escape(name)}  +([^ ,]+), ', error, re.M)
    if choices:
        return choices[1]
    help_text = subprocess.run([program, 'record', '--help', 'all'], check=True, text=True,
                               stdout=subprocess.PIPE).stdout
    return re.search(rf'trac record .* {re.escape(name)}=(\S+)', help_text)[1]


def main():
    with open(sys.argv[1], encoding='utf-8') as file:
        error = file.read()
    words = shlex.split(re.search(r'^  (trac .*)', error, re.M)[1])
    for i, word in enumerate(words):
        name, _, value = word.partition('=')
        if value == name.split('.')[-1].upper():
            words[i] = f'{name}={value_for(name, error, words[0])}'
    print(shlex.join(words))


main()
