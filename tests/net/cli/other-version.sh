#!/usr/bin/env bash
# If trac and the running tracd have different versions, nothing is recorded and the message advises
# a restart, which helps. `trac status` still works.
# area: cli
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
confirming not_arrived

need_released
EVENT=(record --quiet stocked serial=SERIAL0001 maker=HP place=shop date=2025-03-05 commune=31555)

say "tracd still runs 2.0.0"
BIN=$RELEASED make_authority
refused 76 'restart tracd' trac authority "${EVENT[@]}"
refused 76 'restart tracd' trac authority show SERIAL0001
field_is authority version 2.0.0 || fail "trac status does not show the version that runs"
stop authority
start authority

say "a trac of 2.0.0 is left"
BIN=$RELEASED refused 76 'restart tracd' trac authority "${EVENT[@]}"
field_is authority entries 0 || fail "an event is recorded"
exits 0 trac authority "${EVENT[@]}"
check_all
