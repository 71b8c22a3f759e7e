# shellcheck shell=bash
# An authority with two open invitations, and its backup, which contains them.
# releases: 1.5.0
. tests/net/admission/invitations.bash

make_authority
invite authority shop --commune 31555 >"$WORK/shop.invitation"
invite authority alpha --commune 31555 >"$WORK/alpha.invitation"
exits 0 trac authority backup "$WORK/old"
