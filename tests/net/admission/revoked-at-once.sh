#!/usr/bin/env bash
# A process keeps the member log that it has verified. A revocation still takes effect at once in
# the application, a connection to the API, a stream and the dialogue, which all began before it.
# area: admission
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/api_lib.sh
. tests/bench/members.sh
confirming revoked_recipient
need_built bench/many

make_authority
make_inviting_hub lille
# With these members, the log is long enough to be copied to members.cache.
admit_workshops 12 lille
for name in alpha beta; do
	make_node workshop $name --commune 31555
	start $name
done
joined alpha
for n in 1 2; do
	receive alpha 5CG8ALPHA$n
	receive beta 5CG8BETA0$n
done
wait_for 30 "the hub has the event" knows_all lille beta
wait_for 30 "the authority has the event" knows_all authority beta
start_api alpha
api_python alpha tests/net/admission/revoked_at_once.py "$BIN" "$WORK"
check_all
