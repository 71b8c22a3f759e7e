// A scan only shows. A scanner is a keyboard: what it types goes to the field on top, which can do
// nothing but look, and leaves nothing in the field that has the cursor. What records needs a finger,
// or an Enter after an arrow or Tab led there, which no scanner sends.

// Whether text is typed there.
function types(it) {
	return it.matches("input:not([type=radio], [type=checkbox]), select, textarea")
}

if (field) {
	const RECORDS = ".record button, [data-records]"      // buttons that record
	const FAST_MS = 50                        // from key to key; people need twice as long
	const CODE_LEAST = 4                      // characters; a shorter one may be an answer
	const CALM_MS = 300                       // an Enter this soon after other keys may be the scanner's
	let line = "", last = 0, keyAt = 0, held = null, isWhole = !early.length || early.isWhole

	const isIn = it => it !== field && types(it)

	function put(at, value) {
		at.value = value
		at.dispatchEvent(new Event("input", { bubbles: true }))
		at.dispatchEvent(new Event("change", { bubbles: true }))
	}

	// Devices to print are scanned one below the other.
	const listOf = at => at.form?.querySelector("textarea[data-scan]") ||
		document.querySelector("main textarea[data-scan]")

	function search(code) {
		if (isWhole)
			return look(code)
		field.value = ""
		document.getElementById("lost").hidden = false
	}

	// The end of a scan: the field that had the cursor gets back what it had.
	function take(at) {
		const code = line, list = listOf(at)
		line = field.value = ""
		if (held && held.at.isConnected && held.at.value !== held.value)
			put(held.at, held.value)
		else if (held && held.at.validity.badInput)
			held.at.value = ""                // letters in a field for a number
		if (at.matches("input[data-scan]") && !at.value)
			put(at, code)
		else if (list)
			put(list, list.value.replace(/[^\n]$/, "$&\n") + code + "\n")
		else
			search(code)
	}

	function onChar(event) {
		const at = event.target
		if (event.timeStamp - last >= FAST_MS)
			line = ""
		if (!line)
			held = isIn(at) ? { at, value: at.value } : null
		if (!line && !field.value)
			isWhole = isFirst(event)
		if (event.key === " " && !line && !at.matches(RECORDS) && at.matches("button, summary, [type=radio], [type=checkbox]"))
			return
		line += event.key
		last = event.timeStamp
		if (!types(at))
			field.focus()                     // the key itself arrives there
	}

	// To the next question, at last to the button, which it does not press.
	function goOn(at) {
		const all = [...at.closest("form").querySelectorAll(`input:not([type=hidden], [type=date]), ${RECORDS}`)]
		const rest = all.slice(all.indexOf(at) + 1)
		rest.find(it => it.checkVisibility() && (it.name !== at.name || it.matches("button")))?.focus()
	}

	function onEnter(event, isFast, isSoon) {
		const at = event.target
		if ((isIn(at) || at === field && listOf(at)) && isFast && line.length >= CODE_LEAST) {
			event.preventDefault()
			event.stopImmediatePropagation()
			take(at)
		} else if (at.closest("form.act") && at.matches("input")) {
			event.preventDefault()
			goOn(at)
		} else if (at.matches(RECORDS) && (isSoon || event.repeat || at.dataset.led !== "1")) {
			event.preventDefault()
			event.stopImmediatePropagation()
		}
	}

	// From the field to what can be pressed, and between those; Escape leads back.
	function onArrow(event) {
		const at = event.target, step = ["ArrowDown", "ArrowRight"].includes(event.key) ? 1 : -1
		if (isIn(at) || at.matches("[type=radio]") || at === field && event.key !== "ArrowDown")
			return
		if (at.matches(RECORDS) && at.dataset.led !== "1") {
			at.dataset.led = "1"              // Enter led there, and may press it now
			return event.preventDefault()
		}
		const all = [...document.querySelectorAll("main :is(.buttons, .actions) :is(a, button)")]
			.filter(it => it.checkVisibility())
		event.preventDefault()
		const next = at === field ? all.find(it => it.closest(".next")) || all[0] : all[all.indexOf(at) + step]
		;(next || field).focus()
	}

	function onKey(event) {
		const { key, target, timeStamp } = event, isFast = timeStamp - last < FAST_MS
		const isSoon = timeStamp - keyAt < CALM_MS
		keyAt = timeStamp
		if (event.ctrlKey !== event.altKey || event.metaKey)      // AltGr is both
			return
		led = key === "Tab" || key.startsWith("Arrow")
		if (key.length === 1 && !event.repeat) {
			onChar(event)
		} else if (key === "Tab" && target === field && field.value.trim() && !listOf(field)) {
			event.preventDefault()
			search(field.value)
		} else if (key === "Tab" && isFast && line.length >= CODE_LEAST) {
			event.preventDefault()
			take(target)
		} else if (key === "Enter") {
			onEnter(event, isFast, isSoon)
		} else if (key.startsWith("Arrow")) {
			onArrow(event)
		} else if (key === "Escape") {
			field.focus()
		}
	}

	// Which button an arrow or Tab led to.
	let led = false
	function onFocus({ target }) {
		if (target.matches && target.matches(RECORDS))
			target.dataset.led = led ? "1" : ""
	}

	field.form.addEventListener("submit", event => {
		event.preventDefault()
		event.stopImmediatePropagation()
		search(field.value)
	}, true)
	document.addEventListener("keydown", onKey, true)
	document.addEventListener("focusin", onFocus)

	if (!document.querySelector("main [autofocus], main [data-import]"))
		field.focus()

	// what was typed before this page could take it
	document.removeEventListener("keydown", keepEarly, true)
	for (const key of early)
		key === "Enter" ? search(field.value) : field.value += key
}
