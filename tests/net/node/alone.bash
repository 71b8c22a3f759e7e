# shellcheck shell=bash
# Shared by the tests of standalone workshops. Source it after tests/net/lib.sh.

DONOR=21310555400017
export XDG_STATE_HOME=$WORK/state

# make_standalone HOME [NAME]: creates and starts a standalone workshop
make_standalone() {
	trac "$1" init standalone --name "${2:-$1}" --commune 31555 >/dev/null
	start "$1"
}
is_signed() { json_matches '.own_size > 0 and .unpublished == 0 and (.quarantine | not)' trac "$1" status --json; }

# refurbish NODE SERIAL: a laptop from DONOR arrives, is erased and goes to a household
refurbish() {
	local device=("serial=$2" maker=HP)
	trac "$1" record -q received "${device[@]}" donor=$DONOR donor_type=local_authority \
		device_type=laptop date=2026-03-05T10:00:00Z
	trac "$1" record -q data_erased "${device[@]}" "medium.serial=WD$2" medium.type=hdd level=clear \
		technique=overwrite tool=nwipe verification=full verification_result=success \
		result=success date=2026-03-06T10:00:00Z
	trac "$1" record -q refurbished_declared "${device[@]}" date=2026-03-07T10:00:00Z
	trac "$1" record -q made_available "${device[@]}" mode=donation recipient_type=final_user \
		public=low_income department=81 'person=Odile Petit' date=2026-04-07T10:00:00Z
}
# import_list NODE SERIAL: imports a list with one device
import_list() {
	printf '%s\n' kind,serial,maker,donor_type,origin,date \
		"received,$2,HP,school,external,2026-02-01" >"$WORK/list.csv"
	trac "$1" import -q "$WORK/list.csv"
}
# certify NODE NAME: writes the donor's certificate to NAME.pdf and NAME.bundle
certify() {
	wait_for 20 "$1 has signed" is_signed "$1"
	trac "$1" proof --donor $DONOR --year 2026 -o "$WORK/$2" >/dev/null
	mv "$WORK/$2"/*.pdf "$WORK/$2.pdf"
	mv "$WORK/$2"/*.bundle "$WORK/$2.bundle"
}
# events_of NODE: what the node's events state, without their author
events_of() {
	trac "$1" export events -q | jq -cS '{id, time, kind, commune, body, attachments}' | sort
}
# indicator NODE ID: prints the total of an indicator
indicator() {
	trac "$1" indicators "$2" --json | jq -r '[.. | objects | select(has("value")) | .value] | first'
}
indicator_is() { [ "$(indicator "$1" "$2")" = "$3" ]; }

# admit NAME: admits the node of that home by a request file
admit() {
	trac "$1" member request -o "$WORK/$1.request" >/dev/null
	trac authority member admit "$WORK/$1.request" >/dev/null
}
