#!/usr/bin/env bash
# Builds the packages as doc/install.md says, on a new machine of a release of Debian, in a
# container. For another architecture than this machine's, Debian's cross compilers do it.
# Needs root.
# usage: build.sh IMAGES SUITE ARCH DIR	(STAMP: what follows the version; DIR gets the packages)
set -euo pipefail
cd "$(dirname "$0")/../.."
KEPT=$1 suite=$2 arch=$3 dir=$4 foreign=''
WORK=$(mktemp -d "${TMPDIR:-/var/tmp}/tracd-build-XXXXXX")
. conf/machine.sh
trap 'rm -rf --one-file-system "$WORK"' EXIT

image "$suite"
machine build "$suite"
if [ "$arch" != "$(dpkg --print-architecture)" ]; then
	run_in build "${CLEAN[@]}" dpkg --add-architecture "$arch"
	foreign="ARCH=$arch"
fi
run_in build --bind-ro="$PWD:/srv/source" --chdir=/srv/source \
	--bind="$(compiler_cache):/srv/ccache" "${CLEAN[@]}" CCACHE_DIR=/srv/ccache sh -c \
	"conf/packages.sh make ccache && make deb BUILD=/srv/tracd/build STAMP='$STAMP' $foreign"
cp "$WORK"/build/srv/tracd/build/deb/*.deb "$dir"
chown --reference="$dir" "$dir"/*.deb
