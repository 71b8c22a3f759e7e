#!/usr/bin/env bash
# A passphrase opens the sealed keys however its accents are composed.
# area: backup
# cost: heavy
# releases: 0.3.0
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
# shellcheck source=tests/net/backup/workshop.bash
. tests/net/backup/workshop.bash

printf 'cl\xc3\xa9 de l atelier \xc3\xa0 Lab\xc3\xa8ge\n' >"$WORK/composed"
printf 'cle\xcc\x81 de l atelier a\xcc\x80 Labe\xcc\x80ge\n' >"$WORK/decomposed"
printf 'cl\xc3\xa9 de l atelier a\xcc\x80 Labe\xcc\x80ge\n' >"$WORK/mixed"
printf 'cl\xe9 de l atelier \xe0 Lab\xe8ge\n' >"$WORK/latin1"
printf 'cle de l atelier a Labege\n' >"$WORK/plain"
seal() { trac authority backup --quiet "$WORK/$1" --keys --passphrase-file "$WORK/$2"; }
check() { trac authority restore --check "$WORK/$1" --passphrase-file "$WORK/$2" --json; }

make_authority
seal new mixed
assert_json '.keys > 0' check new composed
assert_json '.keys > 0' check new decomposed
refused 2 'passphrase is wrong' check new plain
seal bytes latin1
assert_json '.keys > 0' check bytes latin1

say "released versions used the passphrase as it was typed"
need_released
stop authority
BIN=${release[0.3.0]} seal old-decomposed decomposed
assert_json '.keys > 0' check old-decomposed composed
BIN=${release[0.3.0]} seal old-mixed mixed
assert_json '.keys > 0' check old-mixed mixed
