#!/usr/bin/env bash
# A serial number that a released version stored stays usable, even if a new one like it is refused.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"
export TZ=UTC
cyrillic=$'5\xd0\xa1G8TSTID2' disk=$'S3\xce\x91TSTID2' phrase='étiquette arrachée'

open_stored old-answers 0.3.0
start authority
start alpha

say "the stored devices and the stored disk get further events"
for serial in "$cyrillic" "$phrase"; do
	exits 0 trac alpha record stocked "serial=$serial" maker=HP place=shop
	assert_json '[.devices[].events[].kind] | index("received") and index("stocked")' \
		trac alpha show --json "$serial"
done
erasure=(data_erased "serial=$cyrillic" maker=HP medium.type=ssd technique=overwrite tool=nwipe
	level=clear verification=no_verification result=success)
exits 0 trac alpha record "${erasure[@]}" "medium.serial=$disk"

printf '%s\n' "$cyrillic" data_erased "medium.serial=$disk" "medium.serial=${disk}9" >"$WORK/typed"
trac alpha scan <"$WORK/typed" >"$WORK/scan" 2>&1 || true
[[ $(grep -c Greek "$WORK/scan") = 1 ]] || fail "only the new disk is refused: $(cat "$WORK/scan")"

say "other serial numbers of that kind are still refused"
refused 65 Cyrillic trac alpha record stocked "serial=${cyrillic%2}" place=shop
refused 65 phrase trac alpha record stocked 'serial=étiquette illisible au dos' place=shop
refused 65 Greek trac alpha record "${erasure[@]}" "medium.serial=${disk}9"

say "a row of a list can be accepted for a stored device"
printf '%s\n' 'kind,date,serial,maker,place' "stocked,2025-11-05,$cyrillic,HP,shop" \
	>"$WORK/list.csv"
exits 65 trac alpha import "$WORK/list.csv"
exits 0 trac alpha review --accept 1 "serial=$cyrillic"

say "the application asks about a wipe that 0.3.0 put on hold"
start held
enter_web held
says 'Device unknown: record only the disk' curl -s -b "$WORK/jar" -H 'Accept-Language: en' "${site:?}/import/decide"
check_all
