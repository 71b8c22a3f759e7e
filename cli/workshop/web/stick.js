// Shows a page that offers sticks again when one was plugged in or taken out.
setInterval(async () => {
	const offer = document.querySelector("[data-sticks]"), answer = offer && await reach("/stick/count")
	const isOther = answer && answer.ok && await answer.text() !== offer.dataset.sticks
	if (isOther && offer.isConnected && !document.body.ariaBusy)
		isHere(location.href) ? show(location.href, { back: true }) : location.reload()
}, 3000)
