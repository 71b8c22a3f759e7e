#!/usr/bin/env bash
# A workshop without a connection replaces its keys by USB drive. Its stolen copy then reads nothing
# from a drive, and can neither extend the log nor fork it.
# area: keys
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/keys/keys.bash

may_be_apart || exit 0
mkdir "$WORK"/{drive,stolen-drive}
# carry NAME DRIVE: takes the drive to the authority and back, until that node has signed its events
carry() {
	local _
	for _ in 1 2 3; do
		exits 0 trac authority sync "$WORK/$2"
		exits 0 trac "$1" sync "$WORK/$2"
	done
	exits 0 trac authority sync "$WORK/$2"
}
make_authority
make_node workshop alpha
start alpha
publishes alpha SERIAL0001
stop alpha
cp -a "$WORK/alpha" "$WORK/thief"
cp -a "$WORK/alpha.fence" "$WORK/thief.fence"

say "the thief signs another second entry, but keeps it"
start thief unshare -rn
receive thief STOLEN0001
exits 0 trac thief sync --sign --yes "$WORK/stolen-drive"
exits 0 trac authority sync "$WORK/stolen-drive"
exits 0 trac thief sync "$WORK/stolen-drive"
field_is thief published_size 2 || fail "the thief has not signed"

say "the workshop publishes its second entry, and replaces its keys"
start alpha unshare -rn
receive alpha SERIAL0002
exits 0 trac alpha sync --sign --yes "$WORK/drive"
carry alpha drive
exits 0 trac alpha member rotate -o "$WORK/drive/rotation"
receive alpha SERIAL0003
exits 0 trac authority member rotate --yes "$WORK/drive/rotation"
carry alpha drive
has_new_keys alpha || fail "the approval did not arrive by USB drive"
shows authority SERIAL0003 || fail "the drive does not work with the new keys"

say "the old keys read and add nothing"
exits 0 trac authority sync "$WORK/stolen-drive"
says 'not meant for this node' trac thief sync "$WORK/stolen-drive"
exits 0 trac authority sync "$WORK/stolen-drive"
cp -a "$WORK/drive" "$WORK/found-drive"
assert_json '.taken == 0 and .unread > 0' trac thief sync "$WORK/found-drive" --json
! shows authority STOLEN0001 2>/dev/null || fail "the old keys added an event"
assert_json '.forks == []' trac authority evidence --json
exits 0 trac alpha sync "$WORK/stolen-drive"
field_is alpha quarantine false || fail "the old keys stop the workshop"
receive alpha SERIAL0004
carry alpha drive
shows authority SERIAL0004 || fail "the workshop no longer publishes"
check_all
