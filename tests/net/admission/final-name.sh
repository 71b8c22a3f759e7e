#!/usr/bin/env bash
# Events recorded before the admission follow a workshop to its final name,
# whether its first name was taken or misspelt. Logs of other members are not
# affected.
# area: admission
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

join() { # NAME MEMBER: a home NAME that calls itself so
	trac "$1" init workshop --authority "$VKEY" --name "$2" --peer "$JOIN" --commune 31555 \
		>/dev/null
	start "$1"
}
admit() {
	trac "$1" member request -o "$WORK/request" >/dev/null
	trac authority member admit "$WORK/request"
}
rename() { # NAME MEMBER
	stop "$1"
	sed -i "s/^member *=.*/member = $2/" "$WORK/$1/tracd.conf"
	start "$1"
}
# credited NODE SERIAL MEMBER: the event is proved and was recorded by that member
credited() { trac "$1" show --detail "$2" | grep -E " $3/[0-9]+ +proved" >/dev/null; }
warned() { trac "$1" status --json | grep -F -- "$2" >/dev/null; }
calm() { ! warned "$1" "$2"; }

make_authority
make_node workshop lyon
start lyon
for serial in LYON0001 LYON0002 LYON0003 LYON0004; do receive lyon $serial; done
wait_for 20 "lyon publishes" field_is authority entries 4

say "the name is taken: another one is chosen"
join second lyon
receive second SECOND01
receive second SECOND02
if admit second >"$WORK/out" 2>&1; then fail "two members have one name"; fi
grep -F 'trac restore' "$WORK/out" >/dev/null || fail "who lost its keys is not led to restore: $(cat "$WORK/out")"
rename second lyon-2
field_is second own_size 2 || fail "what was recorded does not follow"
receive second SECOND03
admit second >/dev/null
wait_for 20 "what was recorded before arrives" field_is authority entries 7
wait_for 20 "the log of lyon arrives" field_is second entries 7
field_is second missing 0 || fail "something is missing"
for node in authority lyon second; do
	wait_for 20 "$node knows all" field_is $node entries 7
	wait_for 20 "$node credits lyon" credited $node LYON0001 lyon
	wait_for 20 "$node credits lyon-2" credited $node SECOND01 lyon-2
done

say "a typing error is put right, twice"
join third dijn
receive third THIRD001
rename third digon
receive third THIRD002
rename third dijon
field_is third own_size 2 || fail "what was recorded does not follow"
admit third >/dev/null
wait_for 20 "what was recorded before arrives" field_is authority entries 9
credited authority THIRD001 dijon || fail "dijon is not credited"

say "an admitted workshop takes the name of another: its own stays what it is"
rename third lyon
warned third 'but it was admitted as' || fail "the operator is not told at the start"
receive third THIRD003
rename third lyon
receive third THIRD004
rename third dijon
calm third 'recorded but not published' || fail "the alert stays"
wait_for 20 "what was recorded meanwhile arrives" field_is authority entries 11
for node in authority lyon second third; do
	wait_for 20 "$node knows all" field_is $node entries 11
	wait_for 20 "$node credits dijon" credited $node THIRD003 dijon
	wait_for 20 "$node credits lyon" credited $node LYON0004 lyon
done
receive lyon LYON0005
wait_for 20 "lyon goes on" field_is third entries 12

say "a home without its keys is no member, whatever its name"
stop second
mv "$WORK/second/keys" "$WORK/keys"
trac other init workshop --authority "$VKEY" --name other --peer "$JOIN" >/dev/null
cp -a "$WORK/other/keys" "$WORK/second/"
start second
warned second 'belongs to another member' || fail "the operator is not told at the start"
receive second SECOND04
stop second
rm -r "$WORK/second/keys"
mv "$WORK/keys" "$WORK/second/"
start second
calm second 'recorded but not published' || fail "the alert stays"
wait_for 20 "with its keys it goes on" field_is authority entries 13
wait_for 20 "in its own log" credited lyon SECOND04 lyon-2
check_all
