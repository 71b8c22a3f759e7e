// Photos of a device are upright, have no metadata, are in the backup only, and can be deleted.
import { execFileSync, spawnSync } from "node:child_process"
import { mkdtempSync, readFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { check, person, record } from "./lib.mjs"

const { TRAC, HOME_DIR } = process.env
const trac = (...words) => execFileSync(TRAC, ["--home", HOME_DIR, ...words], { encoding: "utf8" })
record({ kind: "received", serial: "5CGPHOTO01", origin: "external", donor_type: "company", device_type: "laptop" })
const events = () => JSON.parse(trac("status", "--json")).own_size, before = events()
const p = await person({ phone: true }), { page } = p

// A JPEG whose left half is red. Its EXIF data says to turn it to the right, so red is on top.
async function shot(width, height, other = "#00f") {
	const jpeg = Buffer.from(await page.evaluate(([width, height, other]) => {
		const pen = Object.assign(document.createElement("canvas"), { width, height }).getContext("2d")
		for (const [colour, right] of [[other, width], ["#f00", width / 2]]) {
			pen.fillStyle = colour
			pen.fillRect(0, 0, right, height)
		}
		return pen.canvas.toDataURL("image/jpeg").split(",")[1]
	}, [width, height, other]), "base64")
	const segment = (marker, text) => Buffer.from(`\xff${marker}\0${String.fromCharCode(text.length + 2)}${text}`, "latin1")
	return Buffer.concat([jpeg.subarray(0, 2),
		segment("\xe1", "Exif\0\0MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0SECRET"),
		segment("\xfe", "SECRET"), jpeg.subarray(2), Buffer.from("SECRET")])
}
const choose = (...buffers) => page.getByLabel("Ajouter des photos").setInputFiles(
	buffers.map(buffer => ({ name: "photo.jpg", mimeType: "image/jpeg", buffer })))
const images = page.locator("#photos img")
const fileOf = async image => (await page.request.get(p.site + await image.getAttribute("src"))).body()

await p.go("/device/5CGPHOTO01")
await choose(Buffer.from("no picture"))
await p.sees("ne peut pas lire cette image")
await page.getByLabel("Prendre une photo").setInputFiles({ name: "a.jpg", mimeType: "image/jpeg", buffer: await shot(2000, 1500) })
await images.scrollIntoViewIfNeeded()
const seen = await images.evaluate(async image => {
	await image.decode()
	const pen = new OffscreenCanvas(2, 2).getContext("2d")
	pen.drawImage(image, 0, 0, 2, 2)
	const [topRight, bottomLeft] = [[1, 0], [0, 1]].map(at => pen.getImageData(...at, 1, 1).data[0] > 128)
	return [image.naturalWidth, image.naturalHeight, topRight, bottomLeft].join()
})
check(seen === "960,1280,true,false", `the photo is not upright and small: ${seen}`)
const stored = await fileOf(images)
check(!/SECRET|Exif|JFIF|ICC_PROFILE/.test(stored.toString("latin1")), "metadata is stored")

// The node does not rely on the browser.
const address = p.site + await page.locator("#photos").getAttribute("data-add")
const post = async data => (await page.request.post(address, { data })).status()
const small = await shot(16, 8)
check(await post(small) === 200 && await post(small) === 200, "a small photo is refused")
for (const wrong of [small.subarray(0, -20), Buffer.from("<svg/>"), await shot(1281, 8)])
	check(await post(wrong) === 400, "a file that is cut, foreign or too large is taken")
await page.reload()
check(await images.count() === 2, "a photo that was sent twice is there twice")
check(!(await fileOf(images.last())).includes("SECRET"), "the node keeps metadata")
await p.look("photos")

const more = []
for (let i = 0; i < 11; i++)
	more.push(await shot(16, 8, `rgb(0 ${20 * i + 20} 0)`))
await choose(...more)
await p.sees("au plus 12 photos")
check(await images.count() === 12, "the limit does not hold")
check(events() === before && !/photo/.test(trac("show", "5CGPHOTO01", "--json")), "a photo is in the log")

const backup = join(mkdtempSync(join(tmpdir(), "photos-")), "backup")
trac("backup", backup)
execFileSync(TRAC, ["--home", `${backup}.restored`, "restore", "--from", backup, "--keys", join(HOME_DIR, "keys")])
const copy = `${backup}.restored/bench/private.db`
check(spawnSync("sqlite3", ["-readonly", copy, "SELECT hex(jpeg) FROM photos ORDER BY id LIMIT 1"], { encoding: "utf8" })
	.stdout.trim() === stored.toString("hex").toUpperCase(), "the backup lacks the photo")

// The frame header has the size of this photo, which no other has.
const header = stored.subarray(stored.indexOf("ffc0", 0, "hex")).subarray(0, 12)
const isOnDisk = () => ["private.db", "private.db-wal"]
	.some(name => readFileSync(join(HOME_DIR, "bench", name)).includes(header))
check(isOnDisk(), "the test does not find the photo")
await images.first().click()
await p.sees("Supprimer cette photo")
await p.look("photo")
await page.getByRole("button", { name: "Supprimer cette photo" }).click()
await page.waitForURL("**/device/5CGPHOTO01")
check(await images.count() === 11 && !isOnDisk(), "the photo is not deleted")

await p.go("/node")
await page.getByRole("link", { name: "Photos" }).click()
await page.getByLabel("30 jours").check()
await p.look("photos-space")
await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Supprimer" }).click()])
check(/Photos\s:\s11\./.test(await p.text()), "recent photos were deleted")
await p.close()
console.log("photos are added, backed up and deleted")
