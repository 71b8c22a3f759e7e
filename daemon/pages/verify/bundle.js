/*
 * Opens a bundle with the authority's key, in the steps of doc/spec/bundle.md. What does not hold
 * is refused whole.
 */

const LOGS_MAX = 4097, ENTRIES_MAX = 65536, BUNDLE_BYTES_MAX = 64 * 1024 * 1024;

const isOrigin = (origin) => origin && fits(origin, 159);

function checkLogForm(log) {
	if (!isOrigin(log.origin))
		throw damaged("log");
	let last = -1;
	for (const { index, bytes } of log.entry) {
		if (!(index > last) || !bytes?.length || bytes.length > 65535)
			throw damaged(`${log.origin}/${index}`);
		last = index;
	}
}

function checkForm(b) {
	const isHeld = (known) => isOrigin(known.origin) && known.held <= known.size;
	if (b.version !== undefined && b.version !== 1)
		throw new Refusal(words.newer);
	if (!b.version || !isNetwork(b.network ?? "") || !b.members || !fits(b.query ?? "", 512) ||
	    [b.log, b.known, b.fork].some((list) => list.length > LOGS_MAX) ||
	    !b.known.every(isHeld))
		throw damaged("bundle");
	checkLogForm(b.members);
	b.log.forEach(checkLogForm);
	if (b.log.reduce((count, log) => count + log.entry.length, 0) > ENTRIES_MAX)
		throw damaged("bundle");
}

/* The members, from the member log, which is there whole. */
async function openMembers(b, authority) {
	const log = b.members;
	if (authority.name !== `${b.network}/members`)
		throw new Refusal(words.elsewhere(b.network));
	if (log.origin !== authority.name || !log.checkpoint)
		throw damaged("members");
	const head = await parseCheckpoint(log.checkpoint, "members");
	if (!await isNoteOf(head.note, await followSuccessions(b.network, head, authority)))
		throw new Refusal(words.stranger);
	if (head.size !== log.entry.length || log.entry.length === 0 ||
	    log.entry.some((entry, i) => entry.index !== i || entry.proof.length || entry.pending))
		throw damaged("members");
	const leaves = await Promise.all(log.entry.map((entry) => hashLeaf(entry.bytes)));
	if (!same(await rootOf(leaves), head.root))
		throw forged("members");
	const registry = new Registry(b.network, authority);
	for (const entry of log.entry)
		await registry.apply(entry.bytes);
	await checkHead(head, registry.key);
	await countHubs(registry, head);
	return registry;
}

/* How many hubs vouch for a checkpoint. A line of theirs that does not verify is refused, and so
 * is a line that has only their name or only their key id. */
async function countHubs(registry, head) {
	const author = registry.keyOf(head.origin, head.size) ?? registry.key;
	const isAuthors = (line) => line.name === author.name && same(line.id, author.id);
	let count = 0;
	for (const hub of registry.hubs()) {
		const isOwn = `${head.origin}/`.startsWith(`${hub.lasting}/`);
		const key = await verifier(hub.lasting, COSIGNING_KEY, hub.cosignKey);
		if (isOwn)
			continue;
		if (head.note.line.some((line) => !isAuthors(line) && (line.name === key.name) !== same(line.id, key.id)))
			throw damaged(key.name);
		if (await isNoteOf(head.note, key))
			count++;
	}
	return count;
}

/* The checkpoint of a log, signed by the key that the log had at that size. */
async function openHead(registry, log, bytes) {
	const head = await parseCheckpoint(bytes, log.origin);
	await checkHead(head, registry.keyOf(log.origin, head.size));
	return head;
}

/* A smaller checkpoint for which more hubs vouch: the other one must continue it. */
async function checkVouched(registry, log, head) {
	if (!log.vouched && !log.vouchedProof.length)
		return;
	const small = log.vouched && await openHead(registry, log, log.vouched);
	if (!small || !head || small.size === 0 || small.size >= head.size ||
	    log.entry.some((entry) => !entry.pending && entry.index >= small.size) ||
	    !await isContinued(small.size, head.size, small.root, head.root, log.vouchedProof))
		throw forged(log.origin);
	await countHubs(registry, small);
}

/* Whether the log leads to its final version. */
async function checkEnd(log, head, final) {
	const leads = Boolean(final && head) &&
		await isContinued(final.size, head.size, final.root, head.root, log.endProof);
	if (log.endProof.length && !leads)
		throw forged(log.origin);
	return leads;
}

/* What an entry is: proved, pending, void or orphan. */
async function judgeEntry(log, entry, head, { closed, author, leads }) {
	const where = `${log.origin}/${entry.index}`;
	const isVoid = !closed && entry.index >= author.revokedFrom;
	if (entry.pending) {
		if (entry.proof.length || log.branch || (head && entry.index < head.size))
			throw forged(where);
		return "pending";
	}
	const leaf = await hashLeaf(entry.bytes);
	if (!head || !await isIncluded(entry.index, head.size, leaf, entry.proof, head.root))
		throw forged(where);
	if (closed)
		return leads && entry.index < closed.size ? "proved" : "orphan";
	return isVoid ? "void" : "proved";
}

/* The logs that are proved to have two histories, with the number of entries that both have. */
async function openForks(registry, b) {
	const forks = new Map();
	for (const fork of b.fork) {
		if (forks.has(fork.origin))
			throw damaged(fork.origin);
		forks.set(fork.origin, await openFork(registry, fork));
	}
	if (b.log.some((log) => log.branch && !forks.has(log.origin)))
		throw forged("fork");
	return forks;
}

/* Returns the first identifier of each signed event about a device, without repetitions. */
function signedIdentifiers(b) {
	const DEVICE = 6, VALUE = 2;
	const values = b.log.flatMap((log) => log.entry).filter((entry) => !entry.pending)
		.map((entry) => findField(findField(entry.bytes, DEVICE), VALUE));
	return [...new Set(values.map((value) => value && cleanText(value)).filter(Boolean))];
}

/* Opens the bundle. progress is told how many entries are checked. */
async function openBundle(bytes, authority, progress = () => {}) {
	if (bytes.length === 0 || bytes.length > BUNDLE_BYTES_MAX)
		throw damaged("bundle");
	if (bytes[0] !== 8)         /* every bundle begins with its version */
		throw new Refusal(words.others, words.alien);
	const b = unpack(Bundle, bytes);
	checkForm(b);
	const registry = await openMembers(b, authority), seen = new Set(), authors = new Set();
	const forks = await openForks(registry, b);
	const count = { proved: 0, pending: 0, void: 0, orphan: 0, forked: 0, contested: 0 };
	const all = b.log.reduce((sum, log) => sum + log.entry.length, 0);
	let done = 0;
	for (const log of b.log) {
		const { closed, author } = registry.log(log.origin);
		const name = `${log.origin} ${log.branch ?? false}`;
		if (!author || seen.has(name))
			throw forged(log.origin);
		seen.add(name);
		const head = log.checkpoint && await openHead(registry, log, log.checkpoint);
		const final = await registry.finalOf(log.origin);
		const leads = await checkEnd(log, head, final);
		if (head)
			await countHubs(registry, head);
		await checkVouched(registry, log, head);
		/* what a hub must hold to attest: completeness_size_needed() */
		log.sizeNeeded = log.entry.length && Math.max(log.entry.at(-1).index + 1,
			head && !closed && !forks.has(log.origin) ? head.size : 0);
		for (const entry of log.entry) {
			const state = await judgeEntry(log, entry, head, { closed, author, leads });
			count[state]++;
			if (log.branch || entry.index >= forks.get(log.origin)) {
				count.forked++;
				count.contested += !final && state !== "void";
			}
			if (++done % 256 === 0)
				progress(done, all);
		}
		if (log.entry.length)
			authors.add(author.title || author.name);
	}
	return { message: b, registry, count, all, authors: [...authors], isForked: forks.has(authority.name) };
}
