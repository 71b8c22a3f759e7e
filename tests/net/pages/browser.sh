#!/usr/bin/env bash
# The public pages in a browser: Chromium shows examples of them at the width of a telephone and of
# a desk, light and dark, and axe-core finds nothing that shuts people out.
# PICTURES=DIR keeps pictures of them there, to be looked at.
# area: pages
# cost: heavy
. "$(dirname "$0")/../begin.bash"
need_built unit/test_pages
can_browse || exit 0
work=$WORK axe=$NPM/node_modules/axe-core/axe.min.js

PAGES=$work "$BUILD/unit/test_pages" >"$work/said" 2>&1 || { cat "$work/said"; exit 1; }
# Chromium looks for updates unless it is told not to.
alone=(--disable-background-networking --disable-component-update --disable-sync --no-first-run
	--host-resolver-rules='MAP * ~NOTFOUND')
[ -z "$CHROMIUM_SANDBOX" ] || alone+=("$CHROMIUM_SANDBOX")
browse() { # FILE OPTION...
	"$CHROMIUM" --headless --disable-gpu --hide-scrollbars "${alone[@]}" \
		--user-data-dir="$work/profile" --allow-file-access-from-files "${@:2}" "file://$1" \
		2>/dev/null
}

# all.html opens one page after the other in a frame, where axe-core looks at it
cat >"$work/run.js" <<-'END'
	axe.run().then(r => parent.postMessage(r.passes.length + " good" + r.violations.map(v =>
		"; " + v.id + ": " + v.nodes.map(n => n.target).join(" ")).join(""), "*"))
END
pages=$(cd "$work" && printf '"%s",' *.html)
for page in "$work"/*.html; do
	sed "s|</body>|<script src=\"$axe\"></script><script src=\"run.js\"></script></body>|" \
		"$page" >"$page.checked.html"
done
cat >"$work/all.html" <<-END
	<!DOCTYPE html>
	<style>body { margin: 0 } iframe { width: 100%; height: 95vh; border: 0 }</style>
	<iframe></iframe><pre></pre><script>
	const left = [${pages%,}], frame = document.querySelector("iframe")
	const next = () => { if (left.length) frame.src = left[0] + ".checked.html" }
	onmessage = m => {
		document.querySelector("pre").textContent += "LOOKED " + left.shift() + " " + m.data + "\\n"
		next()
	}
	next()
	</script>
END

# check LOOK OPTION...: fails with what axe-core found
check() {
	browse "$work/all.html" --virtual-time-budget=60000 "${@:2}" --dump-dom |
		grep -o 'LOOKED [a-z].*' >"$work/said" || true
	[ "$(grep -c ' [1-9][0-9]* good$' "$work/said")" -eq "$count" ] ||
		{ echo "FAILED: $1, of $count pages:"; cat "$work/said"; exit 1; }
	[ "${PICTURES:-}" ] || return 0
	for page in "$work"/*[a-z].html; do
		page=$(basename "$page" .html)
		[[ $page == *checked || $page == all ]] ||
			browse "$work/$page.html" "${@:2}" \
				--screenshot="$PICTURES/$page-$1.png" >/dev/null
	done
}
count=$(tr -cd , <<<"$pages" | wc -c)
[ "$count" -ge 9 ] || { echo "FAILED: only $count pages"; exit 1; }
check phone --window-size=500,3200
check dark --window-size=1200,1900 --blink-settings=preferredColorScheme=0
echo "$count pages, each in two ways, without a violation"
