// Follows the links of the app to one page of each kind. On each, axe-core must find nothing in light
// and dark, nothing may be wider than a phone, and no command may be shown to volunteers.
import { spawnSync } from "node:child_process"
import { mkdtempSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { check, nwipeLog, person, record } from "./lib.mjs"

const { TRAC, HOME_DIR } = process.env
const lot = { maker: "Dell", lot: "PAG-2026" }, donor = { donor: "21310555400017", donor_type: "local_authority" }
const arrival = serial => [
	{ ...lot, ...donor, kind: "received", serial, origin: "external", device_type: "laptop" },
	{ ...lot, kind: "identified", serial, device_type: "laptop", brand: "Dell", model: "Latitude 5490",
		cpu: "Core i5-8350U", memory_bytes: "8GiB", medium: `SSD${serial}:ssd:256GB` }]
const wipe = (serial, result) => ({ ...lot, kind: "data_erased", serial, "medium.serial": `SSD${serial}`,
	"medium.type": "ssd", level: "purge", technique: "block_erase", tool: "nwipe", verification: "full", result })
const announce = (serial, name) => ({ ...donor, lot: name, kind: "donation_announced", count: 1,
	device_type: "laptop", announced: `serial:${serial}:Dell` })
const gift = serial => ({ kind: "made_available", serial, maker: "Dell", mode: "donation",
	recipient_type: "final_user", public: "low_income", department: "31" })
record(announce("PAG5490DUE", lot.lot), announce("PAG5490NEW", lot.lot),
	...["PAG5490NEW", "PAG5490BAD", "PAG5490OK1", "PAG5490OUT"].flatMap(arrival),
	wipe("PAG5490BAD", "failure"), wipe("PAG5490OK1", "success"), gift("PAG5490OUT"),
	{ ...lot, kind: "refurbished_declared", serial: "PAG5490OK1", warranty_months: 12 })
const log = join(mkdtempSync(join(tmpdir(), "trac-pages-")), "nwipe.log")
writeFileSync(log, nwipeLog({ Z2APAGES1: " Erased " }))
spawnSync(TRAC, ["--home", HOME_DIR, "import", log])

const MENU = ["/tray", "/devices", "/import", "/import/decide", "/print", "/acts", "/backup", "/node", "/help", "/guide", "/privacy", "/who"]
// Pages that no link leads to at the width of a desk, and states of pages.
const MORE = ["/more", "/camera", "/inbox", "/stick", "/nowhere", "/devices?q=latitude", "/device/PAG5490XYZ",
	"/device/PAG5490XYZ?act=received", "/device/PAG5490OK1", "/device/PAG5490OUT"]

// "/device/PAG5490NEW?act=wiped" is of the kind "/device/*?act".
function kindOf(address) {
	const { pathname, searchParams } = new URL(address, "http://localhost")
	const path = pathname.replace(/^(\/(device|lots|donors|task|acts|import(?!\/decide)))\/.+/, "$1/*")
	return path + ([...searchParams.keys()].some(name => name === "act") ? "?act" : "")
}

async function main() {
	const p = await person(), { page } = p, problems = []
	await p.go("/tray")
	for (const serial of ["PAG5490BAD", "PAG5490OK1"]) {
		await p.scan(serial)
		await p.sees(serial)
	}
	const queue = ["/", ...MORE], kinds = new Set(["/"])
	for (const address of queue) {
		const answer = await page.request.get(p.site + address)
		if (!answer.headers()["content-type"].startsWith("text/html") || answer.headers()["content-disposition"])
			continue
		if (!answer.ok() && address !== "/nowhere")
			problems.push(`${address}: status ${answer.status()}`)
		await p.go(address)
		const name = `page${address.replace(/\W+/g, "-")}`
		await p.look(name, { dark: true }).catch(error => problems.push(error.message))
		const command = !/^\/(privacy\/|guide)/.test(address) && (await p.text()).match(/\btrac [a-z]+ .*/)
		if (command && !address.startsWith("/tokens"))
			problems.push(`${address} shows a command: ${command}`)
		const links = await page.locator("a[href^='/']").evaluateAll(all => all.map(it => it.getAttribute("href")))
		for (const link of links) {
			if (!kinds.has(kindOf(link)) && !queue.includes(link))
				queue.push(link)
			kinds.add(kindOf(link))
		}
	}
	problems.push(...MENU.filter(path => !kinds.has(path)).map(path => `no link leads to ${path}`),
		...p.wrong.filter(text => !text.startsWith("Failed to load")))
	check(!problems.length, problems.join("\n"))
	await p.close()
	console.log(`${queue.length} pages are accessible in light and dark`)
}
main()
