#!/usr/bin/env bash
# Damage that any command finds raises an alert, which lasts until the repair.
# area: node
# cost: light
. "$(dirname "$0")/../begin.bash"

has_alert() { json_matches ".alerts | tostring | test(\"$1\")" trac alpha status --json; }
check_alert() {
	has_alert "$1" || fail "no alert: $(trac alpha status)"
	if trac alpha doctor >/dev/null 2>&1; then fail "trac doctor has passed"; fi
	if prints 'Nothing needs' trac alpha status; then fail "trac status sees no problem"; fi
}

make_authority
make_node workshop alpha --commune 31555
start alpha
receive alpha 5CG6001AAA
trac alpha record -q data_erased serial=5CG6001AAA maker=HP medium.serial=WD6001AAA \
	medium.type=hdd level=clear technique=overwrite tool=nwipe verification=full \
	verification_result=success result=success date=2025-03-06
trac alpha record -q made_available serial=5CG6001AAA maker=HP mode=donation date=2025-03-07 \
	recipient_type=final_user public=low_income department=31
for i in {1..9}; do trac alpha note 5CG6001AAA "$(printf 'note %0110d' "$i")" >/dev/null; done
wait_for 30 "the authority has the events" knows_all authority alpha
trac alpha indicators >/dev/null
stop alpha
cp -a "$WORK/alpha/store" "$WORK/intact"

for finder in 'show 5CG6001AAA' 'store check' "backup $WORK/usb"; do
	say "found by trac $finder"
	LC_ALL=C sed s/WD6001AAA/WD6001AAB/g "$WORK/intact/data.mdb" >"$WORK/alpha/store/data.mdb"
	rm -f "$WORK/alpha/store-damaged"
	start alpha
	# shellcheck disable=SC2086  # the command has several words
	if trac alpha $finder >/dev/null 2>&1; then fail "no damage was found"; fi
	check_alert 'damage was found'
	stop alpha
	start alpha
	trac alpha reload >/dev/null
	check_alert 'damage was found'
	stop alpha
done
trac alpha store repair --yes >/dev/null
start alpha
wait_for 60 "the events are back" shows alpha 5CG6001AAA
if has_alert 'damage was found'; then fail "the alert has outlived the repair"; fi

say "in the private database"
stop alpha # The page must be in the main file.
start alpha
zero_page_of alpha notes 0
exits 2 trac alpha store check
check_alert 'private.db is damaged'
stop alpha
trac alpha store repair --yes >/dev/null
start alpha
if has_alert 'damage'; then fail "the alert has outlived the repair: $(trac alpha status)"; fi
check_all
