#!/usr/bin/env bash
# An .xlsx is read as its standard allows: booleans as words, and parts found by their relationship.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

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
	exits 65 trac alpha import --dry-run --json --map <(cat "$WORK/map" - <<<hidden=read) \
		"$WORK/book.xlsx"
	json_matches '.rows == 3 and [.refused[].line] == [4]
		and (.doubts[0].text | test("hidden by a filter.*: 1"))' \
		cat "$WORK/out" || fail "$(cat "$WORK/out")"
done

# preview FILE FILTER: the dry run of the file satisfies the jq filter
preview() {
	trac alpha import --dry-run --json --map "$WORK/map" "${@:3}" "$WORK/$1" >"$WORK/look" \
		2>"$WORK/err" || true
	assert_json "$2" cat "$WORK/look"
}
# sheet ROW...: replaces the rows below the title of the workbook
sheet() {
	printf '<worksheet><sheetData><row><c t="s"><v>0</v></c></row>%s</sheetData></worksheet>' \
		"$(printf '<row>%s</row>' "$@")" >"$WORK/book/xl/sheet.xml"
	(cd "$WORK/book" && /usr/bin/python3 -m zipfile -c ../book.xlsx xl)
}

say "a serial number that is stored as 4E+12 waits, and one with all its digits does not"
sheet '<c><v>4E+12</v></c>' '<c><v>1.234567890123E12</v></c>'
preview book.xlsx '[.refused[].line] == [2] and .columns[0].values == ["1234567890123"]'

say "a cell with both a value and a text is read once, and a struck run of text counts"
sheet '<c t="inlineStr"><v>5CG8TSTWB4</v><is><t>5CG8TSTWB4</t></is></c>' \
	'<c t="inlineStr"><is><r><rPr><strike/></rPr><t>5CG8TSTWB5</t></r></is></c>'
preview book.xlsx '.columns[0].values[0] == "5CG8TSTWB4" and [.refused[].line] == [3]'

say "the names of the parts may have backslashes"
LC_ALL=C sed 's|xl/_rels/|xl\\_rels\\|g; s|xl/|xl\\|g' "$WORK/book.xlsx" >"$WORK/windows.xlsx"
preview windows.xlsx '.columns[0].values[0] == "5CG8TSTWB4"'

say "an .ods is read by the values of its numbers, and its password is named"
mkdir -p "$WORK/ods/META-INF"
cat >"$WORK/ods/content.xml" <<-XML
	<table name="a"><table-row><table-cell><p>serial</p></table-cell>
	<table-cell><p>Poids</p></table-cell></table-row>
	<table-row><table-cell><p>5CG8TSTWB6</p></table-cell>
	<table-cell value-type="float" value="0.5"><p>1</p></table-cell></table-row></table>
XML
(cd "$WORK/ods" && /usr/bin/python3 -m zipfile -c ../book.ods content.xml)
preview book.ods '.columns[1].values == ["0.5"]'
echo '<manifest><encryption-data/></manifest>' >"$WORK/ods/META-INF/manifest.xml"
(cd "$WORK/ods" && /usr/bin/python3 -m zipfile -c ../book.ods content.xml META-INF)
refused 65 'has a password' trac alpha import "$WORK/book.ods"

say "an HTML table in Windows-1252, with merged cells, references and no end tags"
iconv -f UTF-8 -t WINDOWS-1252 >"$WORK/html.xls" <<-HTML
	<!DOCTYPE html><!-- <tr><td>5CG8TSTWC0 --><style>td > b { color: red }</style>
	<TABLE><tr><th colspan=3>Parc<tr><th>Marque<th>N° de s&eacute;rie<th title="a>b">Mod&#232;le
	<tr><td rowspan="2">HP<td> <b>5CG8TSTWC1</b>&nbsp;<td>ProBook<br>450
	<tr><td>5CG8TSTWC2<td><s>ProBook 440</s>
	<tr><td>Dell<td>7TSTWC3</TABLE>
HTML
preview html.xls '.rows == 3 and .refused == [] and [.columns[].values]
	== [["HP", "HP"], ["5CG8TSTWC1", "5CG8TSTWC2"], ["ProBook 450", "ProBook 440"]]
	and any(.questions[]; .key == "partly_struck" and .state == "open" and .count == 1)'

say "the XML of Excel 2003, with two sheets, a skipped cell, a comment and a date"
cat >"$WORK/xml.xls" <<-XML
	<?xml version="1.0"?><?mso-application progid="Excel.Sheet"?><Workbook>
	<Worksheet ss:Name="Notes"><Table><Row><Cell><Data>none</Data></Cell></Row></Table>
	</Worksheet>
	<Worksheet ss:Name="Parc"><Table><Row><Cell><Data>N° de série</Data></Cell><Cell/>
	<Cell><Data>Date d&apos;achat</Data></Cell></Row><Row ss:Index="3"><Cell>
	<Data ss:Type="String">5CG8TSTWC4</Data><Comment><Data>to check</Data></Comment></Cell>
	<Cell ss:Index="3"><Data ss:Type="DateTime">2019-03-15T00:00:00.000</Data></Cell></Row>
	</Table></Worksheet></Workbook>
XML
preview xml.xls '.sheets == ["Notes", "Parc"] and .refused == []
	and [.columns[].values[]] == ["5CG8TSTWC4", "2019-03-15"]'
