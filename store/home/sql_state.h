/* What tracd-sql has done, in the file sql.state of the home, for trac status and the alerts. */
#ifndef TRAC_HOME_SQL_STATE_H
#define TRAC_HOME_SQL_STATE_H

#include <stdint.h>

#include "proto/base/fault.h"

struct sql_state {
	uint64_t sent;                 /* entries that the database has */
	int64_t since_ms;              /* since when it fails, or when the last ones were sent */
	struct fault why;              /* why it fails; text "": it does not */
};

int sql_state_write(const char *home, const struct sql_state *s, struct fault *f);
/* false: the settings name no database. Nothing was sent yet: since_ms is 0. */
bool sql_state_read(const char *home, struct sql_state *out);
/* The same without a look at the settings. */
void sql_state_load(const char *home, struct sql_state *out);

/* Notes that the database has all that the store has now. */
void sql_state_note_current(const char *home);
/* Returns the time of the last such note, or 0. */
int64_t sql_state_current_ms(const char *home);

#endif
