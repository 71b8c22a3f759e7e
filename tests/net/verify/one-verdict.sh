#!/usr/bin/env bash
# The commands, pages and routes that write a proof warn of exactly the files that trac verify
# refuses. With a hub, a proof that is made just after an event is cosigned.
# area: verify
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/verify/attestation.bash
. tests/net/api_lib.sh

# agrees STATUS FILE COMMAND...: the command writes the file, and warns if its verification fails
agrees() {
	local warned=0
	rm -f "$2"
	"${@:3}" >"$WORK/written" 2>&1 || fail "${*:3}: $(<"$WORK/written")"
	! grep -q 'will refuse' "$WORK/written" || warned=2
	[ "$warned" = "$1" ] || fail "${*:3}: $(<"$WORK/written")"
	[ "$1" = 0 ] || ! grep -q 'trac verify' "$WORK/written" || fail "offered: $(<"$WORK/written")"
	exits "$1" verify "$2"
}
# all_agree NODE SERIAL BUNDLE_STATUS CERTIFICATE_STATUS
all_agree() {
	local option
	for option in "" --json --quiet; do
		agrees "$3" "$WORK/proof" trac "$1" show "$2" --proof "$WORK/proof" ${option:+"$option"}
		agrees "$4" "$WORK/proof.pdf" \
			trac "$1" certificate "$2" --pending --here -o "$WORK/proof.pdf" ${option:+"$option"}
	done
}
download() {
	curl -fsS -D - -o "$WORK/proof" -H "Authorization: Bearer $token" "$API/devices/$1/bundle" |
		sed 's/^Trac-Verifiable: false/will refuse/'
}
page() { /usr/bin/python3 tests/net/verify/certificate_page.py "$BIN" "$WORK/alpha" $DONOR 2025; }

make_authority
start_hubs lille
make_node workshop alpha --commune 31555
start alpha
linked alpha 2
token=$(new_token alpha erp read)
start_api alpha

say "just after an event"
give alpha 5CG8ONE001 $DONOR
exits 0 trac alpha certificate 5CG8ONE001 -o "$WORK/fresh.pdf"
says "Cosigned:    lille" verify "$WORK/fresh.pdf"
wipe alpha 5CG8ONE001 success
exits 0 trac alpha show 5CG8ONE001 --proof "$WORK/fresh"
assert_json '.vouched[1].by[0].hub == "lille"' verify "$WORK/fresh" --json
all_agree alpha 5CG8ONE001 0 0
agrees 0 "$WORK/proof" download 5CG8ONE001
! prints "will refuse" page || fail "the page warns of a valid certificate"

say "unsigned events"
for node in lille authority; do stop $node; done
wait_for 60 "alpha is alone" field_is alpha links 0
give alpha 5CG8ONE002 $DONOR
all_agree alpha 5CG8ONE002 2 2
agrees 2 "$WORK/proof" download 5CG8ONE002
assert_json '.verifiable == false' \
	trac alpha certificate 5CG8ONE002 --pending --here -o "$WORK/proof.pdf" --json
for node in authority lille; do start $node; done
wait_for 60 "alpha has signed" json_matches '.pending == 0' trac alpha show 5CG8ONE002 --json
replicated alpha lille authority
all_agree alpha 5CG8ONE002 0 0

say "events that await the admission of a new key"
wipe alpha 5CG8ONE002 success
wait_for 60 "the authority has the wipe" \
	json_matches '.proved == 2' trac authority show 5CG8ONE002 --json
exits 0 trac alpha member rotate -o "$WORK/rotation"
give alpha 5CG8ONE003 $DONOR
says "will refuse" page

say "void events"
stop_api
stop alpha
exits 0 trac authority member revoke alpha --reason misbehaved --from 3
all_agree authority 5CG8ONE002 2 0
check_all
