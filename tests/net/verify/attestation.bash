# shellcheck shell=bash
# Shared by the tests of attestations. Source it after tests/net/lib.sh.
# shellcheck disable=SC2034
DONOR=21310555400017 OTHER_DONOR=552081317

edit() { /usr/bin/python3 tests/net/verify/edit.py "$@"; }
verify() { trac nowhere verify "$@" --authority "$VKEY"; }
# attested FILTER FILE: trac verify accepts the file, and its attestation satisfies the jq filter
attested() { assert_json ".attestation | $1" verify "$2" --json; }
# lacks FILE REFERENCE...: trac verify rejects the file, and names exactly these entries
lacks() {
	refused 2 "lacks events that a hub has attested" verify "$1"
	grep -qx " *${*:2}" "$WORK/out" || fail "${*:2} is not named: $(<"$WORK/out")"
	grep -q "Do NOT rely" "$WORK/out" || fail "no warning: $(<"$WORK/out")"
	json_matches ".attestation | .state == \"incomplete\" and (.missing | join(\" \")) == \"${*:2}\"" \
		verify "$1" --json 2>/dev/null || fail "the JSON does not name ${*:2}"
}

# give NODE SERIAL DONOR [ARGUMENT...]
give() {
	trac "$1" record --quiet received serial="$2" maker=HP origin=external donor="$3" \
		donor_type=company device_type=laptop date=2025-03-05 "${@:4}"
}
# wipe NODE SERIAL RESULT
wipe() {
	trac "$1" record --quiet data_erased serial="$2" maker=HP medium.serial="D$2" medium.type=hdd \
		level=clear technique=overwrite tool=nwipe verification=full \
		verification_result="$3" result="$3"
}
# replicated AUTHOR SERVER...
replicated() {
	local server
	for server in "${@:2}"; do wait_for 30 "$server has the log of $1" knows_all "$server" "$1"; done
}
# linked NODE COUNT
linked() {
	wait_for 30 "$1 has $2 connections" json_matches ".nodes >= $2" trac "$1" status --json
}

# browse FILE...: gives the files to /verify; false without a browser
browse() {
	installed chromium || { say "missing: chromium, so the page /verify is not tested"; return 1; }
	/usr/bin/python3 tests/net/browse.py "$(realpath "$BUILD/verify.html")" "$VKEY" "$@" \
		>"$WORK/answers" || fail "the page did not answer"
}
# page_says FILE ANSWER PATTERN
page_says() {
	grep -F -- "$1 $2 " "$WORK/answers" | grep -i -- "$3" >/dev/null ||
		fail "the page does not say $2, $3: $(<"$WORK/answers")"
}
