#!/usr/bin/python3 -B
"""Records more audits of one HP device than trac accepts, through the socket of tracd.

usage: flood.py HOME SERIAL DAY COUNT
"""
import datetime
import os
import socket
import struct
import sys

from control_socket import framed, number, sized

BATCH = 500
APPEND_REPLY_TAG = b'\x12'


def audit(serial, time_ms):
    device = number(1, 1) + sized(2, serial.encode()) + sized(3, b'HP')
    return (sized(1, time_ms.to_bytes(6, 'big') + os.urandom(10)) + number(2, time_ms)
            + number(3, 120) + number(4, time_ms) + sized(5, b'31555') + sized(6, device)
            + sized(106, number(1, 1)))


def main():
    home, serial, day, count = sys.argv[1:]
    start_ms = int(datetime.datetime.fromisoformat(day + 'T09:00+01:00').timestamp()) * 1000
    events = [sized(1, audit(serial, start_ms + 1000 * i)) for i in range(int(count))]
    with socket.socket(socket.AF_UNIX) as line, line.makefile('rb') as replies:
        line.connect(f'{home}/tracd.sock')
        for first in range(0, len(events), BATCH):
            line.sendall(framed(sized(1, b''.join(events[first:first + BATCH]))))
            reply = replies.read(struct.unpack('>I', replies.read(4))[0])
            assert reply.startswith(APPEND_REPLY_TAG), reply


if __name__ == '__main__':
    main()
