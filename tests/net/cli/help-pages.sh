#!/usr/bin/env bash
# The help of every command begins with one sentence, has an example and fits 100 columns, in
# English and French. The options in its examples exist.
# area: cli
# cost: light
. "$(dirname "$0")/../begin.bash"
export LC_ALL=C.UTF-8

problems=0
problem() {
	echo "$language: trac help $command: $1" >&2
	problems=$((problems + 1))
}

check_page() {
	local examples option
	# below the usage line: a capital, one full stop, then an empty line
	sed '1,2d; /^$/q' "$WORK/out" | tr '\n' ' ' >"$WORK/summary"
	grep -Eq '^[[:upper:]]([^.?!]|\.[^ ])*[^.]\. +$' "$WORK/summary" ||
		problem "does not begin with one sentence: $(cat "$WORK/summary")"
	! grep -E '^.{101}' "$WORK/out" || problem "has a line of more than 100 columns"

	examples=$(grep -E "^  ([^ -].* )?trac (--home [^ ]+ )?$command( |$)" "$WORK/out") ||
		problem "has no example"
	while read -r option; do
		grep -Eq -- "^  (-., |    )$option( |$)" "$WORK/out" ||
			problem "an example has the unknown option $option"
	done < <(grep -Eo -- ' --[a-z-]+' <<<"$examples")
}

mapfile -t commands < <(LANGUAGE=en "$BIN/trac" help all |
	sed -En '/^Options/q; s/^  ([a-z]+( [a-z]+)?)  .*/\1/p')
[ "${#commands[@]}" -gt 50 ] || fail "trac help lists only: ${commands[*]}"
for language in en fr; do
	for command in "${commands[@]}"; do
		# shellcheck disable=SC2086  # a command may have two words
		LANGUAGE=$language exits 0 "$BIN/trac" $command --help
		check_page
	done
done
[ "$problems" = 0 ] || fail "$problems problems, listed above"
