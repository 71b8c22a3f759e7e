#!/usr/bin/env bash
# The private database of 2.0.0 is converted in a home, in a restore and in a repair. It then gives
# the same answers, and its rows can still be corrected.
# area: upgrade
# cost: light quick sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/requests/lib.bash
. tests/stored/workshop/answers.bash

CODE=(--passphrase-file "$WORK/lac.code")
is_converted() {
	answers "$1" | diff "$WORK/answers" - || fail "$1 answers differently"
	says 2 private_sql "$1" 'PRAGMA user_version'
	[ -z "$(private_sql "$1" "SELECT name FROM facts WHERE name GLOB '*[/ ]*'
		UNION SELECT topic FROM saved_answers WHERE topic GLOB 'request*'")" ] ||
		fail "$1 still has packed rows"
}
state_is() {
	assert_json "[.requests[] | select(.person == \"$1\").state] == [\"$2\"]" \
		trac lac requests --json "${@:3}"
}

say "before tracd has started, the old format can be checked and saved, but not used"
open_stored workshop 2.0.0
refused 69 "restart tracd" trac lac people
exits 0 trac lac store check
exits 0 trac lac backup "$WORK/unconverted"

say "the home"
start authority
start lac
is_converted lac
says "This certificate is genuine" trac lac verify "$WORK"/certificate/*.pdf
assert_json '.figures[0] | .numerator >= 12' trac authority indicators I03 --json
size=$(field lac own_size)
exits 0 trac lac import "$WORK/register.csv"
field_is lac own_size "$size" || fail "the register is recorded again"
enter_web lac
says 'Léa, 1 device' curl -s -b "$WORK/jar" "${site:?}/?lang=en"
says 'request for equipment' trac lac privacy erase --name 'Eve Marin' --yes

say "the older backup is an ancestor of the converted database, so it can be replaced"
cp -a "$WORK/backup" "$WORK/replaced"
exits 0 trac lac backup "$WORK/replaced"

say "converted rows are corrected"
undo lac "$(<"$WORK/undo")" >/dev/null
state_is 'Paul Weber' met --closed
exits 0 trac lac undo "$(<"$WORK/delivery-error")" --yes
state_is 'Mia Faure' met --closed
assert_json '[.. | objects | select(.code == "certificate").document | [.year, .lot]] | sort
	== [[0, "MAIRIE"], [2026, ""]]' trac lac undo 5CG8DONOR1 --yes --json
check_all

for backup in backup unconverted; do
	say "the restore of $backup"
	cp -a "$WORK/$backup" "$WORK/kept"
	open_stored workshop 2.0.0
	rm -rf "$WORK/lac"
	exits 0 trac lac restore --from "$WORK/kept" "${CODE[@]}"
	rm -r "$WORK/kept"
	start authority
	start lac
	is_converted lac
	exits 0 trac lac attach --get "$(sha256sum <"$WORK/report2.pdf" | head -c 64)" "$WORK/$backup.pdf"
	cmp "$WORK"/{report2,"$backup"}.pdf
	[[ -L $WORK/lac/letter && $(<"$WORK/lac/letter") = 'A template.' ]] || fail "a file is lost"
	says 750 stat -c %a "$WORK/lac/papers"
done

say "damage stops the conversion, and the repair converts what is readable"
open_stored workshop 2.0.0
page=$(private_sql lac "SELECT rootpage FROM sqlite_schema WHERE name = 'notes'")
zero_bytes "$WORK/lac/bench/private.db" $((page * 4096 - 8)) 8 # The checksum of an empty table.
start lac
refused 2 "is damaged" trac lac store check
stop lac
exits 0 trac lac store repair --yes
start authority
start lac
is_converted lac
