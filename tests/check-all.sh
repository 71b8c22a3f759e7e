#!/usr/bin/env bash
# Runs every check and every test, except those that have already passed on the same tree.
# usage: check-all.sh BUILD SANITIZED    make check-all builds both, and calls this script
set -uo pipefail
cd "$(dirname "$0")/.." || exit
unset MAKEFLAGS SINCE SUITE STORIES # Each could narrow what is checked.

# The hash covers the name, the mode and the content of each file.
hash_tree() {
	tar -c --sort=name --mtime=@0 --owner=0 --group=0 --exclude=./.git --exclude='./build*' \
		--exclude="./$build" . | sha256sum | cut -c 1-16
}
# The results of a run belong to no tree if files were edited meanwhile.
discard_if_edited() {
	[ "$(hash_tree)" != "$tree" ] || return 0
	rm -f "$PASSED"
	echo "The tree has changed during this run, so its results do not count. Run it again." >&2
	exit 1
}

build=$1
tree=$(hash_tree) || exit
tests=$(tests/pick.py "$build" "$2") || exit
export PASSED=$build/passed-$tree
trap discard_if_edited EXIT
trap 'exit 130' INT TERM HUP
{
	for target in check-source check-tree check-clang lint; do
		echo "$build make --jobs=$(nproc) $target"
	done
	echo "$tests"
} | V=1 tests/run.sh
