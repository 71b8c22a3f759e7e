/*
 * Moves entries aside and back. The index cannot forget entries, so it is closed meanwhile and
 * created again from the store, which takes as long as reading its tail.
 */
#include "daemon/gossip/recovery.h"

#include <string.h>

#include "daemon/gossip/rekey.h"
#include "daemon/host/log.h"
#include "daemon/record/derive.h"
#include "daemon/record/fence.h"
#include "daemon/record/writer.h"
#include "store/upkeep/aside.h"

uint64_t recovery_waiting(const struct node *n)
{
	return n->aside ? n->aside_held : 0;
}

bool recovery_place(const struct node *n, const char *reference, uint64_t *index)
{
	const char *name = strchr(n->origin, '/') + 1;
	const size_t size = strlen(name);
	uint64_t at = 0;
	if (!n->aside || strncmp(reference, name, size) || reference[size] != '/')
		return false;
	reference += size + 1;
	if (*reference == '\0' || strlen(reference) > 12)
		return false;
	for (; *reference; reference++) {
		if (*reference < '0' || *reference > '9')
			return false;
		at = at * 10 + (uint64_t)(*reference - '0');
	}
	*index = at - n->own_held;
	return at >= n->own_held && *index < n->aside_held;
}

int recovery_move(struct node *n, uint32_t from, uint64_t first, uint32_t to, struct fault *f)
{
	struct fault ignored;
	int rc;
	writer_settle(n);
	if (n->stopping || index_flush(n->index, f) < 0)
		return -1;
	derive_pause(n);
	rc = aside_move(n->store, n->index, from, first, to, f);
	figures_destroy(n->figures);
	index_destroy(n->index);
	n->figures = NULL;
	if (derive_open(n, rc < 0 ? &ignored : f) < 0)
		return -1;
	/* the names of moved entries are already listed, so the index must be written too */
	return rc < 0 ? rc : index_flush(n->index, f);
}

/* Updates n->own_held and n->aside_held. Sets first to the size from which entries were recorded
 * here and are unsigned; in the log of another member, those that no head covers. */
static int read_sizes(struct node *n, uint64_t *first, struct fault *f)
{
	struct txn *t = txn_begin(n->store, false, f);
	struct log_state s;
	if (!t)
		return -1;
	log_state(t, n->own, &s);
	n->own_held = s.held;
	n->aside_held = n->aside ? log_size(t, n->aside) : 0;
	*first = s.head[rekey_is_misnamed(n) ? HEAD_SEEN : HEAD_PROVED];
	txn_abort(t);
	return 0;
}

static int recovery_begin(struct node *n, struct fault *f)
{
	struct txn *t = txn_begin(n->store, true, f);
	uint32_t aside;
	if (!t)
		return -1;
	aside = aside_open(t, n->origin);
	aside_set_doubt(t, aside, true);
	if (txn_commit(t, f) < 0)
		return -1;
	n->aside = aside;
	return 0;
}

/* A target that was covered by the removed tail must be fetched again. */
static int settle_heads(struct node *n, struct fault *f)
{
	struct txn *t = txn_begin(n->store, true, f);
	if (!t)
		return -1;
	head_advance(t, n->own);
	return txn_commit(t, f);
}

static int go_aside(struct node *n, struct fault *f)
{
	uint64_t proved = 0;
	if (recovery_begin(n, f) < 0 || read_sizes(n, &proved, f) < 0)
		return -1;
	if (n->own_held > proved && recovery_move(n, n->own, proved, n->aside, f) < 0)
		return -1;
	return settle_heads(n, f);
}

int recovery_aside(struct node *n, struct fault *f)
{
	const bool was_aside = n->doubt && n->aside;
	uint64_t held, aside, proved;
	struct fault ignored;
	int rc;
	writer_settle(n);
	if (n->stopping)
		return 0;
	n->doubt = true;
	held = n->own_held;
	aside = n->aside_held;
	rc = go_aside(n, f);
	/* also if only a part was done */
	if (read_sizes(n, &proved, rc < 0 ? &ignored : f) < 0 || rc < 0)
		return -1;
	/* After a change of epoch in quarantine nothing has changed, and this was logged before. */
	if (!was_aside || held != n->own_held || aside != n->aside_held)
		log_line(LOG_NOTE, "this node is in quarantine: its log has %llu entries, and %llu "
			 "more wait to be added",
			 (unsigned long long)n->own_held, (unsigned long long)n->aside_held);
	return 0;
}

static int end(struct node *n, struct fault *f)
{
	struct txn *t = txn_begin(n->store, true, f);
	if (!t)
		return -1;
	aside_set_doubt(t, n->aside, false);
	aside_set_doubt(t, n->own, false);
	return txn_commit(t, f);
}

static int go_back(struct node *n, struct fault *f)
{
	if (fence_renew(n, f) < 0)
		return -1;
	if (n->aside && n->aside_held > 0 && recovery_move(n, n->aside, 0, n->own, f) < 0)
		return -1;
	if (end(n, f) < 0)
		return -1;
	n->aside = 0;
	n->doubt = false;
	node_alert_clear(n, TOPIC_OWN_LOG);
	return 0;
}

int recovery_resume(struct node *n, struct fault *f)
{
	struct fault ignored;
	uint64_t proved;
	int rc;
	writer_settle(n);
	if (n->stopping)
		return 0;
	rc = go_back(n, f);
	if (read_sizes(n, &proved, rc < 0 ? &ignored : f) < 0 || rc < 0)
		return -1;
	log_line(LOG_NOTE, "the quarantine is over: this node's log has %llu entries, %llu of them "
		 "signed",
		 (unsigned long long)n->own_held, (unsigned long long)proved);
	return 0;
}
