/* Finds the nearest other workshops that have a ready device, from indicator I28 at the hubs. */
#ifndef TRAC_REQUESTS_NEARBY_H
#define TRAC_REQUESTS_NEARBY_H

#include "cli/core/client/client.h"
#include "cli/terminal/verb.h"

#define NEARBY_MAX 3

/* Set `context` and zero the rest. The network is asked once, when it is first needed. */
struct nearby {
	struct context *context;
	bool was_asked;
	Trac__Reply *stock, *members; /* owned */
};

/* The texts are borrowed from the struct nearby. */
struct supplier {
	const char *member, *title;
	const char *contact; /* "": not known */
	char department[4];
	unsigned distance; /* the number of départements to cross */
	uint64_t count;
	int64_t counted_ms; /* 0: not known */
};

/* Returns the number of suppliers, the nearest first, or -1 if no hub has answered. */
int nearby_find(struct nearby *n, int device_type, struct supplier out[NEARBY_MAX]);
void nearby_clear(struct nearby *n);

#endif
