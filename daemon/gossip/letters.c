/* Signs and checks letters. */
#include "daemon/gossip/letters.h"

#include <stdio.h>
#include <string.h>

#include "daemon/hooks.h"
#include "daemon/host/log.h"
#include "daemon/process/transport.h"
#include "proto/note/letter.h"

bool letters_sign(struct node *n, struct gossip *g)
{
	struct fault f = { 0 };
	snprintf(g->letter.from, sizeof g->letter.from, "%s", n->settings.member);
	if (letter_sign(n->signer, n->settings.network, g, &f) == 0)
		return true;
	log_line(LOG_NOTE, "cannot sign a relayed message: %s", f.text);
	return false;
}

void letters_send(struct node *n, uint32_t link, struct gossip *g)
{
	if (!letters_sign(n, g))
		return;
	core_letter_sent(n->core, link);
	transport_send(n, link, g);
}

void letters_refusal(const struct gossip *q, enum letter_refusal code, struct gossip *g)
{
	*g = (struct gossip){ .type = GOSSIP_LETTER };
	g->letter.kind = LETTER_REFUSAL;
	g->letter.code = code;
	memcpy(g->letter.to, q->letter.from, sizeof g->letter.to);
	memcpy(g->letter.sha256, q->letter.sha256, sizeof g->letter.sha256);
	g->letter.nonce = q->letter.nonce;
	g->letter.offset = q->letter.offset;
}

void letters_refuse(struct node *n, uint32_t link, const struct gossip *q,
		    enum letter_refusal code)
{
	struct gossip g;
	letters_refusal(q, code, &g);
	letters_send(n, link, &g);
}

/* True if from is the member at the other end of the link. */
static bool is_of_peer(const struct node *n, uint32_t link, const char *from)
{
	struct core_link l;
	for (unsigned i = 0; core_link(n->core, i, &l); i++) {
		if (l.link == link)
			return l.member && !strcmp(l.member->name, from);
	}
	return false;
}

/* Verifies a letter. Only a hub's refusal for lack of a route is unsigned; it must come from the
 * peer itself. */
static int letters_check(const struct node *n, uint32_t link, const struct gossip *g,
			 const struct member *from, struct fault *f)
{
	if (g->letter.kind != LETTER_REFUSAL || g->letter.code != LETTER_NO_ROUTE)
		return letter_check(&from->key, n->settings.network, g, f);
	if (is_of_peer(n, link, from->name))
		return 0;
	return fault_set(f, FAULT_UNPROVED, "a peer sent an unsigned message in the name of "
					    "another member, %s",
			 from->name);
}

void letters_read(struct node *n, uint32_t link, const struct gossip *g)
{
	const struct member *from = registry_by_name(n->registry, g->letter.from);
	struct fault f = { 0 };
	if (!from || !member_may_link(from))
		return;
	if (letters_check(n, link, g, from, &f) == 0) {
		n->hooks->letter(n, link, g, from);
		return;
	}
	log_line(LOG_NOTE, "%s", f.text);
	if (g->letter.kind == LETTER_REQUEST)
		letters_refuse(n, link, g, LETTER_NOT_SHARED);
}
