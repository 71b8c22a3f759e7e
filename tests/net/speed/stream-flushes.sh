#!/usr/bin/env bash
# A stream and a list need at most one flush for five events, in any order of their lines, also if
# they name new donors. A stored file needs one more.
# area: speed
# cost: light
. "$(dirname "$0")/../begin.bash"
installed strace || { say "missing: strace"; exit 0; }
# LeakSanitizer cannot run in a process that strace is tracing.
ASAN_OPTIONS+=:detect_leaks=0

TRACE=(strace -f -qq -e 'trace=fsync,fdatasync' -e signal=none -A -o "$WORK/flushes")
trac shop init standalone --name shop --commune 31555 >/dev/null
start shop "${TRACE[@]}" -D

# check WHAT EVENTS WORD...: counts the flushes of trac and of tracd, apart from one for each of
# $FILES files
check() {
	local flushes events
	flushes=$(grep -c 'sync(' "$WORK/flushes") events=$(field shop own_size)
	"${TRACE[@]}" "$BIN/trac" --home "$WORK/shop" "${@:3}" >/dev/null
	flushes=$(($(grep -c 'sync(' "$WORK/flushes") - flushes - ${FILES:-0}))
	events=$(($(field shop own_size) - events))
	say "$1: $events events, $flushes flushes"
	((events == $2 && flushes * 5 <= events)) || fail "$1: too many flushes, or not $2 events"
}
# lines PREFIX: prints short records, in the order of the devices
lines() {
	local n device
	for n in {100..139}; do
		device="\"serial\": \"$1$((n * 7919))\""
		cat <<-END
			{"kind": "received", $device, "type": "laptop", "maker": "HP", "shelf": "A$n"}
			{"kind": "wiped", $device, "note": "bench $n"}
			{"kind": "lent", $device, "due": "2040-01-31", "public": "low_income"}
			{"kind": "returned", $device, "reason": "after_sales"}
			{"kind": "handed_back", $device}
		END
	done
}
lines 5CG >"$WORK/lines"
check "a stream by device" 200 record -q - <"$WORK/lines"
lines 8CC | awk '{ print (NR - 1) % 5, $0 }' | sort -s -k1,1 | cut -c3- >"$WORK/lines"
check "a stream by action" 200 record -q - <"$WORK/lines"
{
	echo action,serial,date,shelf
	for n in {100..159}; do
		printf '%s,PF%s,2026-03-0%s,%s\n' received $((n * 7919))X 2 "A$n" \
			stored $((n * 7919))X 3 "B$n" given $((n * 7919))X 4 ''
	done
} >"$WORK/list.csv"
check "a list" 180 import -q "$WORK/list.csv"
for first in Aline Bruno Carole David Emma Farid Gina Hugo Iris Jules; do
	for last in Durand Morel Petit Roux Blanc Marin Faure Perrin Robin Masson; do
		jq -nc --arg name "$first $last" --arg serial "7CD$((++n * 7919))" '{kind: "received",
			serial: $serial, type: "laptop", donor: $name, donor_type: "individual",
			date: "2026-11-02"}'
	done
done >"$WORK/lines"
check "new donors" 100 record -q - <"$WORK/lines"
mkdir "$WORK/logs"
for serial in $(jq -r .serial "$WORK/lines"); do
	sed "s/5CG8TSTS01/$serial/; s/S3TSTS01/S3T$serial/" \
		tests/vectors/benches/shredos-stick/nwipe_log_20261201-100000.txt \
		>"$WORK/logs/$serial.txt"
done
FILES=100 check "logs of nwipe" 200 import -q "$WORK/logs"
check_all
