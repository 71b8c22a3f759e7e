// The ways in which a person records something in the app: a list, the tray, and the report's forms.
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { check, person } from "../lib.mjs"

export const p = await person()
const { page } = p
const main = page.locator("main")
const press = name => main.getByRole("button", { name }).first().click()
const LONG_IMPORT_MS = 300000 // This limit only catches an import that hangs.
const SCANNED = 3
let lists = 0, onTray = ""

// Saves rows, which are objects with the titles as keys, as a French spreadsheet does.
function saveList(rows) {
	const titles = Object.keys(Object.assign({}, ...rows)).filter(title => rows.some(row => row[title]))
	const path = join(process.env.TMPDIR, `${process.env.MEMBER}-${++lists}.csv`)
	writeFileSync(path, [titles, ...rows.map(row => titles.map(title => row[title] ?? ""))]
		.map(cells => `${cells.join(";")}\r\n`).join(""))
	return path
}

// Gives a form its answers, after opening its folds.
async function answer(form, answers, prefix = "a.") {
	for (const fold of await form.locator("details").all())
		if (!await fold.evaluate(it => it.open))
			await fold.locator("summary").click()
	for (const [name, value] of Object.entries(answers)) {
		const field = form.locator(`[name="${prefix}${name}"]`)
		const type = await field.evaluateAll(all => all[0]?.type)
		check(type, `the form does not ask for ${name}: ${await form.innerText()}`)
		if (type === "radio")
			await field.and(form.locator(`[value="${value}"]`)).check({ force: true })
		else
			await (type === "select-one" ? field.selectOption(value) : field.fill(value))
	}
}

// The page with the form may have a green bar too, so the form must have gone first.
async function submit(form) {
	await form.evaluate(it => it.toggleAttribute("data-pressed"))
	await form.locator(".record button").click()
	await page.waitForFunction(() => document.body && !document.querySelector("[data-pressed]"))
	await page.locator("#said").getByRole("button", { name: "Annuler" }).waitFor()
}

// The page Import. answers: to its questions about what the list does not say.
export async function importList(rows, answers) {
	if (!rows.length)
		return
	const path = saveList(rows)
	await p.go("/import")
	await p.choose(path)
	await page.waitForURL(/import\/[0-9a-f]{16}/)
	if (answers) {
		const form = main.locator("form.next")
		await form.waitFor()
		await answer(form, answers, "")
		await press("Continuer")
	}
	await press(/^Enregistrer/)
	await page.getByRole("link", { name: "Importer autre chose" }).waitFor({ timeout: LONG_IMPORT_MS })
	check(!await main.locator(".note.warn, .note.risk").count(), `${path} is not recorded whole`)
	if (await main.getByRole("button", { name: "Décider maintenant" }).count()) {
		// The only question that is expected: a donor has announced a serial number with an O for a 0.
		await press("Décider maintenant")
		await p.sees(/5CG0A1B2C3.*5CGOA1B2C3/)
		await press("Enregistrer")
		await p.sees("Aucune décision")
	}
}

// The import of the page Requests, for the list of a prescriber or of a partner.
export async function importRequests(rows) {
	if (!rows.length)
		return
	await p.go("/requests")
	await main.getByRole("link", { name: "Importer" }).first().click()
	await page.getByLabel("Fichier").setInputFiles(saveList(rows))
	await p.sees("Rien n'est encore enregistré")
	check(!await main.locator(".note.warn").count(), await p.text())
	await press("Enregistrer la liste")
	await main.getByText("La liste est importée").waitFor({ timeout: LONG_IMPORT_MS })
}

export async function loadTray(serials) {
	if (onTray === serials.join())
		return
	onTray = serials.join()
	await p.go("/tray?act=")
	if (await main.getByRole("button", { name: "Vider" }).count()) {
		await press("Vider")
		await p.sees("Le plateau est vide")
	}
	// Each scan draws the whole tray again, so only the first devices are scanned. The rest is pasted.
	for (const serial of serials.slice(0, SCANNED))
		await p.scan(serial)
	if (serials.length > SCANNED) {
		const field = page.locator("form[action='/look'] [name=code]")
		await field.fill(serials.slice(SCANNED).join(" "))
		await field.press("Enter")
	}
	await page.waitForFunction(count => document.querySelectorAll(".load li").length === count, serials.length)
}

export async function recordOnTray(action, answers) {
	await p.go(`/tray?act=${action}`)
	const again = main.locator("button[value=again]")
	if (await again.count()) { // The tray asks before it records a second cost, for example.
		await again.click()
		await main.locator("form.act").waitFor()
	}
	check(!await main.locator(".load .stay").count(), `${action} leaves devices out: ${await p.text()}`)
	await answer(main.locator("form.act"), answers)
	await submit(main.locator("form.act"))
}

// The forms of the report: "cost", "training" or "satisfaction".
export async function addToReport(id, answers) {
	await p.go("/report/add")
	await answer(page.locator(`form#${id}`), answers)
	await submit(page.locator(`form#${id}`))
}
