# shellcheck shell=bash
# A workshop was restarted while its private database was locked, and crashed. Its journal has an
# acknowledged event with a number that this version would skip.
# releases: 1.2.0
. tests/net/ledger/journal.bash

for _ in {1..9}; do
	stop_all
	rm -rf "$WORK"/shop*
	trac shop init standalone --name shop --commune 31555 >/dev/null
	start shop
	trac shop "${GIFT[@]}" serial=5CG1000000
	trac shop "${GIFT[@]}" serial=5CG1000001
	commit shop
	lock shop
	# Every ten seconds, a hand-over needs the lock.
	trac shop "${GIFT[@]}" serial=5CG1000002 || { unlock && continue; }
	receive shop 5CG2000001
	receive shop 5CG2000002
	stop shop
	start shop
	receive shop 5CG2000003
	crash shop
	unlock
	grep -q 5CG2000003 "$WORK/shop/store/data.mdb" || return 0
done
fail "the event was always committed before the crash"
