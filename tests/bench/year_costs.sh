# shellcheck shell=bash
# The operations that year.sh measures at its hub. Each begins with a new process and a cold page
# cache. A slow disk or a busy machine lengthens the stalls of the event loop. When the membership
# changes, the loop also stalls until any running query for indicators has finished.
STALL_MS_MAX=500 REPORT_MB_MAX=64 DASHBOARD_MS_MAX=1000
STORE=$WORK/hub/store/data.mdb
MISSED=()

now_ms() { echo $((${EPOCHREALTIME/[.,]/} / 1000)); }
evict() { sync "$STORE" && dd if="$STORE" iflag=nocache count=0 status=none; }
start_service() { start hub limited tests/bench/service.py "$WORK/measured"; }
start_cold() { evict && start_service; }
is_idle() { sleep 1 && field_is hub catching_up false; }
await() { wait_for $((EVENTS / 5000)) "$@"; }

# check WHAT VALUE UNIT LIMIT: prints a figure, and notes it if it exceeds its limit
check() {
	local verdict=ok
	(($2 <= $4)) || verdict=MISSED MISSED+=("$1")
	printf 'year: %-44s %7d %s, at most %7d: %s\n' "$@" $verdict
}
# stop_service WORK: stops the hub, and sets the variables to what service.py has measured
stop_service() {
	stop hub
	read -r STALL_MS PEAK_MB CPU_MS REWRITE_MS <"$WORK/measured"
	say "year: $1: $CPU_MS ms of CPU time, at most $PEAK_MB MB, longest stall $STALL_MS ms"
}
check_stall() { check "$1: longest stall" "$STALL_MS" ms $STALL_MS_MAX; }

measure_dashboard() {
	local port answer
	start_cold
	await "the hub is idle" is_idle
	port=$(sed -n 's/.*HTTP on port \([0-9]*\).*/\1/p' "$WORK/hub/tracd.log" | tail -n 1)
	answer=$(curl -s -o /dev/null -w '%{http_code} %{time_total}' "http://127.0.0.1:$port/")
	stop_service dashboard
	[ "${answer% *}" = 200 ] || MISSED+=("dashboard: HTTP status ${answer% *}")
	check "dashboard: first visitor, status ${answer% *}" \
		"$(awk '{ printf "%d", $2 * 1000 }' <<<"$answer")" ms $DASHBOARD_MS_MAX
}

measure_reports() {
	local month
	start_cold
	for month in 04 05 06; do
		trac hub report --quiet --region 76 --from 2026-$month --to 2026-$month \
			--pdf "$WORK/$month.pdf" >/dev/null
	done
	stop_service "three reports"
	check_stall "three reports"
	check "three reports: memory" "$PEAK_MB" MB $REPORT_MB_MAX
	start_cold
	trac hub indicators --publish "$WORK/publication" >/dev/null
	stop_service publication
	check_stall publication
}

# Sets REVOCATION_MS. The authority is stopped again before it can fetch much.
measure_revocation() {
	local size
	start carrier
	start authority
	make_node workshop atelier --peer "$HUB"
	trac authority member revoke w300 --reason misbehaved --from 0 --yes >/dev/null
	size=$(field authority members_size)
	await "the carrier has the revocation" field_is carrier members_size "$size"
	stop authority
	start_cold
	await "the hub has the revocation" field_is hub members_size "$size"
	stop carrier
	await "the hub has applied it" is_idle
	stop_service revocation
	check_stall revocation
	REVOCATION_MS=$CPU_MS
}

# Sets REDACTION_MS.
measure_redaction() {
	local began copy_ms
	evict
	began=$(now_ms)
	(limited dd if="$STORE" of="$WORK/copy" bs=1M conv=fsync status=none)
	copy_ms=$(($(now_ms) - began))
	rm "$WORK/copy"
	# A large database is rewritten only from 02:00 to 05:00. In this zone, the hour is 02.
	TZ=NIGHT$(($(date -u +%-H) - 2)) start_cold
	start atelier
	await "the workshop has joined" \
		field_is atelier members_size "$(field hub members_size)"
	trac atelier record --quiet --no-names received serial=5CG8ERASE1 maker=HP origin=external \
		donor_type=company device_type=laptop lot=Kowalczyk commune=31555
	await "the hub has the label" field_is hub entries $((EVENTS + 1))
	trac atelier privacy erase --yes --name Kowalczyk >/dev/null
	await "the hub has removed it" grep -q 'removed from all database files' "$WORK/hub/tracd.log"
	stop atelier
	await "the hub is idle" is_idle
	stop_service redaction
	if grep -qa Kowalczyk "$STORE"; then fail "the label is still in the hub's database"; fi
	check_stall "redaction, except the rewrite"
	check "redaction: pause; a copy takes $copy_ms ms" "$REWRITE_MS" ms \
		$((2 * copy_ms > STALL_MS_MAX ? 2 * copy_ms : STALL_MS_MAX))
	REDACTION_MS=$CPU_MS
}

# A recount also shows whether the revocation and the redaction have left the right counters.
measure_recount() {
	start hub
	trac hub indicators "${BY_MONTH[@]}" 2>/dev/null | numbers >"$WORK/before"
	stop hub
	if cmp -s "$WORK/before" "$WORK/truth"; then fail "the revocation has changed no figure"; fi
	start_cold
	trac hub indicators I01 --recompute &>/dev/null || true # It gives up after ten minutes.
	await "the hub has counted again" is_idle
	trac hub indicators "${BY_MONTH[@]}" 2>/dev/null | numbers >"$WORK/after"
	stop_service recount
	cmp "$WORK/before" "$WORK/after" || fail "the recount gives other figures"
	check_stall recount
	check "revocation: CPU time" "$REVOCATION_MS" ms $((CPU_MS / 5))
	check "redaction: CPU time, except the rewrite" "$REDACTION_MS" ms $((CPU_MS / 5))
}

measure_operations() {
	measure_dashboard
	measure_reports
	measure_revocation
	measure_redaction
	measure_recount
	[ ${#MISSED[@]} = 0 ] || fail "these limits are missed:$(printf '\n  %s' "${MISSED[@]}")"
	say "year: all limits are met"
}
