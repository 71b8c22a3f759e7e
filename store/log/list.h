/* Lists all logs in the order of their numbers, several times faster than reading each one. */
#ifndef TRAC_LOG_LIST_H
#define TRAC_LOG_LIST_H

#include "store/log/log.h"

struct log_list {
	struct walk walk;
	/* log_list_next() sets these. */
	uint32_t log;
	uint64_t size;
	char origin[ORIGIN_MAX + 1];
};

/* End the list with walk_end(). The transaction must not write meanwhile. */
void log_list_begin(struct log_list *l, struct txn *t);
/* Returns false at the end, or if the transaction has failed. */
bool log_list_next(struct log_list *l);

#endif
