// Shows how far a task is until it has ended, then what came out. Who went to another page stays there.
async function follow(now) {
	for (let next; now?.isConnected; now = next) {
		const page = new DOMParser().parseFromString(await (await reach(now.dataset.task)).text(), "text/html")
		next = page.querySelector("[data-task]")
		if (!next)
			return now.isConnected && location.reload()
		now.replaceWith(next)
		await new Promise(done => setTimeout(done, 300))
	}
}

follow(document.querySelector("[data-task]"))
