// Files are taken in: a list of 200 devices as Excel saves it, reports of wipes, a doubt that is
// decided, a broken file, and tracd killed in the middle.
import { execFileSync } from "node:child_process"
import { mkdtempSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { check, nwipeLog, person, record, startTracd } from "./lib.mjs"

const { HOME_DIR, TRAC } = process.env
const folder = mkdtempSync(join(tmpdir(), "trac-import-"))
const place = name => join(folder, name)
const trac = (...words) => execFileSync(TRAC, ["--home", HOME_DIR, ...words], { encoding: "utf8" })
const events = () => JSON.parse(trac("status", "--json")).own_size

// "Modèle;..." in Windows-1252
function latin(name, lines) {
	writeFileSync(place(name), Buffer.from(lines.join("\r\n") + "\r\n", "latin1"))
}
function row(n) {
	return `WEB0T${String(n).padStart(4, "0")};HP;EliteBook 840 G${n % 5 + 1};${n % 28 + 1}/03/2026;à vérifier`
}
const titles = "N° de série;Marque;Modèle;Date de collecte;Remarques"

const wipe = (name, serial, status) => writeFileSync(place(name), nwipeLog({ [serial]: status }))

const p = await person()
const { page } = p
const press = name => page.getByRole("button", { name }).first().click()
async function choose(...names) {
	await p.go("/import")
	await p.choose(names.map(place))
	await page.waitForURL(/import\/[0-9a-f]{16}/)
}
async function gave(who, kind = "received") {
	await page.getByLabel("déjà à l'atelier").selectOption(kind)
	await page.getByLabel("Qui a donné ces appareils").selectOption(who)
}
async function done() {
	await page.waitForURL(/task/)
	await page.getByRole("link", { name: "Importer autre chose" }).waitFor()
	return p.text()
}
async function says(words) {
	await page.waitForFunction(words => document.querySelector("main")?.innerText.includes(words), words)
		.catch(async () => check(false, `the page does not say "${words}": ${await p.text()}`))
}

await p.go("/import")
await p.look("import")

// 200 devices, two of them spoilt by the spreadsheet
latin("dons de mars.csv", ["Dons de mars;;;;", titles, ...Array.from({ length: 200 }, (_, n) => row(n)),
	"1,23457E+12;HP;EliteBook;12/03/2026;", ";HP;EliteBook;12/03/2026;"])
await choose("dons de mars.csv")
await says("202")
await p.look("import-questions")
await gave("company")
await press("Continuer")
await says("un tableur")
await p.look("import-list")
const before = events()
await press("Enregistrer 200 lignes")
check((await done()).includes("200"), "the events are not counted")
await p.look("import-done")
check(events() === before + 200, `${events() - before} events, not 200`)

// the same once more: it says so before it asks anything, and records nothing twice
await choose("dons de mars.csv")
await says("déjà été enregistrée le")
await p.look("import-before")
await page.getByRole("link", { name: "Voir le premier appareil de cette liste" }).click()
await says("WEB0T0000")
await page.goBack()
await press("Importer quand même")
await gave("company")
await press("Continuer")
await press("Enregistrer 200 lignes")
await done()
await says("rien n'est enregistré deux fois")
check(events() === before + 200, "a list was recorded twice")

// the two rows wait: one gets its serial, the other is left out
await press("Décider maintenant")
await p.look("import-decide")
await page.getByLabel("numéro de série").first().fill("WEB0T9999")
await press("Enregistrer")
await page.waitForFunction(() => document.querySelectorAll(".item").length === 1)
await page.getByText("Laisser de côté").click()
await press("Ce n'est pas à nous")
await says("Aucune décision")
check(events() === before + 201, "the decided row is not recorded")

// a certificate finds devices by the SIRET of their donor, which this list does not say
const MURET = "213 103 950 00019"
const proved = () => {
	const words = ["proof", "--donor", MURET, "--year", "2026", "--pending", "--json"]
	return JSON.parse(trac(...words, "--out", place("proof"))).devices
}
async function give(name, serial) {
	latin(name, [`${titles};Donateur`, ...[1, 2, 3].map(n => `${serial}${n};HP;840;12/03/2026;;Mairie de Muret`)])
	await choose(name)
	await gave("local_authority")
	await press("Continuer")
}
const siret = page.getByLabel("SIRET du donateur")
await give("muret.csv", "WEB0MURET")
await says("Mairie de Muret")
await siret.fill("213 103 950 00012")
await page.keyboard.press("Enter")
await page.getByRole("alert").getByText("ce SIREN ou SIRET contient une erreur").waitFor()
check(await siret.inputValue() === "213 103 950 00012", "what was typed is lost")
await p.look("import-siret-wrong")
await siret.fill(MURET)
await page.keyboard.press("Enter")
check(!(await done()).includes("justificatif"), "a SIRET is missing that was typed")
check(proved() === 3, `${proved()} devices of Muret, not 3`)

// it may be left out, and added later
await give("muret-2.csv", "WEB1MURET")
await press("Enregistrer 3 lignes")
await done()
await p.look("import-siret-later")
await page.getByRole("link", { name: "Ajouter leur SIRET" }).click()
await siret.fill(MURET)
await page.keyboard.press("Enter")
await done()
check(proved() === 6, `${proved()} devices of Muret, not 6`)

// devices that are only announced have not come
latin("annonce.csv", ["N° de série;Marque;Modèle", ...[1, 2, 3].map(n => `WEB3MURET${n};HP;840`)])
await choose("annonce.csv")
await gave("local_authority", "donation_announced")
await page.getByLabel("Quand sont-ils arrivés").fill("2026-04-02")
await p.look("import-announced")
await press("Continuer")
await press("Enregistrer 3 lignes")
await done()
const announced = JSON.parse(trac("show", "WEB3MURET2", "--json")).devices
check(announced.every(d => d.state === "announced"), `it is ${announced.map(d => d.state)}`)

// the page asks for the order of ambiguous dates, and the answer can be changed
const order = page.getByLabel("03/11/2025")
const dateOf = (serial, kind) => JSON.parse(trac("show", serial, "--json")).devices[0].events
	.find(e => e.kind === kind && e.counted).time.slice(0, 10)
latin("us.csv", ["Serial number,Manufacturer,Date", "WEB0DATE01,HP,03/11/2025", "WEB0DATE02,HP,04/05/2025"])
await choose("us.csv")
await order.selectOption("day-first")
await p.look("import-date-order")
await press("Continuer")
await gave("company")
await press("Continuer")
await page.getByRole("button", { name: "Enregistrer 2 lignes" }).waitFor()
await order.selectOption("month-first")
check(await page.getByRole("button", { name: "Enregistrer 2 lignes" }).isDisabled(),
	"the list can be recorded with an order that is not the one shown")
await press("Changer l'ordre")
await says("11/03/2025")
await p.look("import-date-answered")
await press("Enregistrer 2 lignes")
await done()
check(dateOf("WEB0DATE01", "received") === "2025-03-11", "the list is not read with the month first")

// the same question for a list of certificates
record({ kind: "identified", serial: "WEB0DATE01", maker: "HP", device_type: "laptop",
	"medium.serial": "S3WEBDATE1", "medium.type": "ssd", date: "2025-03-12" })
latin("blancco.csv", ["Report Date,System Serial,Disk Serial,Erasure State",
	"03/11/2025 10:30,WEB0DATE01,S3WEBDATE1,Successful"])
await choose("blancco.csv")
await order.selectOption("day-first")
await p.look("import-date-reports")
await press("Continuer")
await page.getByRole("button", { name: "Changer l'ordre" }).waitFor()
await press("Enregistrer")
await done()
check(dateOf("WEB0DATE01", "data_erased") === "2025-11-03", "the wipe is not read with the day first")

// a list of several donors has a SIRET in each row, or none
async function giveAll(name, ...towns) {
	latin(name, [`${titles};Donateur`, ...towns.map((town, n) =>
		`WEB2MURET${n};HP;840;12/03/2026;;Mairie de ${town}`)])
	await choose(name)
	await gave("local_authority")
	await press("Continuer")
}
await giveAll("trois.csv", "Muret", "Muret", "Labège")
await p.sees("Ajoutez une colonne SIRET")
check(!await siret.count(), "one SIRET is asked for two donors")
await p.look("import-siret-several")

// a wipe that failed says so, with its device; the import was a mistake, and is taken back as one
record({ kind: "received", serial: "PF0ABC12", maker: "HP", origin: "external", donor_type: "company",
	device_type: "laptop", date: "2026-03-10" },
{ kind: "identified", serial: "PF0ABC12", maker: "HP", device_type: "laptop", "medium.serial": "Z2AKNOWN1",
	"medium.type": "hdd", date: "2026-03-11" })
writeFileSync(place("wipe-known.log"),
	"[2026/03/12 10:00:00]  notice: Found /dev/sdb, USB, SanDisk Ultra, 16 GB, S/N=4C53STICK1\n"
	+ nwipeLog({ Z2AKNOWN1: "-FAILED-" }))
await choose("wipe-known.log")
await press("Enregistrer")
await done()
const told = page.locator(".told li", { has: page.getByRole("link", { name: "PF0ABC12" }) })
check(/raté|ÉCHEC/i.test(await told.innerText()) && await told.locator(".risk").count(), `the page says: ${await p.text()}`)
await p.sees("n'est pas effacé. Disque Z2AKNOWN1")
await p.sees("1 appareil non effacé")
await p.sees("Non retenu (branché en USB)")
await p.look("import-told")
await choose("wipe-known.log")
await press("Enregistrer")
await done()
await says("1 fichier était déjà enregistré")
await page.goBack()
await page.goBack()
await page.goBack()
await page.getByText("Cet import était une erreur").click()
await press("Tout annuler")
await told.getByText("annulé").waitFor()
check(!await page.getByText("Tout annuler").count(), "it can be taken back twice")

// so is a list; who imports it again is not told that all is well
for (const again of [false, true]) {
	latin("erreur.csv", [titles, "WEB0BACK01;HP;840;12/03/2026;", "WEB0BACK02;HP;840;12/03/2026;"])
	await choose("erreur.csv")
	await gave("company")
	await press("Continuer")
	await press("Enregistrer 2 lignes")
	await done()
	if (again)
		break
	await page.getByText("Cet import était une erreur").click()
	await press("Tout annuler")
	await page.locator(".told li", { hasText: "WEB0BACK02" }).getByText("annulé").waitFor()
	await page.locator("#said").getByText(/Annulé à.*Import de/).waitFor()
}
await says(", puis annulé")
await p.look("import-back")
await press("Ils étaient corrects")
await page.waitForFunction(() => document.body && !document.body.innerText.includes("Ils étaient corrects"))
await done()
check(JSON.parse(trac("show", "WEB0BACK02", "--json")).devices[0].state === "received", "it is not here again")

// wipes of disks that nobody knows: which device is it?
wipe("wipe-1.log", "Z2ATWEB01", " Erased ")
wipe("wipe-2.log", "Z2ATWEB02", "-FAILED-")
writeFileSync(place("notes.txt"), "nothing that a tool wrote\n")
await choose("wipe-1.log", "wipe-2.log", "notes.txt")
await says("1 effacement raté")
await p.look("import-tools")
await press("Enregistrer")
await done()
await p.look("import-tools-done")
await press("Décider maintenant")
await p.look("import-device")
await page.getByLabel("Quel appareil").first().fill("WEB0T0001")
await page.keyboard.press("Enter")
await page.waitForFunction(() => document.querySelectorAll(".item").length === 2)
check(trac("show", "WEB0T0001").includes("Z2ATWEB01"), "the wipe is not of the device that was scanned")

// of the other disk nobody knows the device
await page.getByLabel("Quel appareil").first().fill("WEB0T-NOBODY")
await page.keyboard.press("Enter")
await page.getByRole("alert").getByText("aucun appareil connu").waitFor()
await press("Appareil inconnu")
await page.waitForFunction(() => document.querySelectorAll(".item").length === 1)

// 13 towers do not say whether they wiped their own disk, and one has wiped 6 others: a press for each kind
const towers = Array.from({ length: 13 }, (_, n) => `TWR0ONE${n + 10}`), loose = [1, 2, 3, 4, 5, 6].map(n => `Z2ALOOSE${n}`)
const status = disk => ["Z2ATWR0ONE12", "Z2ALOOSE4"].includes(disk) ? "-FAILED-" : " Erased "
const logs = [...towers.map(serial => [serial, `Z2A${serial}`]), ["TWR0BENCH", ...loose]]
for (const [serial, ...disks] of logs)
	writeFileSync(place(`${serial}.log`), nwipeLog(Object.fromEntries(disks.map(disk => [disk, status(disk)])), {
		"system-manufacturer": "HP", "system-serial-number": serial, "chassis-type": "Tower" }))
record(...logs.map(([serial]) => ({ kind: "received", serial, maker: "HP", origin: "external",
	donor_type: "company", device_type: "desktop", date: "2026-03-10" })))
await choose(...logs.map(([serial]) => `${serial}.log`))
await press("Enregistrer")
await done()
const asked = page.locator(".todo li", { hasText: /Questions sur un import.*TWR0/s }), size = events()
await p.go("/")
await asked.getByText("2 effacements ratés. 19 questions attendent").waitFor()
await p.look("import-own")
await asked.getByRole("button", { name: /^Rattacher chaque disque .*\(13\)/ }).click()
await asked.getByText("6 questions attendent").waitFor()
// each answer records a wipe and an inventory; that to a failed wipe also retracts the provisional failure
check(events() === size + 27, `${events() - size} events, not 27`)
const wipesOf = device => JSON.parse(trac("show", device, "--json")).devices[0].events
	.filter(e => e.kind === "data_erased" && !e.notes.includes("corrected"))
	.map(e => `${e.body.medium.serial} ${e.body.result}`).join()
for (const tower of towers)
	check(wipesOf(tower) === `Z2A${tower} ${status(`Z2A${tower}`) === " Erased " ? "success" : "failure"}`,
		`the wipes of ${tower} are ${wipesOf(tower)}`)
await asked.getByRole("button", { name: "Ces disques ne sont dans aucun appareil (6)" }).click()
await asked.waitFor({ state: "detached" })
check(events() === size + 34 && !wipesOf("TWR0BENCH"), "the disks of others count as those of the bench")
const failed = page.locator(".todo li:has(.risk)", { hasText: "Effacement raté" })
await failed.getByText("TWR0ONE12").waitFor()
await failed.getByText("Z2ALOOSE4").waitFor()

// Twelve towers have wiped their own disks. The page of decisions offers one answer for all.
const twelve = Array.from({ length: 12 }, (_, n) => `TWR0ALL${n + 10}`)
for (const serial of twelve)
	writeFileSync(place(`${serial}.log`), nwipeLog({ [`Z2A${serial}`]: " Erased " }, {
		"system-manufacturer": "HP", "system-serial-number": serial, "chassis-type": "Tower" }))
record(...twelve.map(serial => ({ kind: "received", serial, maker: "HP", origin: "external",
	donor_type: "company", device_type: "desktop", date: "2026-03-10" })))
await choose(...twelve.map(serial => `${serial}.log`))
await press("Enregistrer")
await done()
await press("Décider maintenant")
await p.look("import-decide-all")
await press(/^Rattacher chaque disque .*12/)
await page.waitForFunction(() => document.querySelectorAll(".item").length === 1)
check(twelve.every(serial => wipesOf(serial) === `Z2A${serial} success`), "a wipe is not recorded")

// a workbook of 200, with what a spreadsheet does to serials
execFileSync("/usr/bin/python3", ["tests/lib/workbook.py", place("dons.xlsx"), "200"])
await choose("dons.xlsx")
await page.getByLabel("Lignes cachées").selectOption("read")
await press("Continuer")
await gave("school")
await press("Continuer")
await says("filtre")
await press("Enregistrer 203 lignes")
check((await done()).includes("203"), "the rows of the workbook are not recorded")

await p.go("/import")
await page.getByRole("link", { name: "dons.xlsx" }).click()
check((await done()).includes("203"), "an import is lost when its page is left")

// a folder is dropped; what its names say stays inside of the import
const dropped = await page.goto(`${p.site}/import`) && await page.evaluateHandle(() => {
	const data = new DataTransfer()
	data.items.add(new File(["nothing\n"], "notes.txt"))
	return data
})
await page.dispatchEvent("main", "drop", { dataTransfer: dropped })
await page.waitForURL(/import\/[0-9a-f]{16}$/)
await says("Lecture impossible")
await p.go("/import")
const escaped = await page.evaluate(async () => {
	const to = document.querySelector("[data-import]").dataset.import
	const answer = await fetch(`${to}&drop=&at=0&name=${encodeURIComponent("../../../../escaped.log")}`,
		{ method: "POST", body: new Blob(["nothing\n"]) })
	return (await answer.json()).drop
})
await p.go(`/import/${escaped}`)
await says("escaped.log")

// a broken workbook says why
writeFileSync(place("cassé.xlsx"), "PK\x03\x04 and nothing more")
await choose("cassé.xlsx")
await says("abîmé")
await p.look("import-broken")

// another date makes no second arrival, unless a person says that there was one
const hereBefore = events()
for (const [name, day] of [["arrivee.csv", "2026-03-02"], ["arrivee2.csv", "2026-03-09"]]) {
	latin(name, ["kind;date;serial;maker;origin;donor_type", `received;${day};WEBHERE01;HP;external;company`])
	await choose(name)
	await press(/Enregistrer/)
	await done()
}
check(events() === hereBefore + 1, "one device came twice")
await says("un autre jour")
await p.look("import-here")
await press("Enregistrer une nouvelle arrivée")
await page.waitForFunction(() => document.body && !document.body.innerText.includes("un autre jour"))
await done()
check(events() === hereBefore + 2, "it cannot come once more")

// tracd is killed in the middle, and comes back
latin("grand.csv", [titles, ...Array.from({ length: 20000 }, (_, n) => row(n).replace("WEB0T", "WBG0T"))])
const known = events()
const reading = page.waitForRequest(/read=1/)
await choose("grand.csv")
await reading
const still = await page.context().newPage()
await still.route(/script/, route => route.abort())
await still.goto(page.url().split("?")[0])
await still.locator("main").getByText("Lecture de la liste en cours").waitFor()
if (process.env.PICTURES)
	await still.screenshot({ path: join(process.env.PICTURES, "import-reading.png") })
await still.close()
await gave("company")
await press("Continuer")
await press(/Enregistrer 20/)
await page.waitForURL(/task/)
await page.waitForFunction(() => document.querySelector("progress")?.value > 0)
process.kill(Number(process.env.PID), "SIGKILL")
await startTracd()
await done()
check(events() === known + 20000, `${events() - known} events after a kill`)

const wrong = p.wrong.filter(w => !w.startsWith("Failed to load"))   // there is no icon
check(!wrong.length, wrong.join("; "))
await p.close()
console.log("200 devices, wipes and a workbook, also with tracd killed")
