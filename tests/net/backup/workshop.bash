# shellcheck shell=bash
# Shared by the tests of backups: the workshop alpha, and private data for it.

# The zone of the commune, also for a restore, which has no node yet.
export TZ=Europe/Paris

echo 'four words for one test' >"$WORK/words"
# shellcheck disable=SC2034
PASSPHRASE=(--passphrase-file "$WORK/words")

start_workshop() {
	make_authority
	make_node workshop alpha --commune 31555
	start alpha
}

# lend SERIAL OPERATOR RECIPIENT: records two events with a name, a typed text and a recipient, and
# adds a note
lend() {
	trac alpha record --quiet received serial="$1" maker=HP origin=external donor_type=school \
		device_type=screen lot="don Guivarch $1" operator="$2" 2>/dev/null
	trac alpha record --quiet made_available serial="$1" maker=HP mode=loan \
		recipient_type=final_user public=low_income department=31 person="$3"
	trac alpha note "$1" "scratch on $1" >/dev/null
}

# lose_disk: stops alpha once the authority has its events, and moves its home to $WORK/lost
lose_disk() {
	wait_for 20 "the authority has all events" knows_all authority alpha
	stop alpha
	rm -rf "$WORK/lost" "$WORK/alpha.fence"
	mv "$WORK/alpha" "$WORK/lost"
}

# recover SIZE: starts the restored alpha, and waits until its log has that size again
recover() {
	start alpha
	wait_for 30 "the log is back" field_is alpha own_size "$1"
	wait_for 30 "the quarantine has ended" field_is alpha quarantine false
}

# flip FILE OFFSET: changes one bit
flip() {
	local byte
	byte=$(od -An -tu1 -j "$2" -N1 "$1")
	printf '%b' "\\0$(printf %o $((byte ^ 1)))" | dd of="$1" bs=1 seek="$2" conv=notrunc status=none
}

# unpack BACKUP NODE: restores a backup with the keys of that node into a new home, $WORK/unpacked
unpack() {
	rm -rf "$WORK/unpacked"
	trac unpacked restore --quiet --from "$1" --keys "$WORK/$2/keys"
}
