/*
 * Merges the hubs' answers to a lookup into the bundle of this node. Hubs are not trusted: every
 * proof is verified, and a hub that omits an entry that it must have is reported.
 *
 * Each round of answers takes these steps:
 *
 * 1. merge_begin_round()
 * 2. merge_list_identifiers(), as a read task
 * 3. merge_encode_identifiers()
 * 4. merge_join(), as a read task
 * 5. merge_accept(), unless the round must be repeated
 * 6. merge_end_round()
 *
 * Only the two read tasks may run in the worker thread.
 */
#ifndef TRAC_QUERY_LOOKUP_MERGE_H
#define TRAC_QUERY_LOOKUP_MERGE_H

#include "daemon/query/internal.h"
#include "proto/bundle/compact.h"

/* The entries that hubs may omit from their answers. */
enum omission {
	OMIT_DUPLICATES, /* those that this node stores, and those that the first hub sends */
	OMIT_STORED,
	OMIT_NOTHING,
};

/* The answer of one hub. */
struct hub_part {
	struct hub_answer answer;
	Trac__Bundle *bundle;            /* in the answer or in `expanded`; NULL after a failure */
	struct expanded_bundle expanded; /* valid only during a read task */
	struct fault fault;              /* why the answer could not be verified */
	enum omission retry;             /* The failure may be due to more omission than this. */
	unsigned entry_count;
	char omitted[REFERENCE_MAX]; /* an entry that the hub stores but did not send, or "" */
};

struct lookup_merge {
	struct queries *queries;
	Trac__Reply *local;       /* borrowed; the reply of this node alone */
	Trac__Reply *result;      /* `local`, or an owned reply with the accepted rounds */
	Trac__ProvedLog *members; /* the member log in `local`, without entries if trac has them */
	Trac__ProvedLog members_checkpoint; /* the same without its entries */
	uint64_t members_size;

	/* The remaining members belong to the current round. */
	char **asked; /* borrowed; the identifiers in the question */
	unsigned asked_count;
	struct hub_part part[HUBS_TRIED_MAX];
	unsigned part_count;
	struct values identifiers; /* from the answers of hubs that lack events of this node */
	Trac__Reply *candidate;    /* owned; `result` with this round, or NULL after a failure */
	bool is_too_large;         /* The candidate would exceed the limits of a reply. */
};

/* `local` must have a bundle. The merge must not move. */
void merge_init(struct lookup_merge *m, struct queries *queries, Trac__Reply *local);
void merge_clear(struct lookup_merge *m);
/* Estimates the number of entries that the next read task will process. */
size_t merge_estimate_entries(const struct lookup_merge *m);

/* The hubs' answers are borrowed until the end of the round. */
void merge_begin_round(struct lookup_merge *m, const struct hub_replies *replies, char **asked,
		       unsigned asked_count);
void merge_list_identifiers(struct lookup_merge *m, struct ledger *snapshot, struct txn *t);
void merge_encode_identifiers(struct lookup_merge *m);
/* Verifies the parts, and makes the candidate of those that are valid. */
void merge_join(struct lookup_merge *m, struct ledger *snapshot, struct txn *t);
/* Raises an alert, or logs a line, about a part that has a fault. */
void merge_report_invalid(const struct lookup_merge *m, struct hub_part *p);
/* Makes the candidate the result, and reports omissions. Returns false if there is none. */
bool merge_accept(struct lookup_merge *m);
void merge_end_round(struct lookup_merge *m);

#endif
