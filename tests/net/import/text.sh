#!/usr/bin/env bash
# Every imported file gives the text that its user sees, whatever its encoding or its format.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
printf '%s\n' kind=received donor_type=company date=2026-01-05 'Modèle exact -> model' |
	iconv -t UTF-16 >"$WORK/map"
MODEL='« réformé » cœur'
# reads FILE MODEL [OPTION...]
reads() {
	assert_json "[.columns[] | select(.field == \"model\").values[0]] == [\"$2\"]" \
		trac shop import --dry-run --json --map "$WORK/map" "$WORK/$1" "${@:3}"
}
list() { printf 'N° de série;Modèle exact\n5CG8TEXT01;%s\n' "$1"; }

say "encodings, also of the mapping"
for encoding in UTF-8 UTF-16 WINDOWS-1252; do
	list "$MODEL" | iconv -t $encoding >"$WORK/list.csv"
	reads list.csv "$MODEL"
done
says "as it was decoded: $MODEL" trac shop import --dry-run --map "$WORK/map" "$WORK/list.csv"
for encoding in CP850 MACINTOSH; do
	list réparé | iconv -t $encoding | tr '\n' '\r' >"$WORK/list.csv"
	reads list.csv réparé --encoding $encoding
done
refused 65 'encoding KLINGON is unknown' trac shop import --encoding KLINGON "$WORK/list.csv"
list $'re\xcc\x81pare\xcc\x81' >"$WORK/list.csv"
reads list.csv réparé

say "tables of HTML and XML"
table='<table><tr><td>serial<td>Modèle exact<tr><td>5CG8TEXT02<td>c&oelig;ur < 14 œ</table>'
iconv -t ISO-8859-15 <<<"<html><meta charset=\"iso-8859-15\">$table" >"$WORK/html.xls"
reads html.xls 'cœur < 14 œ'
row() { printf '<Row><Cell><Data>%s</Data></Cell><Cell><Data>%s</Data></Cell></Row>' "$@"; }
xml="<?xml version=\"1.0\"?><Workbook><Worksheet ss:Name=\"A\"><Table>$(row serial 'Modèle exact')"
xml+=$(row 5CG8TEXT03 '<![CDATA[a<b]]> &amp; c')
say "$xml</Table></Worksheet></Workbook>" >"$WORK/xml.xls"
reads xml.xls 'a<b & c'
say "$xml<Row><Cell>" >"$WORK/xml.xls"
refused 65 'damaged or incomplete' trac shop import --map "$WORK/map" "$WORK/xml.xls"

say "a text box is no part of its cell"
cell() { printf '<table:table-cell>%s<text:p>%s</text:p></table:table-cell>' "${2:-}" "$1"; }
box='<draw:frame><draw:text-box><text:p>OK</text:p></draw:text-box></draw:frame>'
printf '<d xmlns:table="t" xmlns:text="x" xmlns:draw="d"><table:table table:name="A">%s%s' \
	"<table:table-row>$(cell serial && cell 'Modèle exact')</table:table-row>" \
	"<table:table-row>$(cell 5CG8TEXT04 && cell T480 "$box")</table:table-row></table:table></d>" \
	>"$WORK/content.xml"
env -C "$WORK" python3 -m zipfile -c box.ods content.xml
reads box.ods T480

say "a stream may have a byte order mark, and a price as a number"
device='"serial": "5CG8TEXT05", "maker": "HP"'
printf '\xef\xbb\xbf{"kind": "received", %s, "donor_type": "company"}\n%s\n' "$device" \
	"{\"kind\": \"sold\", $device, \"price\": 42.5}" | exits 0 trac shop record -
assert_json 'any(.devices[0].events[]; .body.price_cents == 4250)' trac shop show 5CG8TEXT05 --json
