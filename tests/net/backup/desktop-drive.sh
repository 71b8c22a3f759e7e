#!/usr/bin/env bash
# The nightly copy reaches a drive that a desktop has mounted for its user alone.
# area: backup
# cost: light
. "$(dirname "$0")/../begin.bash"
enter_namespaces --mount
installed mkfs.exfat mount.exfat-fuse mkfs.ext4 || { say "missing: exfatprogs or exfat-fuse"; exit 0; }
# LeakSanitizer must trace trac, which the kernel forbids after a change of user.
ASAN_OPTIONS+=:detect_leaks=0
open_programs
DRIVE=/media/marie/DRIVE MARIE=4711
export TRAC_HOME=$WORK/shop

# plug FILE_SYSTEM: mounts an empty drive as udisks does
plug() {
	local loop
	rm -f "$WORK/image"
	truncate -s 64M "$WORK/image"
	"mkfs.$1" "$WORK/image" &>/dev/null
	loop=$(losetup -f --show "$WORK/image")
	if [ "$1" = exfat ]; then
		mount.exfat-fuse -o uid=$MARIE,gid=$MARIE,umask=077 "$loop" $DRIVE >/dev/null
	else
		mount "$loop" $DRIVE
		chown $MARIE $DRIVE
		chmod 700 $DRIVE
	fi
	losetup -d "$loop"
}
has_copy() { trac shop restore --check $DRIVE/tracd; }

install -d "$WORK/media"
mount --bind "$WORK/media" /media
install -d -m 700 -o $MARIE /media/marie $DRIVE
install -d -o nobody -g nogroup "$WORK"/shop{,.fence,.backups}
trac shop init standalone --name shop --commune 31555 >/dev/null
echo "backup_copy = \"$DRIVE/tracd\"" >>"$TRAC_HOME/tracd.conf"

for system in exfat ext4; do
	say "$system"
	plug $system
	refused 69 "mkdir $DRIVE/tracd" trac shop backup --copy
	mkdir $DRIVE/tracd
	rm -rf "$WORK"/shop.backups/*
	# The copy is also made if the local backup fails.
	[ $system = exfat ] || chmod a-w "$WORK/shop.backups"
	"$BIN/tracd-run" &>>"$WORK/shop/tracd.log" &
	PIDS+=($!)
	say $! >"$WORK/shop/pid"
	wait_for 60 "the nightly copy" has_copy
	wait_for 60 "it is noted" grep -q $DRIVE "$TRAC_HOME/last-copy"
	wait_for 60 "its failure is forgotten" test ! -e "$TRAC_HOME/copy-failed"
	receive shop "5CG7${system^^}1"
	exits 0 trac shop backup --copy
	stop shop
	says 'restored' trac "$system" restore --from $DRIVE/tracd --keys "$TRAC_HOME/keys"
	umount $DRIVE
	refused 69 'Check with findmnt' trac shop backup --copy
done

say "elsewhere, the advice names the directory that denies access"
mount -t tmpfs -o mode=700 none /mnt
install -d -o nobody /mnt/copies
sed -i 's|^backup_copy.*|backup_copy = "/mnt/copies"|' "$TRAC_HOME/tracd.conf"
refused 77 'chmod o+x /mnt' trac shop backup --copy
chmod o+x /mnt
exits 0 trac shop backup --copy
check_all
