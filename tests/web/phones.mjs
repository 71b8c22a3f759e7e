// A lot of 20 phones goes from the supplier's list to the certificate, in the browser alone.
import { execFileSync } from "node:child_process"
import { writeFileSync } from "node:fs"
import { check, person } from "./lib.mjs"

const { HOME_DIR, TMPDIR, TRAC } = process.env
const trac = (...words) => JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, ...words, "--json"]))
const SIRET = "21310395500018", TODAY = new Date().toLocaleDateString("sv", { timeZone: "Europe/Paris" })

function imei(n) {
	const digits = `35693803${String(n).padStart(6, "0")}`
	const sum = [...digits].map((digit, at) => digit * (at % 2 + 1))
		.reduce((total, one) => total + Math.floor(one / 10) + one % 10, 0)
	return digits + (10 - sum % 10) % 10
}
// Three phones have a placeholder, two share a serial number, and one has none.
const serial = n => n < 3 ? "0123456789ABCDEF" : n < 5 ? "LGC55501" : n === 5 ? "" : `R58TST8${n}AB`
const phones = Array.from({ length: 20 }, (_, n) => n)
writeFileSync(`${TMPDIR}/lot.csv`, [
	"N° de série;IMEI;Marque;Modèle;Type;iCloud;Année de mise en service;Donateur;SIRET",
	...phones.map(n => [serial(n), n === 6 ? `${imei(n)} / ${imei(106)}` : imei(n), "Samsung",
		n === 7 ? '"Galaxy A5 5,2"""' : "Galaxy A5", "Smartphone", n === 19 ? "ON" : "OFF", 2021, "Mairie de Muret",
		SIRET].join(";"))].join("\r\n"))

const p = await person(), { page } = p
const press = name => page.locator("main").getByRole("button", { name }).first().click()

await p.go("/import")
await p.choose([`${TMPDIR}/lot.csv`])
await page.getByLabel("déjà à l'atelier").selectOption("received")
await page.getByLabel("Qui a donné ces appareils").selectOption("local_authority")
await page.getByLabel("Quand sont-ils arrivés").fill(TODAY)
await press("Continuer")
await page.getByRole("button", { name: /^Enregistrer \d+ lignes/ }).waitFor()
await p.look("phones-list")
await press("Enregistrer 19 lignes")
await press("Décider maintenant")
await p.sees(imei(3))
await p.look("phones-decide")
await press("Enregistrer")
await p.sees("Aucune décision")
const stock = () => trac("stock").devices
check(stock().length === 20, `the stock has ${stock().length} phones`)

// All are reset at once, except for one of the two with the same serial number, and the locked one.
await p.menu("Plateau")
for (const n of phones.filter(n => n !== 4 && n !== 19)) {
	await p.scan(imei(n))
	await p.sees(`${n < 4 ? n + 1 : n} sur le plateau`)
}
await page.locator("main").getByRole("link", { name: "Réinitialiser" }).first().click()
await page.getByRole("radio", { name: "Réussi" }).check()
await p.look("phones-reset")
await press("Enregistrer")
await page.locator("#said", { hasText: "18 téléphones" }).waitFor()
const left = stock().filter(one => one.data !== "erased").map(one => one.device).sort().join()
check(left === `${imei(4)},${serial(19)}`, `these are not erased: ${left}`)
await p.go(`/device/${imei(19)}`)
await p.sees(/verrou/i)
await p.look("phones-locked")

await p.go("/print")
const certificate = page.locator("section", { has: page.getByRole("heading", { name: "Justificatif" }) })
await certificate.getByLabel("SIRET").fill(SIRET)
await certificate.getByLabel("Année").first().fill(TODAY.slice(0, 4))
await certificate.getByText("Plus d'options").click()
await certificate.getByLabel("confirmé").check()
await certificate.locator("button").click()
const link = await page.getByRole("link", { name: "Ouvrir le justificatif" }).getAttribute("href")
await p.look("phones-certificate")
const pdf = await (await page.request.get(p.site + link)).body()
const text = execFileSync("pdftotext", ["-layout", "-", "-"], { input: pdf, encoding: "utf8" })
check(/^ *20 +18 +0 *$/m.test(text), `the certificate does not count 20 phones and 18 resets: ${text}`)
for (const n of [...phones, 106])
	check(text.includes(imei(n)), `the certificate lacks the IMEI ${imei(n)}`)
check(!p.wrong.length, p.wrong.join("; "))
await p.close()
console.log("20 phones are imported, reset and certified")
