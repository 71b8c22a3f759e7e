// Runs the scripts of the page /verify on each certificate whose path it reads, without a browser.
// usage: verify.mjs AUTHORITY-KEY-FILE
import { readFileSync } from "node:fs"
import { createInterface } from "node:readline"
import { runInThisContext } from "node:vm"

const scripts = "words bytes message tree note member registry fork bundle attestation findings document"
const source = scripts.split(" ").map(
	(name) => readFileSync(new URL(`../../../daemon/pages/verify/${name}.js`, import.meta.url)))
const { parseKey, openFiles } = runInThisContext(source.join("\n") + "\n;({ parseKey, openFiles })")
const authority = await parseKey(readFileSync(process.argv[2], "utf8"))

for await (const name of createInterface({ input: process.stdin })) {
	const file = { name, bytes: new Uint8Array(readFileSync(name)) }
	const [answer] = await openFiles([file], authority, () => {})
	console.log(JSON.stringify(answer.summary ?? { refusal: answer.refusal?.said }))
}
