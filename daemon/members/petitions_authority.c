/* The side of the authority: decides about petitions, appends admissions, and answers. */
#include <stdio.h>
#include <string.h>

#include "daemon/core/heard.h"
#include "daemon/gossip/letters.h"
#include "daemon/host/clock.h"
#include "daemon/host/log.h"
#include "daemon/members/membership.h"
#include "daemon/members/petitions_internal.h"
#include "proto/event/check.h"

/* --- received petitions --- */

void petition_take(struct node *n, uint32_t link, const struct gossip *g)
{
	static const struct timeval now = { 0, 0 };
	struct petitions *p = n->petitions;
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
	evtimer_add(p->work, &now);
}

/* --- decision --- */

int petition_texts(const struct member *m, struct fault *f)
{
	const char *why = m->title[0] ? text_refusal("title", m->title) : NULL;
	if (why)
		return fault_set(f, FAULT_REFUSED, "the full name (the \"title\" setting) of "
						   "member \"%s\" is invalid: %s",
						   m->name, why);
	why = m->structure[0] ? text_refusal("structure", m->structure) : NULL;
	if (why)
		return fault_set(f, FAULT_REFUSED, "the organisation (the \"structure\" setting) "
						   "of member \"%s\" is invalid: %s", m->name, why);
	return 0;
}

int authority_check_ready(const struct node *n, struct fault *f)
{
	/* The guardians sign a succession for the next index: no other statement may come first. */
	if (n->rotating)
		return fault_set(f, FAULT_BUSY, "the authority's key is being replaced, and no "
				 "member can be admitted until that is done");
	if (n->doubt)
		return fault_set(f, FAULT_BUSY, "the authority's node is in quarantine. Its "
				 "administrator must run trac recover");
	return 0;
}

static int authority_judge(struct node *n, const struct come *c, struct buffer *statement,
			   struct fault *f)
{
	const struct span note = { c->note, c->size };
	struct petition p;
	if (!n->member_signer)
		return fault_set(f, FAULT_REFUSED, "\"%s\" is not the authority of %s",
				 n->settings.member, n->settings.network);
	if (authority_check_ready(n, f) ||
	    petition_judge(n->registry, c->from, note, clock_wall_ms(), &p, statement, f) ||
	    petition_texts(&p.member, f))
		return -1;
	if (statement->used == 0)
		return 0;
	if (membership_state(n, (struct span){ statement->data, statement->used }, f) < 0)
		return -1;
	log_line(LOG_NOTE, "admitted %s at the request of hub %s", p.member.name, c->from);
	return 0;
}

/* Informs the operator when a hub has reached its limit of admissions. */
static void authority_tell(struct node *n, const struct come *c, int rc, const struct fault *f)
{
	const uint64_t topic = topic_of(TOPIC_ADMISSIONS, c->from);
	struct fault alert;
	if (rc == 0) {
		node_alert_clear(n, topic);
	} else if (f->code == FAULT_BUSY && !n->doubt && !n->rotating) {
		fault_set(&alert, FAULT_BUSY, "admission requests from hub %s: %s",
			  c->from, f->text);
		node_alert(n, topic, &alert);
	}
}

static void answer(struct node *n, const struct come *c, int rc, const struct fault *f)
{
	struct gossip g = { .type = GOSSIP_LETTER };
	char text[FAULT_TEXT_MAX];
	g.letter.kind = LETTER_ANSWER;
	memcpy(g.letter.to, c->from, sizeof g.letter.to);
	memcpy(g.letter.sha256, c->name.b, HASH_SIZE);
	g.letter.nonce = c->nonce;
	if (rc < 0) {
		g.letter.code = f->code == FAULT_BUSY || f->code == FAULT_FULL ||
				f->code == FAULT_IO ? LETTER_BUSY : LETTER_REFUSED;
		heard_text_to_send(f, text);
		g.letter.body = (struct span){ (const uint8_t *)text, strlen(text) };
	}
	letters_send(n, c->link, &g);
}

void petitions_work(struct node *n)
{
	struct petitions *p = n->petitions;
	struct buffer statement;
	const unsigned count = p->come_count;
	buffer_init(&statement, ENTRY_SIZE_MAX);
	for (unsigned i = 0; i < count && !n->stopping; i++) {
		struct fault f = { 0 };
		int rc = authority_judge(n, &p->come[i], &statement, &f);

		authority_tell(n, &p->come[i], rc, &f);
		answer(n, &p->come[i], rc, &f);
		buffer_reset(&statement);
	}
	/* keep petitions that arrived in the meantime */
	p->come_count -= count;
	memmove(p->come, p->come + count, p->come_count * sizeof *p->come);
	buffer_clear(&statement);
}
