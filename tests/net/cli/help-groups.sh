#!/usr/bin/env bash
# trac help all lists every command in exactly one group, in English and French, within 100 columns.
# area: cli
# cost: light
. "$(dirname "$0")/../begin.bash"

# commands: prints "GROUP: COMMAND" for each command that the help listed
commands() {
	awk '/^Options/ { exit }
		/^[^ ].*:$/ { group = $0 }
		/^  [a-z]/ { split(substr($0, 3), cell, /  +/); print group, cell[1] }' "$WORK/out"
}
# the commands that the source defines, whether or not cli/terminal/verb.h lists them
grep -rhA1 '^const struct verb verb_' cli --include='*.c' |
	sed -n 's/^\t\.name = "\([a-z ]*\)".*/\1/p' | sort >"$WORK/defined"
[ -s "$WORK/defined" ] || fail "no command was found in the source"

for language in fr en; do
	LANGUAGE=$language exits 0 "$BIN/trac" help all
	commands >"$WORK/$language"
	sed 's/.*: //' "$WORK/$language" | sort | diff "$WORK/defined" - ||
		fail "$language: a command is missing, or listed twice"
	if grep -E '^.{101}' "$WORK/out"; then fail "$language: a line exceeds 100 columns"; fi
done
groups() { sed 's/:.*//' "$WORK/$1" | uniq; }
[ -z "$(groups en | sort | uniq -d)" ] || fail "a group appears twice: $(groups en)"
[ "$(groups fr | grep -cvxFf <(groups en))" = "$(groups en | wc -l)" ] ||
	fail "the French groups are: $(groups fr)"
grep -qx 'Daily work: scan' "$WORK/en" || fail "scan is not listed as daily work"
grep -qx 'Authority: member revoke' "$WORK/en" || fail "member revoke is not listed for the authority"

say "every listed command is found, also one whose first word is another command"
while read -r -a words; do
	says "usage: trac ${words[*]}" "$BIN/trac" "${words[@]}" --help
done <"$WORK/defined"

say "the first page fits a small terminal, and its topics together list every command"
for language in fr en; do
	LANGUAGE=$language exits 0 "$BIN/trac" help
	[ "$(wc -l <"$WORK/out")" -lt 24 ] || fail "$language: the first page has 24 lines or more"
	if grep -E '^.{81}' "$WORK/out"; then fail "$language: a line exceeds 80 columns"; fi
	commands | sed 's/.*: //' >"$WORK/first"
	[ "$(grep -cxFf "$WORK/defined" "$WORK/first")" = 13 ] || fail "not thirteen commands"
done
[ "$(head -n 1 "$WORK/first")" = init ] || fail "init is not the first command"
read -ra topics < <(sed -n 's/^More commands: trac help //p' "$WORK/out" | sed 's/|//g; s/ all$//')
for topic in "${topics[@]}"; do
	exits 0 "$BIN/trac" help "$topic"
	sed -i '/^For the help/q' "$WORK/out"
	commands
done | sed 's/.*: //' | sort | diff "$WORK/defined" - || fail "the topics do not cover the commands"
exits 64 "$BIN/trac"

say "a word that people often type gets the right command"
for pair in history:show lookup:show list:stock; do
	says "usage: trac ${pair#*:}" "$BIN/trac" "${pair%%:*}" --help
done
for pair in delete:undo 'receive:record received' 'sell:record sold'; do
	refused 64 "trac ${pair#*:}" "$BIN/trac" "${pair%%:*}"
done
refused 64 "tracd-run --background" trac alpha restart
says "trac erase is another name" "$BIN/trac" help erase
