#!/usr/bin/env bash
# An upgraded workshop links the private codes of 1.0.0, so that every node finds the devices.
# area: query
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/query/coded.bash

open_stored private-serials 1.0.0
for node in authority hub spare alpha beta; do start $node; done

say "every workshop finds the devices"
start_workshops gamma
for node in gamma alpha beta; do
	wait_for 60 "$node has one history" is_failed "$node" PFOMEGA1 beta
done
for typed in DISKOMEGA7:beta QUELENNEC:alpha; do
	wait_for 60 "gamma finds ${typed%:*}" is_failed gamma "${typed%:*}" "${typed#*:}"
done

say "a hub finds them, and a device that is received now has one history"
accept QUELENNEC
for typed in PFOMEGA1 DISKOMEGA7 QUELENNEC; do
	wait_for 60 "the hub finds $typed" is_failed hub "$typed" beta
done
says DISKOMEGA7 trac hub show DISKOMEGA7
wait_for 30 "the hub counts each device once" counts hub 3
printf 'serial\nPFOMEGA1\n' >"$WORK/list.csv"
trac hub proof --devices "$WORK/list.csv" --pending --out "$WORK/proof" >/dev/null
says PFOMEGA1 pdftotext "$WORK/proof"/*.pdf -

say "only serial numbers are linked, and only once"
size=$(field alpha own_size)
stop alpha
start alpha
field_is alpha own_size "$size" || fail "a restart has recorded more links"
for text in PFOMEGA QUELENNEC DISKOMEGA "$(code_of PCCHERIF | cut -c3-)"; do
	logs_lack "$text" || fail "$text is in a log"
done

say "a link is redacted with its name, and the history stays whole"
for node in alpha beta; do
	wait_for 60 "$node erases the name" trac "$node" erase --name PFOMEGA1 --yes
	wait_for 60 "a hub has approved" json_matches '.erased > 0 and .waiting == 0' \
		trac "$node" erase --status --json
done
wait_for 60 "the hub has one history" is_failed hub DISKOMEGA7 beta
check_all
