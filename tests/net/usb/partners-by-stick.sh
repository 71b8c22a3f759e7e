#!/usr/bin/env bash
# A workshop without a network learns by a stick who else knows its devices, and who sends it any:
# hubs answer, and the logs of these partners come along. Those of others stay away.
# area: usb
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

may_be_apart || exit 0
STICK=$WORK/stick
mkdir "$STICK"
sync_at() { for name in "$@"; do trac "$name" sync --quiet "$STICK"; done; }
history_has() { trac "$1" show "$2" 2>/dev/null | grep -q "$3"; }
holds() { # NODE MEMBER ENTRIES: how many entries of that member's log the node holds
	[ "$(trac "$1" members --json | /usr/bin/python3 -c "import json, sys
print(next(m['held'] for m in json.load(sys.stdin)['members'] if m['name'] == '$2'))")" = "$3" ]
}

make_authority
start_hubs lille metz
for name in beta gamma delta; do
	make_node workshop $name --commune 59350
	start $name
	receive $name "5CG7X${name^^}1"
	wait_for 20 "lille has what $name recorded" history_has lille "5CG7X${name^^}1" $name
done
trac alpha init workshop --authority "$VKEY" --name alpha --commune 59350 >/dev/null
start alpha unshare -rn
sync_at alpha
trac authority sync --quiet "$STICK"
trac authority member admit alpha >/dev/null
sync_at authority alpha

say "a new workshop keeps what concerns it, and not the logs of the whole country"
wait_for 20 "lille knows alpha" prints '"alpha"' trac lille members --json
sync_at lille alpha lille alpha
for name in beta gamma delta; do holds alpha $name 0 || fail "alpha holds the log of $name"; done

say "who sends it a device is a partner: its bench shows the life before the device comes"
trac beta record --quiet --kind transfer_sent serial=5CG7XBETA1 maker=HP recipient=alpha \
	nature=ownership date=2025-03-06T10:00:00Z
wait_for 20 "lille knows the shipment" history_has lille 5CG7XBETA1 'ent to alpha'
sync_at lille alpha
history_has alpha 5CG7XBETA1 'ent to alpha' || fail "alpha does not show what beta sends it"
holds alpha beta 2 || fail "alpha does not keep the log of beta"

say "so is who recorded something about a device that came to it"
receive alpha 5CG7XGAMMA1
sync_at alpha lille alpha
history_has alpha 5CG7XGAMMA1 gamma || fail "alpha does not show what gamma recorded"
holds alpha delta 0 || fail "alpha holds the log of delta"

say "a device that nobody else knows brings no partner"
receive alpha 5CG7XALPHA1
sync_at alpha lille alpha lille alpha
holds alpha delta 0 || fail "alpha holds the log of delta"
check_all
