/* The first sheet of a node on a stick: what it wants, and how much of it it has. */
#include "daemon/gossip/stick.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/gossip/cosigner.h"
#include "daemon/gossip/stick_internal.h"
#include "daemon/gossip/stick_sign.h"
#include "daemon/process/sheet.h"
#include "store/log/evidence.h"

bool stick_is_kept(const struct node *n)
{
	struct core_counts c;
	core_counts(n->core, &c);
	return n->doubt || c.quarantine;
}

bool stick_tells(const struct node *n, const struct log_id *id)
{
	return !same_log(id, &n->log) || !stick_is_kept(n);
}

void stick_put(struct buffer *body, const struct gossip *g)
{
	struct buffer one;
	struct fault f;
	buffer_init(&one, GOSSIP_BYTES_MAX);
	if (gossip_pack(g, &one, &f) < 0)
		body->failed = true;
	else
		write_span(body, (struct span){ one.data, one.used });
	buffer_clear(&one);
}

/* The name stays the same when a new epoch begins. */
void stick_name(const struct node *n, char out[STICK_NAME_SIZE])
{
	char origin[ORIGIN_MAX + 1];
	struct log_id id;
	snprintf(origin, sizeof origin, "%s/%s", registry_network(n->registry), n->settings.member);
	log_id_of(origin, &id);
	hex_write(out, id.b, STICK_NAME_SIZE / 2);
}

/* --- the first sheet --- */

/* While a log is fetched, seen is the size of the head against which its frames must prove. */
static bool read_size(struct node *n, const struct log_id *id, struct log_size *out)
{
	struct log_state s = { 0 };
	struct known_log l;
	uint64_t cosigned;
	if (!core_wants(n->core, id) || !stick_tells(n, id) || !known_log_open(n, id, &l))
		return false;
	*out = (struct log_size){ .log = *id };
	if (l.number) {
		log_state(l.txn, l.number, &s);
		out->forked = fork_level(l.txn, l.number);
		out->seen = s.head[s.head[HEAD_TARGET] > s.held ? HEAD_TARGET : HEAD_PROVED];
		out->held = s.held < out->seen ? s.held : out->seen;
	}
	if (l.number && out->seen == s.head[HEAD_SEEN])
		cosigner_state(n, &l, &out->vouched, &cosigned);
	known_log_close(&l);
	return true;
}

static int by_id(const void *a, const void *b)
{
	return memcmp(((const struct log_size *)a)->log.b, ((const struct log_size *)b)->log.b,
		      LOG_ID_SIZE);
}

/* Puts the logs in order, each once. Returns their number. */
static uint32_t sort_logs(struct log_size *item, uint32_t all)
{
	uint32_t count = 0;
	qsort(item, all, sizeof *item, by_id);
	for (uint32_t i = 0; i < all; i++) {
		if (count == 0 || !same_log(&item[count - 1].log, &item[i].log))
			item[count++] = item[i];
	}
	return count;
}

/* Fills item with the logs that this node wants. */
static uint32_t list_logs(struct node *n, struct log_size item[LOGS_MAX])
{
	const struct registry *r = n->registry;
	uint32_t all = 0;
	all += read_size(n, registry_log(r), &item[all]);
	for (unsigned i = 0; i < registry_count(r) && all < LOGS_MAX; i++)
		all += read_size(n, &registry_member(r, i)->log, &item[all]);
	for (unsigned i = 0; i < registry_closed_count(r) && all < LOGS_MAX; i++)
		all += read_size(n, &registry_closed(r, i)->log, &item[all]);
	return sort_logs(item, all);
}

static void put_question(struct node *n, uint64_t stick, struct buffer *body)
{
	struct buffer note;
	struct gossip ask;
	buffer_init(&note, CHECKPOINT_BYTES_MAX);
	stick_ask(n, stick, &ask, &note);
	if (ask.ask.body.size > 0)
		stick_put(body, &ask);
	buffer_clear(&note);
}

void stick_put_members(struct node *n, struct buffer *body)
{
	struct log_size item;
	const bool known = read_size(n, registry_log(n->registry), &item);
	const struct gossip g = {
		.type = GOSSIP_SUMMARY, .summary = { .count = known, .item = &item },
	};
	stick_put(body, &g);
}

int stick_begin(struct node *n, uint64_t stick, struct span letters, struct buffer *sheet,
		struct fault *f)
{
	struct log_size *item;
	struct gossip g = { .type = GOSSIP_SUMMARY };
	struct buffer body;
	int rc;
	item = calloc(LOGS_MAX, sizeof *item);
	if (!item)
		return fault_set(f, FAULT_FULL, "not enough memory for the summary of the logs");
	g.summary.count = list_logs(n, item);
	g.summary.item = item;
	buffer_init(&body, SHEET_BODY_MAX);
	stick_put(&body, &g);
	put_question(n, stick, &body);
	write_bytes(&body, letters.data, letters.size);
	if (body.failed)
		rc = fault_set(f, FAULT_FULL, "not enough memory for the summary of the logs");
	else
		rc = sheet_seal(n, SHEET_ALL, (struct span){ body.data, body.used }, sheet, f);
	buffer_clear(&body);
	free(item);
	return rc;
}

/* --- the first sheet of others --- */

bool stick_find(struct span lacks, enum gossip_type type, struct gossip_box *box)
{
	struct reader r;
	struct fault f;
	reader_init(&r, lacks.data, lacks.size);
	while (r.left > 0 && !r.failed) {
		if (gossip_unpack(box, read_span(&r, GOSSIP_BYTES_MAX), &f) < 0)
			continue;
		if (box->msg.type == type)
			return true;
		gossip_box_clear(box);
	}
	return false;
}

/* Lists the logs of these members that are not in the other summary. */
static uint32_t list_more(const struct registry *r, const bool *member, const struct gossip *listed,
			  struct log_size item[LOGS_MAX])
{
	uint32_t all = 0, count = 0;
	for (unsigned i = 0; i < registry_count(r) && all < LOGS_MAX; i++) {
		if (member[i])
			item[all++].log = registry_member(r, i)->log;
	}
	for (unsigned i = 0; i < registry_closed_count(r) && all < LOGS_MAX; i++) {
		if (member[registry_closed(r, i)->member])
			item[all++].log = registry_closed(r, i)->log;
	}
	all = sort_logs(item, all);
	for (uint32_t i = 0; i < all; i++) {
		const struct log_size *other = listed->summary.item;
		const uint32_t known = listed->summary.count;

		if (known == 0 || !bsearch(&item[i], other, known, sizeof *item, by_id))
			item[count++] = item[i];
	}
	return count;
}

void stick_put_logs(struct node *n, struct span lacks, const bool *member, struct buffer *wants)
{
	struct log_size *item = calloc(LOGS_MAX, sizeof *item);
	struct gossip g = { .type = GOSSIP_SUMMARY };
	struct gossip_box box;
	if (item && stick_find(lacks, GOSSIP_SUMMARY, &box)) {
		g.summary.count = list_more(n->registry, member, &box.msg, item);
		g.summary.item = item;
		if (g.summary.count > 0)
			stick_put(wants, &g);
		gossip_box_clear(&box);
	}
	free(item);
}
