/*
 * A horizon: the first entries of each log from which figures were computed, as a text that people
 * can read and every node reads alike. Nodes that hold these entries compute the same figures.
 *
 *	tracd horizon v1
 *	network <network>
 *	counted <RFC 3339, UTC: 2026-03-02T10:04:11Z>
 *	rules <version> sha256:<hex of the tables by which events are judged>
 *	log <size> sha256:<hex of the root> <origin>
 *
 * One line for each log, ordered by origin; <network>/members is the member log. Pure.
 */
#ifndef TRAC_FIGURE_HORIZON_H
#define TRAC_FIGURE_HORIZON_H

#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/base/limits.h"
#include "proto/tree/tree.h"

/* 4,096 members with a dozen closed logs each would fit. */
#define HORIZON_BYTES_MAX (2 * 1024 * 1024)
#define HORIZON_TIME 21

struct horizon_log {
	char origin[ORIGIN_MAX + 1];
	uint64_t size;
	struct hash root;
};

struct horizon_text {
	char network[NETWORK_MAX + 1];
	char counted[HORIZON_TIME];
	unsigned rules;              /* version of the rules by which events become figures */
	struct hash tables;
	unsigned count, room;
	struct horizon_log *log;     /* owned */
};

/* The hash of the tables of conf/data that decide what counts: the law, test grids and junk. */
void horizon_tables(struct hash *out);
/* -1: no memory. */
int horizon_add(struct horizon_text *h, const struct horizon_log *log);
/* Orders the logs and appends the text to out. */
void horizon_write(struct horizon_text *h, struct buffer *out);
/* Accepts exactly what horizon_write() writes. FAULT_INPUT. Clear out also after a failure. */
int horizon_parse(struct span text, struct horizon_text *out, struct fault *f);
void horizon_clear(struct horizon_text *h);
/* The log of that name; NULL: none. */
const struct horizon_log *horizon_find(const struct horizon_text *h, const char *origin);

#endif
