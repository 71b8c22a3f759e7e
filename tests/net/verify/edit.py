#!/usr/bin/python3
"""Edits a bundle or a certificate as a dishonest workshop would.

usage: edit.py omit BUNDLE OUT REFERENCE...   leave out entries
       edit.py attest BUNDLE OUT [OTHER]      replace its attestations with those of OTHER, or none
       edit.py rename BUNDLE OUT HUB OTHER    attribute the attestation of HUB to OTHER
       edit.py sign HOME PDF BUNDLE [DAYS]    sign the PDF for BUNDLE, as if DAYS had passed
       edit.py report PDF OUT                 falsify the signature of an activity report
       edit.py entries BUNDLE                 print the references of its entries
       edit.py listed BUNDLE                  print those that its attestations list
       edit.py text BUNDLE                    print its attestations
"""
import base64
import hashlib
import re
import socket
import struct
import sys

from control_socket import framed
from damage import pack, parse

LOG, KNOWN, ENTRY, SIGN_PROOF = 4, 5, 3, 17


def read(path):
    with open(path, 'rb') as file:
        return file.read()


def write(path, data):
    with open(path, 'wb') as file:
        file.write(data)


def logs(bundle):
    return [value for number, value in bundle if number == LOG]


def reference(log, entry):
    return f"{dict(log)[1].decode().split('/', 1)[1]}/{dict(entry)[1]}"


def is_piece(field):
    return field[0] == KNOWN and dict(field[1])[1].startswith(b'+')


def omit(path, out, *references):
    bundle = parse(read(path))
    for log in logs(bundle):
        log[:] = [f for f in log if f[0] != ENTRY or reference(log, f[1]) not in references]
    write(out, pack([f for f in bundle if f[0] != LOG or ENTRY in dict(f[1])]))


def attest(path, out, other=None):
    pieces = [f for f in parse(read(other)) if is_piece(f)] if other else []
    write(out, pack([f for f in parse(read(path)) if not is_piece(f)] + pieces))


def rename(path, out, hub, other):
    """The names must have the same length, and the name must be within one piece."""
    bundle = parse(read(path))
    for _, piece in filter(is_piece, bundle):
        data = base64.b64decode(piece[0][1][1:])
        piece[0][1] = b'+' + base64.b64encode(data.replace(hub.encode(), other.encode()))
    write(out, pack(bundle))


def sign(home, pdf, bundle, days=None):
    """Writes the PDF next to the bundle.

    With days, the PDF also claims another version, so that its pages are not compared.
    """
    document, note = read(pdf).rsplit(b'%# tracd proof of reuse v1\n', 1)
    note, trailer = note.replace(b'%# ', b'% ').rsplit(b'startxref\n', 1)
    document = document.replace(b'% tracd shape v1', b'startxref\n' + trailer + b'% tracd shape v1')
    if days:
        document = re.sub(rb'\n% trac .*', b'\n% trac 9.9 words 1', document)
        document = re.sub(rb'\n% made (\d+)',
                          lambda m: b'\n%% made %d' % (int(m[1]) + int(days) * 86400000), document)
    request = pack([[SIGN_PROOF, [
        [1, hashlib.sha256(document).digest()], [2, hashlib.sha256(read(bundle)).digest()],
        [3, re.search(rb'% donor (.*)', note)[1]], [4, int(re.search(rb'% year (.*)', note)[1])]]]])
    with socket.socket(socket.AF_UNIX) as tracd:
        tracd.connect(f'{home}/tracd.sock')
        tracd.sendall(framed(request))
        with tracd.makefile('rb') as reply:
            body = dict(parse(reply.read(struct.unpack('>I', reply.read(4))[0])))[SIGN_PROOF]
    lines = dict(parse(body))[1].splitlines(keepends=True)
    write(bundle.removesuffix('.bundle') + '.pdf', document + b''.join(b'% ' + x for x in lines))


def report(path, out):
    """The signed note is embedded in base64, and ends with its signature and a zero byte."""
    document = read(path)
    lines = re.search(rb'(?:^% [A-Za-z0-9+/=]+\n)+(?=startxref)', document, re.MULTILINE)[0]
    data = bytearray(base64.b64decode(lines))
    at = data.index(0) - 20
    data[at] = ord('B' if data[at] == ord('A') else 'A')
    changed = b''.join(b'% ' + line for line in base64.encodebytes(data).splitlines(keepends=True))
    write(out, document.replace(lines, changed))


def entries(path):
    found = [reference(log, f[1]) for log in logs(parse(read(path))) for f in log if f[0] == ENTRY]
    print(*sorted(found))


def text(path):
    pieces = [dict(f[1])[1][1:] for f in parse(read(path)) if is_piece(f)]
    return b''.join(map(base64.b64decode, pieces)).decode()


def listed(path):
    found = set()
    for name, ranges in re.findall(r'log [^/]+/(\S+) .*\ndevices.*\nentries(.*)', text(path)):
        for first, last in re.findall(r'(\d+)-?(\d*)', ranges):
            found |= {f'{name}/{i}' for i in range(int(first), int(last or first) + 1)}
    print(*sorted(found))


{'omit': omit, 'attest': attest, 'rename': rename, 'sign': sign, 'report': report,
 'entries': entries, 'listed': listed,
 'text': lambda path: print(text(path))}[sys.argv[1]](*sys.argv[2:])
