#!/usr/bin/env bash
# A download that takes longer than any fixed timeout succeeds, and shows its progress.
# area: query
# cost: waiting
. "$(dirname "$0")/../begin.bash"
. tests/net/query/donor.bash
confirming not_arrived

make_network alpha beta
record_devices alpha 5CG 400
replicated alpha
set_line 48 300
before=$(carried)
python3 -c 'import pty, sys; sys.exit(pty.spawn(sys.argv[1:]) != 0)' "$BIN/trac" \
	--home "$WORK/beta" certificate --donor $DONOR --name Donor -o "$WORK" \
	</dev/null >"$WORK/terminal" || fail "no certificate: $(<"$WORK/terminal")"
bytes=$(($(carried) - before))
((bytes > 30 * 6000)) || fail "$bytes bytes do not outlast the timeout of trac"
grep -q 'downloading from hubs: [1-9][0-9]* of' "$WORK/terminal" || fail "no progress was shown"
assert_json '.attestation.state == "complete"' \
	trac beta verify "$WORK"/proof-*.pdf --authority "$VKEY" --json

say "a round trip of 4 s is not mistaken for silence"
set_line 256 4000
wait_for 60 "a lookup is answered" json_matches '.hubs | length == 2' \
	trac beta show 5CG000001 --json
