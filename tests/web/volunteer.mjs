// A new volunteer with a keyboard alone: from the list of a donor to its certificate.
import { mkdtempSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { day } from "./helpers/actions.mjs"
import { check, person } from "./lib.mjs"

const TAB_MAX = 25                        // from one thing to the next; nobody goes on for longer
const today = new Date().toLocaleDateString("fr")
const list = join(mkdtempSync(join(tmpdir(), "trac-volunteer-")), "Venerque.csv")
writeFileSync(list, ["N° de série;Marque;Modèle;Date de collecte;Donateur",
	`VOL0TEST1;HP;EliteBook 840 G5;${today};Mairie de Venerque`,
	`VOL0TEST2;HP;EliteBook 840 G5;${today};Mairie de Venerque\n`].join("\n"))

const p = await person()
const { page } = p
const press = async (...keys) => {
	for (const key of keys)
		await page.keyboard.press(key)
}

// What has the focus, as people call it.
const here = () => page.evaluate(() => {
	const at = document.activeElement
	return at === document.body ? "" : (at.labels && at.labels[0] || at).innerText
})
const has = name => text => text.includes(name), is = name => text => text.trim() === name
async function reach(name, isIt = has(name), key = "Tab") {
	const seen = []
	while (!seen.length || !isIt(seen.at(-1))) {
		check(seen.length < TAB_MAX, `"${name}" is too far away: ${seen.join(" | ")}`)
		await press(key)
		seen.push(await here())
	}
}
async function open(name, key) {
	await reach(name, is(name), key)          // a sentence may lead to "la page Importer"
	await press("Enter")
}

// the list
await p.go("/")
await open("Importer", "Shift+Tab")         // the menu is before the field on top, all that waits behind it
await page.waitForURL(/import$/)
await p.isAt("Choisir des fichiers")
// a busy browser may lose a key that comes just after the page: people press it again
const again = setInterval(() => press("Space"), 3000)
const [chooser] = await Promise.all([page.waitForEvent("filechooser"), press("Space")]).finally(() => clearInterval(again))
await chooser.setFiles(list)
await p.sees("Qui a donné ces appareils")      // "Mairie de" has answered it
await p.isAt("déjà à l'atelier")
await p.type("oui")
await open("Continuer")
await p.sees("SIRET du donateur")
await p.isAt("SIRET du donateur")
await p.type("213 105 885 00015")
await press("Enter")
await p.sees("événements enregistrés")

// at the bench: an arrow leads from the field to what usually comes next
const recorded = words => page.locator("#said").getByText(words).waitFor()
await p.scan("VOL0TEST1")
await page.waitForFunction(() => location.pathname === "/device/VOL0TEST1")
await press("ArrowDown", "Enter")
await page.locator("form.act").waitFor()
await p.look("volunteer-wipe")
await press("Space", "Enter", "ArrowRight", "ArrowRight", "Enter", "Space", "Enter")
await press("ArrowDown")                   // Enter led to the button, and an arrow arms it
await page.waitForTimeout(400)             // an Enter that comes sooner may be that of a scanner
await press("Enter")
await recorded("effacé")

// the certificate
await p.go("/")
await open("Imprimer", "Shift+Tab")
await page.waitForURL(/print/)
// In January, the form proposes the past year.
await page.locator("form[action='/print/proof'] [name=year]").evaluate((e, year) => e.value = year, day(0).slice(0, 4))
await reach("nom du donateur")
await p.type("Mairie de Venerque")
await press("Enter")
await p.sees("Ouvrir le justificatif")
await p.look("volunteer-certificate")
const text = (await p.text()).replace(/\s+/g, " ")
check(text.includes("2 appareils sur le justificatif Enregistrés comme effacés"), `the certificate says: ${text}`)

await p.close()
console.log("from the list of a donor to its certificate, without a mouse")
