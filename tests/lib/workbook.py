#!/usr/bin/python3
"""Writes a small workbook, as spreadsheet programs do: workbook.py FILE.xlsx|FILE.ods [MORE ROWS]

A headline, an empty row, French titles, dates that only their style gives away, a serial with an
escaped line end and how it is pronounced, one with zeros in front that is a number, one that lost its
digits, rows that a filter hides, a maker in a cell that is merged over two rows and hides another, a
serial that became 4E+12, a row that is struck out, and a second sheet without a list.
"""
import sys
import zipfile

TITLES = ["N° de série", "Marque", "Date d'entrée", "Remarques"]
# 46093 is 2026-03-12
ROWS = [("XL0TEST001", "HP", 46093, "écran & clavier"), (12345, "Dell", 46093.5, ""),
        (1.23456789012345678e18, "Dell", 46093, ""), ("XL0TEST002", "", 46093, ""),
        (4e12, "HP", 46093, ""), ("XL0TEST003", "HP", 46093, "")]
STRUCK = "XL0TEST003"
if len(sys.argv) > 2:
    ROWS += [(f"XL1TEST{n:04}", "HP", 46093, "") for n in range(int(sys.argv[2]))]


def escape(text):
    return text.replace("&", "&amp;").replace("<", "&lt;")


def xlsx(out):
    texts = ["Dons de la commune"] + TITLES + ["HP", "Dell"]
    out.writestr("xl/workbook.xml", '<workbook xmlns:r="r"><sheets><sheet name="Notes" r:id="a"/>'
                 '<sheet name="Dons" r:id="b"/></sheets></workbook>')
    out.writestr("xl/_rels/workbook.xml.rels", '<Relationships>'
                 '<Relationship Id="a" Target="worksheets/sheet1.xml"/>'
                 '<Relationship Id="b" Target="/xl/worksheets/sheet2.xml"/></Relationships>')
    out.writestr("xl/sharedStrings.xml", "<sst>" + "".join(
        f"<si><r><t>{escape(t[:2])}</t></r><r><t>{escape(t[2:])}</t></r></si>" for t in texts)
        + "</sst>")
    out.writestr("xl/styles.xml", '<styleSheet><numFmts><numFmt numFmtId="164" '
                 'formatCode="[$-40C]dd/mm/yyyy"/><numFmt numFmtId="165" formatCode="0000000"/>'
                 '</numFmts><fonts><font/><font><strike/></font></fonts><cellStyleXfs><xf numFmtId="14"/>'
                 '</cellStyleXfs><cellXfs><xf numFmtId="0"/><xf numFmtId="164"/><xf numFmtId="165"/>'
                 '<xf numFmtId="11"/><xf numFmtId="0" fontId="1"/><xf numFmtId="164" fontId="1"/>'
                 '</cellXfs></styleSheet>')
    out.writestr("xl/worksheets/sheet1.xml", '<worksheet><sheetData><row><c t="inlineStr"><is>'
                 '<t>rien</t></is></c></row></sheetData></worksheet>')
    shared = {t: i for i, t in enumerate(texts)}
    cells = '<row r="1"><c r="A1" t="s"><v>0</v></c></row><row r="3">' + "".join(
        f'<c r="{"ABCD"[i]}3" t="s"><v>{i + 1}</v></c>' for i in range(4)) + "</row>"
    for n, (serial, maker, date, remark) in enumerate(ROWS, 4):
        struck = serial == STRUCK
        first = (f'<c r="A{n}" s="{4 * struck}" t="inlineStr"><is><t>{serial}_x000D_</t>'
                 '<rPh sb="0" eb="1"><t>ix</t></rPh></is></c>'
                 if isinstance(serial, str)
                 else f'<c r="A{n}" s="{3 if serial == 4e12 else 2}"><v>{serial}</v></c>')
        hidden = ' hidden="1"' if n == 5 else ""
        second = (f'<c r="B{n}" s="{4 * struck}" t="s"><v>{shared[maker]}</v></c>' if maker else
                  f'<c r="B{n}" t="inlineStr"><is><t>hidden</t></is></c>')
        cells += (f'<row r="{n}"{hidden}>{first}{second}'
                  f'<c r="C{n}" s="{5 if struck else 1}"><v>{date}</v></c>'
                  f'<c r="D{n}" t="inlineStr"><is><t>{escape(remark)}</t></is></c></row>')
    out.writestr("xl/worksheets/sheet2.xml",
                 f'<worksheet><sheetData>{cells}</sheetData><mergeCells><mergeCell ref="A1:D1"/>'
                 '<mergeCell ref="B6:B7"/></mergeCells></worksheet>')


def ods(out):
    def text(value, style="a"):
        return (f'<table:table-cell table:style-name="{style}"><text:p>{escape(value)}</text:p>'
                "</table:table-cell>")

    rows = f"<table:table-row>{text('Dons de la commune')}</table:table-row>"
    rows += ('<table:table-row table:number-rows-repeated="1"><table:table-cell '
             'table:number-columns-repeated="1024"/></table:table-row>')
    rows += "<table:table-row>" + "".join(map(text, TITLES)) + "</table:table-row>"
    for serial, maker, date, remark in ROWS:
        style = "b" if serial == STRUCK else "a"
        first = (f"<table:table-cell table:style-name='{style}'><text:p><text:ruby>"
                 f"<text:ruby-base>{serial}</text:ruby-base>"
                 "<text:ruby-text>ix</text:ruby-text></text:ruby></text:p></table:table-cell>"
                 ) if isinstance(serial, str) else (
            f'<table:table-cell office:value-type="float" office:value="{serial}"><text:p>'
            f'{"%07d" % serial if serial < 1e9 else "4E+12" if serial == 4e12 else "1,23E+18"}'
            '</text:p></table:table-cell>')
        day = "2026-03-12" + ("T12:00:00" if date % 1 else "")
        hidden = "" if isinstance(serial, str) else ' table:visibility="filter"'
        second = (text(maker, style) if maker else
                  "<table:covered-table-cell><text:p>hidden</text:p></table:covered-table-cell>")
        if not isinstance(serial, str) and serial > 1e15:
            second = second.replace("cell ", 'cell table:number-rows-spanned="2" ', 1)
        rows += (f'<table:table-row{hidden}>{first}{second}<table:table-cell '
                 f'table:style-name="{style}" office:value-type="date" office:date-value="{day}">'
                 '<office:annotation><text:p>note</text:p></office:annotation><text:p>12/03/26</text:p>'
                 f'</table:table-cell>'
                 f'{text(remark)}</table:table-row>')
    rows += ('<table:table-row table:number-rows-repeated="1048570"><table:table-cell '
             'table:number-columns-repeated="1024"/></table:table-row>')
    out.writestr("content.xml", '<office:document-content xmlns:office="o" xmlns:table="t" '
                 'xmlns:text="x" xmlns:style="s"><style:style style:name="a"/>'
                 '<style:style style:name="b"><style:text-properties '
                 'style:text-line-through-style="solid"/></style:style>'
                 '<table:table table:name="Dons">' + rows +
                 "</table:table></office:document-content>")


with zipfile.ZipFile(sys.argv[1], "w", zipfile.ZIP_DEFLATED) as archive:
    (xlsx if sys.argv[1].endswith(".xlsx") else ods)(archive)
