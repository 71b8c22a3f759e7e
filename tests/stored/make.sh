#!/usr/bin/env bash
# Runs a recipe with the programs of a released version, and packs the files that it leaves. No test
# runs this script. Some releases also need the package libsmartcols-dev to build.
# usage: make.sh NAME VERSION
set -euo pipefail
cd "$(dirname "$0")/../.."
# The data must be older than the start of the test that opens it.
EARLIER_S=3600
. tests/net/lib.sh

[ $# = 2 ] || { echo "usage: $0 NAME VERSION" >&2; exit 64; }
VERSION=$2
recipe=tests/stored/$1/recipe.bash fixture=tests/stored/$1/$VERSION.tar.xz
[ ! -e "$fixture" ] || fail "$fixture exists. A fixture is made only once"

# Programs in this user's cache would write its path into their data.
programs=$(with_real_clock tests/lib/released.sh "$VERSION")
cp -a "${programs%/bin}" "$WORK/.release"
# shellcheck disable=SC2034
BIN=$WORK/.release/bin TODAY=$WORK/.release/bin
export TZ=UTC
# Blocks 300 to 326 are above the ports of other tests, and below the ephemeral range.
lock_ports $((300 + $(cksum <<<"$1 $VERSION" | cut -d ' ' -f 1) % 27))

# shellcheck source=/dev/null
. "$recipe" </dev/null
stop_all

cd "$WORK"
rm -f out err ./*.so ./*/{pid,request,tracd.log,tracd.sock}
for name in PORT VKEY JOIN; do printf '%s=%q\n' $name "${!name:-}"; done >variables
! grep -rlaF -e "$HOME/" -e "$OLDPWD" -- * || fail "these files contain a path of this machine"
tar -c --format=pax --pax-option=delete=atime,delete=ctime --sort=name --owner=0 --group=0 \
	--numeric-owner -- * | xz -9e >"$OLDPWD/$fixture"
