#!/usr/bin/env bash
# A hub that has not received a failed erasure does not make a file complete without a warning:
# when the file's checkpoint is newer, when the hub is cut off, and when a log has two histories.
# area: verify
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/verify/attestation.bash
confirming repeated

# bundle NODE SERIAL NAME
bundle() { exits 0 trac "$1" show "$2" --proof "$WORK/$3"; }
# only_peer NODE HUB
only_peer() {
	sed -i '/^peers/d; /^hubs_to_dial/d' "$WORK/$1/tracd.conf"
	printf 'peers = {"%s"}\nhubs_to_dial = 0\n' "${address[$2]}" >>"$WORK/$1/tracd.conf"
}
WARNING="No attesting hub was up to date"

make_authority
declare -A address
for hub in lille metz; do
	start_hubs $hub
	address[$hub]=$(field $hub link_key)@127.0.0.1:$PORT
done
for node in alpha beta; do
	make_node workshop $node --commune 31555
	start $node
	linked $node 3
done
for serial in 5CG8LAG001 5CG8LAG002 5CG8LAG003 5CG8LAG004; do
	give alpha $serial $DONOR
	wipe alpha $serial success
done
replicated alpha lille metz authority

say "the hubs attested before they received the failed erasure, and the workshop leaves it out"
bundle alpha 5CG8LAG001 early
attested '.state == "complete" and .lagging == false' "$WORK/early"
wipe alpha 5CG8LAG001 failure # alpha/8
replicated alpha lille metz authority
bundle alpha 5CG8LAG001 whole
edit omit "$WORK/whole" "$WORK/short" alpha/8
edit attest "$WORK/short" "$WORK/behind" "$WORK/early"
says "had not yet received all events" verify "$WORK/behind"
attested '.state == "none"' "$WORK/behind"

say "a hub is cut off from another workshop's failed erasure"
for node in alpha lille; do stop $node; done
wipe beta 5CG8LAG002 failure
replicated beta metz authority
for node in beta metz authority; do stop $node; done
only_peer alpha lille
for node in lille alpha; do start $node; done
linked alpha 1
exits 0 trac alpha proof --donor $DONOR --year 2025 --out "$WORK"
certificate=$WORK/proof-$DONOR-2025
attested '.hubs == ["lille"] and .lagging' "$certificate.pdf"
assert_json '.pages == "same"' verify "$certificate.pdf" --json
says "$WARNING" verify "$certificate.bundle"
[[ $(pdftotext -l 1 "$certificate.pdf" - | tr '\n' ' ') = *"$WARNING"* ]] ||
	fail "page 1 has no warning"

say "each hub holds another history of the workshop's log"
stop alpha
cp -a "$WORK/alpha" "$WORK/clone"
cp -a "$WORK/alpha.fence" "$WORK/clone.fence"
start alpha
wipe alpha 5CG8LAG003 failure
replicated alpha lille
for node in alpha lille; do stop $node; done
only_peer clone metz
for node in metz clone; do start $node; done
wipe clone 5CG8LAG004 success
wipe clone 5CG8LAG004 success
wait_for 30 "metz has the other history" json_matches '.proved == 4' trac metz show 5CG8LAG004 --json
bundle clone 5CG8LAG003 split
attested '.hubs == ["metz"] and .lagging' "$WORK/split"
stop clone

say "the hubs meet"
for node in lille authority beta; do start $node; done
for node in lille metz authority; do
	for serial in 5CG8LAG003 5CG8LAG004; do
		wait_for 60 "$node has both histories" prints '"contested": true' \
			trac $node show $serial --json
	done
done
linked beta 3
bundle beta 5CG8LAG003 contested
exits 2 verify "$WORK/contested" --json
json_matches '.attestation.state == "none"' cat "$WORK/out" || fail "$(<"$WORK/out")"
edit attest "$WORK/contested" "$WORK/reused" "$WORK/split"
exits 2 verify "$WORK/reused"
grep -q "nobody has attested.*two conflicting" "$WORK/out" || fail "$(<"$WORK/out")"
bundle beta 5CG8LAG002 common
attested '.state == "complete" and .lagging == false' "$WORK/common"
[[ $(edit listed "$WORK/common") = *beta/0* ]] || fail "$(edit text "$WORK/common")"

say "a disputed failure counts on either branch, so nothing calls the device erased"
exits 2 verify "$WORK/contested"
grep -qi '^Data: .*failed' "$WORK/out" || fail "$(<"$WORK/out")"
for node in lille metz beta; do
	assert_json '.devices[0].data == "failed"' trac $node show 5CG8LAG003 --json
done
assert_json '[.devices[0].events[] | select(.contested) | .counted] == [false, false]' \
	trac lille show 5CG8LAG004 --json
says "precaution" trac metz show --detail 5CG8LAG003
printf '%s\n' 5CG8LAG003 5CG8LAG004 >"$WORK/list"
assert_json '.devices == 2 and .erased == 1' \
	trac lille proof --devices "$WORK/list" --out "$WORK/disputed" --pending --json
start clone
wait_for 60 "the stock of the other copy has the failure" json_matches \
	'any(.devices[]; .device == "5CG8LAG003" and .data == "failed")' trac clone stock --json
stop clone
for node in lille metz; do exits 0 trac $node indicators --recompute; done

if browse "$WORK"/{behind,split,reused,common} "$certificate".pdf+"$certificate".bundle; then
	page_says "$WORK/behind" yes "nobody has attested.*had not yet received"
	page_says "$WORK/split" yes "according to hub metz.*$WARNING"
	page_says "$WORK/reused" partly "nobody has attested[^.]*: some of its events are from a log"
	page_says "$WORK/common" yes "complete as of [^.]* Not proved"
	page_says "$certificate.bundle" partly "according to hub lille.*$WARNING"
fi
check_all
