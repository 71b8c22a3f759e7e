// The day of doc/guide.md, with the buttons that it names: in French on a laptop, then in English on a
// phone. With PICTURES it also takes the guide's screenshots (see ../screenshots.sh).
import { execFileSync } from "node:child_process"
import { mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { actions, day, life, plain, trac } from "./actions.mjs"
import { ready, unwiped } from "./stock.mjs"
import { openWorkshop } from "./workshop.mjs"
import { check, nwipeLog, person, record, tooWide } from "../lib.mjs"

const LAPTOP = { width: 1366, height: 768 }, PHONE = { width: 390, height: 800 }

// All names and numbers are invented.
const TOWN = { name: "Mairie d'Exempleville", siret: "21999001700010" }, COMPANY = "99900012800010"
const VAN = ["PF1KQ7A2", "PF1M3XC8", "PF1R9TD4", "PF1W2HE6", "PF1Z5NF0", "PF1B8VG3"]
const LAST_WEEK = ["5CG8301KXA", "5CG8412MPD", "5CG8523RTF", "5CG8634VWH", "5CG8745ZBJ", "5CG8856CNL"]
const [LOCKED] = VAN, SCHOOL = LAST_WEEK.slice(0, 4), [FAILED, IN_INBOX] = LAST_WEEK.slice(4)
const STOCK = ["7HX2KQ2", "3JD8MR2", "9BT4WS2", "5FN6ZT2", "2LC9PV2", "8GV3HW2", "4MK7DX2", "6RP5BY2", "1WS8FZ2"]
const [SOLD] = STOCK
const diskOf = serial => `Z2A${serial.slice(-5)}`

function recordEarlierWeeks() {
	const models = [["Latitude 5490", "Core i5-8350U", "8GiB"], ["Latitude 7400", "Core i7-8665U", "16GiB"],
		["Vostro 3490", "Core i3-10110U", "8GiB"]]
	record(...STOCK.flatMap((serial, n) => {
		const [model, cpu, memory_bytes] = models[n % models.length]
		return ready(serial, -3 - 2 * n, { brand: "Dell", model, cpu, memory_bytes, year: 2019 }, { donor: COMPANY })
	}), ...["8CC9120QRS", "8CC9231TUV", "8CC9342WXY"].flatMap(serial => ready(serial, -14,
		{ brand: "HP", model: "EliteBook 830 G6", memory_bytes: "16GiB" }, { donor: COMPANY }).slice(0, 3)),
	...LAST_WEEK.flatMap(serial => unwiped(serial, -7,
		{ brand: "HP", model: "ProBook 450 G5", memory_bytes: "8GiB", medium: `${diskOf(serial)}:hdd:250GB` },
		{ donor_type: "local_authority", donor: TOWN.siret })))
}

// The French for each English message, in the singular.
const catalogue = readFileSync("cli/fr.po", "utf8").replaceAll('"\n"', "")
const FRENCH = new Map([...catalogue.matchAll(/^msgid "(.*)"\n(?:msgid_plural .*\n)?msgstr(?:\[0\])? "(.*)"/gm)]
	.map(([, english, french]) => [english, french]))

// A person whose buttons are named in English, whatever the language of the page.
async function volunteer({ address, folder }, lang, viewport) {
	const p = await person({ address, lang }), { page } = p, form = actions(p)
	const t = english => plain((lang === "fr" ? FRENCH.get(english) : english).replace(/ ?%[su].*/, ""))
	const control = (english, within) => ["button", "link"]
		.map(role => page.locator(within).getByRole(role, { name: t(english) })).reduce((a, b) => a.or(b)).first()
	await page.setViewportSize(viewport)
	return {
		...p, t, control, fill: form.fill, record: form.record,
		menu: english => p.menu(t(english)),
		open: english => form.open(t(english)),
		press: (english, within = "main") => control(english, within).click(),
		choose: value => page.locator(`form.act label:has([value="${value}"])`).first().click(),
		file: (name, text) => {
			const path = join(folder, name)
			mkdirSync(dirname(path), { recursive: true })
			writeFileSync(path, text)
			return path
		},
		show: async serial => {
			await p.scan(serial)
			await page.locator("main .head").getByText(serial).waitFor()
		},
		put: async serials => {
			for (const serial of serials) {
				await p.scan(serial)
				await page.locator(".last").getByText(serial, { exact: true }).waitFor()
			}
		},
		search: async words => {
			await page.locator("#code").fill(words)
			await page.keyboard.press("Enter")
		},
		// The text of the PDF behind a link.
		read: async english => {
			const answer = await page.request.get(p.site + await control(english, "main").getAttribute("href"))
			return plain(execFileSync("pdftotext", ["-", "-"], { input: await answer.body(), encoding: "utf8" }))
		},
		// Checks that the page fits the window, and takes a screenshot for the guide.
		shot: async (name, size = LAPTOP) => {
			await p.text()
			const over = await tooWide(page)
			check(!over, `${name}: ${over}`)
			if (!process.env.PICTURES)
				return
			await page.setViewportSize(size)
			await page.mouse.move(0, 0)
			await page.evaluate(() => scrollTo(0, 0))
			await page.locator("main:not(.fresh)").waitFor()
			await page.screenshot({ path: join(process.env.PICTURES, "guide", lang, `${name}.png`) })
			await page.setViewportSize(viewport)
		},
	}
}

const wipeLog = (serial, status) =>
	nwipeLog({ [diskOf(serial)]: status }).replaceAll("2026/03/12", day(-1).replaceAll("-", "/"))
const named = (text, serials) => serials.filter(serial => text.includes(serial)).join()

// kind: "donation_announced" or "received"
async function importList(v, name, serials, kind) {
	const rows = serials.map(serial => `${serial};Lenovo;ThinkPad T480;laptop\n`).join("")
	await v.menu("Import")
	await v.page.locator("[data-import]:not([hidden]) input").first()
		.setInputFiles(v.file(name, `Serial number;Manufacturer;Model;Type\n${rows}`))
	await v.page.locator("select[name=kind]").selectOption(kind)
	await v.page.locator("select[name=donor_type]").selectOption("local_authority")
	await v.page.locator("input[name=date]").fill(day(-1))
	await v.press("Continue")
	await v.page.locator("input[name=donor_siret]").fill(TOWN.siret)
	await v.page.locator("input[name=donor_name]").fill(TOWN.name)
	await v.press("Record %s row")
	await v.control("Import more", "main").waitFor()
}

const steps = {
	async "a van arrives, and the tray is kept for a second action"(v) {
		await v.page.getByLabel(v.t("First name")).fill("Léa")
		await v.press("Keep this name")
		await v.page.locator("#who").getByText("Léa").waitFor({ state: "attached" })
		await importList(v, "mairie.csv", VAN, "donation_announced")
		await v.menu("To do")
		await v.press("Scan the arrival")
		await v.page.locator(".due").waitFor()
		await v.put(VAN.slice(0, 5))
		await v.sees(/5 (sur|of) 6/)
		await v.record(/reçus|received/)
		await v.open("Store")
		await v.fill("shelf", "A1")
		await v.record("A1")
		await v.press("Empty the tray")
		await v.sees(v.t("The tray is empty"))
	},

	async "a locked device gets a photo and a label"(v) {
		await v.menu("To do")
		await v.sees(v.t("Priorities"))
		await v.show(LOCKED)
		await v.open("Report a lock")
		await v.choose("autopilot")
		await v.record("Autopilot")
		await v.shot("phone", PHONE)
		await v.page.getByLabel(v.t("Add photos"))
			.setInputFiles({ name: "photo.png", mimeType: "image/png", buffer: await v.page.locator("main .head").screenshot() })
		await v.page.locator("#photos img").waitFor()
		await v.press("Label")
		check((await v.read("Open and print")).includes(LOCKED), "the label lacks the serial number")
	},

	async "wipe reports are imported, and a bench sends one"(v) {
		const spool = join(v.file("spool/poste-2/nwipe.log", wipeLog(IN_INBOX, " Erased ")), "../..")
		const logs = [...SCHOOL, FAILED].map(serial =>
			v.file(`stick/${serial}.log`, wipeLog(serial, serial === FAILED ? "-FAILED-" : " Erased ")))
		await v.menu("Import")
		await v.page.locator("[data-import]:not([hidden]) input").first().setInputFiles(logs)
		await v.press("Record")
		await v.control("Import more", "main").waitFor()
		check(SCHOOL.every(serial => life(serial).data === "erased"), "the successful wipes do not count")

		// A file is taken once it has stopped growing.
		for (let tries = 100; !trac("inbox").reports.length; tries--) {
			check(tries, "the report is not in the inbox")
			execFileSync(process.env.TRAC, ["--home", process.env.HOME_DIR, "inbox", "watch", "--quiet", "--once", spool])
			await v.page.waitForTimeout(200)
		}
	},

	async "a donor gets its name, and listed devices get a shelf"(v) {
		await v.menu("Donors")
		await v.page.getByRole("link", { name: COMPANY }).click()
		await v.page.locator("input[name=name]").fill("Exemple Assurances")
		await v.press("Save the donor")
		await v.page.getByRole("heading", { name: "Exemple Assurances" }).waitFor()
		await v.search(STOCK.join(" "))
		await v.page.getByLabel(v.t("Select all")).check()
		await v.press("Put on the tray")
		await v.page.waitForURL("**/tray")
		await v.open("Store")
		await v.fill("shelf", "B2")
		await v.fill("day", day(-2))
		await v.record(/9 .*B2/)
		await v.press("Empty the tray")
		await v.sees(v.t("The tray is empty"))
	},

	async "four laptops are tested, declared and given to a school"(v) {
		await v.menu("Tray")
		await v.sees(v.t("The tray is empty"))
		await v.put(SCHOOL)
		await v.open("Test")
		await v.record(/testés|tested/)
		await v.open("Declare ready")
		await v.record(/reconditionnés|refurbished/i)
		await v.put([FAILED])
		await v.open("Give")
		await v.fill("person", "École des Tilleuls")
		await v.choose("public_body")
		await v.page.locator(".record").getByText("École des Tilleuls").waitFor()
		await v.shot("tray")
		if (v.page.viewportSize().width === LAPTOP.width)
			check(await v.page.locator(".record button").evaluate(it => scrollY + it.getBoundingClientRect().bottom < innerHeight),
				"the button is below the fold")
		await v.record("École des Tilleuls")
		await v.press("Delivery note", "#said")
		check(named(await v.read("Open and print"), LAST_WEEK) === SCHOOL.join(), "the note lists other devices")
		await v.menu("Tray")
		await v.press("Empty the tray")
		await v.sees(v.t("The tray is empty"))
		check(life(FAILED).state !== "distributed", "a device left after a failed wipe")
	},

	async "the home page shows what is left, and the inbox is recorded"(v) {
		record({ kind: "donation_announced", donor_type: "company", donor: COMPANY, count: 4, device_type: "laptop",
			announced: [1, 2, 3, 4].map(n => `serial:${n}TQ5JN3:Dell`) })
		await v.menu("To do")
		await v.sees(v.t("Expected deliveries"))
		await v.page.locator(".todo > li").first().getByText(FAILED).waitFor()
		check(/5 (sur|of) 6/.test(await v.text()), "last week's laptops count as part of today's delivery")
		await v.shot("app")
		check(life(IN_INBOX).data !== "erased", "a report counts before it is recorded")
		await v.press("Record all reports")
		await v.sees(v.t("The inbox is empty."))
		check(life(IN_INBOX).data === "erased", "the report of the bench does not count")
	},

	async "a laptop is found in the list, and yesterday's sale is recorded"(v) {
		await v.menu("Devices")
		await v.sees(v.t("Gone"))
		await v.shot("devices")
		await v.press("Ready to leave", "main .tabs")
		await v.page.locator(".tabs [aria-current]").getByText(v.t("Ready to leave")).waitFor()
		await v.press("Memory", "main .chips")
		await v.page.locator("main .chips a[href*='memory=16']").click()
		await v.page.locator("main .chips [aria-current]").waitFor()
		check(named(await v.text(), STOCK) === [STOCK[1], STOCK[4], STOCK[7]].join(), "the filter shows other devices")
		await v.show(SOLD)
		await v.shot("device")
		await v.open("Sell")
		await v.fill("person", "Camille Exemple")
		await v.choose("low_income")
		await v.fill("price_cents", "90")
		await v.fill("day", day(-1))
		await v.record("Camille Exemple")
		check(life(SOLD).events.at(-1).time.startsWith(day(-1)), "the sale is not dated yesterday")
	},

	async "it comes back for repair, and is handed back"(v) {
		await v.open("Take back")
		await v.choose("after_sales")
		await v.record(/revenu|came back/i)
		await v.page.locator(".note.owned", { hasText: v.t("Do not wipe") }).getByText("Camille Exemple").waitFor()
		await v.open("Test")
		await v.record(/testé|tested/)
		await v.shot("after-sales")
		await v.record(/rendu|handed back/i)
		check(life(SOLD).state === "distributed" && !life(SOLD).alarms.length, "the hand-back raises an alarm")
	},

	async "the wrong list is imported, and undone"(v) {
		await importList(v, "old.csv", ["PF0WRONG1", "PF0WRONG2"], "received")
		await v.menu("History")
		await v.press("Undo", ".history li:has-text('old.csv')")
		await v.page.locator(".history li.undone", { hasText: "old.csv" }).waitFor()
	},

	// Last week's laptops were recorded with the SIRET alone.
	async "the donor is one record, with its certificate and its locks"(v) {
		await v.search(TOWN.name)
		await v.page.getByRole("heading", { name: TOWN.name }).waitFor()
		await v.page.locator("main tbody").getByText(/1 (effacement raté|failed wipe)/).waitFor()
		await v.shot("donor")
		await v.press("Show the list")
		await v.sees("Autopilot")
		check(named(await v.text(), VAN) === LOCKED, "other devices are listed as locked")
		await v.page.locator("main").getByRole("link", { name: TOWN.name }).click()
		await v.press("Create the certificate for %s")
		const text = await v.read("Open the certificate")
		// On 1 January, the laptop that was announced yesterday and has not arrived belongs to last year.
		const listed = day(0).endsWith("-01-01") ? VAN.slice(0, -1) : VAN
		check(named(text, [...VAN, ...STOCK, "PF0WRONG1"]) === listed.join() && /Mairie d.Exempleville/.test(text),
			`the certificate says: ${text}`)
	},
}

export async function playGuide() {
	for (const [lang, viewport] of [["fr", LAPTOP], ["en", PHONE]]) {
		const workshop = await openWorkshop("Atelier d'Exempleville")
		recordEarlierWeeks()
		const v = await volunteer(workshop, lang, viewport)
		for (const [name, step] of Object.entries(steps))
			await step(v).catch(async e => check(false, `${lang}: ${name}: ${e.stack}\n${await v.text()}`))
		check(!v.wrong.length, `the browser reports: ${v.wrong}`)
		await v.close()
		workshop.close()
	}
}
