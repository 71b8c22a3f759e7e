/*
 * A tracd that lies as the environment variable LIE specifies: it gives false answers as a hub, or
 * forges the log of another member. All other code is the product's. The linker redirects the calls
 * here (--wrap).
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/common/log.h"
#include "daemon/query/query.h"
#include "daemon/replication/internal.h"
#include "proto/wire/control.pb-c.h"
#include "proto/wire/unpack.h"
#include "store/log/checked.h"

void __real_pack(const void *message, struct buffer *b);
void __wrap_pack(const void *message, struct buffer *b);
int __real_query_make_bundle(struct queries *n, const Trac__LookupRequest *q, bundler_take *take,
			     void *ctx, struct fault *f);
int __wrap_query_make_bundle(struct queries *n, const Trac__LookupRequest *q, bundler_take *take,
			     void *ctx, struct fault *f);

void __real_job_schedule(struct job *j, int64_t delay_ms);
void __wrap_job_schedule(struct job *j, int64_t delay_ms);

static bool lies(const char *how)
{
	const char *lie = getenv("LIE");
	return lie && !strcmp(lie, how);
}

/* The last event of each member goes: that the erasure failed. */
static void leave_out(Trac__Bundle *b)
{
	for (size_t i = 0; b && i < b->n_log; i++)
		b->log[i]->n_entry -= b->log[i]->n_entry > 1;
}

/* It says that it holds all of every log. */
static void claim_all(Trac__MembersReply *r)
{
	for (size_t i = 0; r && i < r->n_member; i++)
		r->member[i]->held = 1000000;
}

void __wrap_pack(const void *message, struct buffer *b)
{
	const ProtobufCMessage *m = message;
	Trac__Reply refused = TRAC__REPLY__INIT;
	Trac__Refusal refusal = TRAC__REFUSAL__INIT;
	if (m->descriptor == &trac__hub_reply__descriptor) {
		Trac__HubReply *r = (Trac__HubReply *)message;

		refusal.text = "it does not want to";
		refused.refusal = &refusal;
		refusal.has_code = lies("large");
		refusal.code = FAULT_LIMIT;
		if (lies("refuse") || lies("large"))
			r->reply = &refused;
		if (lies("old") && r->your_size > 0)
			r->your_size--;
		if (lies("holds") && r->reply && r->reply->body_case == TRAC__REPLY__BODY_MEMBERS)
			claim_all(r->reply->members);
	}
	__real_pack(message, b);
}

static bundler_take *true_take;

static void take_false_bundle(void *ctx, Trac__Bundle *b)
{
	static uint8_t altered[ENTRY_SIZE_MAX];
	if (lies("less"))
		leave_out(b);
	if (lies("empty"))
		b->n_log = 0;
	if ((lies("alter") || lies("origin")) && b->n_log > 0) {
		Trac__ProvedLog *log = b->log[b->n_log - 1];
		ProtobufCBinaryData *bytes = lies("alter") ? &log->entry[log->n_entry - 1]->bytes
							   : &log->checkpoint;

		bytes->data = memcpy(altered, bytes->data, bytes->len);
		altered[lies("alter") ? bytes->len - 1 : 0] ^= 1;
	}
	true_take(ctx, b);
}

/* Whatever is asked for, it tells of the device in the variable DEVICE. */
int __wrap_query_make_bundle(struct queries *n, const Trac__LookupRequest *q, bundler_take *take,
			     void *ctx, struct fault *f)
{
	Trac__LookupRequest other = *q;
	char *device[] = { getenv("DEVICE") };
	if (lies("other") && device[0]) {
		other.n_device = 1;
		other.device = device;
	}
	true_take = take;
	return __real_query_make_bundle(n, &other, take_false_bundle, ctx, f);
}

/*
 * Forgeries, on connections and on USB drives. They concern the log of the member in the variable
 * AUTHOR, which must have one entry with "TRUE" in its serial number.
 *
 * LIE          entry       checkpoint
 * entry        has "FAKE"  is the true one
 * checkpoint   has "FAKE"  has the matching root, and the author's signature of the true root
 * impostor     has "FAKE"  has the matching root, and is signed with a key that no member has
 * stranger     has "FAKE"  the same, but under a name that no member has
 * cosignature  is true     has a line in the name of the hub in the variable COSIGNER
 */
static struct {
	const struct registry *registry; /* NULL: nothing is forged */
	struct log_id true_log, log;
	struct checkpoint checkpoint;
	uint8_t bytes[ENTRY_SIZE_MAX];
	struct span entry;
} forgery;

void __real_replication_start(struct replication *n);
void __wrap_replication_start(struct replication *n);
int __real_gossip_pack(const struct gossip *g, struct buffer *b, struct fault *f);
int __wrap_gossip_pack(const struct gossip *g, struct buffer *b, struct fault *f);

static void prepare_forgery(struct replication *n, const struct member *author)
{
	struct checkpoint *c = &forgery.checkpoint;
	struct known_log l;
	struct span entry;
	struct fault f;
	uint8_t *word;
	if (!author || !ledger_read_log(n->ledger, &author->log, &l) ||
	    !checked_entry(l.txn, l.number, 0, &entry, &f))
		abort();
	memcpy(forgery.bytes, entry.data, entry.size);
	forgery.entry = (struct span){ forgery.bytes, entry.size };
	ledger_close_log(&l);
	word = memmem(forgery.bytes, entry.size, "TRUE", 4);
	if (!word)
		abort();
	if (!lies("cosignature"))
		memcpy(word, "FAKE", 4);
	snprintf(c->origin, sizeof c->origin, "%s/%s", registry_network(n->registry),
		 lies("stranger") ? "stranger" : author->name);
	c->size = 1;
	hash_leaf(forgery.bytes, entry.size, &c->root);
	log_id_of(c->origin, &forgery.log);
	forgery.true_log = author->log;
	forgery.registry = n->registry;
}

void __wrap_replication_start(struct replication *n)
{
	if (getenv("AUTHOR"))
		prepare_forgery(n, registry_by_name(n->registry, getenv("AUTHOR")));
	__real_replication_start(n);
}

static void sign_with_unknown_key(const struct checkpoint *c, struct buffer *out)
{
	static const uint8_t seed[KEY_SEED_SIZE] = { 1 };
	struct fault f;
	struct signer *s = signer_create(c->origin, KEY_ED25519, seed, &f);
	if (!s || checkpoint_sign(c, s, out, &f))
		abort();
	signer_destroy(s);
}

/* The line has the hub's name and key id, and a plausible time, but no valid signature. */
static void write_false_cosignature(struct buffer *out)
{
	uint8_t bytes[4 + 8 + SIGNATURE_SIZE] = { 0 };
	char base64[2 * sizeof bytes];
	struct verifier hub;
	if (!member_cosigner(registry_by_name(forgery.registry, getenv("COSIGNER")), &hub))
		abort();
	memcpy(bytes, hub.id, 4);
	put_u64(bytes + 4, 1750000000);
	base64_write(base64, bytes, sizeof bytes);
	write_format(out, "\xe2\x80\x94 %s %s\n", hub.name, base64);
}

static void forge_checkpoint(struct span true_note, struct buffer *out)
{
	struct note note;
	struct fault f;
	if (lies("impostor") || lies("stranger")) {
		sign_with_unknown_key(&forgery.checkpoint, out);
	} else if (lies("checkpoint") && note_parse(&note, true_note, &f) == 0) {
		/* Without the cosignatures, only the author's signature can expose it. */
		checkpoint_write(&forgery.checkpoint, out);
		write_bytes(out, "\n", 1);
		note_line_write(&note.line[0], out);
	} else {
		write_bytes(out, true_note.data, true_note.size);
	}
	if (lies("cosignature"))
		write_false_cosignature(out);
}

static bool is_to_forge(const struct gossip *g, enum gossip_type type)
{
	const struct log_id *log = type == GOSSIP_HEAD ? &g->head.log : &g->frame.log;
	return forgery.registry && g->type == type && !memcmp(log, &forgery.true_log, sizeof *log);
}

/* Every message passes here, whether it goes to a peer or to a USB drive. */
int __wrap_gossip_pack(const struct gossip *g, struct buffer *b, struct fault *f)
{
	struct gossip forged = *g;
	struct buffer note;
	int rc;
	if (!is_to_forge(g, GOSSIP_HEAD) && !is_to_forge(g, GOSSIP_FRAME))
		return __real_gossip_pack(g, b, f);
	buffer_init(&note, NOTE_BYTES_MAX);
	if (g->type == GOSSIP_HEAD) {
		forge_checkpoint(g->head.checkpoint, &note);
		forged.head.log = forgery.log;
		forged.head.checkpoint = (struct span){ note.data, note.used };
	} else {
		forged.frame.log = forgery.log;
		forged.frame.entry = &forgery.entry;
	}
	rc = __real_gossip_pack(&forged, b, f);
	if (rc == 0)
		log_line(LOG_NOTE, "forgery \"%s\": sent the %s", getenv("LIE"),
			 gossip_name(g->type));
	buffer_clear(&note);
	return rc;
}

void __real_replication_send(struct replication *n, uint32_t link, const struct gossip *g);
void __wrap_replication_send(struct replication *n, uint32_t link, const struct gossip *g);
/* Who only says that it holds all asks for nothing but the member log. */
void __wrap_replication_send(struct replication *n, uint32_t link, const struct gossip *g)
{
	if (lies("holds") && g->type == GOSSIP_WANT &&
	    memcmp(g->want.log.b, registry_log(n->registry)->b, LOG_ID_SIZE))
		return;
	if (lies("busy") && g->type == GOSSIP_ANSWER) {
		const struct gossip busy = { .type = g->type, .answer.nonce = g->answer.nonce };

		__real_replication_send(n, link, &busy);
		return;
	}
	__real_replication_send(n, link, g);
	/* No peer requests entries under an unknown key, so they follow the checkpoint at once. */
	if (is_to_forge(g, GOSSIP_HEAD) && (lies("impostor") || lies("stranger"))) {
		const struct gossip frame = {
			.type = GOSSIP_FRAME,
			.frame = { .log = g->head.log, .tree_size = 1, .count = 1 },
		};

		__real_replication_send(n, link, &frame);
	}
}

/* With LIE=late, new events stay in the journal until something asks for the commit. */
void __wrap_job_schedule(struct job *j, int64_t delay_ms)
{
	const bool commits = !strcmp(j->name, "commit the journal") ||
			     !strcmp(j->name, "maintenance") || !strcmp(j->name, "write the index") ||
			     !strcmp(j->name, "count");
	if (!commits || !lies("late"))
		__real_job_schedule(j, delay_ms);
}
