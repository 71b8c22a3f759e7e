#!/usr/bin/env bash
# trac backup works as process 1 of a second container, while tracd is process 1 of the first.
# area: backup
# cost: light
. "$(dirname "$0")/../begin.bash"

apart=(unshare --map-root-user --pid --fork --kill-child=TERM)
"${apart[@]}" true 2>/dev/null || { say "not possible: this machine gives no PID namespaces"; exit 0; }
trac lac init standalone --name lac --commune 31555 >/dev/null
start lac "${apart[@]}"
PIDS+=("$(pgrep -P "$(pid_of lac)")")
receive lac 5CG8AAA001
exits 0 "${apart[@]}" "$BIN/trac" --home "$WORK/lac" backup "$WORK/backup"
exits 0 trac lac restore --check "$WORK/backup"
exits 64 "${apart[@]}" "$BIN/trac" --no-such-option
