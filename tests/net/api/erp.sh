#!/usr/bin/env bash
# An ERP attaches a report, finds its events, gets documents, and reads and erases names.
# area: api
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh

make_authority
start_hubs lille
make_node workshop alpha --commune 31555
start alpha
receive authority 5CG0000000 >/dev/null
wait_for 60 "alpha has reached a hub" shows alpha 5CG0000000
mkdir "$WORK/temporary"
TMPDIR=$WORK/temporary start_api alpha
PYTHONPATH+=:tests/net/web api_python alpha tests/net/api/erp.py "$BIN" "$WORK/alpha" "$VKEY"
[ -z "$(ls -A "$WORK/temporary")" ] || fail "documents are left: $(ls -R "$WORK/temporary")"
if grep -iE 'quelennec|cherif|benali|abgrall' "$WORK/alpha/api.log"; then fail "a name is in the log"; fi
check_api_log
check_all
