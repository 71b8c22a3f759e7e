#!/usr/bin/env bash
# A full disk refuses an operation as a whole, and the operation can be repeated afterwards.
# area: privatedb
# cost: light
. "$(dirname "$0")/../begin.bash"
enter_namespaces --map-root-user --mount

mkdir "$WORK/disk"
mount -t tmpfs -o size=24m none "$WORK/disk"
make_authority
make_node workshop alpha --commune 31555
start alpha
stop alpha
mv "$WORK"/alpha{,.fence} "$WORK/disk"
PYTHONDONTWRITEBYTECODE=1 tests/net/privatedb/full_disk.py "$BIN" "$WORK/disk/alpha" "$WORK" ||
	fail "see above"
trac disk/alpha store check --quiet
umount "$WORK/disk"
