#!/usr/bin/env bash
# An export of some months has each device with an event in them once, across pages and batches. A
# certificate or delivery note for a list never omits an entry silently.
# area: export
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"

make_authority
make_node workshop alpha --commune 31555
start alpha
# events FIRST LAST DAY FIELDS: one event for each of these devices
events() {
	seq "$1" "$2" | awk -v day="$3" -v fields="$4" '{ printf "{\"serial\": \"5CG8%06d\", " \
		"\"maker\": \"HP\", \"date\": \"%s\", %s}\n", $1, day, fields }'
}
received='"kind": "received", "origin": "external", "donor_type": "company"'
stocked='"kind": "stocked", "place": "shop"'
{
	events 1 1100 2025-03-05 "$received"
	events 1 1100 2025-03-20 "$stocked"
	events 7 8 2025-05-02 "$stocked"
	events 2001 2001 2025-05-03 "$received"
} | exits 0 trac alpha record --quiet -
exits 0 trac alpha record corrected target=alpha/2202 reason=did_not_occur date=2025-05-04
exits 0 trac alpha record corrected target=alpha/1108 reason=did_not_occur date=2025-07-01

# exported COUNT ARGUMENT...: the export has so many lines, all different
exported() {
	exits 0 trac alpha export "${@:2}"
	[ "$(wc -l <"$WORK/out") $(sort -u "$WORK/out" | wc -l)" = "$1 $1" ] ||
		fail "export ${*:2}: $(wc -l <"$WORK/out") lines instead of $1"
}
exported 1100 devices
exported 2 devices --from 2025-04 --to 2025-06
exported 2 events --from 2025-05 --to 2025-05 --member alpha
exported 1 events --from 2025-07
grep -q '"corrected"' "$WORK/out" || fail "the correction is not exported"
refused 1 'knows no device that matches' trac alpha export devices --to 2025-02
refused 1 'knows no device that matches' trac alpha export devices --member authority
say "the same from the stored index"
stop alpha
exits 0 trac alpha store check --rebuild
start alpha
exported 1100 devices --from 2025-03

say "lists"
exits 0 trac alpha record identified serial=5CG8000002 maker=HP device_type=laptop \
	medium.serial=S4EUNX0M715 medium.type=ssd
exits 0 trac alpha record identified serial=5CG8000001 maker=HP device_type=laptop \
	medium.serial=S4EUNX0M716 medium.type=ssd
proof() {
	printf '%s\n' "$@" >"$WORK/list.csv"
	trac alpha proof --here --pending --out "$WORK" --devices "$WORK/list.csv"
}
refused 1 '"S4EUNX0M715" is a disk or another' proof 5CG8000001 S4EUNX0M715
refused 1 '"S4EUNX0M715" is a disk or another' trac alpha delivery --pdf "$WORK/note.pdf" \
	5CG8000001 S4EUNX0M715
refused 1 '5CG8002001' proof 5CG8000001 5CG8002001
exits 0 proof 5CG8000001 5CG8000002 S4EUNX0M715
