#!/usr/bin/env python3
"""Writes what workshops bring, in large: the same bytes each time.

usage: inputs.py dumps COUNT FOLDER    the output of dmidecode for so many machines, a file each
       inputs.py rows COUNT FILE.xlsx  a workbook with so many events, ten of each device
"""
import os
import sys
import zipfile

SAMPLE = os.path.join(os.path.dirname(__file__), "../vectors/bench/vm-elitebook/dmidecode.txt")
TITLES = ["kind", "date", "commune", "serial", "maker", "device_type", "origin", "donor_type",
          "decision", "place"]
# the life of a device: what its ten rows say after the maker
LIFE = [("received", "laptop", "external", "company", "", ""), ("audited", "", "", "", "reuse", ""),
        *(("stocked", "", "", "", "", place) for place in ["shop", "storeroom"] * 4)]


def dumps(count, folder):
    with open(SAMPLE, encoding="utf-8") as sample:
        text = sample.read()
    os.makedirs(folder, exist_ok=True)
    for n in range(count):
        one = text.replace("5CG7TEST0V", f"5CG{n:07}").replace("PGEXX018J8F0TE", f"PGEXX{n:09}")
        one = one.replace("f81d4fae-7dec", f"{n * 7919:08x}-7dec").replace("INV-..t..-0042", "")
        with open(f"{folder}/{n:07}.txt", "w", encoding="utf-8") as out:
            out.write(one)


def events(count):
    """The titles, then the events: a thousand devices at a time, as in a workshop."""
    yield TITLES
    for n in range(count):
        kind, *rest = LIFE[n // 1000 % 10]
        serial = n // 10000 * 1000 + n % 1000
        date = f"2025-{1 + n // 1000 % 10:02}-{1 + n % 28:02}T{8 + n % 10:02}:{n % 60:02}:00Z"
        yield (kind, date, "31555", f"5CG{serial:07}", "HP", *rest)


def sheet(count):
    yield "<worksheet><sheetData>"
    for n, row in enumerate(events(count), 1):
        cells = "".join(f'<c r="{"ABCDEFGHIJ"[i]}{n}" t="inlineStr"><is><t>{cell}</t></is></c>'
                        for i, cell in enumerate(row) if cell)
        yield f'<row r="{n}">{cells}</row>'
    yield "</sheetData></worksheet>"


def rows(count, path):
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as out:
        out.writestr("xl/workbook.xml", '<workbook xmlns:r="r"><sheets><sheet name="Events" '
                     'r:id="a"/></sheets></workbook>')
        out.writestr("xl/_rels/workbook.xml.rels", '<Relationships><Relationship Id="a" '
                     'Target="worksheets/sheet1.xml"/></Relationships>')
        with out.open("xl/worksheets/sheet1.xml", "w") as part:
            for text in sheet(count):
                part.write(text.encode())


{"dumps": dumps, "rows": rows}[sys.argv[1]](int(sys.argv[2]), sys.argv[3])
