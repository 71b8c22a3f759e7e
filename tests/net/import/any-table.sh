#!/usr/bin/env bash
# Any table of devices reaches the dialogue. Columns share a field, and sheets are chosen once.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
export COLUMNS=100

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
FILE=$WORK/list.csv
list() { printf '%s\n' "$@" >"$FILE"; }
map() { printf '%s\n' "$@" >"$WORK/map"; }
import() { trac shop import --map "$WORK/map" "$FILE" "$@" </dev/null; }
# talk ANSWER...: imports at a terminal
talk() {
	python3 "$PYTHONPATH/typist.py" "$@" -- "$BIN/trac" --home "$WORK/shop" import \
		--map "$WORK/map" "$FILE"
}
# workbook SHEET...: each argument has a name and rows, separated by "|"
workbook() {
	FILE=$WORK/list.ods
	python3 - "$FILE" "$@" <<-'END'
		import sys, zipfile
		def row(text):
		    cell = '<t:table-cell><x:p>{}</x:p></t:table-cell>'
		    cells = map(cell.format, text.split(';'))
		    return f'<t:table-row>{"".join(cells)}</t:table-row>'
		sheets = ''.join(f'<t:table t:name="{name}">{"".join(map(row, rows))}</t:table>'
		                 for name, *rows in (one.split('|') for one in sys.argv[2:]))
		with zipfile.ZipFile(sys.argv[1], 'w') as out:
		    out.writestr('content.xml', f'<d xmlns:table="t" xmlns:text="x">{sheets}</d>'
		                 .replace('t:', 'table:').replace('x:p', 'text:p'))
	END
}
is_here() { assert_json '.devices[0].state == "received"' trac shop show "$1" --json; }
map kind=received donor_type=individual date=2026-01-05

say "if no title is known, a person chooses the column, and is not asked again"
list 'Parc 2025' 'eqt_mod;eqt_no2;eqt_serial' 'Latitude 5480;1;8TXE001' 'Latitude 7490;2;8TXE002'
refused 65 'TITLE -> serial' import
says 'Enter: 3 eqt_serial' talk '' serial yes
is_here 8TXE002
echo 'Latitude 7490;3;8TXE003' >>"$FILE"
exits 0 talk
is_here 8TXE003

say "the first row of a table without titles is a device"
list '8TXE004,HP,x' '8TXE005,HP,y'
exits 0 talk 1 serial yes
is_here 8TXE004
list 'AB1234,8TXE006,x' 'AB1235,8TXE007,y'
exits 0 talk 2 serial yes
is_here 8TXE006

say "a single column of identifiers is a table, but a text is none"
list 'Don du CHU, 2026' '' 'Matricules;' '8TXE021;' '8TXE022;'
refused 65 'TITLE -> serial' import
exits 0 talk '' serial yes
is_here 8TXE021
list 8TXE023 8TXE024
exits 0 talk '' serial yes
is_here 8TXE023
for text in 'Bonjour|merci|Paul' 'Jours|2026-01-05|2026-01-06' 'AB1234|AB1235|à voir|plus tard'; do
	tr '|' '\n' <<<"$text" >"$FILE"
	exits 65 import
	! grep -q 'TITLE -> serial' "$WORK/err" || fail "$text is taken for a list"
done

say "an identifier may have empty cells"
list 'Marque;Serial Num' 'HP;8TXE008' 'HP;' 'HP;8TXE009'
exits 1 talk '' serial yes
is_here 8TXE009
assert_json '.items | length == 1' trac shop review --json

say "so may the sheets of a workbook"
workbook 'Un|eqt_a;eqt_b|x;8TXE010|y;8TXE011' 'Deux|eqt_a;eqt_b|x;8TXE012|y;8TXE013'
exits 0 talk 1 '' serial yes
is_here 8TXE013

say "each sheet keeps its own column of recipients, and all sheets are chosen once"
map kind=history donor_type=company {device_type,refurbished_on,public}_column=none
TITLES="N° de série;Marque;Date d'entrée;Date de sortie"
SHEETS=("Donnés|$TITLES;Foyer|8TXG001;HP;15/01/2026;20/02/2026;Lilas"
	"Prêtés|$TITLES;Emprunteur|8TXG002;HP;15/01/2026;20/02/2026;Iris"
	"Loués|$TITLES;Chez|8TXG003;HP;15/01/2026;20/02/2026;Jasmin")
workbook "${SHEETS[@]}"
echo status:Loués=rented >>"$WORK/map"
exits 0 talk 1 5 recipient 6 recipient 7 recipient yes
says Lilas trac shop household 8TXG001
says Iris trac shop household 8TXG002
says Jasmin trac shop household 8TXG003
workbook "${SHEETS[@]}" "Stock|$TITLES|8TXG004;HP;15/01/2026;"
assert_json '.history.counts | [.new, .corrected] == [1, 0]' import --json

say "a single sheet is remembered until the workbook gains another"
TITLES="S/N;Fabricant;Reçu le;Statut"
SHEETS=("2025|$TITLES|8TXH001;HP;15/01/2025;En stock" "2026|$TITLES|8TXH002;HP;15/01/2026;En stock")
workbook "${SHEETS[@]}"
exits 0 talk 3 yes
exits 0 talk yes
exits 1 trac shop show 8TXH001
workbook "${SHEETS[@]}" "2027|$TITLES|8TXH003;HP;13/01/2027;En stock"
exits 0 talk 1 yes
is_here 8TXH003

say "the next year's copy of a row may have the next loan, beside the old wipe"
echo wipe_date=success >>"$WORK/map"
TITLES="Série;Constructeur;Arrivée;Effacé le;Statut;Prêté le;Rendu le"
workbook "2025|$TITLES|8TXL001;HP;15/01/2025;19/01/2025;En stock;20/02/2025;20/03/2025" \
	"2026|$TITLES|8TXL001;HP;15/01/2025;19/01/2025;Prêté;20/02/2026;"
assert_json '.history.counts | [.new, .lent, .alarms] == [5, 1, 1]' import --json --sheet '*'
assert_json '.recorded == 0' import --json

say "an open loan is copied to the next sheet, and a further loan needs no arrival"
OPEN='8TXL002;HP;15/01/2025;19/01/2025;Prêté;20/11/2025;'
ENDED="${OPEN/Prêté/En stock}20/01/2026"
NEXT='8TXL002;;;;En stock;20/02/2026;20/03/2026|8TXL002;HP;15/01/2025;;Prêté;20/04/2026;'
workbook "2025|$TITLES|$OPEN" "2026|$TITLES|$NEXT|$ENDED"
assert_json '.history.counts | [.new, .lent, .returns] == [7, 1, 2]' import --json
assert_json '.recorded == 0' import --json

say "the copy of a device that is back does not hide its loan"
ENDED='HP;15/01/2025;19/01/2025;En stock;20/02/2025;20/03/2025'
workbook "2025|$TITLES|8TXL003;$ENDED|8TXL004;$ENDED" \
	"2026|$TITLES|8TXL003;HP;15/01/2025;19/01/2025;En stock;;|8TXL004;HP;15/01/2025;19/01/2026;En stock;;"
assert_json '.history.counts | [.new, .returns, .in_stock] == [9, 2, 2]' import --json
assert_json '.devices[0].data == "to_erase"' trac shop show 8TXL003 --json
assert_json '.devices[0].data == "erased"' trac shop show 8TXL004 --json

say "a conflict names the sheet of the other row"
workbook "2025|$TITLES|${OPEN/L002/L005}" "2026|$TITLES|8TXL005;HP;15/01/2025;;Prêté;20/04/2026;"
refused 65 'sheet "2026", row 2: see the sheet "2025": line 2 lends' import

say "an answer displaces an earlier one only if a row fills both columns"
FILE=$WORK/list.csv
TITLES="N° de série;Marque;Date d'entrée;Statut;Date de sortie;Gamme A;Gamme B;Gamme C"
ROW='HP;15/01/2026;Donné;20/02/2026'
list "$TITLES" "8TXJ001;$ROW;Lilas;;Paul" "8TXJ002;$ROW;;Iris;Paul"
exits 0 talk 8 model 6 model 7 model yes
says Lilas trac shop show 8TXJ001
says Iris trac shop show 8TXJ002
list "$TITLES" "8TXJ001;$ROW;Lilas;Jasmin;Paul" "8TXJ002;$ROW;;Iris;Paul"
refused 65 'in a file for --map' import

say "a date may have initials, which are no result"
list "N° de série;Marque;Date d'entrée;Date d'effacement" '8TXK001;HP;15/01/26 par ÉL;19/01/26 JP' \
	'8TXK002;HP;15/01/26;19/01/26 KO' '8TXK003;HP;15/01/26;19/01/26 HS'
refused 65 'JP' import
echo "wipe_result:Date d'effacement: JP=success" >>"$WORK/map"
assert_json '.history.counts.refused == 2' eval 'import --json || true'
assert_json '.devices[0].data == "erased"' trac shop show 8TXK001 --json
