# shellcheck shell=bash
# The workshop lyon-2 has recorded events under the names of two other members.
# releases: 0.1.0

rename() {
	stop second
	sed -i "s/^member *=.*/member = \"$1\"/" "$WORK/second/tracd.conf"
	start second
}
knows_lyon() { [ "$(field second missing)" -gt 0 ]; }

make_authority
make_node workshop lyon
start lyon
for serial in LYON0001 LYON0002 LYON0003 LYON0004; do receive lyon $serial; done
wait_for 20 "lyon publishes" field_is authority entries 4
make_node workshop nantes   # never records anything

trac second init workshop --authority "$VKEY" --name lyon --peer "$JOIN" --commune 31555 \
	>/dev/null
start second
receive second SECOND01
receive second SECOND02
rename nantes
receive second SECOND03
rename lyon-2
trac second member request -o "$WORK/request" >/dev/null
trac authority member admit "$WORK/request" >/dev/null
receive second SECOND04
wait_for 20 "one event arrives" field_is authority entries 5
wait_for 20 "the head of lyon arrives, its entries do not" knows_lyon
stop second
