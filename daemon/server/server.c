/* Opens the server, and answers the requests that control the whole node. */
#include "daemon/server/server.h"

#include <stdlib.h>

#include "daemon/common/clock.h"
#include "daemon/server/internal.h"
#include "proto/members/final.h"
#include "proto/wire/unpack.h"
#include "store/validity/validity.h"

static void on_question(void *ctx, uint32_t link, const struct gossip *g)
{
	hub_answers_take(ctx, link, g);
}

static void check_health(void *ctx)
{
	server_check_health(ctx);
}

static void check_socket(void *ctx)
{
	control_check_socket(ctx);
}

static const struct replication_observer messages = { .question = on_question };

struct server *server_create(const struct server_dependencies *d)
{
	struct server *self = malloc(sizeof *self);
	*self = (struct server){
		.runtime = d->runtime,
		.keys = d->keys,
		.ledger = d->ledger,
		.replication = d->replication,
		.privatedb = d->privatedb,
		.record = d->record,
		.usb = d->usb,
		.admission = d->admission,
		.attachments = d->attachments,
		.queries = d->queries,
		.indicators = d->indicators,
		.privacy = d->privacy,
		.partners = d->partners,
		.settings = ledger_settings(d->ledger),
		.registry = ledger_registry(d->ledger),
	};
	web_create(self);
	runtime_set_maintenance(self->runtime, MAINTAIN_HEALTH, check_health, self);
	runtime_set_maintenance(self->runtime, MAINTAIN_CONTROL_SOCKET, check_socket, self);
	replication_observe(self->replication, &messages, self);
	return self;
}

void server_destroy(struct server *self)
{
	if (!self)
		return;
	control_destroy(self);
	hub_answers_destroy(self);
	web_destroy(self);
	free(self);
}

void server_set_reloader(struct server *self, server_reloader *reload, void *ctx)
{
	self->reloader.run = reload;
	self->reloader.ctx = ctx;
}

/* States which history a valid revocation keeps, so that no later fork can take from it. */
static int state_final(struct server *self, const Trac__Revoke *revoke, struct fault *f)
{
	const struct member *m = registry_by_name(self->registry, revoke->name);
	struct buffer statement = { .max = ENTRY_SIZE_MAX };
	struct checkpoint version;
	if (!member_may_link(m) || revoke->from_index == 0)
		return 0;
	ledger_settle(self->ledger);
	struct txn *t = txn_begin(ledger_store(self->ledger), false, f);
	if (!t)
		return -1;
	const bool has_entries = contest_choose_final(t, self->registry, m, revoke->from_index,
						      false, &version);
	txn_abort(t);
	if (!has_entries)
		return 0;
	int rc = final_write(&statement, m, m, &version, clock_wall_ms(), f);
	if (rc == 0)
		rc = replication_add_statement(self->replication,
					       (struct span){ statement.data, statement.used }, f);
	buffer_clear(&statement);
	return rc;
}

void answer_state(struct server *self, const Trac__Request *q, struct buffer *b)
{
	struct buffer statement;
	struct fault f = { 0 };
	buffer_init(&statement, ENTRY_SIZE_MAX);
	pack(q->state, &statement);
	const struct span bytes = { statement.data, statement.used };
	const bool revokes = q->state->body_case == TRAC__STATEMENT__BODY_REVOKE
			     && replication_check_authority(self->replication, &f) == 0
			     && registry_check(self->registry, bytes, &f) == 0;
	if ((revokes && state_final(self, q->state->revoke, &f) < 0)
	    || replication_add_statement(self->replication, bytes, &f) < 0)
		reply_refusal(&f, b);
	else
		reply_done(b);
	buffer_clear(&statement);
}

void answer_reload(struct server *self, const Trac__Request *q, struct buffer *b)
{
	Trac__Reply reply = TRAC__REPLY__INIT;
	Trac__Empty empty = TRAC__EMPTY__INIT;
	char late[SETTINGS_NAMES_MAX];
	struct fault f = { 0 };
	(void)q;
	if (self->reloader.run(self->reloader.ctx, late, &f) < 0) {
		reply_refusal(&f, b);
		return;
	}
	reply.body_case = TRAC__REPLY__BODY_DONE;
	reply.done = &empty;
	reply.late = *late ? late : NULL;
	reply_write(&reply, b);
}

void answer_current_status(struct server *self, const Trac__Request *q, struct buffer *b)
{
	health_check_damage(self);
	answer_status(self, q, b);
}

void answer_commit_journal(struct server *self, const Trac__Request *q, struct buffer *b)
{
	struct fault f;
	(void)q;
	ledger_settle(self->ledger);
	if (ledger_check_saved(self->ledger, &f) < 0)
		reply_refusal(&f, b);
	else
		reply_done(b);
}

void answer_stop(struct server *self, const Trac__Request *q, struct buffer *b)
{
	(void)q;
	reply_done(b);
	runtime_stop(self->runtime, 0);
}
