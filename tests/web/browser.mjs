// The browser that all people share, since starting one costs more than most of what they do.
// Prints the address at which lib.mjs finds it. $CAMERA may name the video that its camera shows.
import { existsSync } from "node:fs"
import { createRequire } from "node:module"
import { join } from "node:path"

const { chromium } = createRequire(join(process.env.NPM, "node_modules", "x"))("playwright-core")
// the same browser without windows, which would cost more than all pages in them
const shell = "/usr/bin/chromium-headless-shell"
const server = await chromium.launchServer({
	executablePath: existsSync(shell) ? shell : "/usr/bin/chromium",
	handleSIGTERM: false,
	args: ["--no-sandbox", "--disable-background-networking", "--disable-component-update",
		"--disable-sync", "--no-first-run",
		"--disable-gpu", "--process-per-site", "--renderer-process-limit=1",
		"--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
		"--use-fake-device-for-media-stream", "--use-fake-ui-for-media-stream",
		...process.env.CAMERA ? [`--use-file-for-fake-video-capture=${process.env.CAMERA}`] : []],
})
console.log(server.wsEndpoint())
process.on("SIGTERM", () => server.close().then(() => process.exit()))
