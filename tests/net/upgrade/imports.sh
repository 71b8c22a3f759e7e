#!/usr/bin/env bash
# What a released version has imported is neither recorded nor asked again.
# usage: imports.sh [--list | VERSION]
# area: upgrade
# cost: light sanitized split
. "$(dirname "$0")/../begin.bash"
[ "${1:-}" != --list ] || exec basename -s .tar.xz tests/stored/imports/*.tar.xz
[ $# -gt 0 ] || { "$0" --list | xargs -n 1 "$0"; exit; }

export TZ=Europe/Paris
VERSION=$1
open_stored imports "$VERSION"
for node in authority lists streams reports; do start $node; done
exec </dev/null

say "a list"
size=$(field lists own_size)
trac lists import --quiet "$WORK/list.csv"
field_is lists own_size "$size" || fail "$size events became $(field lists own_size)"

say "an item for review is listed once, although its reason was reworded"
! is_since 0.2.0 || exits 65 trac lists import "$WORK/bad.csv"
! is_since 0.3.0 || exits 65 trac lists import --date 2026-03-12 "$WORK/past/vm-elitebook/lshw.json"
assert_json "[.items[].number] == $(<"$WORK/listed")" trac lists review --json

say "JSON lines, with and without ids of their own"
exits 0 trac streams import "$WORK/plain.jsonl" "$WORK/ids.jsonl"
assert_json '.repeated == 4' trac streams record --json - <"$WORK/ids.jsonl"
field_is streams own_size 8 || fail "$(field streams own_size) events instead of 8"
refused 65 "differs in result" trac streams record - < <(sed s/success/failure/ "$WORK/ids.jsonl")

say "reports, of which those that waited may be recorded now"
import_reports() { trac reports import --date 2026-03-01 "$WORK/past" &>"$WORK/said" || true; }
total() { say $(($(field reports own_size) + $(trac reports review --json | jq .waiting))); }
before=$(total)
import_reports
(($(total) <= before)) || fail "recorded or asked again: $(<"$WORK/said")"

say "an item of a file that is now divided into reports"
disk=S21HNXAG500010X
item=$(trac reports review | sed -n "s/^ *\([0-9]*\) .*$disk.*/\1/p" | head -n 1)
exits 0 trac reports review --accept "$item" serial=PF2OLD01 maker=LENOVO
says "$disk: erased" trac reports show PF2OLD01
size=$(field reports own_size)
import_reports
field_is reports own_size "$size" || fail "the accepted item is recorded again"
check_all
