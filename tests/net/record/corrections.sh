#!/usr/bin/env bash
# A correction applies to the current version of its target, and cannot make a result false.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

withdraw() { trac shop record corrected "target=$1" reason=did_not_occur "${@:2}"; }
cost() {
	jq -n --arg id "$1" "{kind: \"cost_recorded\", item: \"labour\", tax_included: false, \$id,
		amount_cents: $2}"
}
replace() {
	jq -n --arg target "$1" --arg replacement "$2" \
		'{kind: "corrected", reason: "incorrect_data", id: "to \($replacement)"} + $ARGS.named'
}
edit_serial() { python3 -B tests/net/web/edit_serial.py "$BIN" "$WORK/shop" "$@"; }

say "an invoice is corrected three times by its first id, and each request is repeated"
api 200 POST /events "$(cost F1 10000)"
for _ in 1 2; do
	api 200 POST '/events?strict=true' "[$(cost b 20000), $(replace F1 b)]"
	api 200 POST '/events?strict=true' \
		"[$(cost c 30000), $(replace F1 c), $(cost d 40000), $(replace F1 d)]"
	counts I30 40000
done
refused 65 "edited since" withdraw "to b"
withdraw F1 --strict
counts I30 0
refused 65 already_undone withdraw F1

say "a wipe is withdrawn by its id after an edit of the serial number"
arrive 5CG8303CCC 1 && wipe 5CG8303CCC 2 id=wipe-1
edit_serial 5CG8303CCC 8CC4404DDD
again='{"kind": "data_erased", "id": "again", "serial": "5CG8303CCC", "maker": "HP",
	"technique": "overwrite", "tool": "nwipe", "verification": "no_verification",
	"result": "success", "medium": {"type": "hdd"}}'
api 422 POST /events "[$again, $(replace wipe-1 again)]"
assert_json '.recorded == 0 and (.detail | test("current version is shop/"))' jq . <<<"$(<"$WORK/out")"
withdraw wipe-1 --strict
erased 8CC4404DDD false

say "a restored wipe would erase the laptop that really has the old number"
arrive 5CG8301AAA 1 && wipe 5CG8301AAA 2 id=wipe-2 && withdraw wipe-2 id=undo-2
edit_serial 5CG8301AAA 5CG8302BBB
arrive 5CG8301AAA 1
refused 65 "was corrected since" withdraw undo-2
erased 5CG8301AAA false

say "a restore is undone after an edit has copied its event"
wipe 5CG8301AAA 2 id=wipe-3 && withdraw wipe-3 id=undo-3 && withdraw undo-3 id=restore-3
edit_serial 5CG8301AAA 5CG8309ZZZ
refused 65 "current version" withdraw restore-3

say "corrections that cannot mean what they say"
ready 5CG8305EEE && ready PF3333CCCC && arrive 8CC5505FFF 1 id=other
code=$(new_request "Ana Exemple")
give 5CG8305EEE 10 id=gift "need=$code"
refused 65 unknown_event withdraw 0198f6a2c4007a10b1c2d3e4f5061728
refused 65 unrelated_replacement trac shop record corrected reason=incorrect_data target=gift \
	replacement=other

say "a hand-over cannot come back once another device has met its request"
withdraw gift id=undo-gift
give PF3333CCCC 11 "need=$code" --strict
refused 65 "has met the same request" withdraw undo-gift
counts I03n 1

say "a restore that is dated before its undo has no effect, and says so"
arrive 5CG8399XYZ 1 -q
wipe 5CG8399XYZ 2 id=early-wipe -q
withdraw early-wipe id=early-undo
refused 65 already_undone withdraw early-undo "date=$(day 3)"
exits 0 withdraw early-undo --strict
assert_json '.devices[0].data == "erased"' trac shop show 5CG8399XYZ --json
check_all
