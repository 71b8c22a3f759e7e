// A standalone workshop for one test, which neither sees nor leaves the records of other tests.
import { execFileSync, spawn } from "node:child_process"
import { appendFileSync, mkdtempSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { dirname, join } from "node:path"

// Starts tracd and trac web. From then on, record(), trac() and life() use this workshop.
export async function openWorkshop(name, settings = "") {
	const { TRAC } = process.env, folder = mkdtempSync(join(tmpdir(), "workshop-")), home = join(folder, "home")
	const env = { ...process.env, XDG_RUNTIME_DIR: folder, XDG_STATE_HOME: folder }, started = []
	const close = () => started.forEach(child => child.kill())
	process.on("exit", close)
	process.env.HOME_DIR = home

	// Starts a server, and returns its first output that matches.
	function serve(program, words, ready) {
		const child = spawn(program, ["--home", home, ...words], { env })
		started.push(child)
		return new Promise(done => [child.stdout, child.stderr].forEach(
			stream => stream.on("data", text => ready.test(text) && done(text))))
	}
	execFileSync(TRAC, ["--home", home, "init", "standalone", "--name", name, "--commune", "31555"], { env })
	appendFileSync(join(home, "tracd.conf"), settings)
	for (const saved of ["backup", "copy"]) // or else the home page asks for a backup
		writeFileSync(join(home, `last-${saved}`), `${new Date().toISOString().slice(0, 19)}Z /media/stick\n`)
	writeFileSync(join(home, "recovery-confirmed"), "")
	await serve(join(dirname(TRAC), "tracd"), [], /is up/)
	const { address } = JSON.parse(await serve(TRAC, ["web", "--no-browser", "--json"], /"address"/))
	return { address, folder, serve, close }
}
