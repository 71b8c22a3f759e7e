#!/usr/bin/env bash
# A register that 1.3.0 imported records nothing new, and its guessed wipes can be corrected.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"

import() { trac shop import --map "$WORK/map" "$WORK/$1.csv" "${@:2}" </dev/null; }
data_is() { assert_json ".devices[0].data == \"erased\" | . == $2" trac shop show "$1" --json; }

open_stored register 1.3.0
start shop
refused 65 =ANSWER import right
printf '%s\n' wipe_date=success sales=solidarity remarks=unrelated >>"$WORK/map"
for _ in 1 2; do assert_json '.recorded == 0' import right --json; done
sed -i 's/;80;/;85;/; s/Paul Rivière/Paule Rivière/' "$WORK/right.csv"
assert_json '[.history.corrections[].changes[].field] == ["price_cents", "person"]' \
	import right --json
says 'low income' trac shop household 5CG8303CCC
! grep -rqa Diallo "$WORK/shop" || fail "the erased name is back"

say "the steps of doc/UPGRADING.md"
assert_json 'select(any(.events[]; .body.tool == "unknown")).identifiers[0].value
	| select(. == "5CG8306FFF")' trac shop export devices -q --as json
refused 65 ShredOS import guessed
echo 'ShredOS -> wipe_result' >>"$WORK/map"
assert_json '.history.counts | [.withdrawn, .new] == [1, 0]' import guessed --json
data_is 5CG8305EEE true
data_is 5CG8306FFF false
