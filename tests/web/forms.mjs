// A short delivery is closed, a tray has one weight, a repair has several faults, and the page of a
// device offers only what can happen to it.
import { actions, day, life, plain } from "./helpers/actions.mjs"
import { ready } from "./helpers/stock.mjs"
import { check, person, record } from "./lib.mjs"

const p = await person(), { page } = p, a = actions(p)
await page.setViewportSize({ width: 1366, height: 768 })
const says = async words => check((await a.sentence()).includes(words), `"${words}" is not in: ${await a.sentence()}`)
const bodies = (device, kind) => life(device).events.filter(e => e.kind === kind).map(e => e.body)
const put = async (...codes) => {
	for (const code of codes) {
		await p.scan(code)
		await page.locator(".last").getByText(code, { exact: true }).waitFor()
	}
}
const offered = async device => {
	await p.go(`/device/${device}`)
	return plain(await page.locator("main .next details").textContent())
}
const isButtonOnFirstScreen = async () => {
	await a.sentence()
	const end = await page.locator("main .record button").evaluate(it => it.getBoundingClientRect().bottom + scrollY)
	check(end <= 768, `the button ends at ${end} pixels`)
}

// --- a delivery of four, of which two come ---

const DUE = ["DUE8301A11", "DUE8301B22", "DUE8301C33", "DUE8301D44"]
record(...DUE.map(serial => ({ kind: "donation_announced", lot: "LOT-4", donor_type: "local_authority",
	donor: "21310395000019", count: 1, device_type: "laptop", announced: `serial:${serial}:HP` })))
check(!/Vendre|Tester|Modifier|Reprendre/.test(await offered(DUE[0])), `before its arrival: ${await offered(DUE[0])}`)
await a.open("Recevoir")
await p.look("forms-announced")
await isButtonOnFirstScreen()
await a.record("reçu")
await p.go("/")
const delivery = page.locator(".todo li", { hasText: "LOT-4" })
await delivery.getByRole("button", { name: "Scanner l'arrivée" }).click()
await p.sees("0 sur 3")
await put(DUE[1])
await isButtonOnFirstScreen()
await a.record("reçu")
await p.go("/")
await p.look("forms-short")
await delivery.getByRole("button", { name: "Clore la livraison" }).click()
await page.locator("form.act").waitFor()
await says("2 ordinateurs portables, déclarés manquants")
await p.look("forms-closing")
await a.record("déclarés manquants")
await p.go("/")
await p.sees("Aujourd'hui")
check(!await delivery.count(), "the closed delivery is still to do")
check(life(DUE[2]).state === "announced" && bodies(DUE[2], "received")[0].discrepancy === "missing", "it counts as received")
await p.go("/lots/LOT-4")
await p.sees("2 appareils annoncés ne viendront pas")
await p.sees("Ne viendra pas")
await p.go("/donors/21310395000019")
check(!/Scanner l'arrivée|Attendu/.test(await p.text()), "the donor's page still expects the devices")
await p.look("forms-donor")
await p.go(`/device/${DUE[2]}`)
await p.sees("Ne viendra pas")
check(!await page.locator(".steps .ok").count(), "a stage counts as done")
await a.open("Recevoir")
await a.record("reçu")
check(life(DUE[2]).state === "received", "a device cannot come after all")

// --- the weight of a tray ---

const WASTE = ["WST5490A17", "WST5490B28", "WST5490C39"]
record(...[...WASTE, "WST5490D40", "WST5490E51"].flatMap(serial => ready(serial, -2)))
await p.go("/tray")
await page.getByRole("button", { name: "Vider" }).or(page.getByText("Le plateau est vide")).click()
await p.sees("Le plateau est vide")
await put(...WASTE)
await p.go("/tray?act=recycled")
await a.fill("recipient", "ecologic")
await says("non pesé")
await a.fill("weight_grams", "lourd")
await says("n'est pas un poids")
await a.fill("weight_grams", "6500")
await says("très lourd")
await a.fill("weight_grams", "6,5")
await says("6,5 kg en tout")
await p.look("forms-weight")
await a.record("6,5 kg en tout")
const grams = WASTE.map(serial => bodies(serial, "weee_handed_over")[0].weight_grams).sort()
check(grams.join() === "2166,2167,2167", `the weights are ${grams}`)
for (const [serial, typed, expected, words] of [["WST5490D40", "2", 2000, "2 kg"], ["WST5490E51", "", undefined, "non pesé"]]) {
	await p.go(`/device/${serial}?act=recycled`)
	await a.fill("recipient", "ecologic")
	await a.fill("weight_grams", typed)
	await a.record(words)
	check(bodies(serial, "weee_handed_over")[0].weight_grams === expected, `"${typed}" is not ${expected} g`)
}
check(!/Vendre|Tester|Reprendre/.test(await offered(WASTE[0])), `after recycling: ${await offered(WASTE[0])}`)

// --- a loan, and a repair of two faults in after-sales ---

const LENT = "RPR5490A17"
record(...ready(LENT, -3), { kind: "made_available", serial: LENT, maker: "Dell", mode: "loan", recipient_type: "final_user",
	public: "low_income", department: "31", date: day(-2) })
const away = await offered(LENT)
check(!/Prêter|Tester|Ranger|Réserver|DEEE/.test(away) && /Le laisser à l'emprunteur ?Vendre/.test(away), `on loan: ${away}`)
await a.open("Reprendre")
await a.choose("SAV")
await a.record("revenu")
await p.sees("Prochaine étape : le réparer")
await a.open("Réparer")
await a.choose("clavier", "batterie", "réussi", "neuve")
await a.fill("minutes", "45")
await says("clavier, batterie, réussi, avec une pièce neuve, 45 min")
await p.look("forms-repair")
check((await page.locator("form.act").boundingBox()).height < 768 - 80, "the form of a repair is higher than the window")
await a.record("clavier, batterie")
const repairs = bodies(LENT, "repaired").map(it => `${it.operation} ${it.part} ${it.minutes}`)
check(repairs.join() === "keyboard new 23,battery new 22", `the repairs are ${repairs}`)
await p.sees("Prochaine étape : le tester")
await a.record("tout marche")
await p.sees("Prochaine étape : le rendre")

check(!p.wrong.length, p.wrong.join("; "))
await p.close()
console.log("a delivery is closed, a tray is weighed once, and a repair has several faults")
