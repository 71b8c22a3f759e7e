# shellcheck shell=bash
# Reports of Blancco whose successes with a remark were signed as partial wipes.
# releases: 1.5.0
. tests/net/import/remarks.bash

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
laptop 5CG0000001 SSD
laptop 5CG0000002 SSD
import 0 5CG0000001
import 0 5CG0000002
exits 0 trac shop undo 5CG0000002
for serial in CZC000000{1,2}; do
	arrives "$serial" desktop
	remark_report "$serial" Desktop SSD
	import 65 "$serial"
done
answer "$(item CZC0000001)" device=CZC0000001
