// The tray keeps its devices from one action to the next, and says what it will record.
import { actions, day, life } from "./helpers/actions.mjs"
import { check, person, record } from "./lib.mjs"

const p = await person(), { page } = p, a = actions(p)
const laptops = ["NXT840G511", "NXT840G522", "NXT840G533"], rows = page.locator(".load li")
const put = async (...codes) => {
	for (const code of codes) {
		await p.scan(code)
		await page.locator(".last").getByText(code, { exact: true }).waitFor()
	}
}
const says = async words => check((await a.sentence()).includes(words), `"${words}" is not in: ${await a.sentence()}`)
const empty = async () => {
	await page.getByRole("button", { name: "Vider" }).click()
	await p.sees("Le plateau est vide")
}

// The type of one is announced, that of the others is answered.
record({ kind: "donation_announced", donor_type: "company", count: 1, device_type: "laptop", announced: `serial:${laptops[0]}:HP` })
await p.go("/tray")
await put(...laptops)
await a.open("Recevoir")
await a.choose("entreprise", "ordinateur portable")
await a.fill("day", day(-1))
await says("3 ordinateurs portables, reçus")
await a.record("3 ordinateurs portables, reçus")
check(laptops.every(one => life(one).events.some(e => e.kind === "received" && e.time.startsWith(day(-1)))), "they came today")
await a.open("Effacer")
await a.choose("réécriture", "complète", "réussi")
await a.record("effacés")
await a.open("Tester")
await a.record("testés")

// The same address again offers no second test, until somebody asks for it.
await p.go("/tray?act=tested")
await p.sees("déjà enregistrée")
check(!await page.locator("form.act").count(), "the same action is offered again")
await page.getByRole("button", { name: "La refaire" }).click()
await page.locator("form.act").waitFor()
await page.locator(".tabs").getByText("Déclarer").click()
await page.locator("[name='a.warranty_months']").first().waitFor()
await a.record("garantie 6 mois")
await p.look("tray-kept")

// A reserved device stays; those that leave are taken off.
await p.go(`/device/${laptops[2]}?act=reserved`)
await a.fill("reserved_for", "le CCAS")
await a.record("réservé")
await p.go("/tray")
await a.open("Donner")
await p.sees("Réservé pour le CCAS")
await a.fill("person", "École Jean Jaurès")
await a.choose("école, mairie")
await page.locator("[name='a.warranty_months']").selectOption("12")
const gift = "2 ordinateurs portables, donnés à École Jean Jaurès, école, mairie, garantie 12 mois"
await says(gift)
await p.look("tray-gift")
await a.record(gift)
check(await rows.count() === 1 && life(laptops[2]).state === "reserved", "the reserved device has left")
await empty()

// One of the two did not leave after all; the other device is found by the name of its reservation.
await p.go(`/device/${laptops[0]}`)
await page.locator(".timeline").getByRole("button", { name: "Annuler" }).first().click()
await page.locator(".timeline .undone").waitFor()
await p.go("/acts")
await p.sees(`${gift} (annulé pour 1 appareil)`)
await p.go("/devices?q=CCAS")
await page.locator("main tr", { hasText: laptops[2] }).first().waitFor()
await p.go("/tray")

// Serial numbers that do not look like those of disks.
await put("ZA12B3CD", "ZA12B3CE", "ZA12B3CF")
await a.open("Recevoir comme disque seul")
await a.choose("entreprise")
await a.record("3 disques seuls, reçus")
await a.open("Effacer")
await says("Il manque")
await empty()
await p.go("/device/ZA12B3CD")
await p.look("device-disk")
await p.close()
console.log("a tray keeps its devices from their arrival to their hand-over")
