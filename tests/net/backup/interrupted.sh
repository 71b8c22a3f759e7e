#!/usr/bin/env bash
# A backup that is killed at any step never passes for complete, and never costs a restore anything.
# area: backup
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/backup/workshop.bash
installed strace || { say "missing: strace"; exit 0; }
# LeakSanitizer cannot run in a process that strace is tracing.
ASAN_OPTIONS+=:detect_leaks=0

attach() { head -c 1000 /dev/urandom >"$WORK/file" && trac lac attach "$WORK/file" &>/dev/null; }
restore() {
	rm -rf "$WORK"/new{,.fence}
	exits 0 trac new restore --json --from "$1" --keys "$WORK/lac/keys"
}

trac lac init standalone --name Lac --commune 31555 >/dev/null
start lac
receive lac 5CG8123ABC
attach && attach
trac lac backup -q "$WORK/before-dated" --keep 7
trac lac backup -q "$WORK/before-single"
receive lac 5CG8123ABD
attach && attach
stop lac

# check_killed LAYOUT OPTION...: checks what a killed backup has left, then makes the next one
check_killed() {
	restore "$WORK/drive"
	cp "$WORK/out" "$WORK/restored"
	json_matches 'if .complete then [.own_entries, .attachments] | . == [1, 2] or . == [2, 4]
		else .attachments >= 2 end' cat "$WORK/restored" || fail "$step: $(cat "$WORK/restored")"
	if json_matches .complete cat "$WORK/restored"; then
		exits 0 trac lac restore --check "$WORK/drive"
	else
		grep -q 'was interrupted' "$WORK/err" || fail "$step: the restore gives no warning"
		refused 2 'not a complete backup' trac lac restore --check "$WORK/drive"
		incomplete=$((incomplete + 1))
	fi
	exits 0 trac lac backup "$WORK/drive" "${@:2}"
	assert_json '.complete and .attachments == 4' trac lac restore --check "$WORK/drive" --json
	while read -r store; do
		grep -qx end "${store%/*}/manifest" || fail "$step: ${store%/*} stays: $(ls -A "${store%/*}")"
	done < <(find "$WORK/drive" -name backup.sealed)
	[ -z "$(find "$WORK/drive" -name '*.part' -o -name '*.new*')" ] || fail "$step: $(find "$WORK/drive")"
	[ -z "$(find "$WORK/lac" -name 'tracd-staging-*')" ] || fail "$step: unencrypted files remain"
}

for layout in 'dated --keep 7' single; do
	read -ra words <<<"$layout"
	incomplete=0
	for call in write fsync rename,renameat,renameat2 unlink,unlinkat linkat mkdir; do
		for ((n = 1; ; n++)); do
			step="$layout, $call $n"
			rm -rf "$WORK/drive"
			cp -a "$WORK/before-${words[0]}" "$WORK/drive"
			if strace -qq -o /dev/null -e "trace=$call" -e "inject=$call:signal=KILL:when=$n" \
				"$BIN/trac" --home "$WORK/lac" backup -q "$WORK/drive" "${words[@]:1}"; then break; fi
			check_killed "${words[@]}"
		done 2> >(grep -v Killed >&2)
	done
	[ "$incomplete" -ge 3 ] || fail "$layout: only $incomplete kills left an incomplete backup"
done

say "an attachment that the list names is missed, and is taken from another backup"
cp -a "$WORK/drive" "$WORK/before-dated/copy"
lost=$(find "$WORK/before-single/attachments" -type f -regex '.*/[0-9a-f]+' -printf '%f\n' -quit)
rm "$WORK/before-dated/copy/attachments/$lost"
exits 2 trac lac restore --check "$WORK/before-dated"
grep -q "$lost is missing" "$WORK/out" || fail "$(cat "$WORK/out")"
restore "$WORK/before-dated"
json_matches '.attachments == 4 and .damaged == 0' cat "$WORK/out" || fail "$(cat "$WORK/out")"

say "a truncated copy is passed over"
truncate -s -100 "$WORK/before-dated/copy/backup.sealed"
restore "$WORK/before-dated"
json_matches '.own_entries == 1 and .complete' cat "$WORK/out" || fail "$(cat "$WORK/out")"
grep -q 'copy is damaged' "$WORK/err" || fail "$(cat "$WORK/err")"
