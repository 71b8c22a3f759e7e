#!/usr/bin/env python3
"""A seeded region: the events of its workshops, and the truth beside them.

region.py events YEAR-MONTH WORKSHOPS DEVICES DIR   writes DIR/0, DIR/1... and DIR/truth.json
region.py months DIR FILE LAST                      compares months.csv of the region
region.py years DIR FILE                            compares years.csv of the region
region.py places DIR FILE PERIOD                    compares departments.csv of a quarter
region.py published DIR FILE LAST                   compares indicateurs.csv
"""
import collections
import csv
import json
import random
import sys

PLACES = [("31", "31555"), ("82", "82121"), ("09", "09122"), ("65", "65440"), ("34", "34172"),
          ("81", "81004"), ("30", "30189"), ("11", "11069"), ("66", "66136"), ("12", "12202"),
          ("32", "32013"), ("46", "46042"), ("48", "48095")]
MONTHS = 14
THRESHOLD = 5


def month_name(month):
    return f"{month // 12}-{month % 12 + 1:02}"


def events(last, workshops, devices, folder):
    rnd = random.Random(45)
    year, month = map(int, last.split("-"))
    first = year * 12 + month - 1 - MONTHS + 1
    truth = collections.Counter()
    out = [open(f"{folder}/{i}", "w", encoding="utf-8") for i in range(workshops)]
    for number in range(devices):
        shop = number % workshops
        place, commune = PLACES[shop]
        at = first + rnd.randrange(MONTHS)
        kind = rnd.choice(["laptop", "laptop", "desktop", "smartphone", "screen"])
        disk = {"medium.serial": f"RGD{number:05}X", "medium.type": "ssd", "medium.capacity_bytes": "256GB"}

        def tell(what, day, **fields):
            out[shop].write(json.dumps({"kind": what, "date": f"{month_name(at)}-{day:02}T10:00:00Z",
                                        "serial": f"RGN{number:05}X", "maker": "HP",
                                        "commune": commune, **fields}) + "\n")

        def count(name, where):
            truth[f"{name} {month_name(at)} {where}"] += 1

        tell("received", 1, origin="external", donor_type="company", device_type=kind)
        count("collected", place)
        if kind == "screen":
            tell("identified", 2, device_type=kind)
        else:
            tell("identified", 2, device_type=kind, **disk)
            tell("data_erased", 3, level="purge", technique="block_erase", tool="nwipe",
                 verification="full", verification_result="success", result="success", **disk)
        if rnd.random() < .1:
            continue
        tell("refurbished_declared", 4)
        count("refurbished", place)
        if rnd.random() < .1:
            truth[f"ready {shop}"] += 1
            continue
        goal = place if rnd.random() < .7 else rnd.choice(PLACES)[0]
        poor = rnd.random() < .75
        tell("made_available", 5, mode="donation", recipient_type="final_user", department=goal,
             public="low_income" if poor else "everyone")
        count("given_all", place)
        if poor and kind != "screen":
            count("given", goal)
    json.dump(truth, open(f"{folder}/truth.json", "w", encoding="utf-8"))


def truth_of(folder):
    truth = json.load(open(f"{folder}/truth.json", encoding="utf-8"))

    def total(name, months, places):
        return sum(truth.get(f"{name} {month} {place}", 0) for month in months for place in places)
    return total


NUMBERS = ["given", "given_all", "refurbished", "collected"]
ALL = [place for place, _ in PLACES]


def months(folder, file, last):
    total, checked = truth_of(folder), 0
    for row in csv.DictReader(open(file, encoding="utf-8")):
        if row["month"] > last:
            continue
        for name in NUMBERS:
            want = "" if name == "given" else str(total(name, [row["month"]], ALL))
            checked += want not in ("", "0")
            if row[name] != want:
                sys.exit(f"{row['month']}: {name} is {row[name]}, truly {want}")
    print(f"{checked} numbers of the region are true")
    return checked


def months_of(year):
    return [f"{year}-{month:02}" for month in range(1, 13)]


def is_close_below(text, truth):
    """A year's count loses a margin, and is rounded down to a multiple of the threshold."""
    return text.isdigit() and truth - 2 * THRESHOLD < int(text) <= truth


def years(folder, file):
    total, checked = truth_of(folder), 0
    for row in csv.DictReader(open(file, encoding="utf-8")):
        want = total("given", months_of(row["year"]), ALL)
        checked += want > 0
        if want and not (is_close_below(row["given"], want) and row["given_status"] == "at_least"):
            sys.exit(f"{row['year']}: given is {row['given']}, truly {want}")
    print(f"{checked} yearly counts of households are true")
    return checked


def places(folder, file, period):
    total, checked = truth_of(folder), 0
    year, quarter = period.split("-T")
    span = [f"{year}-{int(quarter) * 3 - i:02}" for i in range(3)]
    for row in csv.DictReader(open(file, encoding="utf-8")):
        for name in NUMBERS:
            want = "" if name == "given" else str(total(name, span, [row["department"]]))
            checked += want not in ("", "0")
            if row[name] != want:
                sys.exit(f"{period} {row['department']}: {name} is {row[name]}, truly {want}")
    print(f"{checked} numbers of départements are true")
    return checked


def published(folder, file, last):
    total, checked = truth_of(folder), 0
    column = {"given": "remis_menages_modestes", "given_all": "appareils_mis_a_disposition",
              "refurbished": "appareils_reconditionnes", "collected": "appareils_collectes"}
    for row in csv.DictReader(open(file, encoding="utf-8")):
        code = row["territoire_code"]
        period = row["periode"]
        if "T" in period or period > last or code == "ND":
            continue
        span = months_of(period) if len(period) == 4 else [period]
        where = ALL if code in ("FR", "R76") else [code]
        for name, title in column.items():
            want = str(total(name, span, where))
            checked += row[title] == want != "0"
            is_withheld = name == "given" and (row[title] in ("secret", "")
                                               or is_close_below(row[title], int(want)))
            if row[title] != want and not is_withheld:
                sys.exit(f"{period} {code}: {title} is {row[title]}, truly {want}")
    print(f"{checked} published numbers are true")
    return checked


if __name__ == "__main__":
    what, *rest = sys.argv[1:]
    if what == "events":
        events(rest[0], int(rest[1]), int(rest[2]), rest[3])
    elif not {"months": months, "years": years, "places": places,
              "published": published}[what](*rest):
        sys.exit("nothing was compared")
