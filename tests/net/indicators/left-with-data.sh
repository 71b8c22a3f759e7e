#!/usr/bin/env bash
# I03d counts every device whose hand-over to a final user has raised an alarm.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
network alpha

lend() {
	tell alpha "$1" "$2" made_available mode=loan recipient_type=final_user public=everyone \
		department=31 2>/dev/null
}
# counts ALARMS I03D
counts() {
	settle
	for node in alpha hub; do
		assert_json "(.alarms | length) == $1" trac $node alarms --json
		indicator_is $node I03d "$2"
	done
}

say "a wiped laptop and a screen have no data"
arrive alpha 5CG1230AAA 02
wipe alpha 5CG1230AAA 03 success
give alpha 5CG1230AAA 04
tell alpha CN41231BBB 02 received donor_type=company device_type=screen
give alpha CN41231BBB 04
counts 0 0

say "nobody has recorded a wipe or a disk"
arrive alpha 8CC1232CCC 02
lend 8CC1232CCC 03
counts 1 1

say "a wipe after the loan ends the alarm, but does not change the past"
tell alpha 8CC1232CCC 05 returned reason=loan_ended
wipe alpha 8CC1232CCC 06 success
counts 0 1

say "a laptop that was lent erased is given with the borrower's data, and counts once"
arrive alpha PF31233DDD 02
wipe alpha PF31233DDD 03 success
for day in 4 6; do
	lend PF31233DDD 0$day
	tell alpha PF31233DDD 0$((day + 1)) returned reason=loan_ended
done
give alpha PF31233DDD 09 2>/dev/null
counts 2 2
check_all
