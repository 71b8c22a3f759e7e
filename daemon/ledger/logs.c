/*
 * Finds logs by the id that messages use: this node's log, the member log, those of the registry,
 * and the other branch of each forked log (store/log/branch.h).
 */
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/ledger/internal.h"
#include "proto/fork/evidence.h"
#include "proto/members/cosign.h"
#include "proto/note/secret.h"
#include "store/files/keyfile.h"
#include "store/log/branch.h"
#include "store/log/cosigned.h"
#include "store/log/evidence.h"

static bool is_own(const struct ledger *self, const struct log_id *id)
{
	return !memcmp(id, &self->own.id, sizeof *id);
}

/* Returns the origin of a log, except for the other branches of forked logs. NULL: unknown. */
static const char *find_origin(const struct ledger *self, const struct log_id *id)
{
	const struct closed_log *closed;
	const struct member *m;
	if (!memcmp(id, registry_log(self->registry), sizeof *id))
		return registry_verifier(self->registry)->name;
	if (is_own(self, id))
		return self->own.origin;
	m = registry_author(self->registry, id, &closed);
	return !m ? NULL : closed ? closed->origin : m->origin;
}

static bool origin_of(const struct ledger *self, const struct log_id *id, char out[ORIGIN_MAX + 1])
{
	const char *name = find_origin(self, id);
	struct log_id main;
	if (name) {
		snprintf(out, ORIGIN_MAX + 1, "%s", name);
		return true;
	}
	evidence_branch_id(id, &main);
	name = find_origin(self, &main);
	if (name)
		branch_origin(name, out);
	return name;
}

bool ledger_read_log(struct ledger *self, const struct log_id *id, struct known_log *l)
{
	struct fault f;
	l->txn = origin_of(self, id, l->origin) ? txn_begin(self->store, false, &f) : NULL;
	l->number = l->txn ? log_find(l->txn, l->origin) : 0;
	return l->txn;
}

void ledger_close_log(struct known_log *l)
{
	txn_abort(l->txn);
	l->txn = NULL;
}

int ledger_write_log(struct ledger *self, const struct log_id *id, struct known_log *l,
		     struct fault *f)
{
	if (!origin_of(self, id, l->origin))
		return 0;
	l->txn = ledger_write(self, f);
	l->number = l->txn ? log_open(l->txn, l->origin) : 0;
	return l->number ? 1 : -1;
}

/* Returns the number of hubs that cosigned that head. */
static unsigned count_lines(const struct ledger *self, struct txn *t, uint32_t log,
			    enum head_kind kind, struct checkpoint *c, struct span *bytes)
{
	struct note note;
	struct fault f;
	if (!head_get(t, log, kind, c, bytes) || note_parse(&note, *bytes, &f) < 0)
		return 0;
	return (unsigned)__builtin_popcountll(cosign_marks(&note, self->registry));
}

static unsigned hubs_wanted(const struct ledger *self)
{
	return self->settings->witness_policy > 0 ? (unsigned)self->settings->witness_policy : 1;
}

void ledger_update_cosigned_head(struct ledger *self, struct txn *t, uint32_t log)
{
	struct checkpoint proved, older;
	struct span ignored;
	unsigned lines;
	lines = count_lines(self, t, log, HEAD_PROVED, &proved, &ignored);
	if (lines > 0
	    && (lines >= hubs_wanted(self)
		|| lines >= count_lines(self, t, log, HEAD_VOUCHED, &older, &ignored)))
		head_vouch(t, log);
	if (log == self->own.number && lines >= 2 && proved.size > head_copied(t, log))
		head_set_copied(t, log, proved.size);
}

bool ledger_find_older_cosigned_head(const struct ledger *self, struct txn *t, uint32_t log,
				     struct checkpoint *c, struct span *note)
{
	struct checkpoint proved;
	struct span ignored;
	const unsigned lines = count_lines(self, t, log, HEAD_PROVED, &proved, &ignored);
	return lines < hubs_wanted(self) && count_lines(self, t, log, HEAD_VOUCHED, c, note) > lines
	       && c->size > 0 && c->size < proved.size;
}

bool ledger_lacks_cosignatures(const struct ledger *self, struct txn *t, uint32_t log)
{
	const unsigned need = self->settings->witness_policy;
	struct checkpoint proved, older;
	struct span ignored;
	return need > 0 && !branch_is(t, log) && head_get(t, log, HEAD_PROVED, &proved, &ignored)
	       && proved.size > 0
	       && count_lines(self, t, log, HEAD_PROVED, &proved, &ignored) < need
	       && count_lines(self, t, log, HEAD_VOUCHED, &older, &ignored) < need;
}

bool ledger_fork_is_provable(const struct ledger *self, struct txn *t, uint32_t log)
{
	char origin[ORIGIN_MAX + 1];
	struct fork_evidence e;
	struct fork_row row;
	struct log_id id;
	struct fault f;
	if (!log_origin(t, log, origin))
		return false;
	log_id_of(origin, &id);
	return !registry_past_key(self->registry, &id, 0) || !fork_get(t, log, &row)
	       || (evidence_parse(&e, row.bytes, &f) == 0
		   && evidence_check_in(&e, self->registry, &f) == 0);
}
