#!/usr/bin/env bash
# Invalid input from users: each error says what, where, why and what to do, gives
# a non-zero exit code, and leaves nothing half done.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

make_authority
make_node workshop alpha --commune 31555
start alpha
good=(--kind received serial=5CG7XK2 maker=Dell origin=external donor_type=company
	date=2025-03-03T10:00:00Z commune=59350)

# is_rejected EXIT WORDS COMMAND...: trac on alpha must fail with that code, and name each word
is_rejected() {
	local code=$1 words=$2 got=0 word
	shift 2
	trac alpha "$@" >"$WORK/out" 2>"$WORK/err" || got=$?
	[ "$got" = "$code" ] || fail "trac ${*:0:5}: exit $got, not $code: $(tail -c 2000 "$WORK/err")"
	for word in $words; do
		grep -qi -- "$word" "$WORK/err" || fail "trac ${*:0:5}: '$word' is not in: $(tail -c 2000 "$WORK/err")"
	done
}

say "a trial records nothing, and refuses what would be refused"
[ "$(trac alpha record --dry-run "${good[@]}")" = "nothing was recorded in this dry run: 1 event is valid" ] ||
	fail "a trial of one event"
printf '{"kind":"stocked","serial":"AB1234567%d","maker":"HP","place":"shop"}\n' 1 2 |
	trac alpha --json record -n - | grep -q '"would_record": 2' || fail "a trial of a stream"
is_rejected 65 'colour' record --dry-run "${good[@]}" colour=blue
[ "$(field alpha own_size)" = 0 ] || fail "a trial recorded something"

say "events"
is_rejected 65 'frobbed kind' record --kind frobbed serial=X1234567 maker=Dell
is_rejected 65 'colour' record "${good[@]}" colour=blue
is_rejected 65 'origin' record --strict --kind received serial=5CG7XK2 maker=Dell commune=59350
is_rejected 65 'origin mars external' record "${good[@]/origin=external/origin=mars}"
is_rejected 65 'serial' record "${good[@]/serial=5CG7XK2/serial=To be filled by O.E.M.}"
is_rejected 65 '2099' record "${good[@]/date=2025-03-03T10:00:00Z/date=2099-01-01T00:00:00Z}"
is_rejected 65 'date someday' record "${good[@]/date=2025-03-03T10:00:00Z/date=someday}"
is_rejected 65 'commune' record "${good[@]/commune=59350/commune=5935}"
is_rejected 65 'line 2' record - <<'E'
{"kind":"stocked","serial":"AB12345678","maker":"HP","place":"shop","date":"2025-03-03"}
{"kind":"stocked","serial":
E
field_is alpha own_size 1 || fail "the good line before the bad one is not recorded alone"

say "an event over 65,535 bytes"
long=$(printf 'SN%0118d' 7)
serials=$(seq -s, -f "serial:$long%06.0f" 1 512)
is_rejected 65 '65,\?535' record --kind donation_announced donor_type=company count=512 \
	date=2025-03-03 commune=31555 announced="$serials"
is_rejected 65 'announced 512' record --kind donation_announced donor_type=company count=513 \
	date=2025-03-03 commune=31555 announced="$serials,serial:${long}000513"
field_is alpha own_size 1 || fail "something was recorded"

say "files"
csv() { printf '%s\n' "$@" >"$WORK/file.csv"; }
row='stocked,2025-03-05T10:00:00Z,31555'
head=kind,date,commune,serial,maker,place
csv "$head" "$row,AA00000001,Dell,shop" "$row,AA00000002,Dell" "$row,AA00000003,Dell,shop"
is_rejected 65 'line 3' import "$WORK/file.csv"
field_is alpha own_size 3 || fail "the lines beside the broken one are not recorded"
csv "$head" "$row,AA00000001,Dell,shop" "$row,AA00000002,Dell,shop" \
	"$row,AA00000003,Dell,shop"
trac alpha import --quiet "$WORK/file.csv"
field_is alpha own_size 4 || fail "the mended file did not continue: $(field alpha own_size)"
trac alpha import --quiet "$WORK/file.csv"
field_is alpha own_size 4 || fail "a repeated import recorded again"
csv 'kind,colour' 'stocked,blue'
is_rejected 65 'colour' import "$WORK/file.csv"
printf 'kind,date,commune,serial,maker,place\n%s,AA00000004,D\xe9ll D\xc3\xa9ll,shop\n' "$row" \
	>"$WORK/file.csv"
is_rejected 65 'line 2 UTF-8' import "$WORK/file.csv"
: >"$WORK/file.csv"
is_rejected 65 'file.csv' import "$WORK/file.csv"
is_rejected 74 'absent.csv' import "$WORK/absent.csv"

say "questions and files to verify"
is_rejected 1 'NEVERSEEN99' show NEVERSEEN99
is_rejected 64 'frob' frob
is_rejected 64 'region party' indicators --by moon
is_rejected 64 '2026-03' indicators --from 13/2026
is_rejected 64 'euros' indicators --budget a-lot
is_rejected 64 'number' indicators --target 0
is_rejected 64 'cannot be combined with --by' indicators --by month --budget 1
head -c 3000 /dev/urandom >"$WORK/junk"
is_rejected 65 'junk' verify "$WORK/junk" --authority "$VKEY"
is_rejected 65 'request' member admit "$WORK/file.csv"
field_is alpha own_size 4 || fail "a refusal recorded something"
check_all
