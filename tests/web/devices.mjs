// A volunteer looks for things: where a disk is, whether a laptop may be sold as refurbished, what
// waits for longest, and what still holds data.
import { check, person, record } from "./lib.mjs"

const hp = { maker: "HP", lot: "VILLE-7" }
const came = { ...hp, kind: "received", origin: "external", donor_type: "local_authority" }
record(
	{ ...came, serial: "5CG40D1A01", device_type: "laptop", date: "2026-03-10" },
	{ ...came, serial: "5CG40D1A02", device_type: "laptop", date: "2026-03-02" },
	{ ...came, serial: "5CG40D1A03", device_type: "desktop", date: "2026-03-05" },
	{ ...hp, kind: "identified", serial: "5CG40D1A01", brand: "HP", model: "EliteBook 840 G5",
		device_type: "laptop", date: "2026-03-12", "medium.serial": "S4EUNX0D715", "medium.type": "ssd" },
	{ ...hp, kind: "data_erased", serial: "5CG40D1A01", "medium.serial": "S4EUNX0D715", "medium.type": "ssd",
		level: "purge", technique: "block_erase", tool: "nwipe", verification: "full",
		result: "success", date: "2026-03-13" },
	{ ...hp, kind: "identified", serial: "5CG40D1A03", brand: "HP", model: "ProDesk <400> & G6",
		device_type: "desktop", date: "2026-03-14", "medium.serial": "WDWCC4D7BB8", "medium.type": "hdd" },
)

const p = await person()
await p.go("/devices")
check(/À effacer\s+[1-9]/.test(await p.page.locator(".tabs").innerText()), "data are not counted")
const rows = "\n" + await p.page.locator("tbody").innerText()
check(rows.indexOf("5CG40D1A02") > 0 && rows.indexOf("5CG40D1A02") < rows.indexOf("5CG40D1A01"),
	"the oldest does not come first")
check(await p.page.locator("td b").count() === 0, "a model is taken for markup")
await p.look("devices")

// the first page says what waits: also what was never wiped, a disk that lies in a box, and what left too
// early, or never left
record({ ...came, serial: "5CG40D1A04", device_type: "laptop", date: "2026-03-05" },
	{ kind: "made_available", serial: "5CG40D1A04", maker: "HP", mode: "donation", recipient_type: "final_user",
		public: "low_income", department: "31", date: "2026-03-06" },
	{ kind: "data_erased", "medium.serial": "WX71A88ZZ999", "medium.type": "hdd", level: "clear",
		technique: "overwrite", tool: "nwipe", verification: "full", result: "failure", date: "2026-03-07" })
await p.go("/")
await p.sees("WX71A88ZZ999")
await p.look("home")
const gone = p.page.locator(".todo li", { hasText: "5CG40D1A04" })
await gone.getByRole("button", { name: "Il n'est jamais parti" }).click()
await gone.waitFor({ state: "detached" })
await p.page.locator(".flow a.risk").click()
await p.page.waitForURL("**/devices?step=wipe")
const unwiped = await p.text()
check(["02", "03", "04"].every(n => unwiped.includes(`5CG40D1A${n}`)) && !unwiped.includes("5CG40D1A01"),
	`not those that nobody wiped: ${unwiped}`)

// the cursor waits in the field: a scan is enough
await p.scan("WDWCC4D7BB8")
await p.page.waitForURL("**/device/WDWCC4D7BB8")
const disk = await p.page.locator("h1").innerText()
check(/DISQUE WDWCC4D7BB8.*AUCUN EFFACEMENT VALABLE/.test(disk), `not the disk: ${disk}`)
await p.page.getByRole("link", { name: "5CG40D1A03" }).click()
check((await p.text()).includes("ProDesk <400> & G6"), "the disk does not lead to its device")
await p.look("disk-device")

// misread: the O is a 0
await p.scan("5CG4OD1AO1")
await p.page.getByRole("link", { name: "Oui, c'est lui" }).click()
await p.page.waitForURL("**/device/5CG40D1A01")
const life = await p.text()
check(/Reconditionné\s+Pas encore/.test(life), `not said whether it is refurbished: ${life}`)
const history = await p.page.locator(".timeline").textContent()
check(history.indexOf("Effacé") < history.indexOf("reçu d'une collectivité"), "the newest is not on top")
await p.look("device")
await p.page.getByRole("link", { name: "Preuves" }).click()
await p.sees("alpha/")
await p.look("device-proofs")

// one laptop was entered twice: the person who sees it joins both, and parts them again
const rowsOfLife = (count, wrong) => p.page.waitForFunction(count =>
	[...document.querySelectorAll(".timeline li")].filter(row => row.textContent.includes("reçu d'une collectivité"))
		.length === count, count)
	.catch(() => check(false, wrong))
await p.go("/device/5CG40D1A01?same=1")
await p.page.getByLabel("Scannez ou tapez le numéro du doublon").fill("5CG40D1A02")
await p.look("device-same")
await p.page.getByRole("button", { name: "C'est le même appareil" }).click()
await rowsOfLife(2, "the receptions of both are not shown together")
await p.page.getByText("Autres actions").click()
await p.page.getByText("Est-il enregistré deux fois").click()
await p.page.getByLabel("Scannez ou tapez le numéro du doublon").fill("5CG40D1A02")
await p.page.getByRole("button", { name: "Ce sont deux appareils" }).click()
await rowsOfLife(1, "they are still one")

await p.scan("5cg40d1a")
await p.page.waitForURL("**/devices?q=5cg40d1a")
check(await p.page.locator("tbody a").count() === 4, "not all that begin so are shown")
await p.look("search")
await p.scan("ville-7")
await p.page.waitForURL("**/lots/ville-7")
await p.go("/device/a%2Fb%20%3Cc%3E")
check((await p.text()).includes("a/b <c>"), "what is not found is not named")

await p.page.setViewportSize({ width: 390, height: 800 })
await p.page.emulateMedia({ colorScheme: "dark" })
await p.go("/?lang=en")
for (const [name, path, words] of [["devices-phone", "/devices", "To wipe"],
	["device-phone", "/device/5CG40D1A01", "Next step"]]) {
	await p.go(path)
	check((await p.text()).includes(words), `${path} does not say "${words}"`)
	const wide = await p.page.evaluate(() => document.documentElement.scrollWidth - innerWidth)
	check(wide <= 0, `${path} is ${wide} pixels wider than a phone`)
	await p.look(name)
}
await p.close()
