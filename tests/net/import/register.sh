#!/usr/bin/env bash
# A workshop's own list asks once, invents nothing, and leaves other records as they are.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash
export COLUMNS=100

list() { printf '%s\n' "$@" >"$WORK/list.csv"; }
map() { printf '%s\n' "$@" >"$WORK/map"; }
import() { trac shop import --map "$WORK/map" "$WORK/list.csv" "$@" </dev/null; }
outcome() { assert_json ".history.counts | $1" import --json "${@:2}"; }
change() { sed -i "$1" "$WORK/list.csv"; }
talk() {
	printf '%s\n' "$@" | script -qec "$BIN/trac --home $WORK/shop import $WORK/list.csv" /dev/null >"$WORK/out"
}
TITLES="Date d'entrée;Donateur;Marque;N° de série;Date d'effacement;Effacement;Statut;Date de sortie;Client;Prix"

say "a person answers once for each donor and unknown value, and sees the outcome first"
list "$TITLES" \
	'15/01/2024;Mairie de Labège;HP;5CG8301AAA;19/01/2024;OK;Vendu;20/02/2024;Awa Diallo;80' \
	'15/01/2024;MAIRIE DE LABEGE;HP;5CG8302BBB;;OK;Parti;20/02/2024;;' \
	'16/01/2024;Particulier;HP;5CG8303CCC;19/01/2024;OK;Prêté;21/02/2024;Paul Rivière;' \
	'16/01/2024;Particulier;HP;5CG8304DDD;19/01/2024;Échec;En stock;;;'
map
refused 65 'status:Parti=ANSWER' import
assert_json '[.questions[] | select(.state == "open").key] == ["status:Parti", "donor:Mairie de Labège",
	"undated", "sales"]' eval 'import --json || true'
map 'donor:Mairie de Labège=ANSWER'
refused 65 '"ANSWER" is not a valid answer' import
map
if talk '' 3 2 solidarity no; then fail "the answer no is ignored"; fi
grep -q 'without a successful wipe  *1' "$WORK/out" || fail "no preview: $(cat "$WORK/out")"
grep -q 'I06.*no date of refurbishment' "$WORK/out" || fail "no indicator is named"
field_is shop own_size 0 || fail "events were signed before the confirmation"
talk '' 3 2 solidarity yes || fail "$(cat "$WORK/out")"
outcome '[.in_stock, .sold, .given, .lent, .undated_wipes, .new] == [1, 1, 1, 1, 1, 0]'
erased 5CG8302BBB false
erased 5CG8304DDD false
assert_json 'tostring | contains("Awa Diallo")' trac shop show 5CG8301AAA --json

say "an undone import is repeated only on request"
trac shop undo "shop/0-$(($(field shop own_size) - 1))" >/dev/null
outcome '[.undone, .new] == [4, 0]'
outcome '[.in_stock, .sold, .new] == [1, 1, 10]' --again

say "an edit stays until its cell changes, and a sale is never signed twice"
trac shop edit 5CG8301AAA price=90 >/dev/null
outcome '.new + .corrected == 0'
counts I25 9000
change 's/;80$/;70/'
outcome '[.new, .corrected] == [0, 1]'
counts I25 7000
rec sold 5CG8304DDD 1 price=10 "${HOUSEHOLD[@]}" &>/dev/null
change "s|En stock;;;|Vendu;$(day 2);;15|"
outcome '[.sold, .new, .kept] == [2, 0, 1]'

say "the end of a loan does not withdraw it"
change 's|Prêté;21/02/2024;Paul Rivière|En stock;;|'
refused 65 'reused:5CG8303CCC:2024-02-21=returned' import
rec returned 5CG8303CCC 1 reason=loan_ended -q
outcome '[.in_stock, .withdrawn] == [1, 0]'
erased 5CG8303CCC false

say "a new row corrects the number of a vanished one only with consent"
change s/5CG8304DDD/5CG8384DDD/
for _ in 1 2; do refused 65 'corrects:5CG8384DDD=ANSWER' import; done
map corrects:5CG8384DDD=yes
outcome '[.sold, .new, .corrected] == [2, 0, 1]'
map
outcome '[.sold, .new] == [2, 0]'
counts I01 4

say "a row with an error records nothing, and a device may come twice"
list "$TITLES" \
	'15/01/2024;Particulier;HP;5CG8305EEE;19/01/2024;OK;Donné;20/02/2024;;' \
	'15/06/2024;Particulier;HP;5CG8305EEE;;;En stock;;;' \
	'15/07/2024;Particulier;HP;5CG8305EEE;;;En stock;;;' \
	'15/01/2024;Particulier;HP;5CG8306FFF;19/01/2024;OK;Vendu;;;80' \
	'15/01/2024;Particulier;HP;5CG8307GGG;19/03/2024;OK;Donné;20/02/2024;;' \
	'15/01/2024;Particulier;HP;5CG8308HHH;19/01/2024;OK;Vendu;20/02/2024;;'
for reason in 'line 3 has the same device' 'no exit date' 'after the exit' 'no price'; do
	refused 65 "$reason" import
done
counts I01 6
erased 5CG8305EEE false

say "a donor's own wipes and exits are no history"
map kind=received donor_type=company
list "Date de collecte;Marque;S/N;Date d'effacement;Statut;Date de sortie" \
	'15/03/2024;HP;5CG8309JJJ;19/01/2024;Donné;15/03/2024'
assert_json '.history == null and .recorded == 1' import --json

list 'Date de collecte;Marque;S/N;Date de livraison;Statut' \
	'15/03/2024;HP;5CG8310JJJ;18/03/2024;En stock'
assert_json '.history == null and .recorded == 1' import --json

say "exits under other titles do not become stock"
map donor_type=company wipe_date=success
list "Date d'entrée;Marque;S/N;Statut actuel" '15/03/2024;HP;5CG8311KKK;Vendu'
refused 65 undated=ANSWER import
for title in Entrée 'Reçu le'; do
	list "$title;Marque;S/N;Effacé le;Date du don" '15/03/2024;HP;5CG8311KKK;16/03/2024;20/03/2024' \
		'15/03/2024;HP;5CG8312LLL;;'
	outcome '[.in_stock, .given] == [1, 1]'
done

say "no change of a list repeats or withdraws a sale"
map
list "$TITLES" '15/01/2024;Particulier;HP;5CG83'{13MMM,14NNN}';19/01/2024;OK;Prêté;20/02/2024;;' \
	'16/01/2024;Particulier;HP;5CG8315PPP;19/01/2024;OK;Vendu;20/02/2024;;1'
import -q
trac shop record -q returned 5CG8313MMM date=2024-05-01 reason=loan_ended
echo '01/05/2024;Particulier;HP;5CG8313MMM;15/05/2024;OK;Vendu;20/05/2024;;3' >>"$WORK/list.csv"
outcome '[.in_stock, .sold, .alarms, .new] == [0, 2, 0, 2]'
rec sold 5CG8314NNN 1 price=4 "${HOUSEHOLD[@]}" &>/dev/null
change 's/;3$/;2/; /14NNN/s/Prêté\(.*\)/Vendu\14/'
outcome '[.new, .corrected] == [0, 1]'
change '1s/$/;Remarques/; 2,9s/$/;/; s/15PPP/15QQQ/'
map corrects:5CG8315QQQ=yes
outcome '[.new, .corrected] == [0, 1]'
change '/15QQQ/s/2024/2023/g'
refused 65 'with other dates' import
change '/15QQQ/s/2023/2025/g'
refused 65 'reused:5CG8315QQQ:2024-02-20=mistake' import
map reused:5CG8315QQQ:2024-02-20=mistake
import -q
counts I25 8700
change '/15QQQ/s/Vendu.*/Stock;;;;/; s/15QQQ/16RRR/'
map corrects:5CG8316RRR=no
outcome '[.missing, .withdrawn] == [1, 0]'
counts I25 8700

say "a row that keeps the number from before an edit neither loses its sale nor adds a device"
list "$TITLES" '15/01/2024;Particulier;HP;5CG8317SSS;19/01/2024;OK;En stock;;;'
import -q
trac shop edit 5CG8317SSS serial=5CG8317TTT >/dev/null
for cells in 's|En stock;;;|Vendu;20/02/2024;;5|' 's|^15/01|16/01|'; do
	change "$cells"
	refused 65 'Write the new number' import
done
change 's/17SSS/17TTT/'
outcome '[.sold, .new, .missing] == [1, 1, 0]'
counts I25 9200
echo '15/01/2024;Particulier;HP;5CG8317SSS;19/01/2024;OK;Vendu;20/02/2024;;7' >>"$WORK/list.csv"
refused 65 'record its arrival first' import
trac shop record -q received 5CG8317SSS maker=HP donor_type=individual date=2024-01-15
says '5.00 EUR, 7.00 EUR' import --dry-run
outcome '[.sold, .new, .alarms] == [2, 2, 0]'

say "waste that nobody has weighed has no weight"
list "$TITLES" '15/01/2024;Particulier;HP;5CG8318UUU;19/01/2024;OK;Recyclé;20/02/2024;;'
import -q
assert_json '.figures[0].status == "unknown"' trac shop indicators I21k --json

say "Snipe-IT"
map kind=history donor:Acme=company 'status:Ready to Deploy (deployed)=lent' \
	public_column=none refurbished_on_column=none
list "Asset Tag,Model,Category,Manufacturer,Serial,Supplier,Checked Out,\
Type,Status,Checkout Date,Created At" \
	"00017,Latitude 5490,Laptops,Dell,7TST901,Acme,Sam Okoro,user,\
Ready to Deploy (deployed),2024-05-02 10:00:00,2024-03-01 09:12:00" \
	'00018,Latitude 5490,Laptops,Dell,,Acme,,,Ready to Deploy (deployable),,2024-03-01 09:13:00'
outcome '[.in_stock, .lent] == [1, 1]'
trac shop certificate --donor Acme --year 2024 -o "$WORK/proof" >"$WORK/said"
says Acme pdftotext "$WORK"/proof/*.pdf -
! grep "does not show the donor's name" "$WORK/said" || fail "the certificate shows the name"

say "DeviceHub, with two disks of which one is wiped"
map kind=history donor_type=company 'Part 1 -> -'
disk() { echo "DataStorage $1 Serial Number;Erasure DataStorage $1 Result;Erasure DataStorage $1 Date"; }
list "Type;Device Type;Device Serial Number;Device Manufacturer;Registered in;\
$(disk 1);$(disk 2);$(seq -s';' -f 'Part %g' 220)" \
	"Snapshot;Laptop;b8tst048281;asus;Fri Apr 21 15:58:08 2023;e20tst1;\
Success;2023-04-21 15:58:08.084215+02:00;;;;$(seq -s';' 220)" \
	"Snapshot;Laptop;b8tst048282;asus;Tue Aug  2 12:57:43 2022;e20tst2;\
Success;2023-04-21 15:58:08.084215+02:00;e20tst3;;;$(seq -s';' 220)"
outcome '.in_stock == 2'
erased B8TST048281 true
erased B8TST048282 false
list 'ID,type,manufacturer,model,cpu_model,current_state,gpu_model,serial,last_updated' \
	'A1B2C3,Laptop,Dell,Latitude 5490,Intel Core i5,REPAIR,UHD 620,7TST902,2024-05-02 10:00:00'
refused 65 'the date is missing' import
outcome '.in_stock == 1' --date 2024-05-01
list "\"serial\";$(seq -s';' -f '"Part %g"' 600)"
refused 65 'limit of 512 columns' import
