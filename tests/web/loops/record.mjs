// Records the part of $MEMBER in a scenario through the pages of the app. The events that
// tests/loops has generated are only the script: they become lists, scans and answers.
// To keep a run short, only the first month of each action is done on the tray. The later months
// are imported from the workshop's own tracking sheet.
import { readFileSync } from "node:fs"
import { check } from "../lib.mjs"
import { addToReport, importList, importRequests, loadTray, p, recordOnTray } from "./pages.mjs"

const { MEMBER, TMPDIR } = process.env
let script = readFileSync(`${TMPDIR}/${MEMBER}.jsonl`, "utf8").split("\n").filter(Boolean).map(line => JSON.parse(line))

// Removes the events that a step records from the script, which must be empty in the end.
function take(test) {
	const taken = script.filter(test)
	script = script.filter(e => !test(e))
	return taken
}
const ofKind = (...kinds) => e => kinds.includes(e.kind)
function groups(list, key) {
	const all = new Map()
	for (const it of list)
		all.set(key(it), [...all.get(key(it)) ?? [], it])
	return [...all.values()]
}
const month = e => e.date.slice(0, 7)
const day = e => e.date.slice(0, 10)
const minute = e => e.date.slice(0, 16).replace("T", " ")
const pick = (e, names) => Object.fromEntries(names.filter(name => e[name]).map(name => [name, e[name]]))

// --- lists ---

const TYPE = { laptop: "Portable", desktop: "Unité centrale", screen: "Écran" }
const PUBLIC = { low_income: "modeste" }

const importPrescriptions = () => importRequests(take(ofKind("need_requested")).map(e => ({
	"N° de dossier": e.need, Prescripteur: "CCAS", "Matériel demandé": TYPE[e.device_type],
	Public: PUBLIC[e.public], "Date de la demande": day(e),
})))

async function importAnnouncements() {
	for (const e of take(ofKind("donation_announced"))) {
		const types = e.types.split(",").map(it => it.split(":")).flatMap(([type, count]) => Array(+count).fill(type))
		await importList(e.announced.split(",").map(it => it.split(":")).map(([, serial, maker], n) => ({
			"N° de série": serial, Marque: maker, Type: TYPE[types[n]], "N° de lot": e.lot, donor: e.donor,
		})), { kind: e.kind, donor_type: e.donor_type, date: day(e) })
	}
}

async function importDonations() {
	for (const list of groups(take(ofKind("received", "collected")), e => e.donor_type))
		await importList(list.map(e => ({
			"N° de série": e.serial, Marque: e.maker, Type: TYPE[e.device_type], "Date de collecte": day(e),
			"N° de lot": e.lot, donor: e.donor, "Mise en service": e.in_service_on, "Date de réforme": e.retired_on,
		})), { kind: "received", donor_type: list[0].donor_type })
}

// The columns of a tracking sheet have the names of the fields. The sender numbers each shipment,
// and the recipient copies that number from the delivery note.
const importTracking = events => importList(events.map(({ id, kind, date, serial, maker, ...fields }) => ({
	"Événement": kind, Date: minute({ date }), "N° de série": serial, Marque: maker, ...fields,
	id: kind === "transfer_sent" ? id : "",
})))

const importInventory = () => importTracking(take(ofKind("identified")))

// The list that Blancco exports. Its times have seconds, because 00:00 would stand for the whole day.
const importWipes = () => importList(take(ofKind("data_erased")).map(e => ({
	"Report Date": `${minute(e)}:30`, "System Serial": e.serial, "Disk Serial": e.medium.split(":")[0],
	"Erasure Standard": "NIST 800-88 Purge", "Erasure State": "Successful",
})))

// An adviser's households get their devices through a partner, who sends a list of them.
const households = script.filter(e => e.prescriber_type === "digital_adviser")
script = script.map(e => !households.includes(e) ? e : {
	...pick(e, ["kind", "serial", "maker", "mode", "public", "department"]),
	recipient_type: "intermediary", date: day(e),
})
const importPartnerList = () => importRequests(households.map((e, n) => ({
	"N° de série": e.serial, "Date de remise": day(e), Nom: `Ménage ${n + 1}`, Public: PUBLIC[e.public],
	QPV: e.priority_district === "yes" ? "oui" : "non", Prescripteur: e.prescriber,
})))

// --- the tray ---

// For each type of event, its action on the tray and the answers to the form.
const ACTIONS = {
	transfer_received: () => ["arrived", {}],
	audited: e => ["sorted", pick(e, ["decision"])],
	cost_recorded: e => ["cost", pick(e, ["item", "amount_cents"])],
	refurbished_declared: e => ["ready", pick(e, ["warranty_months"])],
	stocked: e => ["stored", pick(e, ["place"])],
	transfer_sent: e => ["sent", pick(e, ["recipient", "nature"])],
	made_available: e => [e.mode === "donation" ? "given" : "sold",
		pick(e, ["price_cents", "public", "recipient_type", "department"])],
	weee_handed_over: e => ["recycled", pick(e, ["recipient", "waste_code"])],
}

// For each device, the day of its last action on the tray. No later step may have an earlier date.
const lastDay = new Map()
const latest = days => days.filter(Boolean).sort().at(-1)
const dayAfter = date => new Date(Date.parse(date) + 864e5).toISOString().slice(0, 10)

// Devices that have the same action share a tray, and stay on it for their next actions.
async function workOnTray(events) {
	const action = e => ACTIONS[e.kind](e), serials = batch => batch.map(e => e.serial)
	for (const tray of groups(groups(events, e => JSON.stringify(action(e))), batch => serials(batch).join())) {
		await loadTray(serials(tray[0]))
		for (const batch of tray) {
			const [name, answers] = action(batch[0])
			// A delivery is dated by its first device, and work by its last one.
			const isDelivery = batch[0].kind.startsWith("transfer") || answers.recipient_type === "intermediary"
			const days = isDelivery ? [day(batch[0])] : batch.map(day)
			const date = { day: latest([...days, ...batch.map(e => lastDay.get(e.serial))]) }
			batch.forEach(e => lastDay.set(e.serial, date.day))
			if (name === "recycled") // The form asks for the total weight.
				answers.weight_grams = `${batch.reduce((sum, e) => sum + Number(e.weight_grams), 0)} g`
			if (name === "ready") // The app declares no untested device ready.
				await recordOnTray("tested", date)
			await recordOnTray(name, { ...answers, ...date })
		}
	}
}

// The forms offer only a workshop's own requests, so those of another member need the sheet.
async function work(events) {
	const first = new Map(groups(events, e => e.kind).map(all => [all[0].kind, all.map(month).sort()[0]]))
	const isScanned = e => !e.need && month(e) === first.get(e.kind)
	await workOnTray(events.filter(isScanned))
	await importTracking(events.filter(e => !isScanned(e))
		.map(e => day(e) <= lastDay.get(e.serial) ? { ...e, date: dayAfter(lastDay.get(e.serial)) } : e))
}

const receiveDeliveries = () => work(take(ofKind("transfer_received")))
const prepareAndHandOver = () => work(take(e => e.serial))
const importWaste = () => importTracking(take(ofKind("weee_handed_over")))

// --- the report ---

const FORMS = {
	cost_recorded: ["cost", ["item", "amount_cents", "tax_included", "minutes"]],
	training_given: ["training", ["type", "frame", "people", "minutes"]],
	satisfaction_recorded: ["satisfaction", ["score", "answers"]],
}

async function completeReport() {
	for (const e of take(e => FORMS[e.kind]))
		await addToReport(FORMS[e.kind][0], { ...pick(e, FORMS[e.kind][1]), date: day(e) })
}

for (const step of [importPrescriptions, importAnnouncements, importDonations, receiveDeliveries, importInventory,
	importWipes, prepareAndHandOver, importPartnerList, importWaste, completeReport])
	await step().catch(async e => check(false, `${step.name}: ${e.message}\n${await p.text()}`))
check(!script.length, `no page has recorded ${JSON.stringify(script[0])}`)
await p.close()
console.log(`${MEMBER}: recorded`)
