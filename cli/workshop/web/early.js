// Loaded before the page is: a scanner does not wait for it. Keys are kept from here on, until
// scanner.js takes them. If the first one comes at once, others may have come before it.
const early = [], LISTENS = performance.now()
const isFirst = event => event.timeStamp - LISTENS > 50
function keepEarly(event) {
	if (event.key.length !== 1 && event.key !== "Enter" || event.ctrlKey || event.metaKey)
		return
	if (!early.length)
		early.isWhole = isFirst(event)
	early.push(event.key)
	event.preventDefault()
}
document.addEventListener("keydown", keepEarly, true)
