/* The texts for enum why. */
#include "daemon/common/why.h"

#include <assert.h>

static const char *const text[] = {
	[WHY_UNTRIED] = "the first attempt to connect is in progress",
	[WHY_REFUSED] = "nothing listens at that address. Check the port, and that tracd runs on "
			"that machine. If the node has moved, the authority must run trac member "
			"move",
	[WHY_SILENT] = "no answer. Check the address, the firewall, and that the machine is on. If "
		       "the node has moved, the authority must run trac member move",
	[WHY_NO_WAY] = "no route to that address. Check this machine's network connection",
	[WHY_NO_NAME] = "no machine has that name. Check its spelling",
	[WHY_NO_NAMES] = "cannot resolve the host name. Check this machine's Internet connection",
	[WHY_KEY_REFUSED] = "tracd waits for the authority to admit this node. Unless this node "
			    "joined with an invitation, send the authority the output of trac "
			    "member request",
	[WHY_OTHER_KEY] = "the node at that address has a different key. Ask its administrator for "
			  "the current address and key",
	[WHY_OTHER_PROGRAM] = "the program at that address is not tracd. Check the port, and "
			      "whether this network requires a login in a browser",
	[WHY_UNLISTED] = "tracd does not connect to this peer, because the peer's key in the "
			 "configuration is not a member's key. Ask the peer's administrator for "
			 "the correct key",
	[WHY_TWIN] = "this connection is not needed: the same node is connected at another address",
	[WHY_LOST] = "the connection was closed, and tracd is reconnecting",
	[WHY_BANNED] = "that node sent invalid data. tracd reconnects after 30 s",
	[WHY_NO_ROOM] = "this machine lacks the resources for another connection. See sudo "
			"journalctl -u tracd",
	[WHY_SELF] = "this address is the node's own. Remove it from the setting peers",
	[WHY_UNHEARD] = "the peer refuses this node: either the peer has not learned of this "
			"node's admission yet, or this node has been revoked, or its keys have "
			"been replaced. Ask the authority",
	[WHY_REVOKED] = "the peer refuses this node, which the authority has revoked. Ask the "
			"authority for the reason",
	[WHY_LINKED] = "an outgoing connection is not needed: the peer has already connected to "
		       "this node",
	[WHY_SLOW] = "the peer closed the connection during a slow handshake. The line "
		     "may be too slow, or the peer's address or key may have changed. Ask its "
		     "administrator for both",
	[WHY_NO_LOCAL_NAME] = "no machine of the local network answers to this .local name. Check "
			      "that the machine is on, that it runs avahi-daemon and that no "
			      "firewall blocks multicast DNS, or use its IP address",
};

const char *why_text(enum why why)
{
	static_assert(sizeof text / sizeof *text == WHY_COUNT, "one text per reason");
	assert((unsigned)why < WHY_COUNT);
	return text[why];
}
