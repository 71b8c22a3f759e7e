/* Takes in what others left on a USB drive, like heads and frames of a link. */
#include "daemon/usb/internal.h"
#include "proto/members/cosign.h"
#include "store/log/evidence.h"

/* Sets s to the state of a log, with what is not committed yet. false: it is unknown, of no use
 * here, or forked: what ends a fork comes over links only. */
static bool read_state(struct usb *self, const struct log_id *id, struct known_log *l,
		       struct log_state *s)
{
	struct fault f;
	if (!gossip_wants_log(replication_gossip(self->replication), id)
	    || ledger_write_log(self->ledger, id, l, &f) <= 0)
		return false;
	log_state(l->txn, l->number, s);
	return fork_level(l->txn, l->number) == 0;
}

/* Sets root to that of the history here, at that size. false: it is not known. */
static bool root_here(const struct known_log *l, uint64_t size, struct hash *root)
{
	struct tree_reader reader;
	struct log_tree tree;
	struct checkpoint c;
	if (size <= log_size(l->txn, l->number)) {
		log_tree(&tree, &reader, l->txn, l->number);
		return tree_root(&reader, size, root) == 0;
	}
	if (!head_get(l->txn, l->number, HEAD_SEEN, &c, NULL) || c.size != size)
		return false;
	*root = c.root;
	return true;
}

/* Larger heads are news, those of another history, and new lines of hubs. */
static bool is_news(const struct usb *self, const struct known_log *l, const struct log_state *s,
		    const struct head *h)
{
	struct hash root;
	if (h->c.size > s->head[HEAD_SEEN])
		return true;
	if (h->c.size == 0 || !root_here(l, h->c.size, &root))
		return false;
	if (!hash_equal(&root, &h->c.root))
		return true;
	const uint64_t vouched = replication_find_cosigners(self->replication, l);
	return h->c.size == s->head[HEAD_SEEN]
	       && (cosign_marks(&h->note, self->registry) & ~vouched);
}

static void take_head(struct usb *self, const struct log_id *log, struct span note,
		      struct usb_imported *out)
{
	struct log_state s;
	struct known_log l;
	struct head h;
	struct fault f;
	if (head_parse(&h, note, &f) < 0)
		return;
	if (!replica_find_key(replication_replica(self->replication), log, h.c.size)) {
		out->again = true;
		return;
	}
	if (!read_state(self, log, &l, &s) || !is_news(self, &l, &s, &h))
		return;
	out->again |= !replication_import(self->replication,
					  &(struct gossip_effect){ GOSSIP_DO_STORE_CHECKPOINT,
								   .log = *log, .checkpoint = &h });
}

/* Entries of this node's log come back over links only, where quarantine asks for them. */
static void take_frame(struct usb *self, const struct gossip *g, struct usb_imported *out)
{
	struct log_state s;
	struct known_log l;
	if (same_log(&g->frame.log, &self->own->id) || !read_state(self, &g->frame.log, &l, &s))
		return;
	if (g->frame.start != s.held || g->frame.tree_size != s.head[HEAD_TARGET])
		return;
	if (replication_import(self->replication,
			       &(struct gossip_effect){ GOSSIP_DO_STORE_ENTRIES,
							.log = g->frame.log, .message = g }))
		out->entries += g->frame.count;
	/* the keys of what follows may be among them */
	if (same_log(&g->frame.log, registry_log(self->registry)))
		ledger_settle(self->ledger);
}

/* A question has the head that its node signed last. It may show that another copy of this node has
 * used the USB drive, or that the log of another node has two histories. */
static void take_question(struct usb *self, const struct gossip *g, struct usb_imported *out)
{
	struct log_id log;
	struct head h;
	struct fault f;
	if (head_parse(&h, g->ask.body, &f) < 0)
		return;
	log_id_of(h.c.origin, &log);
	take_head(self, &log, g->ask.body, out);
}

/* Petitions of hubs without a link to the authority, and files. Requests for these are answered
 * when segments are made. */
static void take_relay(struct usb *self, const struct gossip *g)
{
	if (g->letter.kind != LETTER_REQUEST && strcmp(g->letter.to, self->settings->member) == 0)
		relay_receive(self->replication, 0, g);
}

static void take_message(struct usb *self, const struct buffer *body, struct span bytes,
			 struct usb_imported *out)
{
	struct gossip_box box;
	struct fault f;
	if (gossip_unpack(&box, bytes, &f) < 0)
		return;
	if (box.msg.type == GOSSIP_SUMMARY)
		out->lacks = (struct span){ body->data, body->used };
	else if (box.msg.type == GOSSIP_ASK)
		take_question(self, &box.msg, out);
	else if (box.msg.type == GOSSIP_HEAD)
		take_head(self, &box.msg.head.log, box.msg.head.checkpoint, out);
	else if (box.msg.type == GOSSIP_FRAME)
		take_frame(self, &box.msg, out);
	else if (box.msg.type == GOSSIP_EVIDENCE
		 && gossip_wants_log(replication_gossip(self->replication), &box.msg.evidence.log))
		replication_import(self->replication,
				   &(struct gossip_effect){ GOSSIP_DO_STORE_EVIDENCE,
							    .log = box.msg.evidence.log,
							    .message = &box.msg });
	else if (box.msg.type == GOSSIP_LETTER)
		take_relay(self, &box.msg);
	else if (box.msg.type == GOSSIP_ANSWER && drive_concerns(self, &box.msg))
		out->word = bytes;
	else if (box.msg.type == GOSSIP_ANSWER)
		replication_import_answer(self->replication, &box.msg);
	gossip_box_clear(&box);
}

void usb_import(struct usb *self, struct span segment, struct buffer *body,
		struct usb_imported *out)
{
	struct reader r;
	*out = (struct usb_imported){ .foreign = segment_open(self->replication, segment, body)
						 < 0 };
	if (out->foreign)
		return;
	reader_init(&r, body->data, body->used);
	while (r.left > 0 && !r.failed && !runtime_is_stopping(self->runtime)) {
		const struct span one = read_span(&r, GOSSIP_BYTES_MAX);

		if (one.data)
			take_message(self, body, one, out);
	}
	ledger_settle(self->ledger);
}
