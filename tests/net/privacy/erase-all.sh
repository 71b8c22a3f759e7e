#!/usr/bin/env bash
# Two workshops have recorded the same name, and one also keeps it in files. Each erases its own, is
# told of the other, and no life loses anything by it.
# area: privacy
# cost: light
. "$(dirname "$0")/../begin.bash"
confirming not_arrived not_counted

NAME=Kowalczyk
day=(date=2025-03-05T10:00:00Z commune=59350)
record() { trac "$1" record --quiet --no-names "${@:2}" "${day[@]}"; }
has_name() { grep -rqsia "$NAME" "$WORK/$1"; }
silent() { ! has_name "$1"; }
erase() { trac "$1" erase --name "$NAME" --yes "${@:2}" >"$WORK/out" 2>&1; }
# refuses NODE WORDS: a hub gives its reason only when it has received the corrected entries
refuses() { ! erase "$1" && grep -q -- "$2" "$WORK/out"; }
told() { grep -q -- "$1" "$WORK/out" || fail "not told: $1: $(cat "$WORK/out")"; }
status() { trac "$1" erase --status >"$WORK/out"; }
names_backup() {
	trac "$1" doctor >"$WORK/out" 2>&1 || true
	grep -q "erased, but may remain in 1 older backup" "$WORK/out"
}
# link NODE TAG SERIAL
link() {
	record "$1" identity_linked a.kind=label a.value="$2" a.scope=21590350100017 \
		b.kind=serial b.value="$3" b.maker=HP direction=link
}
knows() { grep -q -- "$2" <(trac lille show "$1" --json); }
verdicts() { trac lille show "$1" --json | grep -E '"(rule|verdict|reason|data)"'; }

make_authority
next_port
make_node hub lille --listen "127.0.0.1:$PORT" --address "127.0.0.1:$PORT"
start lille
for name in alpha beta; do
	make_node workshop "$name" --commune 59350
	start "$name"
done

say "two workshops know a lot and a sticker by a name; one wipe is known by the sticker alone"
device=(serial=5CG8SHARE1 maker=HP label="PC-$NAME" scope=21590350100017)
record alpha received "${device[@]}" origin=external donor_type=company device_type=laptop lot="$NAME"
record beta identified "${device[@]}" device_type=laptop lot="$NAME"
failed=(medium.type=ssd level=purge technique=ata_secure_erase tool=nwipe verification=full
	result=failure)
record beta data_erased label="PC-$NAME" scope=21590350100017 medium.serial=S4XNAME1 \
	"${failed[@]}"
link beta "PC-$NAME" 5CG8SHARE1
wait_for 20 "lille holds all" field_is lille entries 4
verdicts 5CG8SHARE1 >"$WORK/before.txt"
# figures without the time and the logs that they were counted at
counted() { trac lille indicators --csv | sed 's/,20[0-9-]*T.*//'; }
counted >"$WORK/counted"
grep -q "^I01" "$WORK/counted" || fail "nothing is counted"
as_before() {
	verdicts 5CG8SHARE1 | diff "$WORK/before.txt" - || fail "a verdict has changed"
	counted | diff "$WORK/counted" - || fail "a figure has changed"
}

say "files that are kept have it, too"
printf 'Device: /dev/sda\nUser: KOWALCZYK\n' >"$WORK/report.txt"
printf 'Machine de Kowalczyk\n' | iconv -t UTF-16 >"$WORK/wide.txt"
trac alpha attach "$WORK/report.txt" "$WORK/wide.txt" tests/vectors/named.pdf >/dev/null
report=$(sha256sum "$WORK/report.txt" | cut -d ' ' -f 1)
trac alpha attach --share "$report" beta >/dev/null
trac beta attach --fetch "$report" alpha >/dev/null || fail "beta did not get it"
printf 'N° de série;Marque;Lot\n5CG8SHARE2;HP;%s\n' "$NAME" >"$WORK/list.csv"
trac alpha import "$WORK/list.csv" </dev/null >/dev/null 2>&1 || true
trac alpha note 5CG8SHARE1 "rendu par $NAME" >/dev/null
rm "$WORK"/{report,wide}.txt "$WORK/list.csv"

trac alpha backup "$WORK/saved" --keep 7 --quiet
trac beta backup "$WORK/plain" --quiet

say "the first one erases its own, and is told who has it still"
erase alpha || fail "refused: $(cat "$WORK/out")"
told "have recorded the same name.*beta/"
told "shared with other members.*: beta$"
if erase alpha; then fail "a PDF was cut: $(cat "$WORK/out")"; fi
told "An attached PDF contains the name"
pdf=$(sed -n 's/^An attached PDF .*trac attach --delete //p' "$WORK/out")
trac alpha attach --delete "$pdf" >/dev/null || fail "no PDF is named: $(cat "$WORK/out")"
status alpha
told "beta/. still contains a name"
wait_for 20 "lille has the erasure" knows_all lille alpha
as_before
[ "$(trac alpha attach --list | wc -l)" = 2 ] || fail "kept files are gone"
if grep -rqsia "$NAME" "$WORK/alpha"/{attachments,bench}; then fail "kept files have the name"; fi

say "the second one does, too, and then nobody has it"
wait_for 20 "beta has the erasure" knows_all beta alpha
erase beta || fail "refused: $(cat "$WORK/out")"
if grep -q "have recorded the same name" "$WORK/out"; then fail "told of others: $(cat "$WORK/out")"; fi
for node in authority lille alpha beta; do wait_for 60 "$node has the name in no file" silent "$node"; done
wait_for 60 "nothing is left to ask for" status alpha
if grep -q "still contains a name" "$WORK/out"; then fail "still: $(cat "$WORK/out")"; fi
as_before

say "backups of before are named, with a command that removes them and keeps a new one"
for node in alpha beta; do
	wait_for 60 "$node names its older backup" names_backup "$node"
	command=$(grep -A1 "older backup" "$WORK/out" |
		sed -n 's/ *-> .*, run: trac --home [^ ]* \(backup .*\)/\1/p')
	# shellcheck disable=SC2086  # words of the command
	trac "$node" $command >/dev/null || fail "the command fails: $command"
	trac "$node" doctor >"$WORK/out" 2>&1 || true
	if grep "older backup" "$WORK/out"; then fail "they are still there"; fi
done
for pair in alpha:saved beta:plain; do
	exits 0 trac copy restore --from "$WORK/${pair#*:}" --keys "$WORK/${pair%:*}/keys"
	if grep -rqsia "$NAME" "$WORK/copy"; then fail "a backup has the name"; fi
	rm -r "$WORK/copy"
done

say "what only a name ties to a device cannot go before the serial does so"
tag=(label="Poste-$NAME" scope=21590350100017)
record alpha received "${tag[@]}" origin=external donor_type=company device_type=laptop
record beta data_erased "${tag[@]}" medium.serial=S4XNAME2 "${failed[@]}"
wait_for 20 "lille has both" knows_all lille alpha beta
wait_for 20 "a link is advised" refuses alpha "link the name to the serial number"
for node in alpha beta; do
	record "$node" identified "${tag[@]}" serial=5CG8SHARE3 maker=HP device_type=laptop
done
wait_for 20 "the serial leads to the wipe" knows 5CG8SHARE3 failure
wait_for 20 "the hubs have both" knows_all lille alpha beta
wait_for 20 "the hubs have both" knows_all authority alpha beta
# beta does not keep the device, so its identification joins nothing.
wait_for 20 "a link is advised" refuses alpha identity_linked
link beta "Poste-$NAME" 5CG8SHARE3
wait_for 20 "it can go now" erase alpha
wait_for 20 "lille has the erasure" knows_all lille alpha
knows 5CG8SHARE3 failure || fail "the failed wipe is lost until beta erases"
wait_for 20 "there, too" erase beta
for node in authority lille alpha beta; do wait_for 60 "$node has the name in no file" silent "$node"; done
knows 5CG8SHARE3 failure || fail "the failed wipe is lost"

say "a name that two workshops use for a disk stays, and no link to a serial is advised"
NAME=Marchandeau
for node in alpha beta; do
	record "$node" data_erased serial=5CG8SHARE7 maker=HP medium.serial="$NAME" "${failed[@]}"
done
wait_for 20 "lille has both" knows_all lille alpha beta
wait_for 20 "the name stays" refuses alpha "serial number of a disk or part.*must stay in the logs"

say "a hub finds who has a name in any text, and can erase none of it"
record beta received serial=5CG8SHARE6 maker=HP origin=external donor_type=company \
	device_type=laptop lot="PC Okonkwo"
wait_for 20 "lille has it" knows 5CG8SHARE6 Okonkwo
if trac lille erase --name okonkwo --yes >"$WORK/out" 2>&1; then fail "it is erased"; fi
told "no event of this node contains"
told "have recorded the same name.*: beta/[0-9]*$"

say "what a revoked member has recorded keeps the name, and is named"
NAME=Weissenburger
make_node workshop gamma --commune 59350
start gamma
record gamma received serial=5CG8SHARE4 maker=HP origin=external donor_type=company \
	device_type=laptop lot="$NAME"
wait_for 20 "lille has it" knows 5CG8SHARE4 "$NAME"
retire gamma
record alpha received serial=5CG8SHARE5 maker=HP origin=external donor_type=company \
	device_type=laptop lot="$NAME"
revoked() { grep -q '"revoked": true' <(trac lille members --json); }
wait_for 20 "lille knows that gamma is revoked" revoked
wait_for 20 "it goes at alpha" erase alpha
told "its author was revoked: gamma/0"
check_all
