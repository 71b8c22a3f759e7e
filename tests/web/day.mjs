// A day with two donors, two volunteers and a tablet: whose devices they are is said for each, or
// stands on the button. The certificates are true to the line. Then the day of the guide.
import { execFileSync, spawn } from "node:child_process"
import { mkdtempSync, readFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { playGuide } from "./helpers/guide.mjs"
import { check, person, rooms } from "./lib.mjs"

const { TRAC, HOME_DIR } = process.env
const MAIRIE = "21310555400017", COMPANY = "55208131766522"
const folder = mkdtempSync(join(tmpdir(), "trac-day-"))
const web = spawn(TRAC, ["--home", HOME_DIR, "web", "--no-browser", "--json", "--listen", rooms[0]],
{ env: { ...process.env, XDG_RUNTIME_DIR: folder, XDG_DATA_HOME: folder, XDG_STATE_HOME: folder },
	stdio: ["ignore", "pipe", "inherit"] })
const { address } = JSON.parse(await new Promise(said => web.stdout.once("data", said)))

// One at the bench, who says of an arrival who gave it.
async function bench(options) {
	const p = await person(options), { page } = p
	const recorded = device => page.locator("#said").getByText(`${device}, reçu`).waitFor()
	const received = async (device, type, donor) => {
		await p.go(`/device/${device}?act=received`)
		check(await page.locator(`[name="a.person"]`).inputValue() === "", `${device}: a donor is there already`)
		await page.locator("form.act .chips").getByText(type, { exact: true }).click()
		await page.locator(".chips").getByText("ordinateur portable").click()
		await page.getByText("Plus de détails").click()
		await page.locator(`[name="a.donor"]`).fill(donor)
		await page.locator(".record button").click()
		await recorded(device)
	}
	const again = async device => {
		await p.scan(device)
		await page.waitForURL(`**/device/${device}`)
		await page.getByRole("button", { name: "comme le précédent" }).click()
		await recorded(device)
	}
	return { ...p, received, again }
}
const proved = donor => {
	const out = join(folder, donor)
	execFileSync(TRAC, ["--home", HOME_DIR, "proof", "--donor", donor, "--out", out, "--pending", "--quiet"])
	return out
}

try {
	const anne = await bench({ address })
	await anne.go("/node")
	const said = await anne.text()
	const louis = await bench({ address: (({ address }) => address)(JSON.parse(execFileSync(TRAC,
		["--home", HOME_DIR, "web", "--no-browser", "--json"],
		{ env: { ...process.env, XDG_RUNTIME_DIR: folder } }))) })
	const tablet = await person({ address: said.match(/https:[^\s]+/)[0], phone: true })
	await tablet.isAt("Code à 6 chiffres")
	await tablet.scan(said.match(/\b(\d{3} \d{3})\b/)[1])
	await tablet.sees("Bienvenue")

	// two laptops of the mairie; meanwhile a company comes to the other volunteer, and an association
	await anne.received("DAYMAIRIE1", "collectivité", MAIRIE)
	await louis.received("DAYCOMPANY1", "entreprise", COMPANY)
	await anne.again("DAYMAIRIE2")
	await louis.received("DAYASSO1", "association", "asso-31")
	await anne.look("day-again")

	// the tablet sees what Anne has recorded, and offers no second arrival
	await tablet.scan("DAYMAIRIE1")
	await tablet.page.waitForURL("**/device/DAYMAIRIE1")
	check(!await tablet.page.locator(".next").getByText("Recevoir").count(), "the same arrival is proposed again")
	for (const p of [anne, louis, tablet])
		await p.close()

	const list = donor => execFileSync("pdftotext", ["-layout", join(proved(donor),
		`proof-${donor}-${new Date().getFullYear()}.pdf`), "-"], { encoding: "utf8" })
	const mairie = list(MAIRIE), company = list(COMPANY)
	const names = text => [...new Set(text.match(/DAY[A-Z]+\d/g))].sort().join(" ")
	check(names(mairie) === "DAYMAIRIE1 DAYMAIRIE2", `the mairie gave: ${names(mairie)}`)
	check(names(company) === "DAYCOMPANY1", `the company gave: ${names(company)}`)
	const life = JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, "show", "--json", "DAYASSO1"]))
	const verdict = JSON.stringify(life).match(/"public_donation"[^}]*/)
	check(/"truth": ?"false"|"false"/.test(verdict), `an association is taken for a public body: ${verdict}`)
	console.log("two donors, two volunteers and a tablet: each certificate has its own devices")
} finally {
	web.kill()
}
await playGuide()
console.log("the day of the guide, on a laptop and on a phone")
