#!/usr/bin/env bash
# Builds the packages as doc/install.md says, on a new machine of a release of Debian, in a
# container, with this machine's GCC. Another architecture needs a cross compiler in PATH, such as
# aarch64-linux-gnu-gcc. Needs root.
# usage: build.sh IMAGES SUITE ARCH DIR	(STAMP: what follows the version; DIR gets the packages)
set -euo pipefail
cd "$(dirname "$0")/../.."
KEPT=$1 suite=$2 arch=$3 dir=$4 compiler=gcc foreign=''
WORK=$(mktemp -d "${TMPDIR:-/var/tmp}/tracd-build-XXXXXX")
. conf/machine.sh
trap 'rm -rf --one-file-system "$WORK"' EXIT

image "$suite"
machine build "$suite"
if [ "$arch" != "$(dpkg --print-architecture)" ]; then
	run_in build "${CLEAN[@]}" dpkg --add-architecture "$arch"
	compiler=$(dpkg-architecture -a"$arch" -qDEB_HOST_GNU_TYPE)-gcc foreign="ARCH=$arch"
fi
home=$(compiler_home "$compiler")
borrowed="/opt/gcc/bin/$("$compiler" -dumpmachine)-gcc --sysroot=/"
run_in build --bind-ro="$PWD:/srv/source" --chdir=/srv/source --bind-ro="$home:/opt/gcc" \
	--bind="$(compiler_cache):/srv/ccache" "${CLEAN[@]}" CCACHE_DIR=/srv/ccache sh -c \
	"conf/packages.sh make ccache &&
		make deb BUILD=/srv/tracd/build GCC='$borrowed' STAMP='$STAMP' $foreign"
cp "$WORK"/build/srv/tracd/build/deb/*.deb "$dir"
chown --reference="$dir" "$dir"/*.deb
