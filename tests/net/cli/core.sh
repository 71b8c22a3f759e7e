#!/usr/bin/env bash
# Without trac-all, a network records, transfers, looks up, counts and verifies.
# area: cli
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

mkdir -p "$WORK"/core/{bin,libexec/tracd}
cp "$BIN"/{trac,tracd} "$WORK/core/bin"
cp "$BIN"/tracd-{net,http} "$WORK/core/libexec/tracd"
BIN=$WORK/core/bin

make_authority
start_hubs lille
for name in alpha beta; do
	make_node workshop "$name" --commune 31555
	start "$name"
done
wait_for 30 "alpha knows beta" prints beta trac alpha members
trac alpha record received 5CG8123ABD maker=HP donor_type=company device_type=screen
trac alpha edit 5CG8123ABD serial=5CG8123ABC
trac alpha record sent 5CG8123ABC recipient=beta nature=ownership
wait_for 30 "beta knows of the shipment" prints "sent to" trac beta show 5CG8123ABC
trac beta record arrived 5CG8123ABC
wait_for 30 "the hub knows of the arrival" \
	json_matches '.devices[0].holder == "beta"' trac lille show 5CG8123ABC --json
assert_json '.figures[0].numerator == 1' trac lille indicators I01 --json
! prints 'Next:' trac lille show 5CG8123ABC || fail "the hub is told to work on the device"
exits 0 trac lille show 5CG8123ABC --proof "$WORK/proof.bundle"
exits 0 trac lille verify "$WORK/proof.bundle"
exits 0 trac alpha backup "$WORK/copy"
says "undo an action" trac alpha help all
refused 64 "did you mean trac stock" trac alpha stok

say "the other commands say what to install"
echo '%PDF-1.4' >"$WORK/some.pdf"
refused 78 "package trac-cli" trac alpha verify "$WORK/some.pdf"
refused 78 "package trac-cli" trac alpha import "$WORK/some.pdf"
refused 78 "package trac-cli" trac lille indicators --publish "$WORK/published"
check_all
