#!/usr/bin/python3
"""For same.sh. events: what a workshop recorded, as trac record reads it. verbs OLD NEW HOMES [VERB]:
runs both programs and prints where they differ."""
import csv
import difflib
import fcntl
import json
import os
import pty
import re
import struct
import subprocess
import sys
import termios

VERBS = """
peers|peers --detail|members|members --detail|member list|status|status --detail|doctor|evidence
stock|stock --with-data|stock --stage received|stock --lot lycee-1|stock --limit 2|stock --stage moon
alarms|alarms --detail|limbo|limbo --detail|workshops all|workshops all --csv|workshops Bretagne --csv
lot|lot lycee-1 --all --detail|indicators|indicators --csv|indicators --by month|indicators explain I01
indicators explain I01 --csv|show 5CG8600005|show --detail 5CG8600005|show S4EUNX0M716|show 5CG86
search 5cg86|search HP|review|people|note 5CG8600001|record --help audited|label 5CG8600001
export devices|delivery 5CG8600005|store check|help|version
""".replace("\n", "|")
# what moves on between two calls: by its key in JSON, by its form in text
KEYS = {"catching_up",
        "frames_in", "frames_out", "index_tail", "store_bytes", "clock_ahead_ms", "heard", "tried", "made",
        "computed", "started"}
TEXTS = [r"\d\d:\d\d(:\d\d)?", r"(?<=greeted).*", r"(?<=  connected  ).*", r"(?<=salué).*"]


def calm(value):
    if isinstance(value, dict):
        return {key: 0 if key in KEYS else calm(one) for key, one in value.items()}
    return [calm(one) for one in value] if isinstance(value, list) else value


def events():
    hp = {"maker": "HP", "device_type": "laptop"}
    for n in range(1, 8):
        yield {**hp, "kind": "received", "serial": f"5CG860000{n}", "origin": "external",
               "donor_type": "school", "lot": f"LYCEE-{n % 2}", "date": f"2025-03-0{n}"}
    for n in (2, 5, 6):
        yield {**hp, "kind": "identified", "serial": f"5CG860000{n}", "brand": "HP", "model": 'Z "<b>&é',
               "medium.serial": f"S4EUNX0M71{n}", "medium.type": "ssd", "date": "2025-03-10"}
    for n in (4, 5):
        yield {"kind": "transfer_sent", "serial": f"5CG860000{n}", "maker": "HP", "recipient": "beta",
               "nature": "ownership", "date": "2025-03-20"}
    yield {"kind": "made_available", "serial": "5CG8600006", "maker": "HP", "mode": "donation",
           "recipient_type": "final_user", "public": "low_income", "department": "31", "date": "2025-04-01"}


def run(argv, language, columns):
    """What the command prints, and how it ends; columns: of a terminal, or none."""
    env = {**os.environ, "LC_ALL": language, "TERM": "xterm", "TRAC_PAGER": "cat"}
    if not columns:
        done = subprocess.run(argv, env=env, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT)
        return done.stdout.decode(errors="replace"), done.returncode
    pid, fd = pty.fork()
    if pid == 0:
        fcntl.ioctl(0, termios.TIOCSWINSZ, struct.pack("HHHH", 50, columns, 0, 0))
        os.execve(argv[0], argv, env)
    said = b""
    try:
        while piece := os.read(fd, 65536):
            said += piece
    except OSError:
        pass
    return said.decode(errors="replace"), os.waitpid(pid, 0)[1]


def look(program, home, words, form):
    language, columns, more = {"text": ("C.UTF-8", 0, []), "french": ("fr_FR.UTF-8", 0, []),
                               "terminal": ("fr_FR.UTF-8", 80, []), "json": ("C.UTF-8", 0, ["--json"])}[form]
    said, code = run([program, "--home", home, *words, *more], language, columns)
    if form == "json":
        try:
            return json.dumps(calm(json.loads(said)), indent=1, sort_keys=True), code
        except ValueError:
            return said, code
    if "--csv" in words:
        return "\n".join(map(str, csv.reader(said.splitlines()))), code
    for pattern in TEXTS:
        said = re.sub(pattern, "-", said)
    return said, code


def main():
    if sys.argv[1] == "events":
        for event in events():
            print(json.dumps(event))
        return 0
    old, new, homes = map(os.path.abspath, sys.argv[2:5])
    only = sys.argv[5]
    os.chdir(homes)                             # some verbs write a file
    count = bad = 0
    for home in ("alpha", "hub"):
        for words in (verb.split() for verb in VERBS.split("|") if verb and verb.startswith(only)):
            for form in ("text", "french", "terminal", "json"):
                def both():
                    return [look(f"{folder}/trac", f"{homes}/{home}", words, form) for folder in (old, new)]
                before, now = both()
                if before != now:           # the network may have moved on between them
                    before, now = both()
                count += 1
                if before != now:
                    bad += 1
                    print(f"--- {home}: trac {' '.join(words)} ({form}), exit {before[1]} and {now[1]}")
                    print("\n".join(list(difflib.unified_diff(before[0].splitlines(), now[0].splitlines(),
                                                              lineterm="", n=0))[2:12]))
    print(f"{count - bad} of {count} answers are the same")
    return bad > 0


sys.exit(main())
