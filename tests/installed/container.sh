#!/usr/bin/env bash
# A hub from the container image joins a network, admits a workshop and serves its dashboard. It
# survives a new container and a restored volume. The other nodes run from the same image.
# usage: container.sh, called by run.sh, which has set $WORK and $KEPT
set -euo pipefail
cd "$(dirname "$0")/../.."
. conf/machine.sh
. tests/installed/step.sh
HOST=10.88.0.1 # exists only in the network namespace of this test

# Podman keeps all its files in $WORK. runc also works on machines with both versions of cgroups.
podman() {
	command podman --root "$WORK/storage" --runroot "$WORK/run" --tmpdir "$WORK/tmp" \
		--runtime runc --cgroup-manager cgroupfs --events-backend none "$@"
}
OPTIONS=(--network host --ulimit nofile=8192:8192 --ulimit nproc=4096:4096)

# The base image is made from Debian's packages, so that the test needs no container registry.
# It has the exclusions of debian:13-slim, and ccache, which saves a second compilation.
builds() {
	local base=$KEPT/slim-trixie.tar
	if [ ! -s "$base" ]; then
		mmdebstrap --quiet --format=tar --variant=minbase --include=ccache \
			--dpkgopt='path-exclude /usr/share/'{doc,info,locale,man}'/*' \
			--dpkgopt='path-include /usr/share/doc/*/copyright' trixie "$base.part"
		mv "$base.part" "$base"
	fi
	podman import --change ENV=CCACHE_DIR=/srv/ccache "$base" localhost/base
	podman build "${OPTIONS[@]}" --isolation chroot --pull=never \
		--build-arg BASE=localhost/base --volume "$(compiler_cache):/srv/ccache" \
		--build-context gcc="$(compiler_home gcc)" \
		-t tracd -f conf/container/Containerfile --format docker .
	echo "note: $(($(podman image inspect --format '{{.Size}}' tracd) / 1000000)) MB"
}

journals() { for name in authority hub shop; do podman logs --tail 15 $name 2>&1 || true; done; }
# once VOLUME COMMAND...: runs a command in a container of its own
once() {
	podman run --rm "${OPTIONS[@]}" -v "$1:/data" -v "$1-mark:/data/node.fence" tracd "${@:2}"
}
# serve NAME ARGUMENT...: starts a container with the volumes of that name
serve() {
	podman run -d "${OPTIONS[@]}" --name "$1" -v "$1:/data" -v "$1-mark:/data/node.fence" "${@:2}"
	wait_for "$1 answers" trac "$1" status
}
trac() { podman exec "$1" trac "${@:2}"; }
has_status() { trac "$1" status --json | grep "\"$2\": $3"; }
is_healthy() { podman healthcheck run hub; }
replace_hub() {
	podman stop hub
	[ "$(podman inspect --format '{{.State.ExitCode}}' hub)" = 0 ]
	podman rm hub
}

needs_invitation() {
	if once empty 2>"$said.err"; then return 1; fi
	grep TRAC_INVITATION "$said.err"
}
joins() {
	once authority trac init authority --network test.example --name authority \
		--listen $HOST:7400
	serve authority tracd tracd-run
	serve hub -e TRAC_ADDRESS=$HOST:7500 \
		-e "TRAC_INVITATION=$(trac authority invite toulouse --hub --commune 31555 --quiet)" tracd
	wait_for "the hub is healthy" is_healthy
}
receive() {
	trac shop record received "serial=$1" origin=external donor_type=company device_type=laptop
	wait_for "the hub has $1" trac hub show "$1"
}
admits() {
	trac authority member delegate toulouse 76
	wait_for "the hub may invite" trac hub invite nobody
	once shop trac join --yes "$(trac hub invite lac --commune 31555 --quiet)"
	serve shop tracd tracd-run
	trac authority members --json | grep '"by": "toulouse"'
	receive 5CG8123ABC
}
get() { curl -fsS --noproxy '*' "http://$HOST:7481$1"; }
counts_one() { get /figures.json | grep '"collected": 1\b'; }
serves_dashboard() {
	get / | grep -c '<h1'
	wait_for "the device is counted" counts_one
	if get /metrics; then return 1; fi
}
speaks_french() {
	podman exec shop test ! -e /usr/share/man/man1/trac.1.gz
	podman exec -e LANG=fr_FR.UTF-8 shop sh -ec 'echo 5CG8123ABC >/tmp/list
		trac certificate --devices /tmp/list --out /tmp/out
		grep -a "^% language fr" /tmp/out/*.pdf'
}
# shellcheck disable=SC2016
reaps_orphans() {
	podman exec hub sh -c 'sleep 0.2 & echo $! >/tmp/orphan'
	wait_for "the orphan is gone" podman exec hub sh -c '! test -e /proc/$(cat /tmp/orphan)'
}
backs_up() { wait_for "a backup" trac hub restore --check /data/node.backups; }
is_recreated() {
	replace_hub
	podman volume export hub >"$WORK/volume.tar"
	serve hub tracd
	wait_for "the hub is healthy" is_healthy
	if podman logs hub 2>&1 | grep -iE 'quarantine|Nothing is published'; then return 1; fi
	receive 5CG8123ABD
	trac hub record cost_recorded item=structure amount=1 tax_included=no
	wait_for "the hub's event has left" trac authority show toulouse/0
}
is_restored() {
	replace_hub
	podman volume rm hub
	podman volume create hub
	podman volume import hub "$WORK/volume.tar"
	podman pause authority shop
	serve hub tracd
	has_status hub quarantine true
	if is_healthy; then return 1; fi
	trac hub record cost_recorded item=structure amount=2 tax_included=no
	podman unpause authority shop
	wait_for "the quarantine ends" has_status hub quarantine false
	wait_for "its new event follows the lost one" trac authority show toulouse/1
	wait_for "the hub is healthy" is_healthy
}

# After a container has ended, podman cleans up in the background, and mounts its storage again to
# do so. Those processes and mounts end with these namespaces, before run.sh deletes $WORK.
case ${1:-} in
'') exec unshare --mount --pid --fork --mount-proc --kill-child "$0" build ;;
build)
	trap 'podman rm --all --force --time 0 >/dev/null' EXIT
	step "podman builds the image" builds
	unshare --net "$0" run
	exit
	;;
esac
ip link set lo up
ip address add $HOST/32 dev lo
step "without a node or an invitation, the container says what it needs" needs_invitation
step "a hub joins with the invitation in its environment, and is healthy" joins
step "it admits a workshop, and receives its events" admits
step "it serves its dashboard to other machines" serves_dashboard
step "it writes a French certificate" speaks_french
step "it reaps orphans" reaps_orphans
step "it makes its backups without systemd" backs_up
step "a new container continues on the volume without a quarantine" is_recreated
step "a restored volume starts in quarantine, and does not fork its log" is_restored
