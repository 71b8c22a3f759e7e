// A workshop enters an agreement, its devices, costs, training and satisfaction, and downloads the
// report for its funder. The numbers are those of Humanis in tests/loops/e-strasbourg.loop.
import { execFileSync } from "node:child_process"
import { check, person, record } from "./lib.mjs"

const { TRAC, HOME_DIR } = process.env
const NAME = "SIEG <Eurométropole>"
const p = await person(), { page } = p
const press = name => page.getByRole("button", { name, exact: true }).click()
const follow = name => page.getByRole("link", { name }).click()
const plain = text => text.replace(/\s+/g, " ")
const shows = async (where, text) => {
	const seen = plain(await page.locator(where).innerText())
	check(seen.includes(text), `${where}: no "${text}" in "${seen}"`)
}
const figure = (id, text) => shows(`[data-figure=${id}] strong`, text)

await p.menu("Bilan")
await p.sees("Comment on compte")
await figure("collected", "–")
await p.look("report-empty")

await page.getByLabel("Période").selectOption("other")
await press("Afficher")
await page.getByLabel("Premier mois").fill("2025-01")
await page.getByLabel("Dernier mois").fill("2025-12")
await page.getByLabel("Convention").selectOption("new")
await press("Afficher")
await page.getByLabel("Nom de la convention").fill(NAME)
await page.getByLabel("Budget 2025").fill("beaucoup")
await press("Enregistrer la convention")
await p.sees("n'est pas un montant")
await p.look("report-agreement")
await page.getByLabel("Budget 2025").fill("60 000")
await press("Enregistrer la convention")
await p.sees("Avance et solde")
const address = page.url().slice(p.site.length)

// The form of an arrival takes the agreement, and the later events of the device inherit it.
await p.go("/device/5CG9000A00?act=received")
await page.locator("form.act .chips").getByText("entreprise", { exact: true }).click()
await page.locator(".chips").getByText("ordinateur portable").click()
await page.getByLabel("Date").fill("2025-01-06")
await page.getByText("Plus de détails").click()
await page.getByLabel("Convention avec un financeur").fill(NAME)
await page.locator(".record button").click()
await page.locator("#said").getByText("5CG9000A00, reçu").waitFor()
record(...Array.from({ length: 32 }, (_, n) => {
	const serial = `5CG9000A${String(n).padStart(2, "0")}`, month = `2025-0${2 + n % 7}`
	return [
		{ kind: "received", serial, origin: "external", donor_type: "company", device_type: "laptop",
			date: "2025-01-06", agreement: NAME },
		{ kind: "identified", serial, device_type: "laptop", no_medium: true, date: `${month}-02` },
		{ kind: "refurbished_declared", serial, date: `${month}-03` },
		{ kind: "made_available", serial, mode: "donation", recipient_type: "final_user",
			public: n < 20 ? "low_income" : "everyone", department: "67", date: `${month}-04` },
	].slice(n ? 0 : 1)
}).flat())

// A device that arrived without an agreement gets it from its hand-over.
record({ kind: "received", serial: "5CG9000B00", origin: "external", donor_type: "company", device_type: "laptop",
	date: "2025-01-06" },
{ kind: "identified", serial: "5CG9000B00", device_type: "laptop", no_medium: true, date: "2025-01-07" },
{ kind: "refurbished_declared", serial: "5CG9000B00", date: "2025-01-08" })
await p.go("/device/5CG9000B00?act=given")
await page.locator("[name='a.public'][value=low_income]").check({ force: true })
await page.getByText("Plus de détails").click()
await page.getByLabel("Convention avec un financeur").fill("Mairie")
await page.locator(".record button").click()
await page.locator("#said").getByText("5CG9000B00, donné").waitFor()
await p.go("/report?period=2025-01/2025-12&of=a:Mairie")
await figure("collected", "1")

// So do the devices of an imported list.
await p.go("/import")
await p.choose({ name: "don.csv", mimeType: "text/csv",
	buffer: Buffer.from("N° de série;Marque;Date\n5CG9000C01;HP;2025-01-06\n5CG9000C02;HP;2025-01-06\n") })
await page.getByLabel("déjà à l'atelier").selectOption("received")
await page.getByLabel("Qui a donné ces appareils").selectOption("company")
await press("Continuer")
await page.getByLabel("Convention avec un financeur").fill("Région Grand Est")
await p.look("report-import")
check(await page.locator("#menu [aria-current]").count() === 1, "the menu marks several pages")
await press("Enregistrer 2 lignes")
await p.sees("2 événements enregistrés")
await p.go(`/report?period=2025-01/2025-12&of=a:${encodeURIComponent("Région Grand Est")}`)
await figure("collected", "2")

await p.go(address)
await follow("Ajouter un coût…")
async function add(id, answers, said) {
	const form = page.locator(`form#${id}`)
	for (const [name, value] of Object.entries({ date: "2025-06-30", ...answers })) {
		const field = form.locator(`[name="a.${name}"]`)
		await (await field.evaluate(it => it.localName) === "select" ? field.selectOption(value) : field.fill(value))
	}
	await form.getByRole("button").click()
	await page.getByText(said).first().waitFor()
	await page.waitForLoadState()
}
await add("cost", { item: "labour", amount_cents: "30000", tax_included: "no" }, /Ajouté au bilan.*30.000/)
await add("cost", { item: "structure", amount_cents: "20 000,00", tax_included: "no" }, /Ajouté au bilan.*20.000/)
await add("cost", { item: "part", amount_cents: "120", tax_included: "yes" }, /Ajouté au bilan.*120/)
await add("cost", { item: "part", amount_cents: "999", tax_included: "no" }, /Ajouté au bilan.*999/)
await page.locator("#said").getByRole("button", { name: "Annuler" }).click()
await page.locator("#said").getByText(/Annulé/).waitFor()
await p.go(address.replace("/report", "/report/add"))
await add("training", { type: "workshop_session", frame: "follow_up", people: "95", minutes: "11400" },
	/Ajouté au bilan.*95/)
await add("satisfaction", { score: "7", answers: "40" }, /de 1 à 5.*7|7.*de 1 à 5/)
check(await page.locator("#satisfaction [name='a.answers']").inputValue() === "40", "a refusal lost the answers")
await p.look("report-add")
for (const [score, answers] of [["5", "40"], ["4", "30"], ["3", "10"], ["2", "5"]])
	await add("satisfaction", { score, answers }, new RegExp(`Ajouté au bilan.*${score},.* ${answers}$`))

await follow("Retour au bilan")
await p.sees("Avance et solde")
await figure("collected", "32")
await figure("low_income", "20")
await figure("costs", "50 000 €")
await figure("trained", "95 en 190 h")
await figure("satisfaction", "4,2 sur 5 (85 avis)")
await figure("weight", "–")
await shows("#stock", "Stock de début 0")
await shows("#stock", "Stock de fin")
await shows("#costs tfoot", "50 000 € 120 €")
await shows("#balance tfoot", "26 000 €")
await shows("main .note.warn", "120 €")
await shows("main", "pour les organisations, version 1, 2023, page 42")
await p.look("report", { dark: true })

async function download(link) {
	const [file] = await Promise.all([page.waitForEvent("download"), follow(link)])
	const path = `${process.env.TMPDIR}/${file.suggestedFilename()}`
	await file.saveAs(path)
	return path
}
const book = execFileSync("tests/lib/book.py", [await download("Tableur")]).toString()
check(/Solde estimé.*26000/.test(book), `the workbook: ${book}`)
execFileSync(TRAC, ["--home", HOME_DIR, "verify", await download("Créer le PDF signé")])
await p.close()
console.log("a report was entered, shown, downloaded and verified")
