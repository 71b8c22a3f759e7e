// One device from the van to the customer, as a volunteer does it: each act is pressed, seen before and
// after, and taken back when it was wrong. What the numbers cannot tell is asked.
import { spawnSync } from "node:child_process"
import { actions } from "./helpers/actions.mjs"
import { check, person, record } from "./lib.mjs"

const { TRAC, HOME_DIR } = process.env
const show = device => spawnSync(TRAC, ["--home", HOME_DIR, "show", "--json", device], { encoding: "utf8" }).stdout
const life = device => JSON.parse(show(device)).devices[0]
const events = device => life(device).events.filter(event => !(event.notes || []).includes("corrected"))

const p = await person(), { page } = p
const at = selector => page.locator(selector)
const scan = async device => {
	await p.scan(device)
	await page.waitForURL(url => url.pathname === `/device/${encodeURIComponent(device)}`)
	await p.text()
}
const press = name => at("main").getByRole("button", { name }).first().click()
const open = async name => {
	await at("main").getByRole("link", { name, exact: true }).first().click()
	await at("form.act").waitFor()
}
const choose = async (...words) => {
	for (const word of words)
		await at("form.act .chips").getByText(word, { exact: true }).first().click()
}
const recorded = words => at("#said").getByText(words).waitFor()
const { sentence } = actions(p)

// --- from the van to the customer ---

await scan("5CG8123ABC")
await p.look("scan-new")
await open("Recevoir…")
check((await sentence()).startsWith("Il manque"), "the button does not say what is missing")
await press("Enregistrer")
check(await at("form.act").count() === 1 && !life("5CG8123ABC"), "it was recorded without an answer")
await at("[name='a.person']").fill("Mme Vasseur")
await choose("particulier")
check(!await at("[name='a.donor']").isVisible(), "the number of a private person is asked for")
await choose("ordinateur portable")
check(await sentence() === "Sera enregistré Ordinateur portable 5CG8123ABC, reçu de Mme Vasseur, particulier",
	`the sentence is: ${await sentence()}`)
await p.look("scan-received")
await press("Enregistrer")
await recorded("ordinateur portable 5CG8123ABC, reçu de Mme Vasseur, particulier")
check(!JSON.stringify(life("5CG8123ABC")).includes("Vasseur"), "a name has left the workshop")
await p.look("scan-recorded")

// one more of hers: one press
await scan("5CG8123ABD")
await p.sees("Reçu de Mme Vasseur, particulier, ordinateur portable")
await press("comme le précédent")
await recorded("5CG8123ABD")
check(events("5CG8123ABD")[0].body.device_type === "laptop", "it is no laptop")

await open("Effacer…")
check(!await at("[data-needed] :checked").count() && (await sentence()).startsWith("Il manque"), "its wipe is taken for good")
await choose("réécriture", "complète", "réussi")
await p.look("scan-wipe")
await press("Enregistrer")
await recorded("effacé")
await press("Enregistrer")
await recorded("testé, tout marche")
await p.sees("Déclaré reconditionné, garantie 6 mois")
await press("Enregistrer")
await recorded("garantie 6 mois")
await open("Vendre…")
await at("[name='a.person']").fill("M. Haddad")
await choose("ménage modeste")
await at("[name='a.price_cents']").fill("90")
check((await sentence()).includes("vendu à M. Haddad"), `the sentence is: ${await sentence()}`)
await p.look("scan-sale")
await press("Enregistrer")
await recorded("vendu à M. Haddad")
check(life("5CG8123ABD").state === "distributed", "it is not sold")

// it was another one: taken back, and restored
await at("#said").getByRole("button", { name: "Annuler" }).click()
await recorded("annulé")
check(life("5CG8123ABD").state !== "distributed", "the sale still counts")
await at("#said").getByRole("button", { name: "Rétablir" }).click()
await p.page.waitForFunction(() => document.querySelectorAll(".steps .ok").length === 5)
check(life("5CG8123ABD").state === "distributed", "the sale does not count again")

// « où est l'ordinateur de M. Haddad ? », and an act of any day is taken back
await at("#code").fill("où est l'ordinateur de M. Haddad ?")
await page.keyboard.press("Enter")
await p.sees("vendu à M. Haddad")
await p.look("scan-person")
await p.go("/acts")
await at(".history li").filter({ hasText: "reçu de Mme Vasseur" }).first().getByRole("button", { name: "Annuler" }).click()
await page.getByRole("button", { name: "Annuler quand même" }).click()
await at(".history li.undone").filter({ hasText: "Mme Vasseur" }).waitFor()
await p.look("scan-acts")
await at("#said").getByRole("button", { name: "Rétablir" }).click()
await at(".history li.undone").filter({ hasText: "5CG8123ABD, reçu" }).waitFor({ state: "detached" })
await scan("5CG8123ABD")

// any line of its life
await at(".timeline li").filter({ hasText: "déclaré" }).getByRole("button", { name: "Annuler" }).click()
await p.sees("Rien n'est encore annulé")      // the sale depends on it
await press("Annuler quand même")
await p.page.waitForFunction(() => document.querySelectorAll(".undone").length === 1)

// --- who looks records nothing, and a half answered form is there again ---

await scan("5CG8123ABC")
await open("Effacer…")
await choose("réussi")
await scan("5CG8123ABD")
await scan("5CG8123ABC")
await at("form.act").waitFor()
check(await at("[data-needed] :checked").count() === 1, "what was answered is gone")
await at(".record").getByText("Fermer").click()
await at("form.act").waitFor({ state: "detached" })
check(events("5CG8123ABC").length === 1, "looking at a device recorded something")

// --- printed cards choose, and press nothing ---

await p.scan("TRAC-DATA-ERASED")
await at("form.act").waitFor()
await p.scan("TRAC-SEND")
await p.text()
check(events("5CG8123ABC").length === 1, "a card recorded something")

// --- two people, one device; and an answer that is lost ---

const hidden = await at("form.act").evaluate(form => [...new FormData(form)].filter(([name]) => !name.startsWith("a.")))
const wipe = [...hidden, ["a.technique", "overwrite"], ["a.verification", "full"], ["a.result", "success"]]
record({ kind: "stocked", serial: "5CG8123ABC", place: "shop" })
const send = body => page.evaluate(async body => (await fetch("/act", { method: "POST", body: new URLSearchParams(body) })).text(), body)
check((await send(wipe)).includes("enregistrer autre chose"), "a device that has changed is not told")
check(events("5CG8123ABC").length === 2, "something was recorded of a device that had changed")
await p.go("/device/5CG8123ABC?act=wiped")
const again = (await at("form.act").evaluate(form => [...new FormData(form)].filter(([name]) => !name.startsWith("a."))))
	.concat([["a.technique", "overwrite"], ["a.verification", "full"], ["a.result", "success"]])
await Promise.all([send(again), send(again), send(again)])
await send(again)
check(events("5CG8123ABC").length === 3, "one press recorded it several times")

// /look knows the fields of /act, and records nothing
await page.evaluate(async body => (await fetch("/look", { method: "POST", body: new URLSearchParams(body) })).text(),
	[...again, ["code", "5CG8123ABC"], ["act", "wiped"]])
check(events("5CG8123ABC").length === 3, "/look has recorded something")

// --- what was misread, and what is no device ---

await scan("5CG8I23ABC")
await p.sees("Est-ce 5CG8123ABC")
await p.look("scan-alike")
await page.getByRole("link", { name: "Oui, c'est lui" }).click()
await page.waitForURL("**/device/5CG8123ABC")
await scan("3017620422003")
await p.sees("le code du modèle")
await p.scan("WX71A55K1201")
await p.sees("Qu'est-ce que c'est")
await page.getByRole("link", { name: "Disque seul" }).click()
await p.look("scan-loose")

// --- which of two disks was wiped ---

const PC = "PF0TWO01", SSD = "S4EUNX0M715", HDD = "WD-WCC6Y4"
record({ kind: "received", serial: PC, maker: "HP", origin: "external", donor_type: "company", device_type: "laptop" },
	{ kind: "identified", serial: PC, maker: "HP", device_type: "laptop", medium: `${SSD}:ssd:256GB:Samsung MZ7LN256,${HDD}:hdd:1TB` })
await scan(PC)
await open("Effacer…")
check(!await at(`input[name="a.medium.serial"]:checked`).count(), "a disk is chosen beforehand")
await choose("réécriture", "complète", "réussi")
check((await sentence()).includes("Quel disque"), "it is not asked which disk was wiped")
await at("label").getByText("WD-WCC6Y4").click()
await p.look("scan-disks")
await press("Enregistrer")
await recorded(`${PC}, effacé`)
check(life(PC).data === "to_erase", "both disks count as wiped")

// --- what leaves with its data is said before ---

await page.getByText("Autres actions").click()
await open("Donner…")
await p.sees("jamais effacé")
await p.look("scan-doubtful")
await choose("ménage modeste")
check((await sentence()).includes("malgré l'avertissement"), "the risk needs no confirmation")
await at("label").getByText("j'accepte le risque").click()
await press("Enregistrer")
await recorded(`${PC}, donné`)

const wrong = p.wrong.filter(text => !text.includes("404"))
check(!wrong.length, wrong.join())
await p.close()
console.log("from the van to the customer: each act was pressed, seen, and could be taken back")
