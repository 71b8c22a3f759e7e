#!/usr/bin/env bash
# The stock and I28 read the sensitivity in the announcement of one device, of a list or of a lot,
# whenever it is recorded or corrected, and also if release 1.2.0 recorded it. So do the warnings.
# The arrivals stay the same.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
. tests/net/device/announcements.bash
exec </dev/null

correct() { trac $node record --quiet corrected target="$1" reason=incorrect_data "${@:2}"; }
# are_ready COUNT: the stock, I28, and the history and the warnings of each device agree
are_ready() {
	local serial below
	assert_json "(.devices | length) == $1" trac $node stock --step ready --json
	indicator_is $node I28 "$1"
	trac $node stock --json | jq -r '.devices[] | "\(.device) \(.below_level)"' >"$WORK/stock"
	while read -r serial below; do
		assert_json ".devices[0].below_level == $below" trac $node show "$serial" --json
		[ "$below" = true ] || continue
		refused 65 below_level trac $node record --strict given "$serial" \
			recipient_type=final_user public=low_income department=31
	done <"$WORK/stock"
}
# Prints the arrivals, by the type that the announcements state.
others() {
	trac $node indicators I01 --by month,type --json |
		jq -c '.figures[] | [.id, .group, .numerator]'
}

node=shop
trac shop init standalone --name shop --commune 31555 >/dev/null
start shop

say "a list is recorded after the arrivals, undone and restored"
for serial in 5CG1111AAA 8CC2222BBB CND3333CCC; do refurbish $serial; done
are_ready 3
others >"$WORK/before"
announce_two list 09 5CG1111AAA 8CC2222BBB
are_ready 1
assert_json '(.devices | length) == 3' trac shop stock --lot L1 --json
correct list id=undo
are_ready 3
correct undo
are_ready 1

say "the announcement of one device changes no arrival either"
announce_one CND3333CCC
are_ready 0
indicator_is shop I02 0
others | diff "$WORK/before" - || fail "the arrivals have changed"

say "an arrival keeps nothing of an announcement that is undone"
announce_one PF4444DDDD id=one
announce_two two 01 MXL5555EEE CZC6666FFF
refurbish PF4444DDDD
refurbish MXL5555EEE
refurbish CZC6666FFF sensitivity=standard
are_ready 0
correct one
are_ready 1
correct two
are_ready 3
trac shop indicators --recompute >/dev/null

say "a publication reads the lists too, and the comparison with it finds their devices"
trac shop indicators --publish "$WORK/then" >/dev/null
announce_two late 09 PF4444DDDD MXL5555EEE
are_ready 1
assert_json '.figures[0].numerator == 3' trac shop indicators I28 --at "$WORK/then" --json
trac shop indicators diff "$WORK/then" >"$WORK/said"
grep -q '^2 devices changed' "$WORK/said" || fail "$(<"$WORK/said")"

say "the announcement of a lot applies to earlier and later arrivals, and to no other lot"
announce_lot other L9
are_ready 1
announce_lot whole L1
refurbish 2UA7777GGG
are_ready 0
trac shop indicators --recompute >/dev/null
correct whole
are_ready 2

say "release 1.2.0 has recorded the announcements and the arrivals"
check_all
node=old
open_stored announcements 1.2.0
start old
are_ready 0
assert_json '.figures[0].numerator == 1' trac old indicators I01 --agreement SIEG --json
check_all
