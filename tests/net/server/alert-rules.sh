#!/usr/bin/env bash
# The shipped alert rules fire for a dead hub, an unconnected one and an old copy, and for no
# healthy node. Each metric that they read is one that a hub serves.
# area: server
# cost: light
. "$(dirname "$0")/../begin.bash"
if ! type promtool >/dev/null 2>&1; then
	say "missing: promtool, which tests the alert rules"
	exit 0
fi
rules=$PWD/conf/prometheus/tracd.rules.yml

# scenario NAME FIRING METRIC=VALUES...: prints a test in which only those alerts fire after 2 hours
scenario() {
	local one sample=
	[ -z "$2" ] || sample="{labels: '{alertname=\"$2\"}', value: 1}"
	printf '  - name: %s\n    interval: 1m\n    input_series:\n' "$1"
	for one in "${@:3}"; do
		printf '      - {series: '\''%s{job="tracd"}'\'', values: "%s"}\n' "${one%=*}" "${one#*=}"
	done
	printf '    promql_expr_test:\n'
	printf '      - expr: count by (alertname) (ALERTS{alertstate="firing"})\n'
	printf '        eval_time: 2h\n        exp_samples: [%s]\n' "$sample"
}
up=up=1x130 hub=tracd_server=1x130 network=tracd_members=9x130 alone=tracd_links=0x130
{
	printf 'rule_files: ["%s"]\ntests:\n' "$rules"
	scenario healthy '' $up $hub $network tracd_links=3x130 tracd_sql_age_seconds=2x130 \
		tracd_forked_logs=1x130 tracd_rejected_total=4x130 tracd_alerts_by_cause=0x130
	scenario dead TracdDown 'up=1x60 0x70'
	scenario unconnected TracdServerUnconnected $up $hub $network $alone
	scenario offline-workshop '' $up tracd_server=0x130 $network $alone
	scenario first-node '' $up $hub tracd_members=1x130 $alone
	scenario copy TracdSqlCopyOld $up tracd_sql_age_seconds=0+60x130
	scenario silent TracdWorkshopSilent $up tracd_last_contact_seconds=-3000000x130
	scenario in-touch '' $up tracd_last_contact_seconds=-2000000x130
	scenario alert TracdNeedsAttention $up tracd_alerts_by_cause=1x130
	scenario alarm TracdDeviceAlarm $up tracd_own_alarms=1x130
	scenario fork TracdForkedLog $up 'tracd_forked_logs=0x60 1x70'
	scenario rejected TracdRejectsPeers $up tracd_rejected_total=0+1x130
	scenario behind TracdBehind $up tracd_missing_entries=5x130
	scenario unsigned TracdUnsigned $up tracd_own_entries=5x130 tracd_published_entries=4x130
} >"$WORK/test.yml"
promtool test rules "$WORK/test.yml" || fail "the rules do not fire as expected"

say "a hub serves these metrics, and the age of its copy raises an alert"
make_authority
make_node workshop alpha
make_node hub occitanie --http 127.0.0.1:0
echo 'sql = "dbname=tracd"' >>"$WORK/occitanie/tracd.conf"
echo "1 $(date -d '1 hour ago' +%s)000 " >"$WORK/occitanie/sql.state"
touch -d '1 hour ago' "$WORK/occitanie/sql.current"
start occitanie
wait_for 20 "HTTP is up" prints '^[1-9]' field occitanie http_port
metrics() { curl -sf "http://127.0.0.1:$(field occitanie http_port)/metrics"; }
while read -r metric; do
	prints "^${metric}[ {]" metrics || fail "no metric $metric"
done < <(grep -o 'tracd_[a-z_]*' "$rules" | sort -u)
prints '^tracd_sql_age_seconds 3[67]' metrics || fail "the age of the copy is wrong"
prints 'cause="sql_copy"} 1' metrics || fail "an old copy raises no alert"
touch "$WORK/occitanie/sql.current"
! prints 'cause="sql_copy"} 1' metrics || fail "the alert stays"
