#!/usr/bin/env bash
# A full disk refuses an operation as a whole, and the operation can be repeated afterwards.
# area: privatedb
# cost: light
set -euo pipefail
cd "$(dirname "$0")/../../.."
if [ -z "${SMALL_DISK:-}" ]; then
	if ! unshare -rm true 2>/dev/null; then
		echo "not possible: this machine gives no mount namespaces"
		exit 0
	fi
	SMALL_DISK=1 exec unshare -rm tests/net/privatedb/full-disk.sh
fi
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh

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
