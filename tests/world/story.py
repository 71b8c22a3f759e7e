"""Generates the story of a seed: computers arrive, are inventoried, wiped and given away."""
from __future__ import annotations

import copy
import random
from dataclasses import replace
from datetime import timedelta
from typing import Any, Callable, Collection

from model import FIRST_DAY, Claim, Computer, Disk, Run, Step
from tools import (CSV_TITLES, NWIPE, TOOLS, blancco_rows, blancco_xml, inventory_files, names,
                   nwipe_log)

USERS = {"waiting": "W", "truthful": "T", "default": "K"}  # with the letter in their serials
# The stage, action and fitting tools of each mishap, by name. mishaps.py fills this table.
MISHAPS: dict[str, tuple[str, Callable[..., Any], Collection[str]]] = {}


class Story:
    """The steps of one seed. Mishaps strike the victim, at the stage for which they are made."""

    def __init__(self, seed: int, user: str, pool: list[str]) -> None:
        self.random = r = random.Random(seed)
        self.serials = (f"{seed:05}{USERS[user]}{n:02}" for n in range(100))
        self.now = FIRST_DAY + timedelta(days=r.randrange(200))
        self.mishaps: list[str] = []
        tools = TOOLS
        for name in r.sample(pool, min(len(pool), r.choice([0, 1, 1, 2, 3]))):
            if fitting := [tool for tool in tools if tool in MISHAPS[name][2]]:
                self.mishaps, tools = [*self.mishaps, name], fitting
        self.tool = r.choice(tools)
        self.appends, self.own_disks = r.random() < .4, r.random() < .4  # habits of the workshop
        self.computers = [self.computer() for _ in range(r.randint(2, 3))]
        self.other, self.victim = sorted(r.sample(self.computers, 2), key=lambda c: len(c.disks))
        self.victim.wiped_on = self.victim.wiped_on or "itself"
        self.victim.inventory = r.choice(["", self.victim.inventory])
        self.bench = Computer("CZC" + next(self.serials), False, [self.disk("ssd")])
        self.stick = self.disk("stick")
        self.steps: list[Step] = []
        self.reports: list[Step] = []  # the runs in the file to which the tool appends
        self.struck: set[str] = set()
        self.tell()

    def disk(self, kind: str = "") -> Disk:
        serial = "S3T" + next(self.serials)
        return Disk(serial, serial, kind or self.random.choice(["hdd", "ssd", "nvme"]))

    def computer(self) -> Computer:
        r = self.random
        laptop = r.random() < .65
        disks = [self.disk() for _ in range(r.choice([1, 2] if laptop else [1, 2, 2, 3]))]
        return Computer("5CG" + next(self.serials), laptop, disks,
                        r.choice(["", "", "lshw", "lsblk", "smartctl"]),
                        r.choice(["itself"] * 5 + ["bench"] * 2 + [""]))

    def tell(self) -> None:
        self.stage("start")
        for c in self.computers:
            self.receive(c, f"lot=lot-{c.serial}")
        for c in self.computers:
            if c.inventory:
                self.inventory(c, c.inventory)
        self.stage("inventoried")
        for c in self.computers:
            if c.wiped_on:
                self.wipe(c)
        self.stage("wiped")
        self.compare()
        if self.struck and self.random.random() < .25:  # somebody notices, and wipes it again
            self.wipe(self.victim)
        for c in self.computers:
            if c is self.victim or self.random.random() < .7:
                self.give(c)
        self.stage("given")
        self.stage("delivery")
        self.compare()

    def stage(self, stage: str, *details: object) -> None:
        for name in self.mishaps:
            if MISHAPS[name][0] == stage and MISHAPS[name][1](self, *details) is not False:
                self.struck.add(name)
                self.note(f"mishap: {name}")

    def later(self, days: int = 1, hour: int = 9) -> None:
        self.now = self.now.replace(hour=hour) + timedelta(days=days)

    def note(self, text: str) -> None:
        self.steps.append(Step(text, self.now))

    def compare(self) -> None:
        self.steps.append(Step("compare", self.now, truth=copy.deepcopy(self.computers)))

    def record(self, kind: str, c: Computer, fields: str, news: str) -> None:
        command = ["record", kind, f"serial={c.serial}", "maker=HP", *fields.split(),
                   f"date={self.now:%Y-%m-%dT%H:%MZ}"]
        claim = Claim(news, self.now, self.now, c.serial)
        self.steps.append(Step(f"{c.serial} {kind} {fields}", self.now, command, [claim]))

    def receive(self, c: Computer, fields: str = "") -> None:
        self.later()
        self.record("received", c, f"origin=external donor_type=company {fields} device_type="
                    + ("laptop" if c.laptop else "desktop"), "arrived")

    def give(self, c: Computer, mode: str = "donation", days: int = 1) -> None:
        self.later(days, 14)
        c.left = True
        self.record("made_available", c, f"mode={mode} recipient_type=final_user "
                    "public=low_income department=31", "left")
        self.steps[-1].may_be_refused = any(d.data for d in c.disks)

    def hand_back(self, c: Computer) -> None:
        """Returns the repaired computer to the owner of the data on it."""
        self.give(c)
        c.left = False
        step = self.steps[-1]
        step.command.append("to_owner=yes")
        step.to_owner, step.may_be_refused = c.serial, False

    def come_back(self, c: Computer, reason: str, days: int = 30) -> None:
        """It has been used. The reason is that of the event; without one nothing is recorded."""
        self.later(days, 18)
        self.use(c)
        c.left, c.came_back = False, True
        if reason == "received":
            self.receive(c)
        elif reason:
            self.record("returned", c, f"reason={reason}", "arrived")

    def use(self, c: Computer) -> None:
        self.note(f"somebody puts data on {c.serial}")
        for disk in c.disks:
            disk.data = True

    def inventory(self, c: Computer, tool: str = "") -> None:
        self.later()
        tool = tool or self.random.choice(["lshw", "lsblk", "smartctl"])
        claims = [Claim("seen", self.now, self.now, c.serial, True, d, c.serial) for d in c.disks]
        self.steps.append(Step(f"{c.serial} is inventoried by {tool}", self.now,
                               ["import", "--date", f"{self.now:%Y-%m-%dT%H:%MZ}"], claims,
                               inventory_files(tool, c, self.now)))

    def wipe(self, c: Computer, outcome: str = "good", **more: Any) -> None:
        """Runs the tool on all disks of the computer, and delivers its report."""
        self.later(1, 12)
        host = self.bench if c.wiped_on == "bench" else c
        run = Run(host, {d: "skipped" for d in host.disks} | {d: outcome for d in c.disks}, **more)
        if self.tool in NWIPE and self.random.random() < .4:  # it was started from a stick
            run.outcome[self.stick] = "skipped"
        if c is self.victim and self.random.random() < .8:
            self.stage("run", run)
        run.outcome = {d: "skipped" if d.kind == "unreadable" else result
                       for d, result in run.outcome.items() if not d.unseen}
        end, is_list, claims = self.now + run.clock, self.tool == "blancco_csv", []
        place = c.serial if host is c else ""
        sure = bool(place) and c.laptop and not is_list
        for disk, name in names(list(run.outcome)).items():
            result = run.outcome[disk]
            disk.data &= result != "good"
            news = {"skipped": "seen", "failed": "bad", "hidden": "bad"}.get(result, "good")
            news = "bad" if disk is run.hides else news
            disk.data |= disk is run.hides
            if disk in c.disks and not (is_list and news == "seen"):
                claims.append(Claim(news, self.now, end, place, sure, disk, c.serial, name))
        name, text = (("nwipe.log", nwipe_log(run, NWIPE[self.tool], end)) if self.tool in NWIPE
                      else ("list.csv", blancco_rows(run, end)) if is_list
                      else ("report.xml", blancco_xml(run, end)))
        for edit in run.edits:
            text = edit(text)
        said = ", ".join(f"{d.label} {result}" for d, result in run.outcome.items())
        self.deliver(Step(f"{self.tool} on {host.serial}, dated {end:%Y-%m-%d}: {said}", self.now,
                          ["import"], claims, {name: text}))

    def deliver(self, report: Step) -> None:
        (name,) = report.files
        appends = self.appends and name != "report.xml"
        self.reports = [r for r in self.reports if appends and name in r.files] + [report]
        claims = [claim for r in self.reports for claim in r.claims]
        text = CSV_TITLES * (name == "list.csv") + "".join(r.files[name] for r in self.reports)
        own = self.own_disks and all(claim.place for claim in claims)  # only if it is true
        for claim in report.claims:
            claim.own = own
        self.steps.append(replace(report, command=["import"] + ["--own-disks"] * own,
                                  claims=claims, files={name: text}))

    def reduce_to_questions(self) -> None:
        """Removes the comparisons, and the field that version 0.3.0 does not know."""
        for step in self.steps:
            step.command = [word for word in step.command if word != "to_owner=yes"]
            step.truth, step.to_owner = [], ""

    def postpone(self, step: Step, place: int | None = None) -> None:
        at = next(i for i, one in enumerate(self.steps) if one is step)
        self.steps.insert(place or self.random.randint(at, len(self.steps)), self.steps.pop(at))
