/*
 * May this node sign its log without a link? An old copy of a home that signs gives the log a
 * second history. On a link, the greetings of peers reveal such a copy. A node apart from all
 * others learns it from a stick that went to a hub and back (daemon/usb/signing.c). tracd and
 * the simulator ask the same rule.
 */
#ifndef TRAC_NOTE_APART_H
#define TRAC_NOTE_APART_H

#include "proto/note/fence.h"
#include "proto/note/seen.h"

/* An answer that is older proves too little. A stick goes round every week or every month. */
#define APART_DAYS 45

struct apart {
	bool settled;                  /* the verdict is GOSSIP_SIGN_OFFLINE_ONLY */
	enum fence_word fence;         /* the store, compared with its fence */
	struct checkpoint head;        /* the largest signed head in the store; size 0: none */
	uint64_t number;               /* kept beside the fence; 0: nobody confirmed */
	uint64_t stick;                /* the same as found on the stick */
	uint64_t now_s;                /* since 1970 */
	const struct seen *word;       /* of hubs about this log; their signatures are valid */
	unsigned count;
};

enum apart_word {
	APART_YES,
	APART_UNSETTLED,   /* there is nothing to sign, or a link, a quarantine or a peer's claim */
	APART_FENCE,       /* the store may be an old copy */
	APART_STICK,       /* nobody confirmed this stick, or another copy has used it since */
	APART_OTHER,       /* a hub knows more of the log, or another history */
	APART_UNANSWERED,  /* no hub has answered this number and known exactly this head */
	APART_OLD,         /* one has, too long ago */
};
enum apart_word apart_judge(const struct apart *a);

#endif
