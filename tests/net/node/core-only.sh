#!/usr/bin/env bash
# make CORE=1 builds and installs without the directory cli/workshop, and its programs run a
# network. A command of the application then says what to install.
# area: node
# cost: heavy
. "$(dirname "$0")/../begin.bash"

mkdir "$WORK/source"
tar -c --exclude=cli/workshop Makefile README.md LICENSE cli conf daemon doc proto store systemd \
	tests | tar -x -C "$WORK/source"
cd "$WORK/source"
unset BUILD MAKEFLAGS ALL_BUILT

say "the core builds and installs"
make --silent --jobs="$(nproc)" CORE=1 install DESTDIR="$WORK/root" >"$WORK/make.log" 2>&1 ||
	fail "$(tail "$WORK/make.log")"
[ ! -e build/bin/trac-all ] || fail "the application was built"
refused 78 "trac-all" build/bin/trac web

say "it runs a network"
tests/net/node/one-hub.sh
