# shellcheck shell=bash
# Two reports of desktop computers that were imported with --own-disks, without an inventory.
# releases: 1.5.0
. tests/net/device/network.bash
. tests/net/erasure/desktops.bash

trac lac init standalone --name lac --commune 31555 >/dev/null
start lac
desktop CZC1000AA1
desktop CZC2000BB2
report CZC1000AA1 WD1000ONE:good
report CZC2000BB2 WD2000ONE:good WD2000TWO:skipped
import CZC1000AA1 --own-disks >/dev/null
import CZC2000BB2 --own-disks >/dev/null
