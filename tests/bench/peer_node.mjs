// The systems of npm in the benchmark: how fast an empty node fetches a log from another one.
//
//	node peer_node.mjs NPM hypercore|ssb FOLDER <EVENTS    prints per_s; EVENTS: client events
//
// The other node is this program again, as a process of its own. Its time counts from when it
// connects, because the start of Node.js would be a large part of a short transfer.
import { spawn } from "node:child_process"
import { createRequire } from "node:module"
import { readFileSync } from "node:fs"
import net from "node:net"
import { join } from "node:path"

const [npm, system, folder, from] = process.argv.slice(2)
const need = createRequire(join(npm, "node_modules", "x"))
const BATCH = 1000
let begun

// Each event has its size in front, in two bytes.
function* events(bytes) {
	for (let at = 0; at < bytes.length; at += 2 + bytes.readUInt16BE(at))
		yield bytes.subarray(at + 2, at + 2 + bytes.readUInt16BE(at))
}

const call = (on, name, ...args) =>
	new Promise((ok, no) => on[name](...args, (wrong, value) => wrong ? no(wrong) : ok(value)))

const hypercore = {
	join: (core, socket, first) => socket.pipe(core.replicate(first)).pipe(socket),

	async give(all) {
		const Hypercore = need("hypercore"), core = new Hypercore(join(folder, "source"))
		await core.ready()
		for (let i = 0; i < all.length; i += BATCH)
			await core.append(all.slice(i, i + BATCH))
		const server = net.createServer(socket => this.join(core, socket, false))
		await new Promise(ok => server.listen(0, "127.0.0.1", ok))
		return [server.address().port, core.key.toString("hex"), core.length]
	},

	async take(port, key, count) {
		const Hypercore = need("hypercore"), core = new Hypercore(join(folder, "sink"), key)
		await core.ready()
		begun = performance.now()
		this.join(core, net.connect(port, "127.0.0.1"), true)
		await core.download({ start: 0, end: count }).done()
	},
}

const ssb = {
	node(name, port) {
		const keys = need("ssb-keys").loadOrCreateSync(join(folder, name, "secret"))
		const incoming = port ? { net: [{ scope: "device", transform: "shs", host: "127.0.0.1", port }] } : {}
		return need("secret-stack")({ appKey: need("ssb-caps").shs })
			.use(need("ssb-db2")).use(need("ssb-db2/compat")).use(need("ssb-ebt"))
			.call(null, { keys, path: join(folder, name), connections: { incoming, outgoing: { net: [{ transform: "shs" }] } } })
	},

	async give(all) {
		const free = net.createServer()
		await new Promise(ok => free.listen(0, "127.0.0.1", ok))
		const port = free.address().port
		await new Promise(ok => free.close(ok))
		const node = this.node("source", port)
		for (const event of all)
			await call(node.db, "create", { keys: node.config.keys, content: { type: "event", event: event.toString("base64") } })
		node.ebt.request(node.id, true)
		return [port, node.id, all.length]
	},

	async take(port, id, count) {
		const node = this.node("sink")
		node.ebt.request(id, true)
		begun = performance.now()
		await call(node, "connect", `net:127.0.0.1:${port}~shs:${id.slice(1).replace(".ed25519", "")}`)
		while (((await call(node, "getVectorClock"))[id] ?? 0) < count)
			await new Promise(ok => setTimeout(ok, 5))
	},
}

const peer = { hypercore, ssb }[system]
if (from) {
	const [port, key, count] = JSON.parse(from)
	await peer.take(port, key, count)
	console.log(`per_s ${count * 1000 / (performance.now() - begun)}`)
	process.exit(0)
}
const given = await peer.give([...events(readFileSync(0))])
const sink = spawn(process.execPath, [...process.execArgv, process.argv[1], npm, system, folder, JSON.stringify(given)], { stdio: "inherit" })
sink.on("exit", code => process.exit(code ?? 1))
