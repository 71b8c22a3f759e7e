#!/bin/bash
# The source builds with the flags of other distributions and with newer libraries, and refuses an
# LMDB with another file format. The newer headers are edited copies of this machine's.
# usage: portability.sh [ROOT]
. "$(dirname "$0")/lib.sh"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
unset MAKEFLAGS

# compiles SOURCE...: with the flags of the environment, in an empty directory
compiles() {
	local sources=("${@/#/$work/build/obj/}")
	rm -rf "$work/build/obj"
	make -s BUILD="$work/build" WERROR=-Werror "${sources[@]/%.c/.o}" >"$work/said" 2>&1
}
report() { tell "$1" "$2: $(head -n 5 "$work/said")"; }

CPPFLAGS='-Wdate-time -D_FORTIFY_SOURCE=3' compiles proto/tree/digest.c ||
	report Makefile "does not accept the caller's _FORTIFY_SOURCE"

mkdir "$work"/{nettle,cmocka,lmdb}
cp -r /usr/include/nettle "$work/nettle"
sed -zEi 's/(sha256_digest ?\([^,]*,)\s*size_t length,/\1/' "$work/nettle/nettle/sha2.h"
sed -Ei 's/(define NETTLE_VERSION_MAJOR).*/\1 4/' "$work/nettle/nettle/version.h"
CPPFLAGS=-I$work/nettle compiles proto/tree/digest.c ||
	report proto/tree/digest.c "does not compile with Nettle 4"

printf '%s\n' '#include_next <cmocka.h>' '#undef stop' '#define stop() ((void)0)' \
	>"$work/cmocka/cmocka.h"
CPPFLAGS=-I$work/cmocka compiles tests/unit/cli/workshop/test_donor.c \
	tests/sim/test_stories_own.c ||
	report tests/include/cmocka.h "does not undefine the macro stop() of cmocka 2"

sed -E 's/(define MDB_VERSION_MAJOR).*/\1 1/' /usr/include/lmdb.h >"$work/lmdb/lmdb.h"
if CPPFLAGS=-I$work/lmdb compiles store/db/db.c || ! grep -q 'needs LMDB 0.9' "$work/said"; then
	report store/db/db_internal.h "does not refuse LMDB 1.0 by name"
fi

for name in "Mes données" "tracd-main (1)" "dossier d'Anne"; do
	mkdir "$work/$name"
	cp -r Makefile cli conf daemon proto store systemd tests "$work/$name"
	env -u BUILD make -s -C "$work/$name" build/obj/proto/tree/digest.o >"$work/said" 2>&1 ||
		report Makefile "does not build in \"$name\""
done
verdict
