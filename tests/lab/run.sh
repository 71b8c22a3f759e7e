#!/usr/bin/env bash
# Runs a scenario that imports lab.py, in new network, mount and process namespaces. No packet can
# leave them, and every daemon ends with the scenario. Skips the test if the machine cannot do that.
# usage: run.sh SCENARIO.py [ARGUMENT...]
# BUILD: the build directory. KEEP=1: keeps the directories of the nodes, as after a failure.
set -euo pipefail
cd "$(dirname "$0")/../.."
PATH=$PATH:/usr/sbin
apart=(unshare --net --mount --pid --kill-child --mount-proc)
if [ "$UID" != 0 ] || ! "${apart[@]}" sh -ec 'nft add table inet probe
		ip link add name probe0 type veth peer name probe1
		ip tuntap add name probe2 mode tun' 2>/dev/null; then
	echo "not possible: the lab needs root, ip, nft, network namespaces and /dev/net/tun"
	exit 0
fi
PYTHONPATH=tests/lab exec "${apart[@]}" /usr/bin/python3 -uB "$@"
