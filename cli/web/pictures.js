// Pictures that a person chooses. The browser decodes them, so any format that it knows will do.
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

	document.addEventListener("change", ({ target }) => {
		if (target.matches("[data-logo]"))
			takeLogo(target)
	})
}
