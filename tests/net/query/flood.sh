#!/usr/bin/env bash
# A hub answers only a limited number of a member's questions each second.
# area: query
# cost: light
. "$(dirname "$0")/../begin.bash"
. tests/lib/member.bash

make_authority
make_node workshop alpha
as_member tests/net/query/flood.py "$JOIN"
check_all
