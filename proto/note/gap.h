/*
 * Gaps: entries that were emptied because they held a name (proto/redaction/erases.h). What stands
 * for such an entry is an event with one Gap and nothing else. It has the hash of the entry, and
 * the signature of a hub by the key of its log, over
 *
 *	"tracd gap v1\n", origin, index, hash, copy, hash of the copy, hub
 *
 * Strings have their length as u32 before them; all numbers are big-endian.
 */
#ifndef TRAC_NOTE_GAP_H
#define TRAC_NOTE_GAP_H

#include "proto/note/keys.h"
#include "proto/tree/tree.h"
#include "proto/wire/event.pb-c.h"

/* Whether all fields are there. */
bool gap_is_whole(const Trac__Gap *g);
/* Writes the signature of a gap of the log with this origin. */
int gap_sign(const struct signer *s, const char *origin, const Trac__Gap *g,
	     uint8_t signature[SIGNATURE_SIZE]);
/* Whether that key has signed it. */
bool gap_is_signed(const struct verifier *v, const char *origin, const Trac__Gap *g);

/* Appends what stands for the emptied entry. */
void gap_write(const Trac__Gap *g, struct buffer *out);
/* The same, read: an event whose only content is gap[0]; free it with unpack_free(). NULL: the
 * bytes are those of an ordinary entry. */
Trac__Event *gap_read(struct span entry);

/* Whether the bytes begin like a gap; events begin with their id. */
bool gap_is_like(struct span entry);

/*
 * The hash of an entry in its tree, also of an emptied one. stored: the hash that the tree has, or
 * NULL. Somebody may record bytes that look like a gap; they have a hash of their own.
 */
void gap_leaf(struct span entry, const uint8_t *stored, struct hash *leaf);

#endif
