#!/usr/bin/env bash
# A request for a file in another member's name is refused, and a hub cannot read a file that it
# relays.
# area: attachments
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/lib/member.bash

make_authority
admit_hub metz
make_node workshop beta
echo "a report that only beta may read" >"$WORK/report.pdf"
hash=$(trac authority attach "$WORK/report.pdf")
trac authority attach --quiet --share "${hash%%:*}" beta
as_member tests/net/attachments/forged_request.py "$JOIN" "$WORK/report.pdf"
check_all
