// Pictures that a person chooses. The browser decodes them, so any format that it knows will do.
/* global reach */
{
	// Draws the picture upright on white, no larger than that. A canvas has no metadata.
	async function redraw(file, side) {
		const image = new Image(), canvas = document.createElement("canvas")
		image.src = URL.createObjectURL(file)
		await image.decode().finally(() => URL.revokeObjectURL(image.src))
		const scale = Math.min(1, side / Math.max(image.naturalWidth, image.naturalHeight))
		canvas.width = Math.max(1, Math.round(image.naturalWidth * scale))
		canvas.height = Math.max(1, Math.round(image.naturalHeight * scale))
		const pen = canvas.getContext("2d")
		pen.fillStyle = "#fff"
		pen.fillRect(0, 0, canvas.width, canvas.height)
		pen.imageSmoothingQuality = "high"
		pen.drawImage(image, 0, 0, canvas.width, canvas.height)
		return canvas
	}

	// The logo of a certificate is sent with its form.
	async function takeLogo(input) {
		const [file] = input.files, canvas = file && await redraw(file, 480).catch(() => null)
		const { logo } = input.form.elements
		logo.value = canvas ? canvas.toDataURL("image/png").split(",")[1] : ""
		input.setCustomValidity(file && !canvas ? input.dataset.logo : "")
		input.reportValidity()
	}

	async function encode(file, { side, bytes }) {
		const canvas = await redraw(file, side)
		for (let quality = 0.8; ; quality -= 0.2) {
			const jpeg = await new Promise(done => canvas.toBlob(done, "image/jpeg", quality))
			if (jpeg.size <= bytes || quality < 0.3)
				return jpeg
		}
	}

	// The node answers each photo with the new content of the card.
	async function addPhotos(card, files) {
		let refusal = ""
		const { unreadable } = card.querySelector(".note").dataset
		for (const file of files) {
			card.querySelector("[role=status]").removeAttribute("hidden")
			const body = await encode(file, card.dataset).catch(() => null)
			const answer = body && await reach(card.dataset.add, { method: "POST", body })
			const page = answer && new DOMParser().parseFromString(await answer.text(), "text/html")
			if (answer && answer.ok)
				card.replaceChildren(...page.getElementById("photos").childNodes)
			else
				refusal = page ? page.querySelector("main .note").textContent : unreadable
		}
		card.querySelector("[role=status]").setAttribute("hidden", "")
		if (refusal)
			showRefusal(card, refusal)
	}

	function showRefusal(card, text) {
		const note = card.querySelector(".note")
		note.firstChild.textContent = text
		note.hidden = false
	}

	document.addEventListener("change", ({ target }) => {
		if (target.matches("[data-logo]"))
			takeLogo(target)
		if (target.matches("#photos input")) {
			addPhotos(target.closest("#photos"), [...target.files])
			target.value = ""
		}
	})
}
