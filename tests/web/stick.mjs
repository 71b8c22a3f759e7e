// A workshop without a network: a stick is plugged in, and a button does the rest.
import { execFileSync } from "node:child_process"
import { check, person } from "./lib.mjs"

const { TRAC, WEB, HUB_DIR } = process.env
const stick = "/media/root/CLE ILE"
const inside = (script, ...words) => execFileSync("nsenter", ["--preserve-credentials", "-U", "-m", "-t", WEB,
	"sh", "-ec", script, "-", ...words], { encoding: "utf8" })
// removable: what the kernel says of its disk
const plug = (folder, removable) => inside(`mkdir -p "$1" /sys/class/block/disk$2/sdz$2
	echo 1 >/sys/class/block/disk$2/sdz$2/partition
	ln -sf disk$2/sdz$2 /sys/class/block; echo $2 >/sys/class/block/disk$2/removable
	mount -t tmpfs /dev/sdz$2 "$1"`, folder, removable)
const atHub = () => JSON.parse(inside(`"$1" --home "$2" sync --json "$3"`, TRAC, HUB_DIR, stick))
const shows = (home, device) => JSON.parse(execFileSync(TRAC, ["--home", home, "show", "--json", device])).devices.length

const p = await person(), { page } = p
const button = name => page.getByRole("button", { name })
// what came of it, once it is done
async function exchange(name = "Échanger par la clé « CLE ILE »") {
	const before = page.url()                  // may be that of the last exchange
	await button(name).first().click()
	await page.waitForURL(now => now.href !== before && now.pathname.startsWith("/task/"))
	await p.sees("Tout est écrit")
	return (await p.text()).replace(/\s+/g, " ")
}

// a disk in a case may be one that a donor gave
plug("/media/root/DISQUE", "0")
await p.go("/")
check(await button("Échanger").count() === 0, "a disk that was never used so is offered")
plug(stick, "1")
await button("Échanger par la clé « CLE ILE »").waitFor()      // without a click
check(await button("Échanger").count() === 1, "the disk is offered, too")
await p.look("stick-home")
let said = await exchange()
check(said.includes("Aucun autre nœud n'a encore utilisé cette clé"), `it does not say what to do next: ${said}`)
check(said.includes("en attente de signature ici : 1"), `it does not say that an event waits: ${said}`)
check(!/trac |--sign/.test(said), `it names a command: ${said}`)
await p.look("stick-first")

// who signs without a network confirms it
const sign = "Autoriser la signature quand la clé « CLE ILE »"
await page.getByLabel("tapez l'identifiant de cet atelier, ile").fill("alpha")
await button(sign).click()
await p.sees("rien n'a été modifié")
await page.goBack()
await page.getByLabel("tapez l'identifiant de cet atelier, ile").fill("ile")
said = await exchange(sign)
check(said.includes("apportez la clé USB à un hub"), `it does not say where to take it: ${said}`)
await p.look("stick-sign")

// to the hub and back, twice: an answer, then what was signed
check(atHub().taken === 0, "it was signed before a hub answered")
await p.go("/network")
await p.sees("aucun réseau de cette machine n'y mène")
check(!(await p.text()).includes("no route"), "it says in English why there is no link")
await p.look("stick-node")
said = await exchange()
check(!said.includes("en attente"), `it is not signed: ${said}`)
check(/Laissés pour d'autres nœuds : [1-9]/.test(said), `nothing went: ${said}`)
await p.look("stick-done")
check(atHub().taken === 1, "it does not come to the hub")
check(shows(HUB_DIR, "5CG7XK2") === 1, "the hub does not show it")

// it is taken out while the page offers it
await page.route("**/stick/count", route => route.fulfill({ body: "2" }))
await p.go("/stick")
inside(`umount "$1"`, stick)
await button("Échanger").click()
await p.sees("la clé USB n'est plus là")
await page.unroute("**/stick/count")
await p.go("/stick")
await p.sees("Aucune clé USB n'est branchée")

await p.close()
console.log("exchanged and signed without a network")
