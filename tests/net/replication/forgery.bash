# shellcheck shell=bash
# The network of the tests with forged data. Source it after lib.sh.
#
#   lyon    the hub under test; it holds the first entry of beta, and knows that beta is revoked
#   alpha   an honest workshop; lyon lacks its only entry
#   metz    a hub that holds that entry, and forges it (tests/lib/liar.c)
#   beta    a revoked workshop that has signed a second entry
#   lille   a hub that holds that second entry, and has never seen the log of alpha
#
# No node dials the hubs of the member log, so only set_peer decides who connects to whom.

need_built liar/tracd
LIAR=$(cd "$BUILD/liar" && pwd)
NODES=(lyon alpha metz beta lille)

# set_peer NAME [KEY@ADDRESS]: the node connects only to that peer, or to none
set_peer() {
	sed -i '/^peers/d' "$WORK/$1/tracd.conf"
	[ -z "${2:-}" ] || printf 'peers = {"%s"}\n' "$2" >>"$WORK/$1/tracd.conf"
}

# make_network COMMAND...: leaves all nodes stopped, and sets $LYON to the address of lyon. The
# command runs just before the revocation.
make_network() {
	local name lille
	make_authority
	next_port
	make_node hub lille --listen "127.0.0.1:$PORT"
	lille=127.0.0.1:$PORT
	next_port
	make_node hub lyon --listen "127.0.0.1:$PORT" --http 127.0.0.1:0
	LYON=127.0.0.1:$PORT
	next_port
	make_node hub metz --listen "127.0.0.1:$PORT"
	for name in alpha beta; do make_node workshop "$name" --commune 31555; done
	for name in "${NODES[@]}"; do echo 'hubs_to_dial = 0' >>"$WORK/$name/tracd.conf"; done
	# At a hub that cosigns, trac sync waits many seconds for other hubs.
	rm "$WORK"/{lyon,metz}/keys/cosign.key
	for name in lille lyon beta; do start "$name"; done
	lille=$(field lille link_key)@$lille LYON=$(field lyon link_key)@$LYON
	receive beta 5CG8VALID1
	wait_for 20 "lyon has the first entry of beta" field_is lyon entries 1
	for name in lille beta; do stop "$name"; done
	"$@"
	trac authority member revoke beta --reason misbehaved >/dev/null
	joined lyon
	stop lyon

	for name in metz alpha; do start "$name"; done
	receive alpha 5CG8TRUE01
	wait_for 20 "metz has the entry of alpha" shows metz 5CG8TRUE01
	for name in authority metz alpha; do stop "$name"; done

	set_peer beta "$lille"
	for name in lille beta; do start "$name"; done
	receive beta 5CG8VOID01
	wait_for 20 "lille has the second entry of beta" shows lille 5CG8VOID01
	for name in lille beta; do stop "$name"; done

	for name in "${NODES[@]}"; do set_peer "$name"; done
	mkdir "$WORK/saved"
	cp -a "$WORK"/lyon{,.fence} "$WORK/saved"
}

# start_lyon: starts lyon in the state in which make_network left it
start_lyon() {
	rm -r "$WORK"/lyon{,.fence}
	cp -a "$WORK"/saved/lyon{,.fence} "$WORK"
	start lyon
}
start_liar() { LIE=$1 AUTHOR=alpha COSIGNER=lille BIN=$LIAR start metz; }

# has_sent LIE head|frame: true if metz has sent that forged message
has_sent() { grep -qF "forgery \"$1\": sent the $2" "$WORK/metz/tracd.log"; }
has_rejected() {
	prints '^tracd_rejected_total [1-9]' curl -s "http://127.0.0.1:$(field lyon http_port)/metrics"
}

# assert_log NAME SIGNED HELD: the sizes of the checkpoint and of the log of that member at lyon
assert_log() {
	assert_json ".members[] | select(.name == \"$1\") | [.head, .held] == [$2, $3]" \
		trac lyon members --json
}
assert_collected() {
	assert_json ".figures[0].value == \"$1\"" trac lyon indicators I01 --json
}

# assert_nothing_stored LIE ENTRIES: lyon has no trace of the forgery, and that many entries in all
assert_nothing_stored() {
	local serial signed=0
	[ "$1" != entry ] || signed=1 # this checkpoint is the true one
	assert_log alpha "$signed" 0
	assert_json ".entries == $2 and .missing == $signed" trac lyon status --json
	for serial in 5CG8FAKE01 5CG8TRUE01; do refused 1 "no event" trac lyon show "$serial"; done
	assert_collected 1
}

# assert_true_entry: lyon has the entry that alpha signed, and no cosignature of lille for it
assert_true_entry() {
	assert_log alpha 1 1
	assert_json ".devices[0].events[0].proof == \"proved\" and .forks == [] and
		(.vouched[] | select(.log == \"$NETWORK/alpha\") | all(.by[]; .hub != \"lille\"))" \
		trac lyon show 5CG8TRUE01 --json
	refused 1 "no event" trac lyon show 5CG8FAKE01
	assert_collected 2
}

# assert_void_entry: lyon shows the second entry of beta as void, and does not count it
assert_void_entry() {
	json_matches '.devices[].events[].proof == "revoked"' trac lyon show 5CG8VOID01 --json ||
		fail "the entry of a revoked member is not shown as void"
	assert_collected 1
}
