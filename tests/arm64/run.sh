#!/usr/bin/env bash
# Builds tracd for arm64 and tests it in emulated machines without a network, with
# page sizes of 4 KiB and 16 KiB: runs the tests of the store and the processes,
# and real daemons. A network created here is used there, and the reverse.
#
# To be run by hand, as root, on amd64; it takes half an hour the first time.
# It needs GCC 16 for arm64, as aarch64-linux-gnu-gcc.
# Debian's libraries and kernels are kept in build/arm64 until `make clean`.
# usage: tests/arm64/run.sh
set -euo pipefail
cd "$(dirname "$0")/../.."
export BUILD=build
ARM=build/arm64
DEBIAN=$ARM/debian
UNIT=("$ARM"/unit/test_{db,db_harm,log,sandbox,spawner}
	"$ARM"/unit/test_store_{backup,check,damage,log,repair})
NET=(tests/net/{lib.sh,replication{,/join-gossip.sh},ledger{,/repair-and-restore.sh,/damage.sh}})

# unpacks Debian 13 for arm64 without configuring it: libraries, a shell, two kernels
unpack_debian() {
	local new=$DEBIAN.new names deb
	# shellcheck disable=SC2016  # make's variable
	names=$(make -s -f conf/packages.mk \
		--eval 'names:; @echo $(filter %-dev,$(BUILD_PACKAGES)) libcmocka-dev' names)
	names+=" busybox jq linux-image-arm64 linux-image-arm64-16k"
	rm -rf "$new"
	mkdir -p "$new"
	debootstrap --foreign --arch=arm64 --variant=minbase --include="${names// /,}" trixie "$new"
	for deb in "$new"/var/cache/apt/archives/*.deb; do
		dpkg-deb --fsys-tarfile "$deb" | tar -C "$new" -x --keep-directory-symlink \
			--exclude='./usr/lib/modules' --exclude='./usr/share/*'
		rm "$deb"
	done
	echo "127.0.0.1 localhost" >"$new/etc/hosts"
	echo "root:x:0:0:root:/root:/bin/bash" >"$new/etc/passwd"
	mv "$new" "$DEBIAN"
}

# packs the file system of the machine: Debian, the programs, their tests, a network
pack_disk() {
	(cd "$DEBIAN" && find . \( -path ./boot -o -path ./proc -o -path ./usr/include \
		-o -name '*.a' \) -prune -o -print | cpio -o -H newc --quiet)
	{
		printf '%s\n' build "$ARM" "$ARM/unit" "${UNIT[@]}" tests tests/net "${NET[@]}"
		find "$ARM/bin" tests/arm64
	} | cpio -o -H newc --quiet
	(cd "$work" && echo made-here.tar | cpio -o -H newc --quiet)
}

# boot KERNEL: runs the machine until it powers off
boot() {
	timeout 1800 qemu-system-aarch64 -M virt -cpu cortex-a76 -smp 2 -m 3G -nic none \
		-nographic -no-reboot -kernel "$1" -initrd "$work/disk" \
		-append "console=ttyAMA0 quiet panic=-1 rdinit=/tests/arm64/init.sh" \
		-device virtio-serial-pci -chardev "file,id=out,path=$work/made-there.tar" \
		-device virtserialport,chardev=out </dev/null
}

conf/packages.sh cpio debootstrap qemu-system-arm
if [ ! -d "$DEBIAN" ]; then unpack_debian; fi
make all
PKG_CONFIG_LIBDIR=$DEBIAN/usr/lib/aarch64-linux-gnu/pkgconfig PKG_CONFIG_SYSROOT_DIR=$DEBIAN \
	make BUILD="$ARM" GCC="aarch64-linux-gnu-gcc --sysroot=$DEBIAN" all "${UNIT[@]}"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
tests/arm64/moved.sh make "$work/made-here.tar"
pack_disk >"$work/disk"
for kernel in "$DEBIAN"/boot/vmlinuz-*; do
	boot "$kernel"
	[ -s "$work/made-there.tar" ] || { echo "FAILED under $kernel" >&2; exit 1; }
	tests/arm64/moved.sh use "$work/made-there.tar"
done
echo "arm64: all is well"
