#!/usr/bin/env bash
# Every command, option, letter and abbreviation in the help of a release keeps its meaning.
# area: cli
# cost: light
# releases: each
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh

need_released
tests/net/cli/released_spellings.py "$BIN" "${released[@]}"
