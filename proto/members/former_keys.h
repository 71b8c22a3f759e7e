/* The link keys that members have replaced. */
#ifndef TRAC_MEMBERS_FORMER_KEYS_H
#define TRAC_MEMBERS_FORMER_KEYS_H

#include "proto/members/registry.h"

/* Returns the member that has or ever had this link key, or NULL. Use it for a key in the settings,
 * and never to authenticate a peer: a replaced key may have been stolen. */
const struct member *registry_by_any_link_key(const struct registry *r,
					      const uint8_t key[LINK_KEY_SIZE]);

#endif
