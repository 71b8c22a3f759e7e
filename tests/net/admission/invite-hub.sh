#!/usr/bin/env bash
# A hub is invited, and invites workshops of its region, also while the authority is offline.
# area: admission
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/admission/invitations.bash

make_authority
next_port
says "trac member delegate toulouse" trac toulouse join \
	"$(invite authority toulouse --hub --commune 31555)" --address "127.0.0.1:$PORT" --yes
member_is toulouse ".role == \"hub\" and .address == [\"tcp://127.0.0.1:$PORT\"]" ||
	fail "the hub is not admitted with its address"
start toulouse
joined toulouse
refused 77 "trac member delegate toulouse" trac toulouse invite alpha
trac authority member delegate toulouse 76 >/dev/null
joined toulouse
refused 77 "invite only workshops" trac toulouse invite lille --hub
refused 77 "outside region 76" trac toulouse invite alpha --commune 59350

say "a refused request leaves the invitation open, and the machine as it was"
line=$(invite toulouse alpha)
refused 77 "outside region 76" trac alpha join "$line" --commune 59350 --yes
has_no_home alpha || fail "the refused node has a home"
assert_json .admitted trac alpha join "$line" --commune 34172 --yes --monthly-totals --json
says yes trac alpha config get monthly_totals
member_is alpha '.by == "toulouse" and .commune == "34172"' || fail "alpha is not admitted by the hub"
publishes alpha 5CG8123ABC
wait_for 30 "the hub cosigns" json_matches '[.. | .hubs? | numbers] | any(. > 0)' \
	trac alpha show 5CG8123ABC --json

say "a workshop that names no commune"
says "Every event needs a commune" trac beta join "$(invite toulouse beta)" --yes
says no trac beta config get monthly_totals
member_is beta '.commune == "31999"' || fail "beta is not admitted with an unknown commune"

say "while the authority is offline"
stop authority
line=$(invite toulouse gamma --commune 31555) other=$(invite toulouse gamma)
withdrawn=$(invite toulouse delta)
assert_json '.admitted == false' trac gamma join "$line" --yes --json
says "authority has not answered" trac delta join "$withdrawn" --yes
refused 77 "already used" trac thief join "$line" --yes
refused 77 "already waiting" trac thief join "$other" --yes
says "had already been used" trac toulouse invite --revoke delta
refused 77 "was revoked" trac delta join "$withdrawn" --yes
start gamma
receive gamma 5CG8456DEF
kill -KILL "$(pid_of toulouse)"
wait "$(pid_of toulouse)" 2>/dev/null || true
start authority
start toulouse
wait_for 60 "gamma is admitted without a further command" shows authority 5CG8456DEF received
if member_is delta true; then fail "a revoked invitation was admitted"; fi
assert_json '[.invitations[] | select(.name == "gamma") | .state] == ["used", "obsolete"]' \
	trac toulouse invite --list --json
