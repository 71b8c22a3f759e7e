// A removed phone stays out, also after a restart and with a form that it had queued. Only the
// workshop's computer sees the admission code, and each workstation has its own tray.
import { spawn } from "node:child_process"
import { once } from "node:events"
import { mkdtempSync, readdirSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { check, person, record, rooms } from "./lib.mjs"

const { TRAC, HOME_DIR } = process.env
const folder = mkdtempSync(join(tmpdir(), "trac-workstations-"))
const env = { ...process.env, XDG_RUNTIME_DIR: folder, XDG_DATA_HOME: folder, XDG_STATE_HOME: folder }
const CODE = /\b\d{3} \d{3}\b/
let web, desk

async function start() {
	web = spawn(TRAC, ["--home", HOME_DIR, "web", "--no-browser", "--json", "--listen", rooms[0]],
		{ env, stdio: ["ignore", "pipe", "inherit"] })
	return JSON.parse(await once(web.stdout, "data")).address
}

async function kill() {
	web.kill("SIGKILL")
	await once(web, "exit")
}

async function typeCode(phone) {
	await desk.go("/node")
	await phone.go("/")
	await phone.isAt("Code à 6 chiffres")
	await phone.scan((await desk.text()).match(CODE)[0])
	await phone.page.locator("#look").waitFor()
}

// Sends a form as the page would, and returns the status.
const post = (p, path, fields) => p.page.evaluate(async ([path, fields]) => {
	const form = document.querySelector("[name=form]").value
	return (await fetch(path, { method: "POST", body: new URLSearchParams({ form, ...fields }) })).status
}, [path, fields])

async function admit(name) {
	const phone = await person({ address: `https://${rooms[0]}/`, phone: true })
	await typeCode(phone)
	check(!phone.wrong.length, `the page of the code has errors: ${phone.wrong}`)
	await post(phone, "/who", { name })
	return phone
}

async function isOut(phone) {
	await phone.go("/device/5CG8000001")
	await phone.sees("Code à 6 chiffres")
}

async function trayOf(p) {
	await p.go("/tray")
	return [...new Set((await p.text()).match(/5CG800000\d/g))].join()
}

try {
	record(...["5CG8000001", "5CG8000002", "5CG8000003"].map(serial =>
		({ action: "received", serial, maker: "HP", type: "laptop" })))
	desk = await person({ address: await start() })
	const first = await admit("Léa"), second = await admit("Léa"), lost = await admit("Karim")

	await first.go("/node")
	await first.look("workstations-phone")
	check(!CODE.test(await first.text()) && !await first.page.locator("[data-join]").count(),
		"a phone sees the admission code")
	check(await first.page.evaluate(async () => (await fetch("/room/codes")).status) === 403,
		"a phone can fetch the admission code")
	check(await post(first, "/room", {}) === 403, "a phone can stop allowing phones")

	await post(first, "/tray", { do: "put", code: "5CG8000001" })
	await post(second, "/tray", { do: "put", code: "5CG8000002" })
	check(await trayOf(second) === "5CG8000002", "two workstations with one name share a tray")
	await post(second, "/tray", { do: "empty" })
	await post(first, "/who", { name: "Zoé" })
	check(await trayOf(first) === "5CG8000001", "a tray was emptied by another workstation, or by a new name")

	await desk.go("/node")
	await desk.look("workstations")
	await desk.page.getByRole("listitem").filter({ hasText: "Karim" })
		.getByRole("button", { name: "Retirer ce poste" }).click()
	await desk.page.locator("#room").getByText("Karim").waitFor({ state: "detached" })
	await isOut(lost)
	await kill()
	await start()
	await isOut(lost)
	check(await trayOf(first) === "5CG8000001", "a restart has ended an admission")

	// The page keeps the form while phones are not allowed, and sends it as soon as they are.
	await desk.go("/node")
	await desk.page.getByRole("button", { name: "Ne plus autoriser" }).click()
	await desk.sees("Seul cet ordinateur voit ces pages")
	await first.page.getByRole("button", { name: "Vider" }).click()
	await first.page.locator("#away:not([hidden])").waitFor()
	await kill()
	await start()
	await first.sees("Code à 6 chiffres")
	await isOut(second)
	await typeCode(first)
	check(await trayOf(first) === "5CG8000001", "the queued form was accepted, or the tray is lost")

	// A logout empties the runtime directory.
	await post(desk, "/tray", { do: "put", code: "5CG8000003" })
	await kill()
	for (const name of readdirSync(join(folder, "trac-web")))
		rmSync(join(folder, "trac-web", name), { recursive: true })
	const address = await start()
	await desk.page.goto(address)
	await desk.page.locator("#look").waitFor()
	await desk.page.goto(new URL("/tray", address).href)
	await desk.sees("5CG8000003")

	for (const p of [desk, first, second, lost])
		await p.close()
	console.log("removed phones stay out")
} finally {
	web.kill()
}
