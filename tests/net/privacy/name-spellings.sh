#!/usr/bin/env bash
# Every search by name ignores case, accents and ligatures, and tells other alphabets apart.
# area: privacy
# cost: light
. "$(dirname "$0")/../begin.bash"

DECOMPOSED=$'Nguye\xcc\x82\xcc\x83n'
arrive() {
	trac alpha record --quiet received serial="$1" maker=HP origin=external donor_type=company "${@:2}"
}
stores() { grep -rqsaF "$2" "$WORK/$1"; }
lacks() { ! stores "$@"; }

make_authority
start_hubs lille
make_node workshop alpha --commune 59350
start alpha
printf 'rendu par %s\n' Иванов Петров "$DECOMPOSED" Lecœur >"$WORK/report.txt"
arrive 5CG8NAME01 --no-names lot=Иванов attachment="$WORK/report.txt"
arrive 5CG8NAME02 --no-names lot=Петров
arrive 5CG8NAME03 --no-names lot=Nguyễn
arrive 5CG8NAME04 lot='don Lecœur'
trac alpha note 5CG8NAME04 "ИВАНОВ, Петров, $DECOMPOSED, LECŒUR" >/dev/null
wait_for 20 "the hub has the events" shows lille 5CG8NAME04
wait_for 20 "the authority has the events" shows authority 5CG8NAME04

say "the address book"
ivanov=$(trac alpha people --add 'Иван Иванов')
[ "$(trac alpha people --add 'Петр Петров')" != "$ivanov" ] || fail "two people share a code"
says "$ivanov" trac alpha people --add 'ИВАНОВ Иван'
nguyen=$(trac alpha people --add 'Linh Nguyễn')
says "$nguyen" trac alpha people --add "$DECOMPOSED Linh"
assert_json '[.people[].name] == ["Linh Nguyễn"]' trac alpha people nguyen --json
assert_json '[.people[].name] == ["Иван Иванов"]' trac alpha people иванов --json
for name in 'иван иванов' 'Петров Петр' 'linh nguyen'; do
	exits 0 trac alpha people --remove "$name"
done

say "search, and the answer to a person"
for pair in иванов=1 nguyen=3 "$DECOMPOSED=3" lecoeur=4; do
	says "5CG8NAME0${pair#*=}" trac alpha search "${pair%=*}"
	# the note of the last device has all names
	[ "$(sed '/^In notes/,$d' "$WORK/out" | grep -c 5CG8NAME0)" = 1 ] ||
		fail "other devices are found: $(cat "$WORK/out")"
	assert_json "[.events[].device] == [\"5CG8NAME0${pair#*=}\"],
		(.notes + .files | length == 2)" trac alpha privacy person "${pair%=*}" --json
done

say "erasure"
refused 65 "at least 3 letters" trac alpha erase --name '???' --yes
assert_json '[.texts[].text] == ["Иванов"]' trac alpha erase --name Иванов --yes --json
assert_json '[.texts[].text] == ["Nguyễn"]' trac alpha erase --name Nguyen --yes --json
exits 0 trac alpha erase --name Lecoeur --yes
for name in Иванов ИВАНОВ иванов Nguyễn "$DECOMPOSED" nguyen Lecœur LECŒUR lecoeur; do
	wait_for 60 "no file of the workshop has $name" lacks alpha "$name"
	wait_for 60 "no file of the hub has $name" lacks lille "$name"
done
says Петров trac lille show 5CG8NAME02 --json
says Петров trac alpha note 5CG8NAME04
grep -rq Петров "$WORK/alpha/attachments" || fail "the attached file lost another name"
check_all
