// An action that does not fit its device is recorded only after a confirmation, also on the tray.
import { actions, day, life } from "./helpers/actions.mjs"
import { check, person, record } from "./lib.mjs"

const WORDS = {
	fr: { risk: "j'accepte le risque", lent: "toujours prêté", unknown: "n'est pas arrivé ici", again: "déjà enregistrée ce jour-là",
		tested: "testé", none: "Aucune étape suivante" },
	en: { risk: "I accept the risk", lent: "still lent", unknown: "has not arrived here", again: "already recorded on that day",
		tested: "tested", none: "No next step" },
}
const count = (device, kind) => life(device).events.filter(e => e.kind === kind).length
const p = await person(), { page } = p, a = actions(p)

for (const [lang, words] of Object.entries(WORDS)) {
	await p.go(`/?lang=${lang}`)
	const [lent, first, second, waste] = ["LEN1", "BEN2", "CUT3", "WAS4"].map(name => `5CG${lang.toUpperCase()}77${name}`)
	const box = page.locator("form.act .chips label", { hasText: words.risk })
	const asks = reason => box.filter({ hasText: reason }).waitFor()
	const send = () => page.locator("main .record button").click()
	record(...[lent, first, second, waste].map(serial => ({ action: "received", serial, maker: "HP", type: "laptop", date: day(-9) })),
		{ action: "lent", serial: lent, public: "low_income", date: day(-5) }, { action: "recycled", serial: waste },
		{ action: "tested", serial: first, failed: "0" })

	await p.go(`/device/${lent}?act=received`)
	await asks(words.lent)
	await page.locator(".note a[href$='act=returned']").waitFor()
	await p.look(`misfit-lent-${lang}`)
	await p.go(`/device/PF9${lang.toUpperCase()}QZ4K8?act=wiped&thing=device`)
	await asks(words.unknown)
	await p.go(`/device/${waste}`)
	await p.sees(words.none)
	await p.look(`misfit-waste-${lang}`)

	// The values of an action are known only when it is sent.
	await p.go(`/device/${first}?act=tested`)
	check(!await box.count(), "a second test is questioned before its result is known")
	await send()
	await asks(words.again)
	await p.look(`misfit-again-${lang}`)
	check(count(first, "tested") === 1, "the test is recorded twice without a confirmation")
	await box.click()
	await a.record(new RegExp(words.tested, "i"))
	check(count(first, "tested") === 2, "the confirmed test is not recorded")

	await p.go("/tray?act=tested")
	for (const code of [first, second]) {
		await p.scan(code)
		await page.locator(".last").getByText(code, { exact: true }).waitFor()
	}
	await send()
	await asks(words.again)
	await p.look(`misfit-tray-${lang}`)
	check(count(second, "tested") === 0, "a part of the tray is recorded")
	await box.click()
	await a.record(new RegExp(words.tested, "i"))
	check(count(second, "tested") === 1, "the confirmed tray is not recorded")
	await page.getByRole("button", { name: /Vider|Empty/ }).click()
	await page.locator(".load li").first().waitFor({ state: "detached" })
}
await p.close()
