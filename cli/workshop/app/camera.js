// The page /camera. The browser reads the codes if it can; otherwise the node does.
/* global reach, BarcodeDetector */
{
	const FORMATS = ["qr_code", "code_128", "code_39", "ean_13"]
	const PAUSE_MS = 150
	const GONE_FRAMES = 6      // a code counts again once it has been out of sight for so long
	const parse = async answer => new DOMParser().parseFromString(await answer.text(), "text/html")

	// Only the part of the picture that the user sees is searched.
	function grab(video, canvas, side) {
		const { videoWidth, videoHeight, clientWidth, clientHeight } = video
		const zoom = Math.min(videoWidth / clientWidth, videoHeight / clientHeight)
		const width = clientWidth * zoom, height = clientHeight * zoom
		const scale = Math.min(1, side / Math.max(width, height))
		canvas.width = Math.floor(width * scale)
		canvas.height = Math.floor(height * scale)
		canvas.getContext("2d", { willReadFrequently: true }).drawImage(video,
			(videoWidth - width) / 2, (videoHeight - height) / 2, width, height,
			0, 0, canvas.width, canvas.height)
	}

	// Shows why the node refused, above what was scanned.
	function showRefusal(page) {
		const seen = document.getElementById("seen"), note = page.querySelector("main .note")
		for (const old of document.querySelectorAll("#seen > .warn"))
			old.remove()
		if (seen && note)
			seen.prepend(note)
	}

	async function detectOnNode(canvas, form) {
		const { width, height } = canvas, body = new Uint8Array(width * height)
		const { data } = canvas.getContext("2d").getImageData(0, 0, width, height)
		for (let i = 0; i < body.length; i++)
			body[i] = (data[4 * i] + 2 * data[4 * i + 1] + data[4 * i + 2]) >> 2
		const answer = await reach(`/camera/frame?${new URLSearchParams({ form, width, height })}`,
			{ method: "POST", body, headers: { "Content-Type": "application/octet-stream" } })
		if (answer.ok)
			return answer.json()
		if (answer.status === 403)         // the phone must join again
			location.reload()
		showRefusal(await parse(answer))
		await new Promise(done => setTimeout(done, 20 * PAUSE_MS))
		return []
	}

	// Not every browser reads a light code on a dark ground, so the negative is searched too.
	async function detectInBrowser(canvas, detector) {
		const codes = await detector.detect(canvas), context = canvas.getContext("2d")
		if (codes.length)
			return codes
		context.globalCompositeOperation = "difference"
		context.fillStyle = "white"
		context.fillRect(0, 0, canvas.width, canvas.height)
		return detector.detect(canvas)
	}

	// Some browsers have the class, but fail when it is used.
	async function detect(canvas, state) {
		try {
			if (!state.usesNode)
				return await detectInBrowser(canvas, state.detector || (state.detector = new BarcodeDetector({ formats: FORMATS })))
		} catch (unsupported) {
			state.usesNode = true
		}
		return detectOnNode(canvas, state.form)
	}

	// A sticker often has several codes. A QR code comes first, then the one nearest to the middle.
	function aimedAt(codes, { width, height }) {
		const mean = (points, axis) => points.reduce((sum, p) => sum + p[axis], 0) / points.length
		const distance = ({ format, cornerPoints: points }) => (format === "qr_code" ? 0 : width + height) +
			Math.hypot(mean(points, "x") - width / 2, mean(points, "y") - height / 2)
		return codes.sort((a, b) => distance(a) - distance(b))[0]
	}

	let posting = Promise.resolve()
	function post(fields) {
		return posting = posting.then(async () => {
			const view = document.querySelector(".camera")
			if (!view)
				return
			const body = new URLSearchParams({ ...fields, form: view.dataset.form,
				before: document.getElementById("seen").dataset.codes,
				mode: document.querySelector("[name=mode]:checked").value })
			const answer = await reach("/camera", { method: "POST", body }), page = await parse(answer)
			if (!answer.ok)
				return showRefusal(page)
			for (const part of view.isConnected ? ["seen", "menu", "dock"] : [])
				document.getElementById(part).replaceWith(page.getElementById(part))
		}).catch(console.error)
	}

	function offerLight(button, track) {
		button.hidden = !(track.getCapabilities && track.getCapabilities().torch)
		button.onclick = async () => {
			const torch = button.getAttribute("aria-pressed") !== "true"
			await track.applyConstraints({ advanced: [{ torch }] })
			button.setAttribute("aria-pressed", torch)
		}
	}

	async function watch(view, video, track) {
		const canvas = document.createElement("canvas"), state = { form: view.dataset.form }
		const taken = new Map()            // the frame in which each code was last seen
		for (let frame = 0; view.isConnected; await new Promise(done => setTimeout(done, PAUSE_MS))) {
			if (document.hidden || !video.videoWidth)
				continue
			if (track.readyState === "ended")
				throw new Error("the camera has stopped")
			grab(video, canvas, view.dataset.side)
			const codes = await detect(canvas, state), aimed = aimedAt(codes, canvas)
			const isNew = aimed && !(frame - taken.get(aimed.rawValue) <= GONE_FRAMES)
			frame++
			for (const { rawValue } of codes)
				if (rawValue === aimed.rawValue || taken.has(rawValue))
					taken.set(rawValue, frame)
			if (!isNew)
				continue
			if (navigator.vibrate && navigator.userActivation && navigator.userActivation.hasBeenActive)
				navigator.vibrate(60)
			await post({ code: aimed.rawValue })
		}
	}

	async function start() {
		const view = document.querySelector(".camera")
		if (!view)
			return
		const video = view.querySelector("video")
		document.activeElement.blur()      // the keyboard of a phone would cover the picture
		document.querySelector(`[name=mode][value=${sessionStorage.getItem("camera") || "tray"}]`).checked = true
		try {
			if (!navigator.mediaDevices)
				throw new DOMException("", "NotFoundError")
			video.srcObject = await navigator.mediaDevices.getUserMedia(
				{ video: { facingMode: "environment", width: { ideal: 1280 } } })
			const [track] = video.srcObject.getVideoTracks()
			await video.play()
			offerLight(view.querySelector("button"), track)
			await watch(view, video, track)
		} catch (error) {
			const note = name => view.parentNode.querySelector(`[data-problem="${name}"]`)
			const problem = note(error.name) || note("other")
			view.setAttribute("hidden", "")
			problem.removeAttribute("hidden")
		}
		for (const track of video.srcObject ? video.srcObject.getTracks() : [])
			track.stop()
	}

	document.addEventListener("click", ({ target }) => {
		if (target.matches("#seen [data-drop]"))
			post({ drop: target.dataset.drop })
		if (target.matches("[name=mode]") && document.querySelector(".camera"))
			sessionStorage.setItem("camera", target.value)
	})
	document.addEventListener("page", start)
	document.addEventListener("DOMContentLoaded", start)
}
