#!/usr/bin/env bash
# In a network that an older version founded, trac doctor, trac privacy and trac household --forget
# report which household details other members can read.
# area: indicators
# cost: light
# releases: 0.3.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
late_clock || exit 0

give() { # SERIAL RECIPIENT_TYPE
	trac alpha record --quiet made_available serial="$1" maker=HP mode=donation department=46 \
		recipient_type="$2" public=precarious person="Odile Petit" date=2025-03-07
	wait_for 30 "the authority has $1" shows authority "$1"
}
is_readable() { prints precarious trac authority show --json "$1"; }
# Runs trac at alpha, and prints its output as one line. doctor also fails for other reasons.
unwrapped() { { trac alpha "$@" || true; } | tr -s ' \n' ' '; }

make_older_network
make_node workshop alpha --commune 31555
start alpha

say "until the authority is known to read totals, details leave"
says "new hand-over of a device shares the household's" unwrapped privacy
trac alpha record --quiet received serial=5CG7OLDER1 maker=HP donor=21310555400017 \
	donor_type=school date=2025-03-01
give 5CG7OLDER1 final_user
wait_for 30 "a certificate" trac alpha proof --donor 21310555400017 --year 2025 --out "$WORK/proof"
pdftotext "$WORK"/proof/*.pdf - | grep -z 'dept\.[^0-9]*46' >/dev/null ||
	fail "the certificate omits the département that the log contains"
is_readable 5CG7OLDER1 || fail "an older hub could not count this household"
says "1 recorded event contains household details" unwrapped doctor
says "new hand-over of a device shares the household's" unwrapped doctor
says "tous ces champs" unwrapped privacy register
says "il reçoit aussi votre situation" unwrapped privacy agreement
says "Other members can still read the household details" unwrapped household 5CG7OLDER1 --forget

say "those of an intermediary stay all the same"
give 5CG7OLDER2 intermediary
if is_readable 5CG7OLDER2; then fail "the authority reads the household"; fi
assert_json '.forgotten and .details_in_log == false' \
	trac alpha household 5CG7OLDER2 --forget --json
says "new hand-over of a device shares the household's" unwrapped privacy

say "an hour later, only the first event is readable"
stop authority
LATE_X=400 start authority env "LD_PRELOAD=$LATE"
wait_for 60 "the authority has recorded its level" has_recorded authority 1
stop authority
start authority
wait_for 60 "new details stay" prints "referring organisation) stay on this node" unwrapped privacy
says "1 recorded event contains household details" unwrapped privacy
says "move_hand_overs" unwrapped doctor
says "encore les lire&nbsp;: 1." unwrapped privacy register

say "the advice helps"
echo 'move_hand_overs = "yes"' >>"$WORK/alpha/tracd.conf"
trac alpha reload >/dev/null
wait_for 60 "nothing is readable" prints "No recorded event contains" unwrapped doctor
says "Aucun événement déjà enregistré" unwrapped privacy register
exits 0 trac alpha privacy
if grep -i household "$WORK/out"; then fail "there is nothing to warn about"; fi
check_all
