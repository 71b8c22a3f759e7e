/*
 * The members of a network, computed from the statements of the member log in order. Nodes with the
 * same member log have equal registries. Pure.
 *
 * Entry 0 is Found: it names the network and the authority, whose key must be the configured one.
 * The origin of the member log is <network>/members; the authority's key signs it under that name.
 */
#ifndef TRAC_MEMBERS_REGISTRY_H
#define TRAC_MEMBERS_REGISTRY_H

#include "proto/note/checkpoint.h"
#include "proto/note/keys.h"
#include "proto/wire/gossip.h"
#include "proto/wire/member.pb-c.h"

#define REVOKED_NEVER UINT64_MAX
#define LINK_KEY_SIZE 32

struct member {
	char name[MEMBER_NAME_MAX + 1];
	unsigned epoch;                     /* 1, and one more each time its log is closed */
	uint64_t epoch_known;               /* size of the member log when it began; 0: epoch 1 */
	char origin[ORIGIN_MAX + 1];        /* <network>/<name>, from epoch 2 on .../<epoch> */
	struct log_id log;
	unsigned role;                      /* enum Role of member.proto */
	struct verifier key;                /* signs its log; named by the origin */
	uint8_t link_key[LINK_KEY_SIZE];
	bool cosigns;                       /* a hub with a cosign_key */
	uint8_t cosign_key[KEY_SIZE];       /* see member_cosigner(); zero when it has none */
	unsigned address_count;
	char address[MEMBER_ADDRESSES_MAX][ADDRESS_MAX + 1];
	uint64_t former_address[4];         /* hash_text() of the latest replaced addresses */
	char structure[TEXT_MAX + 1];
	char commune[COMMUNE_SIZE + 1];
	char title[TITLE_MAX + 1];
	uint64_t admitted_index;            /* index in the member log */
	int64_t admitted_ms;
	uint64_t revoked_from;              /* void from here on; or REVOKED_NEVER */
	unsigned rotations;                 /* number of changes of its keys */
	uint8_t last_link_key[LINK_KEY_SIZE];   /* the key before, which may still link; or zero */
	char by[MEMBER_NAME_MAX + 1];       /* hub that requested its admission; "": none */
	char region[REGION_SIZE + 1];       /* of a hub that may request admissions there; "" */
	unsigned department_count;          /* of that region */
	char department[DEPARTMENTS_MAX][DEPARTMENT_SIZE + 1];
};

/*
 * A log that its member could not continue, after a restore that lost entries or after a fork. The
 * statement Epoch links its last trusted head to the log that replaces it. Its entries from size on
 * are kept and shown as orphans.
 */
struct closed_log {
	unsigned member;                    /* index for registry_member() */
	unsigned epoch;
	char origin[ORIGIN_MAX + 1];
	struct log_id log;
	struct verifier key;                /* signs its heads; named by the origin */
	uint64_t size;
	struct hash root;
};

struct guardians;
struct registry;

/* Creates an empty registry, owned by the caller. NULL: the network's name is invalid. */
struct registry *registry_create(const char *network, const uint8_t authority_key[KEY_SIZE]);
/* The reason for a result of NULL. */
extern const char registry_refusal[];
void registry_destroy(struct registry *r);

/*
 * Applies entry index of the member log, which must be registry_size(). The statement is unpacked
 * and checked (valid names, sizes of keys, no second member with the same name or key, existing
 * member). It is applied completely or refused.
 */
int registry_apply(struct registry *r, uint64_t index, struct span statement, struct fault *f);
/* The same for a log that this node's tracd has applied. It does not verify again the signature of
 * the hub that requested an admission. */
int registry_replay(struct registry *r, uint64_t index, struct span statement, struct fault *f);
/* The checks of registry_apply(), without applying the statement. */
int registry_check(const struct registry *r, struct span statement, struct fault *f);

uint64_t registry_size(const struct registry *r);       /* number of statements applied */
const char *registry_network(const struct registry *r);
/* The verifier of the member log with its current key, and the id of that log. */
const struct verifier *registry_verifier(const struct registry *r);
const struct log_id *registry_log(const struct registry *r);

/*
 * The key that signs checkpoints of this size in a log of the network, including closed logs and
 * the member log. Rotate and Succeed change keys, but earlier signatures stay valid. NULL: not a
 * log of the network. Borrowed until the next apply.
 */
const struct verifier *registry_key(const struct registry *r, const struct log_id *log,
				    uint64_t size);
/*
 * Is that head of that log, and signed by the key of its size? v, unless it is NULL, gets that
 * key. A head of the member log beyond a change of the authority's key that r does not know yet
 * carries the proof of it. FAULT_UNPROVED.
 */
int registry_check_head(const struct registry *r, const struct log_id *log, const struct head *h,
			struct verifier *v, struct fault *f);
/* Parses and checks at once. FAULT_UNPROVED. */
int registry_open(const struct registry *r, const struct log_id *log, struct span note,
		  struct head *h, struct fault *f);
/* Does that head of the member log prove, by the lines that it carries, that its key was
 * replaced by one that r does not know yet? Its own signature is not looked at. */
bool registry_is_succeeded(const struct registry *r, const struct head *h);
/*
 * Of two heads of the member log: is h good, and does it prove a later key than the other is
 * signed with? Also when the other is not good any more, or when only h rests on guardians who
 * are known here. Then the other is of no use to anybody.
 */
bool registry_supersedes(const struct registry *r, const struct head *h, const struct head *other);
/* A key that signed that log before the present one, the i-th; NULL past the last. */
const struct verifier *registry_past_key(const struct registry *r, const struct log_id *log,
					 unsigned i);
/* Appends the lines with which a checkpoint of the member log proves changes of its key. */
void registry_successions(const struct registry *r, struct buffer *out);
/* The guardians, who may name the authority's next key; borrowed. needs is 0 when there are
 * none. */
const struct guardians *registry_guardians(const struct registry *r);

unsigned registry_count(const struct registry *r);
/* The i-th member in the order of admission; borrowed until the next apply. */
const struct member *registry_member(const struct registry *r, unsigned i);
/* Returns NULL for an unknown name, or if `r` is NULL because a node awaits its admission. */
const struct member *registry_by_name(const struct registry *r, const char *name);
const struct member *registry_by_log(const struct registry *r, const struct log_id *log);
/* The member who owns or owned this log. *closed is set to the closed log, or to NULL for the
 * current one. */
const struct member *registry_author(const struct registry *r, const struct log_id *log,
				     const struct closed_log **closed);
/* Closed logs in the order in which they were closed; borrowed until the next apply. */
unsigned registry_closed_count(const struct registry *r);
const struct closed_log *registry_closed(const struct registry *r, unsigned i);
const struct member *registry_by_link_key(const struct registry *r,
					  const uint8_t key[LINK_KEY_SIZE]);

/*
 * Members that cosign, in the order of admission. Only the first COSIGNERS_MAX count. A place is
 * never reused, not even after a revocation.
 */
unsigned registry_cosigners(const struct registry *r);
const struct member *registry_cosigner(const struct registry *r, unsigned i);

/* False for revoked members, which may not link. */
bool member_may_link(const struct member *m);
/* Returns the address to give to other nodes: `configured`, unless it is empty or the authority has
 * replaced it. The member may be NULL. */
const char *member_public_address(const struct member *m, const char *configured);
/* True if it has an earlier link key that may still link. */
bool member_had_link_key(const struct member *m);
/* True if this hub may request the admission of a workshop in this commune. */
bool member_may_admit(const struct member *m, const char *commune);
/* True if no revocation covers this entry of the member's log. */
bool member_entry_valid(const struct member *m, uint64_t index);

/* Writes the name of an entry for people: "name/index", or "name/epoch/index" after the first
 * epoch. Returns out. */
#define REFERENCE_MAX (MEMBER_NAME_MAX + 36)
const char *member_reference(const char *name, unsigned epoch, uint64_t index,
			     char out[REFERENCE_MAX]);

/* Writes "<network>/<name>", the name for everything that outlives an epoch: cosignatures and
 * requests. */
void member_lasting_name(const struct member *m, char out[ORIGIN_MAX + 1]);
/* Sets out to the key with which it cosigns, named as above. false: it does not cosign. */
bool member_cosigner(const struct member *m, struct verifier *out);

/* True for 1 to 63 characters of a-z, 0-9 and single hyphens between them, except "members". */
bool member_name_is_valid(const char *name);
/* True for lower-case labels joined by dots, 1 to 63 characters. */
bool network_name_is_valid(const char *name);
/* True for tcp://host:port with a name or address and a port of 1 to 65535, and for ipc://path. */
bool address_is_valid(const char *address);

#endif
