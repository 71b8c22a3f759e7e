/* Compares the newest hand-overs of the log with the private database. */
#include "store/upkeep/lost_recipients.h"

#include <stdio.h>
#include <unistd.h>

#include "proto/redaction/recipient.h"
#include "proto/wire/unpack.h"
#include "store/home/saved.h"
#include "store/log/log.h"
#include "store/private/contents.h"
#include "store/private/facts.h"

#define INDEX_BITS 40

int lost_recipients_set_start(struct private_db *db, uint32_t log, uint64_t index, struct fault *f)
{
	const int64_t position = log ? (int64_t)((uint64_t)log << INDEX_BITS | index) : 0;
	int64_t stored;
	if (fact_get_number(db, FACT_RECIPIENTS_UNTIL, &stored, f) < 0)
		return -1;
	return stored == position ? 0 : fact_note_number(db, FACT_RECIPIENTS_UNTIL, position, f);
}

/* The copy that replaces a redacted event may belong to a recipient who was forgotten earlier. */
static int is_lost(struct private_db *db, struct span entry, struct fault *f)
{
	Trac__Event *e = event_open(entry, &(struct fault){ 0 });
	const bool needs_row = e && !e->has_erases && !e->has_moved && e->id.len == EVENT_ID_SIZE
			       && (e->has_kept || recipient_is_told(e));
	const int has_row = needs_row ? contents_have_recipient(db, e->id.data, f) : 1;
	unpack_free(e);
	return has_row < 0 ? -1 : !has_row;
}

/* After a restore, tracd reports what the backup lacked with a message of its own. */
static bool is_being_restored(const char *home)
{
	char path[PATH_MAX + sizeof "/" RESTORED_UNCOUNTED];
	snprintf(path, sizeof path, "%s/" RESTORED_UNCOUNTED, home);
	return access(path, F_OK) == 0;
}

int lost_recipients_check(struct store *store, struct private_db *db, const char *home,
			  struct fault *f)
{
	unsigned long long lost = 0;
	struct span entry;
	int64_t position;
	if (fact_get_number(db, FACT_RECIPIENTS_UNTIL, &position, f) < 0)
		return -1;
	if (position == 0 || is_being_restored(home))
		return 0;
	struct txn *t = txn_begin(store, false, f);
	if (!t)
		return -1;
	const uint32_t log = (uint32_t)((uint64_t)position >> INDEX_BITS);
	const uint64_t size = log <= log_last(t) ? log_size(t, log) : 0;
	int rc = 0;
	for (uint64_t i = (uint64_t)position & ((UINT64_C(1) << INDEX_BITS) - 1);
	     rc >= 0 && i < size && log_entry(t, log, i, &entry); i++)
		lost += (rc = is_lost(db, entry, f)) > 0;
	txn_abort(t);
	if (rc < 0 || lost == 0)
		return rc < 0 ? -1 : 0;
	return fault_set(f, FAULT_ABSENT,
			 "the private database has lost its last changes, including the "
			 "recipients of %llu hand-overs. "
			 "Either its WAL file was damaged or deleted after a crash, "
			 "or the node was put back to an older copy. "
			 "If you have a backup from after these hand-overs, stop tracd "
			 "and run trac restore --private DIR. "
			 "Otherwise, run trac reload to end this alert",
			 lost);
}
