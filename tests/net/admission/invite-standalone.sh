#!/usr/bin/env bash
# A standalone workshop joins by invitation with its history. An invitation that cannot be used
# leaves it working alone.
# area: admission
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/admission/invitations.bash
. tests/net/node/alone.bash

# works_alone: the workshop records a further device, and its own key verifies the certificate
works_alone() {
	refurbish alpha "5CG8123AB$((++count))"
	certify alpha "alone$count"
	exits 0 trac donor verify "$WORK/alone$count.pdf" --authority "$WORK/alone.vkey"
}

make_authority
start_hubs lille
trac authority member delegate lille 32 >/dev/null
joined lille
make_standalone alpha "Atelier Alpha"
cp "$WORK/alpha/authority.vkey" "$WORK/alone.vkey"
count=0
works_alone
refused 77 "standalone workshop cannot invite" trac alpha invite beta

say "an expired invitation"
if late_clock; then
	stop authority
	LATE_S=$((-8 * 86400)) start authority env "LD_PRELOAD=$LATE"
	line=$(invite authority expired)
	stop authority
	start authority
	refused 77 "has expired" trac alpha join "$line" --yes
	works_alone
fi

say "a request that is refused after the home was switched"
refused 77 "outside region 32" trac alpha join "$(invite lille alpha)" --yes
grep -q "remains standalone" "$WORK/out" || fail "not reported: $(cat "$WORK/out")"
works_alone

say "it joins after confirmation, under the name and with its own commune"
line=$(invite authority alpha-toulouse --commune 59350)
refused 64 "--yes" trac alpha join "$line"
state_is authority alpha-toulouse open || fail "the invitation was used without confirmation"
says "will be shared with the network" trac alpha join "$line" --yes
member_is alpha-toulouse '.commune == "31555" and .title == "Atelier Alpha"' || fail "not admitted"
wait_for 30 "the hub has the history" shows lille "5CG8123AB$count" received
assert_json '.devices[0].events | length == 4 and (tostring | contains("2026-03-05"))' \
	trac lille show 5CG8123AB1 --json
exits 0 trac donor verify "$WORK/alone1.pdf" --authority "$WORK/alone.vkey"
says "is now a member" trac alpha join "$line" --yes

say "trac join is killed at every other write, and repeated"
build_preload "$WORK/kill_at.so" tests/net/privatedb/kill_at.c
for ((at = 1; ; at += 2)); do
	make_standalone "s$at"
	receive "s$at" "5CG9000AB$at"
	line=$(invite authority "member$at")
	status=0
	{ KILL_AT=$at LD_PRELOAD=$WORK/kill_at.so trac "s$at" join "$line" --yes; } &>/dev/null ||
		status=$?
	assert_json .admitted trac "s$at" join "$line" --yes --json
	[ $status = 137 ] || break
done
((at > 3 && status == 0)) || fail "call $at ended with status $status"
for (( ; at > 0; at -= 2)); do
	wait_for 30 "the history of s$at has arrived" shows authority "5CG9000AB$at" received
done
check_all
