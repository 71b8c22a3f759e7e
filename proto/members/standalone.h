/*
 * A standalone workshop is the only member of a network of its own, NAME.standalone, and signs that
 * network's member log. Its certificates therefore verify like those of any other network.
 */
#ifndef TRAC_MEMBERS_STANDALONE_H
#define TRAC_MEMBERS_STANDALONE_H

#include <string.h>

#include "proto/base/limits.h"

#define STANDALONE_SUFFIX ".standalone"
#define STANDALONE_NAME_MAX (NETWORK_MAX - (sizeof STANDALONE_SUFFIX - 1))

/* True for the name of such a network, and for the origins of its logs. */
static inline bool is_standalone(const char *origin)
{
	const size_t size = strcspn(origin, "/"), suffix = strlen(STANDALONE_SUFFIX);
	return size > suffix && !strncmp(origin + size - suffix, STANDALONE_SUFFIX, suffix);
}

/* True if name is that of the workshop of the network, which may be any network or "". */
static inline bool is_standalone_member(const char *network, const char *name)
{
	const size_t size = strlen(name);
	return !strncmp(network, name, size) && !strcmp(network + size, STANDALONE_SUFFIX);
}

#endif
