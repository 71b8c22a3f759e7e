#!/usr/bin/env bash
# After random histories, the page of a label, the application and trac show agree.
# usage: agreement.sh [SEED [COUNT]]
# area: pages
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash

START_HUB=start_public_hub network lac pont
wait_for 30 "lac knows the pages of the hub" knows_pages lac
tests/world/page_laws.py "$BIN" "$WORK" "$PAGES" "${1:-1}" "${2:-30}"
