/* The content of the fence files, for fence.c and daemon/gossip/fence_check.c. */
#ifndef TRAC_RECORD_FENCE_INTERNAL_H
#define TRAC_RECORD_FENCE_INTERNAL_H

#include "daemon/record/fence.h"
#include "proto/note/fence.h"

/* FENCE_COSIGNED counts the cosignatures for logs of others. */
enum fence_log { FENCE_OWN, FENCE_MEMBERS, FENCE_COSIGNED, FENCES };

struct fences {
	int folder;
	bool known[FENCES];
	bool failed;                   /* the operator was informed */
	bool met[FENCES];              /* at the start, the store had all signed entries */
	struct fence last[FENCES];     /* content on disk; valid if known */
	uint64_t cosigned;             /* value of n->cosigned at the last write */
};

extern const char *const fence_name[FENCES];

uint32_t fence_log_number(const struct node *n, enum fence_log which);
const char *fence_log_origin(const struct node *n, enum fence_log which);

#endif
