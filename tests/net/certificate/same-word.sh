#!/usr/bin/env bash
# Screens, papers and lists say the same of a device, wherever it was recorded; and each says on
# whose word that rests when one hub answers, or none.
# area: certificate
# cost: light
. "$(dirname "$0")/../begin.bash"
export COLUMNS=200

DONOR=21310555400017
SIRET=78467169500087
SERIAL=5CG8HID001
DISK=S4EUNXHID01
WIPE=("medium.serial=$DISK" medium.type=hdd level=clear technique=overwrite tool=nwipe
	verification=full)
event() { # NODE KIND DAY FIELD=VALUE...
	trac "$1" record --quiet --kind "$2" "date=2026-03-$3T10:00:00Z" "${@:4}" >"$WORK/out" 2>&1 ||
		fail "$2 at $1: $(cat "$WORK/out")"
}
given() { # NODE SERIAL
	event "$1" received 10 serial="$2" maker=HP origin=external donor_type=local_authority \
		donor=$DONOR device_type=laptop lot=MAIRIE-2026
}
holds() { # NODE MEMBER ENTRIES
	[ "$(trac "$1" members --json | /usr/bin/python3 -c "import json, sys
print(next(m['held'] for m in json.load(sys.stdin)['members'] if m['name'] == '$2'))")" = "$3" ]
}
scan() { printf '%s\nquit\n' "$2" | trac "$1" scan; }
certificate() { # NODE OPTION...: the words of the PDF
	rm -rf "$WORK/proof"
	trac "$1" proof --out "$WORK/proof" --pending "${@:2}" >"$WORK/told" 2>&1 || {
		cat "$WORK/told"
		return 1
	}
	pdftotext -layout "$WORK/proof"/*.pdf -
	trac "$1" verify "$WORK/proof"/*.pdf >"$WORK/verified" || cat "$WORK/verified"
}
delivery() { # NODE OPTION...
	trac "$1" delivery -o "$WORK/delivery.pdf" "${@:2}" && pdftotext -layout "$WORK/delivery.pdf" -
}

make_authority
start_hubs lille metz
make_node workshop alpha --commune 31555
make_node workshop gamma --commune 31555 --structure $SIRET
start alpha
start gamma
for name in alpha gamma; do
	wait_for 60 "$name keeps its own" field_is $name scope own
done

say "who sent a device to a SIRET learns that it arrived"
event alpha received 09 serial=5CG0SENT01 maker=HP origin=external donor_type=company
event alpha transfer_sent 10 serial=5CG0SENT01 maker=HP recipient=$SIRET nature=ownership
says 5CG0SENT01 trac alpha limbo
sent() { trac gamma show alpha/1 | grep -q 5CG0SENT01; }
wait_for 20 "gamma can name the shipment" sent
event gamma transfer_received 11 serial=5CG0SENT01 maker=HP shipment=alpha/1
arrived() { trac alpha limbo >"$WORK/said" && ! grep -q 5CG0SENT01 "$WORK/said"; }
wait_for 30 "alpha knows that it arrived" arrived

say "an erasure fails that names only the disk: no door says erased"
given gamma $SERIAL
event gamma identified 11 serial=$SERIAL maker=HP device_type=laptop medium.serial=$DISK \
	medium.type=hdd
event gamma data_erased 13 serial=$SERIAL maker=HP "${WIPE[@]}" result=success
event gamma data_erased 15 "${WIPE[@]}" result=failure
echo $SERIAL >"$WORK/list"
for hub in lille metz; do wait_for 20 "$hub holds it" holds $hub gamma 5; done
for node in gamma lille alpha; do
	says 'DATA ON IT: the wipe failed' trac $node show $SERIAL
	[ $node = lille ] || says 'erasure failed' scan $node $SERIAL
	says 'ERASURE FAILED' certificate $node --devices "$WORK/list"
	says 'ERASURE FAILED' delivery $node $SERIAL
done
for node in gamma lille; do
	says 'ERASURE FAILED' certificate $node --lot MAIRIE-2026
	says 'ERASURE FAILED' delivery $node --lot MAIRIE-2026
	says '"data":"failed"' trac $node export devices --lot MAIRIE-2026
done

say "figures say the same"
event gamma received 10 serial=5CG0FIG001 maker=HP origin=external donor_type=company
event gamma identified 11 serial=5CG0FIG001 maker=HP device_type=laptop medium.serial=${DISK}2 \
	medium.type=hdd
event gamma data_erased 13 serial=5CG0FIG001 maker=HP "${WIPE[@]/$DISK/${DISK}2}" result=success
event gamma made_available 16 serial=5CG0FIG001 maker=HP mode=donation recipient_type=final_user \
	public=not_known department=31
wait_for 20 "lille holds that it was given away" holds lille gamma 9
says I03d trac lille indicators I03d
grep -q 5CG0FIG001 <(trac lille indicators explain I03d) && fail "it was erased"
event gamma data_erased 15 "${WIPE[@]/$DISK/${DISK}2}" result=failure
left_with_data() { trac lille indicators explain I03d | grep -q 5CG0FIG001; }
wait_for 20 "it left with data: the last erasure of its disk failed" left_with_data

say "a donor's devices are those of all workshops"
for n in 1 2; do given alpha 5CG0DON00$n; done
for n in 3 4; do given gamma 5CG0DON00$n; done
event gamma lost 12 serial=5CG0DON004 maker=HP nature=theft
for hub in lille metz; do
	wait_for 20 "$hub holds those of gamma" holds $hub gamma 13
	wait_for 20 "$hub holds those of alpha" holds $hub alpha 4
done
for node in lille alpha; do
	exits 0 certificate $node --donor $DONOR --year 2026
	grep -q 'In progress at the workshop  *4' "$WORK/out" || fail "$(<"$WORK/out")"
	says '5CG0DON004' certificate $node --donor $DONOR --year 2026
	says '5 arrived' trac $node lot --donor $DONOR
	says 5CG0DON003 trac $node export devices --donor $DONOR
done

say "what no hub may be asked for is of this workshop alone, and says so"
says 'covers only devices known' certificate alpha --lot MAIRIE-2026
says 'Only devices known to this node' delivery alpha --lot MAIRIE-2026
says 'Only devices known to this node' trac alpha lot MAIRIE-2026
refused 0 'Only devices known to this node' trac alpha export devices
says 5CG0DON002 trac alpha export events --as csv
[ "$(trac alpha export reuse 2>/dev/null)" = "$(trac alpha export reuse --member alpha)" ] ||
	fail "it sums what happens to be here"
refused 0 alpha trac alpha export reuse --member alpha
assert_json '.member == "alpha"' trac alpha indicators explain I01 --json
says 5CG0DON002 trac alpha indicators explain I01 --member alpha
trac alpha workshops all | grep 'it has recorded nothing' && fail "gamma has recorded 8 events"

say "from one hub alone: each says so"
stop metz
stop authority
alone() { trac alpha show $SERIAL | grep -q 'Results from hub lille alone'; }
wait_for 60 "one hub is left" alone
ONE='Results from hub lille alone'
says "$ONE" scan alpha $SERIAL
says 'from one hub alone, lille' certificate alpha --devices "$WORK/list"
says "$ONE" cat "$WORK/told"
says "$ONE" delivery alpha $SERIAL
refused 0 "$ONE" trac alpha export devices --donor $DONOR

say "from none: what is new here may be known elsewhere"
stop lille
unasked() { scan alpha $SERIAL | grep -q 'Results from this node only: no hub answers'; }
wait_for 60 "none is left" unasked
says 'New here' scan alpha 5CG0NEW001
grep -q 'Results from this node only: no hub answers' "$WORK/out" || fail "it is new: $(cat "$WORK/out")"
says 'No hub was consulted' delivery alpha 5CG0DON001
says 'Results from this node only' trac alpha delivery -o "$WORK/delivery.pdf" 5CG0DON001
refused 0 'Results from this node only' trac alpha export devices --donor $DONOR
for node in lille metz authority; do start $node; done
check_all
