#!/usr/bin/python3
"""France on one machine: an authority, 13 hubs and the 397 workshops of the study, each a real tracd.

    country.py PROGRAMS [WORKSHOPS]

Prints what it costs, and fails if anything is lost or hubs differ in the end. Each region has a network
of its own, so that it can be cut off. Needs unshare, nsenter and ip. With fewer than 50 workshops, as in
make check-all, it checks the behaviour and omits the long measurements.
"""
import csv
import json
import os
import random
import re
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import time
import unicodedata

if os.environ.get("COUNTRY") != "inside":
    user = [] if os.getuid() == 0 else ["--user", "--map-root-user"]
    unshare = ["unshare", *user, "--net", "--mount"]
    if subprocess.run([*unshare, "true"], check=False).returncode:
        print("not possible: this user may not create network namespaces")
        sys.exit(0)
    os.execvpe("unshare", [*unshare, sys.executable, *sys.argv], {**os.environ, "COUNTRY": "inside"})

sys.path.insert(0, os.path.dirname(__file__))
import nodes  # noqa: E402  (the namespace comes first)
from nodes import Node, Place, wait_for  # noqa: E402

NETWORK = "country.example"
# The hub of overseas départements is that of Île-de-France.
HUBS = {"84": "lyon", "27": "dijon", "53": "rennes", "24": "orleans", "94": "ajaccio", "44": "strasbourg",
        "32": "lille", "11": "paris", "28": "rouen", "75": "bordeaux", "76": "toulouse", "52": "nantes",
        "93": "marseille"}
PORT = 7465
MEASURED_FROM = 50     # workshops


def say(text, *values):
    print("%6.1f s  %s" % (time.monotonic() - BEGAN, text % values), flush=True)


def slug(text):
    plain = unicodedata.normalize("NFKD", text).encode("ascii", "ignore").decode().lower()
    return re.sub("[^a-z0-9]+", "-", plain).strip("-")[:40].strip("-") or "atelier"


def serial_of(number):
    """A serial number as HP writes them."""
    return "5CG8%03d%sK%s" % (number % 1000, "BCDFGHJKLMNPQRSTVWXZ"[number // 1000], "LMNP"[number % 4])


def read_workshops(count):
    """Name, title and region's hub of each workshop of the list."""
    with open("conf/departements.csv", encoding="utf-8") as rows:
        region = {row["code_departement"]: row["code_region"] for row in csv.DictReader(rows)}
    with open("conf/ateliers.csv", encoding="utf-8") as rows:
        found = list(csv.DictReader(rows))
    step = max(1, len(found) // count)
    seen = {}
    for row in found[::step][:count]:
        name = slug(row["nom"])
        seen[name] = seen.get(name, 0) + 1
        if seen[name] > 1:
            name += "-%d" % seen[name]
        yield name, row["nom"][:100], HUBS.get(region.get(row["code_departement"]), "paris")


class Country:
    def __init__(self, programs, count):
        self.top = tempfile.mkdtemp(prefix="country-")
        nodes.run("ip", "link", "set", "lo", "up")
        nodes.run("ip", "link", "add", "country", "type", "bridge")
        nodes.run("ip", "link", "set", "country", "up")
        self.places = {hub: Place(i + 1) for i, hub in enumerate(HUBS.values())}
        self.is_measured = count >= MEASURED_FROM
        self.authority = Node(self.top, "authority", self.places["paris"], programs)
        self.hubs = [Node(self.top, "hub-" + hub, place, programs) for hub, place in self.places.items()]
        self.workshops = []
        self.list = list(read_workshops(count))
        for name, _, hub in self.list:
            self.workshops.append(Node(self.top, name, self.places[hub], programs))
        self.recorded = 0
        self.serials = []

    def all(self):
        return [self.authority, *self.hubs, *self.workshops]

    def make(self):
        """Homes and requests, and one command that admits all."""
        a = self.authority
        a.trac("init", "authority", "--network", NETWORK, "--name", "authority", "--listen",
               "*:%d" % (PORT + 1), "--address", "%s:%d" % (a.place.address, PORT + 1))
        with open(a.home + "/authority.vkey", encoding="utf-8") as file:
            vkey = file.read().strip()
        a.start()
        link_key = a.trac("status", "--json").stdout.split('"link_key": "')[1].split('"')[0]
        join = "%s@%s:%d" % (link_key, a.place.address, PORT + 1)
        for hub in self.hubs:
            hub.trac("init", "hub", "--authority", vkey, "--name", hub.name, "--peer", join, "--listen",
                     "*:%d" % PORT, "--address", "%s:%d" % (hub.place.address, PORT))
        for node, (_, title, _) in zip(self.workshops, self.list):
            node.trac("init", "workshop", "--authority", vkey, "--name", node.name, "--title", title,
                      "--peer", join, "--commune", "31555")
        requests = []
        for node in [*self.hubs, *self.workshops]:
            requests.append(node.home + "/request")
            node.trac("member", "request", "-o", requests[-1])
        say("%d homes are made", len(requests) + 1)
        a.trac("member", "admit", *requests)
        say("all are admitted in one command")

    def start(self):
        for node in [*self.hubs, *self.workshops]:
            node.launch()
        say("all are started")
        self.settle("all know all members", nodes.MEMBERS, self.authority.status()[nodes.MEMBERS])
        self.settle("workshops keep their own", nodes.OWN_SCOPE, 1, self.workshops)

    def settle(self, what, field, value, among=None, seconds=300):
        """Waits until all nodes say that; asks each only until it does."""
        left = list(among or self.all())

        def is_so():
            left[:] = [node for node in left if node.status().get(field) != value]
            return not left
        try:
            wait_for(what, seconds, is_so)
        except RuntimeError as late:
            raise RuntimeError("%s: %s" % (late, ", ".join(n.name for n in left[:5]))) from late
        say("%s", what)

    def record(self, node, kind="received", *words):
        self.recorded += 1
        serial = serial_of(self.recorded)
        node.trac("record", "--quiet", kind, "serial=" + serial, "maker=HP", "origin=external",
                  "donor_type=company", "commune=31555", *words)
        self.serials.append(serial)
        return serial

    def know_all(self, seconds=120):
        wait_for("all hubs hold %d events" % self.recorded, seconds, lambda: all(
            hub.status().get(nodes.ENTRIES) == self.recorded for hub in self.hubs))

    def idle_s(self, seconds=10):
        """Processor time a second while nothing happens."""
        before, began = nodes.work_s(), time.monotonic()
        time.sleep(seconds)
        return (nodes.work_s() - before) / (time.monotonic() - began)

    def end(self):
        for node in self.all():
            if node.process:
                node.process.send_signal(signal.SIGTERM)
        for node in self.all():
            if node.process:
                node.process.wait()
        for place in self.places.values():
            place.holder.kill()
        shutil.rmtree(self.top)


def all_record(c):
    for node in c.workshops:
        c.record(node)
    c.know_all()
    say("each workshop has recorded, and all hubs hold it")


def first_events(c, figures):
    time.sleep(45)     # what follows from the start is over by then
    idle = c.idle_s()
    figures["idle, of two cores"] = "%.1f %%" % (100 * idle / 2)
    before, began = nodes.work_s(), time.monotonic()
    all_record(c)
    c.idle_s(5)
    passed = time.monotonic() - began
    used = nodes.work_s() - before - idle * passed
    figures["an event, all nodes together"] = "%.2f s" % (used / len(c.workshops))


def news(c, figures, count=100):
    """Two events a second: how long until the last hub has each."""
    late = []
    for _ in range(count):
        began = time.monotonic()
        c.record(random.choice(c.workshops))
        c.know_all()
        late.append(time.monotonic() - began)
        time.sleep(max(0, 0.5 - late[-1]))
    late.sort()
    figures["known at all hubs, p50"] = "%.2f s" % statistics.median(late)
    figures["known at all hubs, p99"] = "%.2f s" % late[int(0.99 * len(late)) - 1]
    say("%d events at two a second", count)


def has_two_hubs(c, node):
    """Whether a lookup succeeds without a remark about missing hubs."""
    done = node.trac("show", c.serials[6], check=False)
    return done.returncode == 0 and " hub" not in done.stdout


def look_afar(c, figures, count=100):
    """Devices of others, shown by way of hubs."""
    took = []
    for _ in range(count):
        node = random.choice(c.workshops)
        began = time.monotonic()
        done = node.trac("show", random.choice(c.serials), check=False)
        took.append(time.monotonic() - began)
        if done.returncode or "this node only" in done.stdout or "no second hub" in done.stdout:
            raise RuntimeError("%s: %s%s" % (node.name, done.stdout, done.stderr))
    figures["trac show of a device elsewhere, p50"] = "%.0f ms" % (1000 * statistics.median(took))
    say("%d devices were shown elsewhere", count)


def trouble(c):
    third = c.workshops[::3]
    for node in third:
        node.kill()
    for node in third:
        node.start()
        c.record(node)
    c.know_all()
    say("a third was killed, and records again")
    place = c.places["toulouse"]
    inside = [node for node in c.workshops if node.place is place]
    place.cut(True)
    for node in [*inside, *c.workshops[:20]]:
        if node not in inside or node.status():
            c.record(node)
    time.sleep(5)
    place.cut(False)
    c.know_all(200)
    say("a region was cut off, recorded, and is healed")
    hub = c.hubs[6]
    hub.kill(signal.SIGTERM)
    for node in c.workshops[1::10]:
        c.record(node)
    hub.launch()
    asking = [subprocess.Popen([n.programs + "/trac", "--home", n.home, "show", c.serials[0]],
                               stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
              for n in c.workshops]
    if any([each.wait() for each in asking]):
        raise RuntimeError("somebody got no answer after the outage of a hub")
    c.know_all()
    say("a hub was away, and all asked at once")


def life(node, serial):
    """What a node says of a device: its state, and all its events."""
    done = node.trac("show", serial, "--json", check=False)
    found = json.loads(done.stdout or "{}").get("devices") or [{}]
    return found[0].get("state"), found[0].get("data"), found[0].get("holder"), [
        event["reference"] for event in found[0].get("events", [])]


def journey(c):
    """A device passes four workshops: one is revoked, one is off, one is of a released version."""
    path, reader = c.workshops[:4], c.workshops[-1]
    released = subprocess.run(["tests/lib/released.sh"], capture_output=True, text=True, check=False)
    if released.returncode == 1:
        print("missing: the released commit is not in this clone")
    elif released.returncode:
        sys.exit("a released version does not build: " + released.stderr)
    else:
        path[2].kill(signal.SIGTERM)
        path[2].programs = released.stdout.rstrip("\n")
        path[2].start()
    serial = c.record(path[0])
    for giver, taker in zip(path, path[1:]):
        giver.trac("record", "--quiet", "transfer_sent", "serial=" + serial, "maker=HP", "commune=31555",
                   "recipient=" + taker.name, "nature=ownership")
        taker.trac("record", "--quiet", "received", "serial=" + serial, "maker=HP", "commune=31555",
                   "origin=network")
        c.recorded += 2
    c.know_all()
    c.authority.trac("member", "revoke", "--reason", "retired", path[0].name)
    path[1].kill(signal.SIGTERM)
    whole = life(c.hubs[0], serial)
    if len(whole[3]) != 7:
        raise RuntimeError("a hub shows %d of 7 events" % len(whole[3]))
    wait_for("a fifth workshop shows what a hub does", 60, lambda: life(reader, serial) == whole)
    path[1].start()
    say("a device has passed four workshops, and a fifth shows its whole life")


def fire(c):
    """Two hubs are lost for good, and nobody tells the others."""
    for hub in (c.hubs[3], c.hubs[8]):
        hub.kill()
        shutil.rmtree(hub.home)
        c.hubs.remove(hub)
    for node in c.workshops[1::3]:
        c.record(node)
    c.know_all(200)
    for node in c.workshops[1::10]:
        wait_for(node.name + " is answered by two hubs", 150, lambda: has_two_hubs(c, node))
    say("two hubs are lost, and everybody has found others")


def compare_hubs(c):
    lists = {hub.name: hub.trac("members", "--json").stdout for hub in c.hubs}
    held = {name: re.findall(r'"held": (\d+)', text) for name, text in lists.items()}
    if len(set(map(tuple, held.values()))) != 1:
        raise RuntimeError("hubs differ in the end")
    say("all hubs hold the same")


def main():
    count = int(sys.argv[2]) if len(sys.argv) > 2 else 397
    c = Country(os.path.abspath(sys.argv[1]), count)
    figures = {}
    try:
        c.make()
        c.start()
        if c.is_measured:
            first_events(c, figures)
            news(c, figures)
            look_afar(c, figures)
        else:
            all_record(c)
            wait_for("each workshop is answered by two hubs", 150,
                     lambda: all(has_two_hubs(c, node) for node in c.workshops))
            look_afar(c, figures, count)
        trouble(c)
        journey(c)
        fire(c)
        compare_hubs(c)
        memory = sorted(nodes.pss_mb(node.process.pid) for node in c.workshops[::10])
        figures["memory of a workshop (PSS), median"] = "%.1f MB" % statistics.median(memory)
        figures["the whole"] = "%.0f s" % (time.monotonic() - BEGAN)
    finally:
        for what, value in figures.items():
            print("%-40s %s" % (what, value), flush=True)
        c.end()


BEGAN = time.monotonic()
main()
