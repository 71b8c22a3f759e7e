#!/usr/bin/env bash
# A released hub, which matches names differently, checks and confirms this version's erasures.
# area: privacy
# cost: light
# releases: 0.3.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh

need_released
is_erased() { ! grep -rqsaF "$1" "$WORK/alpha" "$WORK/authority"; }

BIN=${release[0.3.0]}
make_authority
BIN=$TODAY
make_node workshop alpha --commune 59350
start alpha
for device in 5CG8OLD001=Nguyễn 5CG8OLD002=Nguyễn 5CG8OLD003=Иванов 5CG8OLD004=Петров; do
	trac alpha record --quiet --no-names received serial="${device%=*}" maker=HP \
		origin=external donor_type=company lot="${device#*=}"
done
wait_for 20 "the hub has the events" field_is authority entries 4

# the refusal comes from the released hub, in its wording
refused 77 "alpha/1 says this name, too" trac alpha erase alpha/0 --name Nguyen --yes
exits 0 trac alpha erase --name Nguyen --yes
exits 0 trac alpha erase --name Иванов --yes
for name in Nguyễn Иванов; do wait_for 60 "$name is in no file" is_erased "$name"; done
says Петров trac alpha show 5CG8OLD004 --json
