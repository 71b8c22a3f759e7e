/* This is the state of the subsystem, and what its files share. No other directory includes it. */
#ifndef TRAC_ATTACHMENTS_INTERNAL_H
#define TRAC_ATTACHMENTS_INTERNAL_H

#include "daemon/attachments/attachments.h"
#include "daemon/usb/usb.h"
#include "proto/tree/tree.h"
#include "proto/wire/control.pb-c.h"

struct attachments {
	struct runtime *runtime;
	struct keys *keys;
	struct ledger *ledger;
	struct replication *replication;
	struct record *record;
	const struct settings *settings;
	struct store *store;
	struct registry *registry;

	struct attachment_files *files;
	struct transfers *transfers;
};

/* Members that may request one file. The devices of one donor pass through a few workshops only. */
#define ATTACHMENT_READERS_MAX 64

struct readers {
	unsigned count;
	char name[ATTACHMENT_READERS_MAX][MEMBER_NAME_MAX + 1];
};

/* Files that are asked for at once. Each has up to 16 MiB, so that all fit onto a small USB
 * drive. */
#define WANTED_MAX 16

/* Concurrent transfers; a person waits for each. */
#define TRANSFERS_MAX 16

/* A transfer from another member. A slot that is no longer used remembers where to resume. */
struct fetch {
	bool used;
	bool has_answered; /* the owner has answered a probe */
	struct hash name;
	char member[MEMBER_NAME_MAX + 1];
	/* A request carries nonce + round. The round rises with each request for a piece and each
	 * search for a route, which makes the probes before it obsolete. */
	uint64_t nonce, round;
	uint64_t size;         /* 0: unknown yet */
	uint64_t next, asked;  /* the bytes below these offsets are stored, and requested */
	uint64_t piece;        /* bytes to request at once */
	uint32_t link;         /* the route; 0: a route is being searched */
	uint64_t route_offset; /* the value of next when the route was chosen */
	unsigned dead_ends;
	uint32_t dead_end[ROUTES_MAX]; /* hubs that are not connected to the owner */
	int64_t route_ms, progress_ms, probed_ms, polled_ms, longest_wait_ms;
	struct fault refusal; /* code 0: still in progress */
};

struct transfers {
	int wanted;    /* HOME/wanted: wanted.c */
	unsigned came; /* of these, since somebody asked */
	struct job turn;
	struct fetch fetch[TRANSFERS_MAX];
	uint8_t piece[LETTER_PIECE_MAX];
	uint8_t sealed[LETTER_BYTES_MAX];
};

/* --- files.c --- */

int files_open(struct attachments *self, struct fault *f);
void files_close(struct attachments *self);
#define NAME_MAX_BYTES (2 * HASH_SIZE + 16)
void files_write_name(const struct hash *h, const char *ending, char out[NAME_MAX_BYTES]);
/* Adds a piece; the last one completes the file. Offset 0 starts again. If the file already exists,
 * pieces are accepted and ignored. */
int attachments_add(struct attachments *self, const struct hash *name, uint64_t size,
		    uint64_t offset, struct span piece, struct fault *f);
/* Adds files of at most one piece. On return of 0 all are on disk; else some may be. */
int attachments_add_all(struct attachments *self, const struct span *file, unsigned count,
			struct fault *f);
/* The size of a complete file; -1: there is none. */
int64_t attachments_size(const struct attachments *self, const struct hash *name);
/* Number of bytes received, also of an incomplete upload. */
uint64_t attachments_held(const struct attachments *self, const struct hash *name);
/* Reads up to room bytes from offset. Returns their number, or -1. */
long attachments_read(const struct attachments *self, const struct hash *name, uint64_t offset,
		      void *to, size_t room, struct fault *f);
/* Deletes the file for good. An empty SHA256.deleted stays, so that no backup insists on it, and
 * this node's log says so, for a node that is restored from a backup of before. */
int attachments_delete(struct attachments *self, const struct hash *name, struct fault *f);
/* Once after a start, when this node's log is complete: deletes what a backup has brought back. */
void attachments_restored(struct attachments *self);
/* Descriptor of the folder, for daemon/attachments/readers.c. */
int attachments_folder(const struct attachments *self);

/* --- readers.c --- */

/* Allows a member to request the file, or withdraws that. */
int attachments_share(struct attachments *self, const struct hash *name, const char *member,
		      bool withdraw, struct fault *f);
/* Lists the members that may request the file, in the order in which they were added. */
int attachments_readers(const struct attachments *self, const struct hash *name,
			struct readers *out, struct fault *f);
bool attachments_may_read(const struct attachments *self, const struct hash *name,
			  const char *member);
/* Lists file names above *after in ascending order, at most room; all zeros: from the first.
 * Returns their number, or -1. */
int attachments_list(const struct attachments *self, const struct hash *after, struct hash *out,
		     unsigned room, struct fault *f);

/* --- transfer.c --- */

int transfer_create(struct attachments *self, struct fault *f);
void transfer_destroy(struct attachments *self);
/* Handles a relayed message. Ignores relayed messages about other
 * things than files. */
void transfer_receive(struct attachments *self, uint32_t link, const struct gossip *g,
		      const struct member *from);
/* Stores the piece of a file that a relayed message has. */
int transfer_store(struct attachments *self, const struct gossip *g, struct fault *f);
/* Says why the owner does not send a file. Returns -1. */
int transfer_refused(const struct attachments *self, const struct gossip *g, struct fault *f);
/* Answers every request, because a node that does not answer is assumed not to know relayed
 * messages. */
void transfer_take_request(struct attachments *self, uint32_t link, const struct gossip *g,
			   const struct member *from);

/* --- wanted.c --- */

/* Part of transfer_create(). */
int wanted_open(struct attachments *self, struct fault *f);
/* Remembers that this file is wanted from that member, unless WANTED_MAX are. */
void wanted_add(struct attachments *self, const struct hash *name, const char *member);
/* A USB drive has brought a relayed message with a piece of a file, or a refusal. */
void wanted_receive(struct attachments *self, const struct gossip *g);

#endif
