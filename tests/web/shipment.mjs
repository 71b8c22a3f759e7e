// A shipment from another workshop is received like a donor's delivery, and one device is missing.
// The sender of another shipment is told that it is incomplete, and records the loss.
import { execFileSync } from "node:child_process"
import { join } from "node:path"
import { setTimeout } from "node:timers/promises"
import { actions, life } from "./helpers/actions.mjs"
import { check, person, record } from "./lib.mjs"

const beta = (...words) => execFileSync(process.env.TRAC,
	["--home", join(process.env.TMPDIR, "beta"), ...words], { stdio: "pipe", encoding: "utf8" })
const p = await person(), { page } = p, a = actions(p)
async function until(isReady) {
	for (let tries = 300; !await isReady(); await setTimeout(100))
		check(--tries, `it does not happen: ${isReady}`)
}
const homeSays = words => until(async () => {
	await p.go("/")
	return words.test(await p.text())
})

const IN = ["5CG8301A11", "5CG4702B22", "5CG6603C33"]
beta("record", "received", ...IN, "maker=HP", "type=laptop", "date=2026-04-01")
beta("record", "sent", ...IN, "to=alpha", "date=2026-04-02")
await homeSays(/Atelier du Lot\s+3 appareils/)
await p.look("shipment-expected")
const row = page.locator(".todo li", { hasText: "Atelier du Lot" })
await row.getByRole("button", { name: "Scanner l'arrivée" }).click()
await p.sees("0 sur 3")
for (const code of IN.slice(0, 2)) {
	await p.scan(code)
	await page.locator(".last").getByText(code, { exact: true }).waitFor()
}
await p.sees("2 sur 3")
await p.look("shipment-tray")
await a.record("arrivés")
check(life(IN[0]).holder === "alpha", "a scanned device has not arrived")
await p.go("/")
await row.getByRole("button", { name: "Clore la livraison" }).click()
await page.locator("form.act").waitFor()
await p.look("shipment-closing")
await a.record("manquant")
await p.go("/")
check(!await row.count(), "the closed shipment is still to do")
await until(() => beta("overdue").includes("reported missing"))

const OUT = "5CG9904D44"
record({ kind: "received", serial: OUT, maker: "HP", device_type: "laptop", date: "2026-04-01" },
	{ kind: "sent", serial: OUT, to: "beta", date: "2026-04-02" })
await homeSays(/En route vers Atelier du Lot/)
await p.go(`/device/${OUT}`)
check(!/nregistrer son arrivée/.test(await p.text()), "the sender is invited to receive its shipment")
await p.look("shipment-sent")
await until(() => beta("overdue").includes(OUT))
beta("record", "not_coming", OUT)
await homeSays(/Atelier du Lot signale/)
await p.look("shipment-incomplete")
await page.getByRole("button", { name: "Enregistrer la perte" }).click()
await page.locator("form.act").waitFor()
await p.look("shipment-loss")
await a.choose("perte")
await a.record("perdu")
check(life(OUT).state === "lost", "the loss is not recorded")
await p.close()
