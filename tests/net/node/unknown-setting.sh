#!/usr/bin/env bash
# The error for an unknown setting lists every setting. If a long path leaves no space for the list,
# the error names the command that prints the settings.
# rooms: store/home/settings
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh

mapfile -t settings < <("$BIN/tracd" --print-sample | sed -En 's/^#?([a-z_]+) = .*/\1/p' | uniq)
[ ${#settings[@]} -gt 0 ] || fail "the sample has no settings"
list=$(printf '%s, ' "${settings[@]}")
list=${list%, }

make_authority
echo 'colour = "blue"' >>"$WORK/authority/tracd.conf"
for language in en fr; do
	LANGUAGE=$language refused 78 "$list" trac authority reload
done
stop authority
refused 78 "$list" "$BIN/tracd" --home "$WORK/authority"

say "no length of the path cuts the list"
cd "$WORK"
for length in {20..100..10}; do
	home=$(printf "%0${length}d" 0)
	mkdir "$home"
	cp -a authority/{tracd.conf,authority.vkey,keys} "$home"
	echo "$(printf 'x%.0s' {1..40}) = 1" | cat - authority/tracd.conf >"$home/tracd.conf"
	LANGUAGE=fr exits 78 trac "$home" scope
	grep -qF -e "$list" -e "tracd --print-sample" "$WORK/err" || fail "$(cat "$WORK/err")"
done
grep -qF "tracd --print-sample" "$WORK/err" || fail "the longest path was not long enough"
