#!/usr/bin/env bash
# Photos are found by every identifier of their device, and are deleted by age.
# area: web
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
late_clock || exit 0

page() { curl -sL -b "$WORK/jar" -H 'Accept-Language: en' "${@:2}" "${site:?}$1"; }
# open_at DAYS: starts trac web with a clock that is so many days ahead
open_at() {
	rm -rf "$WORK/run"
	LD_PRELOAD=$LATE LATE_S=$(($1 * 86400)) enter_web alpha
	form=$(page /photos | sed -n 's/.*name="form" value="\([^"]*\)".*/\1/p' | tail -n 1)
}
add() {
	page "/photos/add?form=$form&device=$1" -H 'Content-Type: image/jpeg' \
		--data-binary @tests/fuzz/corpus/jpeg/exif.jpg
}

make_authority
make_node workshop alpha --commune 31555
start alpha
for serial in 5CG000000{1..3}; do receive alpha "$serial"; done
open_at -40
says /photos/1.jpg add 5CG0000001
says 'Record its arrival' add 5CG9999999
says 'deleted by age' page /photos -d "form=$form&days=30"
open_at 0
says /photos/2.jpg add 5CG0000002
exits 0 trac alpha same 5CG0000002 5CG0000003
says /photos/2.jpg page /device/5CG0000003

says 'Older than 30 days: 1' page /photos
says 'Photos: 2.' page /photos -d "form=$form&days=90"
says 'Photos: 1.' page /photos -d "form=$form&days=30"
says 'has been deleted' page /photos/1.jpg
says /photos/2.jpg page /device/5CG0000002
