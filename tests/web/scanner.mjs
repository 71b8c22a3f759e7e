// A volunteer scans wherever the cursor happens to be: the scan arrives, and no field keeps a part of
// it. Scanners for English keyboards and caps lock make no difference, nor does a page that is loading.
import { check, person, record } from "./lib.mjs"

const PC = "5CG8123SCN"
record({ kind: "received", serial: PC, maker: "HP", origin: "external", donor_type: "company",
	device_type: "laptop", lot: "LOT-7", donor: "73282932000074", date: "2026-03-10" })

const p = await person()
const { page } = p
const life = () => page.waitForURL(url => url.pathname.toUpperCase() === `/DEVICE/${PC}`)
const list = () => page.waitForFunction(code =>
	[...document.querySelectorAll("textarea")].some(area => area.value === code + "\n"), PC)
const pages = [["/", life], ["/import", life], ["/import/decide", life], ["/node", life], ["/devices", life],
	["/device/5CG0NEW001?act=received", life], ["/lots", life], ["/lots/LOT-7", life],
	["/donors/73282932000074", life], ["/privacy", life], ["/print", list], ["/nowhere", life]]
const FIELDS = "main input:not([type=hidden], [type=file]), main select, main textarea"
const arrives = (path, arrived, what) => arrived().catch(() =>
	check(false, `${path}: a scan is lost, with the cursor in ${what}`))
const unfold = () => page.evaluate(() => document.querySelectorAll("details:not(.admin)").forEach(d => { d.open = true }))

let tried = 0
for (const [path, arrived] of pages) {
	await p.go(path)
	await unfold()
	const command = (await p.text()).match(/\btrac (?!et )[a-z]+.*|.*(sudo|systemctl| --[a-z]).*/)
	check(!command, `${path} names a command: ${command}`)
	await page.evaluate(() => document.activeElement.blur())
	await p.scan(PC)
	await arrives(path, arrived, "no field")
	await p.go(path)
	const fields = await page.locator(FIELDS).evaluateAll(all => {
		const kinds = all.map(it => it.checkVisibility() && it.type + it.matches("[data-scan]"))
		return all.map((it, index) => [index, it.name || it.type])
			.filter(([index]) => kinds[index] && kinds.indexOf(kinds[index]) === index)   // one of each is enough
	})
	for (const [index, name] of fields) {
		await p.go(path)
		await unfold()
		const field = page.locator(FIELDS).nth(index)
		await field.focus()
		const isFor = !await field.inputValue() && await field.evaluate(it => it.matches("input[data-scan]"))
		await p.scan(PC)
		tried++
		await arrives(path, isFor ? () => page.waitForFunction(code =>
			document.activeElement?.value === code, PC) : arrived, name)
	}
}

// what stood in a field is there as before
await p.go("/device/5CG0NEW001?act=received")
const name = page.locator("[name='a.person']")
await name.fill("Mme Vasseur")
await p.scan(PC)
await life()
await p.go("/device/5CG0NEW001")
await page.waitForFunction(() => document.querySelector("[name='a.person']")?.value === "Mme Vasseur")

for (const path of ["/", "/devices", "/lots"])
	for (const code of [PC, PC.toLowerCase()]) {
		await p.go(path)
		await p.scan(code, { azerty: true })
		await life()
	}

// a scan that comes while a page is asked for, and one behind the other
await p.go("/")
await page.locator("nav").getByRole("link", { name: "Appareils" }).click()
await p.scan(PC)
await life()
await p.scan("5CG0NEW002")
await p.scan("5CG0NEW003")
await p.scan(PC)
await life()

// the first page is not ready: the scan arrives, or is asked for again, and never makes another device
await page.goto(p.site + "/node", { waitUntil: "commit" })
await p.scan(PC, { early: true })
await page.waitForFunction(code => location.pathname === `/device/${code}` ||
	document.getElementById("lost")?.checkVisibility() || location.pathname === "/node" && !document.getElementById("code")?.value, PC)
await p.close()
console.log(`a scan arrives from ${tried} fields of ${pages.length} pages`)
