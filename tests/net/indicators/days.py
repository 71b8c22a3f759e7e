#!/usr/bin/env python3
"""A region that lives day by day, and the truth about it.

days.py plan DIR DAY WORKSHOPS   writes the day's events to DIR/0, DIR/1..., and prints the
                                 numbers of the workshops that are switched on
days.py unattributed DIR         prints how many hand-overs no monthly report covers
days.py check DIR FOLDER         compares the files that were fetched from a hub with the truth

Workshop 1 is off from the 3rd to the 11th of the first month. Workshop 2 records nothing after the
first day, but its daemon still reports. At workshop 0 a device comes back on the 12th.
"""
import collections
import csv
import datetime
import html
import json
import os
import random
import re
import sys

COMMUNES = ["31555", "82121", "09122", "65440", "34172", "81004", "30189", "11069", "66136",
            "12202", "32013", "46042", "48095"]
PAGE_NUMBERS = ["collected", "refurbished", "given_all", "given"]
PUBLISHED = dict(zip(PAGE_NUMBERS, ["appareils_collectes", "appareils_reconditionnes",
                                    "appareils_mis_a_disposition", "remis_menages_modestes"]))
INDICATORS = dict(zip(["I01", "I02", "I03t", "I03"], PAGE_NUMBERS))


def add_device(state, shop, day, places):
    serial = f"RGN{len(state['devices']):05}X"
    rnd = random.Random(serial)
    kind = rnd.choice(["laptop", "laptop", "desktop", "screen"])
    device = {"serial": serial, "shop": shop, "month": day.isoformat()[:7], "place": places[shop],
              "type": kind, "poor": rnd.random() < .6, "reported": False,
              "goal": places[shop] if rnd.random() < .7 else rnd.choice(places)}
    state["devices"].append(device)
    steps = [("received", {"origin": "external", "donor_type": "company", "device_type": kind}),
             ("refurbished_declared", {}),
             ("made_available", {"mode": "donation", "recipient_type": "final_user",
                                 "department": device["goal"],
                                 "public": "low_income" if device["poor"] else "everyone"})]
    return [{"kind": step, "date": f"{day}T0{hour + 5}:00:00Z", "serial": serial, "maker": "HP",
             "commune": COMMUNES[shop], **fields} for hour, (step, fields) in enumerate(steps)]


def plan(state, folder, day, workshops):
    today, shops = datetime.date.fromisoformat(day), range(int(workshops))
    first = datetime.date.fromisoformat(state.setdefault("first", day))
    age, places = (today - first).days, [commune[:2] for commune in COMMUNES[:len(shops)]]
    due = (today - datetime.timedelta(2)).isoformat()[:7]   # months before this one are reported
    events = collections.defaultdict(list)
    for shop in shops:
        if shop == 1 and 2 <= age < 11:
            continue
        if state["reports"].get(str(shop)) != due:
            state["reports"][str(shop)] = due
            events[shop] = []
            for device in state["devices"]:
                device["reported"] |= device["shop"] == shop and device["month"] < due
        for back in range(1, 91, 2) if age == 0 else []:
            events[shop] += add_device(state, shop, today - datetime.timedelta(back), places)
        if shop != 2 and (shop in events or shop == age % len(shops)):
            for _ in range(5):
                events[shop] += add_device(state, shop, today, places)
    if age == 11:
        back = next(d for d in state["devices"]
                    if d["shop"] == 0 and d["reported"] and not d["poor"])
        back["returned"] = True
        events[0].append({"kind": "returned", "date": f"{day}T08:00:00Z", "serial": back["serial"],
                          "maker": "HP", "commune": COMMUNES[0], "reason": "delivery_error"})
    for shop, lines in events.items():
        with open(f"{folder}/{shop}", "w", encoding="utf-8") as out:
            out.writelines(json.dumps(line) + "\n" for line in lines)
    state["today"] = day
    with open(f"{folder}/state.json", "w", encoding="utf-8") as out:
        json.dump(state, out)
    print(*events)


def unattributed(state, first="", last="9"):
    return sum(not d["reported"] and first <= d["month"] <= last for d in state["devices"])


class Checker:
    def __init__(self, state, folder):
        self.state, self.folder, self.seen = state, folder, collections.Counter()

    def open(self, name):
        return open(f"{self.folder}/{name}", encoding="utf-8")

    def truth(self, name, first="", last="9", place=None, **equal):
        is_given = name.startswith("given")
        return sum(first <= d["month"] <= last
                   and all(d[key] == value for key, value in equal.items())
                   and place in (None, "FR", "R76", d["goal" if is_given else "place"])
                   and not (is_given and d.get("returned"))
                   and (name != "given" or d["poor"] and d["type"] != "screen")
                   for d in self.state["devices"])

    def compare(self, where, value, status, truth):
        self.seen[status] += 1
        has_number = str(value).isdigit()
        is_right = {"exact": has_number and int(value) == truth,
                    "at_least": has_number and 0 < int(value) <= truth,
                    "unknown": not has_number or int(value) == truth == 0,
                    "secret": not has_number}[status]
        if not is_right:
            sys.exit(f"{where}: {value!r} is called {status}, but the truth is {truth}")

    def row(self, where, row, first, last, place, column=None, suffix="_status"):
        for name in PAGE_NUMBERS:
            key = column[name] if column else name
            status = row["status"][key] if "status" in row else row[key + suffix]
            self.compare(f"{where} {first}/{last} {place} {name}", row[key], status,
                         self.truth(name, first, last, place))
        count = int(row["remises_non_attribuees" if column else "unattributed"])
        if count != unattributed(self.state, first, last):
            sys.exit(f"{where} {first}/{last}: wrong number of unattributed hand-overs, {count}")

    def downloads(self):
        for place in ("FR", "R76", "82", "09"):
            for row in csv.DictReader(self.open(f"months-{place}")):
                self.row("months.csv", row, row["month"], row["month"], place)
            figures = json.load(self.open(f"figures-{place}"))
            self.row("figures.json", figures["chosen"], "", "9", place)
            for row in figures["months"]:
                self.row("figures.json", row, row["month"], row["month"], place)
            self.page(place, figures["chosen"])
        for row in csv.DictReader(self.open("departments")):
            self.row("departments.csv", row, *row["period"].split("/"), row["department"])
        for row in csv.DictReader(self.open("published")):
            if row["territoire_code"] != "ND":
                self.row("indicateurs.csv", row, row["periode_debut"][:7], row["periode_fin"][:7],
                         row["territoire_code"], PUBLISHED, "_statut")

    def page(self, place, chosen):
        """The page must state the numbers of its download, each with its status."""
        text = re.sub(r"<[^>]*>", " ", self.open(f"page-{place}").read())
        text = " ".join(html.unescape(text).split())
        for name in PAGE_NUMBERS:
            number = f"{chosen[name] or 0:,}"
            words = {"exact": f" {number} ", "at_least": f"at least {number} ",
                     "unknown": "not yet known", "secret": "secret"}[chosen["status"][name]]
            if words not in text.lower().replace("≥", "at least"):
                sys.exit(f"the page of {place} lacks {words!r} for {name}: {text}")

    def indicators(self):
        for by in ("month", "month,destination", "year,type", "month,type", "department"):
            for row in json.load(self.open(f"by-{by}"))["figures"]:
                groups = row["groups"]
                if None in groups.values():
                    continue
                period = groups.get("month") or groups.get("year") or ""
                equal = {"type": groups["type"]} if "type" in groups else {}
                truth = self.truth(INDICATORS[row["id"]], period, period + "9",
                                   groups.get("destination"), **equal)
                if "department" in groups:
                    shop = [commune[:2] for commune in COMMUNES].index(groups["department"])
                    truth = self.truth(INDICATORS[row["id"]], shop=shop)
                self.compare(f"trac indicators {row['id']} {groups}", row["value"], row["status"],
                             truth)


def main(command, folder, *rest):
    state = {"devices": [], "reports": {}}
    if os.path.exists(f"{folder}/state.json"):
        with open(f"{folder}/state.json", encoding="utf-8") as saved:
            state = json.load(saved)
    if command == "plan":
        plan(state, folder, *rest)
    elif command == "unattributed":
        print(unattributed(state))
    else:
        checker = Checker(state, *rest)
        checker.downloads()
        checker.indicators()
        print(state["today"], dict(sorted(checker.seen.items())))


if __name__ == "__main__":
    main(*sys.argv[1:])
