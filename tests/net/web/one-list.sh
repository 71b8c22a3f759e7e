#!/usr/bin/env bash
# trac stock, the API and the web app list the same devices and totals, for every filter and order.
# area: web
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
start_api alpha
api_python alpha tests/net/web/one_list.py "$BIN" "$WORK/alpha" || fail "see above"
check_all
