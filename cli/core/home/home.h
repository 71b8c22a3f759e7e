/* Reads a node's home folder: the identity in tracd.conf and the authority's public key. For the
 * layout see `trac init` and tracd.conf(5). */
#ifndef TRAC_HOME_HOME_H
#define TRAC_HOME_HOME_H

#include <limits.h>

#include "proto/ident/code.h"
#include "proto/members/registry.h"
#include "store/home/settings.h"

/* --- who may use it. All verbs that need a home report problems through home_refuse(), which says
 * what to do. --- */

/* The user of the installed service; its group has the same name. */
#define SERVICE_USER "tracd"

/* Writes HOME/NAME to out; false if it is too long. */
bool home_path(const char *home, const char *name, char out[PATH_MAX]);
/* Returns true if HOME/NAME exists. */
bool home_has(const char *home, const char *name);

enum home_state {
	HOME_GOOD,         /* the settings can be read */
	HOME_ABSENT,       /* no such folder */
	HOME_CLOSED,       /* this user has no access */
	HOME_EMPTY,        /* a folder without settings */
};

enum home_state home_state(const char *home);
/* Returns HOME_EMPTY for a closed directory that evidently holds no node, and otherwise `state`. */
enum home_state home_state_behind(const char *home, enum home_state state);
/* Sets a fault that says what to do about the state of the home; HOME_GOOD: tracd does not run. */
int home_refuse(const char *home, enum home_state s, struct fault *f);
/* Fails with that fault unless the state is HOME_GOOD. */
int home_check(const char *home, struct fault *f);

/* Refuses an empty home of the service in which a node has signed before. */
int home_check_gone(const char *home, struct fault *f);

bool home_is_service(const char *home);
/* Whether systemd runs, the service's unit is installed, and this is its home. */
bool home_has_unit(const char *home);

/* Prefix for commands that need root: "sudo ", or "" if the user is root. */
const char *home_sudo(void);

#define COMMAND_MAX 4200
/* The command that starts the tracd of that home, for this user. Returns out. */
const char *home_start_command(const char *home, char out[COMMAND_MAX]);
/* The same for a restart. */
const char *home_restart_command(const char *home, char out[COMMAND_MAX]);
/* "trac " or "trac --home HOME ", as this user must type it for that home. Returns out. */
const char *home_trac_command(const char *home, char out[COMMAND_MAX]);
/* Sets a fault that is only what gives this user access to the home. Returns -1. */
int home_entry(const char *home, struct fault *f);

/* --- what it says --- */

struct home {
	char network[NETWORK_MAX + 1];    /* from the authority's key */
	char standalone[NETWORK_MAX + 1]; /* settings_standalone() */
	struct verifier authority;        /* named <network>/members */
	struct member self;               /* from tracd.conf and keys/; may not be admitted yet */
};

/* Read a vkey named <network>/members: from text, or from the file at path. */
int authority_parse(const char *text, struct verifier *v, char network[NETWORK_MAX + 1],
		    struct fault *f);
int authority_read(const char *path, struct verifier *v, char network[NETWORK_MAX + 1],
		   struct fault *f);
/* Reads home/authority.vkey. */
int home_authority(const char *home, struct verifier *v, char network[NETWORK_MAX + 1],
		   struct fault *f);

bool home_is_standalone(const char *home);
/* Fails if the home is standalone, with the commands that join a network. */
int home_refuse_standalone(const char *home, struct fault *f);

/* The authority's key as text, for commands that others type; "VKEY" if it cannot be read. */
const char *home_vkey(const char *home, char out[VKEY_TEXT_MAX]);

/* Reads the member from the settings, without its keys. */
int home_member_read(const char *home, struct member *m, struct fault *f);
/* An authority that members can dial serves as a hub too. */
bool home_is_hub(const char *home);
/* The folder of the fence: from the settings, else next to the home. */
void home_fence(const char *home, char out[PATH_MAX]);
/* The name of the member whose settings are in that folder; "" if they cannot be read. */
void home_member(const char *folder, char out[MEMBER_NAME_MAX + 1]);
/* Writes the path of a file that people may adapt: export/NAME in the home, else the one that comes
 * with trac. false: there is neither. */
bool home_export(const char *home, const char *name, char out[PATH_MAX]);
/* This file gets a new random text whenever a name is erased. */
#define ERASURE_MARK "bench/last-erasure"
#define ERASURE_MARK_SIZE 17
void home_note_erasure(const char *home);
/* Reads that file or a copy of it. The text is "" if there is none. */
void home_read_erasure(const char *directory, const char *name, char out[ERASURE_MARK_SIZE]);
/* The commune of the node; "" if the settings name none or cannot be read. */
void home_commune(const char *home, char out[COMMUNE_SIZE + 1]);
/* While the settings are unreadable, a valid event is refused because it gets no commune. Replaces
 * such an error with its cause, and returns true if it did. */
bool home_blame_settings(const char *home, struct fault *f);

/*
 * The number of hubs that must vouch for a log, for verification without a tracd:
 * from the settings, or the default if there are none that the user may read.
 * FAULT_CONFIG if the setting is invalid.
 */
int home_policy(const char *home, unsigned *need, struct fault *f);
/* The address for the codes of labels, likewise; "": none. */
int home_public_url(const char *home, char out[PUBLIC_URL_MAX + 1], struct fault *f);

/* Reads the whole home, with the secret keys to derive their public halves. Run by root, it
 * reads the keys as their owner. */
int home_read(const char *home, struct home *h, struct fault *f);
/* The same for work on the store: for root, and for the group, which may read it but no keys.
 * *keyless is set if they cannot be read: then only the name of the own key is known. */
int home_read_open(const char *home, struct home *h, bool *keyless, struct fault *f);
/* Reads a folder that has settings but no keys, such as a backup. */
int home_read_keyless(const char *folder, struct home *h, struct fault *f);
/* Reads the key in HOME/NAME; run by root, it reads it as the owner. */
int home_key(const char *home, const char *name, uint8_t key[32], struct fault *f);
/* Returns the signer of the node's own log; the caller frees it with signer_destroy(). */
struct signer *home_signer(const char *home, const struct home *h, struct fault *f);

/* Notes in the home that it was saved now at that place, for saved_read(), if this user may write
 * there. */
void home_note_saved(const char *home, const char *name, const char *place);

/* Fails unless text has the form of a join line, KEYHEX@HOST:PORT. */
int join_line_check(const char *text, struct fault *f);
/* The public link key, from its file, which only the owner and root may read. */
int home_link_key(const char *home, uint8_t out[LINK_KEY_SIZE], struct fault *f);
/* Derives the public half of a CURVE secret key. */
void link_key_public(const uint8_t secret[LINK_KEY_SIZE], uint8_t out[LINK_KEY_SIZE]);

/* Result of a check; SEEN_NOT: not known, for lack of permission or because nothing was checked. */
enum seen { SEEN_NOT, SEEN_GOOD, SEEN_BAD };

/* Runs tracd -n, so that trac and tracd agree on settings and keys; why is its refusal. SEEN_NOT if
 * the user may not read the keys (only root and their owner may) or if there is no tracd next to
 * this trac. */
enum seen home_judge(const char *home, struct fault *why);

#endif
