// The tasks of the settings, as a manager does them. tests/web/settings.mjs and
// tests/installed/app.mjs share them.
import { check } from "../lib.mjs"


// A shell script that mounts a removable drive at "$1", as a desktop does for the user "$2".
export const PLUG = `mkdir -p "$1" /sys/class/block/disk/sdz1
	echo 1 >/sys/class/block/disk/sdz1/partition
	ln -sf disk/sdz1 /sys/class/block; echo 1 >/sys/class/block/disk/removable
	mount -t tmpfs -o "mode=700,uid=$(id -u "$2")" /dev/sdz1 "$1"`

export const button = (p, name) => p.page.getByRole("button", { name, exact: true })
export const tab = (p, name) => p.page.locator(".tabs").getByRole("link", { name }).click()

// Presses a button that starts a task, and waits for the words of its result.
export async function run(p, name, result) {
	const started = p.page.waitForRequest(request => request.url().includes("/task/"))
	await button(p, name).evaluate(() => document.querySelector("main").classList.add("before"))
	await button(p, name).click()
	await started
	await p.page.locator("main:not(.before) .note").first().waitFor()
	check((await p.text()).includes(result), `"${name}" does not answer "${result}": ${await p.text()}`)
}

export async function receiveFirstDevice(p, serial) {
	await p.sees("Trois étapes pour commencer")
	check(!/sauvegarde|Attendus/.test(await p.text()), `an empty workshop has a warning or figures: ${await p.text()}`)
	await p.look("empty-home")
	await p.scan(serial)
	await p.page.waitForURL(`**/device/${serial}*`)
	await p.go(`/device/${serial}?act=received`)
	await p.page.locator(".chips").getByText("entreprise").click()
	await p.page.locator(".chips").getByText("ordinateur portable").click()
	await p.page.locator(".record button").click()
	await p.page.locator("#said").getByText(serial).waitFor()
}

// Reads the code from its sheet, and returns to the tab.
export async function readCode(p) {
	await button(p, "Afficher la fiche").click()
	await p.sees("Fiche de secours")
	await p.look("recovery-sheet")
	const code = await p.page.locator("main code").innerText()
	await p.page.getByRole("link", { name: "Continuer" }).click()
	return code
}

export async function confirmCode(p, code, result) {
	await p.page.getByLabel("Code de secours").fill(code)
	await run(p, "Confirmer le code", result)
}

export async function readInvitation(p, text, result) {
	await p.page.getByLabel("Invitation").fill(text)
	await button(p, "Lire").click()
	await p.sees(result)
}

// The quotation marks and the dollar sign have a meaning in tracd.conf.
export const HOURS = "Le \"mardi\", de 9 h à 17 h # ${HOME}"

export async function publishEntry(p) {
	await tab(p, "Fiche publique")
	await p.page.getByLabel("Portables").check()
	await p.page.getByLabel("Écrans").check()
	await p.page.getByRole("textbox", { name: "Contact" }).fill("atelier@example.org")
	await p.page.getByRole("textbox", { name: "Horaires" }).fill(HOURS)
	await p.page.getByLabel("Publier le contact").check()
	await run(p, "Publier la fiche", "La fiche est enregistrée")
	const card = await p.page.locator("section.card").innerText()
	check(["Portables et écrans", "atelier@example.org", HOURS].every(it => card.includes(it)), `the entry is wrong: ${card}`)
}
