#!/usr/bin/env bash
# The unit tests of trees, notes and tiles also pass with the files of other projects: a log that
# Tessera wrote, and the proofs of transparency-dev/merkle.
# area: verify
# cost: light
. "$(dirname "$0")/../begin.bash"
need_built unit/test_{tree_vectors,checkpoint,note_verify,tile_verify}

export TRAC_THIRD_PARTY=${TRAC_THIRD_PARTY:-../shared/data/third-party}
if [ ! -d "$TRAC_THIRD_PARTY/tlog" ]; then
	say "missing: $TRAC_THIRD_PARTY/tlog: not tested"
	exit 0
fi
for test in tree_vectors checkpoint note_verify tile_verify; do
	exits 0 "$BUILD/unit/test_$test"
	if grep '^missing:' "$WORK/out"; then fail "test_$test lacks a file"; fi
done
