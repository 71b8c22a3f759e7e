#!/bin/bash
# conf/packages.sh waits while another program holds the locks of apt, as on a new desktop that
# updates itself. It survives a broken source, and without apt it names what is missing. apt works
# in a folder of this test, where no package can be found.
# usage: packages.sh [ROOT]
. "$(dirname "$0")/lib.sh"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

mkdir -p "$work"/{bin,no-apt,dpkg,lists/partial,cache/archives/partial,parts}
: >"$work/dpkg/status"
ln -s /usr/bin/env "$work/bin/sudo" # This apt needs no root.
PATH=$work/bin:$PATH
cat >"$work/apt.conf" <<END
Dir::State "$work"; Dir::State::status "$work/dpkg/status"; Dir::Cache "$work/cache";
Dir::Etc::sourcelist "/dev/null"; Dir::Etc::sourceparts "$work/parts"; Dir::Etc::parts "$work/parts";
END

# holds FILE: locks it as apt does, until packages.sh has said that it waits
/usr/bin/python3 - "$work" <<'END' &
import fcntl, os, sys, time
work = sys.argv[1]
locks = [open(work + "/" + name, "w") for name in ("lists/lock", "dpkg/lock-frontend")]
for lock in locks:
    fcntl.lockf(lock, fcntl.LOCK_EX)
open(work + "/locked", "w").close()
said = work + "/said"
while not (os.path.exists(said) and "waiting until" in open(said).read()):
    time.sleep(0.05)
END
until [ -e "$work/locked" ]; do read -rt 0.05 <> <(:); done
APT_CONFIG=$work/apt.conf conf/packages.sh no-such-package >"$work/said" 2>&1
grep -q 'waiting until' "$work/said" || tell conf/packages.sh "does not say that it waits"
grep -q 'Unable to locate package no-such-package' "$work/said" ||
	tell conf/packages.sh "does not go on when apt is free again: $(cat "$work/said")"

echo 'deb cdrom:[Debian GNU/Linux 12 DVD]/ bookworm main' >"$work/parts/dvd.list"
APT_CONFIG=$work/apt.conf conf/packages.sh no-such-package >"$work/said" 2>&1
grep -A 9 'warning: apt could not update' "$work/said" | grep -q 'Unable to locate package' ||
	tell conf/packages.sh "stops at a broken source: $(cat "$work/said")"

# A system with all programs except apt's.
find /usr/bin/ -mindepth 1 ! -name 'apt*' ! -name 'dpkg*' -exec ln -s -t "$work/no-apt" {} +
ln -sf "$(command -v gcc)" "$work/no-apt"
without_apt() { env -u MAKEFLAGS PATH="$work/no-apt" make -s BUILD="$work/build" "$@" 2>&1; }
without_apt packages-check "$work/build/machine" >"$work/said" ||
	tell conf/packages.sh "fails without apt, although nothing is missing: $(cat "$work/said")"

printf '#!/bin/sh\necho 15.2.0\n' >"$work/old-gcc"
chmod +x "$work/old-gcc"
for compiler in "$work/old-gcc" no-such-gcc; do
	without_apt -B "$work/build/machine" GCC="$compiler" | grep -q 'needs GCC 16' ||
		tell Makefile "does not ask for GCC 16 in place of $compiler"
done

mkdir "$work/no-sudo"
ln -s -t "$work/no-sudo" /usr/bin/{apt-get,awk,dirname,dpkg-query,grep}
printf '#!/bin/sh\necho 1000\n' >"$work/no-sudo/id"
printf '#!/bin/sh\nexit 1\n' >"$work/sudo"
chmod +x "$work/no-sudo/id" "$work/sudo"
for path in "$work/no-sudo" "$work/no-sudo:$work"; do
	PATH=$path conf/packages.sh no-such-package nor-this >"$work/said" 2>&1
	grep -q 'apt-get install .* no-such-package nor-this$' "$work/said" ||
		tell conf/packages.sh "prints no command for a user without sudo: $(cat "$work/said")"
done

rm -r "$work/no-apt/msgfmt" "$work/build"
for target in all demo check; do
	PKG_CONFIG_LIBDIR=$work without_apt $target ICONS=/no/icons >"$work/said" &&
		tell Makefile "make $target succeeds without its requirements"
	for missing in 'program msgfmt' 'library libsodium' /no/icons; do
		grep -q "$missing" "$work/said" ||
			tell Makefile "make $target does not name the $missing: $(cat "$work/said")"
	done
done
verdict
