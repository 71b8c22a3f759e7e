// A wrong value gets its message in its form, which keeps what was typed, in both languages.
import { trac } from "./helpers/actions.mjs"
import { check, person, record } from "./lib.mjs"

const SERIAL = "5CG8123ABC"
trac("record", "received", SERIAL, "type=laptop", "donor=Garage Morel", "donor_type=company")
record({ kind: "data_erased", serial: SERIAL, result: "success" })
const p = await person(), { page } = p

// fields: the typed values, by the names of the inputs. The last one is wrong.
async function refuses(address, fields, words, lang) {
	await p.go(`${address}${address.includes("?") ? "&" : "?"}lang=${lang}`)
	const inputs = Object.keys(fields).map(name => page.locator(`main [name="${name}"]:not([type=hidden])`).first())
	await page.evaluate(() => document.querySelectorAll("main details").forEach(fold => { fold.open = true }))
	for (const [i, value] of Object.values(fields).entries())
		await inputs[i].fill(value)
	await inputs.at(-1).evaluate(input => {
		input.form.noValidate = true
		input.form.requestSubmit([...input.form.elements].find(one => one.type === "submit"))
	})
	await p.sees(words[lang]).catch(async () => check(false, `${address}: no "${words[lang]}": ${await p.text()}`))
	for (const [i, value] of Object.values(fields).entries()) {
		check(await inputs[i].isVisible(), `${address}: the form is gone: ${await p.text()}`)
		check(await inputs[i].inputValue() === value, `${address}: the form has lost "${value}"`)
	}
}

for (const lang of ["fr", "en"]) {
	const number = { fr: "ni un SIRET", en: "neither a SIRET" }
	await refuses("/donors/Garage%20Morel", { name: "Garage Morel & fils", number: "1234" }, number, lang)
	await p.look(`wrong-number-${lang}`)
	await refuses("/devices?step=left&from=2026-06-01&add=to", { to: "2026-05-01" },
		{ fr: "dernier jour", en: "Swap the two dates" }, lang)
	await p.look(`wrong-dates-${lang}`)
	await refuses(`/device/${SERIAL}?act=sold`, { "a.price_cents": "quarante" }, { fr: "comme 15", en: "such as 15" }, lang)
	await p.look(`wrong-price-${lang}`)
	await refuses("/import", { path: "/no/such/folder" }, { fr: "/no/such/folder", en: "/no/such/folder" }, lang)

	await p.go("/")
	check(!await page.locator("#refusal").count(), "the message stays on later pages")
}

// The corrected form is saved.
await refuses("/donors/Garage%20Morel", { number: "1234" }, { en: "neither a SIRET" }, "en")
await page.locator("[name=number]").fill("35600000000048")
await page.getByRole("button", { name: "Save the donor" }).click()
await page.waitForURL("**/donors/35600000000048")
await p.close()
