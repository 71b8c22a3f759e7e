#!/usr/bin/python3
"""For import/reports.sh: draws workshops' days at random, imports them in three ways, and compares.

usage: reports.py TRAC HOME FOLDER SEED COUNT

A draw has two machines with three disks, an inventory of most, and logs of wipes on several days.
Some machines have a controller that gives two disks one serial. What is known in the end may depend
neither on the order of the files, nor on the days of import, nor on how many reports a file holds."""
import json
import os
import random
import subprocess
import sys

TRAC, HOME, FOLDER, SEED, COUNT = *sys.argv[1:4], int(sys.argv[4]), int(sys.argv[5])
LETTERS = "ACDEFHJKLMNPRTUVWXY3479"         # none that looks like another
WAYS = ("one by one", "as a folder", "in one file")


def code(number):
    number += SEED * 3 * COUNT
    return "".join(LETTERS[number // len(LETTERS) ** k % len(LETTERS)] for k in range(5))


def trac(*words):
    return subprocess.run([TRAC, "--home", HOME, *words], capture_output=True, text=True, stdin=subprocess.DEVNULL)


def draw(rng):
    """Machines with their disks, and reports about them; serials hold %s, which each way fills."""
    disks = [{"serial": f"W62%s{n}", "number": n} for n in range(3)]
    machines = [{"serial": f"5CG%s{n}", "laptop": rng.random() < .6, "disks": []} for n in range(2)]
    for disk in disks:
        rng.choice(machines)["disks"].append(disk)
    reports, days = [], rng.sample(range(1, 28), 8)
    for machine in machines:
        here = machine["disks"]
        if len(here) > 1 and rng.random() < .5:
            here[1]["serial"] = here[0]["serial"]
        machine["shared"] = {d["serial"] for d in here if [e["serial"] for e in here].count(d["serial"]) > 1}
        machine["listed"] = rng.random() < .8
        if machine["listed"]:
            reports.append(("lshw", machine))
        for _ in range(rng.choice((1, 1, 2)) if here else 0):
            wiped = {d["number"]: rng.random() < .7 for d in rng.sample(here, rng.randint(1, len(here)))}
            reports.append(("nwipe", machine, days.pop(), wiped))
    rng.shuffle(reports)
    return machines, reports


def lshw(machine, tag):
    disks = [{"id": f"disk:{n}", "class": "disk", "logicalname": f"/dev/sd{'abc'[n]}", "size": 500107862016,
              "product": "ST500LM021-1KJ15", "serial": disk["serial"] % tag} for n, disk in enumerate(machine["disks"])]
    return json.dumps({"id": "pc", "class": "system", "vendor": "HP", "serial": machine["serial"] % tag,
                       "product": "EliteBook 840 G5" if machine["laptop"] else "ProDesk 600 G3",
                       "children": disks}) + "\n"


def nwipe(machine, day, wiped, tag):
    at = f"[2026/11/{day:02} 11:00:01]"
    names = [(f"sd{'abc'[n]}", disk, disk["serial"] % tag) for n, disk in enumerate(machine["disks"])]
    lines = [f"{at}    info: nwipe 0.36"]
    lines += [f"{at}  notice: Found /dev/{name},  ATA, ST500LM021-1KJ15, 500 GB, S/N={serial}"
              for name, _, serial in names]
    lines += [f"{at}    info: system-manufacturer = HP", f"{at}    info: system-serial-number = {machine['serial'] % tag}",
              f"{at}    info: chassis-type = {'Notebook' if machine['laptop'] else 'Desktop'}",
              f"{at}  notice:   verify   = 1 (last pass)"]
    names = [(name, serial, wiped[disk["number"]]) for name, disk, serial in names if disk["number"] in wiped]
    for name, serial, _ in names:
        lines += [f"{at}  notice: /dev/{name} has serial number {serial}",
                  f"{at}  notice: /dev/{name}, sect/blk/dev 512/4096/500107862016",
                  f"{at}  notice: Invoking method 'PRNG Stream' on /dev/{name}",
                  f"{at}  notice: Finished final round 1 of 1 on /dev/{name}"]
    rule = "-" * 80
    lines += ["*" * 32 + " Error Summary " + "*" * 33, "!   Device | Pass Errors | Verifications Errors | Fdatasync I\\O Errors", rule]
    lines += [f"{' ' if good else '!'}      {name} |           {0 if good else 7} |                    0 |                    0"
              for name, _, good in names]
    lines += ["*" * 80, "*" * 33 + " Drive Status " + "*" * 33, "!   Device | Status | Thru-put | HH:MM:SS | Model/Serial Number", rule]
    lines += [f"{' ' if good else '!'}      {name} |{' Erased ' if good else '-FAILED-'}| 120 MB/s | 02:00:00 | ST500LM021-1KJ15/{serial}"
              for name, serial, good in names]
    return "\n".join([*lines, rule, f"{at} Total Throughput 120 MB/s, PRNG Stream, 1R+B+VL", ""])


def text(report, tag):
    return lshw(report[1], tag) if report[0] == "lshw" else nwipe(*report[1:], tag)


def write(path, content):
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(path, "a", encoding="utf-8") as out:
        out.write(content)


def known(machine, tag):
    """What is said of its disks: {serial: (data, whether that is doubted)}."""
    said = trac("show", "--json", machine["serial"] % tag)
    devices = json.loads(said.stdout)["devices"] if said.returncode == 0 else []
    return {part["value"].replace(tag, "%s"): (part["data"], bool(part["wipe"] and part["wipe"]["doubts"]))
            for device in devices for part in device["parts"]}


def check(number, machines, reports):
    tags = [code(3 * number + way) for way in range(3)]
    last = {}
    for report in sorted((r for r in reports if r[0] == "nwipe"), key=lambda r: r[2]):
        last.update({d["serial"]: report[3][d["number"]] for d in report[1]["disks"] if d["number"] in report[3]})
    for machine in machines:
        said = [known(machine, tag) for tag in tags]
        for way in range(3):
            assert said[way] == said[0], f"{WAYS[way]}: {said[way]}, and {WAYS[0]}: {said[0]}"
            for serial, (data, doubted) in said[way].items():
                assert serial not in machine["shared"] or data != "erased" or doubted, f"{serial} is of two disks, and erased"
            for disk in machine["disks"] if machine["listed"] and not machine["shared"] else []:
                good = said[way].get(disk["serial"]) == ("erased", False)
                assert good == last.get(disk["serial"], False), f"{WAYS[way]}: {disk['serial']}: {said[way]}"


def main():
    draws = [(n, *draw(random.Random(f"{SEED} {n}"))) for n in range(COUNT)]
    for n, _, reports in draws:
        one, folder, file = (code(3 * n + way) for way in range(3))
        for k, report in enumerate(reports):
            write(f"{FOLDER}/step{k}/{n}/report", text(report, one))
            write(f"{FOLDER}/folder/{n}/{k}", text(report, folder))
            write(f"{FOLDER}/file/{n}/all", text(report, file))
    for step in sorted(os.listdir(FOLDER)):
        done = trac("import", "--date", "2026-03-01", f"{FOLDER}/{step}")
        assert done.returncode in (0, 65), done.stderr
    bad = 0
    for n, machines, reports in draws:
        try:
            check(n, machines, reports)
        except AssertionError as why:
            bad += 1
            print(f"seed {SEED}, draw {n}: {why}", file=sys.stderr)
    return bad > 0


sys.exit(main())
