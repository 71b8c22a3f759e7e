/* Bytes and texts, read as strictly as tracd reads them (proto/base/text.c). */

/* Why a file is refused: a sentence of words.js, and the one above it. */
class Refusal extends Error {
	constructor(said, title = words.refused) {
		super(said[1]);
		this.said = said;
		this.title = title;
	}
}
/* The form of the file is wrong there, or a proof or signature does not hold. */
const damaged = (where) => new Refusal(words.damaged(where));
const forged = (where) => new Refusal(words.forged(where));

const latin = (bytes) => {
	let text = "";
	for (const byte of bytes)
		text += String.fromCharCode(byte);
	return text;
};
const fromLatin = (text) => Uint8Array.from(text, (c) => c.charCodeAt(0));
const utf8 = (text) => new TextEncoder().encode(text);

function join(...parts) {
	const all = new Uint8Array(parts.reduce((size, part) => size + part.length, 0));
	let at = 0;
	for (const part of parts) {
		all.set(part, at);
		at += part.length;
	}
	return all;
}

const same = (a, b) => a.length === b.length && a.every((byte, i) => byte === b[i]);
const isZero = (bytes) => bytes.every((byte) => byte === 0);
const hex = (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");

/* The text of clean UTF-8, or null: control characters are refused, and newlines unless allowed. */
function cleanText(bytes, newlines = false) {
	const controls = newlines ? /[\0-\x09\x0b-\x1f\x7f-\x9f]/ : /[\0-\x1f\x7f-\x9f]/;
	const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
	try {
		const text = decoder.decode(bytes);
		return controls.test(text) ? null : text;
	} catch {
		return null;
	}
}

/* The bytes, or null. Each value has one text: padding and unused bits are checked. */
function base64(text) {
	if (text.length % 4 || !/^[A-Za-z0-9+/]*={0,2}$/.test(text))
		return null;
	try {
		const bytes = atob(text);
		return btoa(bytes) === text ? fromLatin(bytes) : null;
	} catch {
		return null;
	}
}
const toBase64 = (bytes) => btoa(latin(bytes));
