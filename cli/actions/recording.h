/* Records events that a program describes by their fields, for trac record and for the API. */
#ifndef TRAC_ACTIONS_RECORDING_H
#define TRAC_ACTIONS_RECORDING_H

#include <jansson.h>

#include "cli/actions/batch.h"

struct recording_options {
	bool waits;       /* for a tracd that restarts: see batch_try() */
	bool reads_files; /* an attachment may be the path of a file */
	bool no_names, is_dry_run, is_strict;
	size_t events_max; /* that the result lists */
};

struct recording {
	struct batch batch;
	struct recording_options options;
	json_t *events;        /* the acknowledged events */
	json_t *beneficiaries; /* the token of each beneficiary=new */
	unsigned files;        /* the number of attachments that were stored */
	/* These callbacks may be NULL. A dry run calls neither. */
	void (*on_event)(void *context, const char *reference, bool is_new);
	void (*on_token)(void *context, const char *token);
	void *context;
};

/* recording_close() is due also after a failure. */
int recording_open(struct recording *r, const char *home, const struct recording_options *options,
		   struct fault *f);
void recording_close(struct recording *r);
/* Checks what does not depend on other events. `commune` is that of this node. */
int recording_validate(const char *commune, const struct fields *event, struct fault *f);
/* Adds an event, which gets `id` unless it has its own. batch_send() records it at the latest.
 * `line` is its position in the input, or 0. */
int recording_add(struct recording *r, const struct fields *event, const uint8_t id[EVENT_ID_SIZE],
		  unsigned line, struct fault *f);
/* Returns the result so far, as doc/api.md describes it. */
json_t *recording_result(const struct recording *r);

#endif
