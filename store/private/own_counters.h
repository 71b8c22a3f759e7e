/*
 * The tables with what households add to the indicators. Their sums are encrypted, so this module
 * cannot interpret them; daemon/indicators/own_counters.c does.
 */
#ifndef TRAC_PRIVATE_OWN_COUNTERS_H
#define TRAC_PRIVATE_OWN_COUNTERS_H

#include "proto/event/event.h"
#include "store/private/db.h"

/* COUNTER_FORGOTTEN has, by month, what deleted recipients added. It cannot be computed again. */
enum counter_table { COUNTER_BLOCKS, COUNTER_MONTHS, COUNTER_FORGOTTEN };

/* Visits the encrypted sums of the blocks or months from `first` to `last`. */
typedef int counter_sums_visit(void *ctx, struct span sealed, struct fault *f);
int counter_sums_select(struct private_db *db, enum counter_table table, int64_t first,
			int64_t last, counter_sums_visit *visit, void *ctx, struct fault *f);
/* Visits all blocks in ascending order. */
typedef void counter_stamp_visit(void *ctx, uint64_t block, uint64_t stamp);
int counter_stamps_select(struct private_db *db, counter_stamp_visit *visit, void *ctx,
			  struct fault *f);

/* A stamp of 0 deletes the block. */
int counter_block_put(struct private_db *db, uint64_t block, uint64_t stamp, struct span sealed,
		      struct fault *f);
int counter_month_put(struct private_db *db, int month, struct span sealed, struct fault *f);
int counter_forgotten_put(struct private_db *db, int month, struct span sealed, struct fault *f);
/* Gives a block the stamp 0, which no block of the store has. */
int counter_block_expire(struct private_db *db, uint64_t block, struct fault *f);
int counters_delete_all(struct private_db *db, struct fault *f);

/* Has an event counted again, although its row in recipients is the same. */
int counter_change_add(struct private_db *db, const uint8_t id[EVENT_ID_SIZE], struct fault *f);
/* Finds an event whose row in recipients has changed. Returns 1, 0 if there is none, or -1. */
int counter_change_get(struct private_db *db, uint8_t id[EVENT_ID_SIZE], struct fault *f);
int counter_change_delete(struct private_db *db, const uint8_t id[EVENT_ID_SIZE], struct fault *f);

#endif
