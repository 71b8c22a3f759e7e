// A coordinator sees what of a lot never came, and what was sent and has not arrived.
import { execFileSync } from "node:child_process"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { check, person, record } from "./lib.mjs"

const serial = n => `5CG9000A0${n}`
record(
	{ kind: "donation_announced", lot: "CONSEIL 12/B", donor_type: "local_authority", count: 4,
		types: "laptop:4", date: "2026-04-01", announced: [1, 2, 3, 4].map(n => `serial:${serial(n)}:HP`) },
	...[1, 2].map(n => ({ kind: "received", serial: serial(n), maker: "HP", origin: "external",
		donor_type: "local_authority", device_type: "laptop", lot: "CONSEIL 12/B", date: "2026-04-03" })),
	{ kind: "transfer_sent", serial: serial(2), maker: "HP", recipient: "atelier-b", nature: "ownership",
		date: "2026-04-08" },
)

const p = await person()
await p.go("/lots")
check((await p.text()).includes("Atelier Garonne -> atelier-b"), "what was sent is not told")
await p.look("lots")
await p.page.getByRole("link", { name: /CONSEIL 12\/B/ }).click()
const lot = await p.text()
check(/Annoncés.: 4 · Arrivés.: 2/.test(lot), `the sum: ${lot}`)
const rows = await p.page.locator("tbody tr").allInnerTexts()
check(rows.length === 4 && rows[0].includes(serial(3)) && rows[1].includes(serial(4)),
	`the missing ones do not come first: ${rows}`)
await p.look("lot")
await p.page.locator("tbody tr", { hasText: serial(2) }).getByRole("link").click()
check((await p.text()).includes("En route"), "a lot does not lead to its devices")

// a donor's devices are followed without a lot
const DONOR = "73282932000074"
record({ kind: "donation_announced", donor_type: "company", donor: DONOR, count: 2, date: "2026-04-01",
	announced: [5, 6].map(n => `serial:${serial(n)}:HP`) },
{ kind: "received", serial: serial(5), maker: "HP", origin: "external", donor_type: "company",
	device_type: "laptop", date: "2026-04-03" })
await p.go("/donors")
await p.page.getByRole("link", { name: DONOR }).click()
await p.page.getByLabel("Nom", { exact: true }).fill("Acme & Fils")
await p.page.getByRole("button", { name: "Enregistrer le donateur" }).click()
await p.page.getByRole("heading", { name: "Acme & Fils" }).waitFor()
await p.look("donor")
await p.page.getByRole("link", { name: "Voir lesquels" }).click()
await p.page.getByLabel(`Cocher ${serial(6)}`).waitFor()
await p.go("/donors")
await p.look("donors")

// checked devices go on the tray
record({ kind: "identified", serial: serial(5), maker: "HP", brand: "HP", model: "EliteBook 840 G5", memory: "8",
	device_type: "laptop", "medium.serial": "S4EUNX9A05", "medium.type": "ssd", "medium.capacity_bytes": 256e9,
	date: "2026-04-04" })
await p.go("/devices?type=laptop&sort=date")
await p.page.getByLabel("Tout cocher").check()
await p.sees(/\d+ cochés/)
await p.look("list")
await p.page.getByRole("button", { name: "Mettre sur le plateau" }).click()
await p.page.waitForURL("**/tray")
await p.page.getByRole("button", { name: /Vider/ }).click()

// Undo names what was recorded after an import
const list = join(process.env.TMPDIR, "don.csv")
writeFileSync(list, `kind,serial,maker,donor_type,origin,date\nreceived,${serial(7)},HP,school,external,2026-04-03\n`)
execFileSync(process.env.TRAC, ["--home", process.env.HOME_DIR, "import", "-q", list])
record({ kind: "stocked", serial: serial(7), maker: "HP", place: "shop" })
await p.go("/acts")
await p.look("history")
await p.page.locator(".history li", { hasText: "don.csv" }).getByRole("button", { name: "Annuler" }).click()
await p.sees("en dépend")
await p.look("undo")
await p.page.getByRole("button", { name: "Annuler quand même" }).click()
await p.page.locator(".history li.undone", { hasText: "don.csv" }).waitFor()

await p.page.setViewportSize({ width: 390, height: 800 })
await p.go("/?lang=en")
for (const [name, path] of [["lots-phone", "/lots"], ["lot-phone", "/lots/CONSEIL%2012%2FB"]]) {
	await p.go(path)
	check((await p.text()).includes("Announced: 4 · Arrived: 2"), `${path} does not have the sum`)
	const wide = await p.page.evaluate(() => document.documentElement.scrollWidth - innerWidth)
	check(wide <= 0, `${path} is ${wide} pixels wider than a phone`)
	await p.look(name)
}
await p.close()
