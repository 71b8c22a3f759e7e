// Who is let in, and who is not.
import { check, person } from "./lib.mjs"

const { ADDRESS } = process.env
const p = await person()
check((await p.text()).includes("Bienvenue"), "the first page is not in French")
await p.look("first")

const again = await fetch(ADDRESS, { redirect: "manual" })
check(again.status === 403, `an address worked twice: ${again.status}`)
const stranger = await fetch(p.site)
check(stranger.status === 403, `a browser without a cookie got in: ${stranger.status}`)

const cookie = (await p.page.context().cookies()).map(c => `${c.name}=${c.value}`).join("; ")
const head = await fetch(p.site, { method: "HEAD", headers: { cookie } })
check(head.status === 200, `HEAD is not answered as GET is: ${head.status}`)
const asked = headers => fetch(p.site + "/task/1", { method: "POST", headers: { cookie, ...headers } })
check((await asked({})).status === 403, "a form without its secret was taken")
check((await asked({ origin: "http://elsewhere.example" })).status === 403, "a foreign form was taken")

await p.go("/nowhere")
check((await p.text()).includes("pas de page à cette adresse"), "a wrong address is not explained")
await p.look("nowhere")
await p.close()
