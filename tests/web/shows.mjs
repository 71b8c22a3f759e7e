// A scan only shows: random scans of all that can be scanned, with the cursor anywhere, also on a button
// that records a full form, as fast or as slow as scanners are, and whatever they send behind a code,
// record nothing, also with full trays. Nor does time: trac web is ended and killed, and begins again minutes and days later.
// SCANS=3000 SEED=7 tries more of them, or the same ones again; STEP=1 looks after each of them.
import { execFileSync, spawn } from "node:child_process"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { check, person, record } from "./lib.mjs"

const { TRAC, HOME_DIR, LATE } = process.env
const SCANS = +process.env.SCANS || 100, SEED = +process.env.SEED || Date.now() % 1000000, STEP = +process.env.STEP || 50
let state = SEED
const random = n => {                     // a linear congruence, so that a seed repeats a run
	state = (state * 1103515245 + 12345) % 2147483648
	return Math.floor(state / 65536) % n
}
const one = list => list[random(list.length)]
const size = () => JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, "status", "--json"])).own_size

const came = { kind: "received", maker: "HP", origin: "external", donor_type: "company", device_type: "laptop" }
record({ ...came, serial: "SHW0KNOWN1" }, { ...came, serial: "SHW0KNOWN2" },
	{ kind: "data_erased", serial: "SHW0KNOWN2", maker: "HP", "medium.type": "ssd", level: "purge",
		technique: "block_erase", tool: "nwipe", verification: "full", result: "success" })

const CODES = ["SHW0KNOWN1", "SHW0KNOWN2", "SHWOKNOWN1", " SHW0KNOWN2", "SHW0NEW", "3017620422003", "356893104578123",
	"TRAC-RECEIVED", "TRAC-TESTED", "TRAC-SEND", "TRAC-UNDO", "TRAC-SAME", "WX71A55K1201", "1", "12", "annuler"]
const ENDS = [["Enter"], ["Enter"], ["Enter", "Enter"], ["Tab"], ["Tab", "Enter"], []]
const PAGES = ["/", "/devices", "/device/SHW0KNOWN1", "/device/SHW0KNOWN2", "/device/SHW0KNOWN2?act=stored",
	"/device/SHW0KNOWN2?act=ready", "/device/SHW0KNOWN1?act=wiped", "/device/SHW0NEW9?act=received", "/node", "/print",
	"/tray", "/tray?act=received", "/tray?act=given", "/tray?act=stored"]

const folder = mkdtempSync(join(tmpdir(), "trac-shows-"))
const serve = late => new Promise(started => {
	const web = spawn(TRAC, ["--home", HOME_DIR, "web", "--no-browser", "--json"], { env: { ...process.env,
		XDG_RUNTIME_DIR: folder, XDG_STATE_HOME: folder, LD_PRELOAD: LATE || "", LATE_S: late } })
	web.stdout.once("data", text => started([web, JSON.parse(text).address]))
})

// Opens a page in place, answers all questions, so that the button would record, and puts the cursor anywhere.
const prepare = async ([path, n]) => {
	if (path)
		await show(path)
	for (const question of document.querySelectorAll(".act .question"))
		question.querySelector("[type=radio]")?.click()
	const all = [...document.querySelectorAll("a[href], button, input:not([type=hidden]), summary, textarea")]
		.filter(it => it.checkVisibility() && !it.matches("[type=file]"))
	const those = n % 3 ? all.filter(it => it.matches(".record button, [data-records]")) : all
	;(those.length ? those[n % those.length] : all[n % all.length]).focus()
}

const before = size()
let tried = 0, good = 0
async function scanAll(p, count) {
	for (let i = 0; i < count; i++, tried++) {
		if (i % 100 === 0)
			await p.go(one(PAGES))
		await p.page.evaluate(prepare, [random(2) ? one(PAGES) : "", random(10000)])
			.catch(() => p.go("/"))           // a link to another page was just pressed
		await p.scan(one(CODES) + (random(4) ? "" : random(100000)),
			{ ends: one(ENDS), pause: one([4, 12, 30, 90, 240]), early: true })
		if ((i + 1) % STEP && i < count - 1)
			continue
		await p.text()
		check(size() === before, `seed ${SEED}: one of the scans ${good} to ${tried} recorded something; STEP=1 says which`)
		good = tried + 1
	}
}

let [web, address] = await serve(0)
try {
	const p = await person({ address })
	// A space at the start of a code must not press the button that closes the application.
	await p.go("/node")
	await p.page.locator("form[action='/end'] button").focus()
	await p.page.keyboard.press("Space")
	await p.text()
	await p.go("/node")
	check(await p.page.locator("form[action='/end']").count() === 1, "a space closed the application")
	for (const [late, signal] of [[600, "SIGTERM"], [7200, "SIGKILL"], [3 * 86400, "SIGTERM"], [0, "SIGTERM"]]) {
		await scanAll(p, Math.ceil(SCANS / 4))
		await new Promise(ended => web.once("exit", ended).kill(signal))
		;[web] = await serve(late)
	}
	check(size() === before, "the end of trac web recorded something")
	await p.close()
	console.log(`${tried} scans recorded nothing, nor did days that passed (seed ${SEED})`)
} finally {
	web.kill()
	rmSync(folder, { recursive: true })
}
