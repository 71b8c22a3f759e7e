"""The true state of the simulated workshop, and the claims that files and events make about it."""
from __future__ import annotations

from dataclasses import dataclass, field
from datetime import datetime, timedelta, timezone
from typing import Callable

FIRST_DAY = datetime(2025, 1, 1, tzinfo=timezone.utc)  # no computer arrives earlier
NEVER = datetime.max.replace(tzinfo=timezone.utc)


@dataclass(eq=False)
class Disk:
    label: str  # the serial on its label
    serial: str  # the serial that tools read
    kind: str
    data: bool = True
    hot_plug: bool = False  # it is built in, but Linux calls it removable
    unseen: bool = False  # only inventories show it: the wiping tool has no driver for it

    def key(self) -> str:
        """Distinguishes it from other disks for a reader of the files."""
        return f"{self.serial or self.label} ({self.kind})"


@dataclass(eq=False)
class Computer:
    serial: str
    laptop: bool
    disks: list[Disk]
    inventory: str = ""  # the tool that describes it on arrival
    wiped_on: str = ""  # "itself", "bench", or nowhere
    left: bool = False  # it is with somebody who does not own the data on it
    came_back: bool = False

    def about(self) -> tuple[str, str]:
        return ("HP ProBook 450 G5", "Notebook") if self.laptop else ("HP Z240", "Desktop")


@dataclass
class Run:
    """One run of a wiping tool. An outcome is good, failed, skipped, silent (a false success) or
    hidden (a success that leaves hidden sectors)."""
    host: Computer
    outcome: dict[Disk, str]
    clock: timedelta = timedelta()  # the error of the host's clock
    method: str = "Fill With Zeros"
    hides: Disk | None = None  # the tool finds hidden sectors on it, and may leave it alone
    edits: list[Callable[[str], str]] = field(default_factory=list)  # applied to the report


@dataclass
class Claim:
    """What a file or an event shows: a disk is seen, good or bad; a computer arrived or left."""
    news: str
    when: datetime  # the true time
    dated: datetime | None  # the time that it shows
    place: str = ""  # the computer that it shows
    sure: bool = False  # the disk is of that computer, and not just attached to it
    disk: Disk | None = None
    holder: str = ""  # the computer that truly had the disk
    name: str = ""  # of the disk in the file, such as sda
    own: bool = False  # imported with --own-disks: sure, unless the disk is known elsewhere
    confirmed: bool = False  # a person has stated its true time

    def time(self) -> datetime:
        """Its time for a reader; NEVER if it has none that can be true."""
        t = self.when if self.confirmed else self.dated
        return t if t and FIRST_DAY <= t <= datetime.now(timezone.utc) else NEVER


@dataclass
class Step:
    """A command of trac with its files and their claims, or a comparison with the truth."""
    text: str
    when: datetime
    command: list[str] = field(default_factory=list)
    claims: list[Claim] = field(default_factory=list)
    files: dict[str, str] = field(default_factory=dict)
    truth: list[Computer] = field(default_factory=list)
    may_be_refused: bool = False  # then the story ends
    to_owner: str = ""  # the computer that this step hands back to its owner: no alarm is due
