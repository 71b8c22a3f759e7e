// What an earlier version of these pages had noted and not recorded is shown once, and a person says what
// becomes of it.
import { spawnSync } from "node:child_process"
import { existsSync, mkdirSync, realpathSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { check, person } from "./lib.mjs"

const { TRAC, HOME_DIR } = process.env
const hash = [...Buffer.from(realpathSync(HOME_DIR))].reduce((h, byte) => Math.imul(h ^ byte, 16777619) >>> 0, 2166136261)
const folder = join(HOME_DIR, "trac-web"), file = n => join(folder, `${hash.toString(16).padStart(8, "0")}-${n}`)
const event = (serial, n) => [`kind=received`, `serial=${serial}`, "maker=HP", "origin=external", "donor_type=company",
	"device_type=laptop", "date=2026-12-01T10:00:00+01:00", `id=${Date.now().toString(16).padStart(16, "0")}${`${n}`.padStart(16, "7")}`, "", ""].join("\n")
mkdirSync(folder, { recursive: true })
writeFileSync(file(0), event("LFT0OLD1", 1) + event("LFT0OLD2", 2))
writeFileSync(file(1), event("LFT0OLD3", 3))

const p = await person(), { page } = p
const item = page.locator(".todo li", { hasText: "mise à jour du logiciel" })
await p.go("/")
await item.getByText("LFT0OLD2").waitFor()
await p.look("left")
await item.getByRole("button", { name: "Tout enregistrer" }).click()
await item.getByText("LFT0OLD3").waitFor()
await item.getByRole("button", { name: "Écarter ces actions" }).click()
await item.waitFor({ state: "detached" })
check(!await page.getByText("mise à jour du logiciel").count(), "it is offered once more")
check(!existsSync(file(0)) && !existsSync(file(1)), "a file is left")
const has = device => spawnSync(TRAC, ["--home", HOME_DIR, "search", device]).status === 0
check(has("LFT0OLD1") && has("LFT0OLD2") && !has("LFT0OLD3"), "the wrong ones are recorded")
await p.close()
console.log("what was left is recorded, or dropped, once")
