// The questions of an act. Typing and choosing only show, hide and rename: what is under a finger
// stays there.
{
	const MARGIN = 12                         // pixels around a form that is scrolled to
	const TYPING_MS = 400                     // a longer pause ends a word
	const parts = () => [...document.querySelectorAll(".act .question")]
	const text = label => label ? label.textContent.trim() : ""

	// Whether one of "field field=word" is answered so. A hidden question has no answer.
	function isAnswered(form, list) {
		return list.split(" ").some(one => {
			const [name, word] = one.split("=")
			return [...form.querySelectorAll(`[name="a.${name}"]`)].some(input =>
				(word ? input.value === decodeURIComponent(word) : input.value) &&
				!input.matches(":is([type=radio], [type=checkbox]):not(:checked), .question[hidden] *"))
		})
	}

	const isFilled = question => Boolean(question.querySelector(":checked")) ||
		[...question.querySelectorAll("input:not([type]), [type=date]")].some(it => it.value.trim())

	// state: "recordsAs", "lacks" or "refused"
	function say(form, state, head, rest) {
		const label = form.querySelector(".record small"), sentence = form.querySelector(".sentence")
		label.textContent = label.dataset[state]
		label.className = state === "recordsAs" ? "" : "problem"
		sentence.firstChild.textContent = head
		sentence.lastChild.textContent = rest
		sentence.ariaBusy = null
	}

	// The server writes the sentence, with the code that will record the answers. One request is
	// under way at a time; answers that changed meanwhile are sent after it.
	let asking = null
	async function preview(form) {
		const answers = () => new URLSearchParams(new FormData(form)).toString()
		form.querySelector(".sentence").ariaBusy = "true"
		if (asking === form)
			return
		asking = form
		let body, reply
		do {
			body = answers()
			reply = await fetch(form.dataset.preview ?? "/preview", { method: "POST", body: new URLSearchParams(body) })
				.then(it => it.json()).catch(() => null)
		} while (form.isConnected && body !== answers())
		asking = asking === form ? null : asking
		form.dispatchEvent(new CustomEvent("preview", { bubbles: true, detail: reply }))
		if (!form.isConnected || findMissing())
			return
		if (reply?.problem)
			say(form, "refused", "", reply.problem)
		else
			say(form, "recordsAs", reply?.head ?? text(form.querySelector("#act")), reply?.rest ?? "")
	}

	const findMissing = () => parts().find(it => !it.hidden && "needed" in it.dataset && !isFilled(it))

	function tell(form) {
		const missing = findMissing()
		if (missing)
			say(form, "lacks", "", text(missing.querySelector("legend, span")))
		else
			preview(form)
	}

	// Who is known is not asked about again.
	function takeName(input) {
		const known = [...input.list?.options ?? []].find(it => it.value === input.value)
		for (const said of known ? known.dataset.said.split("\t") : []) {
			const [name, value] = said.split("=")
			const chip = input.form.querySelector(`[type=radio][name="a.${name}"][value="${CSS.escape(value)}"]`)
			if (chip && ["donor_type", "public"].includes(name))
				chip.checked = true
		}
	}

	// The answers of a request replace those of the one that was picked before.
	function takeRequest({ form, selectedOptions: [picked] }) {
		const answers = new URLSearchParams(picked.dataset.answers)
		for (const name of form.elements["a.request"].dataset.fills.split(" ")) {
			const value = answers.get(name) ?? ""
			for (const input of form.querySelectorAll(`[name="a.${name}"]`))
				if (input.matches("[type=radio], [type=checkbox]"))
					input.checked = input.value === value
				else
					input.value = value
		}
		form.querySelector(".settled")?.toggleAttribute("open", Boolean(picked.value))
	}

	function refresh(form) {
		for (const question of parts()) {
			const { when, unless } = question.dataset
			question.hidden = Boolean(when && !isAnswered(form, when) || unless && isAnswered(form, unless))
		}
		tell(form)
	}

	function onInput(event) {
		const form = event.target.closest("form.act")
		if (!form)
			return
		if (event.target.name === "a.person")
			takeName(event.target)
		if (event.target.name === "a.request")
			takeRequest(event.target)
		refresh(form)
		if (form.elements.tray)
			return
		const answers = [...new FormData(form)].filter(([name]) => name.startsWith("a."))
		sessionStorage.setItem(location.pathname, JSON.stringify({ search: location.search, answers }))
	}

	// A tray keeps its answers, for when the window is closed.
	function onChange({ target }) {
		if (!target.form?.elements.tray)
			return
		const body = new URLSearchParams(new FormData(target.form))
		body.set("do", "keep")
		queue = queue.then(() => reach("/tray", { method: "POST", body }))
	}

	// The list of a tray is compared with the shelf that is being typed. The form is not replaced.
	let shelfTimer = null
	function onShelf({ target }) {
		if (target.name !== "a.shelf" || !target.form.elements.tray)
			return
		clearTimeout(shelfTimer)
		shelfTimer = setTimeout(() => {
			if (!target.isConnected || target.form.dataset.sent)
				return
			onChange({ target })
			queue = queue.then(async () => {
				const page = new DOMParser().parseFromString(await (await reach("/tray")).text(), "text/html")
				const list = page.querySelector(".tray > .stack"), { top } = target.getBoundingClientRect()
				if (!list || !target.isConnected)
					return
				document.querySelector(".tray > .stack").replaceWith(list)
				scrollBy(0, target.getBoundingClientRect().top - top)
			}).catch(console.error)
		}, TYPING_MS)
	}

	// A half answered form is there again with its device.
	function onPage() {
		const form = document.querySelector("form.act"), kept = JSON.parse(sessionStorage.getItem(location.pathname))
		if (!form && kept && !location.search && location.pathname.startsWith("/device/"))
			return show(location.pathname + kept.search, { back: true })
		if (!form)
			return
		for (const [name, value] of kept && kept.search === location.search ? kept.answers : [])
			for (const input of form.querySelectorAll(`[name="${CSS.escape(name)}"]`))
				if (input.matches("[type=radio], [type=checkbox]"))
					input.checked ||= input.value === value
				else if (!input.matches("[type=hidden]"))
					input.value = value
		refresh(form)
		if (!location.search || form.dataset.preview)      // a scan for the tray leaves the cursor on top
			return
		form.querySelector(".question:not([hidden]) input:not([type=hidden], [type=date])")?.focus({ preventScroll: true })
		const first = form.elements.tray ? form : form.parentElement      // with the warnings above it
		const { top } = first.getBoundingClientRect(), cover = document.querySelector(".top").offsetHeight
		const hidden = form.getBoundingClientRect().bottom + MARGIN - innerHeight
		if (top > innerHeight / 2)
			first.scrollIntoView()
		else if (hidden > 0)              // shows the button too, as far as the first question stays
			scrollBy(0, Math.min(hidden, top - cover - MARGIN))
	}

	// What is missing is asked, not recorded.
	function onClick(event) {
		const missing = event.target.closest(".act .record button") && findMissing()
		if (event.target.closest(".act .record a"))
			sessionStorage.removeItem(location.pathname)
		if (!missing)
			return
		event.preventDefault()
		missing.closest("details")?.setAttribute("open", "")
		missing.querySelector("input:not([type=hidden])").focus()
	}

	document.addEventListener("input", onInput)
	document.addEventListener("input", onShelf)
	document.addEventListener("change", onChange)
	document.addEventListener("click", onClick, true)
	document.addEventListener("page", onPage)
	document.addEventListener("DOMContentLoaded", onPage)
}
