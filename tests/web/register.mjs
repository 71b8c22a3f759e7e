// A new workshop brings its spreadsheet: it answers once, sees the outcome, and corrects a price.
// In another sheet, it takes a tick back and uses a row again. A third has only unknown words.
import { execFileSync } from "node:child_process"
import { writeFileSync } from "node:fs"
import { check, person } from "./lib.mjs"

const { HOME_DIR, TRAC } = process.env
const trac = (...words) => JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, ...words, "--json"]))
const p = await person()
const { page } = p

async function upload(text) {
	const path = HOME_DIR + "-suivi.csv"
	writeFileSync(path, text)
	await p.choose([path])
	await page.waitForURL(/import\/[0-9a-f]{16}/)
}
const choose = price => upload(`Date d'entrée;Donateur;Type;Marque;N° de série;Effacé le;Statut;Date de sortie;Client;Prix
15/01/2024;Mairie de Labège;Portable;HP;5CG8301AAA;19/01/2024;Vendu;20/02/2024;Awa Diallo;${price}
15/01/2024;Mairie de Labège;Portable;HP;5CG8302BBB;;Parti;20/02/2024;;
16/01/2024;Particulier;Portable;HP;5CG8303CCC;19/01/2024;En stock;;;
`)
const chooseLoans = (tick, loan) => upload(`Date d'entrée;Donateur;Marque;N° de série;Effacé;Statut;Date de sortie;Client
15/01/2024;Particulier;HP;5CG8304DDD;${tick};En stock;;
15/01/2024;Particulier;HP;5CG8305EEE;Oui;Prêté;${loan}
15/01/2024;Particulier;HP;5CG8306FFF;Oui;En stock;;
`)
const data = serial => trac("show", serial).devices[0].data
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
await page.getByLabel("type de prix").selectOption("solidarity")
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

await p.go("/import")
await chooseLoans("Oui", "20/02/2024;Famille A")
await page.getByRole("button", { name: "Continuer" }).click()
await page.getByLabel("pas de date").selectOption("estimate")
await page.getByRole("button", { name: "Continuer" }).click()
await record()
check(data("5CG8304DDD") === "erased" && data("5CG8305EEE") === "erased", "a tick is no wipe")

await p.go("/import")
await chooseLoans("Non", "20/10/2024;Famille B")
const reuse = page.getByLabel(/5CG8305EEE .* 20\/02\/2024/)
check(await reuse.inputValue() === "", "the question has a default")
await p.look("register-reused")
await reuse.selectOption("returned")
await page.getByRole("button", { name: "Continuer" }).click()
await row(/Retours.* 1/)
await row(/effacement 5CG8304DDD/)
await p.look("register-returned")
await record()
check(data("5CG8304DDD") !== "erased" && data("5CG8305EEE") !== "erased", "a wipe still counts")

const chooseExport = (day, result) => upload(`eqt_genre;eqt_no;dt_in;dt_eff;eqt_res
Ordi portable;5CG8307GGG;15/01/2024;${day};${result}
Ordi portable;5CG8308HHH;15/01/2024;;
Fixe;5CG8309JJJ;15/01/2024;;
`)
const proceed = () => page.getByRole("button", { name: "Continuer" }).click()
await p.go("/import")
await chooseExport("19/11/2024", "Échec")
check(await page.getByLabel("Quelle colonne identifie").inputValue() === "eqt_no", "no column is proposed")
await p.look("register-identifier")
await proceed()
await page.getByLabel("Cette colonne contient-elle").selectOption("serial")
await proceed()
for (const [title, field] of [["eqt_genre", "device_type"], ["dt_in", "date"], ["dt_eff", "wiped_on"],
	["eqt_res", "wipe_result"]])
	await page.getByLabel(title, { exact: true }).selectOption(field)
await page.getByRole("button", { name: "Appliquer" }).click()
await proceed()
await page.getByLabel("De quel type d'appareil").selectOption("laptop")
await page.getByLabel("De quel type est ce donateur").selectOption("company")
await p.look("register-types")
await proceed()
await record()
check(trac("show", "5CG8308HHH").devices[0].type === "laptop", "the type is not recorded")

await p.go("/import")
await chooseExport("19/01/2024", "OK")
await page.getByLabel(/5CG8307GGG a échoué/).selectOption("real")
await p.look("register-failure")
await proceed()
await record()
check(data("5CG8307GGG") !== "erased", "an older copy hides the failure")

// A donor's column of types is first ignored. A second import corrects the guessed type.
async function chooseGift() {
	await p.go("/import")
	await upload(`Nature;Modèle;N° de série;Date de collecte;Type de donateur
Ordinateur;Latitude 5480;5CG8310KKK;15/01/2024;Entreprise
Sacoche;ThinkPad Essential;5CG8311LLL;15/01/2024;Entreprise
Ordi;OptiPlex 3050;5CG8312MMM;15/01/2024;Entreprise
`)
}
async function confirmArrival() {
	await page.getByLabel("sont-ils déjà à l'atelier").selectOption("received")
	await proceed()
}
await chooseGift()
await confirmArrival()
await page.getByLabel("les types des appareils").selectOption("-")
await proceed()
await record()
await chooseGift()
await page.getByRole("button", { name: "Importer quand même" }).click()
await page.getByLabel("Nature", { exact: true }).selectOption("device_type")
await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Appliquer" }).click()])
await confirmArrival()
await page.getByLabel("De quel type d'appareil").selectOption("other")
await proceed()
await page.getByText("appareils dont le type sera corrigé").waitFor()
await record()
await page.getByText("appareils dont le type est corrigé").waitFor()
check(trac("show", "5CG8311LLL").devices[0].type === "other", "the type is not corrected")
await p.close()
