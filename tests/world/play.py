"""Plays a story against a real node, and compares the answers of trac with the truth."""
from __future__ import annotations

import json
import os
import subprocess
import time
from collections import Counter
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Callable, Iterator

from model import Claim, Computer, Step
from oracle import evidence_is_complete, evidence_of_data
from story import Story

Trac = Callable[..., dict[str, Any]]


@contextmanager
def node(binaries: Path, home: Path) -> Iterator[Trac]:
    """Runs a network of one node without a port. Yields trac, which returns its JSON or fault."""
    env = {"LC_ALL": "C.UTF-8", "TZ": "UTC", "LD_PRELOAD": os.environ.get("LD_PRELOAD", "")}

    def trac(*words: str) -> dict[str, Any]:
        done = subprocess.run([binaries / "trac", "--home", home, "--json", *words], env=env,
                              stdin=subprocess.DEVNULL, capture_output=True, timeout=60)
        if done.returncode < 0 or done.returncode == 70:
            raise RuntimeError(f"trac {' '.join(words)} crashed: {done.stderr!r}")
        fault = {"fault": done.stderr.decode().strip()} if done.returncode else {}
        return dict(json.loads(done.stdout or "{}")) | fault
    trac("init", "authority", "--network", "world.example", "--name", "shop", "--commune", "31555")
    with open(f"{home}.log", "wb") as log, subprocess.Popen(
            [binaries / "tracd", "--home", home], env=env, stdout=log, stderr=log) as daemon:
        try:
            deadline = time.monotonic() + 20
            while not trac("status").get("members_size"):
                if time.monotonic() > deadline:
                    raise RuntimeError(f"the node does not start: {Path(log.name).read_text()}")
                time.sleep(.02)
            yield trac
        finally:
            daemon.terminate()


class Play:
    """One story, played by one kind of user."""

    def __init__(self, trac: Trac, story: Story, user: str, folder: Path, show: bool) -> None:
        self.trac, self.user, self.folder = trac, user, folder
        self.say: Callable[[str], None] = print if show else lambda text: None
        self.claims: list[Claim] = []
        self.imports: dict[Path, Step] = {}
        self.asked: set[int] = set()
        self.handed_back: dict[str, str] = {}  # computers, by the reference of that event
        self.misled: set[str] = set()  # computers about which the user gave a wrong answer
        self.violations: dict[str, str] = {}  # by computer
        self.excused: dict[str, str] = {}  # those that follow a wrong answer
        self.counts: Counter[str] = Counter(devices=len(story.computers))
        folder.mkdir()
        self.say(f"\n=== the {user} user; files in {folder}")
        for number, step in enumerate(story.steps):
            self.say(f"{number:2} {step.when:%Y-%m-%d %H:%M} {step.text}")
            self.claims += step.claims
            if step.files:
                self.deliver(step, folder / f"{number:02}")
            elif step.command and "fault" in (answer := trac(*step.command)):
                if step.may_be_refused:
                    break
                raise RuntimeError(f"trac {' '.join(step.command)}: {answer['fault']}")
            if step.to_owner:
                self.handed_back[answer["events"][0]["reference"]] = step.to_owner
            for c in step.truth:
                self.compare(c, step is story.steps[-1])
        self.check_hand_backs()
        self.counts.update(questions=len(self.asked), violations=len(self.violations),
                           wrong_answers=len(self.excused))

    def deliver(self, step: Step, folder: Path) -> None:
        folder.mkdir()
        for name, text in step.files.items():
            (folder / name).write_bytes(text.encode())
            os.utime(folder / name, (step.when.timestamp(),) * 2)
        self.imports[folder] = step
        if not self.trac(*step.command, str(folder))["waiting"]:
            return
        while item := next((i for i in self.trac("review")["items"] if i["number"] not in self.asked
                            and Path(i["file"]).parent in self.imports), None):
            self.asked.add(item["number"])
            self.say(f"     question: {item['what']}: {item['why']}")
            if self.user != "waiting":
                self.answer(item, self.imports[Path(item["file"]).parent].claims)

    def answer(self, item: dict[str, Any], claims: list[Claim]) -> None:
        what = item["what"] or ""
        if item["line"]:  # it is about one disk of the file
            claims = [x for x in claims if x.disk and (x.disk.serial or f" {x.name} ") in what]
            claims = [x for x in claims if (x.news == "good") == (": success" in what)] or claims
        asks_result = any(question["field"] == "result" for question in item["questions"])
        truths = {f"device={x.holder}" + f" date={x.when:%Y-%m-%dT%H:%MZ}" * (x.dated != x.when)
                  + f" medium.serial={d.label}" * bool(item["line"] and d.serial != d.label)
                  + f" result={'success' if x.news == 'good' else 'failure'}" * asks_result
                  for x in claims if (d := x.disk)}
        if self.user == "default":
            words = [f"device={item['likely']}"] * bool(item["likely"])
            words += ["--date", "mtime"] * any(x.dated is None for x in claims)
        elif len(truths) == 1:
            words = truths.pop().split()
        else:
            return  # the question does not state which disk of which computer it means
        done = self.trac("review", "--accept", str(item["number"]), *words)
        self.say(f"     answer: accept {' '.join(words)} {done.get('fault', '')}")
        if not done.get("event"):
            return
        got = {i["value"] for d in self.trac("show", done["event"])["devices"]
               for i in d["identifiers"] if i["kind"] == "serial"}
        if self.user == "default" and (got != {x.holder for x in claims}
                                       or any(x.dated not in (None, x.when) for x in claims)):
            self.misled |= got | {x.holder for x in claims}
            return
        for x in claims:
            x.place, x.sure, x.confirmed = x.holder, True, True

    def check_hand_backs(self) -> None:
        for alarm in self.trac("alarms")["alarms"] if self.handed_back else []:
            if serial := self.handed_back.get(alarm["reference"]):
                self.violations[serial] = f"{serial} went back to its owner, and raises an alarm"

    def calls_erased(self, c: Computer) -> dict[str, bool]:
        """Whether each command that covers the computer reports that it holds no data."""
        says = {"show": any(d["data"] in ("erased", "destroyed", "no_medium")
                            for d in self.trac("show", c.serial)["devices"])}
        if c.left:
            says["alarms"] = all((a["device"] or {}).get("value") != c.serial
                                 for a in self.trac("alarms")["alarms"])
        if not c.came_back:  # the proof is about the data of the first donor only
            proof = self.trac("proof", "--pending", "--lot", f"lot-{c.serial}",
                              "--out", str(self.folder))
            if "erased" not in proof:
                raise RuntimeError(f"trac proof failed for {c.serial}: {proof}")
            says["proof"] = proof["erased"] > 0
        return says

    def compare(self, c: Computer, is_last: bool) -> None:
        if not any(d.data for d in c.disks):
            if is_last and evidence_is_complete(self.claims, c):
                says = self.calls_erased(c)  # an alarm may be of the stay before
                erased = says["show"] and (c.came_back or all(says.values()))
                self.counts.update(clean=1, erased=erased)
                self.say(f"     {c.serial} is clean, and {'' if erased else 'NOT '}called erased")
        elif not (evidence := evidence_of_data(self.claims, c)):
            self.counts.update(unknowable=is_last)
            self.say(f"     {c.serial} holds data, and no file shows it")
        elif wrong := [name for name, erased in self.calls_erased(c).items() if erased]:
            text = f"{c.serial} is erased for {', '.join(wrong)}, but {evidence}"
            misled = c.serial in self.misled
            (self.excused if misled else self.violations)[c.serial] = text
            self.say(f"     {'AFTER A WRONG ANSWER' if misled else 'FALSE'}: {text}")
