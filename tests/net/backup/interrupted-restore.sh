#!/usr/bin/env bash
# A restore that is killed at any write leaves a node that has everything, or one that does not
# start until the restore is repeated. Of the pages that SQLite writes, the test takes one in
# $PAGE_STEP.
# area: backup
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/backup/workshop.bash
installed strace || { say "missing: strace"; exit 0; }
# LeakSanitizer cannot run in a process that strace is tracing.
ASAN_OPTIONS+=:detect_leaks=0

contents() {
	(cd "$WORK/$1" && find . -type f ! -name '*.lock' ! -name '*.mdb' ! -name 'private.db*' \
		! -path './bench/damaged/*' ! -path './tracd-staging-*' ! -name 'last-*' \
		-exec sha256sum {} + | sort -k2)
	private_sql "$1" 'SELECT count(*) FROM notes'
	[ ! -e "$WORK/$1/store/data.mdb" ] || trac "$1" store check --json | jq .entries
} 2>&1
# kill_everywhere TEMPLATE OPTION...: restores into a copy of that home
kill_everywhere() {
	local call n step expected before interrupted=0
	local restore=(restore --quiet "${@:2}" --passphrase-file "$WORK/alpha.code")
	prepare "$1"
	before=$(contents new)
	trac new "${restore[@]}"
	expected=$(contents new)
	for call in write pwrite64 rename,renameat,renameat2 unlink,unlinkat mkdir syncfs; do
		if [ $call = pwrite64 ]; then step=${PAGE_STEP:-25}; else step=1; fi
		for ((n = 1; ; n += step)); do
			prepare "$1"
			if strace -qq -o /dev/null -e "trace=$call" -e "inject=$call:signal=KILL:when=$n" \
				"$BIN/trac" --home "$WORK/new" "${restore[@]}"; then break; fi
			if [ -e "$WORK/new/restore-unfinished" ]; then
				refused 78 'repeat the command trac restore' "$BIN/tracd" --home "$WORK/new"
				interrupted=$((interrupted + 1))
			elif [ "$(contents new)" = "$expected" ]; then
				continue
			else
				[ "$(contents new | grep -v '/\.new$')" = "$before" ] || fail "$call $n: half a node"
			fi
			exits 0 trac new "${restore[@]}"
			diff <(contents new) - <<<"$expected" || fail "$call $n: the repetition differs"
			[ -z "$(find "$WORK/new" -name 'tracd-staging-*')" ] || fail "$call $n: files remain"
		done 2> >(grep -v Killed >&2)
	done
	[ $interrupted -ge 10 ] || fail "only $interrupted kills interrupted the restore"
}
prepare() {
	rm -rf "$WORK/new"
	cp -a "$WORK/$1" "$WORK/new"
}

trac alpha init standalone --name alpha --commune 31555 >/dev/null
start alpha
lend 5CG9000001 "Anne Morvan" "Zoe Quelennec"
echo report >"$WORK/report.txt"
trac alpha attach "$WORK/report.txt" >/dev/null
mkdir "$WORK/alpha/export" "$WORK/empty"
echo 'Serie;serial' >"$WORK/alpha/export/partner.csv"
trac alpha backup --quiet "$WORK/usb"
write_code alpha
trac alpha note 5CG9000001 "a later note" >/dev/null
stop alpha

say "a new machine"
kill_everywhere empty --from "$WORK/usb"
start new
says 'Zoe Quelennec' trac new household 5CG9000001
stop new
say "the private data alone"
kill_everywhere alpha --private "$WORK/usb"
say "the keys alone"
kill_everywhere empty --keys "$WORK/usb/backup.sealed"

say "no other command builds on an unfinished restore"
prepare empty
echo store/data.mdb >"$WORK/new/restore-unfinished"
refused 78 'has not finished' trac new init standalone --name other --commune 31555
refused 78 'has not finished' trac new status
rm -r "$WORK/new"
