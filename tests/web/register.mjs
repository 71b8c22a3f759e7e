// A new workshop brings its spreadsheet: it answers once, sees the outcome, and corrects a price.
import { execFileSync } from "node:child_process"
import { writeFileSync } from "node:fs"
import { check, person } from "./lib.mjs"

const { HOME_DIR, TRAC } = process.env
const trac = (...words) => JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, ...words, "--json"]))
const p = await person()
const { page } = p

async function choose(price) {
	const path = HOME_DIR + "-suivi.csv"
	writeFileSync(path, `Date d'entrée;Donateur;Type;Marque;N° de série;Effacé le;Statut;Date de sortie;Client;Prix
15/01/2024;Mairie de Labège;Portable;HP;5CG8301AAA;19/01/2024;Vendu;20/02/2024;Awa Diallo;${price}
15/01/2024;Mairie de Labège;Portable;HP;5CG8302BBB;;Parti;20/02/2024;;
16/01/2024;Particulier;Portable;HP;5CG8303CCC;19/01/2024;En stock;;;
`)
	await p.choose([path])
	await page.waitForURL(/import\/[0-9a-f]{16}/)
}
const row = name => page.getByRole("row", { name }).waitFor()
async function record() {
	await page.getByRole("button", { name: "Enregistrer 3" }).click()
	await page.getByRole("link", { name: "Importer autre chose" }).waitFor()
}

await p.go("/")
await page.getByRole("link", { name: "Reprendre votre tableur" }).click()
await choose(80)
check(await page.getByLabel("De qui est cette liste").inputValue() === "history", "nothing is proposed")
await page.getByRole("button", { name: "Continuer" }).click()
await page.getByLabel(/ce statut/).selectOption("given")
await page.getByLabel("Une date signifie").selectOption("success")
await p.look("register-questions")
await page.getByRole("button", { name: "Continuer" }).click()
await row(/date d.un effacement 2/)
await page.getByLabel("SIRET du donateur").fill("213 103 955 00018")
check(await page.getByRole("button", { name: "Enregistrer 3" }).isDisabled(), "a change would be lost")
await page.getByRole("button", { name: "Appliquer" }).click()
await row(/sans effacement réussi 1/)
await p.look("register-outcome")
check(trac("status").own_size === 0, "the preview has signed events")
await record()
check(trac("stock").found === 1 && trac("alarms").alarms.length === 1, "the outcome differs")

await p.go("/import")
await choose(70)
await row(/80,00.*-> 70,00/)
await record()
check(trac("indicators", "I25").figures[0].numerator === 7000, "the sale is not corrected")
await p.close()
