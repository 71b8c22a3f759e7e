#!/usr/bin/env bash
# The README's terminal example prints what the README shows, and its commands for a new workshop
# end with an erased disk.
# area: cli
# cost: light quick
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
PATH=$BIN:$PATH

make_authority
start_hubs hub
for name in atelier-a atelier-b; do
	make_node workshop $name --commune 31555
	start $name
done
record() { exits 0 trac "$1" record "$2" 5CG8301XYZ "date=2026-11-$3" "${@:4}"; }
record atelier-a received 12 maker=HP donor_type=local_authority
record atelier-a described 13T09:00 device_type=laptop model='EliteBook 840 G5' \
	medium.serial=S4EUNX0M716 medium.type=ssd
echo "S4EUNX0M716: erased and verified" >"$WORK/report.txt"
record atelier-a wiped 13T10:00 level=purge technique=block_erase tool=nwipe verification=full \
	verification_result=success result=success attachment="$WORK/report.txt"
record atelier-a sent 20 recipient=atelier-b nature=ownership
wait_for 30 "atelier-b knows of the shipment" shows atelier-b 5CG8301XYZ transfer_sent
record atelier-b arrived 23
record atelier-b tested 25T09:00 failed=0
record atelier-b ready 25T10:00 warranty_months=6

# shellcheck disable=SC2016  # fences of Markdown
sed -n '/^```console$/,/^```$/{//!p}' README.md | awk -v to="$WORK/example" '
	/^[a-z-]+\$ / { n++; print >(to n ".command"); next }
	{ print >(to n ".output") }'
# matches EXAMPLE: runs its command at a terminal. In the README, "..." stands for the last lines.
matches() {
	local command expected shown
	command=$(<"$1.command") expected=$(<"$1.output")
	local -x TRAC_HOME=$WORK/${command%%\$*}
	shown=$(tests/net/cli/terminal.py -- sh -c "${command#*\$ }")
	[[ $shown = "$expected" || ($expected = *... && $shown = "${expected%...}"*) ]]
}
matches "$WORK/example1" || fail "the first example prints something else"
for n in 2 3; do
	wait_for 30 "example $n prints what the README shows" matches "$WORK/example$n"
done
[ ! -e "$WORK/example4.command" ] || fail "the README has an example that is not tested"

say "a new workshop"
exits 0 trac new init standalone --name New --commune 31555
start new
sed -n '/^sudo trac init/,/^trac web/{//!p}' README.md >"$WORK/commands"
promised=$(sed -n 's/^trac show .*# //p' "$WORK/commands")
[[ $promised = *erased* ]] || fail "the README promises: $promised"
TRAC_HOME=$WORK/new says "$promised" sh -e "$WORK/commands"
