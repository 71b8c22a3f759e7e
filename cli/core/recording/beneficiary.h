/* Replaces beneficiary=new or beneficiary=TOKEN in the fields of an event by a commitment. The
 * key of the commitment stays in tracd. */
#ifndef TRAC_RECORDING_BENEFICIARY_H
#define TRAC_RECORDING_BENEFICIARY_H

#include "cli/core/client/client.h"
#include "cli/core/fields/fields.h"

#define TOKEN_TEXT 33

struct beneficiary {
	bool is_new;
	char token[TOKEN_TEXT];      /* hexadecimal; "": the event has no beneficiary */
	uint8_t event[EVENT_ID_SIZE];
};

/* Replaces the field by the commitment. default_id is the id of the event unless the fields
 * contain one. For beneficiary=new, *out has the token, which is the same for a retry. A dry run
 * only checks the field, and removes it. */
int beneficiary_fields(struct client *c, struct fields *l, const uint8_t default_id[EVENT_ID_SIZE],
		       bool is_dry_run, struct beneficiary *out, struct fault *f);
/* Deletes a newly drawn token after its event was refused, unless another event has that id. */
void beneficiary_undo(struct client *c, const struct beneficiary *b);

/* Destroys the keys that link events to a beneficiary's token. Returns their number, or -1. */
int beneficiary_forget(const char *home, const char *text, struct fault *f);
/* Returns the reply that lists the events of a token, or NULL. */
Trac__Reply *beneficiary_events(const char *home, const char *text, struct fault *f);

#endif
