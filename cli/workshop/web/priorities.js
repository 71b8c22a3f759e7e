// Shows the number of priorities beside "To do" in the menu. Other pages than the home page request
// it separately, and only after something was recorded or when it is a minute old.
if (document.getElementById("menu")) {
	const KEPT_MS = 60000
	const count = page => page.getElementById("priorities")?.childElementCount
	const lastAction = () => document.getElementById("said").dataset.last

	function showCount(number) {
		for (const link of document.querySelectorAll(":is(#menu li, #dock) > a[href='/']")) {
			link.querySelector("b")?.remove()
			if (number)
				link.appendChild(document.createElement("b")).textContent = number
		}
	}

	async function update() {
		const kept = JSON.parse(sessionStorage.getItem("priorities")), action = lastAction()
		let number = count(document)
		if (number === undefined) {
			showCount(kept?.number)
			if (kept?.action === action && Date.now() - kept.ms < KEPT_MS)
				return
			const text = await fetch("/priorities").then(answer => answer.text()).catch(() => "")
			number = count(new DOMParser().parseFromString(text, "text/html"))
		}
		if (action !== lastAction()) // a later request is under way
			return
		sessionStorage.setItem("priorities", JSON.stringify({ number, action, ms: Date.now() }))
		showCount(number)
	}

	document.addEventListener("page", update)
	update()
}
