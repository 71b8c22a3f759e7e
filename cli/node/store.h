/* Output of store check and store repair while they run: messages and progress. */
#ifndef TRAC_NODE_STORE_H
#define TRAC_NODE_STORE_H

#include <jansson.h>

#include "cli/core/output/progress.h"
#include "cli/terminal/verb.h"

struct store_told {
	struct context *c;
	struct progress progress;
	json_t *sentence;              /* array; release it with json_decref() */
	uint64_t count;                /* all messages, including those not printed */
};

void store_told_start(struct store_told *k, struct context *c, const char *what);
/* Callbacks for struct check_report and struct repair; ctx is the store_told. */
void store_told_sentence(void *ctx, const struct fault *said);
void store_told_progress(void *ctx, uint64_t entries);

/* A damaged database may keep tracd from starting, so these commands run without the journal. */
void store_warn_of_journal(const struct context *c);

#endif
