// Ordinary work with disks ends with "no data" and no alarm, after a known number of answers.
import { execFileSync } from "node:child_process"
import { writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { actions, life, trac } from "./helpers/actions.mjs"
import { check, nwipeLog, person, record } from "./lib.mjs"

const p = await person(), { page } = p, a = actions(p)
const [OUT, IN, WHICH] = ["Quel disque a été retiré", "Quel disque a été monté", /Quel disque\s\?/]
const questions = page.locator("form.act fieldset:not([hidden]):has(legend:text('Quel disque'))")
const question = (...words) => words.reduce((found, hasText) => found.filter({ hasText }), questions)
const date = day => `2026-03-${day}`
let pc, OLD, NEW, answers, count = 0

async function open(action, day) {
	await p.go(`/device/${pc}?act=${action}&new=1&thing=device`)
	await page.locator("form.act").waitFor()
	await a.fill("day", date(day))
}

// Answers each question about disks that the form shows: [question, choice, scanned number].
// Whether a disk is new or used is not counted, because that answer identifies no disk.
async function answer(...given) {
	check(await questions.count() === given.length, `${pc}: ${await questions.allInnerTexts()}`)
	check(!await questions.locator(":checked").count(), `${pc}: a disk is chosen beforehand`)
	for (const [words, choice, number] of given) {
		const scan = question(words).locator("[data-scan]")
		check(!await scan.inputValue(), `${pc}: a number is filled in`)
		if (choice)
			await question(words).locator(".chips").getByText(choice).click()
		if (number) {
			await scan.focus()
			await p.scan(number)
		}
		answers += words !== IN || Boolean(number) || !/neuf|d'occasion/.test(choice)
	}
}

async function receive(disks = "inconnu") {
	await open("received", "10")
	await page.locator(".settled summary").click()
	await a.fill("maker", "HP")
	await a.choose("entreprise", "ordinateur portable")
	await page.locator("[name='a.disks']").selectOption({ label: disks })
	if (disks !== "inconnu")
		await p.look("disks-received")
	await a.record("reçu")
}

async function wipe(day, result, ...given) {
	await open("wiped", day)
	await answer(...given)
	await a.choose("réécriture", "complète", result)
	await a.record(pc)
}

async function change(day, ...given) {
	await open("disk_changed", day)
	await answer(...given)
	await page.locator("[name='a.destination'][value=to_stock]").check()
	await p.look(`disks-change-${count}`)
	await a.record(/disque changé.*ancien disque\s: en stock/)
}

async function fit(day, ...given) {
	await open("upgraded", day)
	await page.locator("[name='a.component'][value=disk]").check()
	await answer(...given)
	for (const size of await page.locator(".question:not([hidden]) [name$=_bytes]").all())
		await size.fill("256 Go")
	await p.look(`disks-fit-${count}`)
	await a.record(pc)
}

function importFile(name, content, ...options) {
	const path = join(tmpdir(), `${++count}-${name}`)
	writeFileSync(path, content)
	execFileSync(process.env.TRAC, ["--home", process.env.HOME_DIR, "import", path, ...options],
		{ stdio: ["ignore", "ignore", "pipe"] })
}

const log = (day, disk, status, host) => nwipeLog({ [disk]: status }, host).replaceAll("03/12", `03/${day}`)
const nwipe = (day, disk, status = " Erased ") => importFile("nwipe.log", log(day, disk, status,
	{ "system-manufacturer": "HP", "system-serial-number": pc, "chassis-type": "Notebook" }), "--own-disks")
const bench = (day, disk) => importFile("bench.log", log(day, disk, " Erased ", {}))

function spare() {
	record({ kind: "medium_received", "medium.serial": NEW, "medium.type": "hdd", donor_type: "company", date: date("02") })
	bench("03", NEW)
}

// The name, the number of answers, what the donor is told, and the work.
const HISTORIES = [
	["typed wipe", 0, "erased", async () => {
		await receive()
		await wipe(11, "réussi")
	}],
	["nwipe, change to a new SSD", 1, "erased", async () => {
		await receive()
		nwipe(11, OLD)
		await change(12, [OUT, OLD], [IN, "neuf"])
	}],
	["typed wipe, the same change", 1, "erased", async () => {
		await receive()
		await wipe(11, "réussi")
		await change(12, [OUT, "effacé"], [IN, "neuf"])
	}],
	["inventory, typed wipe, the same change", 1, "erased", async () => {
		await receive()
		record({ kind: "identified", serial: pc, maker: "HP", device_type: "laptop", medium: `${OLD}:hdd`, date: date(10) })
		await wipe(11, "réussi")
		await change(12, [OUT, OLD], [IN, "neuf"])
	}],
	["nwipe, change to a wiped spare", 2, "erased", async () => {
		spare()
		await receive()
		nwipe(11, OLD)
		await change(12, [OUT, "", OLD], [IN, "", NEW])
	}],
	["nwipe, change to a used SSD, nwipe", 1, "erased", async () => {
		await receive()
		nwipe(11, OLD)
		await change(12, [OUT, OLD], [IN, "d'occasion"])
		nwipe(13, NEW)
	}],
	["pull, wipe on the bench, fit a wiped disk", 2, "erased", async () => {
		spare()
		await receive()
		await open("disk_removed", 11)
		await answer()
		await page.locator(".settled summary").click()
		await a.fill("medium.serial", OLD)
		answers++
		await a.record("disque retiré")
		bench(12, OLD)
		await fit(13, [IN, "", NEW])
	}],
	["failed wipe, change, shred", 2, "destroyed", async () => {
		await receive()
		nwipe(11, OLD, "-FAILED-")
		await change(12, [OUT, OLD], [IN, "neuf"])
		await open("disk_destroyed", 13)
		await answer([WHICH, OLD])
		await a.choose("réussi")
		await p.look("disks-which")
		await a.record("détruit")
	}],
	["wipe, upgrade without a removal, by a script", 0, "erased", async () => {
		await receive()
		nwipe(11, OLD)
		record({ kind: "upgraded", serial: pc, maker: "HP", component: "disk", part: "new",
			before_bytes: "500GB", after_bytes: "256GB", date: date(12) })
	}],
	["the same in the form", 1, "erased", async () => {
		await receive()
		nwipe(11, OLD)
		await fit(12, [OUT, "aucun"], [IN, "neuf"])
	}],
	["no disk, fit a used one, typed wipe", 1, "erased", async () => {
		await receive("sans disque")
		await fit(11, [IN, "d'occasion"])
		await wipe(12, "réussi", [WHICH, "monté le"])
	}],
	["sheet with a wipe and a changed SSD", 1, "erased", () => {
		const map = join(tmpdir(), "map")
		writeFileSync(map, "kind=history\ndonor_type=company\nSSD changé -> -\n")
		answers++
		importFile("suivi.csv", "N° de série;Marque;Type;Date d'arrivée;Effacé;Date d'effacement;SSD changé\n" +
			`${pc};HP;Portable;10/03/2026;oui;11/03/2026;oui\n`, "--map", map)
	}],
	["a script changes a wiped disk, and a person answers later", 1, "erased", async () => {
		await receive()
		nwipe(11, OLD)
		record({ action: "disk_changed", device: pc, destination: "to_stock", part: "new", date: date(12) })
		check(life(pc).donor_data !== "erased", "the removed disk has inherited a wipe")
		await p.go(`/device/${pc}`)
		await page.locator("main .note a[href^='/event']").click()
		await page.locator("[name='a.disk']").first().waitFor()
		check(!await page.locator("[name='a.disk']:checked").count(), "a disk is chosen beforehand")
		await page.locator(".chips").getByText(OLD).click()
		await p.look("disks-edit")
		answers++
		const button = page.getByRole("button", { name: "Enregistrer la correction" })
		await button.click()
		await page.locator("main .timeline, [name=shown]").first().waitFor({ state: "attached" })
		if (await button.count())
			await button.click()
		await page.locator("main .timeline").waitFor()
	}],
	["swap, nwipe, change typed late as another disk", 2, "to_erase", async () => {
		await receive()
		nwipe(11, NEW)
		await change(12, [OUT, "un autre disque"], [IN, NEW])
	}],
]

for (const [n, [name, expected, donor, work]] of HISTORIES.entries()) {
	[pc, OLD, NEW, answers] = [`5CG${n}${n}${n}0AA${n}`, `WD${n}${n}OLD77${n}`, `S4E${n}${n}NEW88${n}`, 0]
	count++
	await work()
	await open("given", 21)
	check(!await page.locator("[name='a.confirmed']").count(), `${name}: the hand-over has a warning`)
	await page.locator("[name='a.public']").first().check()
	await a.record("donné")
	const { data, donor_data: told } = life(pc)
	check(data === "erased" && told === donor, `${name}: the device is ${data}, the donor's data ${told}`)
	check(!JSON.stringify(trac("alarms")).includes(pc), `${name}: a false alarm`)
	check(answers === expected, `${name}: ${answers} answers`)
	console.log(`${answers}: ${name}`)
}

// A repair asks further questions only if a disk came out.
pc = "5CGREPAIR01"
await receive()
await open("repaired", 11)
await answer()
await page.locator("[name='a.operation'][value=storage]").check()
await answer([OUT, "aucun"])
check(await questions.count() === 1 && await page.locator("[name='a.destination']").first().isHidden(),
	"a repair without a change asks about the old disk")
await question(OUT).getByText("un autre disque").click()
await question(IN).getByText("neuf").click()
await page.locator("[name='a.destination'][value=to_stock]").check()
await p.look("disks-repair")

// The tray has the questions of each device on one page.
const devices = ["PF0TRAY11", "PF0TRAY22"]
for (pc of devices) {
	await receive()
	nwipe(11, `WD${pc}`)
}
await p.go("/tray")
for (const code of devices) {
	await p.scan(code)
	await page.locator(".last").getByText(code, { exact: true }).waitFor()
}
await p.go("/tray?act=disk_changed")
for (const code of devices) {
	await question(code, OUT).locator(".chips").getByText(`WD${code}`).click()
	await question(code, IN).getByText("neuf").click()
}
await page.locator("[name='a.destination'][value=to_stock]").check()
await p.look("disks-tray")
await a.record("disques changés")
check(devices.every(code => life(code).donor_data === "erased"), "the tray has not signed its answers")
await p.go("/device/5CGREPAIR01?act=edited")
await page.locator("[name='a.disks']").selectOption("0")
await page.locator("[data-part=changes]").getByText("sans disque").waitFor()
await p.look("disks-count")
check(!p.wrong.length, p.wrong.join())
await p.close()
