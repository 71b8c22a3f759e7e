/*
 * The reasons why a dialled address is not linked. tracd-net finds them, and tracd refines them
 * with what it knows of members. The sentences have no variable parts, so that trac finds them in
 * its catalogue.
 */
#ifndef TRAC_COMMON_WHY_H
#define TRAC_COMMON_WHY_H

/* tracd-net sends the number: add new ones at the end. */
enum why {
	WHY_UNTRIED,        /* the first try is not over */
	WHY_REFUSED,        /* nothing listens there */
	WHY_SILENT,         /* no answer */
	WHY_NO_WAY,         /* no route to the network */
	WHY_NO_NAME,        /* the name does not exist */
	WHY_NO_NAMES,       /* no name server answers */
	WHY_KEY_REFUSED,    /* the peer does not admit our key */
	WHY_OTHER_KEY,      /* a tracd node closes: it does not have the expected key */
	WHY_OTHER_PROGRAM,  /* another program answers */
	WHY_UNLISTED,       /* not tried: the member log does not admit its key */
	WHY_TWIN,           /* not tried: the same node is linked at another address */
	WHY_LOST,           /* the link, or an almost complete one, was closed */
	WHY_BANNED,         /* not tried for a while, because it broke the protocol */
	WHY_NO_ROOM,        /* this machine has no memory or descriptors left */
	/* Reasons that only tracd knows. */
	WHY_SELF,           /* it is this node */
	WHY_UNHEARD,        /* our key is refused, although our member log lists it */
	WHY_REVOKED,        /* our key is refused, because this node is revoked */
	WHY_LINKED,         /* that node has connected to this one */
	WHY_SLOW,           /* the peer closed the connection before the handshake was complete */
	WHY_NO_LOCAL_NAME,  /* no machine of the local network answers to a .local name */
	WHY_COUNT
};

/* Returns the reason and what to do about it. In a message it follows "ADDRESS: ". */
const char *why_text(enum why why);

#endif
