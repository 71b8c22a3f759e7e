// What marie does on the booted machine of app.sh. trac init is her only command.
import { execFileSync, spawn } from "node:child_process"
import { check, person } from "../web/lib.mjs"
import { button, confirmCode, PLUG, publishEntry, readCode, readInvitation, receiveFirstDevice, run, tab }
	from "../web/helpers/settings.mjs"

const { MACHINE, DRIVE, INVITATION } = process.env
const enter = ["-t", MACHINE, "-a", "env", "-i", "PATH=/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL=C.UTF-8"]
const root = (script, ...words) => execFileSync("nsenter", [...enter, "sh", "-ec", script, "-", ...words], { encoding: "utf8" })

// Her session began before trac init, so it never has the group tracd. setsid makes the application a
// child of the machine's init: a machine cannot power off while a process outside it has a child inside.
async function openFromMenu() {
	const web = spawn("nsenter", [...enter, "HOME=/home/marie", "setsid", "--fork", "setpriv", "--reuid=marie",
		"--regid=marie", "--clear-groups", "trac", "web", "--no-browser", "--json"], { stdio: ["ignore", "pipe", "inherit"] })
	const said = await new Promise((told, failed) => {
		web.stdout.once("data", told)
		web.stdout.once("end", () => failed(new Error("trac web has ended")))
	})
	web.stdout.destroy()
	return person({ address: JSON.parse(said).address })
}

const first = await openFromMenu()
await first.sees("sudo trac init")
await first.look("installed-welcome")
await first.close()
root(`runuser -u marie -- sudo trac init standalone --name 'Atelier du Lac' --commune 31555`)

const p = await openFromMenu(), { page } = p
await receiveFirstDevice(p, "5CG8123ABC")
await p.menu("Réglages")
await p.sees("Branchez une clé USB")
root(`mount -t tmpfs none /sys/class/block; ${PLUG}`, DRIVE, "marie")
await button(p, "Sauvegarder").waitFor()

// The machine has no desktop to ask for the password, so polkit refuses. A rule then stands for it.
await run(p, "Sauvegarder", "mot de passe d'un administrateur")
check(!root(`ls "$1"`, DRIVE), "something was written without authorisation")
root(`echo "$1" >/etc/polkit-1/rules.d/10-marie.rules; systemctl restart polkit`, `polkit.addRule(function(action, subject) {
	if (subject.user == "marie" && action.id.indexOf("org.tracd.admin.") == 0) return polkit.Result.YES })`)
await page.getByRole("link", { name: "Réessayer" }).click()
await run(p, "Sauvegarder", "La sauvegarde est sur la clé USB")
check(!(await p.text()).includes("ne sont pas dans la sauvegarde"), await p.text())
const code = await readCode(p)
await confirmCode(p, code, "Le code de secours est confirmé")
root(`echo "$1" >/srv/code`, code)
await p.sees("sur « CLE »")

await tab(p, "Réseau")
await readInvitation(p, INVITATION, "Ce que les membres liront")
await run(p, "Rejoindre et partager", "a rejoint le réseau")
await page.getByRole("link", { name: "Sauvegarder…" }).click()
await publishEntry(p)
await page.getByRole("textbox", { name: "Horaires" }).fill("é".repeat(100))
await run(p, "Publier la fiche", "ne peut pas être publié")
await p.menu("Réglages")
await p.sees("autonome")
await run(p, "Sauvegarder", "La sauvegarde est sur la clé USB")
await p.go("/")
await p.sees("En priorité")
check(!await page.locator(".todo a[href='/backup']").count(), `it still asks for a backup: ${await p.text()}`)
await p.close()
