#!/usr/bin/env bash
# One saved walk breaks no law, and some saved walk has each action.
# area: walk
# cost: heavy quick
. "$(dirname "$0")/../begin.bash"
tests/net/walk/laws.sh tests/world/walk/found/disk-taken-out.walk
