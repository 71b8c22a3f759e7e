/* This is the state of the subsystem, and what its files share. No other directory includes it. */
#ifndef TRAC_LEDGER_INTERNAL_H
#define TRAC_LEDGER_INTERNAL_H

#include "daemon/ledger/ledger.h"
#include "proto/base/fault.h"
#include "proto/note/fence.h"
#include "store/home/settings.h"
#include "store/redaction/redaction.h"

struct ledger {
	struct runtime *runtime;
	struct keys *keys;
	const struct settings *settings;

	struct store *store;
	struct registry *registry;
	struct own_log own;
	uint32_t members;  /* This is the local number of the member log. */
	uint64_t cosigned; /* This counts the cosignatures since the start. */
	struct index *index;
	struct redaction *redaction;
	struct figures *figures;
	struct journaling *journal;
	struct writer *writer;
	struct derive *derive;
	struct worker *worker;
	struct watermarks *watermarks;
	struct {
		uint64_t refused_bytes; /* The space that the last refused events needed, or 0. */
		bool rescued;           /* The store has lost its file, and a copy was saved. */
	} disk;
	struct {
		const struct batch_source *calls;
		void *ctx;
	} source;
	struct {
		struct standing standing;
		report_reader *read_report;
		void *ctx;
	} rules; /* The counting rules borrow these. */
	OBSERVERS(struct ledger_observer) observers;
};

/* A node to which nothing has come for so long is idle: it writes the tail, so that the next start
 * has little to read. */
#define IDLE_MS 1000

struct derive {
	struct job flush; /* timer */
	struct job slice; /* computes figures, at idle priority */
	bool flush_due, flush_soon, slice_due;
	bool merge_due;      /* the index is to be put in order */
	bool awaits_index;   /* Counting waits until the tail of the index is written. */
	int64_t grown_ms;    /* when the last entry came */
	int64_t recorded_ms; /* when the last entry came from a local client */
	int64_t uncounted;   /* entries that the figures lack, or a few more */
	bool behind;         /* the index lacks committed entries */
};

struct watermarks {
	int folder;
	bool known[WATERMARKS];
	bool failed;                   /* the administrator was informed */
	bool met[WATERMARKS];          /* at the start, the store had all signed entries */
	struct fence last[WATERMARKS]; /* content on disk; valid if known */
	uint64_t cosigned;             /* This was ledger_cosignatures() at the last write. */
};
extern const char *const watermark_name[WATERMARKS];

/* --- ledger.c --- */

/* Saves the numbers of the waiting events, before they change (store/home/held_numbers.h). */
void ledger_save_held_numbers(struct ledger *self);

/* Returns the number of a log and sets its size, or returns 0 on failure. Only the creation of a
 * missing log writes, because any write must commit the tail, which fails on a full disk. */
uint32_t ledger_open_log(struct ledger *self, const char *origin, uint64_t *size, struct fault *f);

/* --- writer.c --- */

void writer_create(struct ledger *self);
void writer_destroy(struct ledger *self);

/* --- journal.c --- */

/* Replays the journal, if there is one. */
int journaling_create(struct ledger *self, struct fault *f);
int journaling_prepare(struct ledger *self, struct fault *f);
/* Removes the journal if nothing is left in it. */
void journaling_destroy(struct ledger *self);
/* Fails if the store cannot be written. Writes the journal again if its file has disappeared. */
int journaling_check_file(struct ledger *self, struct fault *f);
bool journaling_is_due(const struct ledger *self);
/* These two surround the commit of the store, whose result is `rc`. The second returns the log
 * that has grown since the last commit, or 0. */
int journaling_begin(struct ledger *self, struct fault *f);
uint32_t journaling_finish(struct ledger *self, int *rc, struct fault *f);

/* --- index.c --- */

void derive_create(struct ledger *self);
void derive_destroy(struct ledger *self);
/* Call it after each commit, when no transaction is open: while entries come without a pause, the
 * index is put in order between them, and the snapshot of a finished thread is released. */
void derive_in_order(struct ledger *self);
/* Adds durable entries to the index. `keys` has their event_keys_write(), or is NULL. If the index
 * cannot take them, ledger_reserve_index() adds them later. */
void derive_entries(struct ledger *self, uint32_t log, uint64_t first, uint64_t end,
		    const struct span *keys);
/* Writes the tail of the index. */
void derive_flush(struct ledger *self);
/* Has that done within about a second. */
void derive_schedule_flush(struct ledger *self);
/* Call this when the tail has been written. */
void derive_note_flush(struct ledger *self);
/* Puts the index in order for some milliseconds, if that is due. */
void derive_merge(struct ledger *self);

/* --- counters.c --- */

/* Has figures computed when the loop is idle. */
void derive_ask(struct ledger *self);
/* Returns true for a hub, and for an authority that others connect to. */
bool derive_is_server(const struct ledger *self);
/* The callback for that. */
void derive_on_slice(void *ctx);
/* Stores the counting that has finished in the background. This must not wait for an idle moment:
 * while its snapshot is open, LMDB can neither reuse freed pages nor enlarge its map. */
void derive_release_snapshot(struct ledger *self);

/* --- disk.c --- */

/* Fails if less than that is free. An alert lasts until there is that much, or a later call
 * succeeds. */
int disk_require_space(struct ledger *self, uint64_t bytes, struct fault *f);
/* Checks the free space and updates the alerts. */
void disk_check_space(struct ledger *self);
/* Looks whether the file is still in its place, and rescues it if not. Call it now and then, and
 * before the store is closed. */
void disk_check_store_file(struct ledger *self);

/* --- read_task.c --- */

int worker_create(struct ledger *self, struct fault *f);
void worker_destroy(struct ledger *self);
/* Waits until no task uses the registry or the store. The next one starts from the event loop. */
void worker_wait(struct ledger *self);

/* --- watermark.c --- */

void watermark_close(struct ledger *self);
/* True if HOME/restored exists. trac restore creates it, and the end of quarantine removes it. */
bool watermark_is_restored(const struct ledger *self);

#endif
