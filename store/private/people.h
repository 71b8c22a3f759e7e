/*
 * The address book, and the list of other members' events that still contain an erased name.
 *
 * Entries that were merged keep their codes and spellings, because events and lists contain them.
 * One of them, the main entry, gives its name to all.
 */
#ifndef TRAC_PRIVATE_PEOPLE_H
#define TRAC_PRIVATE_PEOPLE_H

#include "store/private/db.h"

/* The code of a role is NULL. The texts are valid during the call, which must not block. */
typedef void person_visit(void *ctx, const char *code, const char *name);

int person_insert(struct private_db *db, const char *code, const char *name, struct fault *f);
/* Visits the entry that has this code or this whole name (name_sort_key()). Of several, it is the
 * one with exactly that spelling, or else the oldest. A merged entry has the name of its main
 * entry. Returns 1, 0 if there is none, or -1. */
int person_find(struct private_db *db, const char *text, person_visit *visit, void *ctx,
		struct fault *f);
/* Visits all entries, the oldest first. */
int person_each(struct private_db *db, person_visit *visit, void *ctx, struct fault *f);
/* Visits the entry with this code and those that are merged with it, each with its own spelling. */
int person_each_spelling(struct private_db *db, const char *code, person_visit *visit, void *ctx,
			 struct fault *f);
/* Merges two entries, and those that are already merged with either. `main` becomes their main
 * entry. Needs an open transaction. */
int person_merge(struct private_db *db, const char *code, const char *main, struct fault *f);
/* Undoes the merge of an entry into its main entry. */
int person_separate(struct private_db *db, const char *code, struct fault *f);
/* Returns 1 if somebody has or had this code, 0 if not, or -1. */
int person_code_is_used(struct private_db *db, const char *code, struct fault *f);
/* Returns 1 if exactly this text is listed as a role, 0 if not, or -1. */
int person_is_role(struct private_db *db, const char *text, struct fault *f);
/* Removes all entries with this code, or else the one that person_find() selects. The code stays
 * reserved, because events still contain it. Returns the number of entries, or -1. */
int person_remove(struct private_db *db, const char *text, struct fault *f);
/* Gives a code to an organisation that a released version has listed as a role. */
int person_give_code(struct private_db *db, const char *role, const char *code, struct fault *f);
/* Like person_remove(), at the person's request: it also removes the entries that are merged with
 * this one, and a restore does not undo it (removals.h). */
int person_forget(struct private_db *db, const char *text, struct fault *f);

/* References such as "beta/5". Adding one twice has no effect. */
int erased_add(struct private_db *db, const char *reference, struct fault *f);
int erased_remove(struct private_db *db, const char *reference, struct fault *f);
int erased_each(struct private_db *db, void (*visit)(void *ctx, const char *reference), void *ctx,
		struct fault *f);

#endif
