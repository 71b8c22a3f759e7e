#!/usr/bin/env bash
# A dry run reads a list whose rows have the ids of another program.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

printf '%s\n' 'kind,id,serial,maker,donor_type,device_type,date' \
	'received,ERP-1,5CG8301XYZ,HP,company,laptop,2026-03-02' >"$WORK/list.csv"
exits 0 trac shop import --dry-run "$WORK/list.csv"
exits 1 trac shop show 5CG8301XYZ
exits 0 trac shop import "$WORK/list.csv"
exits 0 trac shop show 5CG8301XYZ
