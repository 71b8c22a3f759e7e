#!/usr/bin/python3
"""Checks a Table Schema by the rules of its specification, and a CSV file against it:
schema.py SCHEMA.json FILE.csv. Prints what is wrong; says nothing when all is right."""
import csv
import datetime
import json
import re
import sys

TYPES = {"string", "number", "integer", "boolean", "object", "array", "date", "time", "datetime",
         "year", "yearmonth", "duration", "geopoint", "geojson", "any"}
RULES = {"required", "unique", "minLength", "maxLength", "minimum", "maximum", "pattern", "enum"}
bad = 0


def tell(text):
    global bad
    bad += 1
    if bad < 20:
        print(text)


def check_field(field):
    name = field.get("name")
    if not isinstance(name, str) or not re.fullmatch(r"[a-z][a-z0-9_]*", name):
        tell(f"field {name!r}: no name in small letters")
    if field.get("type") not in TYPES:
        tell(f"{name}: {field.get('type')!r} is no type")
    for key in ("title", "description"):
        if not isinstance(field.get(key), str) or not field[key]:
            tell(f"{name}: no {key}")
    rules = field.get("constraints", {})
    for key in set(rules) - RULES:
        tell(f"{name}: {key!r} is no constraint")
    for key in ("required", "unique"):
        if not isinstance(rules.get(key, False), bool):
            tell(f"{name}: {key} is not true or false")
    if "pattern" in rules:
        re.compile(rules["pattern"])
        if field["type"] != "string":
            tell(f"{name}: a pattern is for strings")
    if "example" in field:
        check_value(field, field["example"], "the example")


def check_value(field, text, where):
    rules = field.get("constraints", {})
    name = field["name"]
    if text in schema.get("missingValues", [""]):
        if rules.get("required"):
            tell(f"{where}: {name} is missing")
        return
    if field["type"] == "integer":
        if not re.fullmatch(r"[+-]?[0-9]+", text):
            tell(f"{where}: {name}: {text!r} is no integer")
        elif int(text) < rules.get("minimum", int(text)):
            tell(f"{where}: {name}: {text} is below the minimum")
    if field["type"] == "date":
        datetime.date.fromisoformat(text)
    if "pattern" in rules and not re.fullmatch(rules["pattern"], text):
        tell(f"{where}: {name}: {text!r} is not of the form {rules['pattern']}")


with open(sys.argv[1], encoding="utf-8") as file:
    schema = json.load(file)
fields = schema["fields"]
for one in fields:
    check_field(one)
names = [one["name"] for one in fields]
if len(set(names)) != len(names):
    tell("a name is there twice")
if not all(isinstance(text, str) for text in schema.get("missingValues", [])):
    tell("missingValues are no texts")
key = schema.get("primaryKey", [])
for one in key:
    if one not in names:
        tell(f"the key {one!r} is no field")
with open(sys.argv[2], encoding="utf-8", newline="") as file:
    if "\n" in file.read().replace("\r\n", ""):
        tell("a line does not end with CRLF")
    file.seek(0)
    rows = list(csv.reader(file, strict=True))
if rows[0] != names:
    tell(f"the columns are not the fields: {rows[0]}")
seen = set()
for number, row in enumerate(rows[1:], 2):
    if len(row) != len(fields):
        tell(f"line {number}: {len(row)} cells")
        continue
    for one, cell in zip(fields, row):
        check_value(one, cell, f"line {number}")
    this = tuple(row[names.index(one)] for one in key)
    if this in seen:
        tell(f"line {number}: {this} is there twice")
    seen.add(this)
if len(rows) < 2:
    tell("there are no lines")
sys.exit(1 if bad else 0)
