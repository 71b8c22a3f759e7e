// The public pages in Chromium: nothing is wider than the window, axe-core finds nothing that shuts
// people out, and the downloads are a few presses of Tab away.
// ADDRESS: of the pages; NPM: where axe-core and playwright-core are; PICTURES: a folder for pictures
import { createRequire } from "node:module"
import { readFileSync } from "node:fs"
import { join } from "node:path"

const { NPM, ADDRESS, PICTURES, PATHS } = process.env
const need = createRequire(join(NPM, "node_modules", "x"))
const axe = readFileSync(need.resolve("axe-core/axe.min.js"), "utf8")
const paths = PATHS ? PATHS.split(" ") : ["/", "/?period=2026&department=31", "/d/", "/d/K7QX3M9TC",
	"/workshops", "/verify", "/data/", "/legal", "/accessibility", "/nothing", "/?lang=en", "/accessibility?lang=en"]

if (!/^http:\/\/127\.0\.0\.1:\d+$/.test(ADDRESS))
	throw new Error(`no address of the test: ${ADDRESS}`)
const browser = await need("playwright-core").chromium.launch({
	executablePath: process.env.CHROMIUM,
	args: ["--no-sandbox", "--disable-background-networking", "--disable-component-update",
		"--disable-sync", "--no-first-run", "--disable-gpu",
		"--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
})
const wrong = []
// What readers may set for themselves: RGAA 10.12, and 10.4 at a desk.
const spaced = `* { line-height: 1.5 !important; letter-spacing: .12em !important; word-spacing: .16em !important }
	p { margin-bottom: 2em !important }`
const large = ":root { font-size: 200% !important }"

async function barriers(page, path) {
	await page.evaluate(axe)
	const found = await page.evaluate(() => window.axe.run())
	return found.violations.map(v => `${path}: ${v.id}: ${v.nodes.map(n => n.target).join(" ")}`)
}

// One page serves all widths: a load costs more than a look, and CI has many tests at a time.
async function look(path) {
	const page = await browser.newPage({ locale: "fr", bypassCSP: true })
	await page.goto(ADDRESS + path)
	for (const width of [320, 390, 1366]) {
		await page.setViewportSize({ width, height: 800 })
		await fits(page, width, path, "")
		if (width === 320)
			wrong.push(...await barriers(page, path))
		if (PICTURES)
			await page.screenshot({ path: join(PICTURES, `${width}${path.replaceAll(/\W+/g, "-")}.png`), fullPage: true })
		const style = await page.addStyleTag({ content: width > 1000 ? large : spaced })
		await fits(page, width, path, ", with larger or wider letters")
		await style.evaluate(it => it.remove())
	}
	await page.close()
}

async function fits(page, width, path, how) {
	const wide = await page.evaluate(() => document.documentElement.scrollWidth)
	if (wide > width)
		wrong.push(`${path}: ${wide} pixels wide, of ${width}${how}`)
}

// How often Tab is pressed until a download has the focus.
async function reach() {
	const page = await browser.newPage()
	await page.goto(ADDRESS + "/")
	for (let presses = 1; presses <= 40; presses++) {
		await page.keyboard.press("Tab")
		if (await page.evaluate(() => document.activeElement.href?.includes("months.csv")))
			return presses
	}
	wrong.push("no download within 40 presses of Tab")
}

for (const path of paths)
	await look(path)
const presses = await reach()
await browser.close()
if (wrong.length) {
	console.error(wrong.join("\n"))
	process.exit(1)
}
console.log(`${paths.length} pages in three widths; a download is ${presses} presses of Tab away`)
