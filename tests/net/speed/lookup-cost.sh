#!/usr/bin/env bash
# With 397 members, the answer to a lookup has at most 12 KB, because trac keeps a copy of the
# member log. A lookup opens the private database once in trac, and does not query it in tracd.
# area: speed
# cost: light
. "$(dirname "$0")/../begin.bash"
need_built bench/many
installed strace || { say "missing: strace"; exit 0; }
MEMBERS=397 BYTES_MAX=12000
workshop() { tests/net/privatedb/workshop.py "$@"; }
serial=5CG8123ABC
copy=$WORK/alpha/bench/members.cache

# measure NODE: looks the device up, and sets $bytes to what trac has received from tracd
measure() {
	ASAN_OPTIONS+=:detect_leaks=0 says "$serial" strace -fy -s0 -o "$WORK/trace" \
		-e trace=read,recvfrom,openat "$BIN/trac" --home "$WORK/$1" show "$serial"
	bytes=$(awk '/<socket:/ && $NF > 0 { sum += $NF } END { print sum }' "$WORK/trace")
}
is_whole() { measure "$1"; ((bytes > 3 * BYTES_MAX)) || fail "$1 received only $bytes bytes"; }
is_short() { measure "$1"; ((bytes <= BYTES_MAX)) || fail "$1 received $bytes bytes"; }
is_proved() { json_matches '.devices[].events[].proof == "proved"' trac "$1" show "$serial" --json; }

make_authority
start_hubs lille
make_node workshop alpha --commune 31555
mkdir "$WORK/crowd"
for ((n = $(field authority members_size); n < MEMBERS; n++)); do
	echo "--home $WORK/crowd/$n init workshop --authority $VKEY --name atelier-$n --peer $JOIN"
	echo "--home $WORK/crowd/$n member request -o $WORK/crowd/$n.request"
done | "$BUILD/bench/many" >/dev/null
trac authority member admit "$WORK"/crowd/*.request >/dev/null
start alpha
joined lille
# The device has eight events, far apart in a log of 2,000.
receive alpha $serial
for n in {1..7}; do
	workshop events $((n * 150)) $((n * 150 + 150)) | trac alpha record -q - &>/dev/null
	exits 0 trac alpha record stocked serial=$serial maker=HP place=shop date="2025-04-0$n"
done
wait_for 60 "the hub has the events" knows_all lille alpha

say "a hub, and a workshop that asks the hub, send the member log only once"
for node in lille alpha; do
	wait_for 30 "$node proves the events" is_proved $node
	rm "$WORK/$node/bench/members.cache"
	is_whole $node
	whole=$bytes
	is_short $node
	say "$node: $bytes bytes instead of $whole"
done
[ "$(grep -c 'openat.*/private.db>$' "$WORK/trace")" = 1 ] || fail "$(grep private "$WORK/trace")"

say "a saved proof is complete"
exits 0 trac alpha show "$serial" --proof "$WORK/proof"
exits 0 "$BIN/trac" verify "$WORK/proof" --authority "$VKEY"

say "a damaged copy and an old copy are replaced"
zero_bytes "$copy" 20000 100
is_whole alpha
is_short alpha
make_node workshop beta
joined alpha
is_whole alpha
is_short alpha

say "the copy is not a personal file, and no backup has it"
check_places alpha
exits 0 trac alpha backup "$WORK/saved"
exits 0 trac restored restore --from "$WORK/saved" --keys "$WORK/alpha/keys"
[[ -e $WORK/alpha/bench/members.cache && ! -e $WORK/restored/bench/members.cache ]] ||
	fail "it was saved"
rm -r "$WORK/restored"

say "a text that gets a code is found at once"
exits 1 trac alpha show MAMADOU-4471
receive alpha MAMADOU-4471
says MAMADOU-4471 trac alpha show MAMADOU-4471

say "tracd takes no lock on the private database for a lookup"
strace -p "$(pid_of lille)" -o "$WORK/locks" -P "$WORK/lille/bench/private.db-shm" -e trace=fcntl \
	2>"$WORK/strace" &
PIDS+=($!)
wait_for 10 "strace has started" test -s "$WORK/strace"
grep -q attached "$WORK/strace" || { say "not possible: this user may not trace tracd"; exit 0; }
for _ in {1..100}; do echo "--home $WORK/lille show $serial"; done | "$BUILD/bench/many" >/dev/null
kill "${PIDS[-1]}"
wait "${PIDS[-1]}" || true
# A query takes a lock and releases it, and tracd makes some queries every ten seconds.
(($(wc -l <"$WORK/locks") < 150)) || fail "$(wc -l <"$WORK/locks") calls for 100 lookups"
