#!/usr/bin/env bash
# A damaged entry stops a hub's recount. The hub then says that it is recounting, and gives no
# number of alarms. It still removes a redacted name from its logs and from its file.
# area: privacy
# cost: light
. "$(dirname "$0")/../begin.bash"

LAPTOP=(maker=HP donor_type=company device_type=laptop)
file=$WORK/lille/store/data.mdb
metrics() { curl -sf "http://127.0.0.1:$(field lille http_port)/metrics"; }
hides_name() { shows lille 5CG8ERASE1 && ! prints Exemplaire trac lille show 5CG8ERASE1 --json; }
file_lacks_name() { ! grep -qai Exemplaire "$file"; }

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT" --http 127.0.0.1:0
start lille
make_node workshop alpha --commune 59350
start alpha
trac alpha record -q --no-names received 5CG8ERASE1 "${LAPTOP[@]}" label=Exemplaire-1
trac alpha record -q received ALPHA00030 "${LAPTOP[@]}"
wait_for 30 "the hub has the events" knows_all lille alpha
exits 0 trac lille indicators
assert_json '.recounting == false and .alarms == 0' trac lille status --json
prints '^tracd_recounting 0$' metrics || fail "the hub claims to be recounting"

say "a recount stops at a damaged entry"
stop lille
trac lille store check --rebuild >/dev/null
grep -abo 'ALPHA00030..HP' "$file" | cut -d: -f1 >"$WORK/offsets"
while read -r offset; do
	printf I | dd of="$file" bs=1 seek=$((offset + 12)) conv=notrunc status=none
done <"$WORK/offsets"
start lille
wait_for 30 "the hub reports the damage" prints damaged trac lille status
prints 'It is recounting' trac lille status || fail "trac status hides the recount"
assert_json '.recounting and [.alarms, .own_alarms, .limbo] == [null, null, null]' \
	trac lille status --json
prints '^tracd_recounting 1$' metrics || fail "the metrics hide the recount"
! prints '^tracd_\(own_\)*alarms ' metrics || fail "the metrics give a partial count"

say "a name is redacted meanwhile"
! file_lacks_name || fail "the hub never had the name"
exits 0 trac alpha erase --name Exemplaire --yes
wait_for 30 "the hub hides the name" hides_name
wait_for 60 "the name has left the hub's file" file_lacks_name
