// Sends a list of requests or hand-overs to be checked, and sends it again to be recorded.
/* global show */
{
	let file = null

	function sendSheet(record) {
		const form = document.querySelector("[data-sheet]"), query = new URLSearchParams(new FormData(form))
		query.set("record", record)
		show(`${form.action}?${query}`, {
			method: "POST", body: file, headers: { "Content-Type": "application/octet-stream" },
		})
	}

	document.addEventListener("change", ({ target }) => {
		const form = target.closest("[data-sheet]")
		if (!form)
			return
		if (target.files) {
			const isLarge = target.files[0]?.size > form.dataset.sheet
			file = isLarge ? null : target.files[0]
			target.setCustomValidity(isLarge ? form.dataset.large : "")
			target.reportValidity()
			for (const answer of form.querySelectorAll("[data-of-file]"))
				answer.disabled = true
		}
		if (file)
			sendSheet("")
	})
	document.addEventListener("click", ({ target }) => {
		if (!target.matches("[data-sheet-record]") || !file)
			return
		target.disabled = true
		sendSheet("1")
		file = null
	})
	document.addEventListener("page", () => {
		file = document.querySelector("[data-sheet]") ? file : null
	})
}
