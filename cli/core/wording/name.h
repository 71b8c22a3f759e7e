/* Names of devices, identifiers and entries in lists, as text and as JSON. */
#ifndef TRAC_WORDING_NAME_H
#define TRAC_WORDING_NAME_H

#include <jansson.h>

#include "cli/core/provenance/provenance.h"

#define NAME_TEXT (3 * TEXT_MAX)

/* "serial 5CD1234 (HP)", safe for a terminal. Both return out. */
const char *life_text(const struct life *l, bool french, char out[NAME_TEXT]);
const char *ident_text(const struct ident *i, bool french, char out[NAME_TEXT]);
/* The title of a member, or its name, safe for a terminal; "nobody known" if name is "". */
const char *member_title(const struct view *v, const char *name);
/* {"kind", "value", "scope"}; null if there is none. */
json_t *life_json_name(const struct life *l);
json_t *ident_json(const struct ident *i);
/* The reference of the entry, from bundle_reference(). */
json_t *entry_json(const struct proved_entry *e);

#endif
