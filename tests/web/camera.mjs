// A phone scans labels. Chromium's fake camera shows the labels that trac label prints. Chromium has
// no BarcodeDetector on Linux, so the node decodes the frames, as it does for an iPhone.
import { execFileSync, spawn } from "node:child_process"
import { mkdtempSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"

const folder = mkdtempSync(join(tmpdir(), "camera-")), CAMERA = join(folder, "camera.y4m")
const browser = spawn("node", ["tests/web/browser.mjs"], { env: { ...process.env, CAMERA }, stdio: ["ignore", "pipe", "inherit"] })
process.on("exit", () => browser.kill())
process.env.BROWSER = String(await new Promise(said => browser.stdout.once("data", said))).trim()
const { check, person, record } = await import("./lib.mjs")

const WIDTH = 640, HEIGHT = 480

// A grey, slightly tilted picture of the label. `from` is its first visible row.
function frame(words, from = 0) {
	const pdf = join(folder, "label.pdf")
	execFileSync(process.env.TRAC, ["--home", process.env.HOME_DIR, "label", ...words, "--roll", "62x29", "--pdf", pdf])
	const pgm = execFileSync("pdftoppm", ["-gray", "-r", "200", pdf])
	const [head, width, height] = pgm.toString("latin1", 0, 20).match(/^P5\s(\d+) (\d+)\s255\s/)
	const pixels = Buffer.alloc(WIDTH * HEIGHT * 1.5, 128).fill(70, 0, WIDTH * HEIGHT)
	for (let y = from; y < height; y++)
		for (let x = 0; x < width; x++)
			pixels[(110 + y + (x >> 4)) * WIDTH + 76 + x] = 50 + pgm[head.length + y * width + x] * 0.6
	return Buffer.concat([Buffer.from("FRAME\n"), pixels])
}
const film = (...frames) => writeFileSync(CAMERA,
	Buffer.concat([Buffer.from(`YUV4MPEG2 W${WIDTH} H${HEIGHT} F2:1 Ip A1:1 C420jpeg\n`), ...frames]))

for (const serial of ["5CGCAMERA1", "PF2CAMERA2"])
	record({ kind: "received", serial, origin: "external", donor_type: "company", device_type: "laptop" },
		{ kind: "identified", serial, brand: "Lenovo", model: "ThinkPad T480", device_type: "laptop" })
const whole = frame(["5CGCAMERA1"]), onlyBars = frame(["PF2CAMERA2"], 150)
film(whole, whole, onlyBars, onlyBars)

const p = await person({ phone: true }), { page } = p
await page.locator("#dock").getByRole("link", { name: "Scanner" }).click()
await p.sees("Ouvrir le plateau (2)")
check(await page.evaluate(() => !window.BarcodeDetector), "the node did not decode these frames")
check(/ThinkPad T480.*Scannés juste avant.*ThinkPad T480/s.test(await p.text()), "the devices are not named")
await p.look("camera")
await page.getByRole("link", { name: "Ouvrir le plateau" }).click()
await p.sees("PF2CAMERA2")

// A label that stays in front of the camera counts once.
film(whole)
await p.go("/camera")
await page.getByRole("button", { name: "Retirer" }).click()
await p.sees("Dernier scan")
for (let i = 0; i < 3; i++)
	await page.waitForResponse(/camera\/frame/)
const onTray = () => page.locator("#dock a[href='/tray'] b").textContent()
check(await onTray() === "1", "the device is on the tray again")
await page.getByLabel("Voir seulement").check()
await p.go("/camera")
await p.sees("Dernier scan")
check(await onTray() === "1", "a look has filled the tray")

// Makers engrave light codes on a dark case.
const negative = picture => picture.map((value, i) => i < "FRAME\n".length ? value : 255 - value)
for (const [picture, serial] of [[onlyBars, "PF2CAMERA2"], [whole, "5CGCAMERA1"]]) {
	film(negative(picture))
	await p.go("/camera")
	await p.sees(serial)
}

film(frame(["--as-is", "https://shop.example/1"]))
await p.go("/camera")
await p.sees("pas celui d'un appareil")

const statuses = await page.evaluate(() => Promise.all([[8, 8, 64], [8, 8, 63], [1025, 1, 1025], [0, 0, 0]].map(
	async ([width, height, size]) => (await fetch(`/camera/frame?${new URLSearchParams(
		{ form: document.querySelector("[name=form]").value, width, height })}`,
	{ method: "POST", body: new Uint8Array(size) })).status)))
check(String(statuses) === "200,400,400,400", `frames of the wrong size: ${statuses}`)

// A browser that reads codes itself sends no frame. This one reads no negative.
film(negative(onlyBars))
await page.addInitScript(() => {
	window.BarcodeDetector = class {
		async detect(canvas) {
			const table = canvas.getContext("2d").getImageData(canvas.width / 2, 0, 1, 1).data[0]
			return table > 128 ? [] : [{ rawValue: "PF2CAMERA2", format: "code_128", cornerPoints: [{ x: 1, y: 1 }] }]
		}
	}
})
await p.go("/camera")
await p.sees("ThinkPad T480")

for (const [error, words] of [["NotAllowedError", "Autorisez"], ["NotFoundError", "pas de caméra"], ["NotReadableError", "ne démarre pas"]]) {
	await page.addInitScript(name => {
		navigator.mediaDevices.getUserMedia = () => Promise.reject(new DOMException("", name))
	}, error)
	await p.go("/camera")
	await p.sees(words)
}
await p.look("camera-refused")
await page.evaluate(() => fetch("/tray", { method: "POST",
	body: new URLSearchParams({ form: document.querySelector("[name=form]").value, do: "empty" }) }))
await p.close()
console.log("labels are read by the camera")
browser.kill()
