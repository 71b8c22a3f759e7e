// Fills a refused form in again, and moves the message into it (refusal.c).
{
	const KEY = "typed"
	const isTyped = one => one.name && !["hidden", "file", "submit"].includes(one.type)
	const isChoice = one => one.type === "checkbox" || one.type === "radio"
	const fieldsOf = form => [...form.elements].filter(isTyped)
	const nameOf = form => `${form.getAttribute("action")} ${fieldsOf(form).map(one => one.name)}`

	function remember({ target: form }) {
		const values = fieldsOf(form).map(one => isChoice(one) ? one.checked : one.value)
		sessionStorage[KEY] = JSON.stringify({ name: nameOf(form), values })
	}

	function refill() {
		const note = document.getElementById("refusal")
		const typed = JSON.parse(sessionStorage[KEY] ?? "null")
		if (!location.pathname.startsWith("/task/"))
			sessionStorage.removeItem(KEY)
		const form = note && typed && [...document.forms].find(one => nameOf(one) === typed.name)
		const fields = form ? fieldsOf(form) : []
		if (!fields.length)
			return
		fields.forEach((one, i) => { one[isChoice(one) ? "checked" : "value"] = typed.values[i] })
		const folds = [...document.querySelectorAll("details")]
		for (const fold of folds.filter(one => fields.some(input => one.contains(input))))
			fold.open = true
		if (form.contains(fields[0]))
			form.prepend(note)
		fields[0].focus()
	}

	addEventListener("submit", remember, true)
	document.addEventListener("page", refill)
	refill()
}
