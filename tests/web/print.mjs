// What a workshop prints: 24 labels, a delivery note, the certificate of a donor.
import { execFileSync } from "node:child_process"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { check, person } from "./lib.mjs"

const { HOME_DIR, PICTURES, TRAC } = process.env
const trac = (...words) => execFileSync(TRAC, ["--home", HOME_DIR, ...words], { encoding: "utf8" })
const record = (kind, ...fields) => trac("record", "--quiet", "--kind", kind, ...fields)

const p = await person()
const { page } = p
const part = title => page.locator("section", { has: page.getByRole("heading", { name: title }) })

// Waits for the task and returns the file behind the link.
async function file(link, name) {
	await page.waitForURL(/task/)
	const href = await page.getByRole("link", { name: link }).getAttribute("href")
	const answer = await page.request.get(p.site + href)
	const bytes = await answer.body()
	check(answer.ok() && bytes.subarray(0, 4).toString() === "%PDF", `${name}: no PDF came`)
	if (PICTURES)
		writeFileSync(join(PICTURES, `${name}.pdf`), bytes)
	await p.look(`print-${name}`)
	return bytes
}

await p.go("/print")
await p.look("print")

// a sheet of 24, of which 4 are used
await part("Étiquettes").getByLabel("Étiquettes neuves").fill("20")
await part("Étiquettes").getByLabel("Première étiquette libre").fill("5")
await part("Étiquettes").getByRole("button").click()
await file("Ouvrir et imprimer", "labels")
check((await p.text()).includes("20 étiquettes"), "the labels are not counted")

// the next time begins where the sheet has room
await p.go("/print")
await part("Étiquettes").getByLabel("Étiquettes neuves").fill("3")
await part("Étiquettes").getByRole("button").click()
await file("Ouvrir et imprimer", "labels-3")
await p.go("/print")
check(await part("Étiquettes").getByLabel("Première étiquette libre").inputValue() === "4",
	"the next labels would be printed over the last ones")

// devices of a donor: two erased, and one that nobody erased
const donor = "21310555400017", day = new Date().toISOString().slice(0, 10)
for (const n of [1, 2, 3]) {
	record("received", `serial=PRT0T000${n}`, "maker=HP", "origin=external", "donor_type=local_authority",
		`donor=${donor}`, "device_type=laptop", "lot=mairie-9", `date=${day}`)
	record("identified", `serial=PRT0T000${n}`, "maker=HP", "brand=HP", "device_type=laptop",
		"model=EliteBook 840 G5", `medium.serial=S4EUPRT00${n}`, "medium.type=ssd", `date=${day}`)
	if (n < 3)
		record("data_erased", `serial=PRT0T000${n}`, "maker=HP", `medium.serial=S4EUPRT00${n}`,
			"medium.type=ssd", "level=purge", "technique=block_erase", "tool=nwipe",
			"verification=full", "result=success", `date=${day}`)
}

// a delivery note: the cursor is in the field, devices are scanned one after the other
await p.go("/print")
await part("Bon de livraison").getByLabel("Appareils").focus()
await p.scan("PRT0T0001")
await p.scan("PRT0T0002")
await p.scan("PRT0T0003")
await part("Bon de livraison").getByLabel("Qui les reçoit").fill("Ressourcerie de l'Hers")
await part("Bon de livraison").getByLabel("Garantie").fill("24")
await part("Bon de livraison").getByRole("button").click()
await file("Ouvrir et imprimer", "delivery")
check((await p.text()).includes("n'est pas prouvé"), "data on a disk are not told")

await p.go("/print")
const proof = part("Justificatif")
await proof.getByLabel("SIRET").fill(donor)
await proof.locator("[name=year]").fill(day.slice(0, 4))
await proof.getByLabel("Nom du donateur, à imprimer").fill("Mairie de Labège")
await proof.getByText("Plus d'options").click()
await proof.getByLabel("Logo").setInputFiles({ name: "logo.png", mimeType: "image/png", buffer: Buffer.from("text") })
await page.waitForFunction(() => document.querySelector("[data-logo]").validationMessage.includes("JPEG"))
await proof.getByLabel("Logo").setInputFiles({ name: "logo.png", mimeType: "image/png", buffer: await page.locator(".menu img").screenshot() })
await page.waitForFunction(() => document.querySelector("[name=logo]").value)
await proof.getByLabel("Détails").check()
await proof.getByLabel("confirmé").check()
await proof.locator("button").click()
check((await file("Ouvrir le justificatif", "proof")).includes("% logo 40 "), "the logo is missing")
await p.go("/device/PRT0NEW001?act=received")
check(await page.locator(`#donors option[value="${donor}"]`).textContent() === "Mairie de Labège",
	"the name that was written for the number is not offered the next time")

// what is wrong in a form is said in its words: no option, and no path of trac web
async function refuses(title, fields, words) {
	await p.go("/print")
	await page.getByText("Plus d'options").click()
	for (const [label, value] of Object.entries(fields))
		await part(title).getByLabel(label).fill(value)
	await part(title).locator("form").evaluate(form => { form.noValidate = true })
	await part(title).locator("button").click()
	await page.getByText("Cela n'a pas marché").first().waitFor()
	const said = await p.text()
	check(!/--|\/[a-z]+\/|trac-web|SERIAL/.test(said), `${title}: ${said}`)
	check(said.includes(words), `${title}: no "${words}": ${said}`)
}
await refuses("Étiquettes", { "Étiquettes neuves": "99999" }, "Étiquettes neuves")
await refuses("Étiquettes", { "Première étiquette libre": "30" }, "Première étiquette libre")
await refuses("Bon de livraison", {}, "")
await refuses("Bon de livraison", { Appareils: "PRT0T0001", "ou un lot": "mairie-9" }, "")
await refuses("Bon de livraison", { Appareils: "NADA" }, "Appareils")
await refuses("Bon de livraison", { Appareils: "PRT0T0001\u001d" }, "Appareils")
await refuses("Bon de livraison", { Appareils: "PRT0T9999" }, "PRT0T9999")
check(!/\btrac [a-z]/.test(await p.text()), `the page advises a command: ${await p.text()}`)
await refuses("Bon de livraison", { "ou un lot": "mairie-9", Garantie: "999" }, "Garantie en mois")
await refuses("Justificatif", {}, "")
await refuses("Justificatif", { SIRET: donor, "Nombre d'équipements réformés": "0" }, "Nombre d'équipements réformés")

// a donor that nobody knows is explained
await p.go("/print")
await part("Justificatif").getByLabel("SIRET").fill("nobody")
await part("Justificatif").getByRole("button").click()
await page.getByText("Cela n'a pas marché").first().waitFor()
await p.look("print-nobody")

// A roll is remembered, also for the button on the page of a device.
await p.go("/print")
await part("Étiquettes").getByLabel("Papier").selectOption("62x29")
check(!await page.getByLabel("Première étiquette libre").isVisible(), "a roll has no first free label")
await part("Étiquettes").getByLabel("Imprimante").selectOption("203")
await part("Étiquettes").getByRole("button").click()
await page.getByRole("link", { name: "ZPL" }).waitFor()
await p.go("/device/PRT0T0001")
await page.locator("form[action='/print/labels'] button").click()
const zpl = await (await page.request.get(p.site + await page.getByRole("link", { name: "ZPL" }).getAttribute("href"))).text()
check(/\^PW496.*HP EliteBook 840 G5.*Atelier Garonne/s.test(zpl), `not the label of this device: ${zpl}`)
await p.go("/print")
await part("Étiquettes").getByLabel("Imprimante").selectOption("pdf")
await part("Étiquettes").getByRole("button").click()
await file("Ouvrir et imprimer", "roll")
await p.close()
console.log("labels, a delivery note and a certificate")
