# shellcheck shell=bash
# A workshop in Toulouse has imported local times on a machine in UTC.
# releases: 1.3.0
. tests/net/node/zones.bash

workshop old 31555
import_all old
