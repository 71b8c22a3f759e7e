/*
 * The cursor of the event feed: how many entries of each log a client has seen. It contains no
 * time, so an event that arrives late is not missed. The node keeps no state about its clients.
 *
 * Its text is "c1" and then, in base64url, the positions and a checksum. A position is a tag, a
 * check, and the size as a varint.
 */
#ifndef TRAC_WIRE_CURSOR_H
#define TRAC_WIRE_CURSOR_H

#include "proto/base/bytes.h"
#include "proto/base/fault.h"
#include "proto/base/limits.h"

#define CURSOR_TAG_SIZE 5
#define CURSOR_CHECK_SIZE 3
/* The cursors before the first event, and after the last one that is stored now. */
#define CURSOR_START "start"
#define CURSOR_NOW "now"

/* Every member has a log, and some have earlier epochs or a second branch. */
#define CURSOR_LOGS_MAX (2 * LOGS_MAX)
#define CURSOR_TEXT_MAX (20 * CURSOR_LOGS_MAX)
/* Events and bytes of entries in one page of the feed. */
#define FEED_EVENTS_MAX 1000
#define FEED_BYTES_MAX (2 * 1024 * 1024)

struct cursor_position {
	uint8_t tag[CURSOR_TAG_SIZE];     /* the start of the hash of the log's origin */
	uint8_t check[CURSOR_CHECK_SIZE]; /* the start of its root hash at that size */
	uint64_t size;
};

struct cursor {
	unsigned count;
	struct cursor_position at[CURSOR_LOGS_MAX]; /* ordered by tag */
};

/* Parses a cursor, or CURSOR_START. FAULT_USAGE. */
int cursor_parse(struct cursor *c, const char *text, struct fault *f);
/* Appends the text and a NUL. */
void cursor_write(const struct cursor *c, struct buffer *out);
/* Finds the position of a log, or adds one of size 0. NULL: the cursor is full. */
struct cursor_position *cursor_find(struct cursor *c, const uint8_t tag[CURSOR_TAG_SIZE]);

#endif
