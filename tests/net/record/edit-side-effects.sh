#!/usr/bin/env bash
# An undo or an edit changes only what it names, and a retry records nothing.
# area: record
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

first() { "$@" --json | jq -r '.events[0].reference'; }
last() { "$@" --json | jq -r '.events[-1].reference'; }
records() { assert_json ".recorded == $1" trac shop "${@:2}" --json; }
cost() { first trac shop record cost_recorded item=labour tax_included=no "amount=$1" "${@:2}"; }
# at TIME COMMAND...: the event has that time of day
at() (
	time=$1
	# shellcheck disable=SC2317  # rec() calls it
	day() { date -d "$((180 - $1)) days ago" "+%FT$time:00+01:00"; }
	"${@:2}"
)
is_logged() { commit shop && grep -aq "$1" "$WORK/shop/store/data.mdb"; }

say "the undo of a range revives nothing in it, and restores what it had corrected"
arrive 5CG1000AAA 1 && earlier=$(cost 7)
from=$(first wipe 5CG1000AAA 2)
trac shop undo "$from" && trac shop undo "$earlier"
edited=$(cost 100)
trac shop edit "$edited" amount=200
to=$(last trac shop edit "$edited" amount=300)
trac shop undo "$from-${to#*/}"
erased 5CG1000AAA false
counts I30 700
trac shop undo "$earlier"

say "a sale stays after the wipe that was recorded late"
arrive 8CC2000BBB 1
at 15:00 rec sold 8CC2000BBB 5 price=800 id=sale "${HOUSEHOLD[@]}" -q
at 10:00 wipe 8CC2000BBB 5
assert_json '.warnings + .effects == []' trac shop edit sale price=80 --json
trac shop edit 8CC2000BBB serial=8CC2999BBB
assert_json '.warnings + .effects == []' trac shop edit sale price=70 --json

say "a wipe stays before the return of its day"
arrive PF3000CCCC 1 && wipe PF3000CCCC 5 id=wipe
at 14:00 give PF3000CCCC 5 -q && at 16:00 rec returned PF3000CCCC 5 reason=after_sales
erased PF3000CCCC false
trac shop edit wipe tool=shred
erased PF3000CCCC false

say "an unchanged day keeps its time, and the time of a hand-over stays hidden"
arrive CZC4000DDD 1 && wipe CZC4000DDD 180 id=today
rec wiped CZC4000DDD 180 technique=overwrite tool=nwipe verification=no_verification result=failure
records 2 edit today "date=$(day 180)" tool=shred
erased CZC4000DDD false
ready MXL5000EEE && give MXL5000EEE 9 id=gift
records 2 edit gift "date=$(day 180)"
records 0 edit gift "date=$(day 180)"
curl_answers 200 GET /events/"$(trac shop edit gift agreement=FNE --json | jq -r '.events[0].id')" \
	--oauth2-bearer "$token"
json_matches '.time | test(":00:00")' cat "$WORK/out" || fail "$(<"$WORK/out")"

say "an event and its copy never both count"
correction=$(last trac shop edit "$(cost 100)" amount=200)
refused 65 "both count" trac shop record corrected "target=$correction" reason=did_not_occur
trac shop undo "$correction"
counts I30 10000

say "trac record keeps its options when it edits"
ready JPA6000FFF && give JPA6000FFF 9 id=strict
correct=(trac shop record corrected target=strict reason=incorrect_data warranty_months=6)
refused 65 "strict mode" "${correct[@]}" "date=$(day 1)" --strict
exits 0 "${correct[@]}" "date=$(day 8)" --strict
records 1 record edited JPA6000FFF "model=Marguerite Pro" --no-names
is_logged "Marguerite Pro" || fail "--no-names was ignored"
exits 0 trac shop record edited JPA6000FFF maker=Dell --strict
refused 0 "stay private" "${correct[@]}" "agreement=Fonds Gisele" --no-names

say "a mistyped field changes nothing"
arrive CND7000GGG 1
refused 65 modle trac shop record edited CND7000GGG maker=Dell modle=E7470 </dev/null
records 0 edit CND7000GGG maker=HP
refused 65 "is a field of an event" rec edited CND7000GGG 2 maker=Dell device_type=laptop
records 0 edit CND7000GGG maker=HP

say "a retry that names a person"
rec received VNB8000HHH 1 maker=HP donor_type=individual device_type=laptop id=arrival
for field in operator donor; do
	records 2 edit arrival "$field=Odile Vasseur"
	records 0 edit arrival "$field=Odile Vasseur"
done
records 0 edit VNB8000HHH "donor=Odile Vasseur"

say "PATCH takes a list of objects"
arrive SGH9000JJJ 1 && rec tested SGH9000JJJ 3 failed=0 id=test
api 200 PATCH /events/test '{"results": [{"function": "power", "result": "failure"}]}'
json_matches '.changed == ["results"]' cat "$WORK/out" || fail "$(<"$WORK/out")"

say "a range undoes nothing that tracd has written for a redaction"
arrive TRF1100KKK 1 lot=Kerbrat
from=$(cost 1)
trac shop privacy erase --name Kerbrat --yes
to=$(cost 2)
records 2 undo "$from-${to#*/}"
check_all
