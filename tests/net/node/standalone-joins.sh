#!/usr/bin/env bash
# A standalone workshop joins a network under another name, with its history and private data.
# area: node
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/node/alone.bash
confirming not_arrived

bench() {
	PYTHONPATH+=:tests/net/privatedb \
		tests/net/node/bench.py "$1" "$BIN" "$WORK/lac" || fail "the bench, $1 joining"
}

make_authority
start_hubs lille
make_standalone lac mon-atelier
echo 'public_url = "https://fne.example"' >>"$WORK/lac/tracd.conf"
refurbish lac 5CG8123ABC
receive lac 5CG8123ABD
trac lac label -q 5CG8123ABD -o "$WORK/labels.pdf"
label=$(trac lac show 5CG8123ABD --json |
	jq -r '.devices[0].identifiers[] | select(.kind == "label").value')
trac lac note -q 5CG8123ABD 'left hinge is loose' >/dev/null
echo 'a report' >"$WORK/report.txt"
file=$(sha256sum "$WORK/report.txt" | cut -c1-64)
trac lac attach -q "$WORK/report.txt" >/dev/null
trac lac record -q graded serial=5CG8123ABD maker=HP grade=a "attachment=$file" \
	id=00000000000000000000000000000001
trac lac record -q corrected target=00000000000000000000000000000001 reason=did_not_occur
import_list lac 5CG8123ABE
bench before
certify lac alone
trac lac backup -q "$WORK/backups" --keep 1
trac lac backup -q "$WORK/usb"
events_of lac >"$WORK/before"
size=$(field lac own_size)
cp "$WORK/lac/authority.vkey" "$WORK/alone.vkey"
join=(init workshop --authority "$VKEY" --peer "$JOIN" --name lac)

# nothing changes without a confirmation
refused 64 'add --yes' trac lac "${join[@]}"
grep -q "$size events, dated from" "$WORK/out" || fail "no preview: $(cat "$WORK/out")"
field_is lac network mon-atelier.standalone || fail "the node has switched"

# without admission, the workshop can go back and certify again
says 'will be shared with the network' trac lac "${join[@]}" --yes
assert_json ".network == \"$NETWORK\" and .own_size == $size" trac lac status --json
refused 2 'trac init standalone' trac lac show 5CG8123ABC
trac lac init standalone >/dev/null
certify lac again
exits 0 trac donor verify "$WORK/again.pdf" --authority "$WORK/alone.vkey"

trac lac "${join[@]}" --yes >/dev/null
admit lac
wait_for 30 "the hub has the history" shows lille 5CG8123ABE
wait_for 30 "the hub counts each device once" indicator_is lille I01 4
events_of lille | diff "$WORK/before" - || fail "the events have changed"
if grep -qaE 'Odile|Morvan|hinge|mon-atelier' "$WORK/lille/store/data.mdb"; then fail "private data has left"; fi
assert_json '.devices[0].events[-1].body | has("public") or has("department") | not' \
	trac lille show 5CG8123ABC --json
says 'Odile Petit' trac lac household 5CG8123ABC
says 'left hinge' trac lac note 5CG8123ABD
trac lac attach -q --get "$file" "$WORK/again.txt"
cmp "$WORK/report.txt" "$WORK/again.txt"
import_list lac 5CG8123ABE
field_is lac own_size "$size" || fail "a list was recorded again"
bench after

# the label names the same device, with either name as its scope or none
for scope in scope=lac scope=mon-atelier lot=7; do
	trac lac record -q stocked "label=$label" place=shop "$scope"
done
assert_json '(.devices | length) == 1 and .devices[0].identifiers[0].value == "5CG8123ABD"' \
	trac lac show "$label" --json

exits 0 trac donor verify "$WORK/alone.pdf" --authority "$WORK/alone.vkey"
exits 0 trac lac verify "$WORK/alone.pdf"
certify lac member
exits 0 trac donor verify "$WORK/member.pdf" --authority "$VKEY"

# the backups from before are this node's, and are replaced
trac lac backup -q "$WORK/backups" --keep 1
[ "$(find "$WORK/backups" -name backup.sealed | wc -l)" = 1 ] || fail "the standalone backup stays"
trac lac backup -q "$WORK/usb"

refused 77 'never overwritten' trac lac init standalone --name lac --commune 31555

# a month later, the workshop can send the household that it served alone
if late_clock; then
	for node in authority lille lac; do stop $node; done
	for node in authority lille lac; do
		LATE_S=$((32 * 86400)) start $node env "LD_PRELOAD=$LATE"
	done
	exits 0 trac lac indicators send --yes
	wait_for 30 "the hub counts the household" indicator_is lille I03 1
fi
check_all
