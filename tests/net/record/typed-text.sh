#!/usr/bin/env bash
# Every entrance cleans a text in the same way, and a refusal names its field.
# area: record
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/record/shop.bash

# Each entrance receives the device SERIAL, with FIELD set to TEXT.
object() {
	jq -cn --arg serial "$1" --arg field "$2" --arg text "$3" --arg day "$(day 1)" \
		'{kind: "received", serial: $serial, date: $day, maker: "HP", ($field): $text}'
}
by_command() {
	local maker=(maker=HP)
	[ "$2" != maker ] || maker=()
	rec received "$1" 1 "${maker[@]}" "$2=$3"
}
by_stream() { object "$@" | trac shop record -; }
by_api() {
	curl -sS --fail-with-body --oauth2-bearer "$token" --json "[$(object "$@")]" \
		"$API/events" >&2
}
by_sheet() {
	object "$@" | jq -r 'keys, [.[keys[]]] | @csv' >"$WORK/sheet.csv"
	trac shop import "$WORK/sheet.csv" </dev/null
}

number=10
for entrance in by_command by_stream by_api by_sheet; do
	for text in $'Acme\tSud' $'Acme\r\nSud\n' $'\n Acme\vSud \r\n'; do
		for name in maker model note; do
			serial=5CG10${number}AA1 number=$((number + 1))
			exits 0 $entrance "$serial" $name "$text"
			exits 0 trac shop show "$serial" --json
			grep -Eqi 'Acme ?Sud"' "$WORK/out" || fail "$entrance changed the $name"
		done
	done
	for name in maker model; do
		for text in $'Acme\eSud' "$(printf 'x%.0s' {1..200})"; do
			! $entrance 5CG9000AA1 $name "$text" &>"$WORK/said" ||
				fail "$entrance accepted $text"
			grep -Eq "(: |\"|\.)$name |column [0-9]" "$WORK/said" ||
				fail "$entrance does not name $name: $(<"$WORK/said")"
		done
	done
done

say "private texts"
arrive 5CG2000AA1 1 -q
exits 0 rec stored 5CG2000AA1 2 $'shelf=B\t2'
says 5CG2000AA1 trac shop stock --shelf 'B 2'
says 'one two' trac shop note 5CG2000AA1 $'one\ntwo'
refused 65 'note contains' trac shop note 5CG2000AA1 $'one\etwo'
exits 0 trac shop people --add $'Ada\tMartin'
says 'Ada Martin' trac shop people

say "a text that is too long for any event"
refused 65 'longer than 128 bytes' by_stream 5CG3000AA1 model "$(printf 'x%.0s' {1..70000})"

say "the lines that an import proposes for --map answer its questions"
cat >"$WORK/register.csv" <<END
N° de série,Date d'entrée,Donateur,Statut
5CG4000AA1,$(day 1),Atelier $(printf '\342\200\253')Dupuis,en stock
5CG4000AA2,$(day 1),Dupont,$(printf 'mystère%.0s ' {1..40})
5CG4000AA3,$(day 1),Dupont,bi$(printf '\342\200\217')zarre
END
echo kind=history >"$WORK/map"
trac shop import --map "$WORK/map" "$WORK/register.csv" </dev/null &>"$WORK/asked" || true
sed -n 's/^\(donor:.*\)=ANSWER$/\1=company/p; s/^\(status:.*\)=ANSWER$/\1=stock/p' \
	"$WORK/asked" >>"$WORK/map"
[ "$(wc -l <"$WORK/map")" = 5 ] || fail "other questions were expected: $(<"$WORK/asked")"
exits 0 trac shop import --map "$WORK/map" "$WORK/register.csv" </dev/null
check_all
