#!/usr/bin/env bash
# Unmodified tools deliver to the inbox, with the lines that trac token add prints and the recipe in
# doc/import.md: Debian's two inventory agents, BusyBox's wget, and lftp with a real sshd.
# area: import
# cost: light
. "$(dirname "$0")/../begin.bash"

# The agents' packages enable services when they are installed, so they are only unpacked.
AGENTS=${XDG_CACHE_HOME:-$HOME/.cache}/tracd/agents
unpack_agents() (
	mkdir -p "$AGENTS.$$" && cd "$AGENTS.$$" && trap 'rm -rf "$AGENTS.$$"' EXIT &&
		with_real_clock apt-get -q download fusioninventory-agent ocsinventory-agent &&
		for package in *.deb; do dpkg -x "$package" tree; done && mv -T tree "$AGENTS"
)
[ -d "$AGENTS" ] || unpack_agents &>/dev/null || true
if [ ! -d "$AGENTS" ] || ! installed busybox lftp /usr/sbin/sshd; then
	say "missing: the inventory agents, busybox, lftp or sshd"
	exit 0
fi
# The tools can reach only this test's servers.
enter_namespaces --net --mount --uts
busybox ip link set lo up
busybox ip address add 10.9.0.1/24 dev lo
busybox hostname pc-kowalczyk
. tests/net/import/inbox.bash

make_authority
make_node workshop shop --commune 31555
printf '%s\n' 'api = "10.9.0.1:8440"' 'api_plain_upload = "yes"' >>"$WORK/shop/tracd.conf"
start shop
trac shop token add bench-1 --scope upload >"$WORK/lines"
mkdir -p "$WORK"/{bin,bench,state}
printf '#!/bin/sh\nexec busybox wget "$@"\n' >"$WORK/bin/wget"
printf '#!/bin/sh\ncat %s\n' "$PWD/tests/fuzz/corpus/dmidecode/dmidecode.txt" >"$WORK/bin/dmidecode"
chmod +x "$WORK"/bin/*
on_bench() (cd "$WORK/bench" && PATH=$WORK/bin:$PATH "$@")
kernel_option() { sed -n 's/^ *lftp="\(.*\)"$/\1/p' "$1" | grep -e "$2"; }

say "ShredOS: if the node is off, lftp fails, so that ShredOS keeps the log"
arrives 5CG0000001 laptop
laptop_log bench/nwipe_log_1.txt 5CG0000001 good
post_wipe=$(kernel_option "$WORK/lines" wget | sed "s,/tmp/send.sh,$WORK/send.sh,g")
if on_bench lftp -c "$post_wipe" 2>/dev/null; then fail "lftp succeeds without a node"; fi
"$BIN/trac" --home "$WORK/shop" api >"$WORK/api.out" 2>"$WORK/api.log" &
PIDS+=($!)
wait_for 20 "the API listens" test -s "$WORK/api.out"
for _ in 1 2; do exits 0 on_bench lftp -c "$post_wipe"; done
inbox_is '[.reports[] | [.bench, .name, .wipes]] == [["bench-1", "nwipe_log_1.txt", 1]]'

say "the inventory agents, over TLS"
cp "$WORK/shop/bench/api-certificate.pem" "$WORK/bench"
# agent PROGRAM OPTION...: runs it with the options that trac token add has printed
agent() {
	local printed
	mapfile -t printed < <(grep -A1 "^  $1" "$WORK/lines" | xargs -n1 | tail -n +2 | grep .)
	PERL5LIB=$AGENTS/usr/share/perl5:$AGENTS/usr/share/fusioninventory/lib \
		exits 0 on_bench perl "$AGENTS/usr/bin/$1" "${printed[@]}" "${@:2}"
	if grep -i '\[error\]' "$WORK/out" "$WORK/err"; then fail "$1 reports an error"; fi
}
# The agent expects its files where the package would install them.
mount -t tmpfs none /var/lib
mkdir /var/lib/fusioninventory-agent
mount -t overlay none -o "lowerdir=$AGENTS/usr/share:/usr/share" /usr/share
(exec -a /home/kowalczyk/editor sleep 600) &
PIDS+=($!)
OWNER=kowalczyk agent fusioninventory-agent --config none \
	--no-category software,printer,virtualmachine
# The installed package configures a local directory instead of a server.
mkdir -p "$WORK/settings/ocsinventory"
echo "local=$WORK/state" >"$WORK/settings/ocsinventory/ocsinventory-agent.cfg"
mount -t overlay none -o "lowerdir=$WORK/settings:/etc" /etc
agent ocsinventory-agent --basevardir "$WORK/state" --nosoftware --logfile /dev/stderr
inbox_is '[.reports[1:][].format] == ["GLPI XML", "GLPI XML"] and .reports[1].device != null'
for text in kowalczyk "$(grep -om1 'token=[^'\'']*' "$WORK/lines" | cut -d= -f2)"; do
	if is_stored "$text"; then
		fail "$text is stored: $(grep -rah -m3 -- "$text" "$WORK/shop/bench" | cut -c1-200)"
	fi
done

say "ShredOS by SFTP, as a confined account with a password"
mount -t tmpfs -o mode=755 none /var/spool
mount -t tmpfs -o mode=755 none /run
mkdir -p /run/sshd /var/spool/tracd "$WORK/etc"
install -d -o 4242 -m 2770 /var/spool/tracd/bench-1
add_line() { cat "/etc/$1" - <<<"$2" >"$WORK/etc/$1" && mount --bind "$WORK/etc/$1" "/etc/$1"; }
add_line passwd "bench-1:$(openssl passwd -6 PASSWORD):4242:4242::/bench-1:/usr/sbin/nologin"
add_line group tracd-bench:x:4242:
ssh-keygen -q -t ed25519 -N '' -f "$WORK/host"
{
	printf '%s\n' "ListenAddress 127.0.0.1" "HostKey $WORK/host" "PidFile none" \
		"Subsystem sftp internal-sftp"
	sed -n '/^Match Group/,/DisableForwarding/p' doc/import.md
} >"$WORK/sshd_config"
/usr/sbin/sshd -D -e -f "$WORK/sshd_config" 2>"$WORK/sshd.log" &
PIDS+=($!)
"$BIN/trac" --home "$WORK/shop" inbox watch /var/spool/tracd 2>"$WORK/watch.log" &
PIDS+=($!)
wait_for 20 "sshd listens" grep -q listening "$WORK/sshd.log"
arrives 5CG0000002 laptop
laptop_log bench/nwipe_log_2.txt 5CG0000002 failed
printf '%%PDF-1.3\n\0\n%%%%EOF\n' >"$WORK/bench/nwipe_report_2026-03-02-12-00-00_S5CG0000002.pdf"
exits 0 on_bench lftp -c "set sftp:connect-program 'ssh -axF none -oUserKnownHostsFile=$WORK/known';
	$(kernel_option doc/import.md sftp: | sed s/NODE/127.0.0.1/)"
wait_for 20 "the log and the certificate arrive" inbox_has 5
wait_for 20 "the failure is recorded" shows shop 5CG0000002 data_erased

say "all of it is recorded at once"
assert_json '.reports == 5 and .failures == 1' trac shop inbox record --json
is_erased 5CG0000001
device_is 5CG0000002 '.data != "erased" and (tostring | contains("application/pdf"))'
