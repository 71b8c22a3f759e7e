# shellcheck shell=bash
# Helpers for the tests of the inbox of the node "shop". Source it after lib.sh.
. tests/net/erasure/reports.bash

inbox_is() { assert_json "$1" trac shop inbox --json; }
inbox_has() { json_matches ".reports | length == $1" trac shop inbox --json; }
# laptop_log FILE SERIAL OUTCOME [DAY]: the log of a laptop that wipes its own disk
laptop_log() { wipe_log "$1" "2026/03/${4:-02} 12:00" Notebook "$2" "S$2:$3"; }
# is_stored TEXT: whether any file of the node contains it
is_stored() { grep -rqsa -- "$1" "$WORK/shop"; }
