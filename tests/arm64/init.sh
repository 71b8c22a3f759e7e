#!/bin/bash
# First process of an emulated machine of run.sh: runs the tests, uses the network
# that was copied here, returns one created here if all succeeded, and powers the
# machine off.
export PATH=/usr/sbin:/usr/bin HOME=/root LC_ALL=C.UTF-8 BUILD=build/arm64 TRAC_BIN=build/arm64/bin
export ALL_BUILT=1   # this machine has no make
mkdir -p /proc /sys
mount -t proc proc /proc
mount -t sysfs sys /sys
mount -t devtmpfs dev /dev
ln -sf /proc/self/fd /dev/fd
busybox ip link set lo up
echo "$(uname -r), pages of $(getconf PAGESIZE) bytes"

failed=0
run() {
	local start=$SECONDS
	if "$@" >/tmp/log 2>&1; then
		echo "ok      $* $((SECONDS - start)) s"
	else
		failed=$((failed + 1))
		echo "FAILED  $* $((SECONDS - start)) s"
		tail -n 40 /tmp/log
	fi
}
for test in "$BUILD"/unit/test_* tests/net/*/*.sh; do run "$test"; done
run tests/arm64/moved.sh use made-here.tar
run tests/arm64/moved.sh make made-there.tar
[ "$failed" = 0 ] && cat made-there.tar >/dev/vport0p1
busybox poweroff -f
