#!/usr/bin/env bash
# Nodes of 2.0.0 and of this version form a network, with either version at the centre: they
# connect, admit members, exchange all logs, cosign, find each other's devices and revoke.
# area: replication
# cost: waiting sanitized
. "$(dirname "$0")/../begin.bash"

need_released
declare -A version=()   # the programs of each node

# by NAME COMMAND...: runs a command with the programs of that node
by() { local BIN=${version[$1]}; "${@:2}"; }
# record NAME SERIAL: records the first event of a device, with a word that is new if it can
record() {
	local type=company
	[ "${version[$1]}" != "$TODAY" ] || type=association
	by "$1" trac "$1" record --quiet received serial="$2" maker=Dell origin=external \
		donor_type="$type" device_type=laptop date=2025-03-03T10:00:00+01:00 \
		commune=59350 "${@:3}"
}
is_vouched() {
	by "$1" trac "$1" show "$2" --json | tr -d " \n" |
		grep "\"log\":\"[^\"]*/$3\",[^}]*\"hubs\":1," >/dev/null
}
revoked() { by "$1" trac "$1" members --json | grep '"revoked": true' >/dev/null; }

# join NAME PROGRAMS: a workshop of that version joins the authority
join() {
	version[$1]=$2
	by "$1" trac "$1" init workshop --authority "$VKEY" --name "$1" --peer "$JOIN" \
		--commune 59350 >/dev/null
	by "$1" trac "$1" member request -o "$WORK/request" >/dev/null
	by authority trac authority member admit "$WORK/request" >/dev/null
	# what it signs has a line more, which older versions must take
	[ "$2" != "$TODAY" ] || echo 'contact = "sav@example.org"' >>"$WORK/$1/tracd.conf"
	by "$1" start "$1"
}

# exchange NAME: what two versions tell each other: devices, bundles, proofs, a revocation
exchange() {
	local node donor=W31300000${#rims[@]}
	record "$1" "5CG7X${1^^}"
	for node in authority lille same "$1"; do
		by "$node" wait_for 20 "$node shows the device of $1" shows "$node" "5CG7X${1^^}" received
		by "$node" wait_for 20 "$node shows that the hub vouches" is_vouched "$node" "5CG7X${1^^}" "$1"
		by "$node" wait_for 20 "$node shows the device of same" shows "$node" 5CG7XSAME received
	done
	say "a bundle and a donor's proof by $1 verify with the other version"
	by "$1" trac "$1" show 5CG7XSAME --proof "$WORK/$1.bundle" >/dev/null
	"${version[authority]}/trac" verify "$WORK/$1.bundle" --authority "$VKEY" >/dev/null ||
		fail "the bundle does not verify"
	# In this bundle, the event is also from the version of $1.
	by "$1" trac "$1" show "5CG7X${1^^}" --proof "$WORK/$1.own.bundle" >/dev/null
	assert_json '.missing == [] and .proved == 1' \
		"${version[authority]}/trac" verify "$WORK/$1.own.bundle" --authority "$VKEY" --json
	record "$1" "5CG7Y${1^^}" donor="$donor"
	by "$1" wait_for 20 "it is published" field_is "$1" published_size 2
	by "$1" trac "$1" proof --donor "$donor" --year 2025 --out "$WORK/$1.proof" >/dev/null
	"${version[authority]}/trac" verify "$WORK/$1.proof/proof-$donor-2025.pdf" --authority "$VKEY" \
		--json >"$WORK/said" || fail "the proof does not verify"
	grep -q '"devices": 1,' "$WORK/said" || fail "$(cat "$WORK/said")"
	by "$1" exits 0 trac "$1" indicators I01 --year 2025 --member same
	if grep 'does not know' "$WORK/$1/tracd.log"; then fail "a hub has refused a question"; fi
}

# The authority is away, and only the keys of the hub are left: workshops of released versions bring
# it the member log.
made_anew() {
	local node
	printf 'a long passphrase\n' >"$WORK/pass"
	trac lille backup --keys --passphrase-file "$WORK/pass" "$WORK/saved" >/dev/null
	for node in authority same lille; do stop "$node"; done
	rm -rf "$WORK/lille" "$WORK/lille.fence"
	trac lille restore --keys "$WORK/saved/keys.sealed" --passphrase-file "$WORK/pass" \
		>/dev/null
	start lille
	wait_for 60 "the hub knows the members" field_is lille admitted true
	wait_for 60 "it has the events" field_is lille entries $((1 + 2 * ${#rims[@]}))
	for node in authority same; do start "$node"; done
}

# network CENTRE RIM...: authority, hub and workshop of one version, and a workshop of each other
network() {
	local centre=$1 rim node
	WORK=$(mktemp -d "$WORK/XXXXXX")
	BIN=$centre
	make_authority
	next_port
	make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
	start lille
	make_node workshop same --commune 59350
	start same
	version=([authority]=$centre [lille]=$centre [same]=$centre)
	record same 5CG7XSAME
	rims=()
	for rim in "${@:2}"; do
		rims+=("rim${#rims[@]}")
		join "${rims[-1]}" "$rim"
		exchange "${rims[-1]}"
	done
	for node in lille "${rims[@]}"; do
		by "$node" wait_for 20 "$node holds all logs" field_is "$node" entries $((1 + 2 * ${#rims[@]}))
	done
	if [ "$centre" = "$TODAY" ]; then made_anew; fi
	say "a revocation reaches all"
	wait_for 20 "same is retired" trac authority member revoke same --reason retired
	for node in lille "${rims[@]}"; do by "$node" wait_for 20 "$node knows it" revoked "$node"; done
	for node in authority lille same "${rims[@]}"; do stop "$node"; done
	BIN=$TODAY
}

top=$WORK
say "authority and hub of 2.0.0, a workshop of today"
network "$RELEASED" "$TODAY"
WORK=$top
say "authority and hub of today, a workshop of 2.0.0"
network "$TODAY" "$RELEASED"

say "a home of a released version opens with today's programs, whole"
for node in "${rims[@]}"; do
	version[$node]=$TODAY
	start "$node"
	field_is "$node" entries $((1 + 2 * ${#rims[@]})) || fail "the store of a released node has lost entries"
	shows "$node" 5CG7XSAME received || fail "the device of another is not shown"
	stop "$node"
done
check_all
WORK=$top
