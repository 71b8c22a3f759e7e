#!/usr/bin/env bash
# A row that waits in review accepts a reference, as the import does.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

arrive 5CG8301AAA 1 -q
printf 'kind;serial;target;reason;date\ncorrected;5CG8301AAA;shop/99;did_not_occur;%s\n' \
	"$(day 2)" >"$WORK/list.csv"
exits 65 trac shop import "$WORK/list.csv"
exits 0 trac shop review --accept 1 target=shop/0
assert_json '.held == 0' trac shop stock --json
