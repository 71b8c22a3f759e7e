// Lists of devices: "check all", the number of checked rows, and the button that prints a list.
document.addEventListener("change", ({ target }) => {
	const form = target.closest("form[data-checks]")
	if (!form)
		return
	const boxes = [...form.querySelectorAll("[name=device]")], all = form.querySelector("thead input")
	if (target === all)
		boxes.forEach(box => { box.checked = all.checked })
	const count = boxes.filter(box => box.checked).length, status = form.querySelector("[data-many]")
	all.checked = count === boxes.length
	all.indeterminate = count > 0 && count < boxes.length
	status.textContent = count ? status.dataset[count > 1 ? "many" : "one"].replace("%u", count) : ""
})

document.addEventListener("click", ({ target }) => target.closest("[data-print]") && window.print())

// A form with tick boxes shows how many are ticked.
document.addEventListener("change", ({ target }) => {
	const list = target.closest("[data-ticks]")
	if (list)
		list.form.querySelector("[data-ticked]").textContent = list.querySelectorAll(":checked").length
})
