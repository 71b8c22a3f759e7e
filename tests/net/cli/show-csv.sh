#!/usr/bin/env bash
# trac show --csv has the rows of --json, and the same exit statuses.
# area: cli
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

# same STATUS NUMBER...: compares the two forms
same() {
	exits "$1" trac lac show --json "${@:2}" <"$WORK/list"
	jq -r '.numbers | (.[0] | keys_unsorted), (.[] | .broken |= join(" ") | map(. // "" | tostring))
		| join(",")' <(jq -s '.[0] | .numbers[].proved |= tostring' "$WORK/out") >"$WORK/expected"
	exits "$1" trac lac show --csv "${@:2}" <"$WORK/list"
	diff "$WORK/expected" <(tr -d '\r"' <"$WORK/out") || fail "the CSV of ${*:2} differs"
}

make_authority
make_node workshop lac --commune 31555
start lac
trac lac record -q received 5CG1000AA1 5CG2000BB2 laptop maker=HP
trac lac record -q refurbished 5CG2000BB2
trac lac record -q given 5CG2000BB2 public=low_income
wait_signed lac
printf '%s\n' 5CG1000AA1 5CG9000ZZ9 >"$WORK/list"

same 0 5CG1000AA1 5CG2000BB2
grep -q '^5CG2000BB2,alarm,' "$WORK/out" || fail "no alarm: $(<"$WORK/out")"
same 1 5CG1000AA1 5CG9000ZZ9
same 1 -
says 5CG1000AA1,unknown,1, trac lac show --csv 5CG1000AA1
refused 64 'no CSV form' trac lac show --csv --detail 5CG1000AA1

say "a warning is not a row"
stop authority
wait_for 30 "lac has no connection" field_is lac links 0
refused 0 'Results from this node only' trac lac show --csv 5CG1000AA1 5CG2000BB2
[ "$(wc -l <"$WORK/out")" = 3 ] || fail "not three lines: $(<"$WORK/out")"
