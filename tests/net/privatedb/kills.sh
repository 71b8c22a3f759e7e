#!/usr/bin/env bash
# An operation is stored exactly once, wherever trac or tracd is killed. Usage: kills.sh [COUNT]
# area: privatedb
# cost: light
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/privatedb/crashes.bash
. tests/net/privatedb/crashes.bash

prepare_crashes alpha
crashes alpha "${1:-16}" || fail "see above, and $WORK/tracd.log"
check_all
