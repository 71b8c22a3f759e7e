/* The page itself: takes files, and says in a few lines what is proved. */

const $ = (id) => document.getElementById(id);
const isFrench = () => document.documentElement.lang === "fr";
const say = (said) => said[isFrench() ? 0 : 1];
const trusted = document.querySelector("meta[name=authority]");

/* DD/MM/YYYY or YYYY-MM-DD */
const day = (ms) => new Date(ms).toLocaleDateString(isFrench() ? "fr-FR" : "sv-SE");

/* "A, B, C et 3 autres" */
function names(list) {
	const first = list.slice(0, 3).join(", ");
	return list.length > 3 ? say(words.more(first, list.length - 3)) : first;
}

/* The hash in the code of a printed certificate, if that opened the page. */
const scanned = location.hash.match(/^#sha256:([0-9a-f]{64})$/)?.[1];

/* --- what an answer says --- */

const isOther = (a) => Boolean(scanned && a.bundleHash && a.bundleHash !== scanned);

/* The rule of proto/bundle/defect.h. Only a certificate may have void events. */
const isSure = (a) => !a.isForked && !a.count.contested && !a.count.pending &&
	(a.kind === "certificate" || !a.count.void) &&
	!isOther(a) && !a.attestation?.isRefuted;

/* Whether to trust it: "yes", "partly" or "no". A certificate's figures are not computed here. */
function word(a) {
	if (a.refusal)
		return "no";
	const isWhole = ["publication", "report", "receipt"].includes(a.kind) || (a.kind === "bundle" && a.all > 0);
	return isSure(a) && isWhole ? "yes" : "partly";
}

function title(a) {
	if (a.refusal || !isSure(a))
		return a.refusal?.title ?? words.doubtful;
	if (a.kind === "bundle")
		return a.all ? words.genuine : words.empty;
	return words[a.kind](a.signer.title || a.signer.name);
}

function doubts(a) {
	const { count, isForked } = a;
	const list = [
		isOther(a) && words.unscanned,
		count.pending && words.pending(count.pending),
		count.void && words.void(count.void),
		count.contested && words.contested(count.contested),
		isForked && words.forked,
	];
	return list.filter(Boolean).map(say).join(say(words.and));
}

/* A certificate without a donor's number is signed for its lot, or for its number of devices. */
function subject(donor) {
	const [, count] = donor.match(/^([0-9]+) devices$/) ?? [];
	if (count)
		return words.listed(count);
	return donor.startsWith("lot ") ? [donor, donor] : words.donor(donor);
}

function proved(a) {
	if (a.kind === "receipt")
		return say(words.unchanged(day(a.made)));
	if (a.kind === "report")
		return say(words.reported(day(a.made), a.from, a.to, a.numbers));
	if (a.kind === "publication")
		return say(words.published(day(a.made), a.from, a.to));
	const events = say(words.written(a.count.proved + a.count.orphan, names(a.authors))) +
		(scanned && !isOther(a) ? say(words.and) + say(words.scanned) : "");
	return a.kind === "bundle" ? events :
		say(words.certified(day(a.made), subject(a.donor), a.year)) + say(words.and) + events;
}

function unproved(a) {
	if (a.kind === "receipt")
		return words.unerased;
	if (a.kind === "bundle")
		return words.open;
	if (a.kind === "certificate")
		return words.uncounted;
	if (a.kind === "report")
		return words.unaudited;
	return a.signer.role === WORKSHOP ? words.noHub : words.unrepeated;
}

function lines(a, authority) {
	if (a.refusal)
		return [[words.why, say(a.refusal.said)]];
	const all = [
		[words.beware, doubts(a)],
		[words.proved, proved(a)],
		[words.identifiers, a.kind === "bundle" && names(signedIdentifiers(a.message))],
		[words.attestation, a.attestation && say(attestationText(a.attestation))],
		[words.unproved, say(unproved(a))],
		[words.trust, say(words.authority(authority.name.slice(0, -8), hex(authority.id)))],
	];
	return all.filter(([, text]) => text);
}

/* --- showing it --- */

function element(name, text, className = "") {
	const e = document.createElement(name);
	e.textContent = text;
	e.className = className;
	return e;
}

function heading(a) {
	const head = element("header", "", "head"), text = element("div", "");
	const isGood = !a.refusal && isSure(a) && (a.kind !== "bundle" || a.all > 0) &&
		(a.kind !== "certificate" || a.summary?.findings.length === 0);
	text.append(element("h2", say(title(a))), element("small", a.file.name));
	head.append(element("span", "", `tile big ${isGood ? "ok" : "warn"}`), text);
	return head;
}

function show(answers, authority) {
	$("answers").replaceChildren(...answers.map((a) => {
		const section = element("section", "", "card"), list = element("dl", "", "facts");
		section.dataset.answer = word(a);
		for (const [name, text] of lines(a, authority)) {
			const row = element("div", "");
			row.append(element("dt", say(name)), element("dd", text));
			list.append(row);
		}
		section.append(heading(a),
			...a.kind === "certificate" ? showFindings(a.summary, isSure(a)) : [], list);
		return section;
	}));
}

/* What was told and answered last, to say it again in the other language. */
let told = null, last = null;

function tell(said, className = "") {
	told = said;
	$("state").textContent = said ? say(said) : "";
	$("state").className = className;
}

/* What a screen reader says by itself when the answers are there; who sees them needs no more. */
const heard = (answers) => [0, 1].map((language) =>
	answers.map((a) => `${a.file.name} : ${title(a)[language]} ${worstFinding(a.summary)[language]}`).join(" "));

/* How often files were given: an answer about earlier ones comes too late. */
let turn = 0;

/* An answer for each file that is empty, or would fill the memory. */
function refuseSizes(given) {
	const mega = (bytes) => Math.ceil(bytes / 1048576);
	return given.filter(({ size }) => size === 0 || size > BUNDLE_BYTES_MAX).map((file) => ({
		file, refusal: new Refusal(file.size === 0 ? words.blank :
			words.large(mega(file.size), mega(BUNDLE_BYTES_MAX)), words.unread),
	}));
}

async function check(given) {
	const files = [], mine = ++turn;
	last = null;
	$("answers").replaceChildren();
	tell();
	$("answers").ariaBusy = "true";
	try {
		const authority = await parseKey(trusted.content);
		const unread = refuseSizes([...given]);
		for (const file of unread.length ? [] : given) {
			const bytes = new Uint8Array(await file.arrayBuffer());
			files.push({ name: file.name, bytes });
		}
		const answers = unread.length ? unread : await openFiles(files, authority,
			(done, all) => tell(words.checking(done, all)));
		if (mine !== turn)
			return;
		last = [answers, authority];
		show(...last);
		tell(heard(answers), "unseen");
	} catch (refusal) {
		if (mine !== turn)
			return;
		tell(refusal.said ?? [refusal.message, refusal.message]);
	}
	$("answers").ariaBusy = "false";
}

/* --- the authority's key, and the language --- */

async function trust(text) {
	try {
		const key = await parseKey(text);
		trusted.content = text.trim();     /* a saved copy of the page keeps it */
		$("network").textContent = `${key.name.slice(0, -8)} (${hex(key.id)})`;
		$("files").disabled = false;
		tell();
		if ($("files").files.length)
			check($("files").files);
	} catch (refusal) {
		$("files").disabled = true;
		tell(refusal.said);
	}
}

function speak(language) {
	document.documentElement.lang = language;
	document.title = say(words.page);
	tell(told, $("state").className);
	if (last)
		show(...last);
}

async function begin() {
	const wanted = new URLSearchParams(location.search).get("lang") ?? navigator.language;
	speak(wanted.startsWith("fr") ? "fr" : "en");
	$("french").onclick = () => speak("fr");
	$("english").onclick = () => speak("en");
	if (location.protocol === "file:")      /* a saved copy has no other pages beside it */
		document.querySelectorAll(".frame, #save").forEach((e) => e.remove());
	if (!globalThis.isSecureContext)
		return tell(words.insecure);
	if (!await canVerify())
		return tell(words.unable);
	$("files").onchange = () => check($("files").files);
	$("key").onchange = () => trust($("key").value);
	document.ondragover = (event) => event.preventDefault();
	document.ondrop = (event) => {
		event.preventDefault();
		if (!$("files").disabled)
			check(event.dataTransfer.files);
	};
	if (trusted.content)
		return trust(trusted.content);
	$("trust").open = true;
	tell(words.untrusting);
}
begin();
