#!/usr/bin/env bash
# Marked names, telephone numbers, prices and situations are entered in every field, at every
# entrance. Under default settings, they appear nowhere outside the workshop. nothing_leaves.py
# names the exceptions.
# area: privacy
# cost: heavy
. "$(dirname "$0")/../begin.bash"
. tests/net/device/network.bash
. tests/net/api_lib.sh

START_HUB=start_public_hub network lac
wait_for 30 "lac knows the public pages" knows_pages lac
say 'api_rate = 100000' >>"$WORK/lac/tracd.conf"
start_api lac
export WORK PAGES PYTHONPATH=$PYTHONPATH:tests/net/web
api_python lac tests/net/privacy/nothing_leaves.py plant
settle
api_python lac tests/net/privacy/nothing_leaves.py search
check_all
