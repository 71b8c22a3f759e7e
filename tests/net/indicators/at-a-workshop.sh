#!/usr/bin/env bash
# The commands of doc/indicators.md work at a workshop that lacks the logs of the others. A terminal
# gets a summary of the indicators, and times in one named zone.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=JST-9

make_authority
start_hubs lille nantes
make_node workshop alpha --commune 31555
make_node workshop reunion --commune 97411
start alpha
start reunion
receive alpha 5CG8301XYZ
receive reunion 5CG8302XYZ
counts_two() { json_matches '.figures[0].numerator == 2' trac "$1" indicators I01 --json; }
for node in lille nantes alpha; do wait_for 30 "$node counts both devices" counts_two $node; done

say "a workshop lists and exports its own devices, and says so"
says 5CG8301XYZ trac alpha indicators explain I01
grep -q 'only the workshop alpha' "$WORK/err" || fail "the limit is not stated"
assert_json '.member == "alpha" and .found == 1' trac alpha indicators explain I01 --json
assert_json '.member == null and .found == 2' trac lille indicators explain I01 --json
exits 0 trac alpha export reuse -o "$WORK/reuse.xlsx"
exits 0 trac alpha export reuse
grep -q 'only the workshop alpha' "$WORK/err" || fail "the limit is not stated"
trac lille export reuse --member alpha | diff - "$WORK/out" || fail "the hub disagrees"

say "the numbers of another member come from a hub, and are never a false zero"
assert_json '.figures[0].numerator == 1' trac alpha indicators I01 --member reunion --json
for question in "indicators explain I01" "export reuse"; do
	# shellcheck disable=SC2086  # the words of the command
	refused 69 'does not store all logs' trac alpha $question --member reunion -o "$WORK/other"
done

say "a terminal gets a summary with the same values, and a pipe every row"
at_terminal() { tests/net/cli/terminal.py -- "$BIN/trac" --home "$WORK/lille" indicators "$@"; }
rows() { grep -cE '(^| )I[0-9]{2}[a-z]*( |$)' "$WORK/out"; }
says 'All workshops' at_terminal
[ "$(rows)" = 8 ] || fail "not a summary: $(cat "$WORK/out")"
grep -Eq '^Devices collected +2 I01' "$WORK/out" || fail "another value: $(cat "$WORK/out")"
says 'Workshop alpha, from 2025-01' at_terminal --member alpha --from 2025-01
all=$(trac lille indicators --json | jq '.figures | length')
exits 0 at_terminal --all
(($(rows) > 8 && $(rows) < all)) || fail "--all has $(rows) rows, and must omit those without data"
exits 0 trac lille indicators
[ "$(rows)" -ge "$all" ] || fail "a pipe has only $(rows) rows"

say "an event and its cosignature are in the same zone, which is named"
# The answer is saved, because a second lookup may ask a hub that has no cosignature yet.
is_cosigned() {
	trac "$1" show 5CG8301XYZ --detail >"$WORK/out" &&
		grep 'alpha: cosigned by .* since ' "$WORK/out"
}
# has_times NODE ZONE NAME: the event was at 10:00 UTC, and the cosignature within the last hour
has_times() {
	wait_for 30 "$1 has a cosignature" is_cosigned "$1"
	grep -qF "All times are in $3." "$WORK/out" || fail "$1 names another zone: $(cat "$WORK/out")"
	grep -q "^$(TZ=$2 date -d 2025-03-05T10:00Z '+%F %R') " "$WORK/out" ||
		fail "$1: the event is not in $2: $(cat "$WORK/out")"
	local since age
	since=$(sed -n 's/.*alpha: cosigned by .* since \([-0-9]* [0-9:]*\).*/\1/p' "$WORK/out")
	age=$((EPOCHSECONDS - $(TZ=$2 date -d "$since" +%s)))
	((age >= 0 && age < 3000)) || fail "$1: the cosignature is not in $2: $since"
}
has_times alpha CET-1CEST,M3.5.0,M10.5.0/3 'the time zone Europe/Paris'
has_times reunion RET-4 'the time zone UTC+4'
has_times lille UTC0 UTC

say "without a hub, a workshop counts only for itself"
for node in lille nantes authority; do stop $node; done
assert_json '.figures[0].numerator == 1' trac alpha indicators I01 --member alpha --json
refused 69 'does not store all logs' trac alpha indicators I01 --member reunion
