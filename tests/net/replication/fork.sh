#!/usr/bin/env bash
# A workshop and a full copy of it publish two histories to two hubs that cannot
# reach each other. When they can, every node gets the evidence, freezes that log
# and marks the contested entries; anyone can verify the evidence. Other logs
# continue. Forged, truncated, re-ordered and outdated bundles are refused.
# area: replication
# cost: waiting sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/ledger/journal.bash
confirming not_arrived

record() {
	trac "$1" record --quiet --kind received serial="$2" maker=HP origin=external \
		donor_type=company \
		date=2025-03-05T10:00:00Z commune=59350
}
hub() {
	next_port
	make_node hub "$1" --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT" --http 127.0.0.1:0
	start "$1"
	printf '%s@127.0.0.1:%s\n' "$(field "$1" link_key)" "$PORT" >"$WORK/$1.join"
}
only_peer() { # NAME HUB: of its settings
	sed -i '/^peers/d; /^hubs_to_dial/d' "$WORK/$1/tracd.conf"
	# and do not dial hubs from the member log
	printf 'peers = {"%s"}\nhubs_to_dial = 0\n' "$(cat "$WORK/$2.join")" \
		>>"$WORK/$1/tracd.conf"
}
# forked NAME SMALL LARGE COMMON: the node has evidence with these sizes
forked() {
	trac "$1" evidence --json | tr -d ' \n' |
		grep "\"small\":$2,\"large\":$3,\"common\":$4," >/dev/null
}
# both NAME SIZE: the node has the other branch of that log, too, with that many entries
both() {
	trac "$1" evidence --json | tr -d ' \n' |
		grep "\"branch\":$2,\"branch_held\":$2," >/dev/null
}
# the figures without the list of logs, which may differ between nodes
figures() { trac "$1" indicators --json | sed -n '/"figures"/,/^  \]/p'; }
# counts NODE N: that many devices were collected
counts() { figures "$1" | tr -d ' \n' | grep "\"id\":\"I01\"[^}]*\"value\":\"$2\"" >/dev/null; }
# alike N NODE...: all nodes must count that many devices, with equal figures
alike() {
	local devices=$1 node
	shift
	for node in "$@"; do
		wait_for 20 "$node counts $devices devices" counts "$node" "$devices"
		figures "$node" >"$WORK/figures.$node"
		diff "$WORK/figures.$1" "$WORK/figures.$node" >&2 ||
			fail "$1 and $node count differently"
	done
}
json_has() { trac "$1" show "$2" --json | tr -d ' \n' | grep "$3" >/dev/null; }
verify_fails() { # WHY FILE [OPTION...]: trac verify says no, with that reason
	local why=$1
	shift
	if "$BIN/trac" verify --authority "$VKEY" "$@" >/dev/null 2>"$WORK/refusal"; then
		fail "accepted: $*"
	fi
	grep -- "$why" "$WORK/refusal" >/dev/null || fail "not for '$why': $(cat "$WORK/refusal")"
}

make_authority
hub lille
hub lyon
make_node workshop alpha --commune 59350
make_node workshop beta --commune 59350
trac beta scope all >/dev/null
only_peer alpha lille
only_peer beta lille
start alpha
start beta
record alpha SERIAL0001
record alpha SERIAL0002
record beta SERIAL0009
wait_for 20 "all hold all" field_is lyon entries 3
wait_for 20 "all hold all" field_is authority entries 3
trac lyon show SERIAL0001 --proof "$WORK/before.bundle" >/dev/null
stop lyon
stop authority

say "lille gets one history, lyon the other"
stop alpha
cp -a "$WORK/alpha" "$WORK/spare"
cp -a "$WORK/alpha.fence" "$WORK/spare.fence"
start alpha
record alpha SERIAL0003
wait_for 20 "lille holds it" field_is lille entries 4
stop alpha
stop lille
cp -a "$WORK/alpha" "$WORK/early"
cp -a "$WORK/alpha.fence" "$WORK/early.fence"
start early
trac early member rotate -o "$WORK/rotation" >/dev/null 2>&1
stop early
start lyon
only_peer spare lyon
start spare
record spare SERIAL0004
record spare SERIAL0005
wait_for 20 "lyon holds it" field_is lyon entries 5
trac lyon show SERIAL0001 --proof "$WORK/lyon.bundle" >/dev/null
stop spare
# both common ones, two of alpha, one of beta
wait_for 20 "lyon counts five devices" counts lyon 5

say "the hubs meet"
start lille
start authority
for node in lille lyon authority beta; do
	wait_for 60 "$node has the evidence" forked "$node" 3 4 2
	trac "$node" status | grep 'fne.example/alpha has forked' >/dev/null ||
		fail "$node does not say so"
done
for node in lille lyon authority beta; do
	held=$(trac "$node" evidence --json | tr -d ' \n' | sed -n 's/.*"held":\([0-9]*\).*/\1/p')
	wait_for 20 "$node has both branches" both "$node" $((7 - held))
	for serial in SERIAL0003 SERIAL0004 SERIAL0005; do
		json_has "$node" $serial '"contested":true' || fail "$node cannot show $serial"
	done
done
if trac authority member rotate --yes "$WORK/rotation" >/dev/null 2>"$WORK/refusal"; then
	fail "new keys leave a head of the evidence without a key"
fi
grep 'start a new log' "$WORK/refusal" >/dev/null || fail "rotate says: $(cat "$WORK/refusal")"
logs=http://127.0.0.1:$(field lyon http_port)/logs
for log in alpha alpha/branch; do
	curl -s "$logs/$log/checkpoint" | sed -n 2p
	curl -s "$logs/$log/tile/entries/000.p/3" | wc -c
done >"$WORK/served"
[ "$(sed -n '1p;3p' "$WORK/served" | tr '\n' ' ')" = '4 3 ' ] ||
	fail "over HTTP the histories are $(cat "$WORK/served")"
[ "$(sed -n 4p "$WORK/served")" -gt 100 ] || fail "the entries of the other are not served"
json_has lyon SERIAL0003 '"reference":"alpha/branch/2"' || fail "lyon hides which branch it is"
json_has lyon SERIAL0003 '"contested":true,"branch":true,"counted":false,"notes":\["invalid"\]' ||
	fail "lyon counts the other branch"
json_has lyon SERIAL0004 '"counted":false,"notes":\["invalid"\]' ||
	fail "lyon counts what it had first"
json_has lyon SERIAL0004 '"branch":false' || fail "lyon takes its own for the other branch"
json_has lyon SERIAL0001 '"branch":true' && fail "lyon shows twice what both share"
trac lyon show --detail SERIAL0003 | grep 'IN DOUBT: this event is only in the' >/dev/null || fail "show hides it"
say "every node counts what both share, and nothing else of it"
alike 3 lille lyon authority beta
json_has lille SERIAL0003 '"contested":true' || fail "the branch of lille is not in doubt"
json_has lyon SERIAL0004 '"contested":true' || fail "the branch of lyon is not in doubt"
json_has lille SERIAL0001 '"contested":false' || fail "what both share is in doubt"
json_has beta SERIAL0009 '"contested":false' || fail "beta is in doubt"
trac lille show --detail SERIAL0003 | grep 'IN DOUBT: this event comes' >/dev/null || fail "show hides it"

say "and after a restart"
stop lyon
start lyon
both lyon 3 || fail "lyon forgot the other branch"
json_has lyon SERIAL0003 '"branch":true' || fail "lyon forgot what is in it"
alike 3 lille lyon

say "the other logs go on, that one does not"
record beta SERIAL0010
wait_for 20 "beta goes on" json_has lyon SERIAL0010 '"proved":1'
make_node workshop gamma --commune 59350
trac gamma scope all >/dev/null
only_peer gamma lyon
start gamma
wait_for 20 "who comes late has it too" forked gamma 3 4 2
wait_for 20 "and the branch of lyon, or that of lille" json_has gamma SERIAL0001 '"proved":1'
wait_for 20 "and the other one, which only others had" json_has gamma SERIAL0003 '"contested":true'
wait_for 20 "and the other one, which only others had" json_has gamma SERIAL0004 '"contested":true'

say "the author learns it, and signs nothing more"
start alpha
wait_for 20 "alpha is told" forked alpha 3 4 2
record alpha SERIAL0006
trac alpha status | grep 'The log cannot continue' >/dev/null ||
	fail "alpha is not told what to do"
field_is alpha quarantine true || fail "alpha goes on"
trac alpha show SERIAL0006 --json | grep '"pending"' >/dev/null || fail "an event is lost"

say "evidence is a file for anyone"
assert_json '.file | endswith("/evidence")' trac beta evidence alpha -o "$WORK/evidence" --json
"$BIN/trac" verify --authority "$VKEY" --bundle "$WORK/before.bundle" "$WORK/evidence" >"$WORK/said"
grep 'the log is FORKED' "$WORK/said" >/dev/null || fail "$(cat "$WORK/said")"
grep 'first 2 entries are the same' "$WORK/said" >/dev/null || fail "$(cat "$WORK/said")"
key=$(trac lille log proof alpha/0 -o "$WORK/first" --json | sed -n 's/.*"vkey": "\([^"]*\)".*/\1/p')
"$BIN/trac" verify --vkey "$key" "$WORK/evidence" >/dev/null || fail "not with the key of alpha: $key"
verify_fails 'you specified no key of that log' --vkey "$VKEY" "$WORK/evidence"
verify_fails 'key with --vkey' "$WORK/evidence"
# a log that changed its key: a signature by either key is valid, one by another key is not
unhex() { while read -rn2 byte; do printf '%b' "\\x$byte"; done < <(printf %s "$1"); }
hex() { od -An -v -tx1 | tr -d ' \n'; }
new_key() { # NAME: key, and vkey of the log example.org/log
	local public id
	openssl genpkey -algorithm ed25519 -outform DER -out "$WORK/$1.der" 2>/dev/null
	public=$(openssl pkey -inform DER -in "$WORK/$1.der" -pubout -outform DER |
		tail -c 32 | hex)
	id=$({ printf 'example.org/log\n\1'; unhex "$public"; } | sha256sum | cut -c1-8)
	printf %s "$id" >"$WORK/$1.id"
	printf 'example.org/log+%s+%s\n' "$id" "$(unhex "01$public" | base64 -w0)" >"$WORK/$1.vkey"
}
head_by() { # NAME BYTE: a note of size 1 whose root is made of that byte
	local signature
	printf 'example.org/log\n1\n%s\n' "$(printf "%.0s$2" {1..32} | base64 -w0)" >"$WORK/text"
	signature=$(openssl pkeyutl -sign -rawin -keyform DER -inkey "$WORK/$1.der" \
		-in "$WORK/text" | hex)
	cat "$WORK/text"
	printf '\n— example.org/log %s\n' "$(unhex "$(cat "$WORK/$1.id")$signature" | base64 -w0)"
}
new_key old
new_key new
head_by old x >"$WORK/note1"
head_by new y >"$WORK/note2"
{
	printf 'tracd fork evidence v1\n\n'
	for note in "$WORK/note1" "$WORK/note2"; do
		printf 'note %s\n' "$(stat -c %s "$note")"
		cat "$note"
	done
} >"$WORK/two-keys"
"$BIN/trac" verify --vkey "$WORK/new.vkey" --vkey "$WORK/old.vkey" "$WORK/two-keys" >"$WORK/said"
grep "both .* Key $(cat "$WORK/old.id") signed .* and key $(cat "$WORK/new.id") signed" \
	"$WORK/said" >/dev/null || fail "$(cat "$WORK/said")"
verify_fails \
	'the second checkpoint in the evidence file: the key that you specified .* did not sign' \
	--vkey "$WORK/old.vkey" "$WORK/two-keys"
sed 's/^common 2 /common 1 /' "$WORK/evidence" >"$WORK/forged"
verify_fails 'does not prove that those entries' --bundle "$WORK/before.bundle" "$WORK/forged"

say "a bundle from there is in doubt, and hides nothing"
trac lille show SERIAL0003 --proof "$WORK/fork.bundle" >/dev/null
verify_fails 'of a forked log' "$WORK/fork.bundle"
trac lyon show SERIAL0003 --proof "$WORK/branch.bundle" >/dev/null
verify_fails 'of a forked log' "$WORK/branch.bundle"
"$BIN/trac" verify --detail --authority "$VKEY" "$WORK/branch.bundle" >"$WORK/said" 2>/dev/null || true
grep 'proved: the log of alpha has a second, conflicting version, with 3 entries' \
	"$WORK/said" >/dev/null ||
	fail "not proved against the other head: $(cat "$WORK/said")"
"$BIN/trac" verify --authority "$VKEY" --known "$WORK/before.bundle" "$WORK/lyon.bundle" >/dev/null ||
	fail "a good bundle is refused"
verify_fails 'the bundle is out of date' --known "$WORK/lyon.bundle" "$WORK/before.bundle"

say "both histories are exported, and again"
for again in 1 2; do
	trac lyon log export "$WORK/export" >/dev/null || fail "not exported, time $again"
done
for log in alpha alpha/branch; do
	"$BIN/trac" verify --vkey "$key" "$WORK/export/fne.example/$log" >/dev/null ||
		fail "$log is not verified by the key of alpha"
done

say "forged, cut"
size=$(stat -c %s "$WORK/lyon.bundle")
cp "$WORK/lyon.bundle" "$WORK/bad"
at=$(grep -abo SERIAL0001 "$WORK/bad" | head -n 1 | cut -d : -f 1)
printf 'X' | dd of="$WORK/bad" bs=1 seek="$at" conv=notrunc status=none
verify_fails 'is not in the log that its author signed' "$WORK/bad"
head -c $((size - 20)) "$WORK/lyon.bundle" >"$WORK/bad"
verify_fails 'damaged or truncated' "$WORK/bad"
echo 'hello, world' >"$WORK/text"
verify_fails 'text: this is not a proof file' --bundle "$WORK/text" "$WORK/evidence"
say "a new epoch goes on, accuses nobody, and hides neither history"
answered() { trac alpha recover --json | grep '"answers": [1-9]' >/dev/null; }
stop alpha
start_holding alpha
wait_for 20 "a hub answers alpha" answered
assert_json '.forked and .awaited == []' trac alpha recover --json
trac alpha recover --new-epoch --reason fork --yes -o "$WORK/epoch" >/dev/null
trac alpha record -q stocked serial=5CG1000012 maker=HP place=shop commune=59350
is_pending alpha || fail "the journal is empty"
trac authority member epoch "$WORK/epoch" >/dev/null
wait_for 60 "alpha is in epoch 2" grep -q "log continues as" "$WORK/alpha/tracd.log"
crash alpha
start alpha
field_is alpha epoch 2 || fail "alpha is in epoch $SEEN"
json_matches '[.devices[].events[]] | length == 1' trac alpha show 5CG1000012 --json ||
	fail "the event of the journal is lost or doubled"
wait_for 60 "what was recorded meanwhile is proved" json_has lyon SERIAL0006 '"proof":"proved"'
for node in lille lyon authority beta gamma alpha; do
	[ "$(trac "$node" evidence --json | grep -c '"log"')" = 1 ] ||
		fail "$node accuses another log: $(trac "$node" evidence)"
	wait_for 20 "$node ends the doubt" json_has "$node" SERIAL0003 '"contested":false'
	for serial in SERIAL0004 SERIAL0005; do
		wait_for 20 "$node shows $serial" json_has "$node" $serial '"contested":true'
	done
done
json_has lyon SERIAL0006 '"contested":false' || fail "the new epoch is in doubt"

say "the history that was closed counts, once, whoever had which one first"
# both common ones, two of beta, the one in the closed history of alpha, and a later one
alike 6 lille lyon authority beta gamma alpha
for node in lille lyon authority beta gamma alpha; do
	json_has "$node" SERIAL0003 '"counted":true' || fail "$node: SERIAL0003 is not counted"
	json_has "$node" SERIAL0003 '"notes":\["invalid"\]' && fail "$node: SERIAL0003 is void"
	for serial in SERIAL0004 SERIAL0005; do
		json_has "$node" $serial '"counted":false,"notes":\["invalid"\]' ||
			fail "$node counts $serial"
	done
done
for node in lille lyon; do
	says 'not in the version of the log' trac "$node" show --detail SERIAL0004
	for serial in SERIAL0003 SERIAL0004; do
		trac "$node" show $serial --proof "$WORK/$node.$serial" >/dev/null
		exits 0 "$BIN/trac" verify --detail --authority "$VKEY" "$WORK/$node.$serial"
	done
	grep -q 'discarded entries: .* alpha' "$WORK/out" ||
		fail "the bundle of $node says otherwise: $(cat "$WORK/out")"
done

say "evidence that rots stops the figures of that node, and nothing else"
# A peer could otherwise send the evidence again before lyon has read its own copy.
for node in authority lille lyon alpha beta gamma; do stop "$node"; done
while read -r at; do
	printf X | dd of="$WORK/lyon/store/data.mdb" bs=1 seek="$at" conv=notrunc status=none
done < <(grep -abo 'tracd fork evidence v1' "$WORK/lyon/store/data.mdb" | cut -d: -f1)
start lyon
waits() { grep -q 'updated: .*alpha has two conflicting versions, but the stored evidence' "$@"; }
wait_for 20 "the operator of lyon is told" waits "$WORK/lyon/tracd.log"

say "until a peer shows it again"
for node in authority lille alpha beta gamma; do start "$node"; done
alike 6 lyon
is_calm() { ! waits <(trac lyon status); }
wait_for 20 "lyon is calm" is_calm

for node in authority lille lyon alpha beta gamma; do stop "$node"; done
check_all
