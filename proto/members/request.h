/*
 * A member's request for admission: a signed note that people can read, mail and keep. Its text is
 * "tracd-request/v1" and lines `key value`:
 *
 *	network, name, role (hub or workshop), sign-key and link-key (base64),
 *	cosign-key (of a hub that cosigns), address (none to MEMBER_ADDRESSES_MAX),
 *	structure, commune, title
 *
 * It is signed by the sign-key in it, under the name <network>/<name>, which proves that the member
 * has this key.
 */
#ifndef TRAC_MEMBERS_REQUEST_H
#define TRAC_MEMBERS_REQUEST_H

#include "proto/members/registry.h"
#include "proto/members/succession.h"

/* Appends the note to out. m->origin and m->key are not read; they follow from the other
 * arguments. */
int request_write(struct buffer *out, const char *network, const struct member *m,
		  const struct signer *s, struct fault *f);
/* Parses a request and checks its signature. Sets m and network. */
int request_open(struct span note, char network[NETWORK_MAX + 1],
		 struct member *m, struct fault *f);
/* Appends the packed Admit statement for m with this time to out. */
int admit_write(struct buffer *out, const struct member *m, int64_t time_ms, struct fault *f);
/*
 * Appends the Found statement, entry 0 of a new network, to out. m is the authority. In it, `found`
 * precedes `time_ms`. That order states that the workshops keep household details out of their logs
 * from the start.
 */
int found_write_private(struct buffer *out, const char *network, const struct member *m,
			int64_t time_ms, struct fault *f);
int revoke_write(struct buffer *out, const char *name, uint64_t from_index,
		 unsigned reason, int64_t time_ms, struct fault *f);

/*
 * A member's request to start a new log because the old one cannot continue. It is a signed note as
 * above: "tracd-epoch/v1" and the lines network, name, epoch (the new one), size and root (base64)
 * of the trusted part of the old log, and reason. It is signed under the name <network>/<name>.
 */
#define EPOCH_REASON_MAX 63

struct epoch_request {
	char network[NETWORK_MAX + 1];
	char name[MEMBER_NAME_MAX + 1];
	unsigned epoch;
	uint64_t size;
	struct hash root;
	char reason[EPOCH_REASON_MAX + 1];
};

/* Appends the note to out. */
int epoch_request_write(struct buffer *out, const struct epoch_request *q, const struct signer *s,
			struct fault *f);
/* Parses a note. epoch_request_check() checks its signature once the key is known. */
int epoch_request_open(struct span note, struct epoch_request *q, struct fault *f);
/* FAULT_UNPROVED: the note is not signed by this key. */
int epoch_request_check(struct span note, const struct epoch_request *q,
			const uint8_t key[KEY_SIZE], struct fault *f);
/* Appends the packed Epoch statement to out. */
int epoch_write(struct buffer *out, const struct epoch_request *q, int64_t time_ms,
		struct fault *f);

/*
 * A member's request for new keys: a note "tracd-rotation/v1" with the lines network, name, from
 * (the new key signs the log beyond this size), sign-key and link-key. It is signed by the current
 * and by the new key.
 */
struct rotation {
	char network[NETWORK_MAX + 1];
	char name[MEMBER_NAME_MAX + 1];
	uint64_t from;
	uint8_t sign_key[KEY_SIZE], link_key[LINK_KEY_SIZE];
};

int rotation_write(struct buffer *out, const struct rotation *q, const struct signer *now,
		   const struct signer *next, struct fault *f);
/* Parses a note. rotation_check() checks its signatures once the key is known. Both keys sign as
 * "<network>/<name>" in every epoch of the log. */
int rotation_open(struct span note, struct rotation *q, struct fault *f);
int rotation_check(struct span note, const struct rotation *q, const uint8_t now[KEY_SIZE],
		   struct fault *f);
int rotate_write(struct buffer *out, const struct rotation *q, int64_t time_ms, struct fault *f);

int move_write(struct buffer *out, const char *name, size_t count, char *const *address,
	       int64_t time_ms, struct fault *f);

/*
 * A hub's petition to admit a workshop of its region: a note "tracd-petition/v1", the line hub and
 * the lines of the workshop's request, signed by the key of the hub's log. Anyone may deliver it to
 * the authority's node, which admits the workshop without asking its operator.
 */
#define PETITION_FIRST_LINE "tracd-petition/v1"

struct petition {
	char hub[MEMBER_NAME_MAX + 1];
	struct member member;
	uint8_t signature[SIGNATURE_SIZE];
};

/* FAULT_REFUSED: m is not a workshop in that hub's region. */
int petition_write(struct buffer *out, const char *network, const struct member *hub,
		   const struct member *m, const struct signer *s, struct fault *f);
/* Parses a note. petition_check() checks its signature once the hub's key is known. */
int petition_open(struct span note, char network[NETWORK_MAX + 1], struct petition *p,
		  struct fault *f);
/* Returns 0 if it is signed by the hub's current key, else -1. */
int petition_check(const char *network, const struct member *hub, const struct member *m,
		   const uint8_t signature[SIGNATURE_SIZE], struct fault *f);
/*
 * Decides on a petition that the authority's node received from member `from` over the network.
 * Fills *p. Returns 0 with the statement to append, or with an empty one if the workshop is already
 * admitted. Returns -1 when the petition is refused. FAULT_BUSY means try again later: the hub has
 * had PETITIONS_A_DAY admissions in the 24 hours before now_ms.
 */
int petition_judge(const struct registry *r, const char *from, struct span note, int64_t now_ms,
		   struct petition *p, struct buffer *statement, struct fault *f);
/* Appends the Admit statement for a petition to out. */
int petition_admit(struct buffer *out, const struct petition *p, int64_t time_ms, struct fault *f);
/* Appends a Delegate statement. An empty region ends the delegation. */
int delegate_write(struct buffer *out, const char *hub, const char *region, size_t count,
		   char *const *department, int64_t time_ms, struct fault *f);

/* Parses the authority's next key: a note whose text is succession_text(), signed by guardians. */
int succession_open(struct span note, char network[NETWORK_MAX + 1], struct succession *q,
		    struct fault *f);
/* Sets q->guardians, and q->signature from the valid lines of the note. */
int succession_collect(struct span note, const char *network, const struct guardians *g,
		       struct succession *q, struct fault *f);
int guardians_write(struct buffer *out, const struct guardians *g, int64_t time_ms,
		    struct fault *f);
int succeed_write(struct buffer *out, const struct succession *q, int64_t time_ms,
		  struct fault *f);

#endif
