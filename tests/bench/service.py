#!/usr/bin/env python3
"""Runs tracd under the watchdog of tracd.service, and measures it.

usage: service.py RESULT TRACD --home HOME

SIGTERM stops tracd. The file RESULT then receives these numbers, on one line:
- the longest time for which the event loop did not answer, in ms;
- the most anonymous memory of the main process, in MB;
- its processor time, in ms;
- the longest rewrite of the database, in ms, which the first and third numbers exclude.
"""
import os
import re
import select
import signal
import socket
import struct
import subprocess
import sys
import time
from pathlib import Path

UNIT = (Path(__file__).parents[2] / 'systemd/tracd.service').read_text()
WATCHDOG_S = int(re.search(r'^WatchdogSec=(\d+)$', UNIT, re.M)[1])
INTERVAL_S = 0.02
# Request.progress of control.proto, which tracd answers without reading its database.
PROBE = struct.pack('>I', 3) + b'\xf2\x05\x00'


class Service:
    def __init__(self, command, notify_path):
        self.home = command[-1]
        self.notices = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        self.notices.bind(notify_path)
        self.process = subprocess.Popen(command, env={**os.environ, 'NOTIFY_SOCKET': notify_path})
        self.control = None
        self.asked_at = None
        self.alive_at = None
        self.watchdog_s = WATCHDOG_S
        self.rewrite_start = None
        self.stall_s = self.rewrite_s = self.cpu_s = self.rewrite_cpu_s = self.memory_kb = 0

    def sample(self):
        folder = Path(f'/proc/{self.process.pid}')
        memory = re.search(r'^RssAnon:\s*(\d+)', (folder / 'status').read_text(), re.M)
        self.memory_kb = max(self.memory_kb, int(memory[1]) if memory else 0)
        ticks = (folder / 'stat').read_text().split()[13:15]
        self.cpu_s = sum(map(int, ticks)) / os.sysconf('SC_CLK_TCK')

    def note_wait(self, now):
        if self.asked_at and not self.rewrite_start:
            self.stall_s = max(self.stall_s, now - self.asked_at)

    def set_watchdog(self, seconds, now):
        """tracd extends its watchdog only while it rewrites the database."""
        self.sample()
        self.note_wait(now)
        self.watchdog_s = seconds
        if seconds > WATCHDOG_S:
            self.rewrite_start = now, self.cpu_s
        elif self.rewrite_start:
            self.rewrite_s = max(self.rewrite_s, now - self.rewrite_start[0])
            self.rewrite_cpu_s += self.cpu_s - self.rewrite_start[1]
            self.rewrite_start = None
            self.asked_at = self.asked_at and now

    def read_notice(self):
        notice = dict(line.split('=', 1) for line in self.notices.recv(4096).decode().split('\n'))
        now = time.monotonic()
        if notice.keys() & {'READY', 'WATCHDOG', 'WATCHDOG_USEC'}:
            self.alive_at = now
        if 'READY' in notice:
            self.control = socket.socket(socket.AF_UNIX)
            self.control.connect(f'{self.home}/tracd.sock')
        if 'WATCHDOG_USEC' in notice:
            self.set_watchdog(int(notice['WATCHDOG_USEC']) / 1e6, now)
        if 'STOPPING' in notice:
            self.control = self.asked_at = None

    def read_answer(self):
        self.note_wait(time.monotonic())
        self.asked_at = None
        if not self.control.recv(4096):
            self.control = None

    def step(self):
        self.sample()
        sockets = [self.notices, self.control] if self.asked_at else [self.notices]
        ready = select.select(sockets, [], [], INTERVAL_S)[0]
        try:
            if self.notices in ready:
                self.read_notice()
            elif ready:
                self.read_answer()
            elif self.control and not self.asked_at:
                self.control.send(PROBE)
                self.asked_at = time.monotonic()
        except ConnectionError:  # tracd has ended.
            self.control = self.asked_at = None
        if self.alive_at and time.monotonic() - self.alive_at > self.watchdog_s:
            print(f'the watchdog ends tracd after {self.watchdog_s} s', file=sys.stderr)
            self.process.send_signal(signal.SIGABRT)
            self.alive_at = None

    def result(self):
        return (self.stall_s * 1000, self.memory_kb / 1024,
                (self.cpu_s - self.rewrite_cpu_s) * 1000, self.rewrite_s * 1000)


def main(result, *command):
    notify_path = Path(f'{result}.sock')
    notify_path.unlink(missing_ok=True)
    service = Service(command, str(notify_path))
    signal.signal(signal.SIGTERM, lambda *_: service.process.terminate())
    while service.process.poll() is None:
        service.step()
    Path(result).write_text(' '.join(str(round(number)) for number in service.result()) + '\n')
    return service.process.returncode != 0


if __name__ == '__main__':
    sys.exit(main(*sys.argv[1:]))
