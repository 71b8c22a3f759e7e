/*
 * A USB drive is a link for nodes without a network: trac sync carries segments
 * (daemon/replication/segment.c) from one to the other. The summary segment of a node is a summary,
 * as on a link: which logs it wants, and how much of them it holds. Those after it have heads and
 * frames that others on the USB drive lack according to their summaries.
 *
 * What comes is taken like heads and frames of an unknown peer: it proves itself or is dropped. So
 * it does not matter who carries a USB drive, how old it is, or how often it is read. A USB drive
 * never counts as a peer that has greeted, and no quarantine ends because of it. When this node's
 * log may be signed for one: signing.c.
 */
#include "daemon/usb/usb.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "daemon/usb/internal.h"
#include "proto/base/array.h"
#include "store/log/evidence.h"

bool usb_must_keep_file(const struct usb *self)
{
	struct gossip_status c;
	gossip_read_status(replication_gossip(self->replication), &c);
	return self->own->is_suspect || c.is_quarantined;
}

bool drive_may_list(const struct usb *self, const struct log_id *id)
{
	return !same_log(id, &self->own->id) || !usb_must_keep_file(self);
}

void usb_put_message(struct buffer *body, const struct gossip *g)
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
void usb_name_file(const struct usb *self, char out[USB_NAME_SIZE])
{
	char origin[ORIGIN_MAX + 1];
	struct log_id id;
	snprintf(origin, sizeof origin, "%s/%s", registry_network(self->registry),
		 self->settings->member);
	log_id_of(origin, &id);
	hex_write(out, id.b, USB_NAME_SIZE / 2);
}

/* --- the summary segment --- */

/* While a log is fetched, seen is the size of the head against which its frames must prove. */
static bool read_size(struct usb *self, const struct log_id *id, struct log_size *out)
{
	struct log_state s = { 0 };
	struct known_log l;
	if (!gossip_wants_log(replication_gossip(self->replication), id)
	    || !drive_may_list(self, id) || !ledger_read_log(self->ledger, id, &l))
		return false;
	*out = (struct log_size){ .log = *id };
	if (l.number) {
		log_state(l.txn, l.number, &s);
		out->forked = fork_level(l.txn, l.number);
		out->seen = s.head[s.head[HEAD_TARGET] > s.held ? HEAD_TARGET : HEAD_PROVED];
		out->held = s.held < out->seen ? s.held : out->seen;
	}
	if (l.number && out->seen == s.head[HEAD_SEEN])
		out->vouched = replication_find_cosigners(self->replication, &l);
	ledger_close_log(&l);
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
	return array_sort_unique(item, all, sizeof *item, by_id);
}

/* Fills item with the logs that this node wants. */
static uint32_t list_logs(struct usb *self, struct log_size item[LOGS_MAX])
{
	const struct registry *r = self->registry;
	uint32_t all = 0;
	all += read_size(self, registry_log(r), &item[all]);
	for (unsigned i = 0; i < registry_count(r) && all < LOGS_MAX; i++)
		all += read_size(self, &registry_member(r, i)->log, &item[all]);
	for (unsigned i = 0; i < registry_closed_count(r) && all < LOGS_MAX; i++)
		all += read_size(self, &registry_closed(r, i)->log, &item[all]);
	return sort_logs(item, all);
}

static void put_question(struct usb *self, uint64_t drive, struct buffer *body)
{
	struct buffer note;
	struct gossip ask;
	buffer_init(&note, CHECKPOINT_BYTES_MAX);
	drive_ask(self, drive, &ask, &note);
	if (ask.ask.body.size > 0)
		usb_put_message(body, &ask);
	buffer_clear(&note);
}

void usb_put_member_summary(struct usb *self, struct buffer *body)
{
	struct log_size item;
	const bool known = read_size(self, registry_log(self->registry), &item);
	const struct gossip g = {
		.type = GOSSIP_SUMMARY,
		.summary = { .count = known, .item = &item },
	};
	usb_put_message(body, &g);
}

int usb_write_summary(struct usb *self, uint64_t drive, struct span relayed, struct buffer *segment,
		      struct fault *f)
{
	struct log_size *item;
	struct gossip g = { .type = GOSSIP_SUMMARY };
	struct buffer body;
	int rc;
	item = calloc(LOGS_MAX, sizeof *item);
	g.summary.count = list_logs(self, item);
	g.summary.item = item;
	buffer_init(&body, SEGMENT_BODY_MAX);
	usb_put_message(&body, &g);
	put_question(self, drive, &body);
	write_bytes(&body, relayed.data, relayed.size);
	if (body.failed)
		rc = buffer_check(&body, FAULT_WORDS("the file for the USB drive"), f);
	else
		rc = segment_seal(self->replication, SEGMENT_ALL,
				  (struct span){ body.data, body.used }, segment, f);
	buffer_clear(&body);
	free(item);
	return rc;
}

/* --- the summary segment of others --- */

bool drive_find(struct span lacks, enum gossip_type type, struct gossip_box *box)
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

void usb_put_missing_logs(struct usb *self, struct span lacks, const bool *member,
			  struct buffer *wants)
{
	struct log_size *item = calloc(LOGS_MAX, sizeof *item);
	struct gossip g = { .type = GOSSIP_SUMMARY };
	struct gossip_box box;
	if (drive_find(lacks, GOSSIP_SUMMARY, &box)) {
		g.summary.count = list_more(self->registry, member, &box.msg, item);
		g.summary.item = item;
		if (g.summary.count > 0)
			usb_put_message(wants, &g);
		gossip_box_clear(&box);
	}
	free(item);
}

/* --- opening and closing --- */

struct usb *usb_create(const struct usb_dependencies *d)
{
	struct usb *self = malloc(sizeof *self);
	*self = (struct usb){
		.runtime = d->runtime,
		.keys = d->keys,
		.ledger = d->ledger,
		.replication = d->replication,
		.settings = ledger_settings(d->ledger),
		.store = ledger_store(d->ledger),
		.registry = ledger_registry(d->ledger),
		.own = ledger_own_log(d->ledger),
	};
	return self;
}

void usb_destroy(struct usb *self)
{
	free(self);
}
