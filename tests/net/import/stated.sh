#!/usr/bin/env bash
# What a row states is recorded, asked about or refused: further devices, disks, facts and names.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
list() { printf '%s\n' "$@" >"$WORK/list.csv"; }
map() { printf '%s\n' donor_type=company "$@" >"$WORK/map"; }
import() { trac shop import --map "$WORK/map" "$WORK/list.csv" "$@" </dev/null; }
device() { assert_json ".devices[0] | $2" trac shop show "$1" --json; }
asks() {
	assert_json "[.questions[] | select(.state == \"open\").key] == $1" eval 'import --json || true'
}

say "a screen beside its computer is a device, and other serial numbers are a question"
map kind=received date=2026-01-05
list 'Marque UC;N° série UC;Marque écran;N° série écran' 'HP;9TXN001;Iiyama;9TXN101' \
	'HP;9TXN002;;' 'HP;4E+12;Iiyama;9TXN103'
refused 65 'line 4' import
device 9TXN103 '.type == "screen" and .identifiers[0].scope == "IIYAMA"'
assert_json '.figures[0].numerator == 4' trac shop indicators I01 --json
list 'Marque;N° de série;N° série imprimante' 'HP;9TXN004;9TXN204'
asks '["column:N° série imprimante"]'

say "one serial number with several inventory numbers is not one device"
list 'Marque;N° de série;N° inventaire' Acer\;TBNSA009999B\;EC-{1,2}
refused 65 'with another inventory number' import

say "a description gives the type, and a title proposes the identifier"
list 'Matériel;N° de série' 'Tablette Samsung Galaxy Tab A;9TXT001'
import -q
device 9TXT001 '.type == "tablet" and (.events[0].body.model | test("Galaxy"))'
list 'mat__model;mat__sn' 'TC51A;9TXU001' 'TC52A;9TXU002'
asks '["column:mat__sn"]'

say "a list of actions may have capitals and spaces"
list Action,Serial,Maker,Donor_type,Date,Result received,9TXV001,Dell,company,2026-01-05, \
	' wiped ,9TXV001,,,2026-01-07,success'
exits 0 trac shop import "$WORK/list.csv"
device 9TXV001 '.data == "erased"'

say "a register has the facts of the forms, and its disk may be gone"
map kind=history wipe_date=success 'Nom -> recipient' 'Prénom -> recipient' 'OS -> system'
list "N° de série;Type;Date d'entrée;Effacement;Effacé le;Grade;OS;Statut;Sorti le;Nom;Prénom;CP" \
	'9TXW001;Fixe;05/01/2026;OK;07/01/2026;B;Debian;Donné;02/02/2026;Vantroys;Zoé;9100' \
	'9TXW002;Fixe;05/01/2026;DD retiré;07/01/2026;;;Recyclé;02/02/2026;;;' \
	'9TXW003;Fixe;05/01/2026;Échec;;;;En stock;;;;'
asks '["column:CP"]'
echo 'CP -> department' >>"$WORK/map"
import -q
device 9TXW001 '[.events[].body | .grade, .system, .department | values] == ["Debian", "b", "09"]'
says 'Vantroys Zoé' trac shop household 9TXW001
says '1 loose disk with DATA' trac shop stock
assert_json '.alarms == []' trac shop alarms --json
assert_json '.recorded == 0' import --json

say "a failure without a date follows a success that was typed before"
exits 0 trac shop record received 9TXW004 donor_type=company date=2026-01-05
exits 0 trac shop record wiped 9TXW004 date=2026-03-01
echo '9TXW004;Fixe;05/01/2026;Échec;;;;En stock;;;;' >>"$WORK/list.csv"
import -q
device 9TXW004 '.data == "failed"'

say "a later import does not move that failure past the next wipe"
pass_two_days() {
	stop shop
	set_date "$(date -d '2 days' '+%F 15:00')"
	start shop
}
pass_two_days
exits 0 trac shop record wiped 9TXW004
pass_two_days
assert_json '.recorded == 0' import --json
device 9TXW004 '.data == "erased"'

say "a row with two exits is refused, and a sale names its kind of price"
list "N° de série;Date d'entrée;Vendu le;Recyclé le;Prix;Tarif" \
	'9TXX001;05/01/2026;02/02/2026;03/02/2026;40;Normal' \
	'9TXX002;05/01/2026;02/02/2026;;490;Normal'
map kind=history sales=column:Tarif sale_kind:Normal=market
refused 65 'two exits' import
device 9TXX002 'any(.events[]; .body.mode == "market_sale")'
check_all
