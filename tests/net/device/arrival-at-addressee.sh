#!/usr/bin/env bash
# An arrival at the addressee of an open shipment is its reception, whatever origin was typed.
# area: device
# cost: light
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/device/network.bash
. tests/net/device/network.bash
confirming disputed
exec </dev/null
network alpha beta

later=5CG7101AAA same_day=8CC7102BBB listed=PF37103CCC collected=CND7104DDD proposed=2UA7105EEE
morning=MXL7106FFF confirmed=CZC7107GGG
all=("$later" "$same_day" "$listed" "$collected" "$proposed" "$morning" "$confirmed")
for s in "${all[@]}"; do
	arrive alpha "$s" 02
	wipe alpha "$s" 03 success
	[ "$s" = $confirmed ] || tell alpha "$s" 05T15:00 transfer_sent recipient=beta nature=ownership
done
settle

say "a script is not asked for a donor"
refused 0 "received from" trac beta record --dry-run received serial=$proposed
! grep donor "$WORK/err" || fail "the device is taken for a donation"
trac beta record --quiet --strict received $proposed date=2026-03-07

say "the addressee records donations"
arrive_other beta $later 07
arrive_other beta $same_day 05
arrive_other beta $morning 05T09:00
tell beta $collected 06 collected donor=$OTHER_DONOR donor_type=company origin_commune=31254 \
	count=1 waste_status=product
arrive_other beta $collected 07
printf '%s\n' kind,serial,maker,origin,donor_type,date \
	"received,$listed,HP,external,company,2026-03-07" >"$WORK/list.csv"
trac beta import "$WORK/list.csv" --donor $OTHER_DONOR >/dev/null
arrive_other beta $confirmed 07 2>/dev/null
settle
trac alpha disputes --confirm $confirmed --quiet
settle

assert_json '.held == 7 and .with_data == 0' trac beta stock --json
assert_json '.held == 0' trac alpha stock --json
assert_json '.limbo == []' trac hub overdue --json
assert_json '.disputes == []' trac hub disputes --json
indicator_is hub I01 7
for s in "${all[@]}"; do give beta "$s" 09; done
settle
assert_json '.alarms == []' trac hub alarms --json
assert_json '.erased == 7 and .distributed == 7' certificate alpha "${all[@]}"
assert_json '.devices == []' trac beta stock --json
if json_matches '.arrived > 0' trac beta certificate --donor $OTHER_DONOR --year 2026 \
	-o "$WORK/other" --json; then fail "the donor that the addressee typed has a device"; fi

say "a later donation is a new one"
arrive_other beta $later 20
data_is beta $later to_erase
settle
indicator_is hub I01 8
check_all
