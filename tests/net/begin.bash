# shellcheck shell=bash
# The opening line of every network test sources this file. The test then stops at its first error,
# runs in the root of the tree, and has the functions of lib.sh. With --list, a test only names its
# parts, which needs neither the functions nor a build.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
[ "${1:-}" = --list ] || . tests/net/lib.sh
