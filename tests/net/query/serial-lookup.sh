#!/usr/bin/env bash
# A serial number that the text filter replaces with a code names one device at every node.
# area: query
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh
. tests/net/query/coded.bash

make_authority
start_hubs hub spare
start_workshops alpha beta gamma

say "nodes that never had the device find it and its disk"
send_failed alpha PFOMEGA1 DISKOMEGA7
send_failed alpha QUELENNEC WDX12345678
settle alpha
for node in hub gamma; do
	for typed in PFOMEGA1 pf-omega1 QUELENNEC DISKOMEGA7; do
		wait_for 30 "$node finds $typed" is_failed "$node" "$typed" alpha
	done
	says PFOMEGA1 trac "$node" show PFOMEGA1 --json
	assert_json '.values == ["PFOMEGA1"]' trac "$node" search PFOMEGA1 --json
done
says DISKOMEGA7 trac hub show DISKOMEGA7
is_failed gamma "$(code_of PFOMEGA1)" alpha || fail "the code is not the documented one"
refused 1 "no event" trac hub show PFOMEGA2
refused 1 "hubs were not searched" trac gamma show Quelennec

say "so do the API and the application"
start_api gamma
curl_answers 200 GET /devices/PFOMEGA1 --oauth2-bearer "$(new_token gamma reader read)"
json_matches '.devices[0].data == "failed"' cat "$WORK/out" || fail "$(cat "$WORK/out")"
stop_api
enter_web gamma
curl -sSL -b "$WORK/jar" "$site/devices?q=PFOMEGA1" >"$WORK/page"
for text in '<title>PFOMEGA1' 'Wipe failed'; do grep -q "$text" "$WORK/page" || fail "$(cat "$WORK/page")"; done

say "a certificate for a list has the devices, at any node"
printf 'serial\nPFOMEGA1\nQUELENNEC\n' >"$WORK/list.csv"
for node in alpha hub gamma; do
	trac "$node" proof --devices "$WORK/list.csv" --pending --out "$WORK/proof-$node" >/dev/null
	for serial in PFOMEGA1 QUELENNEC; do says "$serial" pdftotext "$WORK/proof-$node"/*.pdf -; done
	says "is genuine" trac authority verify "$WORK/proof-$node"/*.pdf
done

say "after a transfer the device has one history, with its failed wipe"
accept PFOMEGA1
for node in hub alpha beta gamma; do
	wait_for 30 "$node has one history" is_failed "$node" PFOMEGA1 beta
done
says PFOMEGA1 trac beta stock
if prints PFOMEGA1 trac alpha limbo; then fail "the shipment has not arrived"; fi
wipe beta PFOMEGA1 07 success DISKOMEGA7
record beta PFOMEGA1 08 refurbished_declared
record beta PFOMEGA1 09 made_available mode=donation recipient_type=final_user \
	public=low_income department=31
settle beta
assert_json '.erased == 1 and .distributed == 1' \
	trac alpha proof --donor $DONOR --year 2026 --out "$WORK/donor" --json
wait_for 30 "the hub counts two devices" counts hub 2

say "a standalone workshop derives the same code before it joins"
trac lac init standalone --name lac --commune 31555 >/dev/null
start lac
send_failed lac PFOMEGA3 WDX22345678
accept PFOMEGA3
trac lac init workshop --authority "$VKEY" --peer "$JOIN" --name lac --yes >/dev/null
trac lac member request -o "$WORK/request" >/dev/null
trac authority member admit "$WORK/request" >/dev/null
wait_for 60 "the hub has one history" is_failed hub PFOMEGA3 beta
for text in PFOMEGA QUELENNEC DISKOMEGA; do logs_lack $text || fail "$text is in a log"; done

say "a spelling that passes the filter is linked with the code"
send_failed alpha PFOMEGA4 WDX32345678
accept PF-OMEGA4
wait_for 60 "the hub has one history under the code" is_failed hub "$(code_of PFOMEGA4)" beta
check_all
