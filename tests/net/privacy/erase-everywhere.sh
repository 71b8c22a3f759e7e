#!/usr/bin/env bash
# After a migration, an erased name is in no file of the home, however many rows the database has.
# area: privacy
# cost: light sanitized
# usage: erase-everywhere.sh [DEVICES]
. "$(dirname "$0")/../begin.bash"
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

say "a home of 0.3.0, with the name in every kind of file"
open_stored name-everywhere 0.3.0
start authority
code=$(<"$WORK/code")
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
for file in private.db damaged; do
	grep -rqia kowalczyk "$bench/$file" || fail "$file has no name to erase"
done

say "the name goes, except from the address book"
timed "privacy person" says "$code" trac alpha privacy person 'Zofia Kowalczyk'
timed people says "$code" trac alpha people kowal
refused 64 "--yes" trac alpha erase --name Kowalczyk </dev/null
timed erase says "trac people --remove $code" trac alpha erase --name Kowalczyk --yes
assert_json '[.people[].name] == ["Zofia Kowalczyk"]' trac alpha people kowalczyk --json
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
stores Weissenburger || fail "another name is gone"
check_all
