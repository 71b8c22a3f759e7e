#!/usr/bin/env bash
# HTTP on loopback: health and OpenMetrics, limits, and the restart of its process.
# area: server
# cost: light
. "$(dirname "$0")/../begin.bash"

make_authority
make_node workshop alpha --http 127.0.0.1:0
start alpha
has_port() { [ "$(field alpha http_port)" -gt 0 ]; }
wait_for 20 "HTTP is up" has_port
url=http://127.0.0.1:$(field alpha http_port)

[ "$(curl -s "$url/health")" = ok ] || fail "health: $(curl -s "$url/health")"
curl -s "$url/metrics" >"$WORK/metrics"
tail -n 1 "$WORK/metrics" | grep -qx '# EOF' || fail "the metrics do not end in # EOF"
grep -qx 'tracd_own_entries 0' "$WORK/metrics" || fail "no tracd_own_entries"
grep -q '^tracd_build_info{version="[0-9].*"} 1$' "$WORK/metrics" || fail "no version"
grep -q '^tracd_disk_free_bytes [1-9]' "$WORK/metrics" || fail "no room on the disk"
grep -qx '# TYPE tracd_rejected_total counter' "$WORK/metrics" || fail "a counter has no type"
type_is() { grep -qi "^content-type: $1; version=" <(curl -sI -X GET "${@:2}" "$url/metrics"); }
type_is text/plain || fail "wrong content type"
opens='Accept: application/openmetrics-text;version=1.0.0,*/*;q=0.1'
type_is application/openmetrics-text -H "$opens" ||
	fail "OpenMetrics is not served to programs that ask for it"
if type promtool >/dev/null 2>&1; then
	promtool check metrics <"$WORK/metrics" || fail "promtool complains"
else
	say "missing: promtool, which checks the metrics"
fi
code() { curl -s -o /dev/null -w '%{http_code}' "$@"; }
[ "$(code "$url/nothing")" = 404 ] || fail "nothing: $(code "$url/nothing")"
linked() { [ "$(code "$url/ready")" = 200 ]; }
wait_for 20 "it is ready" linked
case "$(code -X POST -d x "$url/health")" in 4?? | 501) ;; *) fail "POST is served" ;; esac
case "$(code -H 'Host: evil.example' "$url/health")" in 4??) ;; *) fail "any Host is served" ;; esac
case "$(code -H "X: $(head -c 20000 /dev/zero | tr '\0' x)" "$url/health")" in 4?? | 000) ;;
*) fail "a header of 20,000 bytes is served" ;; esac

say "tracd-http killed: back by itself on the same port"
kill -KILL "$(pgrep -P "$(pgrep -P "$(pid_of alpha)" | head -n 1)" -x tracd-http)"
healthy() { [ "$(curl -s -m 2 "$url/health")" = ok ]; }
wait_for 10 "HTTP is back" healthy
check_all
