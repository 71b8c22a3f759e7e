# shellcheck shell=bash
# A network whose log has the household of one hand-over.
# releases: 0.3.0-early

make_authority
make_node workshop alpha --commune 31555
start alpha
trac alpha record --quiet received serial=5CG7OLDER1 maker=HP origin=external \
	donor=21310555400017 donor_type=school date=2025-03-01
trac alpha record --quiet made_available serial=5CG7OLDER1 maker=HP mode=donation department=46 \
	recipient_type=final_user public=precarious date=2025-03-07
wait_for 30 "the authority has the events" field_is authority entries 2
