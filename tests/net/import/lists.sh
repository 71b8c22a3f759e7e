#!/usr/bin/env bash
# Lists that people keep: a donor's list in French is recorded with one command and two
# questions, workbooks and exports of other programs are read, and bad rows wait for a decision.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming never_received not_arrived
export TZ=UTC COLUMNS=100

make_authority
make_node workshop alpha --commune 31555
start alpha

# imported EXIT WORDS ARGUMENT...: trac import must exit with that code and print the words
imported() {
	local code=$1 words=$2 got=0
	shift 2
	trac alpha import "$@" >"$WORK/out" 2>&1 </dev/null || got=$?
	[ "$got" = "$code" ] || fail "import $*: exit $got, not $code: $(cat "$WORK/out")"
	grep -qF -- "$words" "$WORK/out" || fail "import $*: no \"$words\" in: $(cat "$WORK/out")"
}
# typed ANSWERS ARGUMENT...: the same in a terminal, where a person answers
typed() {
	local answers=$1
	shift
	printf -v command '%q ' "$BIN/trac" --home "$WORK/alpha" import "$@"
	printf '%b\n' "$answers" | script -qec "$command" /dev/null >"$WORK/out" 2>&1 ||
		fail "import $* with \"$answers\": $(cat "$WORK/out")"
}
has() {
	trac alpha show --json "$1" >"$WORK/show" || fail "nothing is shown of $1"
	grep -q -- "$2" "$WORK/show" || fail "$1 has no $2: $(cat "$WORK/show")"
}
hasnt() { if trac alpha show "$1" >/dev/null 2>&1; then fail "$1 is recorded"; fi; }
size() { field_is alpha own_size "$1" || fail "$(field alpha own_size) events, not $1: $(cat "$WORK/out")"; }
list() { printf '%s\n' "${@:2}" >"$WORK/$1"; }

say "a list in French: refused without a person, recorded with two answers"
list dons.csv 'Dons de mars, salle 2;;;;' 'N° de série;Marque;Modèle;Date de collecte;Donateur' \
	'FR0TEST001;HP;EliteBook;12/03/2026;Mairie de Labège' ';;;;' \
	'FR0TEST002;Lenovo;ThinkPad;13/03/2026;Mairie de Labège' 'Total : 2;;;;'
imported 65 'kind=KIND' "$WORK/dons.csv"
imported 65 'N° de série      serial' "$WORK/dons.csv"
size 0
typed 'yes\n3' "$WORK/dons.csv"
size 2
has FR0TEST001 local_authority
has FR0TEST002 2026-03-13
grep -q 'Mairie de Labège' "$WORK/out" || fail "the donor is not shown: $(cat "$WORK/out")"
if grep -q 'Mairie' "$WORK/show"; then fail "the name of the donor is recorded"; fi

say "the answer is proposed for the next list with these titles, and told to a script"
sed -i 's/FR0TEST/FR1TEST/' "$WORK/dons.csv"
typed 'yes\n' "$WORK/dons.csv"
size 4
has FR1TEST001 local_authority
imported 0 'donor_type=local_authority' "$WORK/dons.csv"
imported 65 'kind=KIND' --quiet "$WORK/dons.csv"
size 4

say "a program is told what is missing, and how files are understood"
imported 65 '"kind"' --json --dry-run "$WORK/dons.csv"
grep -q '"donor_type": "local_authority"' "$WORK/out" || fail "no donor is proposed: $(cat "$WORK/out")"
mkdir "$WORK/mixed"
sed s/FR1TEST/FR2TEST/ "$WORK/dons.csv" >"$WORK/mixed/dons.csv"
echo 'nothing that a tool wrote' >"$WORK/mixed/notes.txt"
imported 0 'nothing was recorded' --dry-run "$WORK/mixed"
imported 0 '"waiting": 2' --json --dry-run "$WORK/mixed"
size 4

say "a list that names no device is refused before anything is asked"
list number.csv 'Marque;Modèle;Quantité' 'HP;EliteBook;12'
imported 65 'no column identifies the devices' "$WORK/number.csv"

say "a script says it with --map; --dry-run records nothing"
list map 'kind=received' 'donor_type=school' 'Code barre -> serial' 'Salle -> -'
list ecole.csv 'Code barre,Marque,Reçu le,Salle' 'EC0TEST001,HP,2026-03-12,B2'
imported 0 'nothing was recorded' --dry-run --map "$WORK/map" "$WORK/ecole.csv"
size 4
imported 0 'recorded: 1' --map "$WORK/map" "$WORK/ecole.csv"
has EC0TEST001 school
list typo.csv 'kind,date,serial,maker,plac' 'stocked,2026-03-12,EC0TEST002,HP,shop'
imported 65 'you meant "place"' "$WORK/typo.csv"
size 5

say "the number of an inventory is that of the donor, and names devices for a proof"
list inventory.map 'kind=received' 'donor_type=local_authority' 'Structure -> donor' \
	'date=2026-03-12'
list inventory.csv 'Structure;N° inventaire;N° de série;Marque' \
	'21310555400017;CLE-0417;IN0TEST001;HP'
imported 0 'recorded: 1' --map "$WORK/inventory.map" "$WORK/inventory.csv"
has CLE-0417 IN0TEST001
list room.csv 'N° inventaire;Salle' 'CLE-0417;B2'
trac alpha proof --devices "$WORK/room.csv" --out "$WORK/proof" >"$WORK/out" 2>&1 ||
	fail "$(cat "$WORK/out")"
trac alpha label --devices "$WORK/room.csv" | grep -q CLE0417 || fail "no label of CLE-0417"

say "in French, what a refusal quotes is French, too"
list french.csv 'N° de série;Marque;Date' 'To be filled by O.E.M.;HP;12/03/2026'
LANGUAGE=fr imported 65 'ligne 2' --dry-run --map "$WORK/map" "$WORK/french.csv"
grep -q '^french.csv.: ligne 2.: numéro_de_série «.To be filled' "$WORK/out" || fail "$(cat "$WORK/out")"
grep -q '^trac: .*: ligne 2.: numéro_de_série «.To be filled' "$WORK/out" || fail "$(cat "$WORK/out")"

say "workbooks"
cat >"$WORK/given" <<-'END'
	kind=received
	donor_type=company
	hidden=read
END
for book in dons.xlsx dons.ods; do
	/usr/bin/python3 tests/lib/workbook.py "$WORK/$book"
	imported 65 'row 6: a spreadsheet turned the serial into' --map "$WORK/given" "$WORK/$book"
	for words in 'hidden by a filter' 'row 8: a spreadsheet turned the serial into 4E+12' \
		'row 9: the row is struck through'; do
		grep -q "$words" "$WORK/out" || fail "$book: no \"$words\" in: $(cat "$WORK/out")"
	done
	size 9
done
has XL0TEST001 2026-03-12
has 0012345 DELL
has XL0TEST002 DELL
say "workbooks that would take hours are refused at once"
/usr/bin/python3 - "$WORK" <<'END'
import sys, zipfile
def book(name, texts, cell):
    with zipfile.ZipFile(f"{sys.argv[1]}/{name}.xlsx", "w", zipfile.ZIP_DEFLATED) as out:
        out.writestr("xl/workbook.xml", '<workbook xmlns:r="r"><sheets><sheet name="a" r:id="a"/>'
                     '</sheets></workbook>')
        out.writestr("xl/_rels/workbook.xml.rels", '<Relationships><Relationship Id="a" '
                     'Target="worksheets/sheet1.xml"/></Relationships>')
        out.writestr("xl/sharedStrings.xml", f"<sst>{texts}</sst>")
        out.writestr("xl/worksheets/sheet1.xml",
                     f"<worksheet><sheetData><row>{cell}</row></sheetData></worksheet>")
book("tag", "", '<c t="' + "n" * 1000000 + '"/>')
book("texts", "<si/>" * 8400000, "<c/>")
END
imported 65 'an XML tag that is too long' "$WORK/tag.xlsx"
imported 65 'more than 8 million different texts' "$WORK/texts.xlsx"
printf 'PK\003\004 and nothing more' >"$WORK/broken.xlsx"
imported 65 'the workbook is damaged' "$WORK/broken.xlsx"

say "good rows are recorded, bad ones wait with their line and reason"
head='kind;date;serial;maker;place'
list bad.csv "$head" 'stocked;2026-03-12;BA0TEST001;HP;shop' \
	'stocked;2026-03-12;BA0TEST002;HP;moon' \
	'stocked;2026-03-12;BA0TEST003, BA0TEST004;HP;shop' ';;BA0TEST005;;' \
	'stocked;2026-03-12;1,23457E+12;HP;shop' 'stocked;2026-03-12;BA0TEST006;HP;shop'
imported 65 'line 3: place is "moon"' "$WORK/bad.csv"
for words in 'line 4: two serials in one cell' \
	'line 5: this row has no value in these columns: kind, date, maker' \
	'line 6: a spreadsheet turned the serial into 1,23457E+12' '4 of 6 rows need'; do
	grep -qF "$words" "$WORK/out" || fail "\"$words\" is not told: $(cat "$WORK/out")"
done
size 11
hasnt BA0TEST003
item=$(trac alpha review --json | tr -d '\n' | sed 's/}, *{/}\n{/g' | grep moon |
	sed -n 's/.*"number": \([0-9]*\),.*/\1/p')
trac alpha review --accept "$item" place=storeroom confirm=not_arrived >/dev/null
has BA0TEST002 storeroom
item=$(trac alpha review --json | tr -d '\n' | sed 's/}, *{/}\n{/g' | grep 'two serials' |
	sed -n 's/.*"number": \([0-9]*\),.*/\1/p')
if trac alpha review --accept "$item" device=BA0TEST999 2>"$WORK/out"; then fail "an unknown device was taken"; fi
grep -q 'no known device has the identifier BA0TEST999' "$WORK/out" || fail "not explained: $(cat "$WORK/out")"
imported 65 '3 of 6 rows' "$WORK/bad.csv"
size 12
for item in $(trac alpha review --json | sed -n 's/.*"number": \([0-9]*\),.*/\1/p'); do
	trac alpha review --dismiss "$item" --reason other >/dev/null
done
imported 0 'recorded before: 2' "$WORK/bad.csv"
grep -q 'already decided in a review: 4 ' "$WORK/out" || fail "decisions are not told: $(cat "$WORK/out")"

say "a row that waited is done when a corrected copy of its list is recorded"
waiting() {
	trac alpha review --json >"$WORK/review"
	grep -q "\"waiting\": $1,\?\$" "$WORK/review" || fail "not $1 rows wait: $(cat "$WORK/review")"
}
list copied.csv "$head" 'stocked;2026-03-12;CO0TEST001;HP;shop' \
	'stocked;2026-03-12;CO0TEST002;HP;moon' 'stocked;2026-03-12;1,23457E+12;Dell;shop' \
	'stocked;;CO0TEST003;HP;shop' 'stocked;2026-03-12;CO0TEST004;HP;mars'
imported 65 '4 of 5 rows need' "$WORK/copied.csv"
waiting 4
# of the same day and maker in the same line, but another device in another list
list other.csv "$head" 'stocked;2026-03-12;OT0TEST001;HP;shop' \
	'stocked;2026-03-12;OT0TEST002;HP;shop' 'stocked;2026-03-12;OT0TEST003;Dell;shop'
imported 0 'recorded: 3' "$WORK/other.csv"
waiting 4
mkdir "$WORK/mended"
sed 's/moon/shop/; s/1,23457E+12/1234567890123/; s/;;CO/;2026-03-12;CO/' "$WORK/copied.csv" \
	>"$WORK/mended/copied.csv"
imported 65 'one row needs' "$WORK/mended/copied.csv"
waiting 1
sed 's/mars/storeroom/' "$WORK/mended/copied.csv" >"$WORK/mended/last.csv"
rm "$WORK/mended/copied.csv"
imported 0 'events: 1 newly recorded' "$WORK/mended"
waiting 0
# a row that is still refused waits, although another one names the same device and day
list again.csv "$head" 'stocked;2026-03-12;AG0TEST001;HP;moon' \
	'stocked;2026-03-12;AG0TEST001;HP;shop'
imported 65 'one row needs' "$WORK/again.csv"
imported 65 'one row needs' "$WORK/again.csv"
waiting 1

say "a row that differs only in its bad cell is another one, and waits"
pair() { list "$1.csv" "$head" "stocked;2026-04-15;$2, ${2}B;HP;shop"; }
before=$(trac alpha review --json | sed -n 's/.*"waiting": \([0-9]*\).*/\1/p')
pair first TW0TEST001
imported 65 'one row needs' "$WORK/first.csv"
trac alpha review --dismiss "$(trac alpha review --json |
	sed -n 's/.*"number": \([0-9]*\),.*/\1/p' | tail -n 1)" --reason other >/dev/null
pair second TW0TEST002
imported 65 'one row needs' "$WORK/second.csv"
waiting $((before + 1))
cp "$WORK/first.csv" "$WORK/copy.csv"
imported 0 'recorded: 0' "$WORK/copy.csv"
waiting $((before + 1))

say "what an older version listed, by its good cells alone, is not listed again"
row='{"kind":["stocked"],"date":["2026-04-15"],"maker":["HP"],"place":["shop"]}'
stop alpha   # tracd converts the file when it starts
old='{"number":900,"state":"dismissed","reason":"other","file":"x.csv","sha256"'
printf '%s:"%s",%s,%s,%s}\n' "$old" \
	"$(printf %s "$row" | sha256sum | cut -d' ' -f1)" '"format":"list","line":2,"what":"HP"' \
	'"why":"two serials in one cell, \"TW0TEST003, TW0TEST003B\": write one row'\
' for each device"' \
	"\"row\":$row" >>"$WORK/alpha/bench/review.jsonl"
start alpha
pair third TW0TEST003
imported 0 'recorded: 0' "$WORK/third.csv"
waiting $((before + 1))
pair fourth TW0TEST004
imported 65 'one row needs' "$WORK/fourth.csv"
waiting $((before + 2))

say "the column that is called model has the model, and Désignation the type"
printf 'kind=received\ndonor_type=company\n' >"$WORK/came.map"
list muret.csv 'N° de série;Désignation;Marque;Modèle' \
	'MU0TEST001;Ordinateur portable;Dell;Latitude 5490'
imported 0 'recorded: 1' --map "$WORK/came.map" --date 2026-03-12 "$WORK/muret.csv"
has MU0TEST001 'Latitude 5490'
has MU0TEST001 laptop
# as an older version read it, with the designation for the model: it stays recorded once
list muret-old.csv 'N° de série;Marque;Modèle' 'MU0TEST002;Dell;Ordinateur portable'
imported 0 'recorded: 1' --map "$WORK/came.map" --date 2026-03-12 "$WORK/muret-old.csv"
sed -i 's/001/002/' "$WORK/muret.csv"
imported 0 'recorded before: 1' --map "$WORK/came.map" --date 2026-03-12 "$WORK/muret.csv"
list muret-old.csv 'N° de série;Marque;Modèle' 'MU0TEST003;Dell;Latitude'
imported 0 'recorded: 1' --map "$WORK/came.map" --date 2026-03-12 "$WORK/muret-old.csv"
list muret.csv 'N° de série;Marque;Modèle;Désignation' 'MU0TEST003;Dell;Latitude;Portable'
imported 0 'recorded before: 1' --map "$WORK/came.map" --date 2026-03-12 "$WORK/muret.csv"

say "amounts that may be euros or cents"
list prix.csv 'kind;date;serial;maker;mode;recipient_type;public;department;price_cents' \
	'made_available;2026-03-12;PR0TEST001;HP;solidarity_sale;final_user;low_income;31;12,50' \
	'made_available;2026-03-12;PR0TEST002;HP;solidarity_sale;final_user;low_income;31;15'
imported 65 'line 3: price_cents is "15"' "$WORK/prix.csv"
hasnt PR0TEST002
sed -i '2d' "$WORK/prix.csv"
imported 0 'recorded: 1' "$WORK/prix.csv"
has PR0TEST002 '0.15\|15'

say "what a spreadsheet made of a serial, and what nobody sees in it, is no identifier at any door"
list dates.csv 'N° de série;Marque;Date' '7TSTXY5;Dell;12/03/2026' '12/10/2020;Dell;12/03/2026' \
	'12-oct-20;Dell;12 mars 2026' '4E+12;Dell;12.03.26' $'5CG8\302\255TSTZW3;HP;12/03/2026'
imported 65 '3 of 5 rows need' --map "$WORK/came.map" "$WORK/dates.csv"
grep -q 'line 3: a spreadsheet turned the serial into 12/10/2020' "$WORK/out" || fail "$(cat "$WORK/out")"
has 5CG8TSTZW3 '"HP"'
for typed in 12/10/2020 12-oct-20 2020-10-12 4E+12; do
	if trac alpha record identified serial="$typed" maker=Dell 2>"$WORK/out"; then fail "$typed is recorded"; fi
	grep -q 'was altered by a spreadsheet' "$WORK/out" || fail "$typed: $(cat "$WORK/out")"
done
trac alpha record --quiet identified serial=$'\357\273\2775CG8TSTZW3\342\200\213' maker=HP \
	device_type=laptop
[ "$(trac alpha show --json 5CG8TSTZW3 | grep -c '"why_one"')" = 1 ] || fail "a second device"
trac alpha record --quiet identified serial=1234E56 maker=HP device_type=laptop
list wiped.csv 'Report Date;System Serial;System Manufacturer;Disk Serial;Erasure State' \
	'25/03/2026 soir;5CG8TSTLS3;HP;S3YJTSTLS3;Successful' \
	'16/03/2026 10:30;5CG8TSTLS2;HP;S3YJTSTLS2;Successful' \
	'12/03/2026 10:30;12/10/2020;HP;S3YJTSTLS1;Successful'
imported 65 '25/03/2026 soir\" is not in a known format' --json --own-disks --date 2026-03-30 "$WORK/wiped.csv"
has 5CG8TSTLS2 2026-03-16
hasnt 12/10/2020
hasnt 5CG8TSTLS3

say "a second table below has its own titles"
list two.csv 'ORDINATEURS;;;;' 'N° de série;Marque;Modèle;Type;Date de réception' \
	'5CG8TSTTT1;HP;EliteBook 840 G5;portable;12/11/2026' ';;;;' 'ÉCRANS;;;;' \
	'Marque;Modèle;N° de série;Taille;Date de réception' 'Dell;P2419H;CN0TSTTT3A;24;13/11/2026'
imported 0 'rows read: 2, recorded: 2' --map "$WORK/came.map" "$WORK/two.csv"
has CN0TSTTT3A 2026-11-13
has CN0TSTTT3A P2419H
list screens.csv 'Ecran;N° de série;Unité centrale;N° de série;Date de réception' \
	'Dell P2419H;CN0TSTUC3E;HP EliteDesk 800 G3;CZCTSTUC3;12/11/2026'
imported 65 'line 2 has two serial numbers' --map "$WORK/came.map" "$WORK/screens.csv"
hasnt CN0TSTUC3E
sed -i '1s/Ecran;N° de série;/Ecran;N° de série écran;/' "$WORK/screens.csv"
imported 0 'recorded: 2' --map "$WORK/came.map" "$WORK/screens.csv"
has CN0TSTUC3E '"screen"'
has CZCTSTUC3 '"received"'

say "what cannot be read says its true cause, and what to do instead, which helps"
list quoted.csv '"Lot/Numéro de série","Article"' '"5CG8TSTOD1","HP EliteBook 840 G5"'
imported 65 'Lot/Numéro de série -> FIELD' "$WORK/quoted.csv"
{ cat "$WORK/came.map"; echo 'Lot/Numéro de série -> serial'; echo 'Article -> model'; } >"$WORK/odoo.map"
imported 0 'recorded: 1' --map "$WORK/odoo.map" --date 2026-03-12 "$WORK/quoted.csv"
imported 65 'neither a list with columns' "$WORK/mixed/notes.txt"
printf '[Résumé système]\r\nFabricant\tHP\r\nNom\tPC\\lucie.martin\r\n' |
	sed '1i Rapport des informations' | iconv -t UTF-16 >"$WORK/msinfo.txt"
imported 65 'Win32_ComputerSystemProduct | Export-Csv' --json "$WORK/msinfo.txt"
class='Microsoft.Management.Infrastructure.CimInstance#root/cimv2/Win32_ComputerSystemProduct'
titles='"Caption","Description","IdentifyingNumber","Name","SKUNumber","UUID","Vendor","Version",'
list pc.csv "#TYPE $class" "$titles\"PSComputerName\"" \
	'"Computer System Product","Computer System Product","5CG8TSTPS1","HP EliteBook 840 G5",,'`
	`'"1A1F2D3C-5555-5BBB-8CCC-0123456789AB","HP","SBKPF",'
imported 0 'recorded: 1' --map "$WORK/came.map" --date 2026-03-12 "$WORK/pc.csv"
has 5CG8TSTPS1 1A1F2D3C

say "JSON lines with a byte order mark"
json='{"kind":"stocked","date":"2026-03-12","serial":"JS0TEST001","maker":"HP","place":"shop"}'
printf '\357\273\277%s\n' "$json" >"$WORK/lines.jsonl"
imported 0 'events: 1 newly recorded' "$WORK/lines.jsonl"
has JS0TEST001 shop

say "a donor who was added later is not said to be missing when the list comes again"
list later.csv 'N° de série;Marque;Date' 'LT0TEST001;HP;12/03/2026' 'LT0TEST002;HP;12/03/2026'
mkdir "$WORK/stick"
cp "$WORK/later.csv" "$WORK/stick"
imported 0 'no certificate will list' --map "$WORK/given" "$WORK/later.csv"
imported 0 'no certificate will list' --map "$WORK/given" "$WORK/stick"
imported 0 'or with no donor: 2' --map "$WORK/given" --donor 21310555400017 "$WORK/later.csv"
for again in later.csv stick; do
	words='recorded before: 2'
	[ $again = later.csv ] || words=', 2 already recorded'
	imported 0 "$words" --map "$WORK/given" "$WORK/$again"
	if grep 'no certificate' "$WORK/out"; then fail "the donor is known: $(cat "$WORK/out")"; fi
done

say "exports of other programs"
list google.csv 'serialNumber,status,model,lastSync,orgUnitPath,annotatedUser' \
	'GO0TEST001,DEPROVISIONED,HP Chromebook 11,2026-03-01T08:00:00Z,/Ecole,x@example.org'
imported 0 'recorded: 1' --map "$WORK/given" --date 2026-03-12 "$WORK/google.csv"
has GO0TEST001 '"HP"'
list snipe.csv \
	'ID,Company,Asset Name,Asset Tag,Model,Category,Manufacturer,Serial,Purchased,Notes' \
	'7,Mairie,PC-7,0007,EliteBook 840,Laptop,HP,SN0TEST001,2019-05-02,x'
imported 0 'recorded: 1' --map "$WORK/given" --date 2026-03-12 "$WORK/snipe.csv"
has SN0TEST001 laptop
list glpi.csv '"Nom";"Entité";"Statut";"Fabricant";"Numéro de série";"Type";"Modèle";"Lieu"' \
	'"PC-8";"Racine";"En stock";"Dell";"GL0TEST001";"Notebook";"Latitude";"B2";'
imported 0 'recorded: 1' --map "$WORK/given" --date 2026-03-12 "$WORK/glpi.csv"
has GL0TEST001 laptop

check_all
