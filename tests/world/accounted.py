#!/usr/bin/python3 -B
"""Checks that an import drops no disk in silence.

Finds the disks of each sample report without code of trac, and imports the report into a new
workshop. Each disk must then be in an event, or be left out with a reason, or be the subject of a
question. A wipe report is imported twice: with an unknown computer, and with a received one.
"""
from __future__ import annotations

import json
import re
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path
from typing import Any, Iterator

from model import Computer
from play import Trac, node
from tools import dmidecode

# The serial number and the kernel name of a disk. Either may be empty.
Named = tuple[str, str]
SERIAL_KEYS = ("serial", "serial_number", "serialNumber", "SerialNumber", "device_serial")
NAME_KEYS = ("logicalname", "name", "DevicePath", "bsd_name")
# The first group is the serial number, unless the groups have names.
TEXT_PATTERNS = [
    r"Found /dev/(?P<name>\w+),.*S/N=(?P<serial>[\w-]*)",
    r"/dev/(?P<name>\w+) excluded as per",
    r"(?P<name>)Unable to open device$",
    r'<entries name="disk">(?:(?!</entries>).)*?(?:name="serial"[^>]*>([^<]*)|</entries>)',
    r"<STORAGES>(?:(?!</STORAGES>|<DISKSIZE>0<)[\s\S])*?(?:<SERIALNUMBER>([^<]*)|</STORAGES>)",
    r"<device-serial-number>([^<]*)",
    r"(?:\tSerial Number: +|SerialNo=)(\w+)(?=[\s\S]*(?:LBA|\Z))",
    r"Serial Number: (?P<serial>\w+)\n(?: +\w.*: .*\n)*? +BSD Name: (?P<name>disk\d+)$",
]


def first(tree: dict[str, Any], keys: tuple[str, ...]) -> str:
    value = next((tree[key] for key in keys if tree.get(key)), "")
    return str(value[0] if isinstance(value, list) else value).strip().removeprefix("/dev/")


def disks_in_json(tree: Any, parent: str = "") -> Iterator[Named]:
    if isinstance(tree, list):
        for item in tree:
            yield from disks_in_json(item, parent)
    elif not isinstance(tree, dict) or "$schema" in tree:
        return
    elif "json_format_version" in tree or "user_capacity" in tree:
        path = tree.get("device", {}).get("name") or tree["smartctl"]["argv"][-1]
        yield first(tree, SERIAL_KEYS), path.removeprefix("/dev/")
    elif (parent in ("blockdevices", "storages", "block") or tree.get("class") == "disk"
          or tree.get("type") in ("HardDrive", "SolidStateDrive") or "ModelNumber" in tree
          or "device_serial" in tree or str(tree.get("id")).startswith("nvme")
          or tree.get("description") == "SD/MMC Device"):
        yield first(tree, SERIAL_KEYS), first(tree, NAME_KEYS)
    else:
        for key, value in tree.items():
            yield from disks_in_json(value, key)


def disks_in(text: str) -> list[Named]:
    if text.lstrip().startswith("{"):
        return list(disks_in_json(json.loads(text)))
    rows = [re.split("[;,]", line) for line in text.splitlines()]
    if rows and "Disk Serial" in rows[0]:
        return sorted({(row[rows[0].index("Disk Serial")], "") for row in rows[1:]})
    if text.startswith("# dmidecode"):
        return []
    found = [(m.groupdict().get("serial", ""), m["name"]) if m.groupdict() else (m[1] or "", "")
             for pattern in TEXT_PATTERNS for m in re.finditer(pattern, text, re.MULTILINE)]
    return sorted(set(found))


def recorded_disks(binaries: Path, home: Path) -> list[str]:
    """The serial number of each recorded disk; an empty one for each disk that has none."""
    lines = subprocess.run([binaries / "trac", "--home", home, "export", "events"],
                           capture_output=True, text=True, timeout=60).stdout.splitlines()
    disks: Counter[str] = Counter()
    for line in lines:
        media = json.loads(line)["body"].get("medium", [])
        disks |= Counter(m.get("serial", "") for m in (media if type(media) is list else [media]))
    return list(disks.elements())


def unexplained(disks: list[Named], summary: dict[str, Any], questions: list[dict[str, Any]],
                recorded: list[str]) -> list[Named]:
    """Each recorded disk, entry of the summary and question accounts for one disk only."""
    named = [x.upper() for x in recorded if x]
    named += [(x["disk"] or "?").upper() for x in summary["left_out"] if x["reason"]]
    # The export has no events about loose disks, but the summary names their failures.
    named += [x["disk"].upper() for x in summary["not_wiped"] if x["failed"] and not x["device"]]
    named += [(x["what"] or "").upper() for x in questions if x["why"]]
    # A file that is refused as a whole explains all of its disks.
    if not recorded and any(not x["line"] and x["why"] for x in questions):
        return []
    left, nameless = [], recorded.count("")
    for serial, name in sorted(disks, reverse=True):
        words = [serial, name, f"0x{int(serial):08x}" if serial.isdigit() else ""]
        match = next((x for word in words for x in named if word and word.upper() in x), None)
        if match:
            named.remove(match)
        elif nameless:
            nameless -= 1
        elif named and not serial and not name:
            named.pop()
        else:
            left.append((serial, name))
    return left


def receive_host(trac: Trac, text: str) -> bool:
    """Receives the computer on which the wiping tool ran. False if the report names none."""
    serial = re.search(r'(?:system-serial-number = |name="serial"[^>]*>)(\w+)', text)
    maker = re.search(r'(?:system-manufacturer = |name="manufacturer"[^>]*>)(\w+)', text)
    return bool(serial and maker) and "fault" not in trac(
        "record", "received", f"serial={serial[1]}", f"maker={maker[1]}", "origin=external",
        "donor_type=company", "date=2025-01-02")


def check(binaries: Path, text: str, disks: list[Named], is_received: bool) -> list[Named] | None:
    with tempfile.TemporaryDirectory(prefix="accounted-") as work:
        home, folder = Path(work, "node"), Path(work, "in")
        folder.mkdir()
        (folder / "report").write_text(text)
        # A disk report needs an inventory beside it, which names the computer.
        if re.search(r'"(smartctl|user_capacity|blockdevices|Devices)"|\n/dev/\w+:', text):
            (folder / "dmidecode.txt").write_text(dmidecode(Computer("5CG8TSTACC", True, [])))
        with node(binaries, home) as trac:
            if is_received and not receive_host(trac, text):
                return None
            summary = trac("import", "--date", "2026-12-01", str(folder))
            return unexplained(disks, summary, trac("review")["items"],
                               recorded_disks(binaries, home))


def main() -> int:
    binaries = Path(sys.argv[1]).resolve()
    samples = {path.read_text(errors="replace"): path for top in sys.argv[2:]
               for path in sorted(Path(top).rglob("*")) if path.is_file()}
    counts: Counter[str] = Counter()
    for text, path in samples.items():
        if not (disks := disks_in(text)):
            continue
        counts.update(reports=1, disks=len(disks))
        for is_received in (False, True) if re.search("nwipe|blancco_data", text) else (False,):
            if left := check(binaries, text, disks, is_received):
                counts.update(dropped=len(left))
                print(f"FAILED: {path}{', computer received' * is_received}: dropped {left}")
    print(f"{counts['reports']} reports, {counts['disks']} disks, {counts['dropped']} dropped")
    return 1 if counts["dropped"] or not counts["disks"] else 0


if __name__ == "__main__":
    sys.exit(main())
