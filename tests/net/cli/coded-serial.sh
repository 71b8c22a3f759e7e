#!/usr/bin/env bash
# A serial number that may contain a name is published as a code. A lookup elsewhere gives that
# reason, and its advice finds the device.
# rooms: cli/device/query cli/device/show cli/device/note
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=tests/net/lib.sh
. tests/net/lib.sh

make_authority
start_hubs lille
for name in alpha beta; do
	make_node workshop $name
	start $name
done
receive alpha COUNTRY00195
receive alpha 5CG8123ABC
wait_for 30 "beta is answered by the hub" shows beta 5CG8123ABC received
for name in lille beta; do
	refused 1 'a code in its place' trac $name show COUNTRY00195
	refused 1 'a code in its place' trac $name note COUNTRY00195 scratched
done
refused 1 'check the identifier' trac lille show 5CG8999XYZ
refused 1 'check the identifier' trac lille show alpha/99
says alpha/0 trac alpha show --detail COUNTRY00195
says 'received from' trac beta show alpha/0
