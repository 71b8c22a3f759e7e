#!/usr/bin/env bash
# A passphrase opens the sealed keys however its accents are composed.
# area: backup
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/backup/workshop.bash

open_stored passphrases 0.3.0
printf 'cl\xe9 de l atelier \xe0 Lab\xe8ge\n' >"$WORK/latin1"
printf 'cle de l atelier a Labege\n' >"$WORK/plain"
seal() { trac authority backup --quiet "$WORK/$1" --keys --passphrase-file "$WORK/$2"; }
check() { trac authority restore --check "$WORK/$1" --passphrase-file "$WORK/$2" --json; }

start authority
seal new mixed
assert_json '.keys > 0' check new composed
assert_json '.keys > 0' check new decomposed
refused 2 'passphrase is wrong' check new plain
seal bytes latin1
assert_json '.keys > 0' check bytes latin1

say "version 0.3.0 used the passphrase as it was typed"
assert_json '.keys > 0' check old-decomposed composed
assert_json '.keys > 0' check old-mixed mixed
