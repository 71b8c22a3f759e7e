#!/usr/bin/env bash
# A merge of two donors survives a restore, and an erasure of either spelling removes all of them.
# area: privacy
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/backup/workshop.bash

gives() {
	trac alpha record -q received "serial=$1" maker=HP origin=external device_type=laptop \
		donor_type=individual "donor=$2" 2>/dev/null
}
restore_from() {
	lose_disk
	trac alpha restore --from "$WORK/$1" "${PASSPHRASE[@]}" >/dev/null
	start alpha
}
is_erased() { ! grep -qaEi 'Ex[ae]mple|Lemoine' "$WORK"/alpha/bench/private.db*; }

start_workshop
gives 5CG1000AA1 "Camille Exemple"
gives 5CG2000BB2 "Camille Example"
receipt=$(trac alpha receipt --donor "Camille Example" -o "$WORK/r.pdf" | grep -o 'alpha/[0-9]*')
code=$(trac alpha people Example --json | jq -r '.people[0].code')
trac alpha backup -q --keys "${PASSPHRASE[@]}" "$WORK/before"

refused 65 "add --merge" trac alpha people --add "Camille Exemple" --code "$code"
refused 64 "--merge needs" trac alpha people --add "Camille Exemple" --merge
main=$(trac alpha people --add "Camille Exemple" --code "$code" --merge)
trac alpha people --add "Camille Lemoine" --code "$main" >/dev/null
trac alpha backup -q --keys "${PASSPHRASE[@]}" "$WORK/after"
restore_from after
assert_json "[.people[].merged_into] == [\"$main\"]" trac alpha people Example --json
assert_json '.devices | length == 2' trac alpha stock --donor "Camille Lemoine" --json
says "received: 1" trac alpha receipt "$receipt" -o "$WORK/r.pdf"

wait_for 30 "the quarantine has ended" field_is alpha quarantine false
trac alpha people --remove "Camille Example" >/dev/null
is_erased || fail "a spelling is left"
says "received: 1" trac alpha receipt "$receipt" -o "$WORK/r.pdf"
restore_from before
wait_for 30 "the spellings are erased again" is_erased
check_all
