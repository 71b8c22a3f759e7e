#!/usr/bin/env python3
"""Draws the graphic fields of one ZPL label as a PBM picture, and prints its texts.

usage: zpl.py LABEL.zpl PICTURE.pbm
"""
import re
import sys

zpl = open(sys.argv[1], encoding='ascii').read()
head, *fields, end = zpl.splitlines()
width, height = map(int, re.fullmatch(r'\^XA\^CI28\^PW(\d+)\^LL(\d+)\^LH0,0', head).groups())
assert end == '^XZ'
dots = [['0'] * width for _ in range(height)]
for field in fields:
    x, y, rest = re.fullmatch(r'\^FO(\d+),(\d+)(.*)\^FS', field).groups()
    if text := re.fullmatch(r'\^A0N,\d+,\d+\^FH\^FD([^~^]*)', rest):
        print(re.sub(rb'_(..)', lambda m: bytes([int(m[1], 16)]), text[1].encode()).decode())
        continue
    size, row_size, data = re.fullmatch(r'\^GFA,(\d+),\1,(\d+),(.*)', rest).groups()
    rows = []
    for row in re.findall(':|[0-9A-F]{%d}' % (2 * int(row_size)), data):
        rows.append(rows[-1] if row == ':' else f'{int(row, 16):0{4 * len(row)}b}')
    assert len(rows) * int(row_size) == int(size)
    for down, row in enumerate(rows):
        for dot in re.finditer('1', row):
            dots[int(y) + down][int(x) + dot.start()] = '1'
with open(sys.argv[2], 'w') as picture:
    print('P1', width, height, *map(' '.join, dots), sep='\n', file=picture)
