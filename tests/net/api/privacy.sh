#!/usr/bin/env bash
# No response of the API contains a private name, a note, a buyer or a household.
# area: api
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh

make_authority
make_node workshop alpha --commune 31555
keep_all_logs alpha # keeps all logs, so that all indicators can be asked
start alpha
start_api alpha
api_python alpha tests/net/api/privacy.py
check_api_log
if grep -i quelennec "$WORK/alpha/api.log"; then fail "a name is in the log"; fi
check_all
