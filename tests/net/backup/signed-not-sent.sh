#!/usr/bin/env bash
# A restored workshop leaves quarantine if its backup holds the events that it signed afterwards
# and never sent, although a peer has their checkpoint. If the backup lacks one of them, the
# workshop keeps waiting.
# area: backup
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

# Lets alpha sign SIZE entries, and resets the authority, as if the checkpoint had not been sent.
sign_unsent() {
	mkdir "$WORK/image"
	cp -a "$WORK/authority" "$WORK/authority.fence" "$WORK/image"
	start authority
	wait_for 30 "alpha signs" field_is alpha published_size "$1"
	stop alpha
	stop authority
	rm -r "$WORK/authority" "$WORK/authority.fence"
	mv "$WORK"/image/* "$WORK"
	rmdir "$WORK/image"
}
restore() {
	rm -r "$WORK/alpha"
	trac alpha restore --from "$WORK/$1" --keys "$WORK/keys" --quiet
	start alpha
}
has_answered() { json_matches '.quarantine and .answers == 1' trac alpha recover --json; }

make_authority
make_node workshop alpha --commune 31555
start alpha
cp -r "$WORK/alpha/keys" "$WORK/keys"
receive alpha 5CG8SENT01
wait_for 30 "the authority has the first event" field_is alpha delivered 1

say "the backup holds two unsigned events"
stop authority
wait_for 30 "alpha is offline" field_is alpha links 0
receive alpha 5CG8SENT02
trac alpha backup "$WORK/short" --quiet
receive alpha 5CG8SENT03
trac alpha backup "$WORK/whole" --quiet
sign_unsent 3

say "the authority receives the checkpoint, but not the events: alpha's disk fails"
LC_ALL=C sed -i 's/5CG8SENT02/5CG8LOST02/g' "$WORK/alpha/store/data.mdb"
start authority
start alpha
wait_for 30 "the authority has the checkpoint" field_is authority missing 2
stop alpha

say "with a backup that lacks a signed event, the quarantine continues"
restore short
receive alpha 5CG8OTHER3
stop alpha
start alpha
wait_for 30 "the authority has answered" has_answered
assert_json '.quarantine and .known == 3' trac alpha recover --json
stop alpha

say "with the complete backup, it ends"
stop authority
restore whole
receive alpha 5CG8SENT04
start authority
wait_for 30 "alpha publishes again" field_is alpha delivered 4
for i in 1 2 3 4; do shows authority "5CG8SENT0$i" || fail "event $i is missing"; done
assert_json '.forks == 0 or .forks == []' trac authority status --json
check_all
