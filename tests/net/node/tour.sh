#!/usr/bin/env bash
# The tutorial works when it is pasted into a terminal, and prints what it shows, in both languages.
# area: node
# cost: light
. "$(dirname "$0")/../begin.bash"

# Prints the commands, without the first block, which builds the programs.
commands() { awk '/^```sh$/ { inside = ++block; next } /^```$/ { inside = 0 } inside > 1' "$1"; }
results() { awk '/^```/ { shown = !open && $0 == "```"; open = !open; next } shown' "$1"; }
without_dates() { sed -E 's/\x1b(\[[0-9;?]*[a-zA-Z]|[=>])|\r//g
	s|[0-9]{2,4}[-/][0-9]{2}[-/][0-9]+( [0-9]{2}:[0-9]{2})?||g'; }

# Sets $ports to a sed script that replaces the tutorial's ports by free ones.
choose_ports() {
	ports=
	for port in 7501 7502 7503 7504; do
		next_port
		ports+="s/:$port/:$PORT/;"
	done
}

# The shell stops at the first failure.
cat >"$WORK/bashrc" <<'END'
set -e
PS1='$ '
trap 'for home in nodes/*/keys; do trac --home "${home%/*}" stop || true; done &>/dev/null' EXIT
END

for language in en fr; do
	page=doc/${language#en}/tour.md out=$WORK/$language.out
	mkdir "$WORK/$language"
	choose_ports
	# All lines are typed ahead, so that a question or a pager would swallow some of them.
	{ commands "$page" | sed "$ports" && echo exit; } |
		env -C "$WORK/$language" -u LC_ALL -u TRAC_HOME PATH="$BIN:$PATH" TERM=xterm \
			LANG=C.UTF-8 LANGUAGE=$language HISTFILE= timeout 150 script -qec \
			"stty cols 100 rows 24; bash --rcfile $WORK/bashrc -i" /dev/null |
		without_dates >"$out" || fail "$(<"$out")"
	[ "$(grep -c '^\$ ' "$out")" -gt "$(commands "$page" | grep -c '^[a-z]')" ] ||
		fail "a command was swallowed: $(<"$out")"
	! grep -iE '^(warning|avertissement|attention)' "$out" || fail "a warning: $(<"$out")"
	while read -r line; do
		grep -qF -- "$line" "$out" || fail "$page shows '$line', but: $(<"$out")"
	done < <(results "$page" | without_dates | grep -vxF ...)
	compgen -G "$WORK/$language/nodes/*.pdf" >/dev/null || fail "no certificate was written"
done

say "the same commands work as a script, without a terminal"
mkdir "$WORK/script"
choose_ports
{ cat "$WORK/bashrc" && commands doc/tour.md | sed "$ports"; } >"$WORK/tour.sh"
env -C "$WORK/script" PATH="$BIN:$PATH" timeout 150 bash "$WORK/tour.sh" </dev/null &>"$out" ||
	fail "$(<"$out")"
grep -q '^I03 .*(FNE) *1$' "$out" || fail "the hub has no I03: $(<"$out")"
