/*
 * The next keys of a node: keys/sign.key.next and keys/link.key.next. While they exist, tracd signs
 * nothing. They replace the current keys when the member log lists them.
 */
#ifndef TRAC_NODE_NEXT_KEYS_H
#define TRAC_NODE_NEXT_KEYS_H

#include "cli/core/home/home.h"
#include "proto/members/registry.h"

struct next_keys {
	struct signer *signer; /* has the name of the node's log */
	uint8_t link_key[LINK_KEY_SIZE];
	uint64_t signed_size; /* of the node's log, which the current key will not extend */
	bool is_requested;    /* The caller sets it once a request with these keys is written. */

	const char *home;
	int lock;
	bool is_sign_key_new, is_link_key_new;
};

/* Reads the next keys, or creates them. Fails, and changes nothing, unless tracd is running and
 * knows how much of the log is signed. After a success, call next_keys_close(). */
int next_keys_open(struct next_keys *k, const char *home, const struct home *h, struct fault *f);
/* Unless is_requested is set, deletes the keys that next_keys_open() has created. */
void next_keys_close(struct next_keys *k);

#endif
