# shellcheck shell=bash
# Seven laptops that count as erased, although the stored reports of most say otherwise.
# releases: 0.3.0
. tests/net/erasure/reports.bash

make_authority
make_node workshop shop --commune 31555
start shop

for name in SKIP READ DATE LIST DISM BACK GOOD; do
	arrives "5CG8TST$name" laptop
	wipe_log "first/$name" '2026/03/02 12:00' Notebook "5CG8TST$name" "W6TST$name:good"
done
wipe_log first/SKIP '2026/03/02 12:00' Notebook 5CG8TSTSKIP W6TSTSKIP:good W6TSTSKIP2:skipped
wipe_log first/BACK '2026/03/02 12:00' Notebook 5CG8TSTBACK W6TSTBACK:good W6TSTBACK2:skipped
import 0 first
METHOD='Verify Zeros' wipe_log read/log '2026/03/03 12:00' Notebook 5CG8TSTREAD W6TSTREAD:failed
import 65 read
METHOD='Verify Zeros' wipe_log dism/log '2026/03/03 12:00' Notebook 5CG8TSTDISM W6TSTDISM:failed
import 65 dism
exits 0 trac shop review --dismiss "$(item dism)" --reason test
wipe_log date/log '2023/01/01 12:00' Notebook 5CG8TSTDATE W6TSTDATE:failed
import 0 date
inventory list/pc 5CG8TSTLIST W6TSTLIST W6TSTLIST2
import 65 list
wipe_log bench/log '2026/03/03 12:00' Desktop CZC8TST000 W6TST000:skipped W6TST001:good
import 65 bench
for name in SKIP READ DATE LIST DISM BACK GOOD; do is_erased "5CG8TST$name"; done
wipe=$(trac shop show --json 5CG8TSTBACK | jq -r '.devices[0].events[-1].id')
trac shop record --quiet corrected "target=$wipe" reason=did_not_occur
rm -r "$WORK"/{first,read,dism,date,list,bench}
