/* Advice for people at a page, who cannot type the commands that messages name. */
#ifndef TRAC_WEB_ADVICE_H
#define TRAC_WEB_ADVICE_H

#include "proto/base/fault.h"

/* What a page shows instead of a message. The wording may omit the last arguments. */
struct advice {
	const char *template;          /* of the message, as in fault_set() */
	const char *wording;           /* N_() */
};
/* Ends with a NULL template. */
extern const struct advice advice_table[];

/* Copies a fault, with the wording of the table for each template that it has. Among its
 * arguments, options get the labels of their fields, and paths in `folder` become file names. */
void advice_reword(const struct fault *f, const char *folder, struct fault *out);

#endif
