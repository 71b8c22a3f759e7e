// A bench is connected with the lines that the page shows. Its reports are discarded or recorded, and
// its token is revoked.
import { execFileSync } from "node:child_process"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { openWorkshop } from "./helpers/workshop.mjs"
import { check, nwipeLog, person, rooms } from "./lib.mjs"

// A workshop of its own, because other tests would find the failed wipe and the questions.
const { address, folder: cwd, serve, close } = await openWorkshop("Atelier", `api = "${rooms[0]}"\n`)
await serve(process.env.TRAC, ["api", "--json"], /"url"/)
const p = await person({ address }), { page } = p
const press = name => page.getByRole("button", { name }).click()
await p.go("/inbox")
await p.look("inbox-empty")
await page.getByRole("link", { name: "Connecter un poste" }).click()
await page.getByLabel("Nom du jeton").fill("--poste 1")
await press("Créer le jeton")
await page.locator("main .note.warn").waitFor()
await page.getByLabel("Nom du jeton").fill("poste-1")
await press("Créer le jeton")
const token = await page.locator("#token").textContent()
const curl = await page.locator("pre", { hasText: "curl" }).textContent()
await p.look("token-new")
await page.getByRole("link", { name: "copié" }).click()
await p.sees("jamais utilisé")
check(!(await page.content()).includes(token), "the token is shown again")
await p.look("tokens")

function deliver(serial, status) {
	writeFileSync(join(cwd, "nwipe.log"), nwipeLog({ [serial]: status }))
	return execFileSync("sh", ["-c", `${curl} -s --noproxy '*' -o /dev/null -w '%{http_code}'`], { cwd, encoding: "utf8" })
}
for (const [serial, status] of [["ZBENCH01", "-FAILED-"], ["ZBENCH02", " Erased "], ["ZBENCH03", " Erased "]])
	check(deliver(serial, status).startsWith("2"), "the pasted line does not deliver")
await p.go("/inbox")
check(/ZBENCH01.*raté.*ZBENCH03.*ZBENCH02/s.test(await p.text()), `the failure is not first: ${await p.text()}`)
await p.look("inbox")
await page.locator("li", { hasText: "ZBENCH03" }).getByRole("link").click()
await press("Écarter le rapport")
await p.sees("2 rapports")
await press("Enregistrer tous les rapports")
await p.sees("vide")

await p.go("/tokens")
await page.getByRole("link", { name: "Révoquer" }).click()
await press("Révoquer le jeton")
await p.sees("Aucun poste")
check(deliver("ZBENCH04", " Erased ") === "401", "a revoked token still works")
await p.close()
console.log("a bench is connected, delivers, and is revoked")
close()
