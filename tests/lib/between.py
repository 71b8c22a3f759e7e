#!/usr/bin/python3
"""A tracd that answers otherwise, for tests: between.py SOCKET REAL_SOCKET [ASKED ANSWERED]

Passes each request on to tracd at REAL_SOCKET. Like a later version, it adds to each
reply, and to the message in it, a field that today's trac does not know. Or it lies: who asks for
the device ASKED gets the true answer about ANSWERED, which is as long.
"""
import os
import socket
import struct
import sys
import threading

UNKNOWN = bytes([0x98, 0xFA, 0x01, 0x01])    # field 4003 with the value 1


def varint(data, at):
    value = shift = 0
    while True:
        value |= (data[at] & 127) << shift
        at, shift = at + 1, shift + 7
        if data[at - 1] < 128:
            return value, at


def as_varint(value):
    out = b""
    while value > 127:
        out += bytes([value & 127 | 128])
        value >>= 7
    return out + bytes([value])


def extend(message):
    """The same message with the unknown field, also in what it holds."""
    out, at = b"", 0
    while at < len(message):
        start = at
        tag, at = varint(message, at)
        value, at = varint(message, at)
        if tag & 7 == 2:
            inner = message[at:at + value] + UNKNOWN
            at += value
            out += as_varint(tag) + as_varint(len(inner)) + inner
        else:
            out += message[start:at]
    return out + UNKNOWN


def read_framed(end):
    head = end.recv(4, socket.MSG_WAITALL)
    return end.recv(struct.unpack(">I", head)[0], socket.MSG_WAITALL) if head else None


def send_framed(end, message):
    end.sendall(struct.pack(">I", len(message)) + message)


def serve(near):
    far = socket.socket(socket.AF_UNIX)
    far.connect(sys.argv[2])
    while request := read_framed(near):
        if len(sys.argv) > 3:
            send_framed(far, request.replace(sys.argv[3].encode(), sys.argv[4].encode()))
            send_framed(near, read_framed(far))
        else:
            send_framed(far, request)
            send_framed(near, extend(read_framed(far)))


server = socket.socket(socket.AF_UNIX)
server.bind(sys.argv[1] + ".new")
server.listen()
os.rename(sys.argv[1] + ".new", sys.argv[1])
while True:
    threading.Thread(target=serve, args=server.accept()[:1], daemon=True).start()
