#!/usr/bin/env python3
# Connects with the key of an invitation, through a tracd-net of its own.
"""usage: invited.py TRACD-NET INVITATION STEP...

A step is `key` (print the secret key), a size (send so many bytes), or another invitation (connect
with it and ask for its terms). Prints `reply` for each reply, and `closed` when the first
connection is closed. The steps `join FILE` send that admission request, and print the reply.
"""
import base64
import hmac
import os
import socket
import struct
import subprocess
import sys

from damage import pack

CONFIG, DIAL, SEND, UP, DOWN, INVITED, JOIN = 1, 3, 19, 8, 9, 25, 26
# a private key in PKCS #8 form, without its last 32 bytes
X25519 = bytes.fromhex("302e020100300506032b656e04220420")


def parse(line):
    digits = line[9:].translate(str.maketrans("0123456789abcdefghjkmnpqrstvwxyz",
                                              "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"))
    data = base64.b32decode(digits + "=" * (-len(digits) % 8))
    return hmac.digest(data[17:49], data[1:17], "sha256"), data[17:49], b"tcp://" + data[49:-4]


def text(data):
    return struct.pack(">I", len(data)) + data


class Connection:
    def __init__(self, line):
        secret, node, address = parse(line)
        public = subprocess.check_output(
            "openssl pkey -inform DER -pubout -outform DER".split(), input=X25519 + secret)[-32:]
        self.socket, theirs = socket.socketpair()
        self.socket.settimeout(90)
        os.posix_spawn(sys.argv[1], ["tracd-net"], {},
                       file_actions=[(os.POSIX_SPAWN_DUP2, theirs.fileno(), 3)])
        theirs.close()
        self.command(CONFIG, secret + public + text(b""))
        self.command(INVITED, node)
        self.command(DIAL, b"\0\0\0\1" + text(address) + node)
        self.link = self.wait(UP)[1:5]

    def command(self, kind, body):
        self.socket.sendall(text(bytes([kind]) + body))

    def wait(self, *kinds):
        while True:
            size, = struct.unpack(">I", self.socket.recv(4))
            message = self.socket.recv(size)
            if message[0] in kinds:
                return message

    def ask(self, size):
        self.command(SEND, self.link + bytes(size))
        return self.wait(JOIN, DOWN)[0] == JOIN


def main(line, *steps):
    if steps == ("key",):
        return print(parse(line)[0].hex())
    first, others = Connection(line), []
    if steps[0] == "join":
        with open(steps[1], "rb") as request:
            first.command(SEND, first.link + pack([[1, request.read()]]))
        return print(first.wait(JOIN))
    for step in steps:
        if not step.isdigit():
            others.append(Connection(step))
            assert others[-1].ask(0)
        elif first.ask(int(step)):
            print("reply", end=" ")
        else:
            return print("closed")
    first.wait(DOWN)
    print("closed")


main(*sys.argv[2:])
