#!/usr/bin/python3
"""Writes damaged copies of a bundle: each field dropped, doubled, changed, cut, or exchanged with
its neighbour, with correct lengths around it; and the file cut. Of a PDF one bit is changed, in
each of 16 places from its beginning to its signature.

usage: damage.py FILE FOLDER    copies are named after the file, the field and the damage
"""
import os
import sys

# numbers of fields that are messages, by the path of numbers that leads to their parent
MESSAGES = {(): {3, 4, 5, 9}, (3,): {3}, (4,): {3}}


def varint(value):
    out = bytearray()
    while value > 127:
        out.append(value & 127 | 128)
        value >>= 7
    return bytes(out) + bytes([value])


def take_varint(data, at):
    value = shift = 0
    while True:
        value |= (data[at] & 127) << shift
        shift += 7
        at += 1
        if data[at - 1] < 128:
            return value, at


def parse(data, path=()):
    """A list of [number, value]: an integer, bytes, or a list again."""
    fields, at = [], 0
    while at < len(data):
        tag, at = take_varint(data, at)
        value, at = take_varint(data, at)
        if tag & 7 == 2:
            size, value = value, data[at:at + value]
            at += size
            if tag >> 3 in MESSAGES.get(path, ()):
                value = parse(value, path + (tag >> 3,))
        fields.append([tag >> 3, value])
    return fields


def pack(fields):
    out = b''
    for number, value in fields:
        if isinstance(value, int):
            out += varint(number << 3) + varint(value)
        else:
            packed = pack(value) if isinstance(value, list) else value
            out += varint(number << 3 | 2) + varint(len(packed)) + packed
    return out


def changes(value):
    """Names and values of what can become of one value."""
    if isinstance(value, int):
        yield 'more', value + 1
        yield 'less', max(value - 1, 0)
    elif isinstance(value, bytes) and value:
        middle = len(value) // 2
        yield 'bit', value[:middle] + bytes([value[middle] ^ 1]) + value[middle + 1:]
        yield 'first', bytes([value[0] ^ 4]) + value[1:]
        yield 'last', value[:-1] + bytes([value[-1] ^ 1])
        yield 'cut', value[:-1]
        yield 'longer', value + value[-1:]


def damage(fields, name=''):
    """Changes fields in place, once for each damage, and yields its name."""
    for i, (number, value) in enumerate(list(fields)):
        here = f'{name}.{number}-{i}'
        for what, changed in changes(value):
            fields[i][1] = changed
            yield f'{here}-{what}'
        fields[i][1] = value
        if isinstance(value, list):
            yield from damage(value, here)
        for what, instead in (('dropped', []), ('doubled', [fields[i], fields[i]])):
            kept = fields[i]
            fields[i:i + 1] = instead
            yield f'{here}-{what}'
            fields[i:i + len(instead)] = [kept]
        for k in range(i + 1, len(fields)):
            if fields[k][0] == number and fields[k][1] != value:
                fields[i][1], fields[k][1] = fields[k][1], value
                yield f'{here}-exchanged'
                fields[i][1], fields[k][1] = value, fields[i][1]
                break


def exchange_checkpoints(fields):
    """Gives each log the checkpoint of the next one."""
    logs = [value for number, value in fields if number in (3, 4)]
    heads = [field for log in logs for field in log if field[0] == 2]
    for i, (one, other) in enumerate(zip(heads, heads[1:])):
        one[1], other[1] = other[1], one[1]
        yield f'-checkpoints-{i}'
        one[1], other[1] = other[1], one[1]


def main():
    source, folder = sys.argv[1:]
    with open(source, 'rb') as file:
        data = file.read()

    def write(name, content):
        with open(os.path.join(folder, os.path.basename(source) + name), 'wb') as file:
            file.write(content)
    if data.startswith(b'%PDF-'):
        for at in range(5, len(data), len(data) // 15):
            write(f'-{at}', data[:at] + bytes([data[at] ^ 1]) + data[at + 1:])
        return
    fields = parse(data)
    if pack(fields) != data:
        sys.exit(f'{source}: this test reads it wrongly')
    write('', data)
    for name in damage(fields):
        write(name, pack(fields))
    for name in exchange_checkpoints(fields):
        write(name, pack(fields))
    for size in range(0, len(data), len(data) // 8 + 1):
        write(f'-{size}', data[:size])


if __name__ == '__main__':
    main()
