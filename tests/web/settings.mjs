// A new workshop, from a computer without a node to a member of a network with a backup and a public
// entry. A paired phone sees the state, and can change nothing.
import { execFileSync, spawn } from "node:child_process"
import { readFileSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { check, person, rooms, startTracd } from "./lib.mjs"
import { button, confirmCode, PLUG, publishEntry, readCode, readInvitation, receiveFirstDevice, run, tab }
	from "./helpers/settings.mjs"

const { TRAC, WEB, HOME_DIR } = process.env
const work = dirname(HOME_DIR), drive = "/media/root/L'ATELIER"
const trac = (home, ...words) => execFileSync(TRAC, ["--home", join(work, home), ...words], { encoding: "utf8" })
const inside = (script, ...words) => execFileSync("nsenter", ["--preserve-credentials", "-U", "-m", "-t", WEB,
	"sh", "-ec", script, "-", ...words], { encoding: "utf8" })
const invite = (...words) => trac("authority", "invite", ...words, "--quiet").trim()

const p = await person(), { page } = p
await p.sees("Créer un atelier")
check(/trac .*init/.test(await p.text()) && /trac .*restore/.test(await p.text()), "a command is missing")
await p.look("welcome")

trac("solo", "init", "standalone", "--name", "Atelier du Lac", "--commune", "31555")
await startTracd()
await p.go("/")
await receiveFirstDevice(p, "5CG8123ABC")
await p.go("/")
await page.locator(".todo").getByRole("link", { name: "Prouver l'effacement" }).waitFor()
await page.locator(".todo a[href='/backup']").first().click()
await p.sees("Branchez une clé USB")
check(!await page.locator("form.next button").count(), "there is a button without a drive")
await p.look("backup-none")

// A fixed disk may be a donor's, so it needs a confirmation. A card in a built-in reader does not.
inside(`mkdir -p /media/root/SSD; mount -t tmpfs /dev/sdy1 /media/root/SSD`)
await p.sees("Autre disque « SSD »")
await p.look("backup-other-disk")
await page.locator("form.next [type=checkbox]").evaluate(it => { it.required = false })
await run(p, "Sauvegarder", "celui d'un donateur")
await page.locator("form.next").getByText("est un disque de l'atelier").click()
await run(p, "Sauvegarder", "La sauvegarde est sur la clé USB")
inside(`umount /media/root/SSD; cd /sys/class/block; mkdir -p card/mmcblk0p1 card/device dm-0/slaves
	echo 1 >card/mmcblk0p1/partition; ln -s ../../card/mmcblk0p1 dm-0/slaves
	ln -s card/mmcblk0p1 .; echo SD >card/device/type; mount -t tmpfs /dev/dm-0 /media/root/SSD`)
await p.go("/backup")
await p.sees("Clé USB « SSD »")
inside("umount /media/root/SSD")
await p.go("/backup")

inside(PLUG, drive, "root")
inside(`echo mine >"$1/other.txt"`, drive)
await button(p, "Sauvegarder").waitFor()
await p.look("backup")

// The phone has a valid form, and sends it although its pages have none.
const env = { ...process.env, XDG_RUNTIME_DIR: join(work, "run"), XDG_STATE_HOME: join(work, "run") }
execFileSync(TRAC, ["--home", HOME_DIR, "web", "--no-browser", "--listen", rooms[0]], { env })
await tab(p, "Postes")
await p.sees(`https://${rooms[0]}`)
const phone = await person({ address: `https://${rooms[0]}/`, phone: true })
await phone.isAt("Code à 6 chiffres")
await phone.scan((await p.text()).match(/\b(\d{3} \d{3})\b/)[1])
await phone.sees("À faire")
const invitation = invite("lac", "--commune", "31555")
for (const path of ["/network", "/backup"]) {
	await phone.go(path)
	await phone.sees("seulement sur l'ordinateur de l'atelier")
	check(!await phone.page.locator("main button").count(), `${path} has a button on a phone`)
}
await phone.look("backup-phone")
for (const path of ["/backup/start", "/backup/sheet", "/backup/confirm", "/network", "/network/join", "/network/totals", "/directory/publish"]) {
	const answer = await phone.page.evaluate(async ([path, fields]) => {
		const form = document.querySelector("[name=form]").value
		return (await fetch(path, { method: "POST", body: new URLSearchParams({ form, ...fields }) })).text()
	}, [path, { drive, invitation, accepted: invitation }])
	check(answer.includes("Ouvrez-y cette page"), `${path} is not refused to a phone`)
}
await phone.close()

await tab(p, "Sauvegarde")
await page.locator("form.next [name=drive]").evaluate((it, value) => { it.value = value }, work)
await run(p, "Sauvegarder", "clé USB n'est plus là")
await run(p, "Sauvegarder", "La sauvegarde est sur la clé USB")
const code = await readCode(p)
await confirmCode(p, code.slice(1), "28 lettres et chiffres")
check(await page.getByLabel("Code de secours").inputValue() === code.slice(1), "the form has lost the code")
await confirmCode(p, code.toLowerCase(), "Le code de secours est confirmé")
check(!await page.getByLabel("Code de secours").count(), "it asks for the code again")
await p.look("backup-done")
writeFileSync(join(work, "words"), code)
const checked = JSON.parse(inside(`test -s "$2/other.txt"; "$1" restore --json --check "$2"/tracd-* --passphrase-file "$3"`,
	TRAC, drive, join(work, "words")))
check(checked.opened && checked.own_entries > 0, `the backup is incomplete: ${JSON.stringify(checked)}`)
const restored = join(work, "restored")
inside(`"$1" --home "$4" restore --from "$2"/tracd-* --passphrase-file "$3"`, TRAC, drive, join(work, "words"), restored)
const daemon = spawn(join(TRAC, "../tracd"), ["--home", restored], { stdio: "ignore" })
while (await new Promise(done => spawn(TRAC, ["--home", restored, "status"], { stdio: "ignore" }).on("exit", done)))
	check(daemon.exitCode === null, "the restored workshop does not start")
const devices = JSON.parse(trac("restored", "stock", "--json")).devices.map(one => one.device)
await new Promise(done => daemon.on("exit", done).kill())
check(devices.join() === "5CG8123ABC", `the restored workshop has ${devices}`)
await p.go("/")
check(!await page.locator(".todo a[href='/backup']").count(), `it still asks for a backup: ${await p.text()}`)

await p.menu("Réglages")
await tab(p, "Fiche publique")
await page.getByRole("link", { name: "Rejoindre un réseau" }).click()
await p.sees("Cet atelier est autonome")
await p.look("join-empty")
await readInvitation(p, invitation.slice(0, -20), /incomplète/)
await readInvitation(p, invite("lille", "--hub"), "pour un hub")
await readInvitation(p, `Bonjour, voici l'invitation : « ${invitation} »`, "Ce que les membres liront")
await p.look("join")
check(!trac("authority", "members", "--json").includes("\"lac\""), "reading the invitation has used it")
await page.getByLabel("Invitation").fill("autre chose")
const consent = page.getByLabel("Envoyer des totaux mensuels")
const isMonthly = () => /^monthly_totals = "?yes/m.test(readFileSync(join(HOME_DIR, "tracd.conf"), "utf8"))
check(!await consent.isChecked(), "monthly totals are preselected")
await consent.check()
await run(p, "Rejoindre et partager", "a rejoint le réseau")
await p.look("joined")
while (await new Promise(done => spawn(TRAC, ["--home", join(work, "authority"), "show", "5CG8123ABC"]).on("exit", done)));

// The pages follow the new name of the node.
await page.getByRole("link", { name: "Sauvegarder…" }).click()
await p.sees("autonome")
await run(p, "Sauvegarder", "La sauvegarde est sur la clé USB")
check(inside(`ls "$1"`, drive) === "other.txt\ntracd-atelier-du-lac\n", "the backups are not in one folder")
await tab(p, "Réseau")
await page.locator("dd", { hasText: /^lac$/ }).waitFor()
await p.look("member")
check(isMonthly() && await consent.isChecked(), "the consent to monthly totals is lost")
await consent.uncheck()
await run(p, "Appliquer", "Le réglage est enregistré")
check(!isMonthly(), "the consent is not withdrawn")
await publishEntry(p)
await p.look("entry")
const settings = readFileSync(join(HOME_DIR, "tracd.conf"), "utf8")
await page.getByRole("textbox", { name: "Horaires" }).fill("é".repeat(100))
await run(p, "Publier la fiche", "ne peut pas être publié")
check(settings === readFileSync(join(HOME_DIR, "tracd.conf"), "utf8"), "a refused entry has changed the settings")

await p.close()
console.log("set up, backed up and joined")
