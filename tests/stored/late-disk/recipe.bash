# shellcheck shell=bash
# Certificates that count a device whose change of disk was typed after the wipe of the new disk.
# releases: 1.5.0
. tests/net/device/network.bash

LATE=5CG1000AA1 PLAIN=5CG2000BB2
network lac
arrive lac $LATE 02
wipe lac $LATE 03 success
tell lac $LATE 04 medium_removed medium.type=other destination=to_destruction
tell lac $LATE 04 upgraded component=disk part=new medium.serial=WD$LATE
arrive lac $PLAIN 02
wipe lac $PLAIN 03 success
settle
assert_json '.erased == 2' certificate lac $LATE $PLAIN
mv "$WORK"/proof/*.pdf "$WORK/old.pdf"
LC_ALL=C.UTF-8 LANGUAGE=fr certificate lac $LATE $PLAIN >/dev/null
mv "$WORK"/proof/*.pdf "$WORK/old-french.pdf"
