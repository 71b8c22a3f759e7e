#!/usr/bin/env bash
# Events of one day keep the order of their recording during a quarantine and in a new epoch, so
# trac show and trac stock agree.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"

record() { trac alpha record --quiet --kind "$1" serial="$2" maker=HP "${@:3}"; }
lend() {
	receive alpha "$1"
	record stocked "$1" place=shop date=2025-03-06
	record made_available "$1" mode=loan recipient_type=intermediary department=59 \
		public=association date=2025-04-02T14:00:00Z
}
# The return has no time of day, so only its position in the log places it after the loan.
take_back() { # SERIAL, the number of devices in stock afterwards
	record returned "$1" reason=loan_ended date=2025-04-02
	assert_json '.devices[0].state == "returned"' trac alpha show "$1" --json
	assert_json ".held == $2" trac alpha stock --json
}

make_authority
make_node workshop alpha --commune 59350
start alpha
lend 5CG8301AAA
lend 5CG8302AAA
wait_for 20 "the authority has the loans" shows authority 5CG8302AAA made_available

say "the high-water mark is lost and a peer does not answer, so events go to the holding log"
stop alpha
rm -rf "$WORK/alpha.fence"
next_port
sed -i "s/^peers = {/peers = {\"$(printf '%064d' 1)@127.0.0.1:$PORT\", /" "$WORK/alpha/tracd.conf"
start alpha
wait_for 20 "the quarantine" field_is alpha quarantine true
take_back 5CG8301AAA 1

say "the workshop continues in a second epoch"
trac alpha recover --new-epoch --reason lost-disk --yes -o "$WORK/epoch" >/dev/null
trac authority member epoch "$WORK/epoch" >/dev/null
wait_for 20 "the second epoch" prints '"epoch": *2' trac alpha recover --json
wait_for 20 "the consent" trac alpha recover --consent --yes
wait_for 20 "the end of the quarantine" field_is alpha quarantine false
take_back 5CG8302AAA 2
check_all
