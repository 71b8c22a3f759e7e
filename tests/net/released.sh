#!/usr/bin/env bash
# Builds the released versions, each once for this user, and prints the folders of their programs,
# the oldest first. Fails silently if a commit is not in this clone.
set -euo pipefail
cd "$(dirname "$0")/../.."
kept=${XDG_CACHE_HOME:-$HOME/.cache}/tracd
mkdir -p "$kept"

for commit in b72fb37 1593c2cd e0236f94 94e7e1c0; do
	git cat-file -e "$commit^{commit}" 2>/dev/null || exit 1
	exec 9>"$kept/$commit.lock"
	flock 9
	if [ ! -x "$kept/$commit/bin/trac" ]; then
		work=$(mktemp -d "$kept/XXXXXX")
		trap 'rm -rf "$work"' EXIT
		git archive "$commit" | tar -x -C "$work"
		# Without warnings, which newer compilers may add and which are errors in
		# that version; without optimization and debug data, because compiling
		# them would take longer than the test.
		env -u MAKEFLAGS -u MAKELEVEL make -s -C "$work" -j "$(nproc)" \
			BUILD=build WARNINGS= CFLAGS="-std=c11 -O0 -fPIE -pthread" all >"$kept/$commit.log" 2>&1 ||
			{ tail "$kept/$commit.log" >&2; exit 2; }
		rm -rf "${kept:?}/$commit" "$work"/build/{obj,gen,*.a}
		mv "$work/build" "$kept/$commit"
		rm -rf "$work"
	fi
	# the tables that the programs read from ../share/tracd, as far as that version has them
	if [ ! -d "$kept/$commit/share" ]; then
		work=$(mktemp -d "$kept/XXXXXX")
		trap 'rm -rf "$work"' EXIT
		git archive "$commit" conf | tar -x -C "$work"
		mkdir -p "$work/share/tracd"
		for table in "$work"/conf/{ateliers.csv,communes.txt,data/export}; do
			[ ! -e "$table" ] || mv "$table" "$work/share/tracd"
		done
		mv "$work/share" "$kept/$commit"
		rm -rf "$work"
	fi
	printf '%s\n' "$kept/$commit/bin"
done
