// Takes the README's screenshots of a kept demo, in English and in French.
// usage: screenshots.mjs ADDRESSES DIR    ADDRESSES is a file with what the demo has printed
// $NPM is the directory that has playwright-core.
import { readFileSync } from "node:fs"
import { createRequire } from "node:module"
import { join } from "node:path"

const { chromium } = createRequire(join(process.env.NPM, "node_modules", "x"))("playwright-core")
const [addresses, directory] = process.argv.slice(2)
const [application, dashboard] = readFileSync(addresses, "utf8").match(/http:\S+/g)
const browser = await chromium.launch({
	executablePath: "/usr/bin/chromium-headless-shell",
	args: ["--disable-background-networking", "--disable-gpu",
		"--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
})

for (const lang of ["en", "fr"]) {
	const page = await browser.newPage({ locale: lang, viewport: { width: 1366, height: 920 } })
	const shoot = async name => {
		await page.evaluate(() => document.fonts.ready)
		await page.screenshot({ path: join(directory, lang, `${name}.png`) })
	}
	await page.goto(application)
	await page.locator("form[action='/who'] [name=name]").fill("Camille")
	await page.locator("form[action='/who'] button").first().click()
	await page.locator("#who").getByText("Camille").waitFor()
	await page.locator("#sending.ok").waitFor()
	await page.mouse.move(0, 0)
	await page.waitForLoadState("networkidle")
	await shoot("demo-app")
	for (const name of ["requests", "report"]) {
		await page.goto(new URL(`/${name}`, page.url()).href, { waitUntil: "networkidle" })
		await shoot(`demo-${name}`)
	}
	await page.goto(`${dashboard}workshops`)
	await shoot("demo-directory")
	await page.goto(dashboard)
	await shoot("demo-dashboard")
	await page.close()
}
await browser.close()
