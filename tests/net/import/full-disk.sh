#!/usr/bin/env bash
# A full disk during an import of wipe reports is an error, and no question for a person.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"
enter_namespaces --map-root-user --mount

mkdir "$WORK/shop"
mount -t tmpfs -o size=64m,mode=700 none "$WORK/shop"
trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
exits 0 trac shop record received PC0TEST7 maker=Lenovo donor_type=company date=2026-11-20
import=(trac shop import --own-disks tests/vectors/bench/erasure/nwipe033-sda-dodshort.log)
fallocate -l $(($(df -B1 --output=avail "$WORK/shop" | tail -n 1) - 1000000)) "$WORK/shop/filler"
exits 73 "${import[@]}"
rm "$WORK/shop/filler"
assert_json '.items == []' trac shop review --json
exits 0 "${import[@]}"
says S21HNXAG512345X trac shop show PC0TEST7
stop shop
umount "$WORK/shop"
