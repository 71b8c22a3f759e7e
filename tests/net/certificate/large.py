"""Writes the inputs of large.sh.

usage: large.py histories|serials|texts|wipes COUNT
       large.py bomb PDF OUTPUT
"""
import base64
import hashlib
import json
import re
import sys
import zlib

import workshop_data as data

MARCH_2026 = 1772366400


def histories(count):
    for i in range(int(count)):
        for event in data.history(i, MARCH_2026):
            print(json.dumps(event))


def serials(count):
    print(*map(data.serial, range(int(count))), sep='\n')


def texts(count):
    """Devices whose long inventory numbers stay at the workshop, and go into the certificate."""
    for i in range(int(count)):
        print(json.dumps(dict(
            kind='received', serial=data.serial(10000 + i), maker='HP', device_type='screen',
            origin='external', donor_type='company', donor='21310555400017',
            asset_tag='bureau de %s %s' % (data.person(i), 'au fond du couloir ' * 4 + str(i)))))


def wipes(count):
    """Devices with four wipes each, all of which the annex lists."""
    for i in range(20000, 20000 + int(count)):
        received, _, wiped = data.history(i, MARCH_2026)[:3]
        print(json.dumps(dict(received, lot='WIPES', donor=data.donor(20000))))
        for disk in range(4):
            print(json.dumps({**wiped, 'medium.serial': 'S4EUN%d%08d' % (disk, i),
                              'id': data.event_id(i, 10 + disk)}))


def bomb(path, output):
    """Replaces the proof with 1 GB of zeros, and corrects the hash that is checked before it."""
    packer = zlib.compressobj(1)
    zeros = b''.join(packer.compress(bytes(10 ** 7)) for _ in range(100)) + packer.flush()
    lines = b''.join(b'% ' + line for line in base64.encodebytes(zeros).splitlines(True))
    with open(path, 'rb') as file:
        pages, rest = file.read().split(b'% tracd bundle v1 zlib\n')
    pages += b'% tracd bundle v1 zlib\n' + lines
    shape, note, trailer = re.search(rb'(% tracd shape v1\n.*?)(%# .*)(startxref.*)', rest,
                                     re.S).groups()
    digest = hashlib.sha256(pages + trailer + shape).hexdigest().encode()
    with open(output, 'wb') as file:
        file.write(pages + shape + re.sub(rb'(?<=document sha256:)\w+', digest, note) + trailer)


globals()[sys.argv[1]](*sys.argv[2:])
