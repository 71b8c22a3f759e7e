/* Creates a home; shared by trac init and trac restore. */
#ifndef TRAC_NODE_INIT_H
#define TRAC_NODE_INIT_H

#include "cli/core/home/home.h"
#include "cli/node/peers.h"
#include "cli/node/service.h"
#include "cli/terminal/verb.h"
#include "proto/base/limits.h"

struct plan {
	struct home home;        /* role 0 and network "": not given yet */
	bool standalone;         /* a workshop with a network of its own */
	struct verifier authority;
	char listen[ADDRESS_MAX + 1];
	char http[ADDRESS_MAX + 1];
	char public_url[PUBLIC_URL_MAX + 1];
	unsigned peer_count;
	char peer[DIALS_MAX][JOIN_MAX + 1];
	uint8_t seed[KEY_SEED_SIZE], link[LINK_KEY_SIZE], cosign[KEY_SEED_SIZE];
	char vkey[VKEY_TEXT_MAX];        /* of the authority */
	char sign_vkey[VKEY_TEXT_MAX];
};

struct part {
	const char *option;
	int (*take)(struct plan *p, const char *text, struct fault *f);
};

/* Adds a join line. */
int plan_peer(struct plan *p, const char *text, struct fault *f);

/*
 * Creates a home from the operands and options of trac init. With --keys DIR it
 * uses the keys in that folder instead of new ones and marks the home as restored:
 * tracd then signs nothing until its peers have reported what they hold of this
 * node's log.
 */
int init_home(struct context *c, const struct arguments *a, struct fault *f);

/* A workshop or hub of an existing network. A NULL string is not given. */
struct init_member {
	unsigned role;           /* TRAC__ROLE__WORKSHOP or TRAC__ROLE__HUB */
	const char *name, *title, *commune;
	const char *address;     /* HOST:PORT; the node listens on that port */
	const char *authority;   /* the authority's key, or a file with it */
	const char *peer;        /* a join line */
	bool yes;                /* ask nothing */
};

/*
 * Sets up c->home as that member, which is not admitted yet. In a terminal, asks for the missing
 * parts. Prints no summary: call service_set_up() next. A standalone home is converted after the
 * user has confirmed it, and keeps its keys; a running tracd follows without a restart. Any other
 * existing home is refused.
 */
int init_member(struct context *c, const struct init_member *m, struct fault *f);

/* Call it if admission was refused. Returns 1 if init_member() had converted a standalone home,
 * which is now standalone again; 0 for any other home, which is unchanged; -1 on failure. */
int init_member_undo(struct context *c, struct fault *f);

/* Writes a setting to tracd.conf, in place of its earlier lines. The caller checks the value. */
int init_replace_setting(const char *home, const char *name, const char *value, struct fault *f);

/* Options that say who a node is, also one that comes back. */
#define INIT_OPTIONS \
	{ "authority", 0, "VKEY", false, N_("for a hub or workshop: the authority's key, or a file " \
					    "that contains it") }, \
	{ "name", 0, "NAME", false, N_("the member's permanent short name, such as " \
				       "envie-strasbourg") }, \
	{ "title", 0, "TEXT", false, N_("the display name, such as \"Envie Strasbourg\"") }, \
	{ "structure", 0, "ID", false, N_("the SIRET or RNA number of the organisation") }, \
	{ "commune", 0, "INSEE", false, N_("the INSEE code of the member's commune") }, \
	{ "listen", 0, "HOST:PORT", false, N_("accept connections at this address (default: " \
					      "outgoing only)") }, \
	{ "address", 0, "HOST:PORT", false, N_("the address that other nodes connect to, if it " \
					       "differs from --listen") }, \
	{ "http", 0, "HOST:PORT", false, N_("serve health checks, metrics and logs over HTTP at " \
					    "this address; port 0 picks a free port") }, \
	{ "peer", 0, "KEYHEX@HOST:PORT", true, N_("connect to the node with this join line (its " \
						  "key and address); may be repeated") }

#endif
