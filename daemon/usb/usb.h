/*
 * Replication by USB drive, for nodes without a network (doc/spec/protocol.md).
 *
 * A node leaves a file of encrypted segments on the drive. The first segment is a summary of what
 * it holds and wants, and the others have what other nodes lack. This subsystem owns only the
 * number that ties the node to its signing drive; trac sync reads and writes the files.
 *
 * Invariants:
 * - Data from a drive is verified like that of an unknown peer, so it does not matter who carries
 *   the drive or how old it is.
 * - A drive never ends a quarantine.
 * - The node signs offline only after a hub has confirmed, through that same drive, what it signed
 *   last. An old copy of the machine therefore cannot fork the log.
 *
 * Threads: only the event loop may call these functions.
 */
#ifndef TRAC_USB_USB_H
#define TRAC_USB_USB_H

#include "daemon/keys/keys.h"
#include "daemon/ledger/ledger.h"
#include "daemon/replication/replication.h"
#include "daemon/runtime/runtime.h"

struct usb;

struct usb_dependencies {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
};

struct usb *usb_create(const struct usb_dependencies *d);
void usb_destroy(struct usb *self);

#define USB_NAME_SIZE 17
/* Writes the name of this node's file, which reveals nothing to strangers. */
void usb_name_file(const struct usb *self, char out[USB_NAME_SIZE]);
/* Returns true in quarantine, when that file may have the only copy of lost entries. */
bool usb_must_keep_file(const struct usb *self);

/* --- writing --- */

/* This is the progress of an export. It starts zeroed. */
struct usb_position {
	uint32_t log;
	uint64_t start;
	bool answered;
};

/* Appends a message to the body of a segment. */
void usb_put_message(struct buffer *body, const struct gossip *g);
/* Makes the first segment for the drive with that number. It also carries the given messages. */
int usb_write_summary(struct usb *self, uint64_t drive, struct span relayed, struct buffer *segment,
		      struct fault *f);
/* Appends a summary that asks only for the member log. */
void usb_put_member_summary(struct usb *self, struct buffer *body);
/* Appends a summary of the logs of those members that another node's summary does not list. */
void usb_put_missing_logs(struct usb *self, struct span lacks, const bool *member,
			  struct buffer *wants);
/* Makes the next segment for the author of a summary. Returns 1, 0 at the end, or -1. */
int usb_export(struct usb *self, struct span lacks, struct span messages, struct usb_position *at,
	       struct buffer *segment, uint64_t *entries, struct fault *f);

/* --- reading --- */

struct usb_imported {
	bool foreign; /* The segment is damaged, or is not for this node. */
	bool again;   /* It may yield more after other segments. */
	uint64_t entries;
	struct span lacks; /* This is the summary in a first segment. It points into the body. */
	struct span word;  /* This is a hub's unverified confirmation, for usb_sign(). */
};

/* Decrypts a segment into `body`, and stores what it proves. */
void usb_import(struct usb *self, struct span segment, struct buffer *body,
		struct usb_imported *out);

/* --- signing offline --- */

#define USB_CONFIRMATIONS_MAX 64
/* A person confirms that no other machine runs this node. The drive gets a new number if
 * necessary. */
int usb_choose_signing_drive(struct usb *self, uint64_t *drive, struct fault *f);
/* Signs if those confirmations allow it, and sets the number to leave on the drive. Returns 1 if
 * it signed, 0 if not, or -1. */
int usb_sign(struct usb *self, uint64_t *drive, const struct span *word, unsigned count,
	     struct fault *f);

#endif
