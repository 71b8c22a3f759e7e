#!/usr/bin/env bash
# The newest backup is chosen by its content, and a wrong clock removes no good backup.
# area: backup
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/backup/workshop.bash
late_clock || exit 0

SAVED=$WORK/saved
# accept_day DAYS: restarts alpha with its clock that many days ahead, and confirms that clock
accept_day() {
	stop alpha
	LATE_S=$(($1 * 86400)) start alpha env "LD_PRELOAD=$LATE"
	trac alpha recover --clock --yes >/dev/null
}
# back_up DAYS OPTION...: makes a dated backup with the clock that many days ahead, and sets $MADE.
# Unless $DOUBTED is set, tracd accepts that clock first.
back_up() {
	[ "${DOUBTED:-}" ] || accept_day "$1"
	LATE_S=$(($1 * 86400)) LD_PRELOAD=$LATE exits 0 "$BIN/trac" --home "$WORK/alpha" backup \
		"$SAVED" --json "${@:2}"
	MADE=$(dirname "$(jq -r .file "$WORK/out")")
}
nightly() { back_up "$1" --keep 3 --keep-days 30; }
newest_is() { assert_json ".from == \"$1\"" trac alpha restore --check "$SAVED" --json; }

start_workshop
receive alpha SERIAL0001
nightly 0
first=$MADE

say "no backup expires by a date that tracd has not accepted"
DOUBTED=1 nightly 60
[ -d "$first" ] || fail "the earlier backup was removed"
grep -q "nothing is deleted by age" "$WORK/out" || fail "the reason is not given"
rm -r "$MADE"

say "nor does one expire if the accepted date is unknown"
echo damaged >"$WORK/alpha/last-clock"
DOUBTED=1 nightly 60
[ -d "$first" ] || fail "the earlier backup was removed"
rm -r "$MADE"

say "a night with the clock ten years ahead keeps the earlier backup"
nightly 3650
future=$MADE
[ -d "$first" ] || fail "the earlier backup was removed"

say "the backup from the future is not the newest, and is removed in its turn"
accept_day 0
receive alpha SERIAL0002
nightly 0
newest_is "$MADE"
nightly 0
nightly 0
[ ! -e "$future" ] || fail "the backup from the future stays"

say "a backup with the clock ten years behind is the newest"
receive alpha SERIAL0003
nightly -3650
newest_is "$MADE"

say "also if only private data has changed"
trac alpha note SERIAL0003 "needs a charger" >/dev/null
nightly -3651
newest_is "$MADE"

say "without --keep, backups from before a jump and from the future expire too"
rm -r "$SAVED"
back_up -3650 --keep-days 30
back_up 3650 --keep-days 30
back_up 0 --keep-days 30
back_up 31 --keep-days 30
[ "$(echo "$SAVED"/*)" = "$MADE" ] || fail "there are: $(ls "$SAVED")"
check_all
