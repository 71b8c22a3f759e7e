// Keeps the state of sending at the top of the page current. It is requested separately, so that no
// page waits for it.
if (document.getElementById("sending")) {
	const SOON_MS = 500, SELDOM_MS = 60000
	let timer, asking = null

	async function update() {
		const text = await fetch("/sending").then(answer => answer.text()).catch(() => "")
		const next = new DOMParser().parseFromString(text, "text/html").getElementById("sending")
		const shown = document.getElementById("sending")
		if (next && !next.isEqualNode(shown))
			shown.replaceWith(next)
	}

	// The delay doubles: events are usually sent within seconds of being recorded, or not for hours.
	function refresh(delayMs) {
		clearTimeout(timer)
		asking = asking || update().finally(() => { asking = null })
		asking.then(() => {
			const isSent = document.getElementById("sending").matches(".ok")
			clearTimeout(timer)
			timer = setTimeout(refresh, isSent ? SELDOM_MS : delayMs, Math.min(2 * delayMs, SELDOM_MS))
		})
	}

	document.addEventListener("page", () => refresh(SOON_MS))
	refresh(SOON_MS)
}
