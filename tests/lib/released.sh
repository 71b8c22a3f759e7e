#!/usr/bin/env bash
# Builds a released version, once for this user, and prints the directory of its programs. Exits
# with 1 if its commit is not in this clone, and with 2 if the version is unknown or does not build.
# usage: released.sh [VERSION]    the default is the last one, for the tests of a mixed network
set -euo pipefail
trap 'exit 2' ERR
cd "$(dirname "$0")/../.."

version=${1:-$(tail -n 1 tests/stored/releases.tsv | cut -f 1)}
commit=$(awk -v version="$version" '$1 == version { print $2 }' tests/stored/releases.tsv)
[ "$commit" ] || { echo "$version is not in tests/stored/releases.tsv" >&2; exit 2; }
git cat-file -e "$commit^{commit}" 2>/dev/null || exit 1

kept=${XDG_CACHE_HOME:-$HOME/.cache}/tracd/$commit
mkdir -p "${kept%/*}"
exec 9>"$kept.lock"
flock 9
if [ ! -d "$kept/share" ]; then
	work=$(mktemp -d "$kept.XXXXXX")
	trap 'rm -rf "$work"' EXIT
	git archive "$commit" | tar -x -C "$work"
	# A newer compiler may add warnings, which are errors in some versions. Optimisation would
	# take longer than the tests, and ccache is of no use for programs that are kept.
	standard=$(grep -om 1 -e '-std=c[0-9]*' "$work/Makefile")
	env -u MAKEFLAGS -u MAKELEVEL make -s -C "$work" -j "$(nproc)" CC=gcc BUILD=build WARNINGS= \
		CFLAGS="$standard -O0 -fPIE -pthread" all >"$kept.log" 2>&1 ||
		{ tail "$kept.log" >&2; exit 2; }
	mkdir -p "$work/build/share/tracd"
	for table in "$work"/conf/{ateliers.csv,communes.txt,data/export}; do
		[ ! -e "$table" ] || mv "$table" "$work/build/share/tracd"
	done
	rm -rf "${kept:?}" "$work"/build/{obj,gen,*.a}
	mv "$work/build" "$kept"
fi
echo "$kept/bin"
