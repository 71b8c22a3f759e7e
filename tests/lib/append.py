#!/usr/bin/python3
"""Records events without trac, for tests: append.py SOCKET FIRST COUNT BATCH [gone | BAD]

Sends the events FIRST to FIRST + COUNT - 1 in requests of BATCH, two of which are on their way. An
event has the same id each time. gone: it sends all without waiting, and leaves. BAD: that event has
no commune. Each answer is a line: how many were recorded, the first and the last of their indexes,
how many were recorded before, and the refusal.
"""
import hashlib
import socket
import struct
import sys

from control_socket import framed, number, sized

FIRST, COUNT, BATCH = map(int, sys.argv[2:5])
HOW = sys.argv[5] if len(sys.argv) > 5 else ""
WHEN_MS = 1741168800000


def event(i):
    identity = WHEN_MS.to_bytes(6, "big") + hashlib.sha256(b"%d" % i).digest()[:10]
    device = number(1, 1) + sized(2, b"APPEND%07d" % i) + sized(3, b"Dell")
    place = b"" if HOW == str(i) else sized(5, b"31555")
    return (sized(1, identity) + number(2, WHEN_MS) + number(3, 120) + number(4, WHEN_MS) +
            place + sized(6, device) + sized(116, number(1, 1)))


def request(first):
    events = b"".join(sized(1, event(i)) for i in range(first, min(first + BATCH, FIRST + COUNT)))
    return framed(sized(1, events))


def fields(data):
    """Yields (number, value) of a message; a value is a number or bytes."""
    at = 0

    def take():
        nonlocal at
        value = shift = 0
        while True:
            value |= (data[at] & 127) << shift
            at, shift = at + 1, shift + 7
            if data[at - 1] < 128:
                return value
    while at < len(data):
        tag, value = take(), take()
        if tag & 7 == 2:
            at, value = at + value, data[at:at + value]
        yield tag >> 3, value


def receive(stream):
    """The next answer, as a line; None: tracd has gone."""
    head = stream.read(4)
    body = stream.read(struct.unpack(">I", head)[0]) if len(head) == 4 else b""
    if not body:
        return None
    reply = dict(fields(body))
    append = dict(fields(reply.get(2, b"")))
    indexes = [int(v) for v in unpacked(append.get(1, b""))]
    refusal = dict(fields(reply.get(1, b""))).get(2, b"").decode()
    ends = (indexes[0], indexes[-1]) if indexes else ("-", "-")
    return " ".join(map(str, (len(indexes), *ends, append.get(2, 0), refusal))).strip()


def unpacked(data):
    value = shift = 0
    for byte in data:
        value |= (byte & 127) << shift
        shift += 7
        if byte < 128:
            yield value
            value = shift = 0


def main():
    line = socket.socket(socket.AF_UNIX)
    line.connect(sys.argv[1])
    stream = line.makefile("rb")
    waiting = 0
    try:
        for first in range(FIRST, FIRST + COUNT, BATCH):
            line.sendall(request(first))
            waiting += 1
            if HOW != "gone" and waiting == 2:
                print(receive(stream) or sys.exit(3), flush=True)
                waiting -= 1
        while HOW != "gone" and waiting > 0:
            print(receive(stream) or sys.exit(3), flush=True)
            waiting -= 1
    except OSError:
        sys.exit(3)


main()
