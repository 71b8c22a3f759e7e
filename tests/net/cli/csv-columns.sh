#!/usr/bin/env bash
# Every CSV column of a released version keeps its position: new columns come at the end.
# area: cli
# cost: light
# releases: each
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
need_released
commands=(
	'alarms --csv' 'members --csv' 'members --csv --detail' 'overdue --csv' 'reassess --csv'
	'indicators --csv' 'indicators --csv --by month' 'indicators explain I01 --csv'
	'requests --csv' 'requests --closed --csv' 'stock --csv' 'stock --csv --way sold'
	'workshops all --csv' 'export devices --as csv' 'export events --as csv'
	'export devices --as appareils' 'export events --as evenements' 'export reuse'
)
while read -r command; do
	[ "$command" != show ] || continue # No released version has its CSV form.
	[[ " ${commands[*]}" = *" $command "*--csv* ]] || fail "trac $command --csv is not in this test"
done < <(awk '/^\.It Cm/ { sub(/ Ar .*/, ""); sub(/.It Cm /, ""); name = $0 }
	/^\.It Fl -csv/ { print name }' doc/man/trac.1)

# A table without rows may have no header, so each table gets a row.
fill() {
	local serial
	for serial in 5CG8CSV001 5CG8CSV002 5CG8CSV003; do receive "$1" $serial; done
	trac "$1" record --quiet --kind transfer_sent serial=5CG8CSV002 maker=HP \
		recipient=authority nature=ownership date=2025-04-01T10:00:00Z
	trac "$1" record --quiet --kind made_available serial=5CG8CSV003 maker=HP price_cents=8000 \
		mode=solidarity_sale recipient_type=final_user public=low_income department=31 \
		date=2025-04-01T10:00:00Z
	trac "$1" requests add device_type=laptop public=low_income || return 0
	trac "$1" requests close "$(trac "$1" requests add device_type=tablet public=low_income |
		grep -om 1 'n-[0-9a-f]*')" withdrawn
} &>/dev/null
# shellcheck disable=SC2086  # a command has several words
header() {
	trac "$1" $2 2>/dev/null | sed -n '1 { s/^\xef\xbb\xbf//; s/\r$//; y/;/,/; p }' || true
}

make_authority
declare -A compared=()
for version in "${!release[@]}"; do
	node=shop-${version//./-}
	make_node workshop "$node" --commune 31555
	older "$node"
	BIN=${release[$version]}
	start "$node"
	fill "$node"
	declare -A before=()
	for command in "${commands[@]}"; do before[$command]=$(header "$node" "$command"); done
	stop "$node"
	BIN=$TODAY
	start "$node"
	for command in "${commands[@]}"; do
		old=${before[$command]}
		[[ $old = *,* ]] || continue
		case $version:$command in
		# This column moved to the end, which restored the positions of 1.2.0.
		1.3.0:stock*) old=${old/,below_level/},below_level ;;
		# 1.2.0 inserted two columns, and scripts for later versions rely on that.
		1.1.0:requests*) old=${old/,device,/,contact,note,device,} ;;
		# 1.0.0 did the same.
		0.*:stock*) old=${old/,device,/,in_repair,locked,device,} ;;
		esac
		now=$(header "$node" "$command")
		[[ $now = "$old" || $now = "$old",* ]] ||
			fail "trac $command of $version has the columns $old, and now $now"
		compared[$command]=1
	done
	stop "$node"
done
for command in "${commands[@]}"; do
	[ "${compared[$command]:-}" ] || fail "no released version printed a header for trac $command"
done
