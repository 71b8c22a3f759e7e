#!/usr/bin/env bash
# Limits on size, rate and connections, and malformed requests. A slow client delays nobody.
# area: api
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
echo 'api_rate = 60' >>"$WORK/shop/tracd.conf"
start_api shop
api_python shop tests/net/api/limits.py
stop_api
check_api_log
