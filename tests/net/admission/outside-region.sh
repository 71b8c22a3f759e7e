#!/usr/bin/env bash
# The authority refuses a hub's request to admit a workshop outside its region, or another hub.
# area: admission
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/lib/member.bash

# applicant ROLE NAME OPTION...: writes its admission request to $WORK/NAME.request
applicant() {
	trac "$2" init "$1" --authority "$VKEY" --name "$2" "${@:3}" >/dev/null
	trac "$2" member request -o "$WORK/$2.request" >/dev/null
}

make_authority
admit_hub metz
trac authority member delegate metz 44 >/dev/null
applicant workshop toulouse --commune 31555
applicant workshop nancy --commune 54395
applicant hub reims --commune 51454 --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
as_member tests/net/admission/petition.py "$JOIN" "$WORK"/{toulouse,reims,nancy}.request
assert_json '[.members[].name] | sort == ["authority", "metz", "nancy"]' \
	trac authority members --json
check_all
