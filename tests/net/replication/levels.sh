#!/usr/bin/env bash
# A node announces level 5. It refuses a hello below that level and names the upgrade. It accepts
# the hello of a later release, with fields that it does not know.
# area: replication
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/lib/member.bash

make_authority
for level in {0..6}; do admit_hub "level$level"; done
as_member tests/net/replication/levels.py "$JOIN"
for level in {0..4}; do
	says "\"level$level\" runs a version of tracd that is too old. Upgrade it to 2.0.0 or later" \
		cat "$WORK/authority/tracd.log"
done
check_all
