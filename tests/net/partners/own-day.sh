#!/usr/bin/env bash
# The whole day of a workshop that keeps its own logs: a device comes from another workshop, is
# scanned, wiped, listed and certified; first with hubs, then with the cable pulled.
# area: partners
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

works() { "$@" >"$WORK/out" 2>&1 || fail "$*: $(cat "$WORK/out")"; }
output_has() { grep -q -- "$1" "$WORK/out" || fail "not said: $1; but: $(cat "$WORK/out")"; }
history_has() { trac beta show "$1" >"$WORK/out" 2>&1 && grep -q "$2" "$WORK/out"; }
send() { # SERIAL: alpha gives the device to beta
	works trac alpha record --quiet received serial="$1" maker=HP origin=external \
		donor_type=school device_type=laptop commune=31555
	works trac alpha record --json transfer_sent serial="$1" maker=HP recipient=beta \
		nature=ownership commune=31555
	sent=$(sed -n 's/.*"reference": "\([^"]*\)".*/\1/p' "$WORK/out" | head -n 1)
}
# day SERIAL [OPTION...]: what beta does with a device that has come
day() {
	local serial=$1 disk=(medium.serial=WD"$1" medium.type=ssd medium.capacity_bytes=256GB)
	shift
	works trac beta record --quiet transfer_received serial="$serial" maker=HP shipment="$sent" \
		commune=59350
	printf '%s\n' "$serial" graded B '' quit | trac beta scan >"$WORK/out" 2>&1 ||
		fail "scan: $(cat "$WORK/out")"
	works trac beta record --quiet identified serial="$serial" maker=HP device_type=laptop \
		"${disk[@]}" commune=59350
	works trac beta record --quiet data_erased serial="$serial" maker=HP "${disk[@]}" \
		level=purge technique=block_erase tool=nwipe verification=full result=success \
		commune=59350
	printf 'kind,date,serial,maker,place\nstocked,%s,%s,HP,shop\n' "$(date +%F)" "$serial" \
		>"$WORK/list.csv"
	works trac beta import --quiet "$WORK/list.csv"
	works trac beta stock
	works trac beta stock --json
	output_has "$serial"
	echo "$serial" >"$WORK/list"
	works trac beta proof --devices "$WORK/list" --out "$WORK/proof-$serial" --pending "$@"
}

make_authority
start_hubs lille metz
for name in alpha beta; do
	make_node workshop $name --commune 59350
	start $name
	wait_for 20 "$name keeps its own" field_is $name scope own
done

say "with hubs"
joined alpha
send 5CG0000001
wait_for 30 "beta knows what comes" history_has 5CG0000001 'ent to beta'
day 5CG0000001
signed() { trac beta show 5CG0000001 | grep -q 'All lines are signed'; }
wait_for 20 "all is signed" signed
works trac beta proof --devices "$WORK/list" --out "$WORK/proof"
works trac beta verify "$WORK"/proof/*.pdf

say "what waits for a signature is there at once, and can be taken back"
works trac beta record --quiet received serial=5CG0000003 maker=HP origin=external \
	donor_type=school device_type=laptop
known() { [ "$(trac lille show 5CG0000003 --json | grep -c '"kind": "received"')" -gt 0 ]; }
wait_for 20 "lille holds it" known
works trac beta member rotate -o "$WORK/rotation"
works trac beta record --json data_erased serial=5CG0000003 maker=HP medium.serial=S4EUNX0003 \
	medium.type=ssd level=clear technique=overwrite tool=nwipe verification=full result=success
wiped=$(sed -n 's/.*"reference": "\([^"]*\)".*/\1/p' "$WORK/out" | head -n 1)
for asked in 5CG0000003 "$wiped"; do
	works trac beta show "$asked"
	output_has 'S4EUNX0003: erased'
done
works trac beta record --quiet corrected target="$wiped" reason=did_not_occur
works trac beta show 5CG0000003
output_has '1 correction was made'
# only hubs know in which device that disk is
wipe=(medium.serial=S4EUNX0004 medium.type=ssd level=clear technique=overwrite tool=nwipe
	verification=full commune=59350)
works trac lille record --quiet received serial=5CG0000004 maker=HP origin=external \
	donor_type=school commune=59350
works trac lille record --quiet data_erased serial=5CG0000004 maker=HP "${wipe[@]}" result=success
erased() { trac metz show 5CG0000004 | grep -q 'S4EUNX0004: erased'; }
wait_for 20 "metz holds it" erased
works trac beta record --quiet data_erased "${wipe[@]}" result=failure
works trac beta show 5CG0000004
output_has 'S4EUNX0004: DATA ON IT'
works trac authority member rotate --yes "$WORK/rotation"

say "with the cable pulled"
send 5CG0000002
followed() { history_has 5CG0000002 'ent to beta' && ! grep -q 'one hub' "$WORK/out"; }
wait_for 30 "beta knows what comes" followed
wait_for 30 "beta keeps the log of alpha" grep -q 'alpha is now a partner' "$WORK/beta/tracd.log"
wait_for 30 "all of it" field_is beta missing 0
for hub in lille metz authority; do stop $hub; done
alone() { history_has 5CG0000002 'Results from this node only'; }
wait_for 60 "beta notices" alone
output_has 'ent to beta'
day 5CG0000002 --here
works trac beta alarms
works trac beta search 5CG000000
check_all
