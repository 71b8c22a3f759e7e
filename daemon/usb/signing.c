/*
 * Signing without a link. An old copy of a home must never sign, or its log has two histories; on a
 * link, the greetings of peers reveal it. A USB drive can do so, too, if it went to a hub and back:
 *
 *  1. A person confirms for this USB drive that no other machine runs this node. The home and the
 *     USB drive then share a random number: beside the high-water mark, and before the segments of
 *     the node's file.
 *  2. The node's summary segment asks hubs with that number what they know of its log. A hub
 *     answers with a signed note (proto/note/seen.h).
 *  3. The node signs once if the USB drive still has the number, and a hub has answered it and
 *     knows exactly what this node signed last (proto/note/apart.h). trac takes the number off the
 *     USB drive before, and leaves another one after.
 *
 * So a home put back from an image of the whole machine finds another number on the USB drive, or
 * none, and a person is asked. Only one USB drive has the number: the one confirmed last. Only
 * workshops sign so, only while nobody is linked, and never in quarantine. Two copies that were
 * both confirmed are found as a fork at the first hub.
 */
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "daemon/common/clock.h"
#include "daemon/common/log.h"
#include "daemon/common/random.h"
#include "daemon/usb/internal.h"
#include "proto/note/apart.h"
#include "proto/note/seen.h"
#include "store/files/folder.h"
#include "store/log/evidence.h"

#define FILE_NAME "stick"

/* --- the number that one USB drive shares with this home --- */

/* 0: there is none. A damaged file has none either, and a person is asked again. */
static uint64_t number_read(const struct usb *self)
{
	const int fd = openat(watermark_directory(self->ledger), FILE_NAME,
			      O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	uint8_t bytes[sizeof(uint64_t) + 1];
	const long size = fd < 0 ? 0 : folder_read(fd, bytes, sizeof bytes, 0);
	if (fd >= 0)
		close(fd);
	return size == sizeof(uint64_t) ? get_u64(bytes) : 0;
}

/* Earlier answers count no more, and neither does any other USB drive. */
static int number_renew(struct usb *self, uint64_t *number, struct fault *f)
{
	uint8_t bytes[sizeof *number];
	do {
		random_bytes(number, sizeof *number);
	} while (*number == 0);
	put_u64(bytes, *number);
	const int rc = folder_put(watermark_directory(self->ledger), FILE_NAME,
				  (struct span){ bytes, sizeof bytes });
	if (rc < 0)
		return folder_fault(f, FILE_NAME,
				    "cannot write this file in the directory named "
				    "by the setting \"fence\", where tracd records "
				    "what this node has signed");
	return 0;
}

/* --- this node's log --- */

/* Only workshops sign so. One that is not admitted yet may prepare for it. */
static bool is_workshop(const struct usb *self)
{
	const struct member *m = registry_by_name(self->registry, self->settings->member);
	return (!m || m->role == TRAC__ROLE__WORKSHOP) && !keys_member_signer(self->keys)
	       && !keys_cosigner(self->keys);
}

static bool is_sound(const struct usb *self)
{
	return is_workshop(self) && ledger_may_sign_offline(self->ledger);
}

/* Sets c to the largest head that this node has signed and stored, and appends its note to note,
 * if that is given. A log without any has an empty tree. */
static enum fence_word signed_last(struct usb *self, struct checkpoint *c, struct buffer *note)
{
	struct fault f;
	struct span stored;
	struct txn *t = txn_begin(self->store, false, &f);
	if (!t)
		return FENCE_MISSING;
	const enum fence_word word = watermark_compare(self->ledger, t, WATERMARK_OWN);
	const bool any = head_get(t, self->own->number, HEAD_PROVED, c, &stored);
	if (any && note)
		write_bytes(note, stored.data, stored.size);
	txn_abort(t);
	if (any)
		return word;
	*c = (struct checkpoint){ .size = 0 };
	snprintf(c->origin, sizeof c->origin, "%s", self->own->origin);
	hash_bytes("", 0, &c->root);
	if (note && checkpoint_sign(c, keys_signer(self->keys), note, &f) < 0)
		note->failed = true;
	return word;
}

int usb_choose_signing_drive(struct usb *self, uint64_t *drive, struct fault *f)
{
	if (!is_sound(self))
		return fault_set(f, FAULT_REFUSED,
				 "trac sync --sign works only on a workshop's "
				 "node that is not in quarantine. Run trac "
				 "recover to see the state of this node's log");
	return *drive && *drive == number_read(self) ? 0 : number_renew(self, drive, f);
}

/* --- question and answer --- */

void drive_ask(struct usb *self, uint64_t drive, struct gossip *ask, struct buffer *note)
{
	struct checkpoint c;
	*ask = (struct gossip){ .type = GOSSIP_ASK };
	if (!drive || !is_sound(self))
		return;
	signed_last(self, &c, note);
	ask->ask.nonce = drive;
	if (!note->failed)
		ask->ask.body = (struct span){ note->data, note->used };
}

/* Hubs answer. The authority does so only in a network without a hub, where it receives all logs
 * first: otherwise it may have been off for days. */
static bool may_answer(const struct registry *r, const struct member *m)
{
	if (!m || !member_may_link(m) || m->role == TRAC__ROLE__WORKSHOP)
		return false;
	for (unsigned i = 0; m->role == TRAC__ROLE__AUTHORITY && i < registry_count(r); i++) {
		const struct member *other = registry_member(r, i);
		if (other->role == TRAC__ROLE__HUB && member_may_link(other))
			return false;
	}
	return true;
}

/* A network's only server may never have a connection, so it relies on its high-water mark. */
static bool is_up_to_date(const struct usb *self)
{
	if (!keys_member_signer(self->keys))
		return gossip_may_cosign(replication_gossip(self->replication), clock_mono_ms());
	return !self->own->is_suspect
	       && may_answer(self->registry,
			     registry_by_name(self->registry, self->settings->member));
}

/* An old copy of a hub knows less than it said before, so it must have met its peers. A log with
 * two histories gets no more signatures. */
bool drive_answer(struct usb *self, const struct gossip *ask, struct gossip *answer,
		  struct buffer *note)
{
	struct seen e = { .nonce = ask->ask.nonce, .made_s = (uint64_t)clock_wall_ms() / 1000 };
	struct known_log l;
	struct log_id log;
	struct head h;
	struct fault f;
	bool forked;
	if (!is_up_to_date(self) || head_parse(&h, ask->ask.body, &f) < 0)
		return false;
	log_id_of(h.c.origin, &log);
	if (!ledger_read_log(self->ledger, &log, &l))
		return false;
	forked = l.number && fork_level(l.txn, l.number) > 0;
	if (!l.number || !head_get(l.txn, l.number, HEAD_SEEN, &e.head, NULL)) {
		snprintf(e.head.origin, sizeof e.head.origin, "%s", l.origin);
		hash_bytes("", 0, &e.head.root);
	}
	ledger_close_log(&l);
	if (forked || seen_sign(&e, keys_signer(self->keys), note, &f) < 0)
		return false;
	*answer = (struct gossip){ .type = GOSSIP_ANSWER };
	answer->answer.nonce = e.nonce;
	answer->answer.total = note->used;
	answer->answer.body = (struct span){ note->data, note->used };
	return true;
}

/* --- signing --- */

bool drive_concerns(const struct usb *self, const struct gossip *answer)
{
	struct seen e;
	struct fault f;
	return seen_claim(answer->answer.body, &e, &f) == 0
	       && strcmp(e.head.origin, self->own->origin) == 0;
}

/* Reads a note about this node's log by a hub of the network. */
static bool note_read(const struct usb *self, struct span note, struct seen *out)
{
	const struct member *m;
	struct log_id by;
	struct fault f;
	if (seen_claim(note, out, &f) < 0 || strcmp(out->head.origin, self->own->origin) != 0)
		return false;
	log_id_of(out->by, &by);
	m = registry_by_log(self->registry, &by);
	return may_answer(self->registry, m) && seen_check(note, &m->key, &f) == 0;
}

static bool word_read(const struct usb *self, struct span word, struct seen *out)
{
	struct gossip_box box;
	struct fault f;
	bool good;
	if (gossip_unpack(&box, word, &f) < 0)
		return false;
	good = box.msg.type == GOSSIP_ANSWER && note_read(self, box.msg.answer.body, out);
	gossip_box_clear(&box);
	return good;
}

/* Reads the notes about this node's log whose signatures are valid. Returns their number. */
static unsigned words_read(const struct usb *self, const struct span *word, unsigned count,
			   struct seen out[USB_CONFIRMATIONS_MAX])
{
	unsigned good = 0;
	for (unsigned i = 0; i < count && good < USB_CONFIRMATIONS_MAX; i++)
		good += word_read(self, word[i], &out[good]);
	return good;
}

int usb_sign(struct usb *self, uint64_t *drive, const struct span *word, unsigned count,
	     struct fault *f)
{
	struct seen said[USB_CONFIRMATIONS_MAX];
	struct apart a = { .number = number_read(self),
			   .stick = *drive,
			   .now_s = (uint64_t)clock_wall_ms() / 1000,
			   .word = said,
			   .count = words_read(self, word, count, said) };
	if (a.stick != a.number)
		*drive = 0;
	ledger_settle(self->ledger);
	struct gossip_decision decision;
	gossip_decide_signing(replication_gossip(self->replication), &decision);
	a.settled = is_sound(self) && decision.verdict == GOSSIP_SIGN_OFFLINE_ONLY;
	a.fence = signed_last(self, &a.head, NULL);
	const enum apart_word why = apart_judge(&a);
	if (why == APART_OTHER)
		log_line(LOG_ALERT, "not signing offline: the USB drive shows that a hub holds a "
				    "different or longer history of this node's log");
	if (why != APART_YES)
		return 0;
	if (number_renew(self, drive, f) < 0
	    || replica_sign(replication_replica(self->replication), f) < 0)
		return -1;
	ledger_settle(self->ledger);
	log_line(LOG_NOTE, "signed this node's log offline, based on a hub's confirmation on the "
			   "USB drive");
	return 1;
}
