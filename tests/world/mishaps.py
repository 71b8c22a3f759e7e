"""What goes wrong in a workshop. A mishap that returns False has not happened.

Add a new mishap at the end, so that world.py --first still gives a seed its earlier story."""
from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Any, Callable, Collection

from model import Disk, Run
from story import MISHAPS, Story
from tools import NWIPE, TOOLS


def mishap(stage: str, tools: Collection[str] = TOOLS) -> Callable[[Callable[..., Any]], None]:
    """Stages: start, inventoried, run (which also gets the Run), wiped, given, delivery."""
    return lambda act: MISHAPS.update({act.__name__: (stage, act, tools)})


@mishap("run")
def one_disk_selected(s: Story, run: Run) -> bool:
    chosen = s.random.choice(s.victim.disks)
    run.outcome.update({d: "skipped" for d in s.victim.disks if d is not chosen})
    return len(s.victim.disks) > 1


@mishap("run")
def wipe_fails(s: Story, run: Run) -> None:
    run.outcome[s.random.choice(s.victim.disks)] = "failed"


@mishap("run", NWIPE)
def log_cut(s: Story, run: Run) -> None:
    """The power fails: the log has only the lines that bear the time of its start."""
    run.outcome.update({d: "failed" for d, was in run.outcome.items() if was != "skipped"})
    run.edits.append(lambda log: "".join(x for x in log.splitlines(True) if x[:21] == log[:21]))


@mishap("run")
def clock_reset(s: Story, run: Run) -> None:
    run.clock = s.now.replace(year=s.random.choice([2012, 2023, 2023]), day=14) - s.now


@mishap("run", NWIPE)
def stick_wiped(s: Story, run: Run) -> None:
    """A USB stick is selected in place of the disks."""
    run.outcome = {d: "skipped" for d in run.outcome} | {s.stick: "good"}


@mishap("start")
def no_serial(s: Story) -> None:
    s.random.choice(s.victim.disks).serial = ""


@mishap("start")
def shared_serial(s: Story) -> None:
    mine, twin = s.victim.disks[0], s.other.disks[0]
    mine.serial, mine.kind = twin.serial, twin.kind
    s.other.wiped_on = s.random.choice(["", s.other.wiped_on])


@mishap("inventoried")
def disks_swapped(s: Story) -> None:
    s.victim.disks[0], s.other.disks[0] = s.other.disks[0], s.victim.disks[0]
    s.other.wiped_on = s.random.choice(["", s.other.wiped_on])


@mishap("wiped")
def disk_added(s: Story) -> None:
    """A used disk is added or takes the place of another, and a later report sees it."""
    s.victim.disks = s.victim.disks[:1 if s.victim.laptop else 2] + [s.disk()]
    if s.tool in NWIPE and s.random.random() < .5:
        s.wipe(s.victim, "skipped")
    else:
        s.inventory(s.victim)


@mishap("wiped", NWIPE)
def verify_finds_data(s: Story) -> None:
    """A disk claims writes that it did not make, and a run that only reads finds that out."""
    s.use(s.victim)
    s.wipe(s.victim, "silent")
    s.wipe(s.victim, "failed", method="Verify Zeros (0x00)")


@mishap("wiped")
def second_wipe_fails(s: Story) -> None:
    s.use(s.victim)
    s.wipe(s.victim, "failed")


@mishap("wiped")
def short_loan(s: Story) -> None:
    """Wiped by noon, lent for the afternoon, back by night; the report comes after that."""
    s.wipe(s.victim)
    report = s.steps[-1]
    s.give(s.victim, "loan", 0)
    s.come_back(s.victim, "loan_ended", 0)
    s.postpone(report, len(s.steps))


@mishap("given")
def returns_with_data(s: Story) -> None:
    s.come_back(s.victim, s.random.choice(["donated_back", "received"]))
    s.compare()
    if s.random.random() < .6:
        s.wipe(s.victim)
    s.give(s.victim)


@mishap("given")
def return_not_recorded(s: Story) -> None:
    s.come_back(s.victim, "")
    s.inventory(s.victim)
    s.give(s.victim)


@mishap("given")
def after_sales(s: Story) -> None:
    """It is repaired and goes back to its owner, data and all: not erased, and no alarm is due."""
    s.come_back(s.victim, "after_sales")
    s.compare()
    s.hand_back(s.victim)


@mishap("delivery")
def inventory_undated(s: Story) -> bool:
    """Inventories that contain no date are imported without --date."""
    steps = [x for x in s.steps if "lshw.json" in x.files or "lsblk.json" in x.files]
    for step in steps:
        step.command, step.claims = ["import"], [replace(c, dated=None) for c in step.claims]
    return bool(steps)


@mishap("delivery")
def any_order(s: Story) -> None:
    for step in [x for x in s.steps if x.files]:
        s.postpone(step)


@mishap("delivery")
def days_later(s: Story) -> None:
    """The reports of wipes stay on the stick until all else is recorded."""
    for step in [x for x in s.steps if any(c.name for c in x.claims)]:
        s.postpone(step, len(s.steps))


@mishap("delivery")
def twice(s: Story) -> None:
    for step in [x for x in s.steps if x.files]:
        end = s.random.choice(["\n", "\r\n"])
        files = {name: text.replace("\n", end) for name, text in step.files.items()}
        s.steps.append(replace(step, text=f"again: {step.text}", files=files))


@mishap("inventoried")
def donor_certificate(s: Story) -> None:
    """The donor wiped it weeks ago and used it again. Their certificate comes with it."""
    now = s.now
    s.now -= timedelta(days=s.random.randint(20, 60))
    s.wipe(s.victim)
    s.use(s.victim)
    s.now = now
    s.victim.wiped_on = s.random.choice(["", s.victim.wiped_on])


@mishap("run", NWIPE)
def hidden_sectors(s: Story, run: Run) -> bool:
    """A disk has a host protected area. nwipe warns of it and still reports "Erased"."""
    disks = [d for d in s.victim.disks if d.kind != "nvme" and run.outcome.get(d) == "good"]
    if disks:
        run.outcome[s.random.choice(disks)] = "hidden"
    return bool(disks)


@mishap("run")
def bios_hides_disk(s: Story, run: Run) -> bool:
    """The BIOS is in RAID mode, so the wiping tool does not see one of the disks at all."""
    if len(s.victim.disks) > 1:
        run.outcome.pop(s.random.choice(s.victim.disks), None)
    return len(s.victim.disks) > 1


@mishap("start")
def donated_bench(s: Story) -> None:
    """One of the received computers serves as the bench, with its own disks still in it."""
    s.bench, s.victim.wiped_on = s.other, "bench"
    s.other.wiped_on = s.random.choice(["", "itself"])


@mishap("run", NWIPE)
def usb_dock(s: Story, run: Run) -> None:
    """A disk is taken out and wiped in a dock, which reports its own serial number."""
    disk = s.random.choice(s.victim.disks)
    run.outcome.pop(disk, None)
    works = s.random.random() < .6
    run.outcome[Disk(disk.label, "D" + s.stick.serial, "dock")] = "good" if works else "failed"
    disk.data &= not works


def build_in(s: Story, disk: Disk, inventory: str = "") -> None:
    """Adds a disk that an inventory shows, and that the wiping tool may not see."""
    s.victim.disks = s.victim.disks[:s.random.choice([0, 1, 1])] + [disk]
    s.victim.inventory = inventory or s.random.choice(["lshw", "lsblk", "smartctl"])
    disk.unseen = len(s.victim.disks) > 1 and s.random.random() < .5


@mishap("start", NWIPE)
def emmc(s: Story) -> None:
    """The memory is soldered. Only lshw and lsblk read its serial number."""
    build_in(s, Disk(f"0x{s.random.getrandbits(32):08x}", "", "emmc"))
    s.victim.laptop, s.victim.wiped_on = True, "itself"


@mishap("start")
def raid_volume(s: Story) -> None:
    """A controller presents a disk as a volume, under a serial number of its own."""
    disk = s.disk("raid")
    disk.serial = "V" + disk.label
    build_in(s, disk)
    s.victim.laptop = False


@mishap("start")
def hot_plug(s: Story) -> None:
    build_in(s, replace(s.disk("hdd"), hot_plug=True), s.random.choice(["glpi", "glpi", ""]))


@mishap("start", NWIPE)
def unreadable_disk(s: Story) -> None:
    """No tool can open the disk. An inventory has its name, and nwipe only logs an error."""
    disk = replace(s.disk("unreadable"), serial="")
    s.victim.disks = [*s.victim.disks[:1], disk]


@mishap("wiped", NWIPE)
def hidden_area_found_later(s: Story) -> bool:
    """A later run wipes nothing, but finds hidden sectors that the wipe did not report."""
    disks = [d for d in s.victim.disks if d.kind in ("hdd", "ssd") and not d.unseen]
    if disks:
        s.wipe(s.victim, "skipped", hides=s.random.choice(disks))
    return bool(disks)
