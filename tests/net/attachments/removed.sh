#!/usr/bin/env bash
# What files of workshop tools say of people is cut out of what is kept; what is deleted or
# dismissed is gone, and no backup insists on it; old backups go by their age.
# area: attachments
# cost: light
. "$(dirname "$0")/../begin.bash"

make_authority
make_node workshop alpha --commune 31555
start alpha
kept=$WORK/alpha/attachments
files() { find "$kept" -type f ! -name '*.*' | wc -l; }

say "users, telephone numbers and names of machines are cut out, and the files read the same"
mkdir "$WORK/in"
cat >"$WORK/in/iphone.txt" <<-'END'
	DeviceName: iPhone de Nkunku
	PhoneNumber: +33 6 12 34 56 79
	ProductType: iPhone12,1
	SerialNumber: F4GTQXYHJC7K
END
cat >"$WORK/in/ocs.xml" <<-'END'
	<?xml version="1.0" encoding="UTF-8" ?>
	<REQUEST><CONTENT>
	<HARDWARE><NAME>PC-LLORIS</NAME><USERID>lloris</USERID></HARDWARE>
	<BIOS><SSN>5CG7TEST0W</SSN><SMANUFACTURER>HP</SMANUFACTURER><SMODEL>HP 840</SMODEL></BIOS>
	<USERS><LOGIN>lloris</LOGIN></USERS>
	</CONTENT><DEVICEID>PC-LLORIS-2026-01-02-03-04-05</DEVICEID>
	<QUERY>INVENTORY</QUERY></REQUEST>
END
cp tests/vectors/bench/vm-elitebook/{glpi-inventory,lshw}.json "$WORK/in"
# a disk that hung at a USB port waits
import() {
	trac alpha import --quiet --date 2026-03-02 "$WORK/in" 2>"$WORK/out" || [ $? = 65 ] ||
		fail "$(cat "$WORK/out")"
}
import
size=$(field alpha own_size)
[ "$(files)" = 4 ] || fail "$(files) files are kept, not 4"
if grep -rli 'nkunku\|lloris\|33 6\|atelier-elitebook' "$kept"; then fail "names are kept"; fi
import
field_is alpha own_size "$size" || fail "the same files are recorded twice"
mkdir "$WORK/again"
for file in "$kept"/*; do cp "$file" "$WORK/again/${file: -8}"; done
trac alpha import --date 2026-03-02 --dry-run "$WORK/again" >"$WORK/out" || fail "$(cat "$WORK/out")"

say "a file that is deleted is gone, and the next backup does not insist on it"
printf 'Mme Deschamps, 06 12 34 56 78\n' >"$WORK/letter.txt"
hash=$(trac alpha attach "$WORK/letter.txt")
trac alpha backup "$WORK/saved" --keep 9 --quiet
trac alpha backup "$WORK/plain" --quiet
first=$(cd "$WORK/saved" && echo *)
trac alpha attach --delete "${hash%%:*}" --quiet
if grep -rl Deschamps "$WORK/alpha"; then fail "it is still here"; fi
if trac alpha attach --delete "${hash%%:*}" 2>"$WORK/out"; then fail "deleted twice"; fi
grep -q "does not have that file" "$WORK/out" || fail "$(cat "$WORK/out")"
trac alpha backup "$WORK/saved" --keep 1 --quiet
trac alpha backup "$WORK/plain" --quiet
[ ! -e "$WORK/saved/$first" ] || fail "the backup of before stays"
if grep -rl Deschamps "$WORK"/{saved,plain}; then fail "a backup still has it"; fi

say "what is dismissed is gone, too, and is not asked about again"
printf '%s\n' 'N° de série;Marque;N° inventaire;Lot' '5CG8301XYG;HP;12;Konaté' \
	'5CG8301XYG;HP;13;Konaté' >"$WORK/list.csv"
printf '%s\n' kind=received origin=external donor_type=company donor=732829320 \
	date=2026-03-02 >"$WORK/map"
list() { trac alpha import --map "$WORK/map" "$WORK/list.csv" </dev/null >"$WORK/out" 2>&1; }
if list; then fail "a serial with two inventory numbers is not asked about"; fi
sed 's/5CG7TEST0V/5CG7TEST0X/' "$WORK/in/lshw.json" >"$WORK/undated.json"
before=$(files)
trac alpha import --quiet "$WORK/undated.json" >"$WORK/out" 2>&1 || true
[ "$(files)" = $((before + 1)) ] || fail "a file that waits is not kept: $(cat "$WORK/out")"
trac alpha review --json >"$WORK/waits"
numbers=$(sed -n 's/.*"number": \([0-9]*\).*/\1/p' "$WORK/waits" | paste -sd,)
# with its quote: the lot of the recorded row stays among the typed texts
has_row() { grep -q '"Konat' "$WORK"/alpha/bench/private.db*; }
has_row || fail "the waiting row is not stored"
trac alpha review --dismiss "$numbers" --reason other --quiet
[ "$(files)" = "$before" ] || fail "the copy of a dismissed file stays"
if has_row; then fail "the dismissed row stays"; fi
list || true
grep -q "nothing to review" <(trac alpha review) || fail "it is asked about again"

say "backups go by their age; the newest stays, however old"
rm -r "$WORK/saved"
trac alpha backup "$WORK/saved" --keep-days 30 --quiet
today=$(cd "$WORK/saved" && echo *)
old=$(date -d '31 days ago' +%F)
young=$(date -d '30 days ago' +%F)
cp -a "$WORK/saved/$today" "$WORK/saved/$old"
cp -a "$WORK/saved/$today" "$WORK/saved/$young"
trac alpha backup "$WORK/saved" --keep-days 30 --keep 7 --quiet
[ ! -e "$WORK/saved/$old" ] || fail "one of 31 days ago stays"
[ -e "$WORK/saved/$young" ] || fail "one of 30 days ago is gone"
mv "$WORK/saved/$today" "$WORK/saved/2020-01-01"
rm -r "$WORK/saved/$young" "$WORK/saved/$today"*
stop alpha
mv "$WORK/alpha/store/data.mdb" "$WORK/aside"
if trac alpha backup "$WORK/saved" --keep-days 30 2>/dev/null; then fail "saved without a store"; fi
[ -e "$WORK/saved/2020-01-01/backup.sealed" ] || fail "the only good backup is gone"
mv "$WORK/aside" "$WORK/alpha/store/data.mdb"
check_all
