#!/usr/bin/env bash
# Bundles of a network with a history: keys changed by rotation and by guardians,
# a revoked member, a forked log continued in a new epoch. Each bundle is verified
# in an empty home with only the first key of the authority. Bundles that hide or
# omit entries, or belong to another network, are refused.
# area: verify
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived not_counted

record() { # NODE SERIAL
	trac "$1" record --quiet --kind stocked serial="$2" maker=HP place=shop \
		date=2025-03-05T10:00:00Z commune=59350
}
mkdir "$WORK/empty"
detail=(--detail)
verify() { # [OPTION...] BUNDLE
	(cd "$WORK/empty" && env -i LD_PRELOAD="${LD_PRELOAD:-}" \
	LC_ALL=C.UTF-8 HOME="$WORK/empty" "$BIN/trac" verify "$@" \
		"${detail[@]}" --authority "$VKEY") >"$WORK/said" 2>&1
}
# is CODE [OPTION...] BUNDLE: trac verify must exit with that code
is() {
	local code=$1 status=0
	shift
	verify "$@" || status=$?
	[ "$status" = "$code" ] || fail "verify $*: exit $status, not $code: $(cat "$WORK/said")"
}
said() { grep -- "$1" "$WORK/said" >/dev/null || fail "not said: $1; but: $(cat "$WORK/said")"; }
unsaid() { ! grep -- "$1" "$WORK/said" >/dev/null || fail "said: $1: $(cat "$WORK/said")"; }
bundle() { trac "$1" show 5CG7XK2 --proof "$WORK/$2" >/dev/null; }
history_has() { # NODE WORD
	trac "$1" show 5CG7XK2 --json | tr -d ' \n' | grep -- "$2" >/dev/null
}

make_authority
make_node workshop alpha --commune 59350
make_node workshop beta --commune 59350
start alpha
start beta
record alpha 5CG7XK2
wait_for 60 "it is published" history_has authority '"proved":1'
bundle authority first

say "who signed, by which statement, and what nobody can prove"
is 0 "$WORK/first"
said '^proved: the complete member log of fne.example, at size 3, is signed by the authority.s key'
said '^proved: the log of alpha (entries: 1) .*Statement 1 of the member log registers .*: 1$'
said 'no hub in this network cosigns'
said '^  alpha: there is no hub that can cosign this log; NOT ENOUGH cosignatures: 1 required$'
said 'that the events are true. A signature'
said 'that the events. authors are still members'
said 'result of the search for "5CG7XK2" made on 20'
(cd "$WORK/empty" && env -i LD_PRELOAD="${LD_PRELOAD:-}" \
	LC_ALL=C.UTF-8 LANGUAGE=fr HOME="$WORK/empty" "$BIN/trac" verify \
	--detail "$WORK/first" --authority "$VKEY") |
	grep "^prouvé.: le journal de alpha (entrées.: 1)" >/dev/null || fail "not in French"

say "the short answer is for those who know nothing of logs"
# short CODE BUNDLE: verified without --detail, in at most 20 lines of 100 columns
short() {
	detail=()
	is "$@"
	detail=(--detail)
	[ "$(wc -l <"$WORK/said")" -le 20 ] || fail "more than 20 lines: $(cat "$WORK/said")"
}
short 0 "$WORK/first"
said '^This file is genuine'
said '^Device:  *serial 5CG7XK2 (HP)'
said '^Not proved:  *this file does not prove that the events are true'

say "left out, and replayed"
record beta 5CG7XK2
wait_for 60 "the second is published" history_has authority '"proved":2'
bundle authority second
is 0 --known "$WORK/first" "$WORK/second"
said 'no log in this file is older'
is 2 --known "$WORK/second" "$WORK/first"
said 'MISSING ENTRIES: .*: 1; the first is beta/0'
said 'it lacks 1 entries'
wait_for 60 "alpha has the second" history_has alpha '"proved":2'
record alpha OTHER0001
trac alpha member rotate -o "$WORK/rotation" >/dev/null
record alpha 5CG7XK2
bundle alpha pending
is 2 "$WORK/pending"
said 'NOT proved: entries attributed to alpha, but not signed by that member: 1'
said '1 of 3 entries are not proved'
short 2 "$WORK/pending"
said '^Do NOT rely on this file'
said '^Beware:  *events that their author has not signed yet: 1'
trac authority member rotate --yes "$WORK/rotation" >/dev/null
wait_for 60 "the new key signs" history_has authority '"proved":3'
bundle authority rotated
is 0 "$WORK/rotated"
said '(entries: 3) is signed by the key .*Statement 3 of the member log registers .*: 2$'

say "a revocation, and a bundle that hides it"
trac authority member revoke beta --reason misbehaved --from 0 >/dev/null
bundle authority revoked
is 2 "$WORK/revoked"
said 'statement 4 .*, dated 20.*).* log beta, entry 0 and all later .* contains 1 of the void'
said '1 of 3 entries are void'
short 2 "$WORK/revoked"
said '^Beware:  *events that are void because their author was revoked: 1'
is 2 --known "$WORK/revoked" "$WORK/rotated"
said 'members" only up to 4 entries, but a file that you already had covers 5'
said 'the bundle is out of date'

say "the guardians replace the authority's key: the first one still verifies"
for i in 1 2; do "$BIN/trac" guardian init "$NETWORK" "$WORK/guardian$i" >"$WORK/guardian$i.vkey"; done
trac authority guardian name 2 "$(cat "$WORK/guardian1.vkey")" "$(cat "$WORK/guardian2.vkey")" \
	>/dev/null
trac authority member succession -o "$WORK/succession" >/dev/null
for i in 1 2; do "$BIN/trac" guardian sign --yes "$WORK/succession" --key "$WORK/guardian$i" >/dev/null; done
trac authority member succeed "$WORK/succession" >/dev/null
bundle authority succeeded
is 2 "$WORK/succeeded"
said 'proved: the authority has replaced the key [0-9a-f]* that you specified'

say "a log that forked"
only_peer() { # NODE ADDRESS: and no hub that the member log names
	sed -i '/^peers/d; /^hubs_to_dial/d' "$WORK/$1/tracd.conf"
	printf 'peers = {"%s"}\nhubs_to_dial = 0\n' "$2" >>"$WORK/$1/tracd.conf"
}
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start lille
LILLE="$(field lille link_key)@127.0.0.1:$PORT"
wait_for 60 "lille holds all" history_has lille '"proved":2'
joined alpha
stop lille
stop alpha
only_peer alpha "$JOIN"
cp -a "$WORK/alpha" "$WORK/spare"
cp -a "$WORK/alpha.fence" "$WORK/spare.fence"
only_peer spare "$LILLE"
start alpha
record alpha 5CG7XK2
wait_for 60 "the authority has one history" history_has authority '"tree_size":4'
stop alpha
stop authority
start lille
start spare
record spare 5CG7XK2
record spare 5CG7XK2
wait_for 60 "lille has the other" history_has lille '"tree_size":5'
stop spare
start authority
forked() { trac "$1" evidence --json | grep '"common": 3' >/dev/null; }
wait_for 60 "the authority has the evidence" forked authority
wait_for 60 "lille has the evidence" forked lille
bundle lille forked
is 2 "$WORK/forked"
said 'IN DOUBT: the log of alpha .*: 2$'
said 'proved: the log of alpha has a second, conflicting version, with 4 entries'
said '3 of 6 entries are in only one of the two conflicting histories'
short 2 "$WORK/forked"
said 'events from a log with two conflicting histories: 3$'

say "and goes on in another epoch: what both histories have is proved by either"
start alpha
wait_for 60 "alpha is told" forked alpha
answered() { trac alpha recover --json | grep '"answers": [1-9]' >/dev/null; }
wait_for 60 "it has an answer" answered
trac alpha recover --new-epoch --reason fork --yes -o "$WORK/epoch" >/dev/null
trac authority member epoch "$WORK/epoch" >/dev/null
# both nodes have the entries of both histories
closed() { history_has "$1" '"orphans":2'; }
wait_for 60 "lille has closed it" closed lille
wait_for 60 "the authority holds both" closed authority
bundle lille lille.bundle
bundle authority authority.bundle
for name in lille authority; do
	is 2 "$WORK/$name.bundle" # for the void entry of beta
	# entries of the history that the member log did not choose are discarded,
	# common ones are not
	said 'discarded entries: the log of alpha .* in it: 2'
	said 'alpha/0  *proved'
	said 'alpha/2  *proved'
done

say "what both histories have is beyond doubt, also for the page /verify"
trac authority show OTHER0001 --proof "$WORK/common" >/dev/null
is 0 "$WORK/common"
said 'FORKED: each of these logs exists in two'
if command -v chromium >/dev/null; then
	/usr/bin/python3 tests/net/browse.py "$BUILD/verify.html" "$VKEY" \
		"$WORK/common" "$WORK/forked" \
		"$WORK/authority.bundle" >"$WORK/said"
	[ "$(cut -d' ' -f2 "$WORK/said" | paste -sd' ')" = 'yes partly partly' ] ||
		fail "the page: $(cat "$WORK/said")"
	said 'events of a log with two histories: 3'
else
	say "missing: chromium, so the page /verify is not tested"
fi
for node in lille alpha authority; do stop "$node"; done
check_all
