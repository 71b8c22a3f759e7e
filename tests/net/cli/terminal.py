#!/usr/bin/python3
"""Runs a command at a terminal of 100 columns, and prints what it showed.

usage: terminal.py [PROMPT=ANSWER...] -- COMMAND...
Each answer is typed when its prompt has appeared. The exit status is that of the command.
"""
import fcntl
import os
import pty
import signal
import struct
import sys
import termios

split = sys.argv.index('--')
dialogue = [pair.split('=', 1) for pair in sys.argv[1:split]]
pid, terminal = pty.fork()
if pid == 0:
    fcntl.ioctl(0, termios.TIOCSWINSZ, struct.pack('HHHH', 40, 100, 0, 0))
    os.environ.update(TRAC_PAGER='', NO_COLOR='1')
    os.execvp(sys.argv[split + 1], sys.argv[split + 1:])
signal.alarm(300)  # An unexpected question would wait for ever.
unread = b''
while True:
    try:
        shown = os.read(terminal, 65536)
    except OSError:
        break
    sys.stdout.buffer.write(shown.replace(b'\r', b''))
    sys.stdout.flush()
    unread += shown
    if dialogue and dialogue[0][0].encode() in unread:
        os.write(terminal, dialogue.pop(0)[1].encode() + b'\n')
        unread = b''
if dialogue:
    sys.exit(f'terminal.py: never asked: {dialogue[0][0]}')
sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
