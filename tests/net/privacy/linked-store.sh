#!/usr/bin/env bash
# An erased name leaves the store also when store/ is a symbolic link to another directory.
# area: privacy
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

is_erased() { ! grep -Rqsia Kowalczyk "$WORK/alpha" "$WORK/disk"; }
# A small store can also lose a name by chance, when its pages are reused.
is_rewritten() { [ ! "$WORK/disk/store/data.mdb" -ef "$WORK/old.mdb" ]; }

make_authority
start_hubs lille
make_node workshop alpha --commune 59350
start alpha
trac alpha record --quiet --no-names received serial=5CG8LINK01 maker=HP origin=external \
	donor_type=company lot=Kowalczyk
wait_for 20 "the hub has the event" shows lille 5CG8LINK01
wait_for 20 "the authority has the event" shows authority 5CG8LINK01
stop alpha
mkdir "$WORK/disk"
mv "$WORK/alpha/store" "$WORK/disk/store"
ln -s "$WORK/disk/store" "$WORK/alpha/store"
ln "$WORK/disk/store/data.mdb" "$WORK/old.mdb"
start alpha
! is_erased || fail "there is no name to erase"

wait_for 20 "a hub confirms the erasure" trac alpha erase --name Kowalczyk --yes --quiet
wait_for 30 "the store is rewritten" is_rewritten
is_erased || fail "a file still has the name"
[ -L "$WORK/alpha/store" ] || fail "the link was replaced"
receive alpha 5CG8LINK02
check_all
