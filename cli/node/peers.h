/* The addresses that a node connects to, in the output of trac status and trac peers. */
#ifndef TRAC_NODE_PEERS_H
#define TRAC_NODE_PEERS_H

#include <jansson.h>

#include "proto/members/registry.h"
#include "proto/wire/control.pb-c.h"

/* KEYHEX@HOST:PORT */
#define JOIN_MAX (2 * LINK_KEY_SIZE + 1 + ADDRESS_MAX)

/* What a node lacks that was made without one. */
#define NO_ADDRESS \
	N_("the settings list no other node. Ask the authority or a hub for its join line (its " \
	   "key and address), then run: trac join LINE")

void join_line_of(const uint8_t link_key[LINK_KEY_SIZE], const char *host, char out[JOIN_MAX + 1]);
/* Builds the line from the link key and the first address; "" if the node has no address. */
void join_line(const struct member *m, char out[JOIN_MAX + 1]);

#define DIALS_JSON \
	" \"dials\": [{\"address\", \"member\", \"linked\": bool, \"since\": time,\n" \
	" \"tried\": time or null, \"why\": string or null}]"

json_t *dials_json(Trac__Dial *const *dial, size_t count);

/* Returns the address that this node dials, or NULL for a peer workshop that dials this node. */
const char *dial_address(const Trac__Dial *d);

#endif
