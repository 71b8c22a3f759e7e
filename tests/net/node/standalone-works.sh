#!/usr/bin/env bash
# A standalone workshop records, signs, certifies, erases names and restores its backups.
# area: node
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/node/alone.bash

refused 64 'needs its name and its commune' trac lac init standalone --name lac
refused 64 'leave out --listen' trac lac init standalone --name lac --commune 31555 --listen '*:1'
make_standalone lac 'Atelier du Lac'
assert_json '.member == "atelier-du-lac" and .admitted' trac lac status --json
refurbish lac 5CG8123ABC
certify lac first
says 'no third party has cosigned' sh -c "pdftotext '$WORK/first.pdf' - | tr '\n' ' '"
says 'no third party has cosigned' trac donor verify "$WORK/first.pdf" \
	--authority "$WORK/lac/authority.vkey"
says 'no third party has cosigned' trac lac verify "$WORK/first.bundle"
says 'nobody has attested' trac lac verify "$WORK/first.pdf"
indicator_is lac I01 1 || fail "I01 is $(indicator lac I01)"
indicator_is lac I03 1 || fail "I03 is $(indicator lac I03)"
assert_json '.devices[0].events[-1].body | has("public") | not' \
	trac donor verify "$WORK/first.bundle" --authority "$WORK/lac/authority.vkey" --json

# it has no network, and points to one
refused 77 'this node is standalone' trac lac member request
refused 77 'this node is standalone' trac lac member rotate
refused 77 'this node is standalone' trac lac join "$(printf '%064d' 1)@127.0.0.1:1"
refused 77 'this node is standalone' trac lac sync "$WORK"
refused 77 'never overwritten' trac lac init standalone --name lac --commune 31555
refused 65 'belongs to a standalone workshop' trac other init workshop --name other \
	--authority "$WORK/lac/authority.vkey"

# monitoring does not report it as cut off
stop lac
echo 'http = "127.0.0.1:0"' >>"$WORK/lac/tracd.conf"
start lac
wait_for 20 "HTTP is up" json_matches '.http_port > 0' trac lac status --json
exits 0 curl -sS --fail-with-body "http://127.0.0.1:$(field lac http_port)/ready"

# a name leaves the log without a hub, and older backups can still be replaced
echo 'a long passphrase' >"$WORK/passphrase"
trac lac record -q received serial=5CG8123ABD maker=HP donor_type=school origin=external \
	'lot=Jean Dupont' --no-names
receive lac 5CG8123ABE
trac lac backup -q "$WORK/usb" --keys --passphrase-file "$WORK/passphrase"
grep -qa Dupont "$WORK/lac/store/data.mdb" || fail "the name is not in the log"
says 'no longer contain the name' trac lac erase --name Dupont --yes
if grep -qa Dupont "$WORK/lac/store/data.mdb"; then fail "the name is still in the store"; fi
wait_for 20 "the log is signed again" is_signed lac
indicator_is lac I01 3 || fail "I01 is $(indicator lac I01) after the redaction"
exits 0 trac lac verify "$WORK/first.pdf"
trac lac backup -q "$WORK/usb" --keys --passphrase-file "$WORK/passphrase"

# the disk is lost: the backup signs at once, and reports what it lacks
receive lac 5CG8123ABF
wait_for 20 "the last event is signed" is_signed lac
stop lac
rm -r "${WORK:?}/lac"
trac lac restore -q --from "$WORK/usb" --passphrase-file "$WORK/passphrase"
start lac
says 'Missing events: 1' trac lac status
says 'Odile Petit' trac lac household 5CG8123ABC
refurbish lac 5CG8123ABG
certify lac second
exits 0 trac lac verify "$WORK/second.pdf"

# a repair loses only the damaged entry, although it was signed
stop lac
/usr/bin/python3 - "$WORK/lac/store/data.mdb" <<'PY'
import sys
with open(sys.argv[1], 'r+b') as f:
    data = f.read().replace(b'\x12\x0a5CG8123ABE', b'\x12\x0a5CG8123ABX')
    f.seek(0)
    f.write(data)
PY
echo yes | script -qec "$BIN/trac --home $WORK/lac store repair --yes" /dev/null >"$WORK/out" ||
	fail "$(cat "$WORK/out")"
start lac
wait_for 20 "the repaired log is signed" is_signed lac
shows lac 5CG8123ABG made_available || fail "the repair lost later events"
check_all
