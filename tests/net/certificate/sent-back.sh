#!/usr/bin/env bash
# A refusal does not hide from the donor that a device has left with its data before.
# area: certificate
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

arrive 5CG8301XYZ 1
arrive 8CC2222BBB 1
rec lent 5CG8301XYZ 2 "${HOUSEHOLD[@]}"
rec returned 5CG8301XYZ 3 reason=loan_ended
for serial in 5CG8301XYZ 8CC2222BBB; do rec refused $serial 4 reason=too_old sent_back=yes; done
printf '%s\n' 5CG8301XYZ 8CC2222BBB >"$WORK/list"
assert_json '.left_with_data + .left_unknown + .not_erased_yet == ["5CG8301XYZ"]' \
	trac shop certificate --devices "$WORK/list" -o "$WORK/proof" --json
