/* Signs for a stick, when a hub's word on it shows that this is no old copy. */
#include "daemon/gossip/stick_sign.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "daemon/core/apart.h"
#include "daemon/gossip/fence_check.h"
#include "daemon/gossip/intake.h"
#include "daemon/host/clock.h"
#include "daemon/host/log.h"
#include "daemon/host/random.h"
#include "daemon/record/writer.h"
#include "proto/note/seen.h"
#include "store/files/folder.h"
#include "store/log/evidence.h"

#define FILE_NAME "stick"

/* --- the number that one stick shares with this home --- */

/* 0: there is none. A damaged file has none either, and a person is asked again. */
static uint64_t number_read(const struct node *n)
{
	const int fd = openat(n->fences->folder, FILE_NAME, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	uint8_t bytes[sizeof(uint64_t) + 1];
	const long size = fd < 0 ? 0 : folder_read(fd, bytes, sizeof bytes, 0);
	if (fd >= 0)
		close(fd);
	return size == sizeof(uint64_t) ? get_u64(bytes) : 0;
}

/* Earlier answers count no more, and neither does any other stick. */
static int number_renew(struct node *n, uint64_t *number, struct fault *f)
{
	uint8_t bytes[sizeof *number];
	do {
		if (random_fill(number, sizeof *number, f) < 0)
			return -1;
	} while (*number == 0);
	put_u64(bytes, *number);
	if (folder_put(n->fences->folder, FILE_NAME, (struct span){ bytes, sizeof bytes }) < 0)
		return folder_fault(f, FILE_NAME, "cannot write this file in the directory named "
						  "by the setting \"fence\", where tracd records "
						  "what this node has signed");
	return 0;
}

/* --- the own log --- */

/* Only workshops sign so. One that is not admitted yet may prepare for it. */
static bool is_workshop(const struct node *n)
{
	const struct member *m = registry_by_name(n->registry, n->settings.member);
	return (!m || m->role == TRAC__ROLE__WORKSHOP) && !n->member_signer && !n->cosigner;
}

static bool is_sound(const struct node *n)
{
	return is_workshop(n) && !n->doubt && !n->restored && !n->unfinished && !n->fences->failed;
}

/* Sets c to the largest head that this node has signed and stored, and appends its note to note,
 * if that is given. A log without any has an empty tree. */
static enum fence_word signed_last(struct node *n, struct checkpoint *c, struct buffer *note)
{
	struct fault f;
	struct span stored;
	struct txn *t = txn_begin(n->store, false, &f);
	if (!t)
		return FENCE_MISSING;
	const enum fence_word word = fence_compare(n, t, FENCE_OWN);
	const bool any = head_get(t, n->own, HEAD_PROVED, c, &stored);
	if (any && note)
		write_bytes(note, stored.data, stored.size);
	txn_abort(t);
	if (any)
		return word;
	*c = (struct checkpoint){ .size = 0 };
	snprintf(c->origin, sizeof c->origin, "%s", n->origin);
	hash_bytes("", 0, &c->root);
	if (note && checkpoint_sign(c, n->signer, note, &f) < 0)
		note->failed = true;
	return word;
}

int stick_confirm(struct node *n, uint64_t *stick, struct fault *f)
{
	if (!is_sound(n))
		return fault_set(f, FAULT_REFUSED, "trac sync --sign works only on a workshop's "
						   "node that is not in quarantine. Run trac "
						   "recover to see the state of this node's log");
	return *stick && *stick == number_read(n) ? 0 : number_renew(n, stick, f);
}

/* --- question and answer --- */

void stick_ask(struct node *n, uint64_t stick, struct gossip *ask, struct buffer *note)
{
	struct checkpoint c;
	*ask = (struct gossip){ .type = GOSSIP_ASK };
	if (!stick || !is_sound(n))
		return;
	signed_last(n, &c, note);
	ask->ask.nonce = stick;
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
static bool is_up_to_date(const struct node *n)
{
	if (!n->member_signer)
		return core_may_cosign(n->core, clock_mono_ms());
	return !n->doubt &&
	       may_answer(n->registry, registry_by_name(n->registry, n->settings.member));
}

/* An old copy of a hub knows less than it said before, so it must have met its peers. A log with
 * two histories gets no more signatures. */
bool stick_answer(struct node *n, const struct gossip *ask, struct gossip *answer,
		  struct buffer *note)
{
	struct seen e = { .nonce = ask->ask.nonce, .made_s = (uint64_t)clock_wall_ms() / 1000 };
	struct known_log l;
	struct log_id log;
	struct head h;
	struct fault f;
	bool forked;
	if (!is_up_to_date(n) || head_parse(&h, ask->ask.body, &f) < 0)
		return false;
	log_id_of(h.c.origin, &log);
	if (!known_log_open(n, &log, &l))
		return false;
	forked = l.number && fork_level(l.txn, l.number) > 0;
	if (!l.number || !head_get(l.txn, l.number, HEAD_SEEN, &e.head, NULL)) {
		snprintf(e.head.origin, sizeof e.head.origin, "%s", l.origin);
		hash_bytes("", 0, &e.head.root);
	}
	known_log_close(&l);
	if (forked || seen_sign(&e, n->signer, note, &f) < 0)
		return false;
	*answer = (struct gossip){ .type = GOSSIP_ANSWER };
	answer->answer.nonce = e.nonce;
	answer->answer.total = note->used;
	answer->answer.body = (struct span){ note->data, note->used };
	return true;
}

/* --- signing --- */

bool stick_concerns(const struct node *n, const struct gossip *answer)
{
	struct seen e;
	struct fault f;
	return seen_claim(answer->answer.body, &e, &f) == 0 &&
	       strcmp(e.head.origin, n->origin) == 0;
}

/* Reads a note about the own log by a hub of the network. */
static bool note_read(const struct node *n, struct span note, struct seen *out)
{
	const struct member *m;
	struct log_id by;
	struct fault f;
	if (seen_claim(note, out, &f) < 0 || strcmp(out->head.origin, n->origin) != 0)
		return false;
	log_id_of(out->by, &by);
	m = registry_by_log(n->registry, &by);
	return may_answer(n->registry, m) && seen_check(note, &m->key, &f) == 0;
}

static bool word_read(const struct node *n, struct span word, struct seen *out)
{
	struct gossip_box box;
	struct fault f;
	bool good;
	if (gossip_unpack(&box, word, &f) < 0)
		return false;
	good = box.msg.type == GOSSIP_ANSWER && note_read(n, box.msg.answer.body, out);
	gossip_box_clear(&box);
	return good;
}

/* Reads the notes about the own log whose signatures are valid. Returns their number. */
static unsigned words_read(const struct node *n, const struct span *word, unsigned count,
			   struct seen out[STICK_WORDS_MAX])
{
	unsigned good = 0;
	for (unsigned i = 0; i < count && good < STICK_WORDS_MAX; i++)
		good += word_read(n, word[i], &out[good]);
	return good;
}

int stick_sign(struct node *n, uint64_t *stick, const struct span *word, unsigned count,
	       struct fault *f)
{
	struct seen said[STICK_WORDS_MAX];
	struct apart a = { .number = number_read(n), .stick = *stick,
			   .now_s = (uint64_t)clock_wall_ms() / 1000,
			   .word = said, .count = words_read(n, word, count, said) };
	if (a.stick != a.number)
		*stick = 0;
	writer_settle(n);
	a.settled = is_sound(n) && core_may_sign_apart(n->core);
	a.fence = signed_last(n, &a.head, NULL);
	const enum apart_word why = apart_judge(&a);
	if (why == APART_OTHER)
		log_line(LOG_ALERT, "not signing offline: the USB drive shows that a hub holds a "
			 "different or longer history of this node's log");
	if (why != APART_YES)
		return 0;
	if (number_renew(n, stick, f) < 0 || intake_sign(n, f) < 0)
		return -1;
	writer_settle(n);
	log_line(LOG_NOTE, "signed this node's log offline, based on a hub's confirmation on the "
		 "USB drive");
	return 1;
}
