// Compares the report page of $MEMBER with the lines "expect trac report" of the scenario $LOOP.
import { execFileSync } from "node:child_process"
import { readFileSync } from "node:fs"
import { check, person } from "../lib.mjs"

const { LOOP, MEMBER, HUB, TMPDIR } = process.env
const EXPECTATION = /^expect trac (?:node=(\S+) )?report --to (\d+)-12 at (\w+)\.id=([\w-]+)\.(\w+)\.value = (\S+) -- (.*)/gm
const expected = [...readFileSync(LOOP, "utf8").matchAll(EXPECTATION)]
	.map(([, node = HUB, year, table, id, column, value, label]) => ({ node, year, table, id, column, value, label }))
	.filter(it => it.node === MEMBER)
check(expected.length, `${LOOP} expects nothing of the report of ${MEMBER}`)

const p = await person({ home: MEMBER === HUB ? "/region" : "/" }), { page } = p
const ROW = { labour: /main.d.œuvre/i, 93: /Seine-Saint-Denis/, "2025-12": /déc.* 2025/i }
const COLUMN = { before_tax: /HT|hors taxe/i, low_income: /modestes/i, given: /remis/i }

// A hub's page shows the requests that were received. Only its downloads also have those that were met.
async function readRequestsMet() {
	const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: "Tableur" }).click()])
	const path = `${TMPDIR}/${file.suggestedFilename()}`
	await file.saveAs(path)
	return execFileSync("tests/lib/book.py", [path]).toString().match(/Demandes satisfaites \|[^|]*\|([^|]*)/)[1]
}

async function read({ table, id, column }) {
	if (id === "requests_met" && MEMBER === HUB)
		return readRequestsMet()
	if (table === "figures")
		return page.locator(`[data-figure=${id}] strong`).evaluate(it => it.firstChild.textContent)
	const titles = await page.locator(`table#${table} thead th`).allTextContents()
	const at = titles.findIndex(title => COLUMN[column].test(title))
	check(at > 0, `${table} has no column ${column}, only ${titles}`)
	return page.locator(`table#${table} tr`, { hasText: ROW[id] }).locator("td").nth(at - 1).textContent()
}

const { year } = expected[0]
await p.menu("Bilan")
await page.getByLabel("Période").selectOption("other")
await page.getByRole("button", { name: "Afficher" }).click()
await page.getByLabel("Premier mois").fill(`${year}-01`)
await page.getByLabel("Dernier mois").fill(`${year}-12`)
await page.getByRole("button", { name: "Afficher" }).click()
await page.waitForURL(/from=/)
await p.look(`report-${MEMBER}`)

const wrong = []
for (const it of expected) {
	// The page rounds some numbers. A hub marks a sum that only some of its workshops record.
	// Any other lower bound, or a dash, is never equal to what is expected.
	const isOptional = MEMBER === HUB && (it.table === "costs" || ["costs", "trained"].includes(it.id))
	const shown = (await read(it)).replace(isOptional ? /[\s€≥]/g : /[\s€]/g, "").replace(",", ".")
	if (shown !== Number(it.value).toFixed(shown.split(".")[1]?.length ?? 0))
		wrong.push(`${it.label}: ${shown}, not ${it.value}`)
}
check(!wrong.length, wrong.join("; "))
await p.close()
console.log(`${MEMBER}: the report shows ${expected.length} expected figures`)
