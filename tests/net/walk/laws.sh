#!/usr/bin/env bash
# Random walks through the application break no law, and reach every action.
# usage: laws.sh [--short | FIRST:END [OPTION...]]    make sim-long runs 0:1000
# area: walk
# cost: heavy short
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh
for tool in node pdftotext; do
	installed $tool || { say "missing: $tool"; exit 0; }
done
export TZ=Europe/Paris PYTHONDONTWRITEBYTECODE=1
if [ "${1:-}" = --short ]; then
	tests/world/walk/walk.py tests/world/walk/found/disk-taken-out.walk
	exit
fi
tests/world/walk/walk.py --jobs 2 --all-actions tests/world/walk/found/*.walk "${@:-0:6}"
