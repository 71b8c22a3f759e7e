// A list has three columns "Date". No doubt has a default, and a column is changed before the
// questions about its values are answered.
import { execFileSync } from "node:child_process"
import { writeFileSync } from "node:fs"
import { check, person } from "./lib.mjs"

const { HOME_DIR, TRAC } = process.env
const p = await person()
const { page } = p
const press = name => page.getByRole("button", { name }).click()
const column = name => page.getByRole("combobox", { name, exact: true })

const path = HOME_DIR + "-suivi.csv"
writeFileSync(path, `N° de série;Marque;Donateur;Date;Date;Banc;Date;Statut;Où
5CG8301AAA;HP;Particulier;15/01/2024;19/01/2024;oui;20/02/2024;Bon;Dehors
5CG8302BBB;HP;Particulier;15/01/2024;19/01/2024;non;;Moyen;Rayon
`)
await p.go("/import")
await p.choose([path])
await page.getByLabel("De qui est cette liste").selectOption("history")
await press("Continuer")
await page.getByLabel(/contient.*Date #2/).selectOption("wiped_on")
await page.getByLabel(/contient.*Date #3/).selectOption("left_on")
await press("Continuer")
const doubt = page.getByLabel(/résultat des effacements.*Banc/)
check(await doubt.inputValue() === "", "a doubt has a default")
await p.look("columns-doubt")
await column("Où").selectOption("status")
await press("Appliquer")
await page.getByLabel(/Dehors/).selectOption("given")
await page.getByLabel(/Rayon/).selectOption("stock")
await doubt.selectOption("wipe_result")
await press("Continuer")
for (const lacking of ["le type des appareils", "est reconditionné", "des revenus modestes"])
	await page.getByLabel(lacking).selectOption("none")
await p.look("columns-lacking")
await press("Continuer")
await press("Enregistrer 2")
await page.getByRole("link", { name: "Importer autre chose" }).waitFor()
const { devices } = JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, "stock", "--json"]))
check(devices.length === 1 && devices[0].data !== "erased", "the stock differs from the list")
await p.close()
