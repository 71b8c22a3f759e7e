#!/usr/bin/env bash
# A return offers the reasons that fit where the device was, and it counts once.
# area: device
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
LOST=5CG1000AA1 PARTNER=5CG2000BB2 SOLD=5CG3000CC3 LENT=5CG4000DD4
HOUSEHOLD=(recipient_type=final_user public=low_income department=31)

make_authority
start_hubs hub
make_node workshop lac --commune 31555
start lac
enter_web lac
for serial in $LOST $PARTNER $SOLD $LENT; do
	arrive lac "$serial" 02
	wipe lac "$serial" 03 success
done
tell lac $LOST 05 lost nature=loss
tell lac $PARTNER 05 made_available mode=donation recipient_type=intermediary public=association \
	department=31
tell lac $SOLD 05 made_available mode=solidarity_sale price=80 "${HOUSEHOLD[@]}"
tell lac $LENT 05 made_available mode=loan "${HOUSEHOLD[@]}"

get() { curl -sL -b "$WORK/jar" -H 'Accept-Language: en' "$site$1"; }
# offers SERIAL REASONS NUMBERS: the application and trac scan offer exactly these reasons
offers() {
	local seen
	seen=$(get "/device/$1?act=returned" | sed -n 's/.*name="a.reason" value="\([a-z_]*\).*/\1/p' | xargs)
	[ "$seen" = "$2" ] || fail "the application offers for $1: $seen"
	trac lac scan <<<"$1"$'\nreturned' &>"$WORK/scan" || true
	seen=$(grep -B 1 '^Why did it come back' "$WORK/scan" | sed '$d' | tr -cs 0-9 ' ' | xargs)
	[ "$seen" = "$3" ] || fail "trac scan offers for $1: $(cat "$WORK/scan")"
}
offers $LOST found 6
offers $PARTNER "after_sales delivery_error from_partner" "1 4 7"
offers $SOLD "after_sales donated_back delivery_error refunded" "1 3 4 8"
offers $LENT "after_sales loan_ended delivery_error" "1 2 4"

say "work on a lost device, or its arrival, leads to its return"
says "Has it been found?" get /device/$LOST
for action in received wiped; do
	says "first take it back, with the reason" get "/device/$LOST?act=$action"
done
for words in "stored place=shop" "received donor_type=company" \
	"wiped medium.serial=WD$LOST technique=overwrite tool=nwipe verification=no_verification
		medium.type=hdd result=success"; do
	action=${words%% *}
	# shellcheck disable=SC2086  # several fields
	refused 65 already_gone trac lac record "$action" $LOST ${words#* } date=2026-03-09 --strict
done
exits 65 trac lac record received $LOST donor_type=company date=2026-03-09
grep -q "trac record returned $LOST reason=found" "$WORK/err" || fail "no advice: $(cat "$WORK/err")"
exits 0 trac lac record returned $LOST reason=found date=2026-03-09 --strict
wipe lac $LOST 10 success
tell lac $LOST 11 made_available mode=solidarity_sale price=60 "${HOUSEHOLD[@]}" --strict

say "a reason that would count the device twice must be confirmed, and can be corrected"
for serial in $PARTNER $LENT; do
	refused 65 wrong_reason trac lac record returned "$serial" reason=donated_back --strict
done
refused 65 wrong_reason trac lac record returned $SOLD reason=found --strict
assert_json '.warnings[0].code == "wrong_reason"' \
	trac lac record returned $PARTNER reason=donated_back date=2026-03-20 --json \
	confirm=wrong_reason
exits 0 trac lac edit "$(jq -r '.events[0].reference' "$WORK/out")" reason=from_partner
tell lac $SOLD 20 returned reason=refunded --strict
says "came back: given back by the partner" trac lac show $PARTNER

counts() {
	json_matches '[.figures[] | {(.id): .numerator}] | add |
		.I01 == 4 and .I03t == 2 and .I08l == 0 and .I08u == 2' \
		trac "$1" indicators I01 I03t I08l I08u --json
}
counts lac || fail "the workshop: $(trac lac indicators I01 I03t I08l I08u)"
wait_for 60 "the hub counts each device once" counts hub
assert_json '.devices[0].holder == "lac"' trac hub show $PARTNER --json
