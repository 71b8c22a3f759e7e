/* Connects admission to the other subsystems, and decides on forwarded requests at the
 * authority. */
#include "daemon/admission/admission.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/admission/internal.h"
#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "proto/event/check.h"
#include "proto/wire/reason.h"

static void on_relayed(void *ctx, uint32_t link, const struct gossip *g, const struct member *from)
{
	/* The authority's own requests are for daemon/indicators/retirement.c. */
	if (g->letter.kind != LETTER_PETITION || from->role != TRAC__ROLE__AUTHORITY)
		forwarding_receive(ctx, link, g);
}

static void on_join_request(void *ctx, uint32_t link, const uint8_t key[LINK_KEY_SIZE],
			    struct span message)
{
	invitations_answer(ctx, link, key, message);
}

static void on_members_changed(void *ctx)
{
	applicants_follow(ctx);
}

static const struct replication_observer messages = { .relayed = on_relayed,
						      .join_request = on_join_request };
static const struct ledger_observer commits = { .members_changed = on_members_changed };

struct admission *admission_create(const struct admission_dependencies *d, struct fault *f)
{
	struct admission *self = malloc(sizeof *self);
	*self = (struct admission){
		.runtime = d->runtime,
		.keys = d->keys,
		.ledger = d->ledger,
		.replication = d->replication,
		.usb = d->usb,
		.settings = ledger_settings(d->ledger),
		.registry = ledger_registry(d->ledger),
		.own = ledger_own_log(d->ledger),
	};
	if (forwarding_create(self, f) < 0) {
		admission_destroy(self);
		return NULL;
	}
	replication_observe(self->replication, &messages, self);
	ledger_observe(self->ledger, &commits, self);
	return self;
}

void admission_destroy(struct admission *self)
{
	if (!self)
		return;
	forwarding_destroy(self);
	free(self);
}

/* The side of the authority: decides about petitions, appends admissions, and answers. */

/* --- received petitions --- */

void forwarding_take(struct admission *self, uint32_t link, const struct gossip *g)
{
	struct forwarding *p = self->forwarding;
	unsigned of_one = 0;
	struct come *c;
	for (unsigned i = 0; i < p->come_count; i++)
		of_one += !strcmp(p->come[i].from, g->letter.from);
	if (p->come_count == COME_MAX || of_one == COME_OF_ONE_MAX)
		return;
	c = &p->come[p->come_count++];
	*c = (struct come){ .link = link, .nonce = g->letter.nonce, .size = g->letter.body.size };
	memcpy(c->from, g->letter.from, sizeof c->from);
	memcpy(c->name.b, g->letter.sha256, HASH_SIZE);
	memcpy(c->note, g->letter.body.data, c->size);
	/* not directly, because this is called from a step of the core and members may change */
	job_schedule(&p->work, 0);
}

/* --- decision --- */

int forwarding_texts(const struct member *m, struct fault *f)
{
	const char *why = m->title[0] ? text_refusal("title", m->title) : NULL;
	if (why)
		return fault_set(f, FAULT_REFUSED,
				 "the full name (the \"title\" setting) of "
				 "member \"%s\" is invalid: %s",
				 m->name, why);
	why = m->structure[0] ? text_refusal("structure", m->structure) : NULL;
	if (why)
		return fault_set(f, FAULT_REFUSED,
				 "the organisation (the \"structure\" setting) "
				 "of member \"%s\" is invalid: %s",
				 m->name, why);
	return 0;
}

int authority_check_ready(const struct admission *self, struct fault *f)
{
	/* The guardians sign a succession for the next index: no other statement may come first. */
	if (keys_are_rotating(self->keys))
		return reason_set(f, REFUSAL_SUCCESSION);
	if (self->own->is_suspect || replication_check_awaited(self->replication, f) < 0)
		return reason_set(f, REFUSAL_QUARANTINE);
	return replication_check_member_log(self->replication, f);
}

static int authority_judge(struct admission *self, const struct come *c, struct buffer *statement,
			   struct fault *f)
{
	const struct span note = { c->note, c->size };
	struct petition p;
	if (!keys_member_signer(self->keys))
		return fault_set(f, FAULT_REFUSED, "\"%s\" is not the authority of %s",
				 self->settings->member, self->settings->network);
	if (authority_check_ready(self, f)
	    || petition_judge(self->registry, c->from, note, clock_wall_ms(), &p, statement, f)
	    || forwarding_texts(&p.member, f))
		return -1;
	if (statement->used == 0)
		return 0;
	const int rc = replication_add_statement(self->replication,
						 (struct span){ statement->data, statement->used },
						 f);
	if (rc < 0)
		return -1;
	log_line(LOG_NOTE, "admitted %s at the request of hub %s", p.member.name, c->from);
	return 0;
}

/* Informs the administrator when a hub has reached its limit of admissions. */
static void authority_report(struct admission *self, const struct come *c, int rc,
			     const struct fault *f)
{
	const uint64_t topic = topic_of(TOPIC_ADMISSIONS, c->from);
	struct fault alert;
	if (rc == 0) {
		alert_clear(self->runtime, topic);
	} else if (f->code == FAULT_BUSY && !self->own->is_suspect
		   && !keys_are_rotating(self->keys)) {
		fault_set(&alert, FAULT_BUSY, "admission requests from hub %s: %s", c->from,
			  f->text);
		alert_raise(self->runtime, topic, &alert);
	}
}

static void answer(struct admission *self, const struct come *c, int rc, const struct fault *f)
{
	struct gossip g = { .type = GOSSIP_LETTER };
	char text[FAULT_TEXT_MAX];
	g.letter.kind = LETTER_ANSWER;
	memcpy(g.letter.to, c->from, sizeof g.letter.to);
	memcpy(g.letter.sha256, c->name.b, HASH_SIZE);
	g.letter.nonce = c->nonce;
	if (rc < 0) {
		g.letter.code = f->code == FAULT_BUSY || f->code == FAULT_FULL
						|| f->code == FAULT_IO
					? LETTER_BUSY
					: LETTER_REFUSED;
		reason_encode(f, text);
		g.letter.body = (struct span){ (const uint8_t *)text, strlen(text) };
	}
	relay_send(self->replication, c->link, &g);
}

void admission_decide_forwarded(struct admission *self)
{
	struct forwarding *p = self->forwarding;
	struct buffer statement;
	const unsigned count = p->come_count;
	buffer_init(&statement, ENTRY_SIZE_MAX);
	for (unsigned i = 0; i < count && !runtime_is_stopping(self->runtime); i++) {
		struct fault f = { 0 };
		int rc = authority_judge(self, &p->come[i], &statement, &f);

		authority_report(self, &p->come[i], rc, &f);
		answer(self, &p->come[i], rc, &f);
		buffer_reset(&statement);
	}
	/* keep petitions that arrived in the meantime */
	p->come_count -= count;
	memmove(p->come, p->come + count, p->come_count * sizeof *p->come);
	buffer_clear(&statement);
}
