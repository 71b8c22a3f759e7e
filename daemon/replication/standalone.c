/*
 * The store of a node that is or was standalone (proto/members/standalone.h).
 *
 * trac joins a network by replacing authority.vkey, and returns by putting it back. tracd then
 * gives its log the new origin. The entries keep their bytes and their indexes, so everything that
 * refers to them stays valid.
 */
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "daemon/common/log.h"
#include "daemon/replication/internal.h"
#include "proto/members/standalone.h"
#include "store/db/progress.h"
#include "store/files/folder.h"
#include "store/log/checked.h"
#include "store/log/emptied.h"
#include "store/private/references.h"
#include "store/upkeep/aside.h"

/* A node opens these two logs first. */
enum { MEMBER_LOG = 1, OWN_LOG };

/* --- joining and returning --- */

/* Returns 1 if the log has to be renamed, and sets was to its present origin. */
static int needs_rename(struct replication *self, char was[ORIGIN_MAX + 1], struct fault *f)
{
	char members[ORIGIN_MAX + 1];
	struct txn *t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	const bool differs = log_origin(t, OWN_LOG, was) && strcmp(was, self->own->origin) != 0;
	const bool is_final = differs && log_origin(t, MEMBER_LOG, members)
			      && !is_standalone(members) && log_size(t, MEMBER_LOG) > 0;
	txn_abort(t);
	if (is_final && ledger_is_standalone(self->ledger))
		return fault_set(f, FAULT_CONFIG,
				 "this node joined a network under the name %s and cannot become "
				 "standalone again. It needs that network's public key: put the "
				 "key back into %s/authority.vkey",
				 was, self->settings->home);
	return differs && !is_final;
}

static int rename_logs(struct replication *self, const char *was, struct fault *f)
{
	char aside[ORIGIN_MAX + sizeof "/aside"];
	struct txn *t = txn_begin(self->store, true, f);
	if (!t)
		return -1;
	const uint32_t holding_log = aside_find(t, was);
	snprintf(aside, sizeof aside, "%s/aside", self->own->origin);
	if (holding_log)
		log_rename(t, holding_log, aside);
	log_rename(t, OWN_LOG, self->own->origin);
	head_drop_all(t, OWN_LOG);
	log_rename(t, MEMBER_LOG, self->settings->authority.name);
	head_drop_all(t, MEMBER_LOG);
	log_cut(t, MEMBER_LOG, 0);
	return txn_commit(t, f);
}

/* A repair may have dropped the only statement. The network is then founded again. */
static int forget_lost_founding(struct replication *self, struct fault *f)
{
	struct txn *t = txn_begin(self->store, false, f);
	if (!t)
		return -1;
	const bool is_founded = log_size(t, MEMBER_LOG) > 0;
	txn_abort(t);
	if (is_founded)
		return 0;
	t = txn_begin(self->store, true, f);
	if (!t)
		return -1;
	head_drop_all(t, MEMBER_LOG);
	return txn_commit(t, f);
}

int standalone_open(struct replication *self, struct fault *f)
{
	char was[ORIGIN_MAX + 1];
	int rc = *self->settings->standalone ? needs_rename(self, was, f) : 0;
	if (rc == 0 && ledger_is_standalone(self->ledger))
		return forget_lost_founding(self, f);
	if (rc <= 0)
		return rc;
	/* the counters have the member's name in their keys */
	if (figures_discard(self->store, f) < 0 || watermark_remove(self->ledger, f) < 0
	    || rename_logs(self, was, f) < 0)
		return -1;
	log_line(LOG_NOTE, "this node's log %s continues as %s", was, self->own->origin);
	return 0;
}

bool replication_reopen_if_renamed(struct replication *self)
{
	static struct settings fresh;
	struct fault ignored;
	/* a member keeps the rule that a new name waits for the next start */
	if (!*self->settings->standalone
	    || (!ledger_is_standalone(self->ledger) && registry_size(self->registry) > 0))
		return false;
	if (settings_load(&fresh, self->settings->home, &ignored) < 0
	    || (!strcmp(fresh.member, self->settings->member)
		&& !strcmp(fresh.network, self->settings->network)
		&& !memcmp(fresh.authority.key, self->settings->authority.key, KEY_SIZE)))
		return false;
	runtime_stop(self->runtime, RUNTIME_REOPEN);
	return true;
}

/* --- redaction --- */

static int rewrite_log(struct replication *self, struct txn *t, const uint64_t *index,
		       const struct span *entry, unsigned count, struct fault *f)
{
	struct buffer tail;
	struct reader r;
	struct span one;
	unsigned next = 0;
	int rc = 0;
	buffer_init(&tail, SIZE_MAX / 2);
	for (uint64_t i = index[0]; rc == 0 && i < self->own->size; i++) {
		if (next < count && index[next] == i)
			one = entry[next++];
		else if (!checked_entry(t, self->own->number, i, &one, f))
			rc = -1;
		if (rc == 0)
			write_span(&tail, one);
	}
	if (rc == 0) {
		/* The file is rewritten next, so the old rows cannot be deleted in slices. */
		progress_drop_figures(t);
		derived_forget(self->store, t, self->own->number, index[0]);
		log_cut(t, self->own->number, index[0]);
		head_drop_all(t, self->own->number);
		emptied_soil(t);
		reader_init(&r, tail.data, tail.used);
	}
	for (uint64_t i = index[0]; rc == 0 && i < self->own->size && !txn_failed(t); i++) {
		one = read_span(&r, ENTRY_SIZE_MAX);
		log_append(t, self->own->number, &one, 1, NULL);
	}
	buffer_clear(&tail);
	return rc;
}

int replication_rewrite_standalone(struct replication *self, const uint64_t *index,
				   const struct span *entry, unsigned count, struct fault *f)
{
	struct fault lost;
	ledger_settle(self->ledger);
	ledger_pause(self->ledger);
	if (index_flush(ledger_index(self->ledger), f) < 0)
		return -1;
	struct txn *t = txn_begin(self->store, true, f);
	int rc = t ? rewrite_log(self, t, index, entry, count, f) : -1;
	if (rc == 0)
		rc = txn_commit(t, f);
	else
		txn_abort(t);
	ledger_close_derived(self->ledger);
	if (ledger_open_derived(self->ledger, &lost) < 0
	    || index_flush(ledger_index(self->ledger), &lost) < 0) {
		runtime_fail(self->runtime, &lost);
		*f = lost;
		return -1;
	}
	ledger_recount(self->ledger);
	replication_notify_log(self, &self->own->id);
	return rc;
}
