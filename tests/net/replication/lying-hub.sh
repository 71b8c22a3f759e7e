#!/usr/bin/env bash
# A hub lies to a workshop that asks it: it leaves an event out, answers about another device, or
# shows an old state. The workshop shows the truth that the other hub tells, and names the liar.
# area: replication
# cost: light
. "$(dirname "$0")/../begin.bash"
need_built liar/tracd
LIAR=$(cd "$BUILD/liar" && pwd)

# start_liar LIE: metz runs as a hub that lies so (tests/lib/liar.c)
start_liar() {
	LIE=$1 DEVICE=5CG8LIE00 BIN=$LIAR start metz
	wait_for 20 "alpha is linked with both hubs" linked
}
linked() { field_is alpha nodes 3; }
# fails_to_erase SERIAL HOW: gamma receives it and erases its disk; then it says that this does not
# hold: the erasure of the device failed, or of its disk alone, or it never took place. $last is the
# number of that event.
fails_to_erase() {
	local disk=(medium.serial="D$1" medium.type=ssd) with=(serial="$1" maker=HP)
	local wipe=(level=clear technique=overwrite tool=nwipe verification=full)
	receive gamma "$1"
	trac gamma record --quiet --kind identified "${with[@]}" device_type=laptop "${disk[@]}"
	trac gamma record --quiet --kind data_erased "${with[@]}" "${disk[@]}" "${wipe[@]}" \
		verification_result=success result=success
	last=$(field gamma own_size)
	case $2 in
	device) trac gamma record --quiet --kind data_erased "${with[@]}" "${disk[@]}" \
		"${wipe[@]}" verification_result=failure result=failure ;;
	disk) trac gamma record --quiet --kind data_erased "${disk[@]}" "${wipe[@]}" \
		verification_result=failure result=failure ;;
	never) trac gamma record --quiet --kind corrected target="gamma/$((last - 1))" \
		reason=did_not_occur ;;
	esac
}
vouched() {
	[ "$(trac gamma show "$1" --json | awk -v log_="\"$NETWORK/gamma\"" -F '[:,]' '
		/"log": / { on = index($0, log_) }
		on && /"hubs": / { gsub(/ /, "", $2); print $2; exit }')" = 2 ]
}
# tells_truth SERIAL: alpha shows that there are data on it
tells_truth() { trac alpha show "$1" >"$WORK/show" 2>&1 && grep -E 'DATA ON IT|NO VALID WIPE' "$WORK/show"; }
# compares SERIAL: alpha shows it, and does not say that it had only the word of metz
compares() { tells_truth "$1" || ! grep 'Results from hub metz alone' "$WORK/show"; }
# names_metz SERIAL WORDS: alpha asks once more, and says that of metz
names_metz() { tells_truth "$1" && grep "hub metz:* $2" "$WORK/alpha/tracd.log"; }
# lies HOW WORDS: metz lies about the device of which this was said, and alpha says so of metz
lies() {
	: >"$WORK/shown"
	# each of the three hubs is asked first in turns
	for _ in 1 2 3; do
		wait_for 20 "lille answers in time" compares "5CG8LIE$1"
		grep -q -E 'DATA ON IT|NO VALID WIPE' "$WORK/show" || fail "alpha believes metz: $(cat "$WORK/show")"
		cat "$WORK/show" >>"$WORK/shown"
	done
	wait_for 20 "alpha names metz" names_metz "5CG8LIE$1" "$2"
	! grep 'hub lille' "$WORK/alpha/tracd.log" | grep -v 'is silent' || fail "lille is accused, too"
}

make_authority
start_hubs lille metz
for name in alpha gamma; do
	make_node workshop $name --commune 31555
	start $name
	wait_for 20 "$name keeps its own" field_is $name scope own
done
receive gamma 5CG8LIE00
receive alpha 5CG8OWN00
declare -A said received
for how in device disk never; do
	fails_to_erase "5CG8LIE$how" $how
	said[$how]=$last
	received[$how]=$((last - 3))
done
wait_for 20 "both hubs vouch for it" vouched 5CG8LIEnever

say "it leaves out what says that an erasure does not hold"
stop metz
start_liar less
for how in device disk never; do lies $how "omitted event gamma/${said[$how]}"; done
while IFS='|' read -r lie how what words; do
	say "$what"
	stop metz
	start_liar "$lie"
	lies "$how" "$words"
	[ "$lie" != refuse ] || ! grep 'one hub' "$WORK/shown" || fail "no other hub is asked"
done <<END
other|device|it answers about another device|omitted event gamma/${received[device]}
empty|disk|it knows nothing|omitted event gamma/${received[disk]}
refuse|disk|it refuses: the next hub is asked|it does not want to
old|disk|it shows an old state|the hub's answer was rejected as out of date
END
trac alpha status --json | grep 'hub metz omitted' >/dev/null || fail "the operator is not told"
check_all
