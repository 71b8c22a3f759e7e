# shellcheck shell=bash
# Shared by goal-ends.sh and the recipe of its fixture.

# give_four WORKSHOP: records hand-overs on the days around the start and the end of the goal
give_four() {
	local day device
	for day in 2022-12-31 2023-01-01 2027-12-31 2028-01-01; do
		device=5CG8${1^^}${day%%-*}
		exits 0 trac "$1" record received "$device" maker=HP donor_type=company \
			device_type=laptop date=2022-06-01
		exits 0 trac "$1" record ready "$device" date=2022-06-02
		exits 0 trac "$1" record given "$device" recipient_type=final_user public=low_income \
			department=31 date=$day
	done
}
