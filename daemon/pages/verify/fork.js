/*
 * Evidence that a log was signed in two histories (proto/fork/evidence.c, doc/spec/bundle.md): two
 * checkpoints by its key of which the larger does not continue the smaller.
 */

/* Reads lines and pieces of a text whose notes stand in it verbatim. */
class Scanner {
	constructor(bytes, what) {
		this.bytes = bytes;
		this.what = what;
	}

	piece(size) {
		if (!(size <= this.bytes.length))
			throw damaged(this.what);
		const piece = this.bytes.subarray(0, size);
		this.bytes = this.bytes.subarray(size);
		return piece;
	}

	/* The words of the next line, which must match. */
	line(pattern) {
		const match = latin(this.piece(this.bytes.indexOf(10) + 1)).match(pattern);
		if (!match)
			throw damaged(this.what);
		return match.slice(1);
	}

	/* Hashes, one a line, up to an empty line. */
	hashes() {
		const list = [];
		for (let text; ([text] = this.line(/^(.*)\n$/)) && text;)
			list.push(base64(text) ?? new Uint8Array());
		return list;
	}
}

async function parseEvidence(bytes, what) {
	const scan = new Scanner(bytes, what), e = { common: 0 };
	scan.line(/^tracd fork evidence v1\n$/);
	[e.prefix] = scan.line(/^(?:prefix (.+))?\n$/);
	e.proof = e.prefix ? scan.hashes() : [];
	for (const head of ["small", "large"]) {
		const [size] = scan.line(/^note ([1-9][0-9]{0,3})\n$/);
		e[head] = await parseCheckpoint(scan.piece(Number(size)), what);
	}
	if (scan.bytes.length) {
		const [size, root] = scan.line(/^common ([1-9][0-9]{0,14}) (.+)\n$/);
		e.common = Number(size);
		e.root = base64(root);
		e.commonProofs = [scan.hashes(), scan.hashes()];
	}
	if (scan.bytes.length || bytes.length > 25863)
		throw damaged(what);
	return e;
}

/* Whether the two checkpoints contradict each other, and both begin with the common entries. */
async function isContradiction({ prefix, proof, small, large, common, root, commonProofs }) {
	const other = prefix ? base64(prefix) : large.root;
	const isOrdered = prefix ? small.size < large.size : small.size === large.size;
	if (!isOrdered || !isKey(other) || same(small.root, other) ||
	    (prefix && !await isContinued(small.size, large.size, other, large.root, proof)))
		return false;
	return common === 0 || (isKey(root) && common < small.size &&
		await isContinued(common, small.size, root, small.root, commonProofs[0]) &&
		await isContinued(common, large.size, root, large.root, commonProofs[1]));
}

/* How many entries the histories of a log have in common, as far as that is proved. */
async function openFork(registry, { origin, evidence }) {
	if (!isOrigin(origin) || !evidence)
		throw damaged("fork");
	const e = await parseEvidence(evidence, origin), isMembers = origin === registry.key.name;
	for (const head of [e.small, e.large]) {
		/* a key of the authority that guardians replaced accuses nobody */
		const key = registry.keyOf(origin, head.size) ?? (isMembers && registry.key);
		if (!key || (isMembers && key !== registry.key))
			throw forged(origin);
		await checkHead(head, key);
	}
	if (!await isContradiction(e))
		throw forged(origin);
	return e.common;
}
