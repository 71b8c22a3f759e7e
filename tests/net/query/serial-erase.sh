#!/usr/bin/env bash
# The shared code of a name that was typed as a serial number is redacted, and the device keeps its
# failed wipe, also if two workshops recorded the name.
# area: query
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/query/coded.bash
confirming not_arrived disputed foreign_disk

erase() { trac "$1" erase --name "$2" --yes --json >"$WORK/erased-$1"; }
is_settled() { json_matches '.waiting == 0' trac "$1" erase --status --json; }
# everywhere IDENTIFIER HOLDER
everywhere() {
	local node
	for node in "${HUBS[@]}" alpha beta; do
		wait_for 60 "$node has the failed wipe of $1" is_failed "$node" "$1" "$2"
	done
}
stock_has_failed() {
	json_matches "[.devices[] | select(.data == \"failed\")] | length == $1" trac beta stock --json
}
# erase_at_hubs NAME CODE: the hubs redact their links, until no log has the code
erase_at_hubs() {
	local node
	for node in "${HUBS[@]}"; do erase "$node" "$1" || true; done
	logs_lack "${2#x-}"
}
# share SERIAL DISK LABEL: alpha ships a device with a failed wipe, and only beta knows its label
share() {
	send_failed alpha "$1" "$2"
	accept "$1" label="$3"
	settle alpha beta
	everywhere "$3" beta
}

make_authority
start_hubs hub spare
start_workshops alpha beta

say "one workshop erases a name, and nobody can test it against a log any more"
send_failed alpha KOWALCZYKOVA1 WDX02345678
settle alpha
erase alpha Kowalczykova
assert_json '.recorded and .texts[0].text == "KOWALCZYKOVA1"' cat "$WORK/erased-alpha"
code=$(code_of KOWALCZYKOVA1)
wait_for 60 "no log has the code" logs_lack "${code#x-}"
if grep -rqai kowalczykova "$WORK/alpha"; then fail "alpha still has the name"; fi
everywhere WDX02345678 alpha

say "the history continues when another workshop types the name again"
accept KOWALCZYKOVA1
everywhere KOWALCZYKOVA1 beta

say "two workshops erase the same name, one after the other"
share QUELENNEC WDX12345678 ET1001
erase alpha Quelennec
assert_json 'any(.also[]; startswith("beta/"))' cat "$WORK/erased-alpha"
wait_for 60 "a hub has approved" is_settled alpha
everywhere ET1001 beta
wait_for 60 "the stock of beta has the failed wipe" stock_has_failed 2
erase beta Quelennec
wait_for 60 "a hub has approved" is_settled beta
everywhere ET1001 beta
wait_for 60 "no log has the code" erase_at_hubs Quelennec "$(code_of QUELENNEC)"
wait_for 60 "the stock of beta has the failed wipe" stock_has_failed 2
everywhere ET1001 beta

say "both erase at the same moment"
share MARCHANDEAU WDX22345678 ET1002
erase alpha Marchandeau &
erase beta Marchandeau
wait $!
for node in alpha beta; do wait_for 60 "a hub has approved" is_settled "$node"; done
everywhere ET1002 beta
wait_for 60 "no log has the code" erase_at_hubs Marchandeau "$(code_of MARCHANDEAU)"
everywhere ET1002 beta

say "both erase the name of a disk that has moved to another device"
wipe alpha 5CG8DISK01 03 failure OKONKWOEZE1
record beta 5CG8DISK02 06 received origin=external donor_type=company device_type=laptop
record beta 5CG8DISK02 07 identified device_type=laptop medium.serial=OKONKWOEZE1 medium.type=hdd
settle alpha beta
everywhere 5CG8DISK02 beta
for node in alpha beta; do
	erase "$node" Okonkwoeze
	wait_for 60 "a hub has approved" is_settled "$node"
done
everywhere 5CG8DISK02 beta
wait_for 30 "the hub counts each device once" counts hub 4

say "a standalone workshop keeps the history when it types an erased name again"
trac lac init standalone --name lac --commune 31555 >/dev/null
start lac
arrive lac WEISSENBURGER
wipe lac WEISSENBURGER 03 failure WDX32345678
erase lac Weissenburger
code=$(code_of WEISSENBURGER)
wait_for 60 "no log has the code" logs_lack "${code#x-}"
record lac WEISSENBURGER 04 graded grade=a
is_failed lac WEISSENBURGER lac || fail "the failed wipe is lost"
check_all
