#!/usr/bin/env bash
# A hub answers only a limited number of a member's questions each second.
# area: query
# cost: light
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/lib/member.bash
. tests/lib/member.bash

make_authority
make_node workshop alpha
as_member tests/net/query/flood.py "$JOIN"
check_all
