#!/usr/bin/env bash
# Published figures: a folder that a portal takes, signed; the same bytes
# again at another hub a month later, in whatever language and time zone; and nothing else lost.
# area: indicators
# cost: light
. "$(dirname "$0")/../begin.bash"

make_authority
next_port
make_node hub hub-a --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT" --title 'Hub Occitanie'
start hub-a
next_port
make_node hub hub-b --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start hub-b
make_node workshop alpha --commune 31555
make_node workshop beta --commune 82121
start alpha
start beta
last=$(($(date +%Y) - 1))

# devices NAME COMMUNE MONTH FROM TO: come in with these numbers and are declared refurbished
devices() {
	local i
	for ((i = $4; i <= $5; i++)); do
		printf '%s\n' "received serial=$1$3N$i maker=HP origin=external donor_type=school \
device_type=laptop date=$last-$3-05T10:00:00Z commune=$2" \
			"refurbished_declared serial=$1$3N$i maker=HP date=$last-$3-20 commune=$2"
	done | while read -r kind rest; do
		# shellcheck disable=SC2086  # the fields are words
		trac "$1" record "$kind" $rest --quiet
	done
}
say "two workshops, one of which has a month with two devices"
devices alpha 31555 03 1 7
devices alpha 31555 04 1 6
devices beta 82121 03 1 2
devices beta 82121 04 1 9
held() { [ "$(trac "$1" indicators --json | tr -d ' \n' | grep -o '"entries":[0-9]*')" = "\"entries\":$2" ]; }
for hub in hub-a hub-b; do wait_for 30 "$hub holds all" held $hub 48; done

say "a hub publishes"
out=$WORK/out
mkdir "$out"
trac hub-a indicators --publish "$out/year" --from "$last-01" --to "$last-12" >"$WORK/said"
grep -q 'anyone can verify it' "$WORK/said" || fail "$(cat "$WORK/said")"
tests/lib/schema.py "$out/year/schema.json" "$out/year/indicateurs.csv" ||
	fail "the schema or the file is wrong"
# line PERIOD CODE: from the number of workshops to that of refurbished devices
line() { grep "^$1," "$out/year/indicateurs.csv" | grep ",$2," | cut -d, -f8-10; }
is() { [ "$1" = "$2" ] || fail "'$1' instead of '$2': $(cat "$out/year/indicateurs.csv")"; }
is "$(line "$last" FR)" 2,24,24
is "$(line "$last" 31)" 1,13,13
is "$(line "$last" 82)" 1,11,11
is "$(line "$last-03" 82)" 1,2,2
is "$(line "$last-03" 31)" 1,7,7
is "$(line "$last-T1" R76)" ,9,9
is "$(line "$last-03" FR)" 2,9,9
is "$(line "$last-05" 82)" 0,0,0
unzip -tq "$out/year/tableur.xlsx" xl/workbook.xml >/dev/null || fail "no workbook"
grep -q "^mars $last;01/03/$last;31/03/$last;31;Haute-Garonne (31);.*;tracd, réseau fne.example, .*;Licence" \
	"$out/year/tableur.csv" || fail "the French table does not say where it is from"
grep -q "^$last-03,.*,76,[a-z]" "$out/year/indicateurs.csv" || fail "no code of the region"
tests/lib/book.py "$out/year/tableur.xlsx" >"$WORK/said"
for text in 'sheets: Chiffres, Colonnes, Source' 'filtered: Chiffres, Colonnes' \
	"row: mars $last | $last-03-01 | $last-03-31 | '31' | Haute-Garonne" \
	"Période | janvier $last à décembre $last" 'Territoire | Tout le réseau, par région et département'; do
	grep -qF "$text" "$WORK/said" || fail "the workbook has no \"$text\": $(head -50 "$WORK/said")"
done

say "the README names every column that has a secret cell"
secret=$(awk -F, 'NR == 1 { last = split($0, name) }
	{ for (i = 0; i < last - 10; i++) if ($(NF - i) == "secret" && name[last - i] ~ /_statut$/)
		print name[last - i] }' "$out/year/indicateurs.csv" | sort -u)
[ "$(wc -w <<<"$secret")" = 4 ] || fail "secret columns: $secret"
for column in $secret; do
	sed '/^## Ce qui est compté/,$d' "$out/year/README.md" | grep "${column%_statut}" >/dev/null ||
		fail "the README does not say that ${column%_statut} can be secret"
done

say "anyone verifies it with the key of the authority alone"
mkdir "$WORK/empty"
verify() { "$BIN/trac" --home "$WORK/empty" verify --authority "$VKEY" "$@"; }
verify "$out/year" >"$WORK/said"
grep -q 'signed: Hub Occitanie' "$WORK/said" || fail "$(cat "$WORK/said")"
counted=$(sed -n 's/.*recompute the indicators: trac \(indicators --at .*\)/\1/p' "$WORK/said")
verify "$out/year/publication.txt" >/dev/null
for file in indicateurs.csv publication.txt horizon.txt members.bundle; do
	rm -rf "$out/bad"
	cp -r "$out/year" "$out/bad"
	/usr/bin/python3 - "$out/bad/$file" <<-'END'
		import sys
		data = bytearray(open(sys.argv[1], "rb").read())
		data[len(data) // 2] ^= 1
		open(sys.argv[1], "wb").write(data)
	END
	if verify "$out/bad" >"$WORK/said" 2>&1; then fail "a changed $file is taken for good"; fi
done

say "a month later, another hub gives the same bytes, in another language and place"
devices beta 82121 03 3 10
devices alpha 31555 06 1 5
wait_for 30 "hub-b has counted on" held hub-b 74
LANGUAGE=fr LANG=fr_FR.UTF-8 TZ=Indian/Reunion trac hub-b indicators --at "$out/year" \
	--publish "$out/again" >"$WORK/said"
diff -r "$out/year" "$out/again" >&2 || fail "the bytes differ"
# shellcheck disable=SC2086  # as a person types what trac verify advises
trac hub-b $counted >"$WORK/said"
grep -q '^I02 .* 24\b' "$WORK/said" || fail "the advice of trac verify does not count again: $(cat "$WORK/said")"
trac hub-b indicators --at "$out/year" --csv >"$WORK/then"
trac hub-a indicators --at "$out/year/horizon.txt" --csv | cmp - "$WORK/then" ||
	fail "two hubs count otherwise"
grep -q '^I01,.*,24,' "$WORK/then" || fail "not the figures of that day: $(head -3 "$WORK/then")"

say "the devices that a published figure counted, as the logs were then"
trac hub-a indicators explain I02 --at "$out/year" --csv >"$WORK/said"
[ "$(wc -l <"$WORK/said")" -eq 25 ] || fail "not 24 devices: $(cat "$WORK/said")"
! grep -q 'beta03N10' "$WORK/said" || fail "a later device is in it"
trac hub-b indicators explain I02 --at "$out/year" --department 82 --month "$last-03" >"$WORK/said"
grep -q ' = 2$' "$WORK/said" || fail "$(cat "$WORK/said")"
trac hub-a indicators explain I02 --department 82 --month "$last-03" >"$WORK/said"
grep -q ' = 10$' "$WORK/said" || fail "$(cat "$WORK/said")"

say "the devices that changed it, and why"
trac hub-a indicators diff "$out/year" >"$WORK/said"
grep -q '^13 devices changed' "$WORK/said" || fail "$(cat "$WORK/said")"
grep -q 'I02 *+13 ' "$WORK/said" || fail "$(cat "$WORK/said")"
grep -q '+ alpha/2[0-9]*: received' "$WORK/said" || fail "$(cat "$WORK/said")"
trac hub-b indicators diff "$out/year" "$out/again" | grep -q 'no device.s contribution' ||
	fail "the same horizon differs from itself"

say "the same year again takes the place of the old one, also by a link; nothing else does"
ln -s year/ "$out/newest"
trac hub-a indicators --publish "$out/newest" --from "$last-01" --to "$last-12" >/dev/null
[ -L "$out/newest" ] || fail "the link was replaced"
rm "$out/newest"
is "$(line "$last" FR)" 2,37,37
# publish_fails CODE TEXT ARGUMENT...
publish_fails() {
	local code=$1 text=$2 got=0
	shift 2
	trac hub-a indicators "$@" >"$WORK/said" 2>&1 || got=$?
	if [ "$got" != "$code" ] || ! grep -q "$text" "$WORK/said"; then
		fail "$got: $(cat "$WORK/said")"
	fi
}
trac hub-a indicators --publish "$out/grows" --from "$last-01" --to "$last-06" >/dev/null
trac hub-a indicators --publish "$out/grows" --from "$last-01" --to "$last-07" >/dev/null ||
	fail "a later month does not take the place of the earlier ones"
trac hub-a indicators --publish "$out/month" --month "$last-03" >/dev/null 2>"$WORK/err" ||
	fail "$(cat "$WORK/err")"
json_matches ".from == \"$last-03\" and .to == .from" trac hub-a verify "$out/month" --json ||
	fail "--month is ignored"
rm -r "$out/month"
publish_fails 64 'Remove "I01"' I01 --publish "$out/month"
rm -r "$out/grows"
publish_fails 77 'contains the indicators from' --publish "$out/year" --from "$last-02" --to "$last-12"
echo mine >"$out/year/notes.txt"
publish_fails 77 'contains notes.txt' --publish "$out/year" --from "$last-01" --to "$last-12"
rm "$out/year/notes.txt"
echo mine >>"$out/year/README.md"
publish_fails 77 'README.md was changed' --publish "$out/year" --from "$last-01" --to "$last-12"
publish_fails 64 'cannot be combined with --by' --publish "$out/new" --by month
sed 's/^rules [0-9]*/rules 999/' "$out/again/horizon.txt" >"$WORK/other"
publish_fails 2 'version 999 of the counting rules' --at "$WORK/other"
sed 's/^log [0-9]*/log 9999/' "$out/again/horizon.txt" >"$WORK/other"
publish_fails 1 'newer list of members' --at "$WORK/other"
[ "$(find "$out" -maxdepth 1 | wc -l)" = 4 ] || fail "something is left over: $(ls -A "$out")"
check_all
