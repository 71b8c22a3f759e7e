"""What a careful reader can know from the delivered files and events. Uses no code of trac."""
from __future__ import annotations

from collections import defaultdict
from datetime import datetime

from model import NEVER, Claim, Computer


def read_claims(claims: list[Claim], c: Computer) -> tuple[dict[str, bool], set[str]]:
    """Returns the disks that are shown in the computer, with whether they are surely its own,
    and those of them that have a good wipe since its arrival which nothing contradicts."""
    places: dict[str, dict[str, bool]] = defaultdict(dict)
    wiped: dict[str, datetime] = {}
    given: set[str] = set()  # disks that have left: one that is seen again has been used
    arrival = max(x.when for x in claims if x.news == "arrived" and x.place == c.serial)
    for x in sorted(claims, key=lambda x: (x.time(), x.news != "good")):  # bad news wins a tie
        if x.news == "left":
            given |= {key for key in wiped if places[key].get(x.place)}
        elif x.disk and (x.disk.serial or x.place):
            key, is_dated = x.disk.key(), x.time() != NEVER
            if x.sure and is_dated:
                places[key] = {}
            at = places[key]
            at[x.place] = x.sure or at.get(x.place) or (x.own and not any(at.values()))
            if x.news == "bad" or (key in given and is_dated):
                wiped.pop(key, None)
            if x.news == "good" and is_dated:
                wiped[key] = x.time()
                given.discard(key)
    shown = {key: at[c.serial] for key, at in places.items() if c.serial in at}
    return shown, {key for key in shown if wiped.get(key, arrival) > arrival}


def evidence_of_data(claims: list[Claim], c: Computer) -> str:
    """Why a computer that truly holds data cannot be called erased; "": no file shows it."""
    shown, wiped = read_claims(claims, c)
    for disk in c.disks:
        if disk.data and disk.key() in shown.keys() - wiped:
            return f"{disk.key()} is shown in it, and has no good wipe that still holds"
    return "" if wiped else "no disk that is shown in it has a good wipe that still holds"


def evidence_is_complete(claims: list[Claim], c: Computer) -> bool:
    shown, wiped = read_claims(claims, c)
    return (wiped == shown.keys() == {d.key() for d in c.disks} and all(shown.values())
            and all(d.serial == d.label for d in c.disks)
            and all(x.time() == x.when for x in claims if x.holder == c.serial))
