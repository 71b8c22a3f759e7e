/*
 * A tracd that lies: all of it is the real one, but as a hub it answers questions of other nodes as
 * the environment variable LIE says. The linker leads the calls here (--wrap).
 */
#include <stdlib.h>
#include <string.h>

#include "daemon/query/query.h"
#include "daemon/replication/internal.h"
#include "proto/wire/control.pb-c.h"
#include "proto/wire/unpack.h"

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

		const bool is_bundle = r->reply && r->reply->body_case == TRAC__REPLY__BODY_BUNDLE;
		if (lies("less") && is_bundle)
			leave_out(r->reply->bundle);
		if (lies("empty") && is_bundle)
			r->reply->bundle->n_log = 0;
		refusal.text = "it does not want to";
		refused.refusal = &refusal;
		if (lies("refuse"))
			r->reply = &refused;
		if (lies("old") && r->your_size > 0)
			r->your_size--;
		if (lies("holds") && r->reply && r->reply->body_case == TRAC__REPLY__BODY_MEMBERS)
			claim_all(r->reply->members);
	}
	__real_pack(message, b);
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
	return __real_query_make_bundle(n, &other, take, ctx, f);
}

void __real_replication_send(struct replication *n, uint32_t link, const struct gossip *g);
void __wrap_replication_send(struct replication *n, uint32_t link, const struct gossip *g);
/* Who only says that it holds all asks for nothing but the member log. */
void __wrap_replication_send(struct replication *n, uint32_t link, const struct gossip *g)
{
	if (lies("holds") && g->type == GOSSIP_WANT &&
	    memcmp(g->want.log.b, registry_log(n->registry)->b, LOG_ID_SIZE))
		return;
	__real_replication_send(n, link, g);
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
