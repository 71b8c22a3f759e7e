#!/usr/bin/env bash
# A workshop joins with one line from the authority. The line works once, for seven days.
# area: admission
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/admission/invitations.bash

make_authority
line=$(trac authority invite alpha --commune 31555 --title "Atelier Alpha")
[[ $line =~ ^[a-z0-9]+$ ]] || fail "not one word: $line"
state_is authority alpha open || fail "the invitation is not listed"
assert_json '.invitations[0] | (.expires | fromdate) - (.created | fromdate) == 7 * 86400' \
	eval 'trac authority invite --list --json | sed "s/+00:00/Z/"'

say "a damaged line is refused as such, and uses nothing"
for at in 9 10 40 90 $((${#line} - 1)); do
	other=2
	[ "${line:at:1}" != 2 ] || other=3
	refused 65 "the invitation is" trac alpha join "${line:0:at}$other${line:at+1}" --yes
done
refused 65 incomplete trac alpha join "${line:0:72}" --yes
refused 65 damaged trac alpha join "${line}a" --yes
refused 64 "neither an invitation" trac alpha join "${line:20}" --yes
has_no_home alpha || fail "a damaged line has created a home"

say "the workshop joins"
assert_json '.admitted and .member == "alpha"' trac alpha join "$line" --yes --json
member_is alpha '.commune == "31555" and .title == "Atelier Alpha"' || fail "alpha is not admitted"
state_is authority alpha used || fail "the invitation is not listed as used"
publishes alpha 5CG8123ABC
says "$VKEY" trac alpha join --authority

say "the same node may repeat the command, with the line as e-mail delivers it"
a=${line:0:5} b=${line:5:60} c=${line:65}
says "is now a member" trac alpha join "$a" "$b" "$c" --yes
says "is now a member" trac alpha join $' « '"$a"$'\r\n> '"$b"$'=\n\u00a0'"${c^^}"$' » ' --yes
says "is now a member" trac alpha join - --yes <<<"From: a@example.org
> sudo trac join \"$a$b
> $c\"
Cordialement"
printf '%s\n' "$c" | script -qec "'$BIN/trac' --home '$WORK/alpha' join $a$b" /dev/null |
	grep "is now a member" >/dev/null || fail "the rest of the line is not asked for"
[ "$(grep -c "${JOIN%@*}" "$WORK/alpha/tracd.conf")" = 1 ] || fail "the peer was added again"

say "no other node can use it, also after a restart"
stop authority
refused 69 "cannot reach the inviting node at ${JOIN#*@}" trac thief join "$line" --yes
start authority
refused 77 "already used" trac thief join "$line" --yes
has_no_home thief || fail "a used invitation has created a home"
refused 77 "already holds the node alpha" trac alpha join "$(invite authority beta)" --yes

say "of several nodes that use one invitation at once, one is admitted"
line=$(invite authority gamma)
racers=()
for i in 1 2 3; do
	trac "race$i" join "$line" --yes >/dev/null 2>"$WORK/race$i.err" &
	racers+=($!)
done
for pid in "${racers[@]}"; do wait "$pid" || true; done
winners=0
for i in 1 2 3; do
	if trac "race$i" join "$line" --yes &>"$WORK/out"; then
		winners=$((winners + 1))
	elif ! grep -q "already used" "$WORK/out" || ! has_no_home "race$i"; then
		fail "race$i: $(cat "$WORK/out" "$WORK/race$i.err")"
	fi
done
[ $winners = 1 ] || fail "$winners nodes were admitted"
member_is gamma '.commune == null' || fail "a commune was invented"

say "revocation"
line=$(invite authority delta)
says revoked trac authority invite --revoke delta
state_is authority delta revoked || fail "the invitation is not listed as revoked"
refused 77 "was revoked" trac delta join "$line" --yes
refused 1 "trac member revoke alpha" trac authority invite --revoke alpha
refused 1 "no open invitation" trac authority invite --revoke nobody

say "invitations that cannot work are not created"
refused 65 "already has a member" trac authority invite alpha
refused 64 "name is not valid" trac authority invite "Atelier Beta"
refused 77 "only the authority and the hubs" trac alpha invite beta
exits 64 trac authority invite beta --commune 3155
exits 64 trac authority invite

say "a node that trac init has made uses an invitation for its name"
trac delta init workshop --authority "$VKEY" --name delta >/dev/null
says "is now a member" trac delta join "$(invite authority delta)" --yes
publishes delta 5CG8456DEF

say "expiry"
late_clock || exit 0
line=$(invite authority late) soon=$(invite authority soon)
days_later() {
	stop authority
	LATE_S=$(($1 * 86400 + $2)) start authority env "LD_PRELOAD=$LATE"
}
days_later 7 -3600
says "is now a member" trac soon join "$soon" --yes
days_later 7 0
state_is authority late expired || fail "the invitation is not listed as expired"
refused 77 "has expired" trac late join "$line" --yes
days_later 38 0
trac authority recover --clock --yes >/dev/null
is_deleted() { ! grep -rqa late "$WORK/authority/invitations"; }
wait_for 20 "the old invitation is deleted" is_deleted
refused 77 "does not know this invitation" trac late join "$line" --yes
has_no_home late || fail "an expired invitation has created a home"
check_all
