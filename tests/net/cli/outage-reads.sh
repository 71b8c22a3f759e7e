#!/usr/bin/env bash
# A lost request to tracd never becomes an empty list, a zero or a shorter certificate.
# area: cli
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
start_api shop
PYTHONPATH+=:tests/net/web api_python shop tests/net/cli/reads.py "$BIN" "$WORK/shop" ||
	fail "see above"
check_all
