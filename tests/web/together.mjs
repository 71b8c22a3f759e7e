// Two volunteers and a tracd that hangs: who does not need it works on, and a browser that leaves
// takes its work along. Two presses for one device record one of them, and who closes closes for nobody
// else.
import { execFileSync, spawn } from "node:child_process"
import { mkdtempSync, readFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { check, person } from "./lib.mjs"

const { TRAC, HOME_DIR } = process.env
const folder = mkdtempSync(join(tmpdir(), "trac-together-"))
const env = { ...process.env, XDG_RUNTIME_DIR: folder, XDG_STATE_HOME: folder }
const web = spawn(TRAC, ["--home", HOME_DIR, "web", "--no-browser", "--json"], { env, stdio: ["ignore", "pipe", "inherit"] })
const said = await new Promise(told => web.stdout.once("data", told))
const ended = new Promise(done => web.once("exit", done))
const open = () => JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, "web", "--no-browser", "--json"], { env })).address
const pid = +readFileSync(join(HOME_DIR, "pid"), "utf8")
const children = () => readFileSync(`/proc/${web.pid}/task/${web.pid}/children`, "utf8").trim().split(" ").filter(Boolean)
// Gives up before trac web does, which waits 30 seconds for tracd.
const until = async (is, wrong) => {
	for (let i = 0; !is(); i++) {
		check(i < 250, wrong)
		await new Promise(done => setTimeout(done, 100))
	}
}

try {
	const anne = await person({ address: JSON.parse(said).address }), louis = await person({ address: open() })
	// Each page asks for the state of sending, which also waits for tracd. Only the scan is wanted here.
	for (const p of [anne, louis]) {
		await p.page.route("**/sending", request => request.abort())
		await p.go("/")
	}
	await until(() => !children().length, "a process is left although all pages are written")
	process.kill(pid, "SIGSTOP")
	await anne.scan("PF0SLOW01")
	await until(() => children().length, "no page is written")
	const [writer] = children()
	await louis.go("/print")
	check(children().includes(writer), "Louis waited for the scan of Anne")

	await anne.page.goto("about:blank")
	await until(() => !children().length, "a page is written for a browser that has left")
	process.kill(pid, "SIGCONT")

	// both receive the same laptop: who presses first has it, the other one sees that
	for (const p of [anne, louis]) {
		await p.go("/device/PF0SLOW01?act=received")
		await p.page.locator(".chips").getByText("entreprise").click()
		await p.page.locator(".chips").getByText("ordinateur portable").click()
	}
	await anne.page.locator(".record button").click()
	await anne.page.locator("#said").getByText("PF0SLOW01, reçu").waitFor()
	await louis.page.locator(".record button").click()
	await louis.sees("vient d'enregistrer autre chose")
	await louis.look("together-second")
	const life = JSON.parse(execFileSync(TRAC, ["--home", HOME_DIR, "show", "--json", "PF0SLOW01"])).devices[0]
	check(life.events.length === 1, "one arrival is recorded twice")
	await louis.go("/")
	check(!await louis.page.locator("#said").getByText("PF0SLOW01").count(), "Louis may undo what Anne did last")

	await anne.go("/node")
	await anne.sees("un autre navigateur sur cet ordinateur")
	await anne.look("together-node")
	await anne.page.getByRole("button", { name: "Fermer ces pages" }).click()
	await anne.sees("Vous pouvez fermer")
	await anne.look("together-closed")
	await louis.go("/node")
	await louis.sees("Personne d'autre ne travaille ici")
	await louis.page.getByRole("button", { name: "Fermer ces pages" }).click()
	await louis.sees("Vous pouvez fermer")
	await ended
	await anne.close()
	await louis.close()
	console.log("nobody waits for a scan of somebody else, or is closed out")
} finally {
	process.kill(pid, "SIGCONT")
	web.kill()
}
