/* This is the state of the subsystem, and what its files share. No other directory includes it. */
#ifndef TRAC_USB_INTERNAL_H
#define TRAC_USB_INTERNAL_H

#include <string.h>

#include "daemon/usb/usb.h"

struct usb {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	const struct settings *settings;
	struct store *store;
	struct registry *registry;
	const struct own_log *own;
};

static inline bool same_log(const struct log_id *a, const struct log_id *b)
{
	return memcmp(a->b, b->b, LOG_ID_SIZE) == 0;
}

/* --- usb.c --- */

/* In quarantine nothing is said of this node's log, here as on links. */
bool drive_may_list(const struct usb *self, const struct log_id *id);
/* Opens the first message of that type in what a summary segment says. false: it has none. */
bool drive_find(struct span lacks, enum gossip_type type, struct gossip_box *box);

/* --- signing.c --- */

/* Sets ask to the question for the USB drive with that number, which borrows from note. Its body is
 * empty if nobody confirmed, or this node may not sign. */
void drive_ask(struct usb *self, uint64_t drive, struct gossip *ask, struct buffer *note);
/* At a hub: sets answer to its note about the log of that question. false: it gives none. */
bool drive_answer(struct usb *self, const struct gossip *ask, struct gossip *answer,
		  struct buffer *note);
/* Whether that answer of a hub is about the log of this node. It may be a lie. */
bool drive_concerns(const struct usb *self, const struct gossip *answer);

#endif
