/* What a certificate reports, from its signed summary line (cli/workshop/certificate/proof_summary.h). */
/* global element, isFrench, latin, say */
/* exported readSummary, showFindings, worstFinding */

/* For each name in the summary: its status, then the French and the English sentence, each in the
 * singular and the plural. The most serious findings come first. */
const FINDINGS = {
	left: ["risk", "appareil est parti sans effacement enregistré",
		"appareils sont partis sans effacement enregistré",
		"device left without a recorded wipe", "devices left without a recorded wipe"],
	unknown: ["risk", "appareil est parti sans effacement enregistré (disques inconnus)",
		"appareils sont partis sans effacement enregistré (disques inconnus)",
		"device left without a recorded wipe (disks unknown)",
		"devices left without a recorded wipe (disks unknown)"],
	failed: ["risk", "appareil a un disque dont l'effacement a échoué",
		"appareils ont un disque dont l'effacement a échoué",
		"device has a disk whose erasure failed", "devices have a disk whose erasure failed"],
	doubt: ["risk", "appareil a un effacement douteux", "appareils ont un effacement douteux",
		"device has a doubtful erasure", "devices have a doubtful erasure"],
	level: ["risk", "appareil a été effacé à un niveau insuffisant",
		"appareils ont été effacés à un niveau insuffisant",
		"device was erased less thoroughly than required",
		"devices were erased less thoroughly than required"],
	lost: ["warn", "appareil a été perdu ou volé", "appareils ont été perdus ou volés",
		"device was lost or stolen", "devices were lost or stolen"],
	absent: ["warn", "appareil annoncé n'est pas arrivé", "appareils annoncés ne sont pas arrivés",
		"announced device has not arrived", "announced devices have not arrived"],
	on_way: ["warn", "appareil envoyé à un autre atelier n'y est pas arrivé",
		"appareils envoyés à un autre atelier n'y sont pas arrivés",
		"device sent to another workshop has not arrived there",
		"devices sent to another workshop have not arrived there"],
	back: ["warn", "appareil a un disque rendu au donateur sans effacement enregistré",
		"appareils ont un disque rendu au donateur sans effacement enregistré",
		"device had a disk returned to the donor without a recorded wipe",
		"devices had a disk returned to the donor without a recorded wipe"],
	waiting: ["warn", "appareil a un disque encore sans effacement enregistré",
		"appareils ont un disque encore sans effacement enregistré",
		"device has a disk with no recorded wipe yet",
		"devices have a disk with no recorded wipe yet"],
	disputed: ["warn", "appareil fait l'objet d'un litige entre deux ateliers",
		"appareils font l'objet d'un litige entre deux ateliers",
		"device is in dispute between two workshops",
		"devices are in dispute between two workshops"],
	loose: ["warn", "disque arrivé seul contient peut-être encore des données",
		"disques arrivés seuls contiennent peut-être encore des données",
		"disk that arrived by itself may still contain data",
		"disks that arrived by themselves may still contain data"],
	review: ["warn", "ligne de la liste du donateur attend une décision de l'atelier",
		"lignes de la liste du donateur attendent une décision de l'atelier",
		"row of the donor's list awaits a decision at the workshop",
		"rows of the donor's list await a decision at the workshop"],
	serial: ["warn", "appareil est arrivé sous un autre numéro de série",
		"appareils sont arrivés sous un autre numéro de série",
		"device arrived under another serial number",
		"devices arrived under another serial number"],
};
/* For a name that a later version has added. */
const OTHER_FINDING = ["warn", "autre point est signalé en première page",
	"autres points sont signalés en première page",
	"other finding is listed on the first page", "other findings are listed on the first page"];

/* Returns { devices, reused, claimed, findings: [{ wording, count }] }, or null without a summary. */
function readSummary(pdf) {
	const tail = latin(pdf.subarray(Math.max(0, pdf.length - 1024 * 1024)));
	const start = tail.lastIndexOf("\n% tracd shape v1\n");
	const line = start >= 0 && tail.slice(start).match(
		/\n% reports devices=(\d{1,9}) reused=(\d{1,9}) claimed=(\d{1,9})((?: [a-z_]{1,20}=\d{1,9}){0,40})\n/);
	if (!line)
		return null;
	const counts = new Map(line[4].split(" ").slice(1).map((pair) => pair.split("=")));
	/* This number is in no event, so the certificate has a line of its own for it. */
	counts.set("review", (tail.slice(start).match(/\n% waiting (\d{1,9})\b/) || [])[1] || 0);
	const findings = [];
	for (const [name, wording] of Object.entries(FINDINGS)) {
		findings.push({ wording, count: Number(counts.get(name) || 0) });
		counts.delete(name);
	}
	const others = [...counts.values()].reduce((sum, count) => sum + Number(count), 0);
	findings.push({ wording: OTHER_FINDING, count: others });
	return { devices: Number(line[1]), reused: Number(line[2]), claimed: Number(line[3]),
		/* Version 1.0.0 wrote the number that counts in the legal reuse rate. */
		isLegalCount: tail.includes("\n% trac 1.0.0 ", start),
		findings: findings.filter(({ count }) => count > 0) };
}

/* The sentence in French and in English. */
function findingSentence({ wording, count }) {
	const plural = count > 1 ? 1 : 0;
	return [`${count.toLocaleString("fr")} ${wording[1 + plural]}.`,
		`${count.toLocaleString("en")} ${wording[3 + plural]}.`];
}

/* The most serious finding, for the announcement to screen readers. */
const worstFinding = (summary) =>
	summary && summary.findings.length ? findingSentence(summary.findings[0]) : ["", ""];

function findingNote(status, sentence) {
	const note = element("div", "", `note ${status}`);
	note.append(element("p", say(sentence)));
	return note;
}

/* Returns the elements that show a summary. A document in doubt gets no green note. */
function showFindings(summary, isReliable) {
	const title = element("h3", say(["Ce que le justificatif signale", "What the certificate reports"]));
	if (!summary)
		return [title, findingNote("warn", [
			"Ce justificatif n'a pas de résumé que cette page sache lire. Lisez sa première page\u00a0: " +
			"une signature valable ne veut pas dire que tous les disques sont effacés.",
			"This certificate has no summary that this page can read. Read its first page: " +
			"a valid signature does not mean that all disks were erased."])];
	const [devices, reused] = [summary.devices, summary.reused].map(
		(count) => count.toLocaleString(isFrench() ? "fr" : "en"));
	const notes = summary.findings.map((one) => findingNote(one.wording[0], findingSentence(one)));
	if (!notes.length && isReliable)
		notes.push(findingNote("ok", ["Le justificatif ne signale aucun problème.",
			"The certificate reports no problem."]));
	notes.push(element("p", say(["Ce certificat ne couvre que les disques qu'il énumère.",
		"This certificate covers only the disks that it lists."])));
	const label = summary.isLegalCount ?
		["Comptés dans le taux légal de réemploi", "Counted in the legal reuse rate"] :
		["Réemployés ou prêts à l'être", "Reused or ready for reuse"];
	return [title, element("p", say([
		`Appareils reçus\u00a0: ${devices}. ${label[0]}\u00a0: ${reused}.`,
		`Devices received: ${devices}. ${label[1]}: ${reused}.`])), ...notes];
}
