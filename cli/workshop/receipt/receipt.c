/* Chooses the devices of a receipt, records its event, and reads it again. */
#include "cli/workshop/receipt/receipt.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/activity/activity.h"
#include "cli/core/home/home.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/core/recording/recording.h"
#include "cli/workshop/receipt/internal.h"
#include "daemon/pages/gift.h"
#include "proto/base/array.h"
#include "proto/calendar/civil.h"
#include "proto/calendar/commune.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "proto/note/receipt.h"
#include "proto/wire/unpack.h"
#include "store/private/facts.h"
#include "store/private/saved_answers.h"

/* --- reading --- */

Trac__Reply *receipt_ask(const char *home, Trac__ReceiptRequest *q, struct fault *f)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	request.body_case = TRAC__REQUEST__BODY_RECEIPT;
	request.receipt = q;
	return client_ask_once(home, &request, TRAC__REPLY__BODY_RECEIPT, f);
}

static int ask_code(const char *home, ProtobufCBinaryData nonce, char code[RECEIPT_CODE_SIZE],
		    uint8_t id[EVENT_ID_SIZE], struct fault *f)
{
	Trac__ReceiptRequest q = TRAC__RECEIPT_REQUEST__INIT;
	q.has_nonce = true;
	q.nonce = nonce;
	Trac__Reply *r = receipt_ask(home, &q, f);
	if (!r)
		return -1;
	snprintf(code, RECEIPT_CODE_SIZE, "%s", r->receipt->code);
	receipt_derive_id(code, id);
	unpack_free(r);
	return 0;
}

static int find_link(struct receipt *r, const char *home, struct fault *f)
{
	const struct life_input *at = r->gift.receipt->input;
	char code[RECEIPT_CODE_SIZE];
	uint8_t id[EVENT_ID_SIZE];
	if (home_is_standalone(home))
		return 0;
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	const int rc = db ? fact_get_string(db, FACT_GIFT_URL, r->hub, sizeof r->hub, f) : -1;
	private_close(db);
	if (rc < 0 || ask_code(home, at->event->receipt_issued->receipt_nonce, code, id, f) < 0)
		return -1;
	/* After the loss of the hash key, the code would open no page. */
	if (*r->hub && !memcmp(id, at->event->id.data, EVENT_ID_SIZE))
		snprintf(r->link, sizeof r->link, "%s" GIFT_PATH "%s/%s", r->hub, at->author, code);
	return 0;
}

static int load(struct receipt *r, const char *home, const char *reference, struct fault *f)
{
	const struct view *v = &r->query.view;
	char member[MEMBER_NAME_MAX + 1];
	*r = (struct receipt){ 0 };
	snprintf(r->reference, sizeof r->reference, "%s", reference);
	home_member(home, member);
	if (query_ask(&r->query, home, reference, TRAC__LOOKUP_SCOPE__LOOKUP_RECEIPT, f) < 0)
		return -1;
	donor_collect(&v->lives, &v->parts, &(struct donor_choice){ .receipt = r->reference },
		      &r->gift);
	if (!r->gift.receipt || strcmp(r->gift.receipt->input->author, member) != 0)
		return fault_set(f, FAULT_ABSENT,
				 "\"%s\" is not a receipt of this workshop. "
				 "Use the reference at the foot of the receipt",
				 reference);
	r->is_cancelled = !line_stands(r->gift.receipt);
	if (v->bundle.message->cut && !r->is_cancelled)
		return fault_set(f, FAULT_LIMIT,
				 "the devices of receipt %s have too many events. "
				 "Undo it, and make a receipt for each lot",
				 reference);
	return 0;
}

static int read_extras(struct receipt *r, const char *home, struct fault *f)
{
	struct buffer text = { .max = FORM_LINE_MAX };
	char reference[REFERENCE_MAX];
	const struct life_input *at = r->gift.receipt->input;
	member_reference(at->author, at->epoch, at->index, reference);
	const int rc = answer_recall(home, SAVED_RECEIPT_EXTRAS, reference, &text, f);
	snprintf(r->extras, sizeof r->extras, "%s", text_end(&text));
	buffer_clear(&text);
	return rc;
}

int receipt_open(struct receipt *r, const char *home, const char *reference, struct fault *f)
{
	if (load(r, home, reference, f) < 0 || read_extras(r, home, f) < 0)
		return -1;
	const struct life_line *line = receipt_find_donor(&r->gift);
	if (line && parties_find_donor(home, line, &r->donor, f) < 0)
		return -1;
	return r->is_cancelled ? 0 : find_link(r, home, f);
}

void receipt_close(struct receipt *r)
{
	donor_clear(&r->gift);
	query_clear(&r->query);
}

/* --- the devices of the request --- */

struct selection {
	const char *home;
	char member[MEMBER_NAME_MAX + 1];
	struct donor donor;
	int64_t day; /* since 1970, or 0 for any day */
	struct donations rows;
	json_t *covered; /* maps "ENTRY DEVICE" to the receipt that has it */
	const struct fields *ticked;
	struct receipt_proposal *out;
};

static const char *name_entry(const struct life_line *line, char out[REFERENCE_MAX])
{
	return member_reference(line->input->author, line->input->epoch, line->input->index, out);
}

static int add_arrival(void *selection, const char *device, const struct life_line *line,
		       struct fault *f)
{
	struct selection *s = selection;
	const Trac__Event *e = line->input->event;
	if ((e->body_case != TRAC__EVENT__BODY_RECEIVED
	     && e->body_case != TRAC__EVENT__BODY_MEDIUM_RECEIVED)
	    || event_reports_missing(e) || line->is_reception)
		return 0;
	ARRAY_MORE(s->rows.at, s->rows.count, s->rows.room);
	struct donor_row *row = &s->rows.at[s->rows.count++];
	*row = (struct donor_row){ .has_arrived = true };
	snprintf(row->device, sizeof row->device, "%s", device);
	name_entry(line, row->entry);
	if (s->day)
		return 0;
	s->day = (e->time_ms + event_zone(e) * INT64_C(60000)) / DAY_MS;
	return parties_find_donor(s->home, line, &s->donor, f);
}

static int read_request(struct selection *s, const struct receipt_request *q, struct fault *f)
{
	struct civil day;
	if (!q->action) {
		if (q->day && civil_parse(q->day, 0, &day) < 0)
			return fault_set(f, FAULT_USAGE,
					 "\"%s\" is not a day. Write it as 2026-09-08", q->day);
		s->day = q->day ? civil_to_ms(&day) / DAY_MS : 0;
		return donor_find(q->home, q->donor ? q->donor : "", &s->donor, f);
	}
	return activity_select_devices(q->home, q->action, add_arrival, s, f) < 0 ? -1 : 0;
}

static bool is_own(const struct selection *s, const struct donor_row *row)
{
	const size_t size = strlen(s->member);
	return !strncmp(row->entry, s->member, size) && row->entry[size] == '/';
}

/* Missing devices belong to this gift if they share a lot or a list with an arrival. A list is the
 * announcements of one day. A bare number applies to the arrivals of the following year. */
static bool is_expected_with(const struct donor_row *missing, const struct donor_row *arrival,
			     unsigned count)
{
	for (const struct donor_row *end = arrival + count; arrival < end; arrival++) {
		const int64_t days = arrival->listed_ms / DAY_MS - missing->listed_ms / DAY_MS;
		const bool shares_list = arrival->summary.announced && days >= 0
					 && days <= (*missing->device ? 0 : 365);
		if (*missing->lot
			    ? lot_is(arrival->lot, missing->lot) && (!missing->is_given_up || !days)
			    : shares_list)
			return true;
	}
	return false;
}

/* Arrivals come first, from the newest. */
static int compare_rows(const void *left, const void *right)
{
	const struct donor_row *a = left, *b = right;
	if (a->has_arrived != b->has_arrived)
		return a->has_arrived ? -1 : 1;
	return (a->day_ms < b->day_ms) - (a->day_ms > b->day_ms);
}

/* Replaces the rows with the donor's arrivals of the day or the lot, and their missing devices. */
static int select_rows(struct selection *s, const char *lot, struct fault *f)
{
	struct donations *d = &s->rows;
	unsigned kept = 0, arrivals = 0;
	donations_clear(d);
	if (donations_ask(d, s->home, &s->donor, 0, f) < 0)
		return -1;
	if (d->count)
		qsort(d->at, d->count, sizeof *d->at, compare_rows);
	for (unsigned i = 0; i < d->count; i++) {
		const struct donor_row row = d->at[i];
		if (!is_own(s, &row) || (lot && !lot_is(row.lot, lot)))
			continue;
		if (!s->day && !lot)
			s->day = row.day_ms / DAY_MS;
		if (row.has_arrived ? s->day && row.day_ms / DAY_MS != s->day
				    : !is_expected_with(&row, d->at, arrivals))
			continue;
		d->at[kept++] = row;
		arrivals += row.has_arrived;
	}
	d->count = kept;
	for (unsigned i = 0; i < d->list_count; i++) {
		if (is_own(s, &d->list[i]) && is_expected_with(&d->list[i], d->at, arrivals))
			s->out->shortfall += d->list[i].summary.announced;
	}
	return 0;
}

/* --- earlier receipts --- */

#define COVER_KEY_SIZE (REFERENCE_MAX + TEXT_MAX + 2)

/* Only an announcement can be about several devices. */
static const char *make_key(const struct life_line *line, const char *device,
			    char out[COVER_KEY_SIZE])
{
	char entry[REFERENCE_MAX];
	const bool is_list = line->input->event->body_case == TRAC__EVENT__BODY_DONATION_ANNOUNCED;
	snprintf(out, COVER_KEY_SIZE, "%s %s", name_entry(line, entry), is_list ? device : "");
	return out;
}

static void cover(struct selection *s, const struct receipt *r, const struct life_line *line,
		  const char *device)
{
	char key[COVER_KEY_SIZE];
	json_object_set_new_nocheck(s->covered, make_key(line, device, key),
				    json_string(r->reference));
}

static void cover_device(struct selection *s, const struct receipt *r, const struct donor_device *d)
{
	const struct life *l = &r->gift.lives->life[d->life];
	const bool is_next = d->state <= STATE_COLLECTED
			     && l->cycle[d->cycle].fate > STATE_COLLECTED;
	for (unsigned i = 0; i < l->line_count; i++) {
		if (life_line_cycle(l, i) == d->cycle + is_next)
			cover(s, r, &l->line[i], d->name);
	}
}

static int add_earlier(struct selection *s, const char *reference, struct fault *f)
{
	struct receipt r;
	if (json_object_get(s->out->earlier, reference))
		return 0;
	json_object_set_new(s->out->earlier, reference, json_false());
	const int rc = load(&r, s->home, reference, f);
	for (unsigned i = 0; i < r.gift.count + r.gift.absent; i++)
		cover_device(s, &r, &r.gift.device[i]);
	for (unsigned i = 0; i < r.gift.loose_count; i++)
		cover(s, &r, r.gift.loose[i].arrival, "");
	receipt_close(&r);
	return rc;
}

static int find_earlier(struct selection *s, const struct view *v, struct fault *f)
{
	const struct member *me = registry_by_name(v->bundle.registry, s->member);
	struct buffer ids = { .max = (size_t)LOOKUP_WIDE_EVENTS_MAX * EVENT_ID_SIZE };
	Trac__ReceiptRequest q = TRAC__RECEIPT_REQUEST__INIT;
	q.has_cited = q.has_from_index = true;
	q.from_index = INDEX_PENDING;
	for (unsigned i = 0; me && i < v->count; i++) {
		const struct life_input *at = &v->input[i];
		const Trac__Event *e = at->event;
		if (strcmp(at->author, s->member) != 0
		    || (!event_is_donation(e) && e->body_case != TRAC__EVENT__BODY_RECEIVED
			&& e->body_case != TRAC__EVENT__BODY_RETURNED))
			continue;
		write_bytes(&ids, e->id.data, EVENT_ID_SIZE);
		/* A receipt follows the events that it cites, but not their later copies. */
		if (at->epoch != me->epoch || e->has_erases || event_id_is_of_copy(e->id.data))
			q.from_index = 0;
		q.from_index = at->index < q.from_index ? at->index : q.from_index;
	}
	q.cited = (ProtobufCBinaryData){ ids.used, ids.data };
	q.has_cited = ids.used > 0;
	Trac__Reply *r = receipt_ask(s->home, &q, f);
	int rc = r ? 0 : -1;
	for (size_t i = 0; rc == 0 && i < r->receipt->n_reference; i++)
		rc = add_earlier(s, r->receipt->reference[i], f);
	unpack_free(r);
	buffer_clear(&ids);
	return rc;
}

/* --- the proposal --- */

static bool is_purchase(const struct life_line *line)
{
	const Trac__Event *e = line ? line->input->event : NULL;
	if (e && e->body_case == TRAC__EVENT__BODY_COLLECTED)
		return e->collected->acquired == TRAC__ACQUISITION__PURCHASE;
	return e && e->body_case == TRAC__EVENT__BODY_RECEIVED
	       && e->received->acquired == TRAC__ACQUISITION__PURCHASE;
}

static bool is_ticked(const struct fields *ticked, const char *device)
{
	for (unsigned i = 0; ticked && i < ticked->count; i++) {
		if (!strcmp(ticked->at[i].name, RECEIPT_TICK)
		    && !strcmp(ticked->at[i].value, device))
			return true;
	}
	return !ticked;
}

static int add_item(struct selection *s, const struct view *v, const struct donor_row *row,
		    struct fault *f)
{
	struct receipt_proposal *p = s->out;
	const struct life_line *line = NULL;
	const struct life *l = NULL;
	char key[COVER_KEY_SIZE];
	for (unsigned i = 0; !line && i < v->lives.count; i++) {
		l = &v->lives.life[i];
		line = life_bears(l, row->device) ? life_find_entry(l, row->entry) : NULL;
	}
	const bool is_disk = !line;
	line = is_disk ? known_entry(v, row->entry) : line;
	if (!line)
		return fault_set(f, FAULT_ABSENT,
				 "no event on this node mentions \"%s\": check the identifier",
				 row->device);
	if (is_purchase(line)
	    || (!is_disk && row->has_arrived && is_purchase(life_origin(l, line->cycle).arrival)))
		return 0;
	const char *earlier =
		json_string_value(json_object_get(s->covered, make_key(line, row->device, key)));
	if (earlier && row->has_arrived)
		json_object_set_new(p->earlier, earlier, json_true());
	if (earlier || (row->has_arrived && !is_ticked(s->ticked, row->device)))
		return 0;
	ARRAY_MORE(p->item, p->count, p->room);
	struct receipt_item *item = &p->item[p->count++];
	*item = (struct receipt_item){ .type = is_disk ? LOT_TYPES : l->type,
				       .is_missing = !row->has_arrived };
	memcpy(item->name, row->device, sizeof item->name);
	receipt_cite(l, line->input->event, item->line);
	p->missing += item->is_missing;
	return 0;
}

static int add_items(struct selection *s, unsigned first, struct fault *f)
{
	char *device[LOOKUP_LIST_MAX];
	struct query_request q = { .home = s->home, .list = device, .is_local = true };
	struct query k;
	for (; q.count < LOOKUP_LIST_MAX && first + q.count < s->rows.count; q.count++)
		device[q.count] = s->rows.at[first + q.count].device;
	int rc = query_run(&k, &q, f) < 0 ? -1 : find_earlier(s, &k.view, f);
	for (unsigned i = 0; rc == 0 && i < q.count; i++)
		rc = add_item(s, &k.view, &s->rows.at[first + i], f);
	query_clear(&k);
	return rc;
}

static int compare_items(const void *left, const void *right)
{
	const struct receipt_item *a = left, *b = right;
	if (a->is_missing != b->is_missing)
		return a->is_missing ? 1 : -1;
	return a->type != b->type ? (int)a->type - (int)b->type : strcmp(a->name, b->name);
}

/* Each receipt needs an arrival, so the missing devices go on the first ones of a large gift. */
static void limit_items(struct receipt_proposal *p)
{
	const unsigned arrivals = p->count - p->missing;
	if (!arrivals) {
		p->count = p->missing = 0;
		return;
	}
	qsort(p->item, p->count, sizeof *p->item, compare_items);
	const unsigned most = EVENT_LIST_MAX - (p->shortfall > 0);
	if (p->count <= most)
		return;
	p->left = p->count - most;
	p->count = most;
	p->missing = p->missing < most ? p->missing : most - 1;
	memmove(p->item + p->count - p->missing, p->item + arrivals, p->missing * sizeof *p->item);
}

static const char *find_last_earlier(const struct receipt_proposal *p)
{
	const char *reference, *last = NULL;
	json_t *has_arrival;
	json_object_foreach(p->earlier, reference, has_arrival)
	{
		last = json_is_true(has_arrival) ? reference : last;
	}
	return last;
}

int receipt_propose(const struct receipt_request *q, struct receipt_proposal *out, struct fault *f)
{
	struct selection s = {
		.home = q->home, .covered = json_object(), .ticked = q->ticked, .out = out
	};
	char lot[TEXT_MAX + 1];
	*out = (struct receipt_proposal){ .earlier = json_object(), .extras = q->extras };
	home_member(q->home, s.member);
	int rc = form_check_extras(q->extras, f) < 0 ? -1 : read_request(&s, q, f);
	snprintf(out->donor, sizeof out->donor, "%s", donor_title(&s.donor));
	if (rc == 0 && *out->donor)
		rc = select_rows(&s, typed_lot(q->home, q->lot, lot), f);
	for (unsigned i = 0; rc == 0 && i < s.rows.count; i += LOOKUP_LIST_MAX)
		rc = add_items(&s, i, f);
	limit_items(out);
	donations_clear(&s.rows);
	json_decref(s.covered);
	if (rc == 0 && !out->count && q->ticked && !fields_value(q->ticked, RECEIPT_TICK))
		return fault_set(f, FAULT_INPUT,
				 "no device is ticked. Go back and tick at least one");
	if (rc == 0 && !out->count && !find_last_earlier(out))
		return fault_set(
			f, FAULT_ABSENT,
			"there is nothing to put on a receipt: no gift of this donor arrived here "
			"on that day or in that lot. Check the donor, and record the arrival first. "
			"A purchase gets no receipt");
	return rc;
}

void receipt_proposal_clear(struct receipt_proposal *p)
{
	free(p->item);
	json_decref(p->earlier);
	*p = (struct receipt_proposal){ 0 };
}

/* --- recording --- */

static int send_event(const char *home, Trac__ReceiptIssued *body, char reference[REFERENCE_MAX],
		      struct fault *f)
{
	char code[RECEIPT_CODE_SIZE], hex[2 * EVENT_ID_SIZE + 1];
	Trac__Event e = TRAC__EVENT__INIT;
	uint8_t id[EVENT_ID_SIZE];
	struct batch b;
	if (ask_code(home, body->receipt_nonce, code, id, f) < 0)
		return -1;
	hex_write(hex, id, EVENT_ID_SIZE);
	e.has_id = e.has_time_ms = e.has_recorded_ms = e.has_zone_minutes = true;
	e.id = (ProtobufCBinaryData){ EVENT_ID_SIZE, id };
	e.time_ms = e.recorded_ms = clock_now_ms();
	e.zone_minutes = clock_zone(e.time_ms);
	e.commune = b.commune;
	e.body_case = TRAC__EVENT__BODY_RECEIPT_ISSUED;
	e.receipt_issued = body;
	*reference = '\0';
	Trac__Event *own = batch_open(&b, home, f) < 0 ? NULL : event_copy_checked(&e, f);
	const bool has_failed = !own || batch_add_event(&b, own, (struct event_context){ 0 }, f) < 0
				|| batch_send(&b, f) < 0
				|| given_id_find(&b, hex, reference, f) < 0;
	batch_close(&b);
	return has_failed ? -1 : 0;
}

static int record_lines(const char *home, const struct receipt_proposal *p,
			char reference[REFERENCE_MAX], struct fault *f)
{
	Trac__ReceiptIssued body = TRAC__RECEIPT_ISSUED__INIT;
	ProtobufCBinaryData line[EVENT_LIST_MAX];
	uint8_t content[EVENT_LIST_MAX + 1][RECEIPT_LINE_SIZE] = { 0 };
	struct hash nonce;
	for (unsigned i = 0; i < p->count; i++) {
		line[i] = (ProtobufCBinaryData){ RECEIPT_LINE_SIZE, p->item[i].line };
		memcpy(content[i], line[i].data, line[i].len);
	}
	/* Two benches get the same event, but the successor of a cancelled receipt gets a new
	 * code. */
	put_u64(content[p->count], json_object_size(p->earlier));
	hash_bytes((const uint8_t *)content, sizeof content, &nonce);
	body.has_receipt_nonce = true;
	body.receipt_nonce = (ProtobufCBinaryData){ EVENT_ID_SIZE, nonce.b };
	body.n_receipt_line = p->count;
	const unsigned number = p->shortfall < UINT16_MAX ? p->shortfall : UINT16_MAX;
	uint8_t shortfall[RECEIPT_LINE_SIZE] = { [EVENT_ID_SIZE] = (uint8_t)(number >> 8),
						 (uint8_t)number };
	if (number)
		line[body.n_receipt_line++] = (ProtobufCBinaryData){ sizeof shortfall, shortfall };
	body.receipt_line = line;
	return send_event(home, &body, reference, f);
}

int receipt_issue(const char *home, const struct receipt_proposal *p, char reference[REFERENCE_MAX],
		  struct fault *f)
{
	if (!p->count)
		snprintf(reference, REFERENCE_MAX, "%s", find_last_earlier(p));
	else if (record_lines(home, p, reference, f) < 0)
		return -1;
	return p->extras ? answer_save(home, SAVED_RECEIPT_EXTRAS, reference, p->extras, f) : 0;
}
