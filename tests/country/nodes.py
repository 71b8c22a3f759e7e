"""Nodes of a whole country on one machine: real daemons, one network namespace for each region."""
import os
import signal
import socket
import subprocess
import time

# whatever is started ends with this program
WITH_US = ["setpriv", "--pdeathsig", "KILL"]
NSENTER = [*WITH_US, "nsenter", "--net=/proc/%d/ns/net"]


def varint(data, at):
    value = shift = 0
    while True:
        value |= (data[at] & 127) << shift
        at, shift = at + 1, shift + 7
        if data[at - 1] < 128:
            return value, at


def fields(message):
    """The numbers and texts of a protobuf message, by field."""
    out, at = {}, 0
    while at < len(message):
        tag, at = varint(message, at)
        if tag & 7 == 0:
            out[tag >> 3], at = varint(message, at)
        elif tag & 7 == 1:
            out[tag >> 3], at = message[at:at + 8], at + 8
        else:
            size, at = varint(message, at)
            out[tag >> 3], at = message[at:at + size], at + size
    return out


class Place:
    """A network of its own, which is linked to the others by a bridge and can be cut off."""

    def __init__(self, number):
        self.address = "10.99.%d.1" % number
        self.end = "c%d" % number
        self.holder = subprocess.Popen([*WITH_US, "unshare", "--net", "sh", "-c", "echo; exec sleep 7200"],
                                       stdout=subprocess.PIPE)
        self.holder.stdout.readline()
        pid = self.holder.pid
        run("ip", "link", "add", self.end, "type", "veth", "peer", "name", "wan", "netns", str(pid))
        run("ip", "link", "set", self.end, "master", "country", "up")
        self.enter = [word % pid if "%d" in word else word for word in NSENTER]
        run(*self.enter, "ip", "addr", "add", self.address + "/16", "dev", "wan")
        run(*self.enter, "ip", "link", "set", "wan", "up")
        run(*self.enter, "ip", "link", "set", "lo", "up")

    def cut(self, off):
        run("ip", "link", "set", self.end, "down" if off else "up")


def run(*words):
    subprocess.run(words, check=True, stdout=subprocess.DEVNULL)


class Node:
    def __init__(self, top, name, place, programs):
        self.home, self.name, self.place, self.programs = os.path.join(top, name), name, place, programs
        self.process = self.control = None

    def trac(self, *words, check=True):
        done = subprocess.run([self.programs + "/trac", "--home", self.home, *words],
                              capture_output=True, text=True, check=False)
        if check and done.returncode:
            raise RuntimeError("%s: trac %s: %s" % (self.name, " ".join(words), done.stderr))
        return done

    def launch(self):
        """Starts tracd without waiting for it."""
        with open(self.home + "/log", "a", encoding="utf-8") as log:
            self.process = subprocess.Popen([*self.place.enter, self.programs + "/tracd", "--home",
                                             self.home], stderr=log, stdout=log)

    def start(self):
        self.launch()
        wait_for(self.name + " answers", 90, self.status)

    def kill(self, how=signal.SIGKILL):
        self.process.send_signal(how)
        self.process.wait()
        self.process = self.control = None

    def status(self):
        """The fields of StatusReply, or {} while it does not answer."""
        try:
            if not self.control:
                self.control = socket.socket(socket.AF_UNIX)
                self.control.settimeout(30)
                self.control.connect(self.home + "/tracd.sock")
            self.control.sendall(b"\0\0\0\2\x1a\0")
            size = int.from_bytes(self.control.recv(4, socket.MSG_WAITALL), "big")
            reply = self.control.recv(size, socket.MSG_WAITALL)
            return fields(fields(reply)[4])
        except (OSError, KeyError, IndexError):
            self.control = None
            return {}


OWN_SIZE, PUBLISHED, ENTRIES, LINKS, MEMBERS, MISSING, OWN_SCOPE, AT_TWO = 5, 6, 7, 9, 10, 14, 35, 36


def wait_for(what, seconds, is_so):
    """Waits for a state; returns how long it took."""
    began = time.monotonic()
    while not is_so():
        if time.monotonic() - began > seconds:
            raise RuntimeError("not within %d s: %s" % (seconds, what))
        time.sleep(0.05)
    return time.monotonic() - began


def read_stat(pid):
    """The fields of /proc/PID/stat behind the name; None: it has ended."""
    try:
        with open("/proc/%d/stat" % pid, encoding="utf-8") as stat:
            return stat.read().rsplit(")", 1)[1].split()
    except OSError:
        return None


def below(first):
    """That process and all that descend from it, with their fields of stat."""
    stats = {int(entry): read_stat(int(entry)) for entry in os.listdir("/proc") if entry.isdigit()}
    found, new = {}, [first]
    while new:
        found.update((pid, stats[pid]) for pid in new if stats.get(pid))
        new = [pid for pid, stat in stats.items() if stat and pid not in found and int(stat[1]) in found]
    return found


def work_s():
    """Processor time that all daemons have used."""
    ours = below(os.getpid())
    ours.pop(os.getpid())
    return sum(int(stat[11]) + int(stat[12]) for stat in ours.values()) / os.sysconf("SC_CLK_TCK")


def pss_mb(pid):
    """Memory of a daemon with its children, shared pages divided among who shares them."""
    total = 0
    for each in below(pid):
        with open("/proc/%d/smaps_rollup" % each, encoding="utf-8") as maps:
            total += sum(int(line.split()[1]) for line in maps if line.startswith("Pss:"))
    return total / 1024
