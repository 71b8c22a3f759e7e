// trac web is killed while somebody works, then tracd: the pages say so in words, keep what was scanned
// and pressed, and go on by themselves.
import { execFileSync, spawn } from "node:child_process"
import { mkdtempSync, readFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { check, person, startTracd } from "./lib.mjs"

const { TRAC, HOME_DIR } = process.env
const folder = mkdtempSync(join(tmpdir(), "trac-away-"))
const serve = () => new Promise(started => {
	const web = spawn(TRAC, ["--home", HOME_DIR, "web", "--no-browser", "--json"],
		{ env: { ...process.env, XDG_RUNTIME_DIR: folder, XDG_STATE_HOME: folder } })
	web.stdout.once("data", text => started([web, JSON.parse(text).address]))
})
const kill = web => new Promise(ended => web.once("exit", ended).kill("SIGKILL"))
const noCommand = text => check(!/\btrac [a-z]|--[a-z]|systemctl|sudo/.test(text), `a page names a command: ${text}`)
const away = "Le programme de ces pages ne répond pas"

let [web, address] = await serve()
try {
	const p = await person({ address }), { page } = p
	await p.go("/device/PF0AWAY01?act=received")
	await page.locator(".chips").getByText("entreprise").click()
	await page.locator(".chips").getByText("ordinateur portable").click()
	await kill(web)
	await page.locator(".record button").click()
	await page.getByText(away).waitFor()
	noCommand(await page.locator("body").innerText())
	;[web] = await serve()
	await page.locator("#said").getByText("PF0AWAY01, reçu").waitFor()
	check(!await page.getByText(away).isVisible(), "it still says that the program is away")

	await kill(web)
	await page.getByRole("link", { name: "Appareils", exact: true }).click()
	await page.getByText(away).waitFor()
	;[web] = await serve()
	await page.waitForURL("**/devices")

	process.kill(+readFileSync(join(HOME_DIR, "pid"), "utf8"), "SIGKILL")
	for (const path of ["/devices", "/lots", "/node", "/"]) {
		await p.go(path)
		await p.sees("continuera d'elle-même")
		noCommand(await p.text())
	}
	await p.look("away-tracd")
	await p.scan("PF0AWAY01")                 // which waits until it can be answered
	await startTracd()
	await page.waitForURL("**/device/PF0AWAY01")
	await p.go("/")
	await p.sees("En priorité")

	// what is pressed while tracd is away is recorded by itself once it is back
	const press = async device => {
		await p.go(`/device/${device}?act=received`)
		await page.locator(".chips").getByText("entreprise").click()
		await page.locator(".chips").getByText("ordinateur portable").click()
		process.kill(+readFileSync(join(HOME_DIR, "pid"), "utf8"), "SIGKILL")
		await page.locator(".record button").click()
		await p.sees("continuera d'elle-même")
	}
	const waits = who => who.page.locator(".todo li", { hasText: "Vérifiez si cette action" })
	await press("PF0AWAY02")
	await startTracd()
	await page.locator("#said").getByText("PF0AWAY02, reçu").waitFor()
	await p.go("/")
	await p.sees("En priorité")
	check(!await waits(p).count(), "what is recorded still waits")

	// or by whoever finds it there, if the window was closed
	await press("PF0AWAY03")
	await p.close()
	await startTracd()
	const other = await person({ address: JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, "web", "--no-browser", "--json"],
		{ env: { ...process.env, XDG_RUNTIME_DIR: folder, XDG_STATE_HOME: folder } })).address })
	await other.look("away-pressed")
	await waits(other).getByRole("button", { name: "Reprendre" }).click()
	await other.page.locator(".record button").click()
	await other.page.locator("#said").getByText("PF0AWAY03, reçu").waitFor()
	await other.close()
	console.log("who works goes on after a kill of trac web, and of tracd")
} finally {
	web.kill()
}
