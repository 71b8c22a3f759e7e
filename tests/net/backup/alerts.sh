#!/usr/bin/env bash
# A failed or old copy raises an alert, and so does one that lacks the current keys.
# area: backup
# cost: light
. "$(dirname "$0")/../begin.bash"
enter_namespaces --map-root-user --mount
. tests/net/backup/workshop.bash

# doctor_prints PATTERN: after tracd has run its checks
doctor_prints() {
	trac alpha reload >/dev/null
	trac alpha doctor >"$WORK/doctor" 2>&1 || true
	grep -q "^$1" "$WORK/doctor" || fail "no '$1' in: $(cat "$WORK/doctor")"
}

start_workshop
mount -t tmpfs none /mnt
rm "$WORK/alpha/last-copy"
echo 'backup_copy = "/mnt/copies"' >>"$WORK/alpha/tracd.conf"
doctor_prints '!   copy .*no backup has been made'

say "a failed copy is reported at once, until one succeeds"
refused 69 'does not exist' trac alpha backup --copy
doctor_prints '!!  copy .*failed'
mkdir /mnt/copies
trac alpha backup --quiet --copy
doctor_prints 'ok  copy'

say "a change of the settings does not make an old copy recent"
sed -i "s/^[^ ]*/$(date -u -d '40 days ago' +%FT%TZ)/" "$WORK/alpha/last-copy"
touch "$WORK/alpha/tracd.conf"
doctor_prints '!!  copy .*40 days'

say "a copy from before a new code does not count"
trac alpha backup --quiet --copy
trac alpha backup --new-code >/dev/null
doctor_prints '!!  copy .*older than'
trac alpha backup --quiet --copy
doctor_prints 'ok  copy'

say "a disk that was taken away raises no alert"
umount /mnt
doctor_prints 'ok  copy'
check_all
