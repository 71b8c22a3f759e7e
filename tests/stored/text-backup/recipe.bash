# shellcheck shell=bash
# A workshop and its backup, with private data in text files. The home "bare" is the same workshop
# after a restore of its keys alone.
# releases: 0.3.0
. tests/net/backup/workshop.bash

start_workshop
lend 5CG9000001 "Anne Morvan" "Zoe Quelennec"
trac alpha backup --quiet "$WORK/old" --keys "${PASSPHRASE[@]}"
wait_for 20 "the authority has all events" field_is authority entries 2
stop alpha
trac bare restore --quiet --keys "$WORK/old/keys.sealed" "${PASSPHRASE[@]}"
start bare
wait_for 30 "the log is back" field_is bare own_size 2
wait_for 30 "the quarantine has ended" field_is bare quarantine false
trac bare people --add "Karim Benali" >/dev/null
