#!/usr/bin/env bash
# After a migration, an erased name is in no file of the home, however many rows the database has.
# area: privacy
# cost: light sanitized
# releases: 0.3.0
# usage: erase-everywhere.sh [DEVICES]
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
need_released
devices=${1:-2000}
home=$WORK/alpha bench=$WORK/alpha/bench

stores() { grep -rqsia "$1" "$home"; }
lacks() { ! stores "$1"; }
gone() { lacks "$1" || fail "$1 is still in: $(grep -rlsia "$1" "$home")"; }
# timed WHAT COMMAND...
timed() {
	local start=${EPOCHREALTIME/./}
	"${@:2}"
	say "$1: $(((${EPOCHREALTIME/./} - start) / 1000)) ms"
}
# Stands in for the backup of the migration, which the first erasure removes.
fake_backup() { mkdir "$bench/before-database" && echo "$1" >"$bench/before-database/acts"; }

say "a home of 0.3.0, with the name in every kind of file"
make_authority
make_node workshop alpha --commune 31555
BIN=${release[0.3.0]}
start alpha
arrive=(record --quiet received maker=HP origin=external donor_type=company)
trac alpha "${arrive[@]}" serial=5CG8ALL001 lot='don Kowalczyk' model='EliteBook Kowalczyk'
trac alpha "${arrive[@]}" serial=5CG8ALL002 --no-names lot=Weissenburger
trac alpha record --quiet made_available serial=5CG8ALL001 maker=HP mode=donation \
	recipient_type=final_user public=low_income department=31 person='Marek Kowalczyk'
printf 'N° de série;Marque;Lot\n5CG8ALL003;HP;Kowalczyk\n' >"$WORK/Kowalczyk.csv"
trac alpha import "$WORK/Kowalczyk.csv" </dev/null &>/dev/null || true
trac alpha note 5CG8ALL001 'login mkowalczyk, rendu par Rey pour Audrey' >/dev/null
trac alpha people --role 'Garage Kowalczyk'
code=$(trac alpha people --add 'Zofia Kowalczyk')
stop alpha
BIN=$TODAY
awk -v devices="$devices" -v bench="$bench" '
function name(n,    text, k) {
	for (k = 0; k < 5; k++) { text = text syllable[1 + n % 16]; n = int(n / 16) }
	return text
}
BEGIN {
	split("ber mar dup gui tre que len mor van dal rou fon cha lam bou nic", syllable)
	for (i = 1; i <= devices; i++) {
		serial = sprintf("5CG%07dK", i)
		if (i % 20 == 0) printf "p-%06d Aline %s\n", i / 20, name(i) >>(bench "/people")
		if (i % 3 == 0) printf "2026-06-01\t%s\tvoir %s\n", serial, name(i) \
			>>(bench "/notes")
		for (k = 1; k <= 3 && i <= 100000; k++)
			printf "1766399999000\tLéa\t%x%d\ttested\talpha/0\tlaptop=%s\t\t%s\n",
				i, k, serial, "result=pass" >>(bench "/acts")
	}
}'
printf '1766399999000\tKowalczyk\tabc\treceived\talpha/0\tlaptop=PC-KOWALCZYK\t%s\t%s\n' \
	'Garage Kowalczyk' $'donor_type=company\tlot=don Kowalczyk' >>"$bench/acts"
printf 'tray\tKowalczyk\tgiven\tperson=Marek Kowalczyk\non\t1766399999000\tPC-KOWALCZYK\n' \
	>"$bench/trays"
printf 'kind=received\nlot=Kowalczyk\n' >"$bench/list-00112233aabbccdd.map"
printf '21310395500018 SARL Kowalczyk\n' >"$bench/donors"
printf '\0\0\0\0 torn Kowalczyk\n' >>"$bench/notes"
"$BIN/tracd" --home "$home" 2>>"$home/tracd.log" &
PIDS+=($!)
timed migration wait_for 300 "alpha answers" trac alpha status
for file in private.db before-database damaged; do
	grep -rqia kowalczyk "$bench/$file" || fail "$file has no name to erase"
done

say "the name goes, except from the address book"
timed "privacy person" says "$code" trac alpha privacy person 'Zofia Kowalczyk'
timed people says "$code" trac alpha people kowal
refused 64 "--yes" trac alpha erase --name Kowalczyk </dev/null
[ -d "$bench/before-database" ] || fail "the backup was removed without confirmation"
timed erase says "trac people --remove $code" trac alpha erase --name Kowalczyk --yes
[ ! -e "$bench/before-database" ] || fail "the backup of the migration is still there"
assert_json '[.people[].name] == ["Zofia Kowalczyk"]' trac alpha people kowalczyk --json
fake_backup 'Zofia Kowalczyk'
exits 0 trac alpha people --remove "$code"
stores mkowalczyk || fail "a longer word was erased"
exits 0 trac alpha erase --name mkowalczyk --yes
gone kowalczyk
gone zofia
exits 0 trac alpha household 5CG8ALL001
if grep -qi kowalczyk "$WORK/out"; then fail "the recipient is still shown"; fi

say "a short name goes only as a word, and names of fields stay"
exits 0 trac alpha erase --name Rey --yes
says 'login xxxxxxxxxx, rendu par xxx pour Audrey' trac alpha note 5CG8ALL001
refused 1 "no event" trac alpha erase --name Donor --yes

say "a name that only the backup of the migration has"
fake_backup Zielinski
exits 0 trac alpha erase --name Zielinski --yes
gone zielinski

say "the copy of the store in that backup goes when any member redacts an event"
trac authority "${arrive[@]}" serial=5CG8ALL004 commune=31555 --no-names lot=Okonkwo
start_hubs lille
wait_for 30 "alpha has the event" stores Okonkwo
fake_backup Okonkwo
wait_for 30 "a hub confirms the erasure" trac authority erase --name Okonkwo --yes
wait_for 60 "alpha has the name in no file" lacks okonkwo
stores Weissenburger || fail "another name is gone"
check_all
