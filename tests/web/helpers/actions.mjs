// Helpers for the forms of actions, on the page of a device and on the tray.
import { execFileSync } from "node:child_process"

const { env } = process

export const trac = (...words) => JSON.parse(execFileSync(env.TRAC, ["--home", env.HOME_DIR, ...words, "--json"]))
export const life = device => trac("show", device).devices[0]
export const plain = text => text.replace(/\s+/g, " ").trim()

// The date at the workshop so many days from now, as a date field has it.
export const day = offset => new Date(Date.now() + offset * 86400000).toLocaleDateString("sv", { timeZone: "Europe/Paris" })

export function actions({ page }) {
	const record = page.locator("main .record")
	const sentence = async () => {
		await page.waitForFunction(() => !document.querySelector("[aria-busy=true]"))
		return plain(await record.locator("p").innerText())
	}
	return {
		sentence,
		// Opens the form of an action, also from "Autres actions".
		open: async name => {
			const link = page.locator("main .next").getByRole("link", { name: `${name}…`, exact: true })
			await page.waitForFunction(() => !document.body.ariaBusy)
			if (!await link.count())
				await page.getByText(/Autres actions|Other actions/).click()
			await link.first().click()
			await page.locator("form.act").waitFor()
		},
		choose: async (...words) => {
			for (const word of words)
				await page.locator("form.act .chips").getByText(word, { exact: true }).first().click()
		},
		fill: (name, value) => page.locator(`[name="a.${name}"]`).fill(value),
		// Presses the button, and waits until the page confirms these words.
		record: async words => {
			await record.getByRole("button", { name: /Enregistrer|Record/ }).click()
			await page.locator("#said").getByText(words).waitFor()
		},
	}
}
