/* The checks of members that the registry and requests share, and the protobuf form of a member. */
#ifndef TRAC_MEMBERS_MEMBER_H
#define TRAC_MEMBERS_MEMBER_H

#include "proto/members/registry.h"

/*
 * Checks the fields of m that the member chose (name, role, link key, addresses, structure,
 * commune, title). Then sets the fields that follow from them, the network and the key of its log:
 * origin, log and key, and that nothing is revoked.
 */
int member_complete(struct member *m, const char *network,
		    const uint8_t key[KEY_SIZE], struct fault *f);

/* Writes the origin of a member's log in this epoch. */
void epoch_origin(const char *network, const char *name, unsigned epoch,
		  char out[ORIGIN_MAX + 1]);

/* Copies text into room bytes. Refuses text that is too long or not clean; what names it in the
 * message. */
int member_text(char *to, size_t room, const char *text, const char *what, struct fault *f);

/* Sets the addresses of m. m is unchanged if one of them is invalid. */
int member_addresses(struct member *m, size_t count, char *const *address, struct fault *f);

/* Whether what is sent to this recipient goes to the member: by its name, its SIRET or RNA, or the
 * SIREN of its SIRET. */
bool member_is_named(const struct member *m, const char *recipient);
/* Returns true if a present member has that title, in any case. */
bool member_has_title(const struct member *m, const char *title);

/* Reads a member from a message and calls member_complete(). A NULL message is refused. */
int member_from(struct member *m, const char *network, const Trac__Member *message,
		struct fault *f);

/* A member as a message whose fields are borrowed from m. */
struct member_message {
	Trac__Member message;
	char *address[MEMBER_ADDRESSES_MAX];
};

void member_to(struct member_message *to, const struct member *m);

#endif
