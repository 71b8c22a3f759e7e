// A private gift, its corrected and merged names, its receipt, a moved wipe, a sale,
// and the erasure of both people.
import { actions, plain } from "./helpers/actions.mjs"
import { check, person, record } from "./lib.mjs"

const p = await person(), { page } = p, a = actions(p), main = page.locator("main")
const [ONE, TWO] = ["5CG1000AAA", "8CC7351QRS"]

for (const serial of [ONE, TWO]) {
	await p.go(`/device/${serial}?act=received`)
	await a.fill("person", "Camille Exemlpe")
	await a.choose("particulier", "ordinateur portable")
	await a.record("reçu")
}
await page.locator("#said").getByRole("link", { name: "Récépissé…" }).click()
await p.sees(/Reçus\s: 2/)
await main.getByLabel(TWO).uncheck()
await p.sees(/Reçus\s: 1/)
await main.getByLabel(TWO).check()
await p.look("people-receipt-form")
await main.getByRole("button", { name: "Enregistrer" }).click()
await p.sees("Ouvrir et imprimer")
const receipt = page.url()

await p.go("/donors")
await main.getByRole("link", { name: "Camille Exemlpe" }).click()
await main.locator("#donor summary").click()
await main.locator("[name=name]").fill("Camille Exemple")
await p.look("people-donor")
await main.getByRole("button", { name: "Enregistrer le donateur" }).click()
await main.getByRole("heading", { name: "Camille Exemple" }).waitFor()
await page.goto(receipt)
await p.sees("Camille Exemple")
const arrived = plain(await main.locator("[data-count=arrived]").innerText())
check(arrived.includes("2"), `the receipt has lost a line: ${arrived}`)

record({ kind: "received", serial: "PF2000XY7", origin: "external", donor_type: "individual",
	donor: "Camille Example" })
await p.go("/donors/Camille Example?correct=1")
await main.locator("[name=name]").fill("Camille Exemple")
await main.getByRole("button", { name: "Enregistrer le donateur" }).click()
await p.look("people-merge")
await main.getByRole("button", { name: "Fusionner les donateurs" }).click()
await main.locator("#donor summary").click()
await p.sees("Fusionné avec")
await p.look("people-merged")

record({ kind: "data_erased", serial: TWO, "medium.serial": `WD${ONE}`, "medium.type": "hdd", level: "clear",
	technique: "overwrite", tool: "nwipe", verification: "full", verification_result: "success", result: "success" })
await p.go(`/device/${TWO}`)
await main.getByRole("link", { name: /^Corriger.*ffac/ }).click()
await main.getByText("mauvais appareil").click()
await main.getByLabel("du bon appareil").fill(ONE)
await p.look("people-move")
await main.getByRole("button", { name: "Enregistrer la correction" }).click()
await p.sees("Cette correction aurait")
await p.look("people-move-effects")
await main.getByRole("button", { name: "Enregistrer la correction" }).click()
await page.waitForURL(`**/device/${ONE}`)
record({ kind: "refurbished_declared", serial: ONE })
await p.go(`/device/${ONE}?act=sold`)
await a.fill("person", "Dominique Acheteur")
await a.fill("price_cents", "60")
await a.choose("ménage modeste")
await a.record("vendu")
await p.go("/devices?q=acheteur")
check((await p.text()).includes(ONE), "the search misses the buyer")
await p.look("people-search")
await p.go("/devices?step=left")
await p.sees("Dominique Acheteur")

for (const name of ["Dominique Acheteur", "Camille Exemple"]) {
	await p.go("/privacy/erase")
	await page.getByLabel("Le nom").fill(name)
	await page.getByRole("button", { name: "Chercher" }).click()
	await p.look(`people-erase-${name[0]}`)
	await main.getByRole("button", { name: "Retirer" }).click()
	await page.waitForLoadState()
	await p.look(`people-erased-${name[0]}`)
}
for (const path of ["/acts", "/donors", "/devices?step=left", `/device/${ONE}`]) {
	await p.go(path)
	check(!/Camille|Dominique/.test(await page.content()), `${path} still has a name`)
}
await p.sees("nom retiré")
await p.look("people-device")
await p.close()
console.log("a gift, a sale and two erasures")
