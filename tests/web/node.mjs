// An administrator looks at the node, which was never saved.
import { execFileSync } from "node:child_process"
import { rmSync } from "node:fs"
import { join } from "node:path"
import { check, person, record } from "./lib.mjs"

const { HOME_DIR, TRAC } = process.env
rmSync(join(HOME_DIR, "last-backup"))
execFileSync(TRAC, ["--home", HOME_DIR, "reload"])
record({ kind: "received", serial: "NOD0FIRST", origin: "external", donor_type: "company" })
const p = await person()
await p.page.locator(".todo").getByRole("link", { name: "Les sauvegardes sont à vérifier" }).click()
await p.page.waitForURL("**/backup")
await p.go("/network")
check(/authority\s+connecté/.test(await p.text()), `it does not name the other node: ${await p.text()}`)
await p.go("/node")
const said = await p.text()
check(!/\btrac [a-z]/.test(said), `it shows a command to volunteers: ${said}`)
const problem = p.page.locator("li", { hasText: "Les sauvegardes sont à vérifier" })
await problem.getByText("Détails pour l'administrateur").click()
const details = await problem.locator("pre").innerText()
check(/\d\d:\d\d\)/.test(details) && details.includes("backup "), `the advice is cut: ${details}`)
await p.look("node")

await p.close()
console.log("looked at")
