#!/usr/bin/env bash
# Builds released versions, each once for this user. Prints a line for each, the oldest first, with
# its position among all releases, the version and the directory of its programs. Exits with 1 if a
# commit is not in this clone, and with 2 if a version is unknown or does not build.
# usage: released.sh [VERSION | newest | each]...    the default is each
#        released.sh --list                          prints VERSION=COMMIT for all; builds nothing
# RELEASES: the versions that "each" stands for, separated by commas. The default is all.
set -euo pipefail
trap 'exit 2' ERR
cd "$(dirname "$0")/../.."

# Two builds were released as 0.3.0.
releases=(0.1.0=b72fb37 0.2.0=1593c2cd 0.3.0-early=e0236f94 0.3.0=94e7e1c0 1.0.0=64abe51c
	1.1.0=e388a7b1 1.2.0=a0947a26 1.3.0=a5bf2ef4 1.4.0=46dfabfe 1.5.0=f4891632)
[ "${1:-}" != --list ] || { printf '%s\n' "${releases[@]}"; exit; }

versions=("${releases[@]%=*}")
each=${RELEASES:-${versions[*]}}
wanted=${*:-each}
wanted=${wanted//each/${each//,/ }}
wanted=${wanted//newest/${versions[-1]}}
for version in $wanted; do
	[[ " ${versions[*]} " = *" $version "* ]] ||
		{ echo "$version is not one of the releases: ${versions[*]}" >&2; exit 2; }
done

kept=${XDG_CACHE_HOME:-$HOME/.cache}/tracd
mkdir -p "$kept"
for position in "${!releases[@]}"; do
	version=${versions[position]} commit=${releases[position]#*=}
	[[ " $wanted " = *" $version "* ]] || continue
	git cat-file -e "$commit^{commit}" 2>/dev/null || exit 1
	exec 9>"$kept/$commit.lock"
	flock 9
	if [ ! -x "$kept/$commit/bin/trac" ]; then
		work=$(mktemp -d "$kept/XXXXXX")
		trap 'rm -rf "$work"' EXIT
		git archive "$commit" | tar -x -C "$work"
		# Without warnings, which newer compilers may add and which are errors in
		# that version; without optimization and debug data, because compiling
		# them would take longer than the test. Without ccache, because the programs are
		# kept, and two versions have almost no object file in common.
		env -u MAKEFLAGS -u MAKELEVEL make -s -C "$work" -j "$(nproc)" CC=gcc \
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
	echo "$position $version $kept/$commit/bin"
done
