/* The tables of trays and of the devices on them. */
#ifndef TRAC_PRIVATE_TRAYS_H
#define TRAC_PRIVATE_TRAYS_H

#include "store/private/db.h"

/* The columns are described in schema.sql. An id of 0 denotes a row that is not stored yet. */
struct tray_row {
	int64_t id;
	int64_t station; /* 0: the tray is set aside */
	const char *worker, *action, *answers;
};
struct tray_item_row {
	int64_t id, tray;
	const char *place;
	int64_t ms;
	const char *code;
};

struct tray_visitor {
	int (*tray)(void *ctx, const struct tray_row *row, struct fault *f);
	int (*item)(void *ctx, const struct tray_item_row *row, struct fault *f);
	void *ctx;
};
/* Visits the trays of a workstation, or all if `station` is 0. Each tray is followed by its items,
 * in the order of scanning. */
int trays_select(struct private_db *db, int64_t station, const struct tray_visitor *visitor,
		 struct fault *f);

/* Both update the row, or add it and set its id. */
int trays_store(struct private_db *db, struct tray_row *row, struct fault *f);
int trays_store_item(struct private_db *db, struct tray_item_row *row, struct fault *f);

/* Deletes the items of a tray whose ids are above `after` and below `before`. */
int trays_remove_items(struct private_db *db, int64_t tray, int64_t after, int64_t before,
		       struct fault *f);
/* Deletes a tray with its items. */
int trays_remove(struct private_db *db, int64_t tray, struct fault *f);

#endif
