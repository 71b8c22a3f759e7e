/*
 * Compares a bundle with the attestations of hubs (proto/bundle/completeness.c). This page does not
 * compute devices from events, so it takes their number from a certificate's signed summary, and
 * reports how many events of the file the hubs list.
 */
/* global AUTHORITY, ENTRIES_MAX, LOGS_MAX, WORKSHOP, base64, forged, fromLatin, hashLeaf, isSigned,
   latin, rootOf, same */
/* exported attestationText, checkAttestations, claimedDonor */

/* "3-14 20", each with a space before it. left: how many indexes all logs may still have. */
function parseIndexes(text, size, left) {
	const list = [];
	for (const range of text.split(" ").slice(1)) {
		const [, from, to] = range.match(/^(0|[1-9][0-9]*)(?:-([1-9][0-9]*))?$/) ?? [];
		const first = Number(from), last = Number(to ?? from);
		if (!(last < size) || (to && last <= first) || first <= (list.at(-1) ?? -1) ||
		    list.length + last - first >= left)
			return null;
		for (let index = first; index <= last; index++)
			list.push(index);
	}
	return list;
}

/* The attestation that begins at this offset, with the offset of the next one; or null. */
function parseAttestation(text, start) {
	let end = start, devicesLeft = ENTRIES_MAX, entriesLeft = ENTRIES_MAX, found;
	const take = (pattern) => {
		pattern.lastIndex = end;
		const match = pattern.exec(text);
		end = match ? pattern.lastIndex : end;
		return match;
	};
	const head = take(/tracd attestation v1\nhub (.+)\ntime (0|[1-9][0-9]{0,10})\n(lagging\n)?(?:donor (.+)\n)?/y);
	const logs = new Map();
	const logLines = /log (\S+\/\S*) (0|[1-9][0-9]{0,12}) (\S{44})\ndevices([ 0-9-]*)\nentries([ 0-9-]*)\n/y;
	while (head && (found = take(logLines))) {
		const size = Number(found[2]), root = base64(found[3]);
		const devices = parseIndexes(found[4], size, devicesLeft);
		const entries = parseIndexes(found[5], size, entriesLeft);
		if (!root || !devices || !entries || logs.has(found[1]) || logs.size === LOGS_MAX)
			return null;
		devicesLeft -= devices.length;
		entriesLeft -= entries.length;
		logs.set(found[1], { size, root, devices, entries });
	}
	const signed = fromLatin(text.slice(start, end));
	const signature = head && base64(take(/signature (\S{88})\n/y)?.[1] ?? "?");
	return signature && { hub: head[1], time: 1000 * head[2], isLagging: Boolean(head[3]),
		donor: head[4] ?? "", logs, signed, signature, end };
}

/* The attestations that a bundle carries; null stands for a malformed one. */
function extractAttestations(b) {
	const pieces = b.known.filter(({ origin }) => origin[0] === "+")
		.map(({ origin, size }) => size > 0 ? null : base64(origin.slice(1)));
	if (pieces.includes(null))
		return [null];
	const text = pieces.map(latin).join(""), all = [];
	for (let at = 0; at < text.length && all.length < 2; at = all.at(-1)?.end ?? Infinity)
		all.push(parseAttestation(text, at));
	return all;
}

/* Refuses an attestation that no member has signed. Returns null if its signer may not attest. */
async function findAttester(a, registry, signer) {
	const m = a && registry.member.find((other) => other.lasting === a.hub);
	if (!m || !await isSigned(m.key.key, a.signed, a.signature))
		throw forged("attestation");
	const may = m !== signer && m.role !== WORKSHOP && m.revokedFrom === Infinity &&
		!registry.network.endsWith(".standalone");
	return may ? m : null;
}

/* The listed entries that the bundle lacks, and whether it has one in another form. */
async function compareEntries(a, b) {
	const missing = [], roots = [];
	for (const [origin, listed] of a.logs) {
		const log = b.log.find((other) => other.origin === origin && !other.branch);
		const held = new Map(log?.entry.filter((e) => !e.pending).map((e) => [e.index, e.bytes]));
		const lacking = listed.entries.filter((index) => !held.has(index));
		for (const index of lacking)
			missing.push(`${origin.slice(origin.indexOf("/") + 1)}/${index}`);
		if (lacking.length)
			continue;
		const leaves = await Promise.all(listed.entries.map((index) => hashLeaf(held.get(index))));
		roots.push(same(await rootOf(leaves), listed.root));
	}
	return { missing, differs: roots.includes(false) };
}

/* A SIREN, SIRET or RNA as attestations have it; else "". */
function donorNumber(typed) {
	const donor = typed.trim().toLowerCase(), digits = [...donor].reverse().map(Number);
	const luhn = digits.reduce((sum, d, i) => sum + (i % 2 ? 2 * d - (d > 4 ? 9 : 0) : d), 0);
	const isSiret = /^[0-9]{9}([0-9]{5})?$/.test(donor) && luhn % 10 === 0;
	const isPostOffice = /^356000000[0-9]{5}$/.test(donor) && digits.reduce((s, d) => s + d) % 5 === 0;
	return isSiret || isPostOffice || /^w[0-9][0-9a-z][0-9]{7}$/.test(donor) ? donor : "";
}

/* The donor of whom a certificate claims to have all devices; "" for a lot or a list. */
function claimedDonor(document, donor) {
	const tail = latin(document.subarray(-1024 * 1024));
	const at = tail.lastIndexOf("\n% tracd shape v1\n");
	return at >= 0 && /\n% (lot|device|receipt) /.test(tail.slice(at)) ? "" : donorNumber(donor);
}

/* How many of the entries by which the attestation names devices are in the bundle. */
function countCovered(a, b) {
	return b.log.filter((log) => !log.branch).reduce((sum, log) => {
		const named = new Set(a.logs.get(log.origin)?.devices);
		return sum + log.entry.filter((e) => !e.pending && named.has(e.index)).length;
	}, 0);
}

/* Why a validly signed attestation does not count; "" if it does. */
function findFlaw(result, a, b, claim) {
	const covered = countCovered(a, b);
	const isNarrower = claim.signer ? covered < claim.devices : covered === 0 && !a.donor;
	if (isNarrower || (claim.signer && a.donor !== claim.donor) ||
	    (result.hubs.length && a.donor !== result.donor))
		return "question";
	const isHeld = (log) => log.sizeNeeded <= (a.logs.get(log.origin)?.size ?? 0);
	return result.isContested ? "forked" : b.log.every(isHeld) ? "" : "behind";
}

/* claim: { donor, made, signer, devices }; a bundle by itself signs none of them. */
async function checkAttestations({ message: b, registry, all, count }, claim) {
	const checked = await Promise.all(extractAttestations(b).map(async (a) => {
		const hub = await findAttester(a, registry, claim.signer);
		return hub ? { a, hub, ...await compareEntries(a, b) } : { missing: [] };
	}));
	const result = { hubs: [], time: Infinity, listed: all, all, devices: claim.devices, isLagging: true,
		isContested: count.forked > 0,
		missing: new Set(checked.flatMap((one) => one.missing)),
		differs: checked.some((one) => one.differs) };
	for (const { a, hub } of checked) {
		const flaw = hub && !result.hubs.includes(hub) ? findFlaw(result, a, b, claim) : "invalid";
		result.flaw ||= flaw;
		if (flaw)
			continue;
		const listed = [...a.logs.values()].reduce((sum, log) => sum + log.entries.length, 0);
		result.hubs = registry.member.filter((m) => m === hub || result.hubs.includes(m));
		result.time = Math.min(result.time, a.time);
		result.listed = Math.min(result.listed, listed);
		result.donor = a.donor;
		result.isLagging &&= a.isLagging;
	}
	return { ...result, daysOld: Math.floor((claim.made - result.time) / 86400000),
		isRefuted: result.missing.size > 0 || result.differs };
}

/* --- the sentence, in French and English --- */

function attestersText([first, second]) {
	if (first.role === AUTHORITY)
		return second ? [`le hub ${second.name} et l'autorité du réseau`,
			`hub ${second.name} and the network's authority`] :
			["l'autorité du réseau", "the network's authority"];
	return second ? [`les hubs ${first.name} et ${second.name}`, `hubs ${first.name} and ${second.name}`] :
		[`le hub ${first.name}`, `hub ${first.name}`];
}

function scopeText(donor, devices) {
	if (donor)
		return [`tous les appareils enregistrés au nom du donateur ${donor}`,
			`all devices recorded under donor ${donor}`];
	if (!devices)
		return ["les seuls appareils indiqués par l'auteur du fichier",
			"only the devices that the file's author named"];
	return devices === 1 ? ["cet appareil seulement", "this device only"] :
		[`ces ${devices} appareils seulement`, `these ${devices} devices only`];
}

function attestedSentences({ hubs, time, donor, devices, listed, all, daysOld, isLagging }) {
	const [, y, m, d, hour] = new Date(time).toISOString().match(/(\d+)-(\d+)-(\d+)T(\d+:\d+)/);
	const who = attestersText(hubs), scope = scopeText(donor, devices), s = daysOld > 1 ? "s" : "";
	const share = listed < all ? [` (${listed} des ${all} événements de ce fichier)`,
		` (${listed} of the ${all} events in this file)`] : ["", ""];
	return [
		[`ce fichier est complet au ${d}/${m}/${y} ${hour} UTC, selon ${who[0]}, pour ${scope[0]}${share[0]}`,
			`this file is complete as of ${y}-${m}-${d} ${hour} UTC, according to ${who[1]}, for ${scope[1]}${share[1]}`],
		daysOld > 0 && [`L'attestation date de ${daysOld} jour${s} avant la création de ce fichier\u00a0: des événements plus récents peuvent manquer`,
			`The attestation dates from ${daysOld} day${s} before this file was made, so later events may be missing`],
		isLagging && ["Aucun hub signataire n'était alors à jour avec le réseau\u00a0: des événements peuvent manquer",
			"No attesting hub was up to date with the network when it signed, so events may be missing"],
	].filter(Boolean);
}

const attestationFlaws = {
	invalid: ["son attestation est abîmée, ou n'est pas signée par un hub",
		"its attestation is damaged, or not signed by a hub"],
	question: ["son attestation porte sur un autre donateur, ou sur moins d'appareils que le fichier",
		"its attestation is for another donor, or covers fewer devices than the file"],
	forked: ["certains de ses événements viennent d'un journal en deux versions contradictoires",
		"some of its events are from a log that exists in two conflicting versions"],
	behind: ["son attestation vient d'un hub qui n'avait pas encore reçu tous les événements",
		"its attestation is from a hub that had not yet received all events"],
};

function attestationText(result) {
	const missing = [...result.missing].join(" ");
	if (missing)
		return [`INCOMPLET\u00a0: il manque des événements qu'un hub atteste\u00a0: ${missing}`,
			`INCOMPLETE: events that a hub has attested are missing: ${missing}`];
	if (result.differs)
		return ["CONTREDIT\u00a0: des événements de ce fichier diffèrent de ceux qu'un hub atteste",
			"CONTRADICTED: some events in this file differ from the versions that a hub has attested"];
	if (result.hubs.length)
		return [0, 1].map((language) => attestedSentences(result).map((one) => one[language]).join(". "));
	const nobody = ["personne n'a attesté que ce fichier est complet", "nobody has attested that this file is complete"];
	const flaw = attestationFlaws[result.flaw];
	return flaw ? [`${nobody[0]}\u00a0: ${flaw[0]}`, `${nobody[1]}: ${flaw[1]}`] : nobody;
}
