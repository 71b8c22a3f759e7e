"""Sends requests to a tracd, as trac or as another member, and holds that tracd in one state.

A message is a list of [field number, value], as for damage.pack(). The numbers are those of
proto/wire/control.proto. The node must have been started with start_with_brakes (brakes.bash).
"""
import contextlib
import ctypes
import fcntl
import mmap
import os
import pathlib
import re
import select
import signal
import socket
import struct
import termios
import time

from control_socket import framed
from damage import pack
from member import ANSWER, ASK, Peer, read_fields

WORK = pathlib.Path(os.environ['WORK'])
TIMEOUT_S = 90
DATE_CHANGE_S = 7200
REFUSAL, STATUS, PEERS, MEMBERS, ASKED = 1, 4, 5, 6, 40  # fields of Reply
DEVICE, LOT, DONOR, WATCH, LIST, RECEIPT = range(1, 7)  # LookupScope
SERIAL, SIREN = b'5CG8123ABC', b'213105554'


def read_request_types():
    """Returns the field number of each type of request, by name."""
    schema = pathlib.Path('proto/wire/control.proto').read_text()
    body = re.search(r'^message Request {\s*oneof body {(.*?)^  }', schema, re.S | re.M)[1]
    return {name: int(number) for name, number in re.findall(r'^ +\w+ (\w+) = (\d+)', body, re.M)}


TYPES = read_request_types()


def request(name, *fields):
    return pack([[TYPES[name], list(fields)]])


def lookup(scope, query, *fields):
    return request('lookup', [1, query], [2, scope], *fields)


def lookup_list(count, *fields):
    return request('lookup', [2, LIST], *([3, b'5CG8%06d' % i] for i in range(count)), *fields)


def parse(message):
    return dict(read_fields(message))


def check_answered(reply):
    assert REFUSAL not in reply, f'the request was refused: {parse(reply[REFUSAL])[2].decode()}'


def wait_until(what, condition):
    deadline = time.monotonic() + TIMEOUT_S
    while not condition():
        assert time.monotonic() < deadline, f'not within {TIMEOUT_S} s: {what}'
        time.sleep(0.002)


class Client:
    """A connection to the control socket of a node."""

    def __init__(self, name):
        self.socket = socket.socket(socket.AF_UNIX)
        self.socket.settimeout(TIMEOUT_S)
        self.socket.connect(str(WORK / name / 'tracd.sock'))

    def send(self, *requests):
        self.socket.sendall(b''.join(map(framed, requests)))

    def read(self, size):
        data = b''
        while len(data) < size:
            piece = self.socket.recv(size - len(data))
            assert piece, 'tracd has closed the connection'
            data += piece
        return data

    def receive(self):
        return parse(self.read(struct.unpack('>I', self.read(4))[0]))

    def ask(self, message):
        self.send(message)
        return self.receive()

    def has_unread_requests(self):
        return any(fcntl.ioctl(self.socket, termios.TIOCOUTQ, bytes(4)))

    def has_reply(self):
        return bool(select.select([self.socket], [], [], 0)[0])

    def close(self):
        self.socket.close()


class Member(Peer):
    """A member that asks a hub over gossip."""
    nonce = 0

    def send_question(self, message):
        self.nonce += 1
        self.send(ASK, [[1, self.nonce], [2, 0], [3, message]])

    def ask(self, message):
        """Returns the Reply in the hub's answer, which must fit into one piece."""
        self.send_question(message)
        answer = {}
        while answer.get(1) != self.nonce:
            answer = self.receive(ANSWER)[1]
        assert answer.get(3), 'the hub has no time for this member'
        assert answer[3] == len(answer[4]), 'the answer has several pieces'
        return parse(parse(answer[4])[3])

    def close(self):
        self.stream.close()
        self.socket.close()


class Brakes(ctypes.Structure):
    """The struct of brakes.c."""
    _fields_ = [(name, ctypes.c_int64)
                for name in ('frozen_ns', 'ahead_s', 'holds_flush', 'is_flushing')]


def read_pid(name):
    return int((WORK / name / 'pid').read_text())


@contextlib.contextmanager
def suspended(name):
    """Suspends a node. Its tracd-net continues, so that its connections stay open."""
    pid = read_pid(name)
    os.kill(pid, signal.SIGSTOP)
    try:
        stat = pathlib.Path(f'/proc/{pid}/stat')
        wait_until(f'{name} is suspended', lambda: ') T ' in stat.read_text())
        yield
    finally:
        os.kill(pid, signal.SIGCONT)


class Node:
    """A running tracd."""

    def __init__(self, name):
        self.name = name
        self.client = Client(name)
        self.gate = WORK / name / 'gate'
        with open(WORK / f'{name}.brakes', 'r+b') as file:
            self.brakes = Brakes.from_buffer(mmap.mmap(file.fileno(), 0))

    def has_pending_answer(self):
        """True if an answer to this process waits for the worker thread or for hubs."""
        return bool(parse(self.client.ask(request('progress'))[TYPES['progress']]).get(1))

    def catch_up(self):
        """Returns when the event loop has handled everything that was ready before the call."""
        for _ in range(3):
            self.client.ask(request('progress'))

    def submit(self, *requests):
        """Sends requests on a new connection, and returns it when tracd has handled them."""
        client = Client(self.name)
        client.send(*requests)
        wait_until('tracd reads the requests', lambda: not client.has_unread_requests())
        self.catch_up()
        return client

    @contextlib.contextmanager
    def braked(self, name, value):
        setattr(self.brakes, name, value)
        try:
            yield
        finally:
            setattr(self.brakes, name, 0)

    def timers_frozen(self):
        """No timeout expires, and the journal is committed only on demand."""
        return self.braked('frozen_ns', time.monotonic_ns())

    def date_changed(self):
        """The node must compare its clock with that of a server again."""
        return self.braked('ahead_s', DATE_CHANGE_S)

    def is_answered_by_hub(self):
        return 1 in parse(self.client.ask(lookup(DEVICE, SERIAL)).get(ASKED, b''))

    @contextlib.contextmanager
    def hub_silent(self, hub):
        """The only hub of this workshop stays connected, but does not answer."""
        wait_until(f'{hub} answers', self.is_answered_by_hub)
        with suspended(hub):
            yield

    def flush_held(self):
        """The event loop waits in its next fdatasync()."""
        return self.braked('holds_flush', 1)

    @contextlib.contextmanager
    def worker_held(self):
        """The worker thread does not begin its next task (tests/lib/gate.c)."""
        self.gate.mkdir()
        try:
            yield
        finally:
            opened = self.gate.rename(self.gate.with_name('opened'))
            (opened / 'waiting').unlink(missing_ok=True)
            opened.rmdir()

    def wait_for_held_worker(self):
        wait_until('the worker thread has a task', (self.gate / 'waiting').exists)
