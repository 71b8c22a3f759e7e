// Keeps the codes by which phones join up to date: they expire, and each works only once.
setInterval(async () => {
	const shown = document.querySelector("[data-join]")
	const answer = shown && !document.hidden && await fetch("/room/codes").catch(() => null)
	if (!answer || !answer.ok)
		return
	const now = new DOMParser().parseFromString(await answer.text(), "text/html").querySelector("[data-join]")
	if (now && now.dataset.join !== shown.dataset.join)
		shown.replaceWith(now)
}, 3000)
