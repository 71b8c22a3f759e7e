#!/usr/bin/env bash
# An .xlsx is read as its standard allows: booleans as words, and parts found by their relationship.
# rooms: cli/files
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh

make_authority
make_node workshop alpha --commune 31555
start alpha
printf '%s\n' kind=received origin=external donor_type=company date=2025-11-03 >"$WORK/map"

# workbook TARGET PART: the relationship names the shared strings TARGET; they are stored in PART
workbook() {
	local type=http://schemas.openxmlformats.org/officeDocument/2006/relationships
	rm -rf "$WORK/book" "$WORK/book.xlsx"
	mkdir -p "$WORK/book/xl/_rels"
	(
		cd "$WORK/book"
		echo '<workbook><sheets><sheet name="a" r:id="r1"/></sheets></workbook>' \
			>xl/workbook.xml
		cat >xl/_rels/workbook.xml.rels <<-XML
			<Relationships>
			<Relationship Id="r1" Type="$type/worksheet" Target="sheet.xml"/>
			<Relationship Id="r2" Type="$type/sharedStrings" Target="$1"/>
			<Relationship Id="r3" Type="$type/styles" Target="looks.xml"/>
			</Relationships>
		XML
		printf '<sst>%s</sst>' "$(printf '<si><t>%s</t></si>' serial 5CG8TSTWB{1,2,3})" >"$2"
		cat >xl/looks.xml <<-XML
			<styleSheet><fonts><font><strike val="false"/></font>
			<font><strike val="true"/></font>
			</fonts><cellXfs><xf fontId="0"/><xf fontId="1"/></cellXfs></styleSheet>
		XML
		cat >xl/sheet.xml <<-XML
			<worksheet><sheetData><row><c t="s"><v>0</v></c></row>
			<row hidden="false"><c t="s"><v>1</v></c></row>
			<row hidden="true"><c t="s"><v>2</v></c></row>
			<row><c t="s" s="1"><v>3</v></c></row></sheetData></worksheet>
		XML
		/usr/bin/python3 -m zipfile -c ../book.xlsx xl
	)
}

for parts in 'texts.xml xl/texts.xml' '/xl/sharedStrings.xml xl/SharedStrings.xml'; do
	say "shared strings in ${parts#* }: one row is hidden, and only the last is struck out"
	workbook "${parts% *}" "${parts#* }"
	exits 65 trac alpha import --dry-run --json --map "$WORK/map" "$WORK/book.xlsx"
	json_matches '.rows == 3 and [.refused[].line] == [4]
		and (.doubts[0].text | test("hidden by a filter.*: 1"))' \
		cat "$WORK/out" || fail "$(cat "$WORK/out")"
done
