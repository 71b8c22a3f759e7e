#!/usr/bin/env bash
# Hand-overs that were recorded with their households lose them at all nodes, and prices stay at the
# workshop, once that is switched on. Figures are what they were, and old proofs hold.
# area: privacy
# cost: waiting sanitized
. "$(dirname "$0")/../begin.bash"
confirming never_received
export TZ=UTC

figures() { trac "$1" indicators --member alpha --json --to 2026-11 "${@:3}" >"$WORK/$2.json"; }
# as_before NODE [--by GROUP]
as_before() {
	figures "$1" now "${@:2}" &&
		tests/lib/hand_overs.py compare "$WORK/before${3:-}.json" "$WORK/now.json" "${@:2}"
}
same() { figures alpha before && as_before lille; }
history_has() { grep -q -- "$3" <(trac "$1" show "$2" --json); }

open_stored shared-households 0.3.0-early
for node in authority lille; do start $node; done
given=$(tests/lib/hand_overs.py given "$WORK/events" serial 0)
for by in "" month destination; do figures lille "before$by" ${by:+--by "$by"}; done
trac lille show "$given" --proof "$WORK/old.bundle" >/dev/null
trac lille indicators --publish "$WORK/published" --from 2026-09 --to 2026-11 >/dev/null
stop lille # It would keep the counters of that snapshot in its memory.
start lille

say "nothing moves by itself, and new households stay out of the log at once"
start alpha
trac alpha record --quiet made_available serial=5CGNEW0001 maker=HP mode=donation department=31 \
	recipient_type=final_user public=precarious
wait_for 60 "the hub has the hand-over" shows lille 5CGNEW0001
! history_has lille 5CGNEW0001 precarious || fail "the hub reads a new household"
history_has lille "$given" ccas-muret || fail "it has moved without being asked"

say "switched on, households leave the log, also after a kill, and the hub counts the same"
echo 'move_hand_overs = "yes"' >>"$WORK/alpha/tracd.conf"
trac alpha reload >/dev/null
wait_for 60 "copies are made" grep -q 'will be removed from the log' "$WORK/alpha/tracd.log"
kill -9 "$(pid_of alpha)"
wait "$(pid_of alpha)" || true
start alpha
is_gone() { ! grep -qs 'ccas-muret\|n-7f3a9c21' "$WORK/$1/store/data.mdb"; }
for node in lille alpha authority; do wait_for 60 "no file of $node has it" is_gone "$node"; done
trac alpha indicators send --yes --quiet
for by in "" month destination; do
	wait_for 60 "the same by $by" as_before lille ${by:+--by "$by"}
done
as_before alpha >"$WORK/differ" || fail "alpha counts otherwise: $(<"$WORK/differ")"
grep -q ccas-muret <(trac alpha household "$given") || fail "alpha has lost it"
grep -q 'were removed from the log' <(trac lille show "$given" --detail | tr -s ' \n' ' ') ||
	fail "$(trac lille show "$given" --detail)"
trac alpha household --audit "$WORK/audit" "$given" >/dev/null
trac lille household --check "$WORK/audit" >/dev/null

say "a publication of before is still signed, and not called wrong when it is counted again"
trac lille verify "$WORK/published" >"$WORK/out" || fail "$(<"$WORK/out")"
if trac lille indicators --at "$WORK/published" --publish "$WORK/again" 2>"$WORK/out"; then
	fail "households are counted that no log has"
fi
grep -q 'personal data may have been removed' "$WORK/out" || fail "$(<"$WORK/out")"
grep -q "in no total\|a detail that I03 needs" <(trac lille indicators --at "$WORK/published") ||
	fail "who compares the figures is not told what they lack"

say "so they do at a node that was away"
start beta
wait_for 60 "no file of beta has it" is_gone beta
if history_has beta "$given" '"public"'; then fail "beta reads for whom it was"; fi

say "a proof of before holds, and the new one lacks nothing of it"
trac lille show "$given" --proof "$WORK/new.bundle" >/dev/null
trac beta verify "$WORK/old.bundle" >/dev/null
trac beta verify "$WORK/new.bundle" --known "$WORK/old.bundle" >"$WORK/out" || fail "$(<"$WORK/out")"

say "prices stay, too: the cap is judged at the workshop alone"
for sold in 1:solidarity_sale:450 2:solidarity_sale:40 3:donation:0 4:rental:5; do
	IFS=: read -r i mode price <<<"$sold"
	pc=(serial="5CGPRICE$i" maker=HP)
	trac alpha record --quiet received "${pc[@]}" origin=external donor_type=local_authority \
		device_type=laptop date=2026-11-02
	trac alpha record --quiet made_available "${pc[@]}" mode="$mode" price="$price" \
		department=31 recipient_type=final_user public=low_income date=2026-11-20
done
wait_for 60 "the hub has all" knows_all lille alpha
cap() { trac "$1" show 5CGPRICE1 --json | tr -d ' \n' | grep -o '"price_cap","[^}]*'; }
cap alpha | grep -q '"false"' || fail "at alpha: $(cap alpha)"
cap lille | grep -q '"undetermined"' || fail "at the hub: $(cap lille)"
if history_has lille 5CGPRICE1 'price_cents\|solidarity_sale' ||
	history_has lille 5CGPRICE4 price_cents; then
	fail "the hub reads a price"
fi
history_has lille 5CGPRICE4 rental || fail "nobody knows that it comes back"
assert_json '.figures[0].status != "exact"' trac lille indicators I25 --json
trac alpha indicators send --yes --quiet
wait_for 60 "the hub has the sums of prices" same
check_all
