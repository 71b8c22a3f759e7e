/*
 * The rows of TABLE_DEVICES, which several modules share. The first byte of a key is one of these
 * prefixes. The table is emptied, and filled again, whenever FOLD_ROWS changes. Only the progress
 * rows with a capital letter (store/db/progress.h) then remain.
 */
#ifndef TRAC_DB_SCHEMA_H
#define TRAC_DB_SCHEMA_H

#include "proto/counting/counting.h"
#include "store/db/row.h"

/* The version of these rows and of the counting rules. Only the latter concerns other nodes. */
#define FOLD_ROWS (17 << 16 | FOLD_RULES)

/* The size of a prefix and a position. The position of its first event identifies a device. */
#define DEVICE_KEY (1 + ENTRY_KEY_SIZE)

enum row_prefix {
	/* store/index */
	ROW_CATALOG_PAGE = 'c',   /* position -> the texts of 256 entries */
	ROW_CATALOG_VOLUME = 'v', /* position -> a filter for the texts of 64 pages */
	/* store/watchlist */
	ROW_WATCHES = 'w', /* device -> its keys in TABLE_WATCH */
	/* store/lookup */
	ROW_LOT_TERMS = 'l', /* hash of a lot -> its announcements */
	/* store/stock */
	ROW_STOCK = 's',       /* device -> a struct held for each of its histories */
	ROW_STOCK_CLASS = 'h', /* class -> its number of devices, and the sum of their prices */
	ROW_STOCK_ORDER = 'o', /* order, class, sort key -> device */
	/* store/counters */
	ROW_CONTRIBUTIONS = 'd', /* device -> its contributions */
	ROW_BLOCK = 'b',         /* position -> a checksum of the contributions of 256 entries */
	ROW_SUMMARY = 'm',       /* month, département, source, workshop -> terms */
	ROW_LAST_EVENT = 'e',    /* log -> its size, and the time of its last event by a person */
	ROW_COUNTED = 'r',       /* present once all entries were counted, until a recount */
	/* store/derived */
	ROW_PATH = 'p',    /* position -> its device, or a mark that it is too large */
	ROW_LARGE = 'i',   /* hash of an identifier -> the same mark */
	ROW_AUTHORS = 'a', /* two logs -> an entry of the first about a device of both */
	ROW_KEPT = 'k',    /* position -> the stamp of 256 entries with private details */
	ROW_BASIS = 't',   /* log -> the revocation and the fork that the other rows include */
	/* store/db/stale.h */
	ROW_STALE = 'q', /* step, position -> the end of a range of entries to count again */
};

/* A prefix as a span, valid until the end of the enclosing block. */
#define ROW_PREFIX(prefix) ((struct span){ (const uint8_t[]){ prefix }, 1 })

#endif
