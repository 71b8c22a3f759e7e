#!/usr/bin/env bash
# A workshop restored on a new machine has all its files, and answers as before.
# area: backup
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/net/backup/workshop.bash

page() { curl -sfL -b "$WORK/jar" -c "$WORK/jar" -H "Origin: $site" "$site$1" "${@:2}"; }
value_of() { sed -n "s/.*name=\"$1\" value=\"\([^\"]*\)\".*/\1/p" | tail -n 1; }
# post PATH FIELD=VALUE...
post() {
	local field fields=()
	for field in "${@:2}" "form=$form"; do fields+=(--data-urlencode "$field"); done
	page "$1" "${fields[@]}"
}
open_browser() {
	rm -rf "$WORK/run" "$WORK/address" "$WORK/jar"
	enter_web alpha
	web=${PIDS[-1]}
	form=$(page /who | value_of form)
	post /who name=Lea who=Lea back=/style.css >/dev/null
}
# Prints the answers of the commands and the text of the pages that use private data.
answers() {
	local command path
	for command in 'show 5CG900000'{1,2,7} {household,note}' 5CG9000001' people lot stock \
		review alarms {search,'privacy person'}' '{Guivarch,Quelennec} 'export devices'; do
		say "--- $command"
		# shellcheck disable=SC2086
		trac alpha $command 2>&1 || say "exit status $?"
	done
	trac alpha indicators --csv | sed -E 's/,20[0-9-]{8}T[^,]*//' # without the time
	exits 0 trac alpha proof --donor "Mairie de Labège" --year 2026 --here --pending --json \
		-o "$WORK/proof"
	rm -r "$WORK/proof"*
	for path in /acts /devices /lots /donors /tray /import /print /device/5CG900000{1,2,7}; do
		say "--- $path"
		page "$path" | sed 's/<[^>]*>/ /g'
	done
	post /look code=Guivarch | sed 's/<[^>]*>/ /g'
}
files() {
	(cd "$1" && find . -type f -printf '%p %m\n') |
		grep -Ev 'last-|restored|recovery-confirmed|/lock|/journal|db-(wal|shm)' | sort
}

start_workshop
lend 5CG9000001 "Anne Morvan" "Zoe Quelennec"
printf 'N° de série;Marque;Date de collecte;Donateur\n5CG9000007;HP;12/03/2026;Mairie de Labège\n' \
	>"$WORK/list.csv"
printf 'kind=received\ndonor_type=local_authority\n' >"$WORK/map"
exits 0 trac alpha import --map "$WORK/map" --donor 21310395500018 "$WORK/list.csv" </dev/null
trac alpha import --quiet tests/vectors/bench/vm-elitebook >/dev/null 2>&1 || true
open_browser
device=$(page '/device/5CG9000002?act=received' | value_of device)
post /act act=received "device=$device" id=0123456789abcdef0123456789abcdef a.maker=HP \
	"a.person=Anne Guivarch" a.donor_type=individual a.device_type=screen \
	a.origin=external >/dev/null
mkdir "$WORK/alpha/export" "$WORK/alpha/.ssh"
printf 'Serie\nserial\n' >"$WORK/alpha/export/modèle du partenaire.csv"
echo 'added by the administrator' >"$WORK/alpha/-notes.txt"
echo secret >"$WORK/alpha/.ssh/id_ed25519"
cp -a "$WORK/alpha/keys" "$WORK/alpha/keys.old"
size=$(field alpha own_size)
wait_for 20 "the authority has all events" knows_all authority alpha
answers >"$WORK/before"
for text in Morvan Quelennec 'scratch on' 'Anne Guivarch' Lea; do
	grep -q "$text" "$WORK/before" || fail "the answers do not contain $text"
done
kill "$web"

mkdir "$WORK/stick"
trac alpha backup --quiet "$WORK/stick/alpha" --keep 7 --keys "${PASSPHRASE[@]}"
rm -r "$WORK/alpha/.ssh" "$WORK/alpha/keys.old"
lose_disk

say "the keys on one drive open the backup on another"
cp -a "$WORK/stick" "$WORK/second"
find "$WORK/second" -name keys.sealed -delete
exits 0 trac advised restore --from "$WORK/second" --keys "$WORK/stick" "${PASSPHRASE[@]}"

say "--keys with the folder of the drive uses the backup on it"
assert_json '.private.people > 0' trac alpha restore --keys "$WORK/stick" "${PASSPHRASE[@]}" --json
recover "$size"
diff <(files "$WORK/lost") <(files "$WORK/alpha") || fail "the files differ"
open_browser
answers >"$WORK/after"
diff "$WORK/before" "$WORK/after" || fail "the answers differ"
rm -r "$WORK/lost"
check_all
