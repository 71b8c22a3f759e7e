// Sends files that are dropped or chosen, in pieces, and then shows how they were understood.
{
	const PIECE = 1024 * 1024

	// The files below a dropped folder, with their paths.
	async function under(entry, path, out) {
		if (entry.isFile) {
			out.push([path + entry.name, await new Promise((ok, no) => entry.file(ok, no))])
			return
		}
		const reader = entry.createReader()
		for (;;) {
			const some = await new Promise((ok, no) => reader.readEntries(ok, no))
			if (!some.length)
				return
			for (const inner of some)
				await under(inner, `${path}${entry.name}/`, out)
		}
	}

	async function dropped(data) {
		const out = [], plain = [...data.files].map(f => [f.name, f])
		const entries = [...data.items].map(i => i.webkitGetAsEntry && i.webkitGetAsEntry())
		for (const entry of entries.filter(Boolean))
			await under(entry, "", out)
		return out.length ? out : plain
	}

	// What a refusal says to people.
	async function reason(answer) {
		const page = new DOMParser().parseFromString(await answer.text(), "text/html")
		const note = page.querySelector("main .note")
		return note ? note.textContent : String(answer.status)
	}

	async function send(area, files) {
		const bar = area.querySelector("progress"), say = area.querySelector("[role=status]")
		const total = files.reduce((sum, [, file]) => sum + file.size, 0)
		let drop = "", done = 0
		if (!files.length)
			return
		bar.hidden = false
		bar.max = total || 1
		for (const [given, file] of files) {
			let name = given           // trac web may keep it under another one
			say.textContent = name
			for (let at = 0; !at || at < file.size; at += PIECE) {
				const asked = new URLSearchParams({ drop, name, at, total, time: file.lastModified })
				const answer = await reach(`${area.dataset.import}&${asked}`, {
					method: "POST", body: file.slice(at, at + PIECE),
					headers: { "Content-Type": "application/octet-stream" },
				})
				if (!answer.ok)
					throw new Error(await reason(answer))
				;({ drop, name } = await answer.json())
				done += Math.min(PIECE, file.size - at)
				bar.value = done
			}
		}
		location.assign(`/import/${drop}`)
	}

	function start(area) {
		const say = area.querySelector("[role=status]")
		const take = files => files.then(all => send(area, all)).catch(e => { say.textContent = e.message })
		area.hidden = false
		area.querySelector("input").focus()
		for (const input of area.querySelectorAll("input"))
			input.addEventListener("change", () => take(Promise.resolve(
				[...input.files].map(f => [f.webkitRelativePath || f.name, f]))))
		for (const type of ["dragover", "dragleave", "drop"])
			document.addEventListener(type, e => {
				e.preventDefault()
				area.classList.toggle("over", type === "dragover")
			})
		document.addEventListener("drop", e => take(dropped(e.dataTransfer)))
	}

	for (const area of document.querySelectorAll("[data-import]"))
		start(area)

	// The page stays until what it waits for has arrived.
	for (const wait of document.querySelectorAll("[data-then]"))
		location.replace(wait.dataset.then)

	// A choice that was not yet sent would be ignored, so recording waits for it.
	const choices = [...document.querySelectorAll("select[name=date-order], [data-reading] :is(select, input)")]
	const sent = choices.map(one => one.value)
	for (const one of choices)
		one.addEventListener("input", () => {
			for (const button of document.querySelectorAll("form[data-once] button"))
				button.disabled = choices.some((other, k) => other.value !== sent[k])
		})

	// A double click must not begin a task twice.
	for (const form of document.querySelectorAll("form[data-once]"))
		form.addEventListener("submit", () => setTimeout(() => { form.querySelector("button").disabled = true }))
}
