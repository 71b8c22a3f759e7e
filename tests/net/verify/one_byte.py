#!/usr/bin/python3
"""Checks a law: after a change of one byte, trac verify refuses a proof or prints the same summary.

usage: one_byte.py STEP FILE COMMAND...    COMMAND is trac verify with its options

One bit is changed in every STEP-th byte. In a bundle, the bytes that no signature covers get more
changes: a tag becomes every other tag, and each bit of a length or an unsigned field is flipped.
The copies that are accepted, and some others, are left in FILE.accepted and FILE.refused.
"""
import os
import re
import subprocess
import sys

from damage import MESSAGES, take_varint

TAGS = [number << 3 | wire for number in range(1, 10) for wire in (0, 2)]
UNSIGNED = {(6,), (7,), (8,), (5, 2), (5, 3)}
# 74: a PDF whose embedded proof can no longer be found needs the separate file, which is missing.
REFUSALS = {2, 65, 74}


def flips(data, start, end):
    return [(at, data[at] ^ 1 << bit) for at in range(start, end) for bit in range(8)]


def framing(data, at, end, path=()):
    """Yields the changes of tags, lengths and unsigned fields, as (offset, new value)."""
    while at < end:
        start, here = at, path + (data[at] >> 3,)
        value, at = take_varint(data, start + 1)
        size = value if data[start] & 7 == 2 else 0
        yield from ((start, tag) for tag in TAGS if len(here) < 3)
        yield from flips(data, start + 1, at + size if here in UNSIGNED else at)
        if here[-1] in MESSAGES.get(path, ()):
            yield from framing(data, at, at + size, here)
        at += size


def changes(data, step):
    yield from ((at, data[at] ^ 1 << at % 7) for at in range(0, len(data), step))
    if data.startswith(b'%PDF-'):
        signature = data.rindex('— '.encode())
        yield from ((at, data[at] ^ 1) for at in range(signature, len(data)))
        return
    yield from framing(data, 0, len(data))
    # A line whose name or key id is changed seems to come from an unknown key.
    for line in re.finditer(r'— \S+ .{6}'.encode(), data):
        yield from ((at, data[at] ^ 1) for at in range(*line.span()))


def main():
    step, source, *command = sys.argv[1:]
    with open(source, 'rb') as file:
        data = file.read()
    copy = source + '.copy'

    def verify(content):
        with open(copy, 'wb') as file:
            file.write(content)
        result = subprocess.run([*command, copy], capture_output=True, text=True, check=False)
        return result.returncode, result.stdout + result.stderr

    original = verify(data)
    if original[0] != 0:
        sys.exit(f'{source} is refused: {original[1]}')
    for kind in 'accepted', 'refused':
        os.mkdir(f'{source}.{kind}')
    tried = sorted({(at, value) for at, value in changes(data, int(step)) if value != data[at]})
    wrong = []
    for at, value in tried:
        result = verify(data[:at] + bytes([value]) + data[at + 1:])
        if result == original:
            os.rename(copy, f'{source}.accepted/{at}-{value}')
        elif result[0] in REFUSALS and 'is genuine' not in result[1]:
            if value == data[at] ^ 1:
                os.rename(copy, f'{source}.refused/{at}-{value}')
        else:
            wrong.append(f'byte {at} as {value}: exit {result[0]}: {result[1]}')
    if wrong:
        sys.exit(f'{source}: {len(wrong)} of {len(tried)} changes break the law\n'
                 + '\n'.join(wrong[::len(wrong) // 3 + 1]))
    print(f'{os.path.basename(source)}: {len(tried)} changes')


main()
