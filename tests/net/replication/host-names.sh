#!/usr/bin/env bash
# Host names of peers that cannot be resolved, on a machine whose nsswitch.conf
# lists modules of all kinds: tracd-net keeps trying, and no call of a module ends
# it.
# area: replication
# cost: light
. "$(dirname "$0")/../begin.bash"
# DNS queries must not leave this machine, and the test replaces nsswitch.conf.
enter_namespaces --net --mount
ip link set lo up

for module in mymachines mdns4_minimal resolve myhostname; do
	find /lib/ /usr/lib/ -name "libnss_$module.so.2" | grep -q . ||
		say "missing: libnss-$module, whose calls are not tested"
done
# with the actions that the Debian packages configure
cat >"$WORK/nsswitch.conf" <<'END'
passwd: files
group: files
hosts: mymachines mdns4_minimal [NOTFOUND=return] resolve [!UNAVAIL=return] files myhostname dns
END
mount --bind "$WORK/nsswitch.conf" /etc/nsswitch.conf
printf '127.0.0.1 localhost authority.example\n' >"$WORK/hosts"
mount --bind "$WORK/hosts" /etc/hosts

make_authority
key=${JOIN%%@*}
port=${JOIN##*:}

say "a name that is found"
JOIN=$key@authority.example:$port
make_node workshop beta
start beta
linked() { [ "$(field beta links)" -ge 1 ]; }
wait_for 30 "beta is linked by a name" linked

say "names that are not found"
n=0
for name in hub hub.local hub.invalid; do
	n=$((n + 1))
	JOIN=$key@$name:7481
	make_node workshop "alpha-$n"
	IS_NEW=()   # it cannot join
	start "alpha-$n"
done
n=0
for name in hub hub.local hub.invalid; do
	n=$((n + 1))
	tried() { grep -q "$name:7481 cannot be reached" "$WORK/alpha-$n/tracd.log"; }
	wait_for 30 "the peer $name is tried" tried
	field_is "alpha-$n" net_restarts 0 || fail "tracd-net ended over the name $name"
done
check_all
