/*
 * Protobuf, as strict as proto/wire/unpack.c: a field that is not known, of another type, or given
 * twice is refused, because two readers could read it differently.
 */

/* For each field its number: name and type. A list has a type in brackets; of the fields after
 * `one` a message has at most one. */
const Entry = { 1: ["index", "number"], 2: ["bytes", "bytes"], 3: ["proof", ["bytes"]],
	4: ["pending", "bool"] };
const Log = { 1: ["origin", "text"], 2: ["checkpoint", "bytes"], 3: ["entry", [Entry]],
	4: ["endProof", ["bytes"]], 5: ["branch", "bool"], 6: ["vouched", "bytes"],
	7: ["vouchedProof", ["bytes"]] };
const Known = { 1: ["origin", "text"], 2: ["size", "number"], 3: ["held", "number"] };
const Fork = { 1: ["origin", "text"], 2: ["evidence", "bytes"], 3: ["from", "text"] };
const Bundle = { 1: ["version", "number"], 2: ["network", "text"], 3: ["members", Log],
	4: ["log", [Log]], 5: ["known", [Known]], 6: ["query", "text"], 7: ["made", "number"],
	8: ["cut", "bool"], 9: ["fork", [Fork]] };

const Member = { 1: ["name", "text"], 2: ["role", "number"], 3: ["signKey", "bytes"],
	4: ["linkKey", "bytes"], 5: ["address", ["text"]], 6: ["structure", "text"],
	7: ["commune", "text"], 8: ["title", "text"], 9: ["cosignKey", "bytes"] };
const Guardians = { 1: ["needs", "number"], 2: ["key", ["bytes"]], 3: ["signature", "bytes"] };
const GuardianSignature = { 1: ["guardian", "number"], 2: ["signature", "bytes"] };
const Succeed = { 1: ["from", "number"], 2: ["own", "number"], 3: ["signKey", "bytes"],
	4: ["linkKey", "bytes"], 5: ["signature", [GuardianSignature]] };
const Succession = { 1: ["guardians", Guardians], 2: ["succeed", Succeed] };
const Statement = { one: 11, 1: ["time", "number"],
	11: ["found", { 1: ["network", "text"], 2: ["authority", Member] }],
	12: ["admit", { 1: ["member", Member], 2: ["by", "text"], 3: ["signature", "bytes"] }],
	13: ["revoke", { 1: ["name", "text"], 2: ["from", "number"], 3: ["reason", "number"] }],
	14: ["move", { 1: ["name", "text"], 2: ["address", ["text"]] }],
	15: ["rotate", { 1: ["name", "text"], 2: ["from", "number"], 3: ["signKey", "bytes"],
		4: ["linkKey", "bytes"] }],
	16: ["delegate", { 1: ["hub", "text"], 2: ["region", "text"],
		3: ["department", ["text"]] }],
	17: ["epoch", { 1: ["name", "text"], 2: ["epoch", "number"], 3: ["size", "number"],
		4: ["root", "bytes"] }],
	18: ["guards", Guardians], 19: ["succeed", Succeed] };

/* Takes a varint from r; numbers above 2^53 are refused, no log grows to that size. */
function takeNumber(r, most) {
	let value = 0;
	for (let i = 0, scale = 1; i < most && r.at < r.bytes.length; i++, scale *= 128) {
		const byte = r.bytes[r.at++];
		value += (byte & 127) * scale;
		if (byte >= 128)
			continue;
		if (Number.isSafeInteger(value))
			return value;
		break;
	}
	throw damaged("protobuf");
}

function takeBytes(r) {
	const size = takeNumber(r, 5);
	if (size > r.bytes.length - r.at)
		throw damaged("protobuf");
	r.at += size;
	return r.bytes.subarray(r.at - size, r.at);
}

function takeValue(r, type, wire) {
	if (wire !== (type === "number" || type === "bool" ? 0 : 2))
		throw damaged("protobuf");
	if (wire === 0)
		return type === "bool" ? takeNumber(r, 10) !== 0 : takeNumber(r, 10);
	const bytes = takeBytes(r);
	if (type === "bytes")
		return bytes;
	const value = type === "text" ? cleanText(bytes) : unpack(type, bytes);
	if (value === null)
		throw damaged("UTF-8");
	return value;
}

/* The message in these bytes. Lists that are not there are empty, other fields undefined. */
function unpack(schema, bytes) {
	const r = { bytes, at: 0 }, message = {};
	for (const key of Object.keys(schema)) {
		if (key !== "one" && Array.isArray(schema[key][1]))
			message[schema[key][0]] = [];
	}
	while (r.at < bytes.length) {
		const tag = takeNumber(r, 5), number = Math.floor(tag / 8);
		if (!Object.hasOwn(schema, number))
			throw damaged(`protobuf ${number}`);
		const [name, type] = schema[number], isList = Array.isArray(type);
		const value = takeValue(r, isList ? type[0] : type, tag % 8);
		if (isList) {
			message[name].push(value);
			continue;
		}
		if (message[name] !== undefined || (number >= schema.one && message.kind))
			throw damaged(`protobuf ${name}`);
		message[name] = value;
		if (number >= schema.one)
			message.kind = name;
	}
	return message;
}

/* Returns the bytes of the first field with this number, or null. Unlike unpack(), it accepts any
 * other field, because an event may come from a newer version. */
function findField(bytes, wanted) {
	const r = { bytes: bytes ?? [], at: 0 };
	try {
		while (r.at < r.bytes.length) {
			const tag = takeNumber(r, 5);
			if (tag % 8 !== 0 && tag % 8 !== 2)
				break;
			const value = tag % 8 === 0 ? takeNumber(r, 10) : takeBytes(r);
			if (tag === 8 * wanted + 2)
				return value;
		}
	} catch {
		/* An entry need not be an event. */
	}
	return null;
}
