// The page of a device says who gave it and who has it, through a reservation, a sale of yesterday,
// after-sales, a replacement, a loan and a lock.
import { actions, day, life, plain, trac } from "./helpers/actions.mjs"
import { ready } from "./helpers/stock.mjs"
import { check, person, record } from "./lib.mjs"

record(...ready("DEV5490A17", -1), ...ready("DEV5490B28", -1), ...ready("DEV5490C39", -9))

const p = await person(), { page } = p, a = actions(p)
const has = async (selector, ...words) => {
	await p.text()
	const text = plain(await page.locator(`main ${selector}`).first().textContent())
	for (const word of words)
		check(word.test ? word.test(text) : text.includes(word), `${selector} lacks "${word}": ${text}`)
	return text
}
const says = async words => check((await a.sentence()).includes(words), `"${words}" is not in: ${await a.sentence()}`)
const french = offset => {
	const [date, today] = [day(offset), day(0)].map(text => new Date(`${text}T12:00`))
	const year = date.getFullYear() === today.getFullYear() ? undefined : "numeric"
	return date.toLocaleDateString("fr", { day: "numeric", month: "short", year })
}

// --- who gave it; nothing is recorded that nobody said ---

await p.go("/device/DEVPHONE41")
await a.open("Recevoir")
await a.fill("person", "Mme Vasseur")
await a.choose("particulier", "téléphone")
await p.look("device-receive")
await a.record("reçu de Mme Vasseur")
await has(".facts", "Mme Vasseur")
await a.open("Effacer")
await a.choose("aucune", "réussi")
await says("Il manque une réponse Comment")
await page.locator("[name='a.technique'][value=factory_reset]").check()
await says("réinitialisation")
await a.record("réinitialisation")
check(life("DEVPHONE41").events.find(e => e.kind === "data_erased").body.tool === "inconnu", "a tool is recorded that nobody named")
record({ kind: "received", serial: "DEVSHORT63", maker: "HP", origin: "external", device_type: "desktop" })
await p.go("/device/DEVSHORT63?act=wiped")
await page.locator("[name='a.technique'][value='-']").check()
await a.choose("aucune", "réussi")
await a.record("effacé")
check(!life("DEVSHORT63").events.find(e => e.kind === "data_erased").body.technique, "a technique is recorded that nobody stated")
record({ kind: "received", serial: "DEVTOWER52", maker: "HP", origin: "external", donor_type: "company", device_type: "desktop" })
await p.go("/device/DEVTOWER52?act=disk_removed")
await a.record("disque retiré")
check(!JSON.stringify(life("DEVTOWER52")).includes('"ssd"'), "a type of disk is recorded that nobody named")
await a.open("Réparer")
check(!/donateur/.test(await has("form.act")), "the form of a repair mentions the donor")

// --- reserved, then sold yesterday ---

await p.go("/device/DEV5490A17")
await a.open("Réserver")
await a.fill("reserved_for", "Mme Exemple")
await a.fill("shelf", "B2")
await a.fill("day", day(-1))
await a.record("réservé pour Mme Exemple, étagère B2")
await has(".facts", "étagère B2", "Réservé pourMme Exemple", "s'il part aujourd'hui")
await has(".specs", "Core i5-8350U", "8 Go")
await has(".timeline", "Réservé pour Mme Exemple")
check(!JSON.stringify(life("DEV5490A17")).includes("Exemple"), "the name of a reservation is in the log")
check(trac("privacy", "person", "Mme Exemple").other.length > 0, "a request for access omits the reservation")
await p.look("device-reserved")
await page.getByText("Autres actions").click()
await p.look("device-actions")
await a.open("Vendre")
await p.sees("réservé pour Mme Exemple")
await a.choose("ménage modeste")
await a.fill("price_cents", "89,50 €")
await a.fill("day", day(-2))
await says("Ne peut pas être enregistré DEV5490A17 : « reçu » est enregistré le")
await a.fill("day", day(1))
await says("dans le futur")
await a.fill("day", day(-1))
const sale = `vendu à Mme Exemple, 89,50 €, ménage modeste, le ${french(-1)}`
await says(sale)
await p.look("device-sale")
await a.record(sale)
const sold = life("DEV5490A17")
check(sold.events.at(-1).time.startsWith(day(-1)) && sold.state === "distributed", "it was not sold yesterday")
check(!sold.alarms.length, "the sale precedes the erasure of its day")
await has(".facts", "PropriétaireMme Exemple", "89,50 €", "Jusqu'au")
await has(".timeline", "Vendu à Mme Exemple")

// --- after-sales: repaired and handed back ---

await a.open("Reprendre")
await a.choose("SAV")
await a.fill("shelf", "SAV")
await a.record("revenu")
await has(".note.owned", "Ne pas effacer", "Mme Exemple")
check(!/À effacer|Jamais effacé/.test(await has(".card", "En SAV", "Sous garantie")), "it is to be wiped")
await a.open("Tester")
await a.record("tout marche")
await p.look("device-after-sales")
await says("Rendu à Mme Exemple aujourd'hui, avec ses fichiers")
await a.record("rendu")
await has(".steps", "Rendu")
check(!life("DEV5490A17").alarms.length, "a hand-back raises an alarm")

// --- after-sales again: replaced ---

await a.open("Reprendre")
await a.choose("SAV")
await a.record("revenu")
await page.getByRole("link", { name: "Remplacer…" }).click()
await page.locator("[name=with]").fill("DEV5490B28")
await p.look("device-replace")
await page.getByRole("button", { name: "Continuer" }).click()
await page.locator("form.act").waitFor()
await says("remis en remplacement à Mme Exemple, 89,50 €, ménage modeste, " +
	"en remplacement de l'appareil DEV5490A17, garantie 12 mois")
await a.record("en remplacement de l'appareil DEV5490A17")
await has(".facts", "PropriétaireMme Exemple")
check(!life("DEV5490A17").in_repair && life("DEV5490A17").data === "to_erase", "the replaced device is still its user's")
await page.locator("#said").getByRole("button", { name: "Annuler" }).click()
await page.locator("#said").getByText("annulé").waitFor()
check(life("DEV5490A17").in_repair && life("DEV5490B28").state !== "distributed", "half a replacement is undone")

// --- a shelf goes with its undo; a lock; an overdue loan ---

await p.go("/device/DEV5490C39?act=stored")
await a.fill("shelf", "C7")
await a.fill("day", day(-9))
await a.record("étagère C7")
await page.locator("#said").getByRole("button", { name: "Annuler" }).click()
await page.locator(".timeline .undone").waitFor()
check(!(await has(".facts")).includes("C7"), "an undone shelf is shown")
await page.locator(".timeline").getByRole("button", { name: "Rétablir" }).click()
await page.locator(".facts").getByText("étagère C7").waitFor()
await a.open("Signaler un verrou")
await a.choose("Windows Autopilot")
await a.record("verrouillé, Windows Autopilot")
check(!(await has(".card", "Verrouillé", "À déverrouiller")).includes("Prêt"), "a locked device is ready")
await p.look("device-locked")
await p.go("/devices?step=ready")
check(!(await p.text()).includes("DEV5490C39"), "a locked device is listed as ready")
await p.go("/device/DEV5490C39")
await a.open("Lever le verrou")
await a.record("déverrouillé")
await has(".head", "Prêt")
await a.open("Prêter")
await a.fill("person", "M. Haddad")
await a.choose("ménage modeste")
await a.fill("day", day(-8))
await a.fill("due", day(-9))
await says("précède le jour du prêt")
await a.fill("due", day(-2))
await a.record(`à rendre le ${french(-2)}`)
await has(".facts", "EmprunteurM. Haddad", "En retard")

// --- a failed erasure of a device that nobody received ---

record({ kind: "data_erased", serial: "DEVFAIL063", maker: "HP", "medium.type": "hdd", level: "clear",
	technique: "overwrite", tool: "nwipe", verification: "full", result: "failure" })
await p.go("/device/DEVFAIL063")
await has(".note.loud", "Effacement raté")
check(!await page.locator(".steps .ok").count(), `a stage counts as done: ${await has(".steps")}`)
await p.look("device-failed")

await p.close()
console.log("a device's page names its donor and its user, and any action has a date")
