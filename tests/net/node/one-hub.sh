#!/usr/bin/env bash
# In a network with one hub, trac doctor and trac status do not count the authority as a second
# hub, and trac scope reports that the scope "own" is not in effect. A second hub changes both.
# area: node
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

make_authority
make_node workshop alpha --commune 31555
start alpha
receive alpha 5CG8ONEHUB
# doctor also fails for other reasons, such as a test machine without systemd
doctor() { trac alpha doctor || true; }

say "the hub and the authority hold the event"
wait_for 30 "the authority has acknowledged it" field_is alpha delivered 1
start_hubs lille
wait_for 60 "alpha is connected to the hub" json_matches \
	'any(.peers[]; .member == "lille")' trac alpha peers --json
wait_for 60 "the hub has cosigned it" json_matches \
	'.vouched[] | select(.log | endswith("/alpha")) | .hubs == 1' \
	trac alpha show 5CG8ONEHUB --json
assert_json '.delivered == 1 and .at_two_hubs == 0 and .two_hubs_until == null' \
	trac alpha status --json
says "copied to another node, but some are not yet copied to two hubs" doctor

say "the scope own is configured, but all logs are kept"
assert_json '.scope == "all"' trac alpha status --json
assert_json '.scope == "own" and .in_effect == "all" and .running' trac alpha scope --json
says "all: this node keeps all logs" trac alpha scope
says "keeps all logs until it is connected to two hubs" trac alpha scope
says "all: this node keeps all logs" trac alpha scope own

say "without tracd, only the setting is known"
stop alpha
assert_json '.scope == "own" and .in_effect == null and .running == false' trac alpha scope --json
says "tracd is not running" trac alpha scope

say "a second hub"
start_hubs metz
start alpha
wait_for 60 "the scope takes effect" json_matches '.scope == "own"' trac alpha status --json
assert_json '.scope == "own" and .in_effect == "own"' trac alpha scope --json
says "own: this node keeps only its own log" trac alpha scope
wait_for 60 "two hubs hold the event" prints "two hubs hold all events recorded here" doctor

say "a setting that tracd has not read is not in effect"
sed -i 's/^scope = .*/scope = "all"/' "$WORK/alpha/tracd.conf"
assert_json '.scope == "all" and .in_effect == "own"' trac alpha scope --json
says "Run trac scope all" trac alpha scope
assert_json '.scope == "all" and .in_effect == "all"' trac alpha scope all --json
check_all
