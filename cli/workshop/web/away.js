// When trac web or tracd is away, the page says so in words, loses nothing, and goes on by itself.
const AGAIN_MS = 1000
const field = document.getElementById("code")     // on top; null: this browser is not let in yet

// As fetch(), but waits until trac web answers.
async function reach(address, options) {
	const away = document.getElementById("away")
	for (;;) {
		const answer = await fetch(address, options).catch(() => null)
		if (away)
			away.hidden = Boolean(answer)
		if (answer)
			return answer
		await new Promise(done => setTimeout(done, AGAIN_MS))
	}
}

{
	const sure = new WeakSet()

	// Goes to another page once there is one to go to: a browser's own page of errors leads nowhere.
	// One click does it, however often somebody presses.
	async function leave(event, go) {
		event.preventDefault()
		event.stopImmediatePropagation()
		if (document.body.ariaBusy)
			return
		document.body.ariaBusy = "true"
		await reach("/here")
		go()
	}

	function onLink(event) {
		const link = event.target.closest("a[href^='/'], a[href^='?']")
		const isElsewhere = link && (link.target || link.hasAttribute("download")) ||
			event.ctrlKey || event.metaKey || event.shiftKey
		if (!link || isElsewhere)
			return
		if (!isHere(link.href))
			return leave(event, () => location.assign(link.href))
		event.preventDefault()
		show(link.href)
	}

	function onForm(event) {
		const { target: form, submitter } = event
		if (sure.has(form) || form === field?.form || form.target || submitter?.formTarget)
			return                        // scanner.js sees to the field on top
		if (isHere(form.action)) {
			event.preventDefault()
			return send(form, submitter)
		}
		leave(event, () => {
			sure.add(form)
			form.requestSubmit(submitter)
		})
	}

	document.addEventListener("click", onLink)
	document.addEventListener("submit", onForm, true)
	addEventListener("pageshow", () => { document.body.ariaBusy = null })     // by the button Back
}
