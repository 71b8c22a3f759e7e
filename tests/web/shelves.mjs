// Two people count two shelves, one at a desk and one on a phone. The tray shows what is missing and
// what came from elsewhere, and a count changes nothing about a device but its shelf.
import { execFileSync } from "node:child_process"
import { actions, life, plain, trac } from "./helpers/actions.mjs"
import { check, person, record } from "./lib.mjs"

const MAIRIE = "21310555400017"
const came = { kind: "received", maker: "HP", origin: "external", donor_type: "company", device_type: "laptop" }
const SHELVES = { A1: ["SHF0AAAA1", "SHF0BBBB2", "SHF0CCCC3"], B2: ["SHF0DDDD4", "SHF0EEEE5", "SHF0FFFF6"] }
record(...Object.values(SHELVES).flat().map(serial => ({ ...came, serial, model: "EliteBook 840" })),
	{ ...came, serial: "SHF0GGGG7", asset_tag: "MUR-0231", scope: MAIRIE }, { ...came, serial: "SHF0HHHH8" })
for (const [shelf, devices] of Object.entries({ ...SHELVES, B2: [...SHELVES.B2, "SHF0GGGG7"] }))
	trac("record", "stored", ...devices, "place=storeroom", `shelf=${shelf}`)
trac("record", "wiped", "SHF0AAAA1", "medium.type=ssd", "technique=block_erase", "tool=nwipe", "verification=full", "result=success")
trac("record", "tested", "SHF0AAAA1", "failed=0")
trac("record", "ready", "SHF0AAAA1")
const { request } = trac("requests", "add", "device_type=laptop", "public=low_income", "person=Awa Sy")
trac("record", "reserved", "SHF0AAAA1", `need=${request}`)

const listed = (...filter) => trac("stock", ...filter).devices.map(one => one.device).sort().join(" ")
const steps = () => ["wipe", "work", "ready", "reserved"].map(step => listed("--step", step)).join(", ")
const before = steps()

async function counter(name, options) {
	const p = await person(options), { page } = p
	await page.evaluate(name => fetch("/who", { method: "POST",
		body: new URLSearchParams({ name, form: document.querySelector("[name=form]").value }) }), name)
	await p.go("/tray")
	await page.getByRole("link", { name: "Ranger…" }).click()
	return {
		...p, ...actions(p),
		put: async (...codes) => {
			for (const code of codes) {
				await p.scan(code)
				await page.locator(".last").getByText(code, { exact: true }).waitFor()
			}
		},
		shows: words => page.locator(".due", { hasText: words }).waitFor(),
		missing: async () => (await page.locator(".due li code").allTextContents()).sort().join(" "),
	}
}

// --- the shelf first, then the scans ---

const { TRAC, HOME_DIR } = process.env
const desk = await counter("Odile")
const { address } = JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, "web", "--no-browser", "--json"],
	{ env: { ...process.env, XDG_RUNTIME_DIR: HOME_DIR, XDG_STATE_HOME: HOME_DIR } }))
const phone = await counter("Karim", { address, phone: true })
await desk.fill("shelf", "a1")
await desk.shows("0 sur 3")
await desk.look("shelf-empty")
await desk.put("SHF0AAAA1", "SHF0BBBB2", "SHF0DDDD4", "SHF0HHHH8")
await desk.shows("2 sur 3, et 2 d'ailleurs")
check(await desk.missing() === "SHF0CCCC3", `missing on A1: ${await desk.missing()}`)
for (const [device, note] of [["SHF0DDDD4", "était sur l'étagère B2"], ["SHF0HHHH8", "n'avait pas d'étagère"]])
	await desk.page.locator(".load li", { hasText: device }).getByText(note).waitFor()
await desk.look("shelf")
await desk.record("rangés")
await desk.shows("4 sur 5")
check(await desk.missing() === "SHF0CCCC3", "the result is not shown once it is recorded")
await desk.look("shelf-recorded")

// --- the scans first, one of them by an inventory number ---

await phone.put("SHF0EEEE5", "MUR-0231", "SHF0CCCC3")
await phone.fill("shelf", "B2")
await phone.shows("2 sur 3, et 1 d'ailleurs")
check(await phone.missing() === "SHF0FFFF6", `missing on B2: ${await phone.missing()}`)
await phone.look("shelf-phone")
await phone.record("rangés")

// --- a device that is found late joins the count, and the next shelf starts empty ---

await phone.put("SHF0FFFF6")
await phone.open("Ranger")
await phone.shows("4 sur 4")
await phone.record("SHF0FFFF6, rangé")
await phone.page.getByRole("button", { name: "Étagère suivante" }).click()
await phone.sees("Scannez les appareils")
check(!await phone.page.locator(".due, .load").count(), `the next shelf begins with: ${plain(await phone.text())}`)

check(listed("--shelf", "A1") === "SHF0AAAA1 SHF0BBBB2 SHF0DDDD4 SHF0HHHH8", `on A1: ${listed("--shelf", "A1")}`)
check(listed("--shelf", "B2") === "SHF0CCCC3 SHF0EEEE5 SHF0FFFF6 SHF0GGGG7", `on B2: ${listed("--shelf", "B2")}`)
check(steps() === before, `the count has changed the lists from ${before} to ${steps()}`)
check(trac("requests").requests[0].device === "SHF0AAAA1", "the count has ended a reservation")
check(life("SHF0AAAA1").events.at(-1).kind === "stocked", "nothing proves that a device in its place was seen")
await desk.close()
await phone.close()
console.log("two people count two shelves")
