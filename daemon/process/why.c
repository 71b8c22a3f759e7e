/* The texts for enum why. */
#include "daemon/process/why.h"

#include <assert.h>

static const char *const text[] = {
	[WHY_UNTRIED] = "being tried for the first time",
	[WHY_REFUSED] = "nothing listens there: is tracd running on that machine, and is the port right? "
		"When that node has moved, the authority tells all: trac member move",
	[WHY_SILENT] = "no answer: is that machine on, is the address right, does a firewall let it "
		"through? When that node has moved, the authority tells all: trac member move",
	[WHY_NO_WAY] = "no network of this machine leads there: is it connected?",
	[WHY_NO_NAME] = "no machine has that name: is it spelled right?",
	[WHY_NO_NAMES] = "its name cannot be looked up: is this machine connected to the Internet?",
	[WHY_KEY_REFUSED] = "waits for the authority to admit this node: send it the output of trac "
		"member request, unless this node joined with an invitation",
	[WHY_OTHER_KEY] = "another key answers there: ask who runs that node for its address and key",
	[WHY_OTHER_PROGRAM] = "what answers there is not tracd: is the port right, or does this network "
		"want a login in a browser first?",
	[WHY_UNLISTED] = "not tried: no member has the key given for it: ask who runs that node for its key",
	[WHY_TWIN] = "not needed: the same node is linked at another address",
	[WHY_LOST] = "the connection was closed: it is tried again",
	[WHY_BANNED] = "it sent what no node may send: it is tried again after 30 s",
	[WHY_NO_ROOM] = "this machine has no room for one more connection: see the log of tracd",
	[WHY_SELF] = "this is the node itself: take it out of the setting peers",
	[WHY_UNHEARD] = "it refuses this node, which was admitted: it has not heard of that yet, or the "
		"authority has revoked this node since: ask it",
	[WHY_REVOKED] = "it refuses this node, which the authority has revoked: ask it why",
	[WHY_LINKED] = "not needed: that node has connected to this one",
	[WHY_SLOW] = "the line is slow, and that node has hung up: does it run an older tracd, which "
		"waits for 3 s only? If not, ask who runs it for its address and key",
	[WHY_NO_LOCAL_NAME] = "no machine of the local network answers to this .local name. Check that it "
		"is on, that it runs avahi-daemon and that no firewall blocks multicast DNS, or use its "
		"IP address",
};

const char *why_text(enum why why)
{
	_Static_assert(sizeof text / sizeof *text == WHY_COUNT, "each reason has its sentence");
	assert((unsigned)why < WHY_COUNT);
	return text[why];
}
