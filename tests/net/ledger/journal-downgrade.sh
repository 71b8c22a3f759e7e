#!/usr/bin/env bash
# Version 1.1.0 opens the data directory and its backups after a clean stop, and refuses it after a
# crash, because it would ignore the journal.
# area: ledger
# cost: light
# releases: 1.1.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/ledger/journal.bash
. tests/net/ledger/journal.bash

need_released
old=${release[1.1.0]}
make_authority
make_node workshop alpha --commune 31555
start alpha
joined alpha
# A connection would make alpha sign, and so commit its journal.
stop authority
stop alpha
start_holding alpha
give alpha 5CG1000001 "Nadia Benali"
trac alpha backup "$WORK/backup" >/dev/null
BIN=$old trac alpha restore --check "$(dirname "$(find "$WORK/backup" -name data.mdb)")" >/dev/null

give alpha 5CG1000002 "Paul Morel"
crash alpha
refused 65 'Install a newer version' timeout 60 "$old/tracd" --home "$WORK/alpha"

start_holding alpha
give alpha 5CG1000003 "Lea Roux"
stop alpha
BIN=$old start alpha
BIN=$old has_once alpha 5CG1000002 "Paul Morel"
BIN=$old has_once alpha 5CG1000003 "Lea Roux"
BIN=$old trac alpha store check --quiet
check_all
