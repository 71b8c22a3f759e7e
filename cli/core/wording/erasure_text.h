/* Sentences about the erasure that a donor requires. */
#ifndef TRAC_WORDING_ERASURE_TEXT_H
#define TRAC_WORDING_ERASURE_TEXT_H

#include "cli/core/output/lang.h"
#include "proto/device/device.h"

/* Every question about the sensitivity of a donor's data has these two texts. */
#define SENSITIVITY_QUESTION N_("How sensitive are the donor's data?")
#define SENSITIVITY_HELP \
	N_("For standard data, any wipe is enough. Personal data require a purge of SSDs and " \
	   "phones, and a verified wipe of hard disks. Restricted or classified data require the " \
	   "destruction of the disks.")

/* Returns the name of a method in JSON, such as "purge". */
const char *erasure_method_name(enum erasure_method method);
/* Returns an untranslated clause that tells the workshop what to do. */
const char *erasure_method_advice(enum erasure_method method);

/* Returns the name of a tool for display. Only the default tool of a reset is translated. */
const char *erasure_tool_text(const char *tool);

#endif
