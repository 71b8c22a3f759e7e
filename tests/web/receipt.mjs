// A company's lot and a private person's laptop get receipts, whose codes open pages that follow them.
import { execFileSync } from "node:child_process"
import { writeFileSync } from "node:fs"
import { actions, day, plain, trac } from "./helpers/actions.mjs"
import { check, person, record } from "./lib.mjs"

const { PICTURES, TMPDIR, TRAC } = process.env
const run = (program, ...words) => execFileSync(program, words, { encoding: "utf8", stdio: "pipe" })
const beta = (...words) => run(TRAC, "--home", `${TMPDIR}/beta`, ...words)
const p = await person(), { page } = p, a = actions(p)

async function eventually(step) {
	for (const end = Date.now() + 60000; ; await page.waitForTimeout(100))
		try {
			return await step()
		} catch (error) {
			check(Date.now() < end, error.message)
		}
}

// Goes from the green bar to the PDF. Returns its path, its text, and the link in its QR code.
async function makeReceipt(name, proposal) {
	const file = `${PICTURES || TMPDIR}/${name}`, pdf = `${file}.pdf`
	await page.locator("#said").getByRole("link", { name: "Récépissé…" }).click()
	await p.sees(proposal)
	await p.look(`${name}-form`)
	await page.locator("main").getByRole("button", { name: "Enregistrer" }).click()
	const address = await page.getByRole("link", { name: "Ouvrir et imprimer" }).evaluate(it => it.href)
	await p.look(`${name}-app`)
	writeFileSync(pdf, await (await page.request.get(address)).body())
	run("qpdf", "--check", pdf)
	check(trac("verify", pdf).receipt, "trac verify does not recognise the receipt")
	run("pdftoppm", "-r", "110", "-singlefile", "-png", pdf, file)
	const link = run("zbarimg", "-q", "--raw", "-Sdisable", "-Sqrcode.enable", `${file}.png`).trim()
	await p.sees(link)
	return { pdf, link, text: plain(run("pdftotext", pdf, "-")) }
}

// Reloads the page until it has all these words, and returns its text.
const follows = ({ link }, ...words) => eventually(async () => {
	await page.goto(link)
	const text = plain(await p.text())
	check(words.every(word => text.includes(word)), `"${words}" is not in: ${text}`)
	check(!/5CG|7328|Camille|beta|LOT-9/.test(await page.content()), `the page reveals too much: ${text}`)
	return text
})
const wipe = serial => ({ kind: "data_erased", serial, "medium.serial": `WD${serial}`, "medium.type": "hdd",
	level: "clear", technique: "overwrite", tool: "nwipe", verification: "full", verification_result: "success",
	result: "success" })
const declare = serial => ({ kind: "refurbished_declared", serial })
const GIFT = ["mode=donation", "recipient_type=final_user", "public=low_income", "department=31"]

async function transfer(receipt, serial) {
	trac("record", "sent", serial, "recipient=beta", "nature=ownership")
	await follows(receipt, "1 appareil en route vers un autre atelier")
	await eventually(() => beta("record", "transfer_received", serial))
}

// --- a company announces eight laptops, and two benches receive seven ---

const LOT = [..."ABCDEFGH"].map((letter, n) => `5CG${n}30${n}X${letter}${letter}`)
const from = { donor_type: "company", donor: "73282932000074", lot: "LOT-9", device_type: "laptop" }
record(...LOT.map(serial => ({ kind: "donation_announced", ...from, count: 1, sensitivity: "personal_data",
	announced: `serial:${serial}:HP`, date: day(-3) })),
...LOT.slice(1, 7).map(serial => ({ kind: "received", ...from, serial, maker: "HP" })))
await p.go(`/device/${LOT[0]}`)
await a.open("Recevoir")
await a.record("reçu")
const lot = await makeReceipt("receipt", /Reçus\s: 7\. Manquants\s: 1/)
check(lot.text.includes(`Ligne 8 : ${LOT[7]}`), `the missing laptop is not named: ${lot.text}`)
await follows(lot, "Votre don est arrivé", "7 appareils encore sans effacement enregistré", "Ligne 8 du récépissé")
record(...LOT.slice(0, 6).flatMap(serial => [wipe(serial), declare(serial)]),
	{ kind: "locked", serial: LOT[6], lock: "autopilot" })
await follows(lot, "6 appareils enregistrés comme effacés", "déverrouiller. Ligne 7")
await transfer(lot, LOT[0])
trac("edit", LOT[6], "serial=5CG9999NEW", "device_type=desktop")
await follows(lot, "1 ordinateur fixe et 6 ordinateurs portables", "8 annoncés", "diffère de votre liste")
beta("record", "made_available", LOT[0], ...GIFT)
trac("record", "made_available", LOT[1], ...GIFT)
await follows(lot, "2 de vos appareils ont une seconde vie", "environ 110 kg")
await p.look("receipt-page", { dark: true })
trac("record", "made_available", "5CG9999NEW", ...GIFT)
await follows(lot, "1 appareil est parti sans effacement prouvé")
await p.look("receipt-page-risk", { dark: true })

// --- a private person gives one laptop ---

const ONE = "5CG8400PRV"
await p.go(`/device/${ONE}?act=received`)
await a.fill("person", "Camille Exemple")
await a.choose("particulier", "ordinateur portable")
await a.record("reçu")
const one = await makeReceipt("receipt-one", /Reçus\s: 1\. Manquants\s: 0/)
check(one.text.includes("Camille Exemple") && one.text.includes(ONE), `the receipt is incomplete: ${one.text}`)
await follows(one, "Effacement attendu")
record(wipe(ONE))
trac("edit", ONE, "device_type=desktop")
await follows(one, "Chaque disque enregistré a été effacé", "1 ordinateur fixe")
await transfer(one, ONE)
beta("record", "refurbished_declared", ONE)
const before = await follows(one, "ou disponible")
beta("record", "made_available", ONE, ...GIFT)
await eventually(() => check(run(TRAC, "--home", `${TMPDIR}/hub`, "show", ONE, "--json").includes("made_available"),
	"the hub lacks the hand-over"))
check(await follows(one) === before, "the page dates the hand-over of a single laptop")
await p.look("receipt-page-one")

// --- /verify, the certificate, and a cancellation ---

await page.goto(new URL("/verify", one.link).href)
await page.locator("input[type=file]").first().setInputFiles(one.pdf)
await page.locator("[data-answer=yes]", { hasText: "Ce récépissé a bien été signé par Atelier Garonne" }).waitFor()
await p.go(`/donors/${from.donor}`)
await p.look("receipt-donor")
await page.locator("main").getByRole("link", { name: "Récépissé…" }).first().click()
await p.sees(lot.link)
const shown = page.url()
await page.getByRole("button", { name: "Justificatif" }).click()
await p.sees("Ouvrir le justificatif")
await page.goto(shown)
await page.getByRole("button", { name: "Annuler le récépissé" }).click()
await p.sees("Ce récépissé est annulé")
await follows(lot, "a fermé ce suivi")
await p.close()
console.log("two receipts open pages that follow their devices")
