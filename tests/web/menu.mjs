// The actions that the menu omits are reached through another form, and through their addresses.
// A loan is extended, and waste is recorded by weight.
import { actions, day, life, trac } from "./helpers/actions.mjs"
import { check, person, record } from "./lib.mjs"

const DEVICES = ["MNU0AAAA1", "MNU0BBBB2", "MNU0CCCC3", "MNU0DDDD4"], [SOLD, RENTED, LENT, GIVEN] = DEVICES
record(...DEVICES.flatMap(serial => [
	{ kind: "received", serial, maker: "HP", origin: "external", donor_type: "company", device_type: "laptop" },
	{ kind: "data_erased", serial, maker: "HP", "medium.type": "ssd", level: "purge", technique: "block_erase",
		tool: "nwipe", verification: "full", result: "success" }]))

const p = await person(), { page } = p
const { open, choose, fill, sentence, record: submit } = actions(p)
const last = device => life(device).events.at(-1)
const kinds = device => life(device).events.map(event => event.kind).join(" ")
const switchTo = async name => {
	await page.locator("form.act .tabs").getByRole("link", { name, exact: true }).click()
	await page.locator("form.act [aria-current]", { hasText: name }).waitFor()
}

// --- the menu ---

await p.go(`/device/${SOLD}`)
const listed = await page.locator(".groups a").evaluateAll(all => all.map(it => new URL(it.href).searchParams.get("act")))
for (const act of ["sold_dear", "rented", "sorted", "graded", "installed"]) {
	check(listed.length > 10 && !listed.includes(act), `the menu lists ${act}: ${listed}`)
	await p.go(`/device/${SOLD}?act=${act}`)
	check(await page.locator("form.act [name=act]").inputValue() === act, `the address of ${act} opens another form`)
}
await p.go(`/device/${SOLD}?act=tested`)
await switchTo("Examiner")
await submit(SOLD)
check(last(SOLD).kind === "audited" && !kinds(SOLD).includes("tested"), `an examination records: ${kinds(SOLD)}`)

// --- one form declares a tray ready ---

trac("record", "tested", ...DEVICES, "failed=0")
await p.go("/tray?act=ready")
for (const device of [SOLD, RENTED, LENT]) {
	await p.scan(device)
	await page.locator(".last").getByText(device).waitFor()
}
await choose("A")
await fill("system", "Linux Mint")
await fill("version", "22")
await choose("libre")
check((await sentence()).includes("grade A, Linux Mint 22"), `the sentence is: ${await sentence()}`)
await p.look("ready")
await submit("grade A, Linux Mint 22")
await page.locator("#said").getByRole("button", { name: "Annuler" }).click()
await page.locator("#said").getByRole("button", { name: "Rétablir" }).click()
await page.locator("#said").getByRole("button", { name: "Annuler" }).waitFor()
for (const device of [SOLD, RENTED, LENT]) {
	const body = kind => life(device).events.findLast(event => event.kind === kind).body
	check(/os_installed graded refurbished_declared/.test(kinds(device)), `${device}: ${kinds(device)}`)
	check(body("graded").grade === "a" && body("os_installed").system === "Linux Mint" &&
		body("os_installed").version === "22" && body("os_installed").licence === "free_software", `${device} has other facts`)
}
await p.go(`/device/${GIVEN}?act=ready`)
await submit(GIVEN)
check(!/graded|os_installed/.test(kinds(GIVEN)), `a grade or a system is invented: ${kinds(GIVEN)}`)
check(trac("stock", "--step", "ready").devices.length === 4, "not all devices are ready")
await open("Attribuer un grade")

// --- a market sale, a rental, and a gift to a partner ---

for (const [device, host, tab, mode] of [[SOLD, "Vendre", "Vendre au prix du marché", "market_sale"], [RENTED, "Prêter", "Louer", "rental"]]) {
	await p.go(`/device/${device}`)
	await open(host)
	await switchTo(tab)
	await choose("école, mairie")
	if (device === SOLD)
		await fill("price_cents", "250")
	await p.look(mode)
	await submit(device)
	check(last(device).body.mode === mode, `${tab} records ${last(device).body.mode}`)
}
await p.go(`/device/${GIVEN}?act=given`)
await fill("person", "Secours populaire")
await page.locator("form.act .chips label").first().click()
await page.locator(".settled summary").click()
await choose("intermédiaire")
await fill("extras", "2 chargeurs")
check(/comme intermédiaire.*avec 2 chargeurs/.test(await sentence()), `the sentence is: ${await sentence()}`)
await p.look("gift")
await submit("comme intermédiaire")

// --- a loan ---

trac("record", "lent", LENT, "recipient_type=final_user", "public=low_income", "department=31", "person=Awa Sy", `due=${day(10)}`)
const due = () => trac("stock", "--step", "lent").devices.find(one => one.device === LENT).due
const save = () => page.locator("main .record button").click()
await p.go(`/device/${LENT}`)
await page.locator("main .badge").getByText("Prêté", { exact: true }).waitFor()
await p.look("lent")
await page.getByRole("link", { name: "Prolonger le prêt…" }).click()
await fill("due", day(-3))
await save()
await p.sees(/date de retour/i)
await page.locator("main .note.warn").waitFor()
await fill("due", day(40))
await p.look("extend")
await save()
await page.waitForURL(`**/device/${LENT}`)
check(due() === day(40) && kinds(LENT).match(/made_available/g).length === 1, `due on ${due()} after ${kinds(LENT)}`)
await page.locator("main li", { hasText: "Awa Sy" }).hover()
await page.getByRole("link", { name: /Corriger.*Awa Sy/ }).click()
check(await page.locator("[name='a.due']").inputValue() === day(40), "the correction of a loan lacks its due date")
await fill("due", day(50))
await fill("person", "Awa Sylla")
await p.look("correct-loan")
await save()
await page.waitForURL(`**/device/${LENT}`)
await p.sees("Awa Sylla")
check(due() === day(50), `after the correction, it is due on ${due()}`)
trac("edit", life(LENT).events.find(e => e.kind === "made_available" && !e.notes.includes("corrected")).reference, "public=everyone")
check(due() === day(50), `another correction of the loan has set its due date back to ${due()}`)

// --- waste by weight ---

await p.go("/tray")
await page.getByRole("button", { name: "Vider" }).click()
await page.getByRole("link", { name: "Filière DEEE…" }).click()
await fill("weight_grams", "620,5")
await fill("recipient", "ecologic")
await p.look("waste")
await page.locator("#waste button").click()
await page.locator("#said").getByText(/620,5\s*kg/).waitFor()
const waste = JSON.stringify(trac("indicators", "I21k").figures)
check(waste.includes("620500"), `the indicator of waste is: ${waste}`)
await p.close()
console.log("a short menu reaches every action")
