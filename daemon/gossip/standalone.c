/* Moves the log of a standalone node into a network and back, and redacts its entries. */
#include "daemon/gossip/standalone.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "daemon/gossip/engine.h"
#include "daemon/gossip/fence_check.h"
#include "daemon/host/log.h"
#include "daemon/record/clearing.h"
#include "daemon/record/derive.h"
#include "daemon/record/fence_file.h"
#include "daemon/record/private_data.h"
#include "daemon/record/writer.h"
#include "daemon/standing.h"
#include "proto/members/standalone.h"
#include "store/files/folder.h"
#include "store/log/checked.h"
#include "store/log/emptied.h"
#include "store/private/references.h"
#include "store/upkeep/aside.h"

/* A node opens these two logs first. */
enum { MEMBER_LOG = 1, OWN_LOG };

static void close_derived(struct node *n)
{
	figures_destroy(n->figures);
	index_destroy(n->index);
	n->figures = NULL;
	n->index = NULL;
}

/* --- joining and returning --- */

/* Returns 1 if the log has to be renamed, and sets was to its present origin. */
static int needs_rename(struct node *n, char was[ORIGIN_MAX + 1], struct fault *f)
{
	char members[ORIGIN_MAX + 1];
	struct txn *t = txn_begin(n->store, false, f);
	if (!t)
		return -1;
	const bool differs = log_origin(t, OWN_LOG, was) && strcmp(was, n->origin) != 0;
	const bool is_final = differs && log_origin(t, MEMBER_LOG, members)
			      && !is_standalone(members) && log_size(t, MEMBER_LOG) > 0;
	txn_abort(t);
	if (is_final && node_is_standalone(n))
		return fault_set(f, FAULT_CONFIG,
				 "this node joined a network under the name %s and cannot become "
				 "standalone again. It needs that network's public key: put the "
				 "key back into %s/authority.vkey",
				 was, n->settings.home);
	return differs && !is_final;
}

/* The marks of the standalone network would put the renamed log in quarantine. */
static int remove_fences(const struct node *n, struct fault *f)
{
	const int folder = fence_folder_open(&n->settings, f);
	int rc = folder < 0 ? -1 : 0;
	for (unsigned i = FENCE_OWN; rc == 0 && i <= FENCE_MEMBERS; i++) {
		if (unlinkat(folder, fence_name[i], 0) < 0 && errno != ENOENT)
			rc = folder_fault(
				f, fence_name[i],
				"cannot write the high-water mark (the file that records what this "
				"node has signed)");
	}
	if (rc == 0)
		rc = folder_sync(folder, "fence", f);
	if (folder >= 0)
		close(folder);
	return rc;
}

static int rename_logs(struct node *n, const char *was, struct fault *f)
{
	char aside[ORIGIN_MAX + sizeof "/aside"];
	struct txn *t = txn_begin(n->store, true, f);
	if (!t)
		return -1;
	const uint32_t held_aside = aside_find(t, was);
	snprintf(aside, sizeof aside, "%s/aside", n->origin);
	if (held_aside)
		log_rename(t, held_aside, aside);
	log_rename(t, OWN_LOG, n->origin);
	head_drop_all(t, OWN_LOG);
	log_rename(t, MEMBER_LOG, n->settings.authority.name);
	head_drop_all(t, MEMBER_LOG);
	log_cut(t, MEMBER_LOG, 0);
	return txn_commit(t, f);
}

/* A repair may have dropped the only statement. The network is then founded again. */
static int forget_lost_founding(struct node *n, struct fault *f)
{
	struct txn *t = txn_begin(n->store, true, f);
	if (!t)
		return -1;
	if (log_size(t, MEMBER_LOG) == 0)
		head_drop_all(t, MEMBER_LOG);
	return txn_commit(t, f);
}

int standalone_open(struct node *n, struct fault *f)
{
	char was[ORIGIN_MAX + 1];
	int rc = *n->settings.standalone ? needs_rename(n, was, f) : 0;
	if (rc == 0 && node_is_standalone(n))
		return forget_lost_founding(n, f);
	if (rc <= 0)
		return rc;
	/* the counters have the member's name in their keys */
	rc = derive_open(n, f) < 0 ? -1 : figures_drop(n->figures, f);
	close_derived(n);
	if (rc < 0 || remove_fences(n, f) < 0 || rename_logs(n, was, f) < 0)
		return -1;
	log_line(LOG_NOTE, "this node's log %s continues as %s", was, n->origin);
	return 0;
}

void standalone_rename_references(struct node *n)
{
	struct fault f;
	if (!*n->settings.standalone)
		return;
	struct private_db *db = private_data(n, &f);
	if (!db || references_rename(db, n->settings.member, &f) == 0)
		return;
	fault_prefix(&f, "undo may fail for events recorded before this node was renamed. Restart "
			 "tracd to fix this");
	node_tell(n, &f);
}

bool standalone_look(struct node *n)
{
	static struct settings fresh;
	struct fault ignored;
	/* a member keeps the rule that a new name waits for the next start */
	if (!*n->settings.standalone || (!node_is_standalone(n) && registry_size(n->registry) > 0))
		return false;
	if (settings_load(&fresh, n->settings.home, &ignored) < 0
	    || (!strcmp(fresh.member, n->settings.member)
		&& !strcmp(fresh.network, n->settings.network)
		&& !memcmp(fresh.authority.key, n->settings.authority.key, KEY_SIZE)))
		return false;
	node_stop(n, NODE_REOPEN);
	return true;
}

/* --- old copies --- */

int standalone_check_store(struct node *n, struct fault *f)
{
	struct txn *t = txn_begin(n->store, false, f);
	if (!t)
		return -1;
	const struct fence *last = &n->fences->last[FENCE_OWN];
	const uint64_t held = log_size(t, n->own);
	/* the core ends this quarantine as soon as the entries aside are back */
	n->doubt |= aside_doubt(t, aside_find(t, n->origin));
	txn_abort(t);
	if (n->fences->known[FENCE_OWN] && last->size > held) {
		fault_set(f, FAULT_ABSENT,
			  "this database is an older copy. Record the missing events again, or "
			  "restore a newer backup. Missing events: %llu",
			  (unsigned long long)(last->size - held));
		node_tell(n, f);
	}
	return fence_renew(n, f);
}

/* --- redaction --- */

static int rewrite_log(struct node *n, struct txn *t, const uint64_t *index,
		       const struct span *entry, unsigned count, struct fault *f)
{
	struct buffer tail;
	struct reader r;
	struct span one;
	unsigned next = 0;
	int rc = 0;
	buffer_init(&tail, SIZE_MAX / 2);
	for (uint64_t i = index[0]; rc == 0 && i < n->own_held; i++) {
		if (next < count && index[next] == i)
			one = entry[next++];
		else if (!checked_entry(t, n->own, i, &one, f))
			rc = -1;
		if (rc == 0)
			write_span(&tail, one);
	}
	if (rc == 0 && tail.failed)
		rc = fault_set(f, FAULT_FULL, "not enough memory to erase a name");
	if (rc == 0) {
		index_forget(n->store, t, n->own, index[0]);
		log_cut(t, n->own, index[0]);
		head_drop_all(t, n->own);
		emptied_soil(t);
		reader_init(&r, tail.data, tail.used);
	}
	for (uint64_t i = index[0]; rc == 0 && i < n->own_held && !txn_failed(t); i++) {
		one = read_span(&r, ENTRY_SIZE_MAX);
		log_append(t, n->own, &one, 1, NULL);
	}
	buffer_clear(&tail);
	return rc;
}

int standalone_replace(struct node *n, const uint64_t *index, const struct span *entry,
		       unsigned count, struct fault *f)
{
	struct fault lost;
	writer_settle(n);
	derive_pause(n);
	if (index_flush(n->index, f) < 0 || figures_drop(n->figures, f) < 0)
		return -1;
	struct txn *t = txn_begin(n->store, true, f);
	int rc = t ? rewrite_log(n, t, index, entry, count, f) : -1;
	if (rc == 0)
		rc = txn_commit(t, f);
	else
		txn_abort(t);
	close_derived(n);
	if (derive_open(n, &lost) < 0 || index_flush(n->index, &lost) < 0) {
		node_die(n, &lost);
		*f = lost;
		return -1;
	}
	derive_figures(n);
	engine_log_changed(n, &n->log);
	clearing_look(n);
	return rc;
}
