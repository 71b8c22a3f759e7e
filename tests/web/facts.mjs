// A manager finds the laptops of grade A with Linux and exports them. The tabs fit a desk's screen.
import { execFileSync } from "node:child_process"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { day } from "./helpers/actions.mjs"
import { ready, unwiped } from "./helpers/stock.mjs"
import { check, person, record } from "./lib.mjs"

const stock = [
	["FCT143A01", "laptop", "a", "Emmabuntüs"], ["FCT143B02", "laptop", "a", "Linux Mint"],
	["FCT143C03", "laptop", "b", "Debian"], ["FCT143D04", "laptop", "a", "Windows"],
	["FCT143E05", "desktop", "a", "Ubuntu"],
]
for (const [serial, type, grade, system] of stock) {
	const device = { serial, maker: "Dell", date: day(-8) }
	const events = ready(serial, -9, undefined, { donor: "21310555400017", lot: "MAIRIE-7" })
	record(...events.map(e => e.device_type ? { ...e, device_type: type } : e),
		{ ...device, kind: "graded", grade },
		{ ...device, kind: "os_installed", system, version: "11", licence: "existing" })
}
record({ kind: "stocked", serial: stock[0][0], maker: "Dell", place: "storeroom" })
// The widest row.
record(...unwiped("FCT143F06LONG", -9, { brand: "Lenovo", model: "ThinkPad X1 Carbon Gen 6", memory_bytes: "16GiB" }))

const listed = page => page.locator("tbody [name=device]").evaluateAll(all => all.map(it => it.value).sort().join())
const press = async (page, name) => {
	const link = page.locator("nav.chips").getByRole("link", { name, exact: true })
	const address = await link.evaluate(it => it.href)
	await link.click()
	await page.waitForURL(address)
}
const overflow = (page, selector) => page.locator(selector).evaluate(it => it.scrollWidth - it.clientWidth)

const p = await person(), { page } = p
for (const width of [390, 1366]) {
	await page.setViewportSize({ width, height: 768 })
	await p.go("/devices")
	for (const name of ["Type", "ordinateur portable", "Grade", "Grade A", "Système", "Système Linux"])
		await press(page, name)
	check(await listed(page) === "FCT143A01,FCT143B02", `at ${width} pixels: ${await listed(page)}`)
}
await p.look("facts")
const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: "Exporter" }).click()])
const saved = join(process.env.PICTURES || process.env.TMPDIR, "facts.csv")
await file.saveAs(saved)
const [titles, ...rows] = readFileSync(saved, "utf8").trim().split("\r\n").map(line => line.slice(1, -1).split('";"'))
const cells = ["Grade", "Mémoire (Go)", "Disque (Go)", "Arrivé le"].map(title => rows[0][titles.indexOf(title)])
check(rows.length === 2 && cells.join() === `A,8,256,${day(-9)}`, `the export has ${rows.join("\n")}`)

await p.go("/devices")
await press(page, "Non vus depuis")
await page.getByLabel("Non vus depuis", { exact: true }).fill(day(0))
await page.getByRole("button", { name: "Appliquer" }).click()
await page.waitForURL(/not_seen_since=2/)
check(await listed(page) === "FCT143B02,FCT143C03,FCT143D04,FCT143E05,FCT143F06LONG", `not seen: ${await listed(page)}`)

// The two former tabs are filters, under their released addresses.
for (const [from, name, step] of [["", "Réservés", "reserved"], ["left", "À compléter", "incomplete"]]) {
	await p.go(`/devices?step=${from}`)
	const tab = await page.locator(".tabs [aria-current]").innerText()
	await press(page, name)
	check(page.url().endsWith(`step=${step}`), `${name} leads to ${page.url()}`)
	check(await page.locator(".tabs [aria-current]").innerText() === tab, `${name} is in another tab`)
}
await p.close()

const { TRAC, HOME_DIR } = process.env
for (const lang of ["fr", "en"]) {
	const { address } = JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, "web", "--no-browser", "--json"],
		{ env: { ...process.env, XDG_RUNTIME_DIR: HOME_DIR, XDG_STATE_HOME: HOME_DIR } }))
	const reader = await person({ address, lang }), { page } = reader
	await page.setViewportSize({ width: 1366, height: 768 })
	await reader.go("/devices")
	check(await page.locator("html").getAttribute("lang") === lang, `the page is not in ${lang}`)
	await page.locator(".tabs .badge").evaluateAll(all =>
		all.forEach((it, n) => it.textContent = n === 0 || n === all.length - 1 ? "10 000" : "100"))
	await reader.look(`tabs-${lang}`)
	for (const part of [".tabs.many", "main .table"])
		check(await overflow(page, part) <= 0, `${part} overflows by ${await overflow(page, part)} pixels in ${lang}`)
	await reader.close()
}
console.log("facts are filtered and exported")
