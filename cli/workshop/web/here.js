// Tells the server that this page is open, and when it is left: it ends when nobody works there.
if (document.querySelector("[data-close]")) {
	window.close()                            // if a browser lets a page do that
} else if (document.getElementById("look")) {
	setInterval(reach, 60000, "/here")
	addEventListener("pageshow", () => reach("/here"))
	addEventListener("pagehide", () => fetch("/here?left=1", { keepalive: true }).catch(() => null))
}
