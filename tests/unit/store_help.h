/* Helpers for tests of store/: a temporary folder, repeatable random numbers, transactions. */
#ifndef TRAC_TESTS_STORE_HELP_H
#define TRAC_TESTS_STORE_HELP_H

#include "store/db/db.h"

/* Creates an empty temporary folder; the caller removes it with scratch_remove(). */
const char *scratch_create(void);
void scratch_remove(const char *dir);

/* Pseudo-random numbers below n, the same in every run. */
void dice_seed(uint64_t seed);
uint64_t dice(uint64_t n);

/* Each fails the test on an error and prints the fault. */
struct store *must_open(const char *dir, enum store_open mode);
struct txn *must_begin(struct store *s, bool write);
void must_commit(struct txn *t);

/* Counts about that many devices, in this thread. Returns the entries that remain, or -1. */
struct figures;
int64_t figures_catch_up(struct figures *g, unsigned devices, struct fault *f);

static inline struct span text_span(const char *text)
{
	return (struct span){ (const uint8_t *)text, __builtin_strlen(text) };
}

#endif
