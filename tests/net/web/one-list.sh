#!/usr/bin/env bash
# trac stock, the API and the web app list the same devices and totals, for every filter and order.
# area: web
# cost: light
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/api_lib.sh
. tests/net/api_lib.sh

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
start_api alpha
api_python alpha tests/net/web/one_list.py "$BIN" "$WORK/alpha" || fail "see above"
check_all
