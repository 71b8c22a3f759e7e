#!/usr/bin/env bash
# Limits on size, rate and connections, and malformed requests. A slow client delays nobody.
# area: api
# cost: light sanitized
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/api_lib.sh
. tests/net/api_lib.sh

make_authority
echo 'api_rate = 60' >>"$WORK/authority/tracd.conf"
start_api authority
api_python authority tests/net/api/limits.py
stop_api
check_api_log
