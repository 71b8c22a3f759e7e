#!/usr/bin/python3
"""Prints what a workbook has, as a spreadsheet program reads it: book.py FILE.xlsx

Its sheets, those with a filter, and the rows of each: dates as YYYY-MM-DD, texts that look like a
number in quotes, so that a code can be told from one.
"""
import datetime
import re
import sys
import xml.etree.ElementTree as tree
import zipfile

MAIN = "{http://schemas.openxmlformats.org/spreadsheetml/2006/main}"
book = zipfile.ZipFile(sys.argv[1])


def read(name):
    return tree.fromstring(book.read(f"xl/{name}"))


texts = ["".join(t.text or "" for t in item.iter(f"{MAIN}t")) for item in read("sharedStrings.xml")]
formats = [style.get("numFmtId") for style in read("styles.xml").find(f"{MAIN}cellXfs")]


def value(cell):
    text = cell.findtext(f"{MAIN}v") or ""
    if cell.get("t") == "s":
        text = texts[int(text)]
        return f"'{text}'" if re.fullmatch("[0-9]+[AB]?", text) else text
    if formats[int(cell.get("s") or 0)] == "14":
        return str(datetime.date(1899, 12, 30) + datetime.timedelta(int(text)))
    return text


names = [sheet.get("name") for sheet in read("workbook.xml").iter(f"{MAIN}sheet")]
sheets = [read(f"worksheets/sheet{i + 1}.xml") for i in range(len(names))]
print("sheets:", ", ".join(names))
print("filtered:", ", ".join(name for name, sheet in zip(names, sheets)
                             if sheet.find(f"{MAIN}autoFilter") is not None))
for name, sheet in zip(names, sheets):
    print(f"--- {name}")
    for row in sheet.iter(f"{MAIN}row"):
        print("row:", " | ".join(value(cell) for cell in row))
