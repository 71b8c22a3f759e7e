// The tasks of a day, as a volunteer does them with scanner, mouse and keyboard. What each costs is
// counted: clicks, keys beside the scans, and warnings that are read. None may grow past its bound.
import { execFileSync, spawn } from "node:child_process"
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { day } from "./helpers/actions.mjs"
import { check, person, record, rooms } from "./lib.mjs"

const { TRAC, HOME_DIR } = process.env
const MAIRIE = "21310395000019", DISK = "S21HNXAG512345X"
const folder = mkdtempSync(join(tmpdir(), "trac-tasks-"))
const env = { ...process.env, XDG_RUNTIME_DIR: folder, XDG_DATA_HOME: folder, XDG_STATE_HOME: folder }
const words = ["--home", HOME_DIR, "web", "--no-browser", "--json"]
const web = spawn(TRAC, words, { env, stdio: ["ignore", "pipe", "inherit"] })
const { address } = JSON.parse(await new Promise(said => web.stdout.once("data", said)))
const life = device => JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, "show", "--json", device])).devices[0]

// --- what is counted ---

let now
const costs = [], before = new Set()          // warnings that other tests have left
const p = await person({ address }), { page } = p
await page.exposeFunction("warned", said => now ? before.has(said) || now.warnings.add(said) : before.add(said))
await page.addInitScript(() => {
	const look = () => document.querySelectorAll(".note.warn, .note.alarm, p.warn, [role=alert]").forEach(it =>
		it.checkVisibility() && it.innerText.trim() && window.warned(it.innerText.trim()))
	document.addEventListener("DOMContentLoaded", () => {
		look()
		new MutationObserver(look).observe(document.body, { childList: true, subtree: true })
	})
})

// most: clicks, keys and warnings at most
async function task(name, most, work) {
	now = { clicks: 0, keys: 0, warnings: new Set() }
	await work().catch(e => { throw new Error(`${name}: ${e.message}`) })
	const cost = [now.clicks, now.keys, now.warnings.size]
	costs.push([name, ...cost])
	check(cost.every((n, i) => n <= most[i]), `${name}: ${cost} clicks, keys and warnings, not ${most}: ` +
		[...now.warnings].join(" | "))
	now = null
}
const click = async it => {
	now.clicks++
	await it.click()
}
const press = async (...keys) => {
	for (const key of keys) {
		now.keys++
		await page.keyboard.press(key)
	}
}
const type = async text => {
	now.keys += text.length
	await p.type(text)
}
const link = name => page.getByRole("link", { name }).first()
const button = name => page.getByRole("button", { name }).first()
const open = async (name, path) => {
	await click(page.locator("nav").getByRole("link", { name }))
	await page.waitForURL(`**/${path}`)
}
const part = title => page.locator("section", { has: page.getByRole("heading", { name: title }) })

// --- at the bench ---

const scan = async device => {
	await p.scan(device)
	await page.waitForURL(`**/device/${device}`)
	await p.text()
}
const choose = async words => click(page.locator("form.act .chips").getByText(words, { exact: true }).first())
const ask = async name => {
	await click(link(name))
	await page.locator("form.act").waitFor()
}
const recorded = words => page.locator("#said").getByText(words).waitFor()

try {
	for (const path of ["/import", "/devices", "/lots", "/print", "/node", "/"])
		await p.go(path)
	await task("receive the first laptop of a donor", [4, 15, 1], async () => {
		await scan("TSK0LAPTOP1")
		await ask("Recevoir…")
		await type("Mairie de Muret")
		await choose("collectivité")
		await choose("ordinateur portable")
		await click(button("Enregistrer"))
		await recorded("reçu de Mairie de Muret")
	})
	await task("receive the second one", [1, 0, 1], async () => {
		await scan("TSK0LAPTOP2")
		await click(button("comme le précédent"))
		await recorded("TSK0LAPTOP2")
	})

	// The log of a wipe that has just ended, of a disk that an inventory has told.
	record({ kind: "identified", serial: "TSK0LAPTOP1", maker: "HP", brand: "HP", model: "EliteBook 840 G5",
		device_type: "laptop", "medium.serial": DISK, "medium.type": "ssd" })
	const log = join(folder, "nwipe.log"), STAMP = /(?<=\[)\d+\/\d+\/\d+ \d+:\d+:\d+(?=\])/g
	const sample = readFileSync("tests/vectors/bench/erasure/nwipe033-sda-dodshort.log", "utf8")
	const end = Math.ceil(Date.now() / 1000) * 1000, since = end - new Date(sample.match(STAMP).at(-1))
	writeFileSync(log, sample.replace(STAMP, stamp =>
		new Date(+new Date(stamp) + since).toLocaleString("sv").replaceAll("-", "/")))
	await page.waitForFunction(end => Date.now() > end, end)      // logs have whole seconds
	await task("import the report of a wipe", [3, 0, 0], async () => {
		await open("Importer", "import")
		now.clicks++                              // the file, in the window of the browser
		await p.choose(log)
		await click(button("Enregistrer"))
		await link("TSK0LAPTOP1").waitFor()
	})
	check(life("TSK0LAPTOP1").data === "erased", "the wipe is not recorded")

	await task("test and sell", [6, 13, 0], async () => {
		await scan("TSK0LAPTOP1")
		await click(button("Enregistrer"))
		await recorded("testé")
		await click(button("Enregistrer"))
		await recorded("garantie")
		await ask("Vendre…")
		await type("M. Haddad")
		await choose("ménage modeste")
		await click(page.locator("[name='a.price_cents']"))
		await type("120")
		await click(button("Enregistrer"))
		await recorded("vendu à M. Haddad")
	})
	check(life("TSK0LAPTOP1").state === "distributed", "it is not sold")

	// On 1 January, yesterday's list belongs to last year's certificate.
	const list = join(folder, "dons.csv"), isNewYear = day(0).endsWith("-01-01")
	writeFileSync(list, ["N° de série;Marque;Modèle;Date de collecte;Donateur", ...Array.from({ length: 200 }, (_, n) =>
		`TSK0L${1000 + n};HP;EliteBook 840 G5;${day(-1).split("-").reverse().join("/")};Mairie de Muret`), ""].join("\n"))
	await task("import a list of 200", [4, 15, 0], async () => {
		await open("Importer", "import")
		now.clicks++
		await p.choose(list)
		now.clicks++                              // who gave them is known by "Mairie"
		await page.getByLabel("déjà à l'atelier").selectOption("received")
		await click(button("Continuer"))
		await p.isAt("SIRET du donateur")
		await type(MAIRIE)
		await press("Enter")
		await p.sees("événements enregistrés")
	})

	// whose number that list has given with the name
	await task("receive a laptop of a known donor", [3, 15, 1], async () => {
		await scan("TSK0LAPTOP3")
		await ask("Recevoir…")
		await type("Mairie de Muret")
		check(await page.locator("[value=local_authority]").isChecked(), "who is known is asked about again")
		await choose("ordinateur portable")
		await click(button("Enregistrer"))
		await recorded("reçu de Mairie de Muret")
	})
	check(life("TSK0LAPTOP3").events[0].body.donor === MAIRIE, "the name of a donor is not its number")

	await task("find what a donor gave", [1, 16, 1], async () => {
		await type("Mairie de Muret")
		await press("Enter")
		await page.waitForURL(`**/donors/${MAIRIE}`)
		const unwiped = isNewYear ? 2 : 202
		await p.sees(new RegExp(`signalera\\s: ${unwiped} à effacer`)) // and none that left with data
		await click(part("Lots").locator("tbody a").first())      // the newest
		await page.getByRole("row", { name: "TSK0LAPTOP3" }).getByRole("link").waitFor()
	})

	await task("find a disk", [1, 0, 0], async () => {
		await p.scan(DISK)
		await page.waitForURL(`**/device/${DISK}`)
		await click(link("TSK0LAPTOP1"))
		await p.sees("EliteBook 840 G5")
	})

	await task("take back what is recorded", [2, 0, 0], async () => {
		await open("Historique", "acts")
		await click(page.locator("main").getByRole("button", { name: "Annuler" }).first())
		await recorded("annulé")
	})

	record({ kind: "identified", serial: "TSK0LAPTOP2", maker: "", device_type: "laptop",
		"medium.serial": "TSK0DISK2", "medium.type": "ssd" })
	await task("be warned of a disk with data on it", [1, 0, 1], async () => {
		await scan("TSK0LAPTOP2")
		await page.locator(".head .risk").getByText("À effacer").waitFor()
		await ask("Effacer…")
	})

	await task("print a label", [1, 0, 1], async () => {
		await scan("TSK0LAPTOP2")
		await click(button("Étiquette"))
		await link("Ouvrir et imprimer").waitFor()
	})

	await task("print a delivery note", [3, 13, 0], async () => {
		await open("Imprimer", "print")
		await click(part("Bon de livraison").getByLabel("Appareils"))
		await p.scan("TSK0LAPTOP1")
		await click(part("Bon de livraison").getByLabel("Qui les reçoit"))
		await type("Ressourcerie")
		await press("Enter")
		await link("Ouvrir et imprimer").waitFor()
	})

	await task("make the certificate of a donor", [2, 15, 0], async () => {
		await open("Imprimer", "print")
		// In January, the form proposes the past year.
		await part("Justificatif").locator("[name=year]").fill(day(-1).slice(0, 4))
		await click(part("Justificatif").getByLabel("SIRET"))
		await type(MAIRIE)
		await press("Enter")
		await link("Ouvrir le justificatif").waitFor()
	})

	await task("let a tablet in", [2, 7, 0], async () => {
		execFileSync(TRAC, [...words, "--listen", rooms[0]], { env })
		await open("Réglages", "backup")
		await open("Postes", "node")
		const said = await p.text()
		const tablet = await person({ address: said.match(/https:[^\s]+/)[0], phone: true })
		await tablet.isAt("Code à 6 chiffres")
		const code = said.match(/\b(\d{3} \d{3})\b/)[1].replace(" ", "")
		now.keys += code.length + 1
		await tablet.type(code)
		await tablet.page.keyboard.press("Enter")
		await tablet.sees("À faire")
		await tablet.close()
	})
	await p.close()
	const line = ([name, ...cost]) => name.padEnd(42) + cost.map(n => String(n).padStart(9)).join("")
	console.log(["", line(["task", "clicks", "keys", "warnings"]), ...costs.map(line)].join("\n"))
} finally {
	web.kill()
}
