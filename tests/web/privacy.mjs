// A coordinator reads what to do when a name got in, and saves the paper.
import { check, person } from "./lib.mjs"

const p = await person()
await p.go("/print")
await p.page.getByRole("link", { name: "protection des données" }).click()
await p.page.getByRole("link", { name: "Que faire si un nom" }).click()
await p.sees("Dans les 72 heures")
await p.look("privacy")
const [saved] = await Promise.all([
	p.page.waitForEvent("download"),
	p.page.getByRole("link", { name: "Télécharger" }).click(),
])
check(saved.suggestedFilename() === "incident.html", saved.suggestedFilename())

// and looks for a name that no event has
await p.go("/privacy")
await p.page.getByRole("link", { name: "Retirer un nom" }).click()
await p.look("erase")
await p.page.getByLabel("Le nom").fill("Kowalczyk")
await p.page.getByRole("button", { name: "Chercher" }).click()
await p.sees("aucun événement de ce nœud ne contient")
await p.look("erase-none")
await p.close()
console.log("read, and saved")
