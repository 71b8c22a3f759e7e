// The home page asks once who works there, and shows every failed wipe first: that of a device which
// nobody has received, and those that wait for an answer or in the inbox.
import { spawnSync } from "node:child_process"
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { check, nwipeLog, person, record } from "./lib.mjs"

const { TRAC, HOME_DIR } = process.env
const trac = (...words) => spawnSync(TRAC, ["--home", HOME_DIR, ...words], { encoding: "utf8" }).stdout
const folder = mkdtempSync(join(tmpdir(), "trac-home-"))
const failure = { kind: "data_erased", maker: "HP", "medium.type": "ssd", level: "purge", technique: "block_erase",
	tool: "nwipe", verification: "full", result: "failure" }

async function main() {
	const p = await person(), { page } = p
	const question = page.getByRole("heading", { name: "Qui travaille ici" })
	await question.waitFor()
	await page.getByLabel("Prénom").fill("Léa")
	await page.getByRole("button", { name: "Retenir ce nom" }).click()
	await page.locator("#who").getByText("Léa").waitFor()
	await p.go("/")
	check(!await question.count(), "it asks again who works here")

	// The row, and every row above it, must be red.
	async function checkOnTop(words) {
		await p.go("/")
		const rows = await page.locator(".todo > li").evaluateAll(all =>
			all.map(row => ({ text: row.innerText, isRed: Boolean(row.querySelector(".risk")) })))
		const at = rows.findIndex(row => words.test(row.text))
		check(at >= 0 && rows.slice(0, at + 1).every(row => row.isRed), `${words} is not on top: ${await p.text()}`)
		check(!/Rien d'urgent|Rien ne demande/.test(await p.text()), "it also says that nothing is wrong")
		check(!trac("status").includes("Nothing needs you"), "trac status says that nothing is wrong")
	}

	record({ ...failure, serial: "HOM0UNKNOWN" })
	await checkOnTop(/Effacement raté.*HOM0UNKNOWN/s)
	check(/wipes? of \d+ devices? ha(s|ve) failed/.test(trac("status")), trac("status"))
	check(trac("stock", "--with-data", "--json").includes("HOM0UNKNOWN"), "the advice of trac status does not list it")

	record({ kind: "donation_announced", lot: "HOM-1", donor_type: "company", count: 1, device_type: "laptop",
		announced: "serial:HOM0ANNOUNCED:HP", date: "2026-03-01" }, { ...failure, serial: "HOM0ANNOUNCED" })
	await checkOnTop(/Effacement raté.*HOM0ANNOUNCED/s)

	// Neither the disk nor the machine is identified, so nothing can be recorded.
	writeFileSync(join(folder, "anonymous.log"), nwipeLog({ "": "-FAILED-" }))
	trac("import", join(folder, "anonymous.log"))
	await checkOnTop(/1 effacement raté.*anonymous/s)

	mkdirSync(join(folder, "spool", "banc"), { recursive: true })
	writeFileSync(join(folder, "spool", "banc", "usb.log"), nwipeLog({ "": "-FAILED-" }, {}, "USB"))
	for (let tries = 100; tries && !trac("inbox", "--json").includes("banc"); tries--) {
		await new Promise(done => setTimeout(done, 300)) // the file counts once it has stopped growing
		trac("inbox", "watch", "--once", join(folder, "spool"))
	}
	await checkOnTop(/1 effacement raté dans les rapports des postes/)
	await p.look("home")

	// Every page shows the number of priorities, also in a window that has not seen the home page.
	const priorities = String(await page.locator("#priorities > li").count())
	await page.evaluate(() => sessionStorage.clear())
	await p.go("/help")
	await page.locator("#menu a[href='/'] b").getByText(priorities, { exact: true }).waitFor()

	// Other tests share this workshop.
	trac("inbox", "discard", "--bench", "banc", "--yes")
	const item = JSON.parse(trac("review", "--json")).items.find(it => it.file.endsWith("anonymous.log"))
	trac("review", "--dismiss", String(item.number), "--reason", "duplicate")
	record({ ...failure, serial: "HOM0UNKNOWN", result: "success" }, { ...failure, serial: "HOM0ANNOUNCED", result: "success" })
	await p.go("/")
	check(!/Effacement raté[^\n]*HOM0/.test(await p.text()), `a wipe that succeeded since is shown: ${await p.text()}`)
	await p.close()
	console.log("failed wipes come first, wherever they wait")
}
main()
