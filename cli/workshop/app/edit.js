// The form that corrects devices: marks the changed fields, and lists the changes of each preview.
{
	const written = new WeakMap()

	function mark(input) {
		const value = input.value.trim()
		input.parentElement.classList.toggle("changed", Boolean(value) && value !== input.dataset.present)
	}

	// A part that is the same is left alone, so that its boxes keep the focus.
	function onPreview({ target: form, detail: reply }) {
		if (!reply?.parts)
			return
		form.elements.shown.value = reply.shown
		form.querySelectorAll("[data-present]").forEach(mark)
		for (const part of form.querySelectorAll("[data-part]")) {
			const html = reply.parts[part.dataset.part]
			const ticked = Array.from(part.querySelectorAll(":checked"), (box) => box.value)
			if (written.get(part) !== html)
				part.innerHTML = html
			for (const box of part.querySelectorAll("[type=checkbox]"))
				box.checked = ticked.includes(box.value)
			written.set(part, html)
			part.hidden = !html
		}
	}

	document.addEventListener("input", ({ target }) => target.matches("[data-present]") && mark(target))
	document.addEventListener("preview", onPreview)
}
