// Many devices, one act: who cannot go along stays, with the reason. A tray records nothing by itself,
// outlives its window, sleeps after half an hour, and belongs to one person.
import { execFileSync, spawn } from "node:child_process"
import { mkdtempSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { actions } from "./helpers/actions.mjs"
import { check, person, record } from "./lib.mjs"

const { TRAC, HOME_DIR, LATE } = process.env
const status = () => JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, "status", "--json"]))
const life = device => JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, "show", "--json", device])).devices[0]
const came = { kind: "received", maker: "HP", origin: "external", donor_type: "company", device_type: "laptop" }
const wiped = { kind: "data_erased", maker: "HP", "medium.type": "ssd", level: "purge", technique: "block_erase",
	tool: "nwipe", verification: "full", result: "success" }
record({ ...came, serial: "TRY0WIPED1" }, { ...came, serial: "TRY0WIPED2" }, { ...came, serial: "TRY0DATA1" },
	{ ...wiped, serial: "TRY0WIPED1" }, { ...wiped, serial: "TRY0WIPED2" })

const p = await person(), { page } = p
const post = (who, path, fields) => who.page.evaluate(([path, fields]) => fetch(path, { method: "POST",
	body: new URLSearchParams({ ...fields, form: document.querySelector("[name=form]").value }) }).then(r => r.text()), [path, fields])
await post(p, "/who", { name: "Odile" })
const at = (selector, options) => page.locator(selector, options)
const put = async (...codes) => {
	for (const code of codes) {
		await p.scan(code)
		await at(".last").getByText(code, { exact: true }).waitFor()
	}
}
const press = name => at("main").getByRole("button", { name }).first().click()
const open = name => at("main").getByRole("link", { name }).first().click()
const { sentence } = actions(p)
const rows = title => at(`header:has-text("${title}") + .load li`)

// --- who gets them ---

let before = status().own_size
await p.go("/")
await at("nav").getByRole("link", { name: "Plateau" }).click()
await p.look("tray-empty")
await put("TRY0WIPED1", "TRY0DATA1", "TRY0WIPED2", "TRY0WIPEDI")
check(status().own_size === before, "a tray has recorded something")
await p.look("tray")
await page.getByText("Autres actions").click()
await open("Donner…")
await at("form.act").waitFor()
check(await rows("restent de côté").count() === 2 && await rows("sont concernés").count() === 2,
	`the wrong ones stay: ${await p.text()}`)
check(/jamais effacé/i.test(await p.text()) && /est-ce TRY0WIPED1/i.test(await p.text()), "no reason is given")
await at("[name='a.person']").fill("École Jean Jaurès")
await at(".chips").getByText("école, mairie").click()
check((await sentence()).includes("2 ordinateurs portables, donnés à École Jean Jaurès, école, mairie"),
	`the sentence is: ${await sentence()}`)
await p.look("tray-given")

// the window is closed, and opened again: all is there
await p.go("/")
await p.sees("Votre plateau attend")
await open("Continuer")
await at("form.act").waitFor()
check(await at("[name='a.person']").inputValue() === "École Jean Jaurès", "what was answered is gone")
check((await sentence()).includes("2 ordinateurs portables, donnés"), `the sentence is: ${await sentence()}`)
await press("Enregistrer")
await at("#said").getByText("2 ordinateurs portables, donnés à École Jean Jaurès").waitFor()
check(life("TRY0WIPED1").state === "distributed" && life("TRY0DATA1").state !== "distributed", "the wrong ones left")
check(status().own_size === before + 2, "not two events are recorded")
await at("#said").getByRole("button", { name: "Annuler" }).click()
await at("#said").getByText("annulé").waitFor()
check(life("TRY0WIPED1").state !== "distributed", "it cannot be taken back")

// --- what is left on it; a misread number; half an hour later ---

await p.go("/tray")
await press("Oui")                        // it is TRY0WIPED1
await at(".load").getByText("TRY0WIPEDI").waitFor({ state: "detached" })
// To age the tray, the same browser picks it up again on a trac web whose clock is 31 minutes slow.
const folder = mkdtempSync(join(tmpdir(), "trac-tray-"))
const slow = spawn(TRAC, ["--home", HOME_DIR, "web", "--no-browser", "--json"], { env: { ...process.env,
	XDG_RUNTIME_DIR: folder, XDG_STATE_HOME: folder, LD_PRELOAD: LATE, LATE_S: -31 * 60 } })
try {
	const address = await new Promise(started =>
		slow.stdout.once("data", text => started(JSON.parse(text).address)))
	const earlier = { page: await page.context().newPage() }
	await earlier.page.goto(address)
	await earlier.page.waitForURL(new URL("/", address).href)
	await post(earlier, "/tray", { do: "aside" })
	await post(earlier, "/tray", { do: "take", code: "TRY0WIPED1" })
	await earlier.page.close()
} finally {
	slow.kill()
}
await p.scan("TRY0WIPED2")
await p.sees("scannés il y a un moment")
await p.look("tray-asleep")
await press("Commencer un autre plateau")
await at(".load").getByText("TRY0WIPED2").waitFor()
check(await at(".load li").count() === 1, "those of before are there, too")
await p.go("/")
await p.sees("Un plateau mis de côté")
await p.look("tray-aside")

// --- who forgot the tray scans nothing again ---

await p.go("/tray")
await press("Vider")
await p.go("/")
for (const device of ["TRY0WIPED1", "TRY0WIPED2"]) {
	await p.scan(device)
	await page.waitForURL(`**/device/${device}`)
}
await press("Mettre ces 2 appareils")
await at(".load li").nth(1).waitFor()

// --- another person has another tray, and sees where a device lies ---

const karim = await person({ address: JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, "web", "--no-browser", "--json"],
	{ env: { ...process.env, XDG_RUNTIME_DIR: HOME_DIR, XDG_STATE_HOME: HOME_DIR } })).address })
await karim.go("/tray")
await karim.scan("TRY0WIPED1")
await karim.page.locator(".last").getByText("TRY0WIPED1").waitFor()
await karim.sees("aussi sur le plateau de")
check(await karim.page.locator(".load li").count() === 1, "two people have one tray")
await actions(karim).open("Ranger")
await karim.page.locator(".record button").click()
await karim.page.locator("#said").getByText("rangé").waitFor()

// the page of the other one is of before: nothing of it is recorded
before = status().own_size
await open("Tester…")
await at("form.act").waitFor()
record({ kind: "stocked", serial: "TRY0WIPED2", maker: "HP", place: "shop" })
await press("Enregistrer")
await p.sees("vient d'enregistrer")
check(status().own_size === before + 1, "something was recorded of a device that had changed")
await press("Enregistrer")
await at("#said").getByText("testés").waitFor()

// --- announced: who comes is said by scanning ---

record(...[1, 2, 3].map(n => ({ kind: "donation_announced", lot: "LOT-71", donor_type: "company", count: 1,
	device_type: "laptop", announced: `serial:TRY0DUE${n}:HP` })))
await p.go("/")
await p.look("todo")
let clicks = 0
const click = async it => { clicks++; await it.click() }
await click(at(".todo li", { hasText: "LOT-71" }).getByRole("button", { name: "Scanner l'arrivée" }))
await at("h1").getByText("Plateau").waitFor()
await put("TRY0DUE1", "TRY0DUE2")
await p.sees("2 sur 3")
await p.look("tray-due")
await click(at(".record button"))
await at("#said").getByText("2 ordinateurs portables, reçus").waitFor()
check(clicks === 2, `${clicks} clicks`)
check(!["received", "identified"].includes(life("TRY0DUE3")?.state), "who did not come counts as here")
await p.go("/")
await at(".todo li", { hasText: "LOT-71" }).getByText(/pas arrivé/).waitFor()

// two donors have announced devices: each keeps its own, whoever else stands on the tray
const MAIRIE = "21310395000019", COMPANY = "55208131766522"
record(...[["TRY0OF1", "local_authority", MAIRIE], ["TRY0OF2", "company", COMPANY]].map(([serial, donor_type, donor]) =>
	({ kind: "donation_announced", donor_type, donor, count: 1, device_type: "laptop", announced: `serial:${serial}:HP` })))
await p.go("/tray")
await press("Vider")
await put("TRY0OF1", "TRY0OF2")
for (const [device, type] of [["TRY0OF1", "collectivité"], ["TRY0OF2", "entreprise"]]) {
	await open("Recevoir…")
	await at("form.act").waitFor()
	check((await sentence()).includes(`${device}, reçu, ${type}`), `not one donor at a time: ${await sentence()}`)
	await press("Enregistrer")
	await at("#said").getByText(`${device}, reçu`).waitFor()
}
const donors = ["TRY0OF1", "TRY0OF2"].map(device => life(device).events.at(-1).body.donor)
check(donors.join() === [MAIRIE, COMPANY].join(), `they are from ${donors}`)

// --- here, and never received ---

record({ kind: "identified", serial: "TRY0LOST1", maker: "HP", device_type: "laptop" })
await p.go("/")
await at(".todo li", { hasText: "Arrivée non enregistrée" }).getByRole("button", { name: "Recevoir sur le plateau" }).click()
await at(".load").getByText("TRY0LOST1").waitFor()
await p.look("tray-unreceived")
await at(".chips").getByText("entreprise", { exact: true }).click()
await press("Enregistrer")
await at("#said").getByText("TRY0LOST1, reçu").waitFor()
await p.go("/")
await at(".todo li", { hasText: "Arrivée non enregistrée" }).waitFor({ state: "detached" })

await p.close()
await karim.close()
console.log("a tray records what was seen on it, once, and nothing by itself")
