#!/usr/bin/env bash
# A donor stays in the list when its last arrival is undone, also once the index has summarised it.
# area: web
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
for serial in 5CG1000AA1 5CG2000AA1; do
	trac alpha record -q received $serial maker=HP donor_type=company donor=Kerbrat
done
trac alpha undo 5CG2000AA1 </dev/null >/dev/null

say "these arrivals complete the first page of the index"
seq -f '{"kind": "received", "serial": "8CC%gXY", "maker": "HP", "donor_type": "company"}' \
	10000 7 12100 | trac alpha record -q -
trac alpha indicators I01 >/dev/null
stop alpha
trac alpha store check --rebuild >/dev/null
start alpha
trac alpha indicators I01 >/dev/null
PYTHONDONTWRITEBYTECODE=1 python3 - "$BIN" "$WORK/alpha" <<'END'
import sys
import driver
shop = driver.Workshop(*sys.argv[1:])
shop.start_web()
try:
    assert 'Kerbrat' in shop.get('/donors')
finally:
    shop.kill_clients()
END
check_all
