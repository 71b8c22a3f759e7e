#!/usr/bin/env bash
# The QR code on the settings page lets no phone in after 10 minutes, and guesses are limited.
# area: web
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
late_clock || exit 0

make_authority
LD_PRELOAD=$LATE LATE_X=60 enter_web authority
trac authority web --no-browser --proxy https://atelier.example >/dev/null
shown() { curl -s -b "$WORK/jar" "${site:?}/room/codes" | sed -n 's/.*data-join="\([^"]*\)".*/\1/p'; }
has_changed() { [ "$(shown)" != "$1" ]; }
phone() { curl -si -H 'Host: atelier.example' -H 'Accept-Language: en' "${@:2}" "$site$1"; }

old=$(shown)
wait_for 30 "the code is replaced" has_changed "$old"
wait_for 30 "the next one is replaced" has_changed "$(shown)"
says 'has expired' phone / -d "join=$old"
says 'Enter the code' phone /room/codes
says 'Location: /camera' phone / -d "join=$(shown)"

says 'Too many wrong codes' phone / -d join=0 "$site/" "$site/" "$site/" "$site/"
