#!/usr/bin/env bash
# A simulated workshop with known truth: no device that holds data counts as erased.
# rooms: cli/import cli/files proto/device proto/verdict tests/world
set -euo pipefail
cd "$(dirname "$0")/../../.."
tests/world/world.py "${BUILD:-build}/bin" --seeds 0:18
