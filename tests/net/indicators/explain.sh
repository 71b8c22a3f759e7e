#!/usr/bin/env bash
# A figure leads to the devices that it counted, and each of these to its life. Figures are grouped
# by several things at once; what cannot be answered is refused with its reason.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"

# give NAME SERIAL DAY DEPARTMENT PUBLIC: the life of a laptop, from a school to a household
give() {
	trac "$1" record --quiet --kind received serial="$2" maker=HP origin=external \
		donor_type=school origin_commune=47001 device_type=laptop date=2026-02-02 \
		commune=31555
	trac "$1" record --quiet --kind refurbished_declared serial="$2" maker=HP \
		date=2026-02-20 commune=31555
	trac "$1" record --quiet --kind made_available serial="$2" maker=HP mode=donation \
		recipient_type=final_user public="$5" department="$4" date="$3" commune=31555
}
# value FIGURE OPTION...: one figure at the hub
value() { trac hub indicators --csv "$@" | awk -F, 'NR == 2 { print $3 }'; }
query_fails() {
	local code=0 reason=$1
	shift
	trac hub indicators "$@" >/dev/null 2>"$WORK/err" || code=$?
	[ "$code" -ge 64 ] || fail "accepted (exit $code): indicators $*"
	grep -q -- "$reason" "$WORK/err" || fail "no \"$reason\": indicators $*: $(cat "$WORK/err")"
}

make_authority
next_port
make_node hub hub --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start hub
make_node workshop alpha --commune 31555
make_node workshop beta --commune 82121
start_before_report alpha
start_before_report beta
give alpha 5CGEXP0001 2026-03-05 82 low_income
give alpha 5CGEXP0002 2026-03-07 82 precarious
give beta 5CGEXP0003 2026-03-06 82 low_income
give beta 5CGEXP0004 2026-03-06 31 low_income
give beta 5CGEXP0005 2026-04-01 82 low_income
give beta 5CGEXP0006 2026-03-06 82 everyone
report_households hub alpha beta

asked=(--destination 82 --year 2026)
[ "$(value I03 "${asked[@]}")" = 4 ] || fail "I03 is $(value I03 "${asked[@]}")"
# a hub knows only the totals, and a workshop its own households
assert_json '.complete and ([.counted[] | .device // .structure] | sort
	== ["alpha", "beta", "beta"])' \
	trac hub indicators explain I03 "${asked[@]}" --json
trac alpha indicators explain I03 "${asked[@]}" --csv >"$WORK/list"
serials=$(awk -F, 'NR > 1 { gsub(/"/, ""); print $4 }' "$WORK/list" | paste -sd' ')
[ "$serials" = "5CGEXP0002 5CGEXP0001" ] || fail "not these, newest first: $serials"

# each leads to its life
while IFS=, read -r reference _ structure serial _; do
	trac hub show "${reference//\"/}" >"$WORK/life" || fail "trac show $reference"
	grep -q "${serial//\"/}" "$WORK/life" || fail "$reference is not about $serial"
	[[ ${reference//\"/} = "${structure//\"/}"/* ]] || fail "$reference is not of $structure"
done < <(tail -n +2 "$WORK/list" | tr -d '\r')

trac hub indicators explain i03t --month 2026-03 --limit 2 >"$WORK/list"
grep -q '2 of 5' "$WORK/list" || fail "the limit is not told"
trac hub indicators explain I03t --json >"$WORK/list"
grep -q '"found": 6' "$WORK/list" || fail "found: $(cat "$WORK/list")"
grep -q '"complete": true' "$WORK/list" || fail "the list is not the figure"

# a share lists its numerator
trac hub indicators explain I06 >"$WORK/list"
grep -q '6 / 6' "$WORK/list" || fail "no denominator"

# several dimensions
[ "$(value I03 --by year,destination)" = 1 ] || fail "by year and destination"
trac beta indicators I03 --member beta --by public,month,destination --csv >"$WORK/list"
grep -q '"low_income","2026-03","82"' "$WORK/list" || fail "three dimensions: $(cat "$WORK/list")"
trac alpha indicators I03 --by donor-type --json | tr -d ' \n' >"$WORK/list"
grep -q '"groups":{"donor-type":"school"}' "$WORK/list" || fail "groups: $(cat "$WORK/list")"

# inhabitants and fragility come from files of others, as they are
printf 'Code département;Nom;Population municipale;IFN\r\n31;Haute-Garonne;1 434 367;4,2\r\n%s' \
	$'82;Tarn-et-Garonne;260 669;\r\n;Total;1 695 036;\r\n' >"$WORK/insee.csv"
printf 'dep,ifn\n82,"6,3"\n48,6.7\n' >"$WORK/ifn.csv"
trac hub indicators --population "$WORK/insee.csv" --population "$WORK/ifn.csv" --csv >"$WORK/list"
tr -d '\r' <"$WORK/list" | tail -n +2 >"$WORK/rows"
diff - "$WORK/rows" <<'E' || fail "I23"
48,"Lozère",0,,,6.7,0,true,exact,0
82,"Tarn-et-Garonne",4,260669,0.15,6.3,1,false,exact,4
31,"Haute-Garonne",1,1434367,0.01,4.2,1,false,exact,1
E
for option in --at --publish --threshold; do
	exits 64 trac hub indicators --population "$WORK/insee.csv" $option 7
	grep -q -- "Remove $option" "$WORK/err" || fail "$option is not named"
done
exits 64 trac hub indicators --threshold 7
printf 'departement,population\n31,12\n31,13\n' >"$WORK/twice.csv"
query_fails "line 3: .*twice" --population "$WORK/twice.csv"
query_fails "population" --population "$WORK/rows"
query_fails "population" I23

query_fails "counts donors" explain I24d
query_fails "today's situation" explain I28 --month 2026-03
query_fails "broken down by destination" explain I01 --destination 82
query_fails "no indicator" explain I99
query_fails "no indicator" I99
query_fails "appears twice" I03 --by month,month
query_fails "at most three" I03 --by month,type,origin,member
query_fails "cannot be combined" I03 --month 2026-03 --from 2026-01
query_fails "needs\|single target" I04 --by month
check_all
