#!/usr/bin/env bash
# Summary sheets, prepared rows and hidden rows are left out of a list, and the import states it.
# A register takes its donor from the mapping. A partition's identifier is no serial number.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming similar_number
. tests/net/erasure/reports.bash

make_authority
make_node workshop shop --commune 31555
start shop
write() { printf '%s\n' "${@:2}" >"$WORK/$1"; }
# sheet NAME ROW...: prints a sheet in Excel's XML format. A row that begins with "!" is hidden.
sheet() {
	echo "<Worksheet ss:Name=\"$1\"><Table>"
	printf '%s\n' "${@:2}" | sed 's,;,</Data></Cell><Cell><Data>,g; s,$,</Data></Cell></Row>,
		s,^!,<Row ss:Hidden="1"><Cell><Data>,; /^<Row/!s,^,<Row><Cell><Data>,'
	echo '</Table></Worksheet>'
}
book() { write "$1" '<?xml version="1.0"?><Workbook>' "${@:2}" '</Workbook>'; }
# with STATUS FILE LINE...: imports the file with these lines of a mapping
with() {
	write map "${@:3}"
	import "$1" "$2" --map "$WORK/map"
}
own=(kind=history donor_type=company undated=estimate)
titles="N° de série;Marque;Date d'entrée;Statut"

say "a sheet without identifiers is no list"
summary=$(sheet Bilan 'Statut;Nombre' 'Donné;2')
book one.xls "$summary" "$(sheet Stock "$titles" '5CG8RW101;HP;15/01/2026;En stock')"
with 0 one.xls "${own[@]}"
printed '.rows == 1 and (.doubts[0].text | test("left out.*: Bilan"))'
book two.xls "$summary" "$(sheet 2025 "$titles" '5CG8RW102;HP;15/01/2025;En stock')" \
	"$(sheet 2026 "$titles" '5CG8RW103;HP;15/01/2026;En stock')"
with 0 two.xls "${own[@]}" 'sheet=*'
printed '.history.counts.in_stock == 2'

say "a prepared row is empty, but a row with a value of a device is not"
write boxes.csv "N°;$titles;Disque effacé;Testé;Prix" \
	'1;5CG8RW111;HP;15/01/2026;En stock;VRAI;VRAI;' '2;;;;;FAUX;FAUX;0,00' \
	'3;;;;En stock;;;#N/A' ';;;;;FALSE;;' '5;;Dell;;;FAUX;FAUX;' '6;;;;;VRAI;FAUX;'
with 65 boxes.csv "${own[@]}"
is_erased 5CG8RW111
exits 65 trac shop import --json --dry-run --map "$WORK/map" "$WORK/boxes.csv"
printed '[.refused[].line] == [6, 7]'
write tags.csv "N° inventaire;$titles;Disque effacé" 'PC-0001;;HP;15/01/2026;En stock;FAUX' \
	'PC-0002;;;;;FAUX' 'PC-0003;;;;;'
with 0 tags.csv "${own[@]}"
printed '.rows == 1'

say "the mapping must say whether hidden rows are read"
given=(kind=received donor_type=company date=2026-03-12)
book fleet.xls "$(sheet Parc 'N° de série;Marque' '5CG8RW121;HP' '!8RW1220;Dell' '8RW1230;idem')"
with 65 fleet.xls "${given[@]}"
printed '.recorded == 0 and (tojson | test("hidden"))'
with 0 fleet.xls "${given[@]}" hidden=skip
printed '.recorded == 2 and (.doubts[0].text | test("left out: 1"))'
device_is 8RW1230 'tojson | test("dell"; "i")'
with 0 fleet.xls "${given[@]}" hidden=read
printed '.recorded == 1'
for format in xlsx:5 ods:3; do
	/usr/bin/python3 tests/lib/workbook.py "$WORK/book.${format%:*}"
	write map "${given[@]::2}" hidden=skip
	import 65 "book.${format%:*}" --dry-run --map "$WORK/map"
	printed ".rows == ${format#*:}"
done

say "the lines about a donor apply to the rows of a register that name no other"
town=(donor_siret=21310395500018 'donor_name=Mairie de Labège' donor_data=personal_data)
write town.csv "$titles" '5CG8RW131;HP;15/01/2026;En stock'
with 0 town.csv "${own[@]}" "${town[@]}"
device_is 5CG8RW131 'tojson | test("21310395500018") and test("\"personal_data\"")'
(cd "$WORK" && exits 0 trac shop certificate --donor 'Mairie de Labège' --year 2026)
write named.csv "$titles;Donateur" '5CG8RW132;HP;15/01/2026;En stock;Mairie de Toulouse'
with 0 named.csv "${own[@]}" donor_siret=21310555400017
device_is 5CG8RW132 'tojson | test("21310555400017")'
write mixed.csv "$titles;Donateur" '5CG8RW133;HP;15/01/2026;En stock;Acme' \
	'5CG8RW134;HP;15/01/2026;En stock;' '5CG8RW135;HP;15/01/2026;En stock;Autre'
with 0 mixed.csv "${own[@]}" "${town[@]}"
printed 'any(.doubts[].text; test("does not apply to rows"))'
device_is 5CG8RW133 'tojson | test("21310395500018") | not'
device_is 5CG8RW134 'tojson | test("21310395500018")'
write map "${own[@]}" donor_siret=12
refused 65 donor_siret trac shop import --map "$WORK/map" "$WORK/town.csv" </dev/null

say "GLPI's agent may report the identifier of a partition table or of an LVM volume"
count=140
for id in 5f3a09c1 8A1C2E64-7B5D-4F90-A3E1-0C9D2B7F6E45 Xk3fTq-9aLm-Zp0R-c7Vd-Hn2B-w8Ys-Qe5JuA; do
	pc=5CG8RW$((++count))
	jq -n --arg pc "$pc" --arg id "$id" '{deviceid: "pc", action: "inventory", content: {
		versionclient: "GLPI-Agent_v1.7", accesslog: {logdate: "2026-03-02 09:00:00"},
		bios: {ssn: $pc, smanufacturer: "HP"}, hardware: {chassis_type: "Notebook"}, storages: [
		{name: "sda", type: "disk", model: "ST500LM021", disksize: 500107, serial: $id}]}}' \
		>"$WORK/glpi.json"
	import 0 glpi.json
	wipe_log wipe.log '2026/03/03 15:00' Notebook "$pc" "S$pc:good"
	import 0 wipe.log
	is_erased "$pc"
done
