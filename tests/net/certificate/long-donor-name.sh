#!/usr/bin/env bash
# The longest name that a donor may have is on its certificate.
# area: certificate
# cost: light quick
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

name="Direction$(printf ' regionale%.0s' {1..11}) de Paris"
printf 'serial;maker;date\n5CG1000AA1;HP;2026-03-25\n' >"$WORK/list.csv"
printf 'kind=received\ndonor_type=company\n' >"$WORK/map"
import() { trac shop import --map "$WORK/map" --donor $DONOR --donor-name "$1" "$WORK/list.csv"; }
certify() { trac shop certificate --donor $DONOR --year 2026 -o "$WORK/made" "$@"; }

refused 65 128 import "${name}s"
exits 0 import "$name"
wait_signed shop
refused 64 128 certify --name "${name}s"
exits 0 certify
says Paris pdftotext "$WORK"/made/*.pdf -
check_all
