/* The functions that only the files of this module share. */
#ifndef TRAC_PROVENANCE_INTERNAL_H
#define TRAC_PROVENANCE_INTERNAL_H

#include "cli/core/provenance/provenance.h"

/* Must be called before anything is appended to bytes, which may move them. */
void query_unshare(struct query *k);
/* Sets the node that was asked, whose version of a claimed device is then the one that is meant. */
int view_set_home(struct view *v, const char *home, struct fault *f);
/* Replaces hand-overs with their complete versions from the private database. */
int view_complete(struct view *v, const ProtobufCBinaryData *whole, size_t count, struct fault *f);

#endif
