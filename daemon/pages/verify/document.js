/*
 * Files that name others by their hashes: a donor's certificate (PDF), whose bundle proves who
 * signed it (proto/note/attest.h),
 * and published figures and activity reports (proto/publication/publication.h).
 *
 * A file is { name, bytes }.
 */

const startsWith = (bytes, text) => latin(bytes.subarray(0, text.length)) === text;
const isCertificate = (file) => startsWith(file.bytes, "%PDF-");
const isPublication = (file) => startsWith(file.bytes, "tracd publication v1\n");

/* The member who signed the note under that origin, by a key that the authority names. */
async function findSigner(registry, note, origin) {
	const m = registry.member.find((other) => other.origin === origin);
	const keys = m ? [...registry.past.filter((key) => key.name === origin), m.key] : [];
	let signed = false;
	for (const key of keys)
		signed ||= await isNoteOf(note, key);
	if (!signed)
		throw forged(origin);
	if (m.revokedFrom !== Infinity)
		throw new Refusal(words.revoked(m.title || m.name));
	return m;
}

async function findByHash(files, hash) {
	for (const file of files) {
		if (hex(await sha256(file.bytes)) === hash)
			return file;
	}
	return null;
}

/* --- certificates --- */

const TIME = "([0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}Z)";
const HASH = "sha256:([0-9a-f]{64})";

const MARK = "tracd proof of reuse v1\n", BUNDLE_MARK = "% tracd bundle v1\n";
const COMPRESSED_MARK = "% tracd bundle v1 zlib\n";
const RECEIPT_MARK = "tracd receipt v1\n";
const TRAILER = /\nstartxref\n[0-9]{0,46}\n%%EOF\n$/;

function joinBytes(...parts) {
	const all = new Uint8Array(parts.reduce((size, part) => size + part.length, 0));
	parts.reduce((at, part) => (all.set(part, at), at + part.length), 0);
	return all;
}

/* Returns the note, and the signed bytes in their original order (cli/workshop/certificate/proof_note.c). */
function splitCertificate(bytes) {
	const text = new TextDecoder("latin1").decode(bytes);
	const from = Math.max(0, bytes.length - 2 * 96 * 1024), tail = latin(bytes.subarray(from));
	const prefix = tail.includes("\n%# " + MARK) ? "%# " : "% ";
	const at = tail.lastIndexOf("\n" + prefix + MARK) + 1;
	const trailer = prefix === "%# " && tail.match(TRAILER)?.[0].slice(1) || "";
	const lines = tail.slice(at, tail.length - trailer.length).split("\n");
	if (at === 0 || lines.pop() !== "" || !lines.every((line) => line.startsWith(prefix)))
		throw new Refusal(words.noSignature);
	const note = lines.map((line) => line.slice(prefix.length) + "\n").join("");
	const pages = text.lastIndexOf("\n% tracd shape v1\n", from + at) + 1 || from + at;
	const document = joinBytes(bytes.subarray(0, pages), fromLatin(trailer), bytes.subarray(pages, from + at));
	return { document, note: parseNote(fromLatin(note), "PDF") };
}

/* Returns the bundle in the PDF (cli/workshop/documents/signature.h) as a list of no or one file. */
function embeddedFiles(document, mark = BUNDLE_MARK)
{
	const text = new TextDecoder("latin1").decode(document);
	const start = text.indexOf(mark + "% "), end = text.indexOf("\nstartxref", start);
	const bytes = start >= 0 && end >= 0
		      && base64(text.slice(start + mark.length + 2, end).replaceAll("\n% ", ""));
	return bytes ? [{ bytes, start, end: end + 1 }] : [];
}

/* Returns a list of no or one file: none if the stream is invalid, or expands beyond the limit of a bundle. */
async function expandedFiles(bytes)
{
	const reader = new Blob([ bytes ])
			       .stream()
			       .pipeThrough(new DecompressionStream("deflate"))
			       .getReader();
	const pieces = [];
	try {
		for (let size = 0; size <= BUNDLE_BYTES_MAX; size += pieces.at(-1).length) {
			const { done, value } = await reader.read();
			if (done)
				return [ { bytes : joinBytes(...pieces) } ];
			pieces.push(value);
		}
		await reader.cancel();
	} catch {
		/* The caller then asks for the separate file. */
	}
	return [];
}

async function certificateBundles(document)
{
	const [compressed] = embeddedFiles(document, COMPRESSED_MARK);
	return compressed ? expandedFiles(compressed.bytes) : embeddedFiles(document);
}

async function openCertificate(file, files, authority, progress) {
	const { document, note } = splitCertificate(file.bytes);
	const [, origin, donor, year, hash, bundleHash, made] = note.words.match(new RegExp(
		"^tracd proof of reuse v1\n(.+)\ndonor (.+)\nyear (2[0-9]{3})\n" +
		`document ${HASH}\nbundle ${HASH}\nmade ${TIME}\n$`)) ?? [];
	if (!origin)
		throw damaged("PDF");
	if (hex(await sha256(document)) !== hash)
		throw forged("PDF");
	const candidates = files.every(isCertificate) ? await certificateBundles(document) : files;
	const bundle = await findByHash(candidates, bundleHash);
	const others = files.filter((other) => other !== file).map((other) => `« ${other.name} »`);
	if (!bundle)
		throw new Refusal(others.length ? words.unfit(others.join(", ")) : words.noBundle, words.incomplete);
	const opened = await openBundle(bundle.bytes, authority, progress);
	const signer = await findSigner(opened.registry, note, origin);
	const summary = readSummary(document);
	const attestation = await checkAttestations(opened, { donor: claimedDonor(document, donor),
		devices: summary?.claimed ?? Infinity, made: Date.parse(made), signer });
	return { ...opened, kind: "certificate", signer, donor, year, made: Date.parse(made), bundleHash,
		attestation, summary };
}

async function openAlone({ bytes }, files, authority, progress) {
	const opened = await openBundle(bytes, authority, progress);
	const attestation = await checkAttestations(opened, {});
	return { ...opened, kind: "bundle", bundleHash: hex(await sha256(bytes)), attestation };
}

/* --- published figures --- */

function parsePublication(bytes) {
	const note = parseNote(bytes, "publication");
	const [, origin, made, from, to, list] = note.words.match(new RegExp(
		`^tracd publication v1\n(.+)\nmade ${TIME}\n` +
		"months ([0-9]{4}-[0-9]{2}) ([0-9]{4}-[0-9]{2})\n" +
		"threshold (?:0|[1-9][0-9]{0,2}|1000)\n" +
		"((?:sha256:[0-9a-f]{64} [A-Za-z0-9_-][A-Za-z0-9._-]{0,62}\n){1,16})$")) ?? [];
	if (!origin || from > to)
		throw damaged("publication");
	return { note, origin, made, from, to, list };
}

function parseReport(bytes) {
	const said = parsePublication(bytes);
	const [, hash, numbers] = said.list.match(`^${HASH} report\\.pdf\n${HASH} report\\.json\n$`) ?? [];
	return { ...said, kind: "report", hash, numbers };
}

function parseReceipt(bytes) {
	const note = parseNote(bytes, "PDF");
	const [, origin, made, hash] = note.words.match(`^${RECEIPT_MARK}(.+)\nmade ${TIME}\ndocument ${HASH}\n$`) ?? [];
	return { kind: "receipt", note, origin, made, hash };
}

/* The signature of a report or a receipt is a note, a NUL and a bundle (cli/workshop/documents/signature.h). */
async function openSigned(file, { bytes, start, end }, parse, authority, progress) {
	const separator = bytes.indexOf(0);
	if (separator < 0)
		throw damaged("PDF");
	const { kind, note, origin, made, from, to, hash, numbers } = parse(bytes.subarray(0, separator));
	const trailer = file.bytes.subarray(end);
	if (trailer.length > 64 || hex(await sha256(joinBytes(file.bytes.subarray(0, start), trailer))) !== hash)
		throw forged("PDF");
	const opened = await openBundle(bytes.subarray(separator + 1), authority, progress);
	const signer = await findSigner(opened.registry, note, origin);
	return { ...opened, kind, signer, from, to, made: Date.parse(made), numbers };
}

function openPdf(file, files, authority, progress) {
	const [embedded] = embeddedFiles(file.bytes);
	if (embedded && startsWith(embedded.bytes, RECEIPT_MARK))
		return openSigned(file, embedded, parseReceipt, authority, progress);
	return embedded && isPublication(embedded) ? openSigned(file, embedded, parseReport, authority, progress) :
		openCertificate(file, files, authority, progress);
}

async function openPublication(file, files, authority, progress) {
	const { note, origin, made, from, to, list } = parsePublication(file.bytes);
	const members = files.find((other) => other.name === "members.bundle");
	const missing = members ? [] : ["members.bundle"];
	for (const line of list.trimEnd().split("\n")) {
		const [hash, name] = line.slice(7).split(" ");
		const other = files.find((given) => given.name === name);
		if (!other)
			missing.push(name);
		else if (hex(await sha256(other.bytes)) !== hash)
			throw new Refusal(words.changed(name));
	}
	if (missing.length)
		throw new Refusal(words.missing(missing.join(", ")), words.incomplete);
	const opened = await openBundle(members.bytes, authority, progress);
	const signer = await findSigner(opened.registry, note, origin);
	return { ...opened, kind: "publication", signer, from, to, made: Date.parse(made) };
}

/* Opens the files: one answer for each certificate or publication, to which the others belong, or
 * else for each bundle. */
async function openFiles(files, authority, progress) {
	const heads = files.filter((file) => isCertificate(file) || isPublication(file));
	const answers = [];
	for (const file of heads.length ? heads : files) {
		const open = isCertificate(file) ? openPdf :
			isPublication(file) ? openPublication : openAlone;
		try {
			answers.push({ file, ...await open(file, files, authority, progress) });
		} catch (error) {
			const refusal = error instanceof Refusal ? error : damaged(error.message);
			answers.push({ file, refusal });
		}
	}
	return answers;
}
