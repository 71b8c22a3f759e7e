#!/usr/bin/env bash
# An installed node belongs to its own user. Members of its group can
# read neither its keys nor its recovery code. Files written by root in the home never lock the
# daemon out.
# area: backup
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

if [ "$(id -u)" != 0 ]; then
	say "not possible: only root can work as several users"
	exit 0
fi
SERVICE=21001
PERSON=21002
open_programs
HOME_OF=$WORK/authority

# become UID COMMAND...: runs a command as a user in the group of the service,
# with the environment that systemd sets
become() {
	local uid=$1
	shift
	umask 0077
	exec setpriv --reuid="$uid" --regid="$uid" --groups="$SERVICE" "$@"
}
as() { (become "$@"); }
run_service() {
	(become "$SERVICE" "$BIN/tracd" --home "$HOME_OF" 2>>"$WORK/log/tracd.log") &
	PIDS+=($!)
	printf '%s\n' $! >"$WORK/pid"
	wait_for 20 "it answers" trac authority status
}
end_service() {
	kill "$(cat "$WORK/pid")"
	wait "$(cat "$WORK/pid")" || fail "it did not stop cleanly"
}
no_strangers() {
	local found
	found=$(find "$HOME_OF" ! -uid "$SERVICE")
	[ -z "$found" ] || fail "$1 left files of another user: $found"
}
record() {
	trac authority record --quiet --kind stocked serial="$1" maker=HP place=shop \
		date=2025-03-05T10:00:00Z commune=31555
}

mkdir -m 700 "$HOME_OF" "$HOME_OF.fence" "$WORK/person" "$WORK/log"
chown "$SERVICE:$SERVICE" "$HOME_OF" "$HOME_OF.fence"
chown "$PERSON:$PERSON" "$WORK/person"
next_port
as "$SERVICE" "$BIN/trac" --home "$HOME_OF" init authority --network "$NETWORK" --name authority \
	--title Authority --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT" >/dev/null
chmod 750 "$HOME_OF"
# an existing store that only its owner can read
as "$SERVICE" mkdir -p "$HOME_OF/store"
chmod 700 "$HOME_OF/store"
run_service
record SERIAL0001

say "the service backs up each day"
as "$SERVICE" "$BIN/trac" --home "$HOME_OF" backup "$HOME_OF.fence/saved" --keep 2 >/dev/null
[ "$(stat -c %a "$HOME_OF/last-backup")" = 640 ] || fail "the last backup is not noted for the group"

say "one of the group exports logs and checks, but makes no backup"
for argument in "$WORK/person/saved" --show-code --new-code; do
	refused 77 'Repeat the command with sudo' as "$PERSON" "$BIN/trac" --home "$HOME_OF" backup \
		"$argument"
done
as "$PERSON" "$BIN/trac" --home "$HOME_OF" log export "$WORK/person/logs" >"$WORK/out" 2>&1 ||
	fail "$(cat "$WORK/out")"
as "$PERSON" "$BIN/trac" --home "$HOME_OF" store check --quiet || fail "it cannot be checked"
if as "$PERSON" cat "$HOME_OF/keys/sign.key" 2>/dev/null; then fail "he reads the keys"; fi
if setpriv --reuid=21003 --regid=21003 --clear-groups "$BIN/trac" --home "$HOME_OF" \
	store check --quiet 2>/dev/null; then
	fail "a stranger reads the store"
fi
no_strangers "the backup of a person"

say "root backs up, checks and repairs"
trac authority backup "$WORK/root" >"$WORK/out" || fail "$(cat "$WORK/out")"
[ "$(stat -c %u "$WORK/root/backup.sealed")" = 0 ] || fail "the backup of root is not his"
[ "$(stat -c %u "$HOME_OF/last-backup")" = "$SERVICE" ] || fail "the last backup is not noted"
trac authority backup "$WORK/person/of-root" >/dev/null
[ "$(stat -c %u "$WORK/person/of-root/backup.sealed")" = "$PERSON" ] || fail "he cannot remove it"
end_service
rm "$HOME_OF/store/lock.mdb" "$HOME_OF/store/writer.lock"
trac authority backup "$WORK/root" >/dev/null
no_strangers "a backup of root"
trac authority store check --rebuild --quiet
no_strangers "a check of root"
at=$(grep -abo "SERIAL0001..HP" "$HOME_OF/store/data.mdb" | cut -d: -f1 | head -n 1)
printf I | dd of="$HOME_OF/store/data.mdb" bs=1 seek=$((at + 12)) conv=notrunc status=none
trac authority store repair --yes >"$WORK/out" || fail "$(cat "$WORK/out")"
no_strangers "a repair of root"
run_service
record SERIAL0002
end_service

say "root restores into the home of the service"
mv "$HOME_OF/keys" "$WORK/keys"
rm -r "$HOME_OF"
mkdir -m 750 "$HOME_OF"
chown "$SERVICE:$SERVICE" "$HOME_OF"
trac authority restore --from "$WORK/root" --keys "$WORK/keys" >"$WORK/out" ||
	fail "$(cat "$WORK/out")"
no_strangers "a restore of root"
run_service
end_service
check_all
