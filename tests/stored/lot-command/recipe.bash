# shellcheck shell=bash
# One command has recorded the wipes of a lot.
# releases: 1.4.0

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
trac alpha record --quiet received 5CG4000AAA maker=HP lot=L1 donor_type=company
trac alpha record --quiet received 5CG4000BBB maker=HP lot=L1 donor_type=company
assert_json '.recorded == 2' trac alpha record wiped --lot L1 medium.type=hdd technique=overwrite \
	tool=nwipe verification=full result=success date=2027-01-15 --json
