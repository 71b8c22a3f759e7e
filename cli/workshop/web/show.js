// Pages of the bench are shown in place of each other: the field on top stays, and takes what a
// scanner types meanwhile.
const HERE = /^\/(act|undo|look|device|devices|note|same|requests|lots|donors|acts|tray|who|more|help)?(\/|$)/
const FRESH_MS = 250                      // who presses sooner meant what was there before

const isHere = address => Boolean(field) && HERE.test(new URL(address, location).pathname)

// What was asked for first is shown first.
let queue = Promise.resolve()
function show(address, options = {}) {
	document.body.ariaBusy = "true"
	return queue = queue.then(() => replace(address, options)).catch(console.error)
}

let sent = null                           // what was scanned or pressed and not answered yet: sent again as it is

async function replace(address, { back, ...options }) {
	const answer = await reach(address, { ...options, headers: { Accept: "text/html" } })
	const page = new DOMParser().parseFromString(await answer.text(), "text/html")
	if (!page.getElementById("look") || page.documentElement.lang !== document.documentElement.lang)
		return location.assign(answer.url)
	const isWhole = !options.method || answer.redirected      // or else an address that only takes forms
	sent = isWhole ? null : [address, options]
	if (isWhole && answer.url !== location.href)
		history[back ? "replaceState" : "pushState"](null, "", answer.url)
	for (const part of ["menu", "who", "said", "main", "dock"])
		document.getElementById(part).replaceWith(page.getElementById(part))
	document.title = page.title
	const main = document.getElementById("main")
	main.classList.add("fresh")
	setTimeout(() => main.classList.remove("fresh"), FRESH_MS)
	document.body.ariaBusy = null
	scrollTo(0, 0)
	field.focus()
	document.dispatchEvent(new Event("page"))
}

// What a form says goes to its page, once: a second press finds it busy.
function send(form, submitter) {
	const body = new URLSearchParams(new FormData(form, submitter))
	if (form.dataset.sent)
		return
	form.dataset.sent = "1"
	if (form.method === "get")
		return show(`${form.action}?${body}`)
	if (form.matches(".act"))
		sessionStorage.removeItem(location.pathname)
	show(form.action, { method: "POST", body })
}

// A low tone says that something is wrong with what was put on the tray: who scans looks elsewhere.
function warn() {
	const sound = new AudioContext(), tone = sound.createOscillator()
	tone.frequency.value = 180
	tone.connect(sound.destination)
	tone.start()
	tone.stop(.25)
}

function look(code) {
	const { form } = field, body = new URLSearchParams(new FormData(form))
	const act = document.querySelector("form.act")
	for (const [name, value] of act?.elements.tray ? new FormData(act) : [])
		if (name.startsWith("a."))
			body.append(name, value)
	field.value = ""
	body.set("code", code)
	body.set("at", location.pathname + location.search)
	if (code.trim())
		show(form.action, { method: "POST", body }).then(() => document.querySelector(".last.stay") && warn())
}

// What tracd could not answer is asked again until it can, or until something else is in its place:
// a scan of meanwhile comes first.
async function askAgain() {
	await new Promise(done => setTimeout(done, 3 * AGAIN_MS))
	queue = queue.then(() => {
		if (document.querySelector("[data-again]")) {
			document.body.ariaBusy = "true"
			return replace(...sent || [location.href, { back: true }])
		}
	}).catch(console.error)
}

{
	const onPage = () => document.querySelector("[data-again]") && askAgain()
	document.addEventListener("page", onPage)
	addEventListener("popstate", () => isHere(location.href) ? show(location.href, { back: true }) : location.reload())
	onPage()
}
