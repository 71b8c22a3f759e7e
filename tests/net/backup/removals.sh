#!/usr/bin/env bash
# What was revoked, erased or forgotten after a backup does not come back with that backup.
# area: backup
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh
. tests/net/backup/workshop.bash

# fill: records private data, and backs it up
fill() {
	trac alpha record -q --no-names received serial=5CG5000AAA maker=HP origin=external \
		donor_type=school device_type=screen "model=Latitude Kerbrat"
	lend 5CG5001AAA "Yann Morvan" "Odile Petit"
	lend 5CG5002AAA "Lea Roux" "Anne Kerbrat"
	lend 5CG5003AAA "Lea Roux" "Paul Kerbratez"
	trac alpha note 5CG5001AAA "call KERBRAT before noon" >/dev/null
	echo 'wiped for Kerbrat' >"$WORK/report.txt"
	trac alpha attach "$WORK/report.txt" >/dev/null
	revoked=$(new_token alpha erp read)
	kept=$(new_token alpha shop read)
	rm -rf "$WORK/usb"
	trac alpha backup -q --keys "${PASSPHRASE[@]}" "$WORK/usb"
}
remove() {
	trac alpha token revoke erp
	trac alpha erase --name Kerbrat --yes
	trac alpha household 5CG5001AAA --forget
	trac alpha people --remove "Yann Morvan"
	trac alpha note 5CG5002AAA --remove 1
} >/dev/null
private_texts() {
	local serial
	for serial in 5CG500{1,2,3}AAA; do
		trac alpha note "$serial" || true
		trac alpha household "$serial" || true
	done
	trac alpha people
	trac alpha export events
	cat "$WORK"/alpha/attachments/*
} 2>/dev/null
is_removed() { ! private_texts | grep -Eiw 'Kerbrat|Petit|Morvan|scratch on 5CG5002AAA'; }
check_removed() {
	wait_for 30 "the removals are repeated" is_removed
	says Kerbratez trac alpha household 5CG5003AAA
	says 'call xxxxxxx before noon' trac alpha note 5CG5001AAA
	says 'Lea Roux' trac alpha people
	start_api alpha
	curl_answers 401 GET /devices --oauth2-bearer "$revoked"
	curl_answers 200 GET /devices --oauth2-bearer "$kept"
	stop_api
	if private_sql alpha 'SELECT * FROM removals' | grep -Ei 'Kerbrat|Petit|Morvan'; then
		fail "the record of a removal has a name"
	fi
}

say "a new disk: the removals return with the log"
start_workshop
fill
remove
wait_for 30 "the redaction is complete" json_matches '.erased > 0 and .waiting == 0' \
	trac alpha erase --status --json
size=$(field alpha own_size)
lose_disk
says "The backup was made on $(date +%F)" trac alpha restore --from "$WORK/usb" "${PASSPHRASE[@]}"
grep -qx '  erp' "$WORK/out" || fail "the tokens are not listed: $(cat "$WORK/out")"
start alpha
wait_for 30 "the log is back" has_recorded alpha "$size"
check_removed

say "a namesake who comes later is not erased, also after another restore"
trac alpha note 5CG5003AAA "brought by Luc Kerbrat" >/dev/null
trac alpha backup -q "$WORK/later"
stop alpha
trac alpha restore -q --private "$WORK/later"
start alpha
says 'Luc Kerbrat' trac alpha note 5CG5003AAA

say "the private database is lost: the log has the removals"
stop alpha
rm "$WORK/alpha/bench/private.db"
trac alpha restore -q --private "$WORK/usb"
start alpha
check_removed

say "a token that was revoked while tracd was stopped is revoked before it starts"
stop alpha
trac alpha token revoke shop >/dev/null
assert_json '.tokens == []' trac alpha restore --private "$WORK/usb" --json
check_all

say "a standalone workshop restores its events, and keeps its private database"
rm -r "$WORK"/alpha{,.fence}
trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
fill
remove
stop alpha
mv "$WORK/alpha/store" "$WORK/store.old"
assert_json '.removals_undone_since == null' trac alpha restore --from "$WORK/usb" --json \
	"${PASSPHRASE[@]}"
start alpha
check_removed

say "on a new disk it cannot know, and says so"
stop alpha
rm -r "$WORK"/alpha{,.fence}
says 'no other record of these removals' trac alpha restore --from "$WORK/usb" "${PASSPHRASE[@]}"
check_all
