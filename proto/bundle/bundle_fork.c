/*
 * Forks in a bundle: verifies the evidence, and marks the entries that the other branch may not
 * have. A failed wipe counts even then, and also if it is void.
 */
#include "proto/bundle/bundle.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "proto/event/event.h"
#include "proto/event/wipe.h"
#include "proto/members/final.h"
#include "proto/wire/unpack.h"

/* The member whose log that is, NULL for the member log; false: it is no log of r. */
static bool find_author(const struct registry *r, const char *origin, const struct member **author)
{
	const struct closed_log *closed;
	struct log_id id;
	*author = NULL;
	if (!strcmp(origin, registry_verifier(r)->name))
		return true;
	log_id_of(origin, &id);
	*author = registry_author(r, &id, &closed);
	return *author && !strcmp(closed ? closed->origin : (*author)->origin, origin);
}

static int prove_fork(const struct opened_bundle *b, const Trac__KnownFork *m,
		      struct proved_fork *out, struct fault *f)
{
	if (!m->origin || !m->has_evidence || strlen(m->origin) > ORIGIN_MAX)
		return fault_set(f, FAULT_INPUT, "the proof bundle is damaged: it reports a fork "
						 "(a log signed in two conflicting versions), but "
						 "the log name or the evidence is missing");
	if (!find_author(b->registry, m->origin, &out->author))
		return fault_set(f, FAULT_UNPROVED, "the proof bundle reports a fork (two "
						    "conflicting versions) of \"%s\", which is not "
						    "a log of the network \"%s\"",
						    m->origin, registry_network(b->registry));
	if (evidence_parse(&out->evidence, (struct span){ m->evidence.data, m->evidence.len }, f))
		return fault_prefix(f, "log \"%s\"", m->origin);
	if (strcmp(out->evidence.small.head.origin, m->origin))
		return fault_set(f, FAULT_UNPROVED, "the proof bundle reports a fork (two "
						    "conflicting versions) of the log \"%s\", but "
						    "its evidence concerns another log",
						    m->origin);
	if (evidence_check_in(&out->evidence, b->registry, f))
		return fault_prefix(f, "log \"%s\"", m->origin);
	out->origin = m->origin;
	out->from = m->from ? m->from : "";
	for (unsigned i = 0; i < b->fork_count; i++) {
		if (!strcmp(b->fork[i].origin, out->origin))
			return fault_set(f, FAULT_INPUT,
				"the proof bundle is damaged: it reports the fork of \"%s\" twice",
				out->origin);
	}
	return 0;
}

static bool is_head(const struct checkpoint *head, uint64_t size, const struct hash *root)
{
	return head->size == size && hash_equal(&head->root, root);
}

static bool is_of(const struct fork_evidence *e, uint64_t size, const struct hash *root)
{
	return is_head(&e->small.head, size, root) || is_head(&e->large.head, size, root);
}

static bool is_failure(const struct proved_entry *e)
{
	struct fault ignored;
	Trac__Event *event = event_open(e->bytes, &ignored);
	const bool counts = event && event_counts_despite_fork(event);
	unpack_free(event);
	return counts;
}

/* Marks an entry that the other branch is not proved to have. It counts if it is in the final
 * version, by the same rule as in store/validity, or if it is pending and will be part of the log
 * that continues. */
static void contest_entry(struct proved_entry *e, const struct proved_log *l,
			  const struct closed_log *final)
{
	if (final && e->proof == LINE_PROVED && !(l->has_end && e->index < final->size))
		e->proof = LINE_ORPHAN;
	e->is_forked = true;
	e->contested = !final && e->proof != LINE_REVOKED;
	e->counts = e->proof == LINE_PENDING || (final && e->proof == LINE_PROVED) || is_failure(e);
}

static void contest_log(struct opened_bundle *b, const struct proved_log *l,
			const struct fork_evidence *fork)
{
	const struct closed_log *final = registry_final_of(b->registry, l->origin);
	for (unsigned i = l->first; i < l->first + l->count; i++) {
		struct proved_entry *e = &b->entry[i];

		if (e->branch || e->index >= fork->common) {
			contest_entry(e, l, final);
			/* the log itself has the common entries, and they count there */
			e->counts &= e->index >= fork->common;
			continue;
		}
		/* The log was closed at one of the two heads and this is the other one: the common
		 * entries lead to that end. */
		if (e->proof == LINE_ORPHAN && is_of(fork, l->size, &l->root) &&
		    is_of(fork, e->closed->size, &e->closed->root))
			e->proof = LINE_PROVED;
	}
}

/* Marks the entries that the other branch is not proved to have. */
static void contest(struct opened_bundle *b, const struct proved_fork *fork)
{
	for (unsigned i = 1; i < b->log_count; i++) {
		if (!strcmp(b->log[i].origin, fork->origin))
			contest_log(b, &b->log[i], &fork->evidence);
	}
}

/* Refuses a log marked as a branch unless the bundle proves the fork. */
static int check_branches(const struct opened_bundle *b, struct fault *f)
{
	for (unsigned i = 0; i < b->log_count; i++) {
		unsigned k = 0;

		while (k < b->fork_count && strcmp(b->fork[k].origin, b->log[i].origin))
			k++;
		if (b->log[i].branch && k == b->fork_count)
			return fault_set(f, FAULT_UNPROVED,
				"the proof bundle is damaged: it claims that the log \"%s\" has "
				"two conflicting versions (a fork), but does not prove that the "
				"author signed both",
					 b->log[i].origin);
	}
	return 0;
}

int bundle_forks(struct opened_bundle *b, struct fault *f)
{
	const Trac__Bundle *m = b->message;
	for (unsigned i = 0; i < b->count; i++)
		b->entry[i].counts = b->entry[i].counts || is_failure(&b->entry[i]);
	if (m->n_fork > LOGS_MAX)
		return fault_set(f, FAULT_INPUT, "the proof bundle is damaged: it has %zu forked "
						 "logs, and the limit is %d", m->n_fork, LOGS_MAX);
	b->fork = m->n_fork > 0 ? calloc(m->n_fork, sizeof *b->fork) : NULL;
	for (size_t i = 0; i < m->n_fork; i++) {
		if (prove_fork(b, m->fork[i], &b->fork[i], f))
			return -1;
		b->fork_count++;
		contest(b, &b->fork[i]);
	}
	return check_branches(b, f);
}

bool bundle_members_forked(const struct opened_bundle *b)
{
	for (unsigned i = 0; i < b->fork_count; i++) {
		if (!b->fork[i].author)
			return true;
	}
	return false;
}
