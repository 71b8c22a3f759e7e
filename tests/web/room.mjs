// A tablet of the same room is let in by the code on the screen of the workshop's computer, over a
// connection that is encrypted.
import { execFileSync, spawn } from "node:child_process"
import { mkdtempSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { check, person, rooms } from "./lib.mjs"

const { TRAC, HOME_DIR } = process.env
const folder = mkdtempSync(join(tmpdir(), "trac-room-"))
const env = { ...process.env, XDG_RUNTIME_DIR: folder, XDG_DATA_HOME: folder, XDG_STATE_HOME: folder }
const words = ["--home", HOME_DIR, "web", "--no-browser", "--json"]
const web = spawn(TRAC, words, { env, stdio: ["ignore", "pipe", "inherit"] })
const { address } = JSON.parse(await new Promise(said => web.stdout.once("data", said)))

try {
	const desk = await person({ address })
	await desk.go("/node")
	await desk.sees("Seul cet ordinateur voit ces pages")
	await desk.look("room-closed")
	const button = desk.page.locator("button[name=listen]").first()
	if (await button.count()) {
		await button.evaluate((it, value) => { it.value = value }, rooms[0])   // others test at 8443
		await button.click()
		await desk.sees(`https://${rooms[0]}`)
	}
	execFileSync(TRAC, [...words, "--listen", rooms[1]], { env })
	await desk.go("/node")
	const said = await desk.text()
	await desk.look("room")
	check(said.includes(`https://${rooms[1]}`), "trac web --listen is ignored while the pages run")
	const tablet = await person({ address: said.match(/https:[^\s]+/)[0], phone: true })
	await tablet.isAt("Code à 6 chiffres")
	await tablet.look("code")
	await tablet.scan("000 000")
	await tablet.sees("Code incorrect")
	await tablet.scan(said.match(/\b(\d{3} \d{3})\b/)[1])
	await tablet.sees("Bienvenue")
	await tablet.look("tablet")
	await tablet.go("/import")
	const named = await tablet.page.evaluate(async () => {
		const form = document.querySelector("[data-import]").dataset.import.split("form=")[1]
		return (await fetch("/import", { method: "POST", body: new URLSearchParams({ form, path: "/tmp" }) })).status
	})
	check(named === 403, `a tablet named files of the computer: ${named}`)
	await desk.go("/node")
	check(!(await desk.text()).includes(said.match(/\b(\d{3} \d{3})\b/)[1]), "a code worked twice")

	// The QR code is read from the screen, and changes there once it is used.
	const shownCode = async () => execFileSync("zbarimg", ["--quiet", "--raw", "--nodbus", "png:-"],
		{ input: await desk.page.locator("[data-join] svg").screenshot(), encoding: "utf8" }).trim()
	const invitation = await shownCode()
	const phone = await person({ address: `https://${rooms[1]}`, phone: true })
	async function connect() {
		await phone.page.context().clearCookies()
		await phone.page.goto(invitation)
		await phone.look("join")
		await phone.page.getByRole("button", { name: "Connecter ce téléphone" }).click()
	}
	await phone.page.goto(invitation)          // a preview does not use it up
	await connect()
	await phone.page.waitForURL("**/camera")
	await desk.page.waitForFunction(old => !old.includes(document.querySelector("[data-join]").dataset.join), invitation)
	check(await shownCode() !== invitation, "the used QR code is still shown")

	await phone.go("/tokens")
	await phone.sees("ordinateur de l'atelier")
	const made = await phone.page.evaluate(async () => (await fetch("/tokens", { method: "POST", body: new URLSearchParams(
		{ form: document.querySelector("[name=form]").value, name: "phone", scope: "read" }) })).status)
	check(made === 403, `a phone created a token: ${made}`)
	await connect()
	await phone.sees("déjà servi")
	await phone.close()

	await desk.page.getByRole("button", { name: "Ne plus autoriser" }).click()
	await desk.sees("Seul cet ordinateur voit ces pages")
	check(!await fetch(`https://${rooms[1]}`).catch(refused => refused.cause.code !== "ECONNREFUSED"),
		"tablets still come in")
	await tablet.close()
	await desk.close()
	console.log("let in by its code")
} finally {
	web.kill()
}
