"""A proxy in the place of tracd's socket, which breaks a chosen request."""
import contextlib
import itertools
import os
import socket
import struct
import threading
from typing import NamedTuple


class Break(NamedTuple):
    request: int  # counted from 0, over all connections
    is_delivered: bool  # tracd receives the request, and only its answer is lost
    lasts: bool  # all later requests fail too


def read_message(connection):
    head = connection.recv(4, socket.MSG_WAITALL)
    if len(head) < 4:
        raise ConnectionError
    return head + connection.recv(struct.unpack('>I', head)[0], socket.MSG_WAITALL)


class Proxy:
    def __init__(self, home):
        self.path, self.real = home + '/tracd.sock', home + '/../real.sock'
        self.lock = threading.Lock()
        self.plan, self.requests, self.has_broken = None, 0, False
        # A lasting break refuses connections, for which some commands wait a whole minute.
        self.refuses = False
        os.link(self.path, self.real)
        self.listen()

    def listen(self):
        self.server = socket.socket(socket.AF_UNIX)
        self.server.bind(self.path + '.new')
        self.server.listen()
        os.rename(self.path + '.new', self.path)
        threading.Thread(target=self.accept, args=[self.server], daemon=True).start()

    def close(self):
        os.rename(self.real, self.path)

    def accept(self, server):
        with server, contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self.serve, args=[server.accept()[0]], daemon=True).start()

    def judge_next(self):
        """Returns whether the next request reaches tracd, and whether its answer returns."""
        with self.lock:
            plan, number = self.plan, self.requests
            self.requests += 1
            if plan and number == plan.request:
                self.has_broken = True
                if plan.lasts and self.refuses:
                    self.server.shutdown(socket.SHUT_RDWR)
                return plan.is_delivered, False
            is_up = not (plan and plan.lasts and self.has_broken)
            return is_up, is_up

    def serve(self, client):
        with client, socket.socket(socket.AF_UNIX) as tracd, contextlib.suppress(ConnectionError):
            tracd.connect(self.real)
            is_answered = True
            while is_answered:
                request = read_message(client)
                is_delivered, is_answered = self.judge_next()
                if is_delivered:
                    tracd.sendall(request)
                    answer = read_message(tracd)
                if is_answered:
                    client.sendall(answer)

    @contextlib.contextmanager
    def breaking(self, plan):
        with self.lock:
            self.plan, self.requests, self.has_broken = plan, 0, False
        yield
        with self.lock:
            self.plan = None
        if self.has_broken and plan.lasts and self.refuses:
            self.listen()

    def breaks(self):
        """Returns each way to break each request of the run that has just ended."""
        assert self.requests, 'no request went through the proxy'
        ways = itertools.product(range(self.requests), [False, True], [False, True])
        return [Break(*way) for way in ways]
