#!/usr/bin/env bash
# In a network with the most members that it can have, a workshop records, looks up, and issues a
# certificate that anyone can verify.
# area: admission
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/bench/members.sh
need_built bench/many
MEMBERS_MAX=4096 LAST=w4093 serial=5CG8123ABC

make_authority
make_inviting_hub lille
make_node workshop alpha --commune 31555
admit_workshops $((MEMBERS_MAX - 3)) lille
start alpha
joined lille
assert_json ".members | length == $MEMBERS_MAX" trac alpha members --json

say "one more member is refused"
trac late init workshop --authority "$VKEY" --name late --peer "$JOIN" >/dev/null
trac late member request -o "$WORK/late/request" >/dev/null
refused 75 "which is the limit" trac authority member admit "$WORK/late/request"

say "short records are completed, as commands and in a stream"
exits 0 trac alpha record received $serial type=laptop maker=HP donor_type=company lot=MAIRIE-7
exits 0 trac alpha record - <<END
{"action": "wiped", "serial": "$serial"}
{"action": "tested", "serial": "$serial", "outcome": "passed"}
END
exits 65 trac alpha record sent $serial to=w$LAST --dry-run
grep -q "Did you mean $LAST?" "$WORK/err" || fail "$(<"$WORK/err")"
exits 0 trac alpha record sent $serial to=$LAST

say "the workshop and the hub show the device"
for node in alpha lille; do
	wait_for 60 "$node proves the events" json_matches \
		'.devices[0].events | length == 4 and all(.proof == "proved")' \
		trac $node show $serial --json
done
exits 0 trac alpha show $serial --proof "$WORK/proof"
exits 0 "$BIN/trac" verify "$WORK/proof" --authority "$VKEY"

say "a certificate contains its proof"
exits 0 trac alpha certificate --lot MAIRIE-7 -o "$WORK/made"
mv "$WORK"/made/*.pdf "$WORK/certificate.pdf"
exits 0 "$BIN/trac" verify "$WORK/certificate.pdf" --authority "$VKEY"
