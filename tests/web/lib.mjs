// A person at trac web: Chromium, driven by playwright-core, and axe-core, which looks for what
// shuts people out. Tests import it: see tests/net/web/chromium.sh for what is in the environment.
//
//	const p = await person()              a browser that has opened the address
//	await p.scan("5CG8123ABC")            keys as a scanner presses them, and Enter
//	await p.menu("Importer")              follows an entry of the menu, at any width
//	await p.type("Mairie")                as people do, who are slower
//	await p.look("scan")                  axe-core, at the widths of a desk and of telephones, and
//	                                      pictures in $PICTURES if that is set
//	check(condition, "what is wrong")
//	record({ kind: "received", serial: ... }, ...)      events, as trac record - reads them
//	nwipeLog({ Z2A0001: " Erased " })     what a tool writes
import { execFileSync, spawn } from "node:child_process"
import { createRequire } from "node:module"
import { readFileSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"

const { NPM, ADDRESS, BROWSER, PICTURES } = process.env
const need = createRequire(join(NPM, "node_modules", "x"))
const { chromium } = need("playwright-core")
const axe = readFileSync(need.resolve("axe-core/axe.min.js"), "utf8")

export const rooms = process.env.ROOMS.split(" ")

export function check(condition, wrong) {
	if (!condition)
		throw new Error(wrong)
}

// What a key says of itself: [its place on an English keyboard, the character that comes]. An AZERTY
// computer gives other characters for the keys of a scanner that is set up for an English one.
function keysOf(code, azerty) {
	const us = "1234567890qwertyuiopasdfghjkl;zxcvbnm,./-", french = "&é\"'(-è_çàazertyuiopqsdfghjklmwxcvbn,;:!)"
	return [...code].map(letter => {
		const at = us.indexOf(letter.toLowerCase()), isLarge = letter !== letter.toLowerCase()
		const text = azerty && at >= 0 ? french[at] : letter
		return isLarge ? text.toUpperCase() : text
	})
}

// A laptop, a telephone, and the narrowest one; or a page that somebody has enlarged four times.
const WIDTHS = [1366, 390, 320]

// What stands out of the window, as people would point at it; "": nothing.
export const tooWide = page => page.evaluate(() => {
	const over = document.documentElement.scrollWidth - innerWidth
	if (over <= 0)
		return ""
	const out = [...document.querySelectorAll("body *")].filter(it => it.getBoundingClientRect().right > innerWidth + 1)
	return `${over} pixels wider than ${innerWidth}: ${out.map(it =>
		`${it.localName} "${it.textContent.trim().slice(0, 30)}"`).slice(0, 3).join(", ")}`
})

// home: the first page, which differs on a hub
// lang: "fr" or "en"; phone: at the width of one; the camera shows the test picture of Chromium
export async function person({ address = ADDRESS, home = "/", lang = "fr", phone = false, dark = false } = {}) {
	const browser = await chromium.connect(BROWSER)
	const context = await browser.newContext({
		viewport: phone ? { width: 390, height: 800 } : { width: 1280, height: 900 },
		colorScheme: dark ? "dark" : "light",
		locale: lang,
		ignoreHTTPSErrors: true,   // the certificate of a room is its own
		acceptDownloads: true,
		permissions: ["camera"],
	})
	const page = await context.newPage()
	page.setDefaultTimeout(+process.env.PATIENCE_MS || 90000)             // it only catches what hangs
	const wait = page.waitForFunction.bind(page)      // asked at each frame, it costs more than the page
	page.waitForFunction = (test, arg) => wait(test, arg, { polling: 50 })
	// Until its script runs, a page keeps all keys for the field on top, and it doubts a scan that
	// comes at once (cli/workshop/web/early.js). No person is that fast.
	const loaded = () => page.waitForFunction(() => document.readyState === "complete" &&
		(typeof isFirst !== "function" || isFirst({ timeStamp: performance.now() - 10 })))
	for (const name of ["press", "type"]) {
		const send = page.keyboard[name].bind(page.keyboard)
		page.keyboard[name] = (...keys) => loaded().then(() => send(...keys))
	}
	const keyboard = await context.newCDPSession(page)
	const wrong = []
	page.on("pageerror", e => wrong.push(e.message))
	page.on("console", m => m.type() === "error" && wrong.push(m.text()))
	const site = new URL(address).origin
	await page.goto(address)
	await page.waitForURL(site + home)

	// A page that is being left stays for a moment.
	const stays = () => page.waitForFunction(() => document.body && !document.body.ariaBusy)

	return {
		page, site,
		// The page may just be going somewhere itself, after a scan: then it is asked again.
		go: async (path, tries = 50) => {
			while (!await page.goto(site + path).catch(e => {
				if (!--tries || !/ERR_ABORTED|interrupted/.test(e.message))
					throw e
				return page.waitForLoadState().then(() => null)
			}));
		},
		// Follows an entry of the menu; on a phone, some are behind "Plus".
		menu: async name => {
			const link = where => page.locator(where).getByRole("link", { name })
			await stays()
			if (await link("#menu ul, #dock").count()) {
				await link("#menu ul, #dock").click()
			} else {
				await page.locator("#dock a[href='/more']").click()
				await page.waitForURL("**/more")
				await link("main").click()
			}
			await stays() // An earlier scan would apply to the previous page.
		},
		// Waits until the page says so, and has been drawn: only then does a field get the cursor.
		sees: async words => {
			await page.locator("main").getByText(words).first().waitFor()
			await loaded()
			await wait(() => window.isDrawn || void requestAnimationFrame(() => { window.isDrawn = true }))
		},
		// Waits until the cursor is in the field of that name.
		isAt: name => page.waitForFunction(name => document.activeElement?.labels?.[0]?.innerText.includes(name), name),
		text: async () => {
			await stays()
			return page.locator("main").innerText()
		},
		// The times of the keys are told, so that a busy machine makes no person of a scanner.
		// ends: the keys behind the code; pause: between two keys, in ms; early: the page may be loading.
		scan: async (code, { azerty = false, ends = ["Enter"], pause = 4, early = false } = {}) => {
			if (!early)
				await loaded()
			const number = { Enter: 13, Tab: 9 }, text = { Enter: "\r", Tab: "" }
			let timestamp = Date.now() / 1000
			await Promise.all([...keysOf(code, azerty), ...ends].flatMap(key => {
				const what = { key, timestamp: timestamp += pause / 1000, windowsVirtualKeyCode: number[key] || 0 }
				return [keyboard.send("Input.dispatchKeyEvent", { type: "keyDown", text: text[key] ?? key, ...what }),
					keyboard.send("Input.dispatchKeyEvent", { type: "keyUp", ...what })]
			}))
		},
		// The field for files is shown when it takes them.
		choose: files => page.locator("[data-import]:not([hidden]) input").first().setInputFiles(files),
		type: text => page.keyboard.type(text, { delay: 60 }),
		// name: of the picture; dark: also in the dark scheme. Refused pages log their status as an error, which is none.
		look: async (name, { dark = false } = {}) => {
			const before = page.viewportSize()
			await stays()
			for (const width of WIDTHS) {
				await page.setViewportSize({ width, height: before.height })
				const over = await tooWide(page)
				check(!over, `${name}: ${over}`)
				if (PICTURES)
					await page.screenshot({ path: join(PICTURES, `${name}-${width}.png`), fullPage: true })
			}
			await page.setViewportSize(before)
			if (!await page.evaluate(() => window.axe?.version))      // pages of the bench replace each other in place
				await page.evaluate(axe)
			const found = await page.evaluate(() => window.axe.run({ resultTypes: ["violations"] }))
			check(found.passes.length > 5, `${name}: axe-core did not look`)
			if (dark) {                       // only the colours differ
				await page.emulateMedia({ colorScheme: "dark" })
				if (PICTURES)
					await page.screenshot({ path: join(PICTURES, `${name}-dark.png`) })
				found.violations.push(...(await page.evaluate(() =>
					window.axe.run({ runOnly: ["color-contrast", "link-in-text-block"] }))).violations)
				await page.emulateMedia({ colorScheme: "light" })
			}
			check(!found.violations.length, `${name}: ` + found.violations.map(v =>
				`${v.id}: ${v.nodes.map(n => n.target).join(" ")}`).join("; "))
		},
		wrong,
		close: () => browser.close(),   // of this person: the others go on
	}
}

// Starts the tracd of the workshop again after it was killed, and waits until it answers.
export async function startTracd() {
	const { TRAC, HOME_DIR } = process.env
	const tracd = spawn(join(dirname(TRAC), "tracd"), ["--home", HOME_DIR], { stdio: "ignore", detached: true })
	writeFileSync(join(HOME_DIR, "pid"), `${tracd.pid}\n`)
	tracd.unref()
	for (let up = false; !up; )
		try {
			execFileSync(TRAC, ["--home", HOME_DIR, "status"], { stdio: "ignore" })
			up = true
		} catch {
			await new Promise(done => setTimeout(done, 100))
			if (tracd.exitCode !== null)          // the one that was killed still had the store
				return startTracd()
		}
}

export function record(...events) {
	execFileSync(process.env.TRAC, ["--home", process.env.HOME_DIR, "record", "--quiet", "-"],
		{ input: events.map(e => JSON.stringify(e)).join("\n") + "\n" })
}

// A log of nwipe 0.34: " Erased " or "-FAILED-" by the serial of each disk. machine: lines of dmidecode.
export function nwipeLog(disks, machine = {}, bus = "ATA") {
	const at = "[2026/03/12 10:00:00]  notice:", all = Object.entries(disks).map(([serial, status], n) =>
		({ serial, status, name: `sd${"abcdefgh"[n]}`, bad: status === "-FAILED-" ? "!" : " " }))
	const each = line => all.map(line).join("\n")
	return `${Object.entries(machine).map(([name, value]) => `${at} ${name} = ${value}`).join("\n")}
${each(d => `${at} Found /dev/${d.name}, ${bus}, ST3250318AS, 1 GB, S/N=${d.serial}`)}
${at}   banner   = nwipe 0.34
${at}   verify   = 1 (last pass)
${each(d => `${at} /dev/${d.name}, sect/blk/dev 512/4096/250059350016
${at} Invoking method 'PRNG Stream' on /dev/${d.name}
${at} Starting pass 1/1, round 1/1, on /dev/${d.name}
${at} 250059350016 bytes written to /dev/${d.name}
${at} Finished pass 1/1, round 1/1, on /dev/${d.name}
${at} Finished final round 1 of 1 on /dev/${d.name}`)}

***** Error Summary *****
!   Device | Pass Errors | Verifications Errors | Fdatasync I\\O Errors
-----
${each(d => `${d.bad}      ${d.name} | ${d.bad === "!" ? 2 : 0} | 0 | 0`)}
*****

***** Drive Status *****
!   Device | Status | Thru-put | HH:MM:SS | Model/Serial Number
-----
${each(d => `${d.bad}      ${d.name} |${d.status}| 90 MB/s | 01:30:00 | ST3250318AS/${d.serial}`)}
-----
[2026/03/12 12:00:00] Total Throughput 90 MB/s, PRNG Stream, 1R+B+VL
*****
`
}
