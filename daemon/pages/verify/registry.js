/*
 * The members of a network, computed from the statements of its authority in their order
 * (proto/members/registry_change.c, registry_keys.c, registry_delegate.c). A statement that does
 * not apply is refused.
 */
class Registry {
	constructor(network, authority) {
		this.network = network;
		this.key = authority;       /* signs the member log */
		this.size = 0;              /* statements */
		this.member = [];
		this.closed = [];           /* logs that go on under another name */
		this.final = new Map();     /* the stated final versions, by the id of their log */
		this.past = [];             /* keys that signed logs up to a size */
		this.guardians = null;
		this.successions = 0;
	}

	async apply(bytes) {
		const s = unpack(Statement, bytes);
		if (!s.kind || s.time === undefined || (this.size === 0) !== (s.kind === "found"))
			this.refuse(s.kind);
		await this[s.kind](s[s.kind]);
		this.size++;
	}

	refuse(kind) {
		throw damaged(`members: ${this.size} ${kind ?? "?"}`);
	}

	/* The member of that name, who is not revoked. */
	find(name, kind) {
		const m = this.member.find((other) => other.name === name);
		if (!m || m.revokedFrom !== Infinity)
			this.refuse(kind);
		return m;
	}

	/* The log of that origin: its author, and how it ended if it was closed. */
	log(origin) {
		const closed = this.closed.find((log) => log.origin === origin);
		const author = closed?.member ?? this.member.find((m) => m.origin === origin);
		return { closed, author };
	}

	/* The key that signs a checkpoint of this size. */
	keyOf(origin, size) {
		const past = this.past.find((key) => key.name === origin && size <= key.upTo);
		const { closed, author } = this.log(origin);
		return past ?? closed?.key ?? author?.key;
	}

	/* Hubs whose cosignatures count. */
	hubs() {
		return this.member.filter((m) => m.cosignKey).slice(0, 64)
			.filter((m) => m.revokedFrom === Infinity);
	}

	/* --- who is a member --- */

	async found({ network, authority }) {
		const m = authority && await readMember(this.network, authority);
		if (network !== this.network || m?.role !== AUTHORITY ||
		    !same(m.signKey, this.key.key))
			this.refuse("found");
		this.member.push(m);
	}

	async admit({ member, by, signature }) {
		const m = member && await readMember(this.network, member);
		const isTaken = (other) => other.name === m.name ||
			(m.cosignKey && other.cosignKey && same(m.cosignKey, other.cosignKey));
		if (!m || m.role === AUTHORITY || this.member.some(isTaken) ||
		    !this.hasFreeKeys(m) || this.member.length + this.closed.length >= 4096)
			this.refuse("admit");
		if (by !== undefined || signature)
			await this.checkPetition(m, by, signature);
		this.member.push(m);
	}

	async checkPetition(m, by, signature) {
		const hub = this.find(by, "admit");
		const isThere = hub.department.some((code) => m.commune.startsWith(code));
		if (m.role !== WORKSHOP || !isThere || !signature ||
		    !await isSigned(hub.key.key, petitionText(this.network, hub, m), signature))
			this.refuse("admit");
	}

	async revoke({ name, from }) {
		const m = this.member.find((other) => other.name === name);
		if (!m || m.role === AUTHORITY || !(from < m.revokedFrom))
			this.refuse("revoke");
		m.revokedFrom = from;
	}

	async move({ name, address }) {
		this.find(name, "move");
		if (!areAddresses(address))
			this.refuse("move");
		await this.readFinal(address.at(-1) ?? "");
	}

	/* A last address of this form states the final version of a log (proto/members/final.h). */
	async readFinal(address) {
		const form = /^ipc:\/\/\/dev\/null\/([0-9a-f]{32})\/([1-9][0-9]{0,12})\/([0-9a-f]{64})$/;
		const [, id, size, root] = address.match(form) ?? [];
		if (!(Number(size) < 2 ** 40))
			return;
		const bytes = Uint8Array.from(root.match(/../g), (byte) => parseInt(byte, 16));
		this.final.set(id, { size: Number(size), root: bytes });
	}

	/* The version that decides a fork of a closed log or of a revoked member's log, if any. */
	async finalOf(origin) {
		const { closed, author } = this.log(origin);
		if (closed || author.revokedFrom === Infinity)
			return closed;
		return this.final.get(hex(await sha256(utf8(origin))).slice(0, 32));
	}

	async delegate({ hub, region, department }) {
		const m = this.find(hub, "delegate");
		const isCode = (code) => /^[0-9AB]{2,3}$/.test(code);
		const isRegion = /^[0-9AB]{2}$/.test(region) && department.length > 0 &&
			department.length <= 16 && department.every(isCode);
		if (m.role !== HUB || (region && !isRegion))
			this.refuse("delegate");
		m.department = region ? department : [];
	}

	async epoch({ name, epoch, size, root }) {
		const m = this.find(name, "epoch");
		if (epoch !== m.epoch + 1 || epoch > 16 || !(size < 2 ** 40) || !isKey(root) ||
		    this.member.length + this.closed.length >= 4096)
			this.refuse("epoch");
		this.closed.push({ origin: m.origin, member: m, key: m.key, size, root });
		m.epoch = epoch;
		m.origin = `${this.network}/${name}/${epoch}`;
		m.key = await verifier(m.origin, LOG_KEY, m.key.key);
	}

	/* --- keys --- */

	/* Whether nobody else has, or had, the keys of m. */
	hasFreeKeys(m) {
		const isMembers = (key) => key.name === `${this.network}/members`;
		const isLinked = (key) => key && same(key, m.linkKey);
		return !this.past.some((past) => !isMembers(past) && same(past.key, m.signKey)) &&
			!this.member.some((other) => same(other.key.key, m.signKey) ||
				((isLinked(other.linkKey) || isLinked(other.lastLinkKey)) &&
				 (other.name !== m.name || !isLinked(other.linkKey))));
	}

	/* Gives m new keys; its log beyond `from` entries is signed by the new one. */
	async rekey(m, kind, from, signKey, linkKey) {
		const last = this.past.filter((key) => key.name === m.origin).pop();
		if (!(from < 2 ** 40) || !isKey(signKey) || !isKey(linkKey) || isZero(linkKey) ||
		    m.rotations >= 16 || this.past.length + 2 > 4096 || from < (last?.upTo ?? 0) ||
		    (m.cosignKey && same(m.cosignKey, signKey)) ||
		    !this.hasFreeKeys({ name: m.name, signKey, linkKey }))
			this.refuse(kind);
		this.past.push({ ...m.key, upTo: from });
		if (!same(linkKey, m.linkKey))
			m.lastLinkKey = m.linkKey;
		m.linkKey = linkKey;
		m.key = await verifier(m.origin, LOG_KEY, signKey);
		m.rotations++;
	}

	async rotate({ name, from, signKey, linkKey }) {
		const m = this.find(name, "rotate");
		if (m.role === AUTHORITY)
			this.refuse("rotate");
		await this.rekey(m, "rotate", from, signKey, linkKey);
	}

	async guards(guardians) {
		if (this.successions >= 2)
			this.refuse("guards");
		await checkGuardians(this.network, guardians, this.key);
		this.guardians = guardians;
	}

	async succeed(s) {
		await checkSuccession(this.network, s, this.guardians);
		if (s.from !== this.size)
			this.refuse("succeed");
		await this.rekey(this.member[0], "succeed", s.own, s.signKey, s.linkKey);
		this.past.push({ ...this.key, upTo: this.size });
		this.key = await verifier(this.key.name, LOG_KEY, s.signKey);
		this.guardians = null;
		this.successions++;
	}
}
