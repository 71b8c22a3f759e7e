#!/usr/bin/python3
"""A person at a terminal, for scan/scan.sh: typist.py LINE... -- COMMAND...

Types each line when the command asks for one, and prints what the terminal shows. The line ^C is
Ctrl-C. With AGREES=1 it says yes to whatever is to be recorded. Exits as the command does.
"""
import os
import pty
import sys

split = sys.argv.index("--")
pid, terminal = pty.fork()
if pid == 0:
    os.execvp(sys.argv[split + 1], sys.argv[split + 1:])


def read():
    """What comes next; b"" at the end, which Linux tells by an error."""
    try:
        return os.read(terminal, 4096)
    except OSError:
        return b""


def asked():
    """Prints all up to the next question, and returns it."""
    shown = b""
    while not shown.endswith((b": ", b"? ")):
        piece = read()
        if not piece:
            break
        shown += piece
    sys.stdout.buffer.write(shown)
    return shown


for line in sys.argv[1:split]:
    while asked().endswith(b"(y/n): ") and os.environ.get("AGREES"):
        os.write(terminal, b"y\n")
    # an Enter as fast as this one would be a scanner's, so a person's has a blank before it
    os.write(terminal, b"\x03" if line == "^C" else (line or " ").encode() + b"\n")
while piece := read():
    sys.stdout.buffer.write(piece)
sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]) != 0)
