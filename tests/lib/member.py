"""Signs and sends gossip with the keys of a test's nodes, as a dishonest member or a thief would.

The field numbers are those of proto/wire/gossip.proto. Run scripts that import this module with
as_member, from member.bash.
"""
import base64
import hashlib
import os
import socket
import struct
import subprocess
import tempfile

from damage import pack, take_varint

NETWORK = os.environ['NETWORK']
GREETING, SUMMARY, HEAD, WANT, FRAME, PING, PONG = range(1, 8)
LETTER, EVIDENCE, ASK, ANSWER = 9, 10, 13, 14
LATER_FIELDS = [[4003, 1], [4004, b'of a later release']]
# from daemon/common/ipc.h
CONFIG, ALLOW, DIAL, UP, DOWN, MESSAGE, SEND = 1, 2, 3, 8, 9, 18, 19
# private keys in PKCS #8 form, without their last 32 bytes
ED25519 = bytes.fromhex('302e020100300506032b657004220420')
X25519 = bytes.fromhex('302e020100300506032b656e04220420')


def sized(data):
    return struct.pack('>I', len(data)) + data


def read_fields(data):
    """Yields the number and the value of each field, without parsing nested messages."""
    at = 0
    while at < len(data):
        tag, at = take_varint(data, at)
        size, at = (8, at) if tag & 7 == 1 else take_varint(data, at)
        if tag & 7 == 0:
            yield tag >> 3, size
        else:
            yield tag >> 3, data[at:at + size]
            at += size


def sha256(data):
    return hashlib.sha256(data).digest()


def origin(name):
    return f'{NETWORK}/{name}'.encode()


def log_id(name):
    return sha256(origin(name))[:16]


def tree_hash(entries):
    if len(entries) == 1:
        return sha256(b'\0' + entries[0])
    left = 1 << (len(entries) - 1).bit_length() - 1
    return sha256(b'\1' + tree_hash(entries[:left]) + tree_hash(entries[left:]))


def stocked(serial, *fields):
    """Returns an event that puts the device in stock, with these additional fields."""
    time_ms = 1741168800000
    device = [[1, 1], [2, serial.encode()], [3, b'HP']]
    return pack([[1, time_ms.to_bytes(6, 'big') + sha256(serial.encode())[:10]], [2, time_ms],
                 [3, 120], [4, time_ms], [5, b'31555'], [6, device], *fields, [116, [[1, 1]]]])


def fork_evidence(*checkpoints):
    """Returns the evidence that two checkpoints of the same size contradict each other."""
    return b'tracd fork evidence v1\n\n' + b''.join(b'note %d\n%s' % (len(note), note)
                                                    for note in checkpoints)


class Key:
    """A key file of a node. The path is relative to the test's directory."""

    def __init__(self, path, algorithm=ED25519):
        with open(os.path.join(os.environ['WORK'], path)) as file:
            self.secret = bytes.fromhex(file.read())
        self.der = algorithm + self.secret
        self.public = subprocess.check_output(
            'openssl pkey -inform DER -pubout -outform DER'.split(), input=self.der)[-32:]

    def sign(self, message):
        with tempfile.NamedTemporaryFile(buffering=0) as file:
            file.write(message)
            command = 'openssl pkeyutl -sign -rawin -keyform DER -inkey /dev/stdin -in'.split()
            return subprocess.check_output([*command, file.name], input=self.der)

    def note(self, name, text, claimed=None):
        """Signs a note. The signature has the id of the key `claimed`, by default this one."""
        key_id = sha256(origin(name) + b'\n\1' + (claimed or self).public)[:4]
        signature = base64.b64encode(key_id + self.sign(text))
        return b'%s\n%s %s %s\n' % (text, '—'.encode(), origin(name), signature)

    def checkpoint(self, name, entries, claimed=None):
        root = base64.b64encode(tree_hash(entries))
        return self.note(name, b'%s\n%d\n%s\n' % (origin(name), len(entries), root), claimed)


class Peer:
    """A connection in a member's name to the node KEY@HOST:PORT, through a tracd-net of its own.

    Raises ConnectionError when that node closes the connection.
    """

    def __init__(self, name, node, level=5, later_fields=()):
        self.name = name
        self.hello_end = [[8, 32 | level << 1], *later_fields]
        key = Key(f'{name}/keys/link.key', X25519)
        node_key, address = node.split('@')
        self.socket, theirs = socket.socketpair()
        self.socket.settimeout(90)
        self.stream = self.socket.makefile('rb')
        os.posix_spawn(os.environ['BIN'] + '/tracd-net', ['tracd-net'], os.environ,
                       file_actions=[(os.POSIX_SPAWN_DUP2, theirs.fileno(), 3)])
        theirs.close()
        self.command(CONFIG, key.secret + key.public + sized(b''))
        self.command(ALLOW, b'\0\0\0\1' + bytes.fromhex(node_key))
        self.command(DIAL, b'\0\0\0\1' + sized(b'tcp://' + address.encode())
                     + bytes.fromhex(node_key))
        self.link = self.read(UP)[:4]
        self.greet()

    def command(self, kind, body):
        self.socket.sendall(sized(bytes([kind]) + body))

    def read(self, kind):
        while True:
            report = self.stream.read(struct.unpack('>I', self.stream.read(4))[0])
            if report[0] == DOWN:
                raise ConnectionError(report[9:].decode())
            if report[0] == kind:
                return report[1:]

    def send(self, kind, fields):
        self.command(SEND, self.link + pack([[kind, fields]]))

    def receive(self, *kinds):
        """Waits for a message of one of these kinds. Returns its kind and its fields by number."""
        while True:
            message = dict(read_fields(self.read(MESSAGE)[4:]))
            for kind in set(kinds) & set(message):
                return kind, dict(read_fields(message[kind]))

    def greet(self):
        """Sends a greeting with a wrong digest, so that the node replies with its summary."""
        self.send(GREETING, [[1, 1], [2, NETWORK.encode()], [3, self.name.encode()], [4, 3],
                             [5, bytes(32)], [6, 0], [7, 0], *self.hello_end])

    def announce(self, name, entries, key):
        self.send(HEAD, [[1, log_id(name)], [2, key.checkpoint(name, entries)], [3, len(entries)]])

    def publish(self, entries):
        """Signs these entries as the member's whole log, and sends them when the node asks."""
        self.announce(self.name, entries, Key(f'{self.name}/keys/sign.key'))
        self.receive(WANT)
        self.send(FRAME, [[1, log_id(self.name)], [2, 0], [3, len(entries)],
                          *([4, entry] for entry in entries)])
        self.wait_until_read()

    def ask_authority(self, kind, sender, key, subject, body=b''):
        """Sends a relayed message about the bytes `subject`. Returns the fields of the reply."""
        signature = key.sign(
            b'tracd letter v1\n' + sized(NETWORK.encode()) + struct.pack('>I', kind)
            + sized(sender.encode()) + sized(b'authority') + sha256(subject)
            + struct.pack('>QQQI', 1, 0, 0, 0) + sized(body))
        self.send(LETTER, [[1, kind], [2, sender.encode()], [3, b'authority'], [4, sha256(subject)],
                           [5, 1], [6, 0], [7, 0], [8, 0], [9, body], [10, signature]])
        return self.receive(LETTER)[1]

    def wait_until_read(self):
        self.send(PING, [[1, 1]])
        self.receive(PONG)

    def checkpoint_sizes(self):
        """Returns the size of the largest checkpoint that the node has accepted, by log id."""
        self.greet()
        summary = self.receive(SUMMARY)[1]
        sizes, at = {}, 0
        for start in range(0, len(summary[1]), 16):
            sizes[summary[1][start:start + 16]], at = take_varint(summary[2], at)
        return sizes
