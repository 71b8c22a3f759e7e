#!/usr/bin/env bash
# A node redacts an entry only if a hub other than its author has signed the redaction, and the copy
# differs only in names.
# area: privacy
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/lib/member.bash

make_authority
admit_hub lille
admit_hub metz
make_node workshop alpha
as_member tests/net/privacy/false_redactions.py "$JOIN"

has_name() { prints Guivarch trac authority show "$1" --json; }
is_redacted() { shows authority "$1" && ! has_name "$1"; }
wait_for 30 "the valid redaction, which comes last, is applied" is_redacted VALID0001
for serial in WORKSHOP0001 AUTHOR0001 FORGED0001 CHANGED0001; do
	has_name $serial || fail "the entry about $serial was redacted"
done
check_all
