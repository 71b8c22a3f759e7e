#!/usr/bin/env bash
# On a terminal, long output goes through the pager that the reader chose; elsewhere it
# stays as it is, and so does what programs read.
# area: cli
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

# seen COMMAND: what a terminal of 100 columns and 200 lines shows
seen() { script -qec "stty cols 100 rows 200; $1" /dev/null </dev/null | tr -d '\r'; }

say "a pager on a terminal"
seen "PAGER='sed s/^/paged:/' $BIN/trac help show" >"$WORK/out"
grep -q '^paged:usage: trac show' "$WORK/out" || fail "not paged: $(head -5 "$WORK/out")"
seen "TRAC_PAGER= PAGER='sed s/^/paged:/' $BIN/trac help show" >"$WORK/out"
grep -q '^usage: trac show' "$WORK/out" || fail "paged against TRAC_PAGER: $(head -5 "$WORK/out")"
seen "PAGER=no-such-pager $BIN/trac help show" >"$WORK/out"
grep -q '^usage: trac show' "$WORK/out" || fail "nothing without the pager: $(head -5 "$WORK/out")"

seen "env -u LESS PAGER='printenv LESS; cat >/dev/null' $BIN/trac help show" >"$WORK/out"
grep -q 'Space.*next page.*quit' "$WORK/out" || fail "less does not say how to leave it: $(cat "$WORK/out")"

say "a refusal keeps its exit code"
seen "PAGER='sed s|^|paged:|' $BIN/trac help no-such-verb; echo code \$?" >"$WORK/out"
grep -q '^code 64' "$WORK/out" || fail "$(cat "$WORK/out")"

say "none elsewhere"
PAGER='sed s/^/paged:/' "$BIN/trac" help show | grep -q '^usage: trac show' || fail "paged in a pipe"
