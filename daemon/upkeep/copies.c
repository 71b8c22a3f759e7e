/* Has copies in the own log confirmed by a hub, run by run, and records its word. Makes those by
 * which old hand-overs lose their households. */
#include "daemon/upkeep/copies.h"

#include <stdlib.h>
#include <string.h>

#include "daemon/ask/asker.h"
#include "daemon/host/log.h"
#include "daemon/record/derive.h"
#include "daemon/record/hand_overs.h"
#include "daemon/record/private_data.h"
#include "daemon/record/recipients.h"
#include "daemon/record/recorder.h"
#include "daemon/record/writer.h"
#include "proto/event/erases.h"
#include "proto/event/recipient.h"
#include "proto/wire/unpack.h"
#include "store/derived/named.h"

/* Own entries that are looked at in one turn. */
#define TURN 1024
#define TURN_MS 10
/* Until a copy was published and has reached a hub. */
#define AGAIN_MS 1000
#define LATER_MS 60000

struct copies {
	struct node *node;
	struct event *due;
	uint64_t at;                   /* own entries below were looked at */
	bool asking;
	unsigned tried;
	unsigned count;                /* the run that is being asked for; it ends at `at` */
	uint64_t index[ERASE_EVENTS_MAX], copy[ERASE_EVENTS_MAX];
	uint64_t moved;                /* own entries below have no household of these months: */
	unsigned moved_month;          /* up to this one */
};

static void look_in(struct node *n, int ms)
{
	const struct timeval tv = { ms / 1000, ms % 1000 * 1000 };
	evtimer_add(n->copies->due, &tv);
}

void copies_soon(struct node *n)
{
	if (!n->copies->asking)
		look_in(n, TURN_MS);
}

/* --- finding them --- */

static bool is_emptied(struct txn *t, uint32_t log, uint64_t index)
{
	Trac__Event *e = event_stored(t, (struct position){ log, index });
	const bool is = !e || e->n_gap > 0;
	unpack_free(e);
	return is;
}

/* Adds the entry to the run if it is a copy that waits. false: the run ends before it. */
static bool take_entry(struct copies *c, struct txn *t, uint32_t log, uint64_t index)
{
	struct span entry;
	if (!log_entry(t, log, index, &entry) || !copy_is_like(entry))
		return c->count == 0;
	Trac__Event *e = event_stored(t, (struct position){ log, index });
	const uint64_t of = e && e->has_erases ? e->erases : index;
	const bool waits = of < index && !is_emptied(t, log, of);
	unpack_free(e);
	if (!waits || c->count == ERASE_EVENTS_MAX ||
	    (c->count > 0 && of <= c->index[c->count - 1]))
		return c->count == 0;
	c->index[c->count] = of;
	c->copy[c->count++] = index;
	return true;
}

/* true: there is a whole run, or nothing more. */
static bool find_run(struct node *n, struct fault *f)
{
	struct copies *c = n->copies;
	struct txn *t = txn_begin(n->store, false, f);
	const uint64_t end = c->at + TURN;
	bool more = t != NULL;
	while (more && c->at < n->own_held && c->at < end) {
		more = take_entry(c, t, n->own, c->at);
		c->at += more;
	}
	txn_abort(t);
	return !more || c->at == n->own_held;
}

/* --- old hand-overs --- */

/* Own entries that are looked at for them in one turn: some 50 ms. */
#define MOVE_TURN (16 * TURN)

/* Whether the entry says a household that sums can stand for at once: its month is over. */
static bool has_to_move(const struct copies *c, struct txn *t, const Trac__Event *e, uint64_t index)
{
	struct node *n = c->node;
	return e && e->id.len == EVENT_ID_SIZE && recipient_is_shown(e) &&
	       recipients_month(e) <= c->moved_month &&
	       !event_is_copied(n->index, t, (struct position){ n->own, index });
}

/* Appends the copies of the next ones to b. Returns their number, and their sizes in entry. */
static int copy_hand_overs(struct copies *c, struct txn *t, struct buffer *b,
			   struct span entry[ERASE_EVENTS_MAX], struct fault *f)
{
	struct node *n = c->node;
	const uint64_t end = c->moved + MOVE_TURN;
	int count = 0, rc = 0;
	for (; rc == 0 && c->moved < end && c->moved < n->own_held && count < ERASE_EVENTS_MAX &&
	     b->used < COMMIT_BYTES_MAX; c->moved++) {
		Trac__Event *e = event_stored(t, (struct position){ n->own, c->moved });
		const size_t before = b->used;
		if (has_to_move(c, t, e, c->moved)) {
			rc = recipients_move(n, e, f);
			e->has_salt = false;
			e->has_erases = e->has_moved = true;
			e->erases = c->moved;
			e->moved = n->own_held + (unsigned)count;
			pack(e, b);
			rc = rc < 0 ? -1 : recorder_salt(b->used - before, b, f);
			entry[count++].size = b->used - before;
		}
		unpack_free(e);
	}
	return rc < 0 ? -1 : b->failed ? fault_set(f, FAULT_FULL, "not enough memory to copy an "
						   "event") : count;
}

static int move_hand_overs(struct copies *c, struct fault *f)
{
	struct node *n = c->node;
	struct span entry[ERASE_EVENTS_MAX];
	struct buffer b;
	buffer_init(&b, COMMIT_BYTES_MAX + 2 * ENTRY_SIZE_MAX);
	writer_settle(n);
	struct txn *t = txn_begin(n->store, false, f);
	int count = !t ? -1 : hand_overs_are_read(n, t) ? copy_hand_overs(c, t, &b, entry, f) : 0;
	txn_abort(t);
	for (int i = 0; i < count; i++)
		entry[i].data = i ? entry[i - 1].data + entry[i - 1].size : b.data;
	count = private_data_commit(n, count, f);
	if (count > 0 && recorder_own(n, entry, (unsigned)count, f) < 0)
		count = -1;
	buffer_clear(&b);
	return count;
}

void copies_look(struct node *n)
{
	struct copies *c = n->copies;
	struct fault f = { 0 };
	if (!n->settings.move_hand_overs || n->aside || n->stopping || c->count > 0 ||
	    !derive_ready(n))
		return;
	if (c->moved_month != hand_overs_last()) {
		c->moved_month = hand_overs_last();
		c->moved = 0;
		n->hand_overs_moved = true;    /* tracd may have ended before it stated them */
	}
	const uint64_t from = c->moved;
	const int count = from < n->own_held ? move_hand_overs(c, &f) : 0;
	if (count < 0) {
		c->moved = from;
		log_line(LOG_NOTE, "cannot move earlier hand-overs out of the log yet: %s", f.text);
	} else if (count > 0) {
		log_line(LOG_NOTE, "the household data of %d events will be removed from the log "
			 "once a hub confirms", count);
		copies_soon(n);
	}
}

/* --- the word of a hub --- */

/* Appends it to the own log. false: it could not be recorded now. */
static bool record_word(struct node *n, const Trac__ConfirmReply *r)
{
	struct fault f = { 0 };
	for (size_t i = 0; i < r->n_gap && !f.code && !n->stopping; i += GAPS_MAX) {
		const size_t left = r->n_gap - i;
		Trac__Event e = TRAC__EVENT__INIT;

		e.n_gap = left < GAPS_MAX ? left : GAPS_MAX;
		e.gap = r->gap + i;
		recorder_say(n, &e, &f);
	}
	if (f.code)
		log_line(LOG_ALERT, "erase: cannot record the hub's confirmation: %s", f.text);
	n->hand_overs_moved = recipients_since(n) != 0;
	hand_overs_look(n);
	return !f.code;
}

/* Whether the run is done. */
static bool take_word(struct node *n, const Trac__Reply *r)
{
	if (r && r->confirm && r->confirm->n_gap > 0)
		return record_word(n, r->confirm);
	if (!r || !r->refusal || r->refusal->code != FAULT_REFUSED)
		return false;
	log_line(LOG_ALERT, "erase: a hub has not confirmed the corrected copies in this node's "
		 "log: %s", r->refusal->text);
	return true;
}

static void on_told(void *ctx, const struct told *told, unsigned count)
{
	struct copies *c = ctx;
	struct node *n = c->node;
	const bool done = count > 0 && take_word(n, told->reply->reply);
	c->asking = false;
	c->tried = done ? 0 : c->tried + 1;
	if (done)
		c->count = 0;
	look_in(n, done ? TURN_MS : c->tried < 60 ? AGAIN_MS : LATER_MS);
}

static void on_due(evutil_socket_t fd, short what, void *ctx)
{
	struct node *n = ctx;
	struct copies *c = n->copies;
	Trac__ConfirmRequest body = TRAC__CONFIRM_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	struct fault f;
	(void)fd;
	(void)what;
	if (c->asking || n->aside)
		return;
	if (c->tried == 0 && !find_run(n, &f)) {
		look_in(n, TURN_MS);
		return;
	}
	if (c->count == 0)
		return;
	body.origin = n->origin;
	body.n_index = body.n_at = c->count;
	body.index = c->index;
	body.at = c->copy;
	request.body_case = TRAC__REQUEST__BODY_CONFIRM;
	request.confirm = &body;
	c->asking = core_published(n->core) >= c->at && asker_ask(n, &request, 1, on_told, c);
	if (!c->asking) {
		c->tried++;
		look_in(n, AGAIN_MS);
	}
}

int copies_create(struct node *n, struct fault *f)
{
	n->copies = calloc(1, sizeof *n->copies);
	if (n->copies) {
		n->copies->node = n;
		n->copies->due = evtimer_new(n->base, on_due, n);
	}
	if (!n->copies || !n->copies->due)
		return fault_set(f, FAULT_FULL, "not enough memory for copies of events");
	look_in(n, AGAIN_MS);
	return 0;
}

void copies_destroy(struct node *n)
{
	if (!n->copies)
		return;
	asker_cancel(n, n->copies);
	if (n->copies->due)
		event_free(n->copies->due);
	free(n->copies);
	n->copies = NULL;
}
