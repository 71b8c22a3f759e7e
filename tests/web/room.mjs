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
	await tablet.sees("Ce n'est pas le code")
	await tablet.scan(said.match(/\b(\d{3} \d{3})\b/)[1])
	await tablet.sees("À faire")
	await tablet.look("tablet")
	await tablet.go("/import")
	const named = await tablet.page.evaluate(async () => {
		const form = document.querySelector("[data-import]").dataset.import.split("form=")[1]
		return (await fetch("/import", { method: "POST", body: new URLSearchParams({ form, path: "/tmp" }) })).status
	})
	check(named === 403, `a tablet named files of the computer: ${named}`)
	await desk.go("/node")
	check(!(await desk.text()).includes(said.match(/\b(\d{3} \d{3})\b/)[1]), "a code worked twice")
	await desk.page.getByRole("button", { name: "Ne plus admettre" }).click()
	await desk.sees("Seul cet ordinateur voit ces pages")
	check(!await fetch(`https://${rooms[1]}`).catch(refused => refused.cause.code !== "ECONNREFUSED"),
		"tablets still come in")
	await tablet.close()
	await desk.close()
	console.log("let in by its code")
} finally {
	web.kill()
}
