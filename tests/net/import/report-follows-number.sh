#!/usr/bin/env bash
# A report that was assigned to a mistyped number follows the correction of that number.
# area: import
# cost: light sanitized
. "$(dirname "$0")/../begin.bash"
. tests/net/import/inbox.bash

trac shop init standalone --name shop --commune 31555 >/dev/null
start shop
arrives VJ9U5YO9 laptop
laptop_log bench/log.txt VJ9U5Y09 good
import 65 bench
accept bench serial=VJ9U5YO9
is_erased VJ9U5YO9
exits 0 trac shop edit VJ9U5YO9 serial=VJ9U5Y09
is_erased VJ9U5Y09
says "undone or corrected" trac shop show VJ9U5YO9
check_all
