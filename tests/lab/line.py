"""A subscriber line between two tun devices, with a rate, a delay and random loss.

The line carries IP packets, so TCP reacts to it as it does to a real one.
"""
import collections
import fcntl
import os
import random
import select
import struct
import threading
import time

TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x0001, 0x1000
DOWN, UP = 0, 1
QUEUE_S = 1  # A packet that would wait longer than this is dropped.


def open_tun(name):
    fd = os.open('/dev/net/tun', os.O_RDWR)
    fcntl.ioctl(fd, TUNSETIFF, struct.pack('16sH', name.encode(), IFF_TUN | IFF_NO_PI))
    return fd


class Line:
    def __init__(self, router_device, host_device):
        self.ends = open_tun(router_device), open_tun(host_device)
        self.shape()

    def start(self):
        for direction in DOWN, UP:
            threading.Thread(target=self.carry, args=(direction,), daemon=True).start()

    def shape(self, kbit=1e6, round_trip=0, loss=0, up=None):
        """Sets the rates in kbit/s, the round trip in seconds, and the share of lost packets."""
        self.kbit, self.delay, self.loss = (kbit, up or kbit), round_trip / 2, loss

    def carry(self, direction):
        source, target = self.ends[direction], self.ends[1 - direction]
        queue, idle_at, dice = collections.deque(), 0, random.Random(direction)
        while True:
            pause = max(0, queue[0][0] - time.monotonic()) if queue else 1
            if select.select([source], [], [], pause)[0]:
                packet, now = os.read(source, 65536), time.monotonic()
                if dice.random() >= self.loss and idle_at - now < QUEUE_S:
                    idle_at = max(idle_at, now) + len(packet) * 8 / 1000 / self.kbit[direction]
                    queue.append((idle_at + self.delay, packet))
            while queue and queue[0][0] <= time.monotonic():
                os.write(target, queue.popleft()[1])
