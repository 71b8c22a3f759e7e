# shellcheck shell=bash
# An authority and the workshop lac, which has every kind of private data: prices, inventory
# numbers, sent totals, requests in every state, a review queue, certificates, merged and removed
# people, a forgotten household, an imported register and a tray. lac.code opens its backup, which
# has attachments and a link. The file "answers" has what answers.bash printed.
# releases: 2.0.0
. tests/net/requests/lib.bash
. tests/stored/workshop/answers.bash

DONOR=21310555400017

make_authority
make_node workshop lac --commune 31555
start lac
t() { trac lac "$@" </dev/null; }
last_event() { say "lac/$(($(field lac own_size) - 1))"; }

say "a donor's devices, with inventory numbers and attachments"
for n in 1 2; do
	printf '%%PDF-1.4\nThe report of wipe %s.\n' $n >"$WORK/report$n.pdf"
	t record -q received "5CG8DONOR$n" type=laptop maker=HP donor_type=local_authority \
		donor=$DONOR "asset_tag=P0${n}JDUPONT" lot=MAIRIE date=2026-03-02
	t record -q wiped "5CG8DONOR$n" medium.type=hdd "attachment=$WORK/report$n.pdf" date=2026-03-03
done
wait_for 60 "the authority has the log" knows_all authority lac
exits 0 t certificate --donor $DONOR --year 2026 --out "$WORK/certificate"
exits 0 t certificate --lot MAIRIE --out "$WORK/lot-certificate"

say "sales, of which one is forgotten"
ready lac laptop 5CG8SALE{10..21} 5CG8NEED0{1..6}
for n in {10..21}; do
	t record -q sold "5CG8SALE$n" mode=solidarity_sale "price=$n" public=low_income \
		"person=Odile Petit" "date=$(days_ago 50)"
done
t household --forget 5CG8SALE10 >/dev/null
t indicators send --yes --quiet

say "requests"
asks() { ask lac device_type=laptop "person=$1" "date=$(days_ago 30)" "${@:2}"; }
asks 'Eve Marin' prescriber=CCAS commune=31555 priority_district=yes charter_signed=no \
	reference=R-1 contact=0600000000 'note=second floor' urgent=yes >/dev/null
t requests close "$(asks 'Luc Garnier')" unreachable >/dev/null
t record -q reserved 5CG8NEED01 "need=$(asks 'Ana Roux')"
give lac 5CG8NEED02 final_user "need=$(asks 'Ines Blanc' commune=31069)" >/dev/null
undo lac "$(give lac 5CG8NEED03 final_user "need=$(asks 'Paul Weber')")" >"$WORK/undo"
undo lac "$(undo lac "$(give lac 5CG8NEED04 final_user "need=$(asks 'Tom Leroy')")")" >/dev/null
give lac 5CG8NEED05 final_user "need=$(asks 'Mia Faure')" >/dev/null
t record -q returned 5CG8NEED05 reason=delivery_error
last_event >"$WORK/delivery-error"
give lac 5CG8NEED06 final_user need=no-such-request confirm=unknown_request >/dev/null

say "people, lists and files"
t people --add 'Camille Exemple' >/dev/null
t people --add 'Camille Exemple' --merge \
	--code "$(t people --add 'Camile Exemple' --json | jq -r .code)" >/dev/null
t people --add 'Yann Kerbrat' >/dev/null
t people --remove 'Yann Kerbrat' >/dev/null
printf '%s\n' 'N° de série;Marque;Type;Date entrée;Date de sortie;Destination;Type de donateur' \
	'5CG8LIST01;HP;Portable;02/03/2026;13/03/2026;Recyclage;Entreprise' >"$WORK/register.csv"
t import --quiet "$WORK/register.csv"
printf '%s\n' kind,date,serial,maker,place stocked,2026-03-12,5CG8DONOR1,HP,moon >"$WORK/bad.csv"
exits 65 t import "$WORK/bad.csv"
mkdir -m 750 "$WORK/lac/papers"
say 'A template.' >"$WORK/lac/papers/letter.txt"
ln -s papers/letter.txt "$WORK/lac/letter"

enter_web lac
secret=$(curl -s -b "$WORK/jar" "${site:?}/" | sed -n 's/.*name="form" value="\([^"]*\)".*/\1/p' | head -n 1)
curl -s -b "$WORK/jar" -d "form=$secret&name=Léa" "$site/who"
curl -s -b "$WORK/jar" -d "form=$secret&do=put&code=5CG8DONOR2" "$site/tray"
kill "${PIDS[-1]}"
rm -r "$WORK"/{run,jar,address}

wait_for 60 "the authority has the log" knows_all authority lac
confirm_code lac
t backup --quiet "$WORK/backup"
answers lac >"$WORK/answers"
