// A device, or a tray, is corrected in one form. Nothing is recorded twice, and one press undoes it.
import { execFileSync } from "node:child_process"
import { actions, day, life, plain, trac } from "./helpers/actions.mjs"
import { ready } from "./helpers/stock.mjs"
import { check, person, record } from "./lib.mjs"

const DONOR = "21310395000019", WRONG = "EX549OA033", RIGHT = "EX549ZA033"
const gift = { donor_type: "local_authority", donor: DONOR }
const LATITUDE = { brand: "Dell", model: "Latitude 5490", cpu: "Core i5-8350U", memory_bytes: "8GiB" }
record(...ready(WRONG, -9, LATITUDE, gift))

const p = await person(), { page } = p, a = actions(p)
const text = async selector => {
	await p.text()
	return plain(await page.locator(`main ${selector}`).first().textContent())
}
const has = async (selector, ...words) => {
	const all = await text(selector)
	words.forEach(word => check(all.includes(word), `${selector} lacks "${word}": ${all}`))
}
const says = async words => check((await a.sentence()).includes(words), `"${words}" is not in: ${await a.sentence()}`)
const value = name => page.locator(`[name="a.${name}"]`).inputValue()
const counted = (device, kind) => life(device).events.filter(e => e.kind === kind && !e.notes.includes("corrected"))
const edit = async device => {
	await p.go(`/device/${device}`)
	await page.locator("main .head").getByRole("link", { name: "Modifier…" }).click()
	await page.locator("form.act").waitFor()
}
const save = async () => {
	await a.sentence()
	await a.record("modifié")
}
const undo = async () => {
	await page.locator("#said").getByRole("button", { name: "Annuler" }).click()
	await page.locator("#said").getByText(/annulé/i).waitFor()
}

// --- a lent laptop: its serial number, its year and the end of its loan ---

await p.go(`/device/${WRONG}?act=lent`)
await a.fill("person", "M. Démo")
await a.choose("ménage modeste")
await a.fill("day", day(-8))
await a.fill("due", day(6))
await a.record("prêté")
await p.go(`/donors/${DONOR}`)
await page.getByRole("button", { name: /justificatif/i }).first().click()
await p.sees("Ouvrir le justificatif")

await page.setViewportSize({ width: 1366, height: 768 })
await edit(WRONG)
await has(".head", WRONG, "Prêté à M. Démo")
const shown = await Promise.all(["serial", "brand", "model", "device_type", "cpu", "memory_bytes", "year", "due"].map(value))
check(shown.join() === `${WRONG},Dell,Latitude 5490,laptop,Core i5-8350U,8,,${day(6)}`, `the form has: ${shown}`)
await p.look("edit-opened")
for (const [name, wrong, why] of [
	["year", "19", "quatre chiffres"], ["year", "2099", "déjà à l'atelier"], ["memory_bytes", "4096", "512 Mo"],
	["due", day(-9), "précède le jour du prêt"], ["serial", "inconnu", "utilisable"],
	["serial", `SSD${WRONG}`, "disque"], ["model", "x".repeat(300), "Ne peut pas être enregistré"],
]) {
	const before = await value(name)
	await a.fill(name, wrong)
	await says("Ne peut pas être enregistré")
	await says(why)
	await a.fill(name, before)
}
await a.fill("serial", RIGHT)
await a.fill("year", "2019")
await a.fill("due", day(96))
await says("Une correction du n° de série, avec la nouvelle fin du même prêt")
await has(".next", "3 changements", `${WRONG} → devient ${RIGHT} Correction`, "inconnu → devient 2019 Ajout", "Prolongation")
await has(".note.warn", "justificatif signé")
await has("[data-part=notes]", "Ces événements changent de numéro", "carte mère")
check(await page.locator("label.changed").count() === 3, "the changed fields are not marked")
await p.look("edit", { dark: true })
await save()
await has(".head", RIGHT)
await has(".specs", "2019")
await has(".timeline", `${WRONG} → ${RIGHT}`)
await p.look("edit-done")
const now = life(RIGHT)
check(now.state === "distributed" && now.data === "erased" && !now.alarms.length, JSON.stringify(now))
check(!now.events.some(e => e.kind.startsWith("identi") && e.notes.length), `an event has a note: ${JSON.stringify(now.events)}`)
check(counted(RIGHT, "received").length === 1 && counted(RIGHT, "made_available").length === 1, "something is recorded twice")
check(!counted(WRONG, "received").length && !counted(WRONG, "data_erased").length, "the old number is not free")
await edit(RIGHT)
await has(".head", "Prêté à M. Démo")
check(await value("due") === day(96) && await value("serial") === RIGHT, "the form does not have the new values")
await p.go("/devices?step=lent")
check(await page.locator("main tbody tr").count() === 1, "the loan is listed twice")
await has("tbody", RIGHT, new Date(`${day(96)}T12:00`).toLocaleDateString("fr", { day: "numeric", month: "short" }))
const proof = trac("proof", "--donor", DONOR, "--year", day(-9).slice(0, 4), "--out", process.env.TMPDIR)
const paper = execFileSync("pdftotext", [proof.document, "-"]).toString()
check(paper.includes(RIGHT) && !/put in service|mise en service/.test(paper), `the certificate has: ${paper}`)

// The history of the device undoes all of it. It asks, because a certificate has the new number.
await p.go(`/device/${RIGHT}`)
check(await page.locator(".timeline li", { hasText: "Prêté" }).getByRole("button").count(), "a moved event cannot be undone")
await page.locator(".timeline li", { hasText: "Modifié" }).getByRole("button", { name: "Annuler" }).click()
await page.getByRole("button", { name: "Annuler quand même" }).click()
await page.locator(".timeline .undone").first().waitFor()
await edit(WRONG)
check([await value("serial"), await value("year"), await value("due")].join() === `${WRONG},,${day(6)}`, "the edit is not undone")

// --- a device without a maker or a model keeps its shelf, and its later work, under the new number ---

record({ kind: "received", serial: "AAB1234X71", origin: "external", donor_type: "company", device_type: "screen" })
await p.go("/device/AAB1234X71?act=stored")
await a.fill("shelf", "C7")
await a.record("étagère C7")
await edit("AAB1234X71")
check(!await page.locator("[name='a.due']").count(), "a device that is not lent has a due date")
await a.fill("serial", "ZZB1234X71")
await save()
await p.go("/devices?shelf=C7")
await has("table", "ZZB1234X71")
await p.go("/device/ZZB1234X71?act=graded")
await a.record("classé")
check(counted("ZZB1234X71", "graded").length === 1, "later work is not about the same device")

// --- a number that another device has ---

record(...ready("TWN8301A11", -4).slice(0, 2), ready("TWN8301B22", -3)[0])
await edit("TWN8301B22")
await a.fill("serial", "TWN8301A11")
await says("Confirmez")
await has("[data-part=notes]", "TWN8301B22", "TWN8301A11")
await p.look("edit-twin")
await page.locator("main .record button").click()
await says("Confirmez")
check(life("TWN8301B22").events.length === 1, "two devices are merged without a confirmation")
await page.getByLabel("même appareil").check()
await save()
check(counted("TWN8301A11", "received").length === 2, "the two devices are not merged")
await has(".head", "Latitude 5490", "TWN8301A11")
await undo()
check(counted("TWN8301B22", "received").length === 1, "the merge is not undone")

// --- a year from the donor's list, on the announcement or on the arrival ---

const listed = { ...gift, lot: "LOT-9", in_service_on: "2021" }
record({ kind: "donation_announced", serial: "LST7001A01", maker: "Dell", count: 1, device_type: "laptop", ...listed, date: day(-5) },
	...ready("LST7001A01", -2, LATITUDE, { ...gift, lot: "LOT-9" }), ...ready("LST7001B02", -2, LATITUDE, listed),
	{ kind: "received", serial: "LST7001C03", maker: "HP", origin: "external", device_type: "laptop", ...gift, date: day(0) },
	{ kind: "donation_announced", count: 1, announced: "serial:LST7001D04:HP", ...gift })
await p.go("/tray")
for (const serial of ["LST7001A01", "LST7001B02", "LST7001C03", "LST7001D04"]) {
	await p.scan(serial)
	await page.locator(".last").getByText(serial, { exact: true }).waitFor()
}
await a.open("Modifier")
await has(".stay", "LST7001D04", "pas encore reçu")
check(!await page.locator("[name='a.serial']").count() && !await value("model"), "the tray has a serial number, or a model")
await a.fill("year", "2017")
await a.fill("memory_bytes", "8")
await a.sentence()
await has("form.act .rows", "8 Go 1 appareil", "2017 3 appareils")
await p.look("edit-tray")
await save()
for (const serial of ["LST7001A01", "LST7001B02", "LST7001C03"]) {
	await p.go(`/device/${serial}`)
	await has(".specs", "2017", "8 Go")
	check(counted(serial, "received").length === 1, `${serial} has arrived twice`)
}
check(life("LST7001B02").state === "refurbished" && life("LST7001B02").data === "erased", "the corrected arrival voids the wipe")
await p.go("/device/LST7001B02")
await has(".head", "Latitude 5490")
await has(".facts", "LOT-9")
await p.look("edit-listed")
await p.go("/acts")
await page.locator("main li", { hasText: "modifiés" }).getByRole("button", { name: "Annuler" }).click()
await page.locator("main li.undone", { hasText: "modifiés" }).waitFor()
for (const serial of ["LST7001A01", "LST7001B02"]) {
	await p.go(`/device/${serial}`)
	await has(".specs", "2021")
}

check(!p.wrong.length, p.wrong.join("; "))
await p.close()
console.log("one form corrects a device or a tray, and records nothing twice")
