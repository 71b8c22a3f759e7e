// Requests go from a prescriber to households, directly and through a partner, in the browser alone.
import { execFileSync } from "node:child_process"
import { readFileSync } from "node:fs"
import { check, person, record } from "./lib.mjs"

const { TRAC, HOME_DIR } = process.env
const trac = (...words) => JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, ...words, "--json"]))
const figure = id => trac("indicators", id, "--member", "alpha").figures[0]
const daysAgo = n => new Date(Date.now() - n * 864e5).toLocaleDateString("sv", { timeZone: "Europe/Paris" })
const serial = n => `5CG7000A0${n}`
for (let n = 1; n <= 6; n++) {
	const device = { serial: serial(n), maker: "HP", date: daysAgo(90 - n) }
	record({ ...device, kind: "received", origin: "external", donor_type: "company", device_type: "laptop" },
		{ ...device, kind: "identified", device_type: "laptop", brand: "HP", model: "EliteBook 840 G5" },
		{ ...device, kind: "data_erased", "medium.type": "hdd", level: "clear", technique: "overwrite", tool: "nwipe",
			verification: "full", result: "success" },
		{ ...device, kind: "refurbished_declared", warranty_months: 6 })
}

const p = await person(), { page } = p
const row = words => page.locator("main .card > .rows > li", { hasText: words })
const press = name => page.locator("main").getByRole("button", { name }).click()
const sentence = words => page.locator(".sentence", { hasText: words }).waitFor()
async function importList(text) {
	await page.getByLabel("Fichier").setInputFiles({ name: "liste.csv", mimeType: "text/csv", buffer: Buffer.from(text) })
	await p.sees("Rien n'est encore enregistré")
}

// A request is typed.
await p.menu("Demandes")
await p.sees("Aucune demande en attente")
await p.look("requests-empty")
await page.getByLabel("Qui la fait").fill("Mission locale")
await page.getByLabel("Pour qui").fill("M. <Fictif>")
await page.getByRole("combobox", { name: "Public" }).selectOption("low_income")
await page.getByLabel("Urgence").selectOption("yes")
await sentence(/pour M. <Fictif>.*Mission locale.*urgent/)
await press("Enregistrer la demande")
await row("M. <Fictif>").getByText(serial(1)).waitFor()

// A list is checked before it is recorded.
await page.locator("main").getByRole("link", { name: "Importer" }).click()
await page.getByLabel("Prescripteur").fill("CCAS d'Exempleville")
await importList(`Nom;Appareil;Public;Date;QPV;Charte;Commune
Mme Témoin;tablette;modeste;${daysAgo(64)};;;
Mme Modèle;portable;modeste;${daysAgo(50)};oui;oui;Stains
M. Essai;portable;précaire;${daysAgo(49)};non;;
Mme Exemple;portable;modeste;${daysAgo(12)};oui;;
M. Untel;portable;modeste;${daysAgo(2)};;;
M. Flou;bidule;modeste;${daysAgo(2)};;;`)
await p.sees(/Ligne 7.*bidule/)
check(trac("requests").requests.length === 1, "the check has recorded something")
await p.look("requests-import")
await press("Enregistrer la liste")
await p.sees(/Demandes enregistrées\s:\s5/)
await page.getByRole("link", { name: "Retour aux demandes" }).click()

// The row reserves at once, and the green bar undoes that.
await row("Mme Exemple").getByRole("button", { name: "Réserver" }).click()
await row("Mme Exemple").getByText(/Réservé\s:/).waitFor()
await page.locator("#said").getByRole("button", { name: "Annuler" }).click()
await row("Mme Exemple").getByRole("button", { name: "Réserver" }).click()
await row("Mme Exemple").getByText(/Réservé\s:/).waitFor()
await row("Mme Témoin").getByText("aucun autre atelier").waitFor()
await p.look("requests", { dark: true })

// A device that somebody else has reserved since the page was shown is refused.
record({ kind: "reserved", serial: serial(1), maker: "HP", need: "n-0000aaaa" })
await row("M. <Fictif>").getByRole("button", { name: "Réserver" }).click()
await p.sees("Quelqu'un")
check(trac("requests", "Fictif").requests[0].state === "waiting", "a device is reserved twice")
record({ kind: "reserved", serial: serial(1), maker: "HP", need: "n-0000aaaa", cancelled: "yes" })

// The hand-over of a reserved device is filled in from its request.
await p.menu("Demandes")
await row("Mme Exemple").getByRole("link", { name: "Remettre" }).click()
await sentence(/Mme Exemple, ménage modeste/)
check(await page.getByLabel("Quartier prioritaire").inputValue() === "yes", "the district is not filled in")
await p.look("requests-give")
await press("Enregistrer")
await p.sees("Est-il revenu")

// Picking a request fills in the form. A device that goes to a partner goes to the prescriber.
for (const [n, name] of [[6, "Mme Modèle"], [2, "M. Essai"]]) {
	await p.go(`/device/${serial(n)}?act=given`)
	await page.getByLabel("Pour quelle demande").selectOption(trac("requests", name).requests[0].request)
	await sentence(name)
	await page.getByLabel("intermédiaire").check()
	await page.getByLabel("Date", { exact: true }).fill(daysAgo(40))
	await sentence("CCAS d'Exempleville")
	await press("Enregistrer")
	await p.sees("Le ménage l'a-t-il reçu")
}
for (const n of [3, 5])
	record({ kind: "made_available", serial: serial(n), maker: "HP", mode: "donation", recipient_type: "intermediary",
		public: "low_income", department: "31", person: "Centre social", date: daysAgo(9) })
check(figure("I03").numerator === 1, "a device with a partner counts for a household")

// One hand-over is recorded singly,
await p.go("/requests?show=partners")
await page.locator(".picked", { hasText: "CCAS" }).getByText("Sans nouvelles").waitFor()
check(!await page.locator(".picked", { hasText: "Centre social" }).getByText("Sans nouvelles").count(), "9 days are too long")
await row("Mme Modèle").getByRole("link", { name: "Remis au ménage" }).click()
await sentence("Mme Modèle")
check(await page.getByLabel("Commune du ménage").inputValue() === "Stains", "the commune is not filled in")
check(!/déjà parti/.test(await p.text()), "the hand-over has a warning")
await p.look("requests-partner")
await press("Enregistrer")
await row("Mme Modèle").waitFor({ state: "detached" })

// two from the tray, of which one has a request,
await p.menu("Plateau")
await p.scan(serial(2))
await page.locator("main").getByRole("link", { name: "Remis au ménage" }).first().click()
await p.sees("en reprend le nom")
await p.scan(serial(3))
await p.sees(serial(3))
await page.getByLabel("ménage modeste").check()
await sentence("2 ordinateurs portables")
await press("Enregistrer")
await page.locator("#said", { hasText: "2 ordinateurs portables" }).waitFor()
const household = n => JSON.stringify(trac("household", serial(n)))
check(/M. Essai/.test(household(2)) && /precarious/.test(household(2)), `the request is not used: ${household(2)}`)
check(!/Essai|CCAS/.test(household(3)) && /low_income/.test(household(3)), `another request is used: ${household(3)}`)

// and one from the partner's list.
await p.go("/requests?show=partners")
await page.getByRole("link", { name: "Importer le suivi" }).click()
await importList(`N° de série;Date de remise;Nom;Public\n${serial(5)};${daysAgo(1)};Mme Esquisse;modeste`)
await press("Enregistrer la liste")
await p.sees("La liste est importée")
const figures = ["I03", "I03t", "I03n", "I03q", "I24p"].map(id => figure(id).numerator).join()
check(figures === "5,5,3,2,1", `the indicators are ${figures}`)

// The cross asks for the reason.
await p.menu("Demandes")
await page.getByRole("link", { name: /Clore.*Témoin/ }).click()
await page.getByLabel("Équipé ailleurs").check()
await p.look("requests-close")
await press("Enregistrer la clôture")
await row("Mme Témoin").waitFor({ state: "detached" })
await p.go("/requests?show=closed&year=all")
check(/Attente médiane\s+49 jours/.test(await p.text()), `the wait: ${await p.text()}`)
await p.look("requests-closed")
const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: "Exporter" }).click()])
const saved = `${process.env.TMPDIR}/closed.csv`
await download.saveAs(saved)
check(readFileSync(saved, "utf8").includes('"Mme Témoin";"CCAS d\'Exempleville"'), "the export lacks a row")

// The search field finds a request by its name.
await page.locator("#code").fill("untel")
await page.locator("#code").press("Enter")
await page.locator("main").getByRole("link", { name: /pour M. Untel/ }).click()
await row("M. Untel").waitFor()
check(await row("pour").count() === 1, "the search shows other requests")

// The pencil edits a request.
await page.getByRole("link", { name: /Modifier.*Untel/ }).click()
await sentence("M. Untel")
await page.getByLabel("Téléphone ou e-mail").fill("06 11 22 33 44")
await p.look("requests-edit")
await press("Enregistrer les modifications")
await row("M. Untel").getByText("06 11 22 33 44").waitFor()

// A hand-over that did not name the request serves it.
record({ kind: "made_available", serial: serial(1), maker: "HP", mode: "donation", recipient_type: "final_user",
	public: "low_income", department: "31", date: daysAgo(1) })
await p.go(`/requests?close=${trac("requests", "Untel").requests[0].request}`)
await page.getByLabel("Son numéro de série").fill(serial(1))
await press("Marquer la demande comme servie")
await row("M. Untel").waitFor({ state: "detached" })
check(figure("I03n").numerator === 4, "the request is not met")

// The page asks which of two columns names the household.
await p.go("/requests/import")
await page.getByLabel("Fichier").setInputFiles({ name: "liste.csv", mimeType: "text/csv",
	buffer: Buffer.from(`Demandeur;Bénéficiaire;Appareil;Date\nClaire Durand;Léa Roux;tablette;${daysAgo(3)}`) })
await p.sees("pourraient contenir la même chose")
await p.look("requests-columns")
await page.getByLabel("Demandeur").selectOption("prescriber")
await p.sees("Rien n'est encore enregistré")
await press("Enregistrer la liste")
await p.sees("La liste est importée")
check(trac("requests", "Roux").requests[0].prescriber === "Claire Durand", "the social worker is the household")
check(!p.wrong.length, p.wrong.join("; "))
await p.close()
console.log("requests are typed, imported, served and closed")
