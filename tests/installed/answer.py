"""Runs a command on a terminal, answers what ssh and trac ask there, and leaves pagers.
usage: answer.py COMMAND..."""
import os
import pty
import signal
import sys

ANSWERS = {b"(yes/no": b"yes\n", b"assword:": b"four-words\n", b"(Enter: later)": b"\n", b"lines 1-": b"q"}
shown = b""


def read(terminal):
    global shown
    data = os.read(terminal, 1024)
    shown += data
    for question, answer in ANSWERS.items():
        if question in shown:
            os.write(terminal, answer)
            shown = b""
    return data


signal.alarm(300)  # an unknown question must fail the test, not hang it
sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:], read)))
