#!/usr/bin/env python3
"""Plays seeded stories of three running workshops, and compares the results with the truth.

usage: three_workshops.py BIN WORK FIRST:END    (tests/net/device/keeper-world.sh starts the nodes)

Devices arrive, are wiped, move between workshops and are handed over. Senders forget shipments, and
volunteers type the serial number of a device or disk that another workshop has. While the mistakes
stand, no device with data may be certified as erased, and each workshop must have its own devices
in stock. After the corrections and confirmations, every result must equal the truth.
"""
import collections
import dataclasses
import json
import random
import shutil
import subprocess
import sys
import time

WORKSHOPS = ("alpha", "beta", "gamma")
DEVICES = 4
SEEDS_AT_ONCE = 100
NOT_ERASED = ("left_with_data", "left_unknown", "erasure_failed", "not_erased_yet",
              "never_arrived", "erasure_doubtful")


@dataclasses.dataclass
class Device:
    serial: str
    route: list
    is_clean: bool = False
    has_left: bool = False
    has_typo: bool = False
    forgotten: list = dataclasses.field(default_factory=list)
    events: list = dataclasses.field(default_factory=list)

    def add(self, day, kind, workshop=None, **fields):
        event = dict(kind=kind, serial=self.serial, maker="HP", date=f"2026-03-{day:02}",
                     id=f"{self.serial}-{len(self.events)}", **fields)
        self.events.append((workshop or self.route[-1], event))


def disk_of(device):
    return {"medium.serial": "WD" + device.serial, "medium.type": "hdd"}


def live(rng, serial):
    """Returns a device with its true events, except for the shipments that were forgotten."""
    d, day = Device(serial, [rng.choice(WORKSHOPS)]), rng.randint(1, 6)
    d.add(day, "received", origin="external", donor_type="company", device_type="laptop")
    for _ in range(rng.randint(1, 5)):
        day += rng.randint(1, 3)
        action = rng.choice(("inventory", "wipe", "wipe", "transfer", "transfer"))
        if action == "inventory":
            d.add(day, "identified", device_type="laptop", **disk_of(d))
        elif action == "wipe":
            d.is_clean = rng.random() < 0.6
            result = "success" if d.is_clean else "failure"
            d.add(day, "data_erased", level="clear", technique="overwrite", tool="nwipe",
                  verification="full", verification_result=result, result=result, **disk_of(d))
        else:
            sender = d.route[-1]
            d.route.append(rng.choice([w for w in WORKSHOPS if w != sender]))
            if rng.random() < 0.4:
                d.forgotten.append((sender, d.route[-1]))
            else:
                d.add(day, "transfer_sent", sender, recipient=d.route[-1], nature="possession")
            day += 1
            d.add(day, "received", origin="network")
    if rng.random() < 0.5:
        d.has_left = True
        d.add(day + 1, "made_available", mode="donation", recipient_type="final_user",
              public="association", department="31")
    return d


def mistype(rng, devices, mistakes):
    """Returns the typed events and those that correct them, both with their authors."""
    typed, corrections = [], []
    for d in devices:
        for workshop, event in d.events:
            victims = [v for v in devices if workshop not in v.route]
            is_wipe = event.get("result") == "success"
            is_exposed = (is_wipe or event["kind"] == "made_available"
                          or event.get("origin") == "external")
            if not victims or not is_exposed or rng.random() > 0.2:
                typed.append((workshop, event))
                continue
            victim = rng.choice(victims)
            is_disk = is_wipe and rng.random() < 0.5
            wrong = disk_of(victim) if is_disk else {"serial": victim.serial}
            mistakes["mistyped disk" if is_disk else "mistyped device in " + event["kind"]] += 1
            d.has_typo = True
            typed.append((workshop, {**event, **wrong, "id": event["id"] + "-wrong"}))
            corrections += [(workshop, dict(kind="corrected", target=event["id"] + "-wrong",
                                            reason="did_not_occur")), (workshop, event)]
        mistakes["forgotten shipment"] += len(d.forgotten)
    return typed, corrections


class Network:
    def __init__(self, programs, work):
        self.programs, self.work, self.wrong = programs, work, []

    def trac(self, node, *arguments, lines=None):
        done = subprocess.run(
            [f"{self.programs}/trac", "--home", f"{self.work}/{node}", *arguments, "--json"],
            input=lines, capture_output=True, text=True)
        if done.returncode:
            sys.exit(f"trac {' '.join(arguments)} failed at {node}: {done.stderr}")
        return json.loads(done.stdout)

    def record(self, events):
        for workshop in WORKSHOPS:
            lines = "".join(json.dumps(e) + "\n" for w, e in events if w == workshop)
            if lines:
                self.trac(workshop, "record", "-", lines=lines)
                self.settle()

    def settle(self):
        deadline = time.monotonic() + 300
        while time.monotonic() < deadline:
            status = [self.trac(node, "status") for node in WORKSHOPS + ("hub",)]
            total = sum(s["own_size"] for s in status)
            if all(s["entries"] == total and not s["catching_up"] and not s["unpublished"]
                   for s in status):
                return
            time.sleep(0.1)
        sys.exit("the nodes did not exchange all events")

    def expect(self, what, wrong):
        self.wrong += [f"{what}: {one}" for one in sorted(wrong)]

    def stock(self, workshop):
        rows = self.trac(workshop, "stock", "--limit", "100000")["devices"]
        return {row["device"] for row in rows}

    def not_certified(self, devices):
        """Returns the devices that the workshop of their donor does not certify as erased."""
        found = set()
        for workshop in {d.route[0] for d in devices}:
            with open(f"{self.work}/list", "w") as file:
                file.writelines(d.serial + "\n" for d in devices if d.route[0] == workshop)
            shutil.rmtree(f"{self.work}/proof", ignore_errors=True)
            proof = self.trac(workshop, "proof", "--devices", f"{self.work}/list", "--out",
                              f"{self.work}/proof")
            found.update(serial for key in NOT_ERASED for serial in proof[key])
        return found

    def indicator(self, name):
        """Adds up the workshops' own figures, since a hub learns of hand-overs only monthly."""
        return sum(self.trac(w, "indicators", name, "--member", w)["figures"][0]["numerator"]
                   for w in WORKSHOPS)


def check_with_mistakes(network, devices):
    dirty = {d.serial for d in devices if not d.is_clean}
    network.expect("falsely certified as erased", dirty - network.not_certified(devices))
    for workshop in WORKSHOPS:
        here = {d.serial for d in devices
                if d.route[-1] == workshop and not d.has_left and not d.has_typo}
        network.expect(f"missing from the stock of {workshop}", here - network.stock(workshop))


def confirm_shipments(network, devices):
    """Each sender confirms the shipments that tracd offers, if it has really made them."""
    forgotten = [(d.serial, *pair) for d in devices for pair in d.forgotten]
    before = None
    while len(forgotten) != before:
        before, confirmed = len(forgotten), set()
        offers = [(row["device"]["value"], workshop, row["author"]) for workshop in WORKSHOPS
                  for row in network.trac(workshop, "disputes")["disputes"] if row["can_confirm"]]
        for offer in offers:
            if offer in forgotten and offer[0] not in confirmed:
                answer = network.trac(offer[1], "disputes", "--confirm", offer[0])
                network.expect("confirmed to another workshop", {answer["recipient"]} - {offer[2]})
                forgotten.remove(offer)
                confirmed.add(offer[0])
        network.settle()
    network.expect("never offered for confirmation", forgotten)


def check_corrected(network, devices):
    serials = {d.serial for d in devices}
    dirty = {d.serial for d in devices if not d.is_clean}
    network.expect("wrongly certified", dirty ^ network.not_certified(devices))
    for workshop in WORKSHOPS:
        here = {d.serial for d in devices if d.route[-1] == workshop and not d.has_left}
        network.expect(f"wrong in the stock of {workshop}",
                       here ^ (network.stock(workshop) & serials))
    network.expect("still disputed",
                   [json.dumps(d) for d in network.trac("hub", "disputes")["disputes"]])


def main(programs, work, seeds):
    network, mistakes, played = Network(programs, work), collections.Counter(), []
    first, end = map(int, seeds.split(":"))
    for start in range(first, end, SEEDS_AT_ONCE):
        devices, typed, corrections = [], [], []
        for seed in range(start, min(start + SEEDS_AT_ONCE, end)):
            rng = random.Random(seed)
            story = [live(rng, f"5CG{seed:05}X{i}") for i in range(DEVICES)]
            events, more = mistype(rng, story, mistakes)
            devices, typed, corrections = devices + story, typed + events, corrections + more
        network.record(typed)
        recorded = {event["serial"] for _, event in typed}
        check_with_mistakes(network, [d for d in devices if d.serial in recorded])
        network.record(corrections)
        confirm_shipments(network, devices)
        check_corrected(network, devices)
        played += devices
    for name, truth in ("I01", len(played)), ("I03t", sum(d.has_left for d in played)):
        network.expect(f"{name} is not {truth}", {network.indicator(name)} - {truth})
    print(f"{end - first} seeds, {len(played)} devices:",
          ", ".join(f"{count} × {what}" for what, count in sorted(mistakes.items())))
    sys.exit("\n".join(network.wrong) or None)


if __name__ == "__main__":
    main(*sys.argv[1:])
