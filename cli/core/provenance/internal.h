/* The functions that only the files of this module share. */
#ifndef TRAC_PROVENANCE_INTERNAL_H
#define TRAC_PROVENANCE_INTERNAL_H

#include "cli/core/provenance/provenance.h"

/* Sets `asked` for one identifier or reference of a list lookup. Returns the part if the text
 * identifies a part and no device, or else NULL. */
const struct part_life *view_select(struct view *v, const char *text);
/* Takes step 2 for v->bytes, which come from the tracd at `home`. */
int view_verify_own(struct view *v, const char *home, struct fault *f);
/* For a caller that needs the events to choose the texts for view_fold(). Until then, event[i] is
 * entry i of the bundle, without typed texts, or NULL if the entry is not an event. */
void view_decode(struct view *v);
/* Reads and folds the events again with these texts. Unless asks_all is set, the serial numbers
 * that were asked for also replace their shared codes. The bundle stays open. */
void view_fold(struct view *v, struct texts *typed);
/* Replaces hand-overs with their complete versions from the private database. */
int view_complete(struct view *v, const ProtobufCBinaryData *whole, size_t count, struct fault *f);

#endif
