# shellcheck shell=bash
# A network whose log has the households of its hand-overs, a need and an opinion.
# releases: 0.3.0-early

make_authority
start_hubs lille
for node in alpha beta; do
	make_node workshop $node --commune 31555
	keep_all_logs $node
	start $node
done
tests/lib/hand_overs.py lives 120 >"$WORK/events"
trac alpha record --no-names - <"$WORK/events" >/dev/null
given=$(tests/lib/hand_overs.py given "$WORK/events" serial 0)
trac alpha record --quiet need_requested need=n-7f3a9c21 device_type=laptop public=low_income \
	date=2026-10-01
trac alpha record --quiet satisfaction_recorded serial="$given" maker=HP score=4 answers=1 \
	grid=fne-1 date=2026-11-30
for node in lille beta; do
	wait_for 60 "$node has all events" field_is $node entries "$(field alpha entries)"
done
