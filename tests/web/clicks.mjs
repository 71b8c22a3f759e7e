// A day at the bench, counted on the screen of a desk and on a telephone: scans, clicks, and what is
// typed. No task may take more than it has here (the day of an issue that was tried by hand).
import { execFileSync } from "node:child_process"
import { mkdtempSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { check, nwipeLog, person, record } from "./lib.mjs"

const { TRAC, HOME_DIR } = process.env
const open = () => JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, "web", "--no-browser", "--json"],
	{ env: { ...process.env, XDG_RUNTIME_DIR: HOME_DIR, XDG_STATE_HOME: HOME_DIR } })).address
const size = () => JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, "status", "--json"])).own_size
const came = { kind: "received", maker: "HP", origin: "external", donor_type: "company", device_type: "laptop" }
const wiped = { kind: "data_erased", maker: "HP", "medium.type": "ssd", level: "purge", technique: "block_erase",
	tool: "nwipe", verification: "full", result: "success" }
const ready = serial => [{ ...came, serial }, { ...wiped, serial },
	{ kind: "tested", serial, maker: "HP", grid: "standard", grid_version: 1, functions_expected: 3,
		results: ["power:success", "display:success", "keyboard:success"] },
	{ kind: "refurbished_declared", serial, maker: "HP", warranty_months: 6 }]

const costs = []
for (const [width, sign] of [[1366, "D"], [390, "T"]]) {
	const p = await person({ address: open() }), { page } = p
	await page.setViewportSize({ width, height: 768 })
	const at = (selector, options) => page.locator(selector, options), name = n => `CLK417${sign}${n}`
	const lot = `LOT-417-${width}`
	let clicks
	const click = async it => { clicks++; await it.first().click() }
	const button = text => at("main").getByRole("button", { name: text })
	const link = text => at("main").getByRole("link", { name: text })
	const chip = text => at("form.act .chips").getByText(text, { exact: true })
	const menu = text => { clicks++; return p.menu(text) }
	const recorded = words => at("#said").getByText(words).first().waitFor()
	const scan = async device => {
		await p.scan(device)
		await page.waitForURL(`**/device/${device}`)
		await p.text()
	}
	const put = async (...codes) => {
		for (const code of codes) {
			await p.scan(code)
			await at(".last").getByText(code, { exact: true }).waitFor()
		}
	}
	const list = (what, from, to) => Array.from({ length: to - from }, (_, n) => name(`${what}${from + n}`))
	const task = async (what, most, work) => {
		await p.go("/tray")                   // which keeps the devices of the task before
		if (await button("Vider").count())
			await button("Vider").click().then(() => p.sees("est vide"))
		await p.go("/")
		clicks = 0
		await work().catch(async e => { throw new Error(`${what}, ${width} pixels: ${e.message}\n${await p.text()}`) })
		costs.push(`${String(clicks).padStart(3)} of ${most}  ${what} (${width})`)
		check(clicks <= most, `${what}, ${width} pixels: ${clicks} clicks, not ${most}`)
	}

	await task("14 laptops of one donor", 5, async () => {
		await menu("Plateau")
		await at("h1").getByText("Plateau").waitFor()
		await put(...list("BOX", 10, 24))
		await click(link("Recevoir…"))
		await at("[name='a.person']").fill("Assurances Garonne")
		await click(chip("entreprise"))
		await click(chip("ordinateur portable"))
		await click(button("Enregistrer"))
		await recorded("14 ordinateurs portables, reçus d'Assurances Garonne")
	})
	await task("one more of the same donor", 1, async () => {
		await scan(name("MORE1"))
		await click(button("comme le précédent"))
		await recorded(name("MORE1"))
	})
	await task("a pallet of 40 laptops of five models", 20, async () => {
		const models = ["EliteBook 840", "ProBook 450", "ThinkPad T480", "Latitude 5490", "ZBook 15"]
		const type = async (field, text) => {
			await click(at(`[name='a.${field}']`))
			await page.keyboard.type(text)
		}
		await menu("Plateau")
		await click(link("Recevoir…"))
		await p.sees("Scannez les appareils")
		for (const [n, model] of models.entries()) {
			if (n) {
				await click(button("Recevoir la suite"))
				await p.sees("Scannez les appareils")
			}
			await put(...list("PAL", 10 + 8 * n, 18 + 8 * n))
			if (!n) {
				await type("person", `Mutuelle du Tarn ${sign}`)
				await click(chip("entreprise"))
				await click(chip("ordinateur portable"))
			}
			await type("model", model)
			await at(".sentence").getByText(model).waitFor()
			if (n === 1)
				await p.look(`pallet-${width}`)
			await click(button("Enregistrer"))
			await button("Recevoir la suite").waitFor()
		}
		const { devices } = JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, "stock", "--json", "--donor", `Mutuelle du Tarn ${sign}`]))
		for (const [n, serial] of list("PAL", 10, 50).entries())
			check(devices.find(d => d.device === serial)?.model === models[n >> 3], `${serial} lacks its donor or its model`)
	})
	record(...list("DUE", 1, 5).map(one => ({ kind: "donation_announced", lot, donor_type: "company", count: 1,
		device_type: "laptop", announced: `serial:${one}:HP` })))
	await task("the same, announced by a list", 2, async () => {
		await click(at(".todo li", { hasText: lot }).getByRole("button"))
		await at("h1").getByText("Plateau").waitFor()
		await put(...list("DUE", 1, 4))
		await click(button("Enregistrer"))
		await recorded("3 ordinateurs portables, reçus")
	})
	const disks = Array.from({ length: 6 }, (_, n) => `WX71A417${sign}12${n}`)
	await task("6 loose disks received", 4, async () => {
		await menu("Plateau")
		await at("h1").getByText("Plateau").waitFor()
		await put(...disks)
		await click(link("Recevoir comme disque seul…"))
		await click(chip("entreprise"))
		await click(button("Enregistrer"))
		await recorded("6 disques seuls, reçus")
	})
	// each laptop has wiped its own disk, and one wiped those that came by themselves
	const wipes = list("WIPE", 10, 23), folder = mkdtempSync(join(tmpdir(), "trac-clicks-"))
	record(...wipes.map(serial => ({ ...came, serial, date: "2026-03-10" })))
	const logs = [...wipes, name("BENCH")].map((serial, n) => {
		const log = join(folder, `${serial}.log`), own = n < wipes.length ? [`Z2A${serial}`] : disks
		writeFileSync(log, nwipeLog(Object.fromEntries(own.map(disk => [disk, " Erased "])), {
			"system-manufacturer": "HP", "system-serial-number": serial, "system-product-name": "EliteBook 840 G5",
			"chassis-type": "Notebook" }, "ATA-SSD"))
		return log
	})
	await task("reports of 13 computers and a bench", 2, async () => {
		await menu("Importer")
		await p.choose(logs)
		await page.waitForURL(/import\/[0-9a-f]{16}/)
		await click(button("Enregistrer"))
		await p.sees("événements enregistrés")
	})
	const left = [...wipes, ...disks].filter(it => !/erased/.test(execFileSync(TRAC, ["--home", HOME_DIR, "show", "--json", it])))
	check(!left.length, `not wiped: ${left}`)
	record(...ready(name("SALE")), ...list("GIFT", 1, 6).flatMap(ready))
	await task("a sale", 3, async () => {
		await scan(name("SALE"))
		await click(link("Vendre…"))
		await at("[name='a.person']").fill("Mme Benali")
		await click(chip("ménage modeste"))
		await at("[name='a.price_cents']").fill("90")
		await click(button("Enregistrer"))
		await recorded("vendu à Mme Benali")
	})
	await task("5 to a school", 4, async () => {
		await menu("Plateau")
		await at("h1").getByText("Plateau").waitFor()
		await put(...list("GIFT", 1, 6))
		await click(link("Donner…"))
		await at("[name='a.person']").fill(`École Jean Jaurès ${sign}`)
		await click(chip("école, mairie"))
		await click(button("Enregistrer"))
		await recorded("5 ordinateurs portables, donnés à École")
	})
	await task("where is Mme Benali's computer", 0, async () => {
		await at("#code").fill("benali")
		await page.keyboard.press("Enter")
		await p.sees("vendu à Mme Benali")
		await at(`main a[href="/device/${name("SALE")}"]`).waitFor()
	})
	await task("take back a sale", 3, async () => {
		await click(link("Tout l'historique"))
		await click(at(".history li", { hasText: `${name("SALE")}, vendu` }).getByRole("button", { name: "Annuler" }))
		await recorded("annulé")
	})
	const before = size()
	await task("look at one device, then at another", 0, async () => {
		await scan(name("GIFT1"))
		await scan(name("BOX10"))
	})
	check(size() === before, "looking recorded something")
	await p.close()
}
console.log(["clicks", ...costs].join("\n"))
