#!/usr/bin/env bash
# Every CSV table has the columns in csv-columns.tsv. Add a new column at the end of its line there.
# area: cli
# cost: light
. "$(dirname "$0")/../begin.bash"

table=tests/net/cli/csv-columns.tsv
while read -r command; do
	grep -q "^$command .*--csv" $table || fail "trac $command --csv is not in $table"
done < <(awk '/^\.It Cm/ { sub(/ Ar .*/, ""); sub(/.It Cm /, ""); name = $0 }
	/^\.It .*Fl -csv/ { print name }' doc/man/trac.1)

# A table without rows may have no header, so each table gets a row.
fill() {
	local serial
	for serial in 5CG8CSV001 5CG8CSV002 5CG8CSV003; do receive "$1" $serial; done
	trac "$1" record --quiet --kind transfer_sent serial=5CG8CSV002 maker=HP \
		recipient=authority nature=ownership date=2025-04-01T10:00:00Z
	trac "$1" record --quiet --kind made_available serial=5CG8CSV003 maker=HP price_cents=8000 \
		mode=solidarity_sale recipient_type=final_user public=low_income department=31 \
		date=2025-04-01T10:00:00Z
	trac "$1" requests add device_type=laptop public=low_income
	trac "$1" requests close "$(trac "$1" requests add device_type=tablet public=low_income |
		grep -om 1 'n-[0-9a-f]*')" withdrawn
} >/dev/null
# shellcheck disable=SC2086  # a command has several words
header() {
	trac "$1" $2 2>/dev/null | sed -n '1 { s/^\xef\xbb\xbf//; s/\r$//; y/;/,/; p }' || true
}

make_authority
make_node workshop shop --commune 31555
start shop
fill shop
while IFS=$'\t' read -r command columns; do
	found=$(header shop "$command")
	[ "$found" = "$columns" ] || fail "trac $command has the columns $found"
done <$table
