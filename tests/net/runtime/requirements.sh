#!/usr/bin/env bash
# A requirement that the machine lacks is named at once, with what to do, and nothing is written.
# area: runtime
# cost: light
. "$(dirname "$0")/../begin.bash"

files() { find "$WORK/lac" -type f -exec sha256sum {} + | sort; }
trac lac init standalone --name lac --commune 31555 >/dev/null
start lac
receive lac 5CG8AAA001
exits 0 trac lac backup "$WORK/backup"
stop lac
before=$(files)

say "an LMDB with another file format"
cat >"$WORK/lmdb.c" <<'END'
char *mdb_version(int *major, int *minor, int *patch)
{
	*major = MAJOR, *minor = MINOR, *patch = PATCH;
	return "";
}
END
for version in 1.0.0 0.9.90; do
	IFS=. read -r major minor patch <<<$version
	build_preload "$WORK/lmdb.so" "$WORK/lmdb.c" \
		-DMAJOR="$major" -DMINOR="$minor" -DPATCH="$patch"
	with_lmdb() { LD_PRELOAD=$WORK/lmdb.so refused 78 "LMDB $version" "$@"; }
	with_lmdb "$BIN/tracd" --home "$WORK/lac"
	with_lmdb "$BIN/tracd" --home "$WORK/lac" --check
	with_lmdb trac lac store repair --yes
	with_lmdb trac lac backup "$WORK/second"
	with_lmdb trac new restore --from "$WORK/backup"
	with_lmdb trac new init standalone --name new --commune 31555
	[[ ! -e $WORK/new && ! -e $WORK/second ]] || fail "a refused command has written files"
done

say "a backup and its restore run no other program"
exits 0 env PATH=/nonexistent "$BIN/trac" --home "$WORK/lac" backup "$WORK/alone"
exits 0 env PATH=/nonexistent "$BIN/trac" --home "$WORK/restored" restore --from "$WORK/alone" \
	--keys "$WORK/lac/keys"

is_unsanitized "a sandbox" || exit 0
before=$(files)
say "a kernel without seccomp"
cat >"$WORK/without-seccomp.py" <<'END'
import ctypes, errno, os, sys
ALLOW, ERRNO, EQUAL, PR_SET_SECCOMP = 0x7fff0000, 0x50000, 4, 22
seccomp = ctypes.CDLL('libseccomp.so.2')
seccomp.seccomp_init.restype = ctypes.c_void_p
rules = ctypes.c_void_p(seccomp.seccomp_init(ALLOW))
number = seccomp.seccomp_syscall_resolve_name
first_is_set_seccomp = (ctypes.c_uint64 * 3)(EQUAL << 32, PR_SET_SECCOMP, 0)
assert not seccomp.seccomp_rule_add(rules, ERRNO | errno.ENOSYS, number(b'seccomp'), 0)
assert not seccomp.seccomp_rule_add_array(rules, ERRNO | errno.EINVAL, number(b'prctl'), 1,
                                          first_is_set_seccomp)
assert not seccomp.seccomp_load(rules)
os.execv(sys.argv[1], sys.argv[1:])
END
without_seccomp=(/usr/bin/python3 "$WORK/without-seccomp.py")
refused 78 'does not provide seccomp' "${without_seccomp[@]}" "$BIN/tracd" --home "$WORK/lac"
[ "$(wc -l <"$WORK/err")" = 1 ] || fail "more than the cause: $(cat "$WORK/err")"
[ "$(files)" = "$before" ] || fail "a refused start has changed files"
starts() { (start lac "${without_seccomp[@]}"); }
refused 1 'lac has ended' starts
