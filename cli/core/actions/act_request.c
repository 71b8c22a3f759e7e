/* Finds the request of a device, and fills in the answers of an action from it. */
#include "cli/core/actions/act_request.h"

#include <stdlib.h>
#include <string.h>

#include "cli/core/inventory/inventory.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "proto/device/device.h"
#include "proto/event/check.h"
#include "proto/event/id.h"
#include "proto/event/keys.h"
#include "proto/history/history.h"

/* Further promised devices are looked up. */
#define LISTED_MAX 5000

bool act_takes_request(const struct act_kind *k)
{
	return !strcmp(k->name, "reserved") || (act_hands_over(k) && k->group != ACT_GROUPS);
}

int request_check_text(const char *field, const char *text, struct fault *f)
{
	if (strlen(text) <= TEXT_MAX && text_is_clean(text, strlen(text)))
		return 0;
	return fault_set(f, FAULT_INPUT, "%1s: enter one line of text, of at most %d bytes", field,
			 TEXT_MAX);
}

/* --- which request has which device --- */

/* Returns the id of the reservation, or of the hand-over to a partner, that is still in force. */
static const uint8_t *find_promise(const struct life *l)
{
	const uint64_t kinds = EVENT_KIND(RESERVED) | EVENT_KIND(MADE_AVAILABLE)
			       | EVENT_KIND(TRANSFER_SENT);
	const struct life_line *last = l ? life_find_last(l, l->cycle_count - 1, kinds) : NULL;
	const Trac__Event *e = last ? last->input->event : NULL;
	if (!e || e->id.len != EVENT_ID_SIZE || e->body_case == TRAC__EVENT__BODY_TRANSFER_SENT)
		return NULL;
	if (e->body_case == TRAC__EVENT__BODY_RESERVED)
		return e->reserved->cancelled || state_has_left(l->state) ? NULL : e->id.data;
	return l->state == STATE_DISTRIBUTED ? e->id.data : NULL;
}

static bool has_device(const struct request *r)
{
	return r->last.state == REQUEST_RESERVED || r->last.state == REQUEST_WITH_PARTNER;
}

static bool is_promised(const struct request *r, const struct life *l)
{
	const uint8_t *id = find_promise(l);
	return has_device(r) && id && memcmp(id, r->last.event, EVENT_ID_SIZE) == 0;
}

int act_request_of(const char *home, const struct life *life, struct request *out, struct fault *f)
{
	const uint8_t *id = find_promise(life);
	*out = (struct request){ 0 };
	if (!id)
		return 0;
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	const int found = db ? requests_of_event(db, id, out, f) : -1;
	private_close(db);
	if (found > 0 && is_promised(out, life))
		return 1;
	*out = (struct request){ 0 };
	return found < 0 ? -1 : 0;
}

/* The lists of reserved devices and of those with partners. They are much cheaper than lookups. */
struct promised {
	struct stock reserved, entrusted;
};

static int list_promised(const char *home, Trac__DeviceView view, struct stock *out,
			 struct fault *f)
{
	Trac__StockRequest filters = TRAC__STOCK_REQUEST__INIT;
	filters.has_view = true;
	filters.view = view;
	return stock_ask(out, home,
			 &(struct stock_query){ .filters = &filters, .most = LISTED_MAX }, f);
}

/* True unless the device is listed with the time of the request's last step. */
static bool needs_lookup(const struct promised *p, const struct request *r)
{
	const struct stock *s = r->last.state == REQUEST_RESERVED ? &p->reserved : &p->entrusted;
	for (unsigned i = 0; has_device(r) && i < s->count; i++) {
		if (s->row[i].since_ms == r->last.time_ms && !strcmp(s->row[i].device, r->device))
			return false;
	}
	return has_device(r);
}

/* Verifies at most LOOKUP_LIST_MAX requests. */
static int verify_some(const char *home, const struct promised *p, struct request *at,
		       unsigned count, struct fault *f)
{
	char *device[LOOKUP_LIST_MAX];
	unsigned asked = 0;
	struct client c;
	struct query k;
	for (unsigned i = 0; i < count; i++) {
		if (needs_lookup(p, &at[i]))
			device[asked++] = at[i].device;
	}
	if (!asked)
		return 0;
	if (client_open(&c, home, f) < 0)
		return -1;
	const int rc =
		query_run(&k,
			  &(struct query_request){
				  .client = &c, .list = device, .count = asked, .is_local = true },
			  f);
	for (struct request *r = at; rc == 0 && r < at + count; r++) {
		if (needs_lookup(p, r) && !is_promised(r, life_meant(&k.view.lives, r->device))) {
			r->last = r->first;
			r->device[0] = '\0';
		}
	}
	query_clear(&k);
	client_close(&c);
	return rc;
}

int act_requests_verify(const char *home, struct request *at, unsigned count, struct fault *f)
{
	struct promised p = { 0 };
	int rc = 0;
	if (count > 1
	    && (list_promised(home, TRAC__DEVICE_VIEW__VIEW_RESERVED, &p.reserved, f) < 0
		|| list_promised(home, TRAC__DEVICE_VIEW__VIEW_PARTNER, &p.entrusted, f) < 0))
		rc = -1;
	for (unsigned done = 0; rc == 0 && done < count; done += LOOKUP_LIST_MAX) {
		const unsigned left = count - done;
		rc = verify_some(home, &p, at + done,
				 left < LOOKUP_LIST_MAX ? left : LOOKUP_LIST_MAX, f);
	}
	stock_clear(&p.reserved);
	stock_clear(&p.entrusted);
	return rc;
}

int act_request_read(const char *home, const char *code, struct request *out, struct fault *f)
{
	char key[REQUEST_CODE_SIZE];
	request_code(code, key);
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	const int found = db ? requests_get(db, key, out, f) : -1;
	private_close(db);
	if (found == 0)
		return fault_set(f, FAULT_ABSENT,
				 "there is no request \"%s\". Choose one from the list of requests",
				 quote_text(code).text);
	return found < 0 ? -1 : act_requests_verify(home, out, 1, f);
}

static int compare_urgency(const void *left, const void *right)
{
	const struct request *a = left, *b = right;
	if (a->first.is_urgent != b->first.is_urgent)
		return a->first.is_urgent ? -1 : 1;
	if (a->first.time_ms != b->first.time_ms)
		return a->first.time_ms < b->first.time_ms ? -1 : 1;
	return strcmp(a->code, b->code);
}

int act_requests_list(const char *home, struct requests *out, struct fault *f)
{
	struct private_db *db = private_open(home, PRIVATE_READ, f);
	const int rc = db ? requests_list(db, true, out, f) : -1;
	private_close(db);
	if (rc < 0 || !out->count)
		return rc;
	qsort(out->at, out->count, sizeof *out->at, compare_urgency);
	return act_requests_verify(home, out->at, out->count, f);
}

/* --- answers --- */

static const char *answer_of(const struct fields *answers, const char *name)
{
	const char *value = fields_value(answers, name);
	return value ? value : "";
}

static int propose(struct fields *answers, const char *name, const char *value, struct fault *f)
{
	return value && *value && !*answer_of(answers, name) ? fields_set(answers, name, value, f)
							     : 0;
}

static const char *yes_or_no(const char *stored)
{
	return !*stored ? "" : *stored == '1' ? "yes" : "no";
}

int act_request_answer(const struct request *r, const struct act_kind *k, struct fields *answers,
		       struct fault *f)
{
	const char *const pair[][2] = {
		{ ACT_PERSON, r->text[REQUEST_PERSON] },
		{ "public", word_of(&trac__public__descriptor, r->first.public, false) },
		{ ACT_PRESCRIBER, r->text[REQUEST_PRESCRIBER] },
		{ ACT_HOUSEHOLD_COMMUNE, r->text[REQUEST_COMMUNE] },
		{ ACT_DISTRICT, yes_or_no(r->text[REQUEST_DISTRICT]) },
		{ ACT_CHARTER, yes_or_no(r->text[REQUEST_CHARTER]) },
	};
	int rc = fields_set(answers, ACT_REQUEST, r->code, f);
	if (rc == 0 && !act_hands_over(k))
		return k->field ? 0
				: propose(answers, ACT_RESERVED_FOR, r->text[REQUEST_PERSON], f);
	for (size_t i = 0; rc == 0 && i < sizeof pair / sizeof *pair; i++)
		rc = propose(answers, pair[i][0], pair[i][1], f);
	return rc;
}

static const struct life *life_of(const struct form *s)
{
	return s->known.life ? life_meant(&s->known.life->view.lives, s->typed) : NULL;
}

static bool is_lent(const struct form *s)
{
	return s->known.status.mode == TRAC__MODE__LOAN
	       || s->known.status.mode == TRAC__MODE__RENTAL;
}

int act_propose_mode(const struct act *a, const struct form *s, const struct act_kind *k,
		     struct fields *answers, struct fault *f)
{
	if (!act_passes_on(k))
		return 0;
	return propose(answers, "mode", is_lent(s) && a->count == 1 ? "loan" : "donation", f);
}

int act_request_propose(const struct act *a, const struct act_kind *k, struct fields *answers,
			struct fault *f)
{
	struct request own;
	if (!act_takes_request(k) || fields_value(answers, ACT_REQUEST))
		return 0;
	const int found = act_request_of(a->by.home, life_of(a->device), &own, f);
	return found > 0 ? act_request_answer(&own, k, answers, f) : found;
}

/* Replaces `r`, the device's own request, with the one that the user has picked. */
static int pick(const struct act *a, const char *code, bool is_repeated, struct request *r,
		struct fault *f)
{
	if (!strcmp(code, r->code))
		return 0;
	*r = (struct request){ 0 };
	if (!*code)
		return 0;
	if (a->count > 1)
		return fault_set(f, FAULT_INPUT,
				 "a request is for one device. Open the page of that device");
	if (act_request_read(a->by.home, code, r, f) < 0) {
		f->code = f->code == FAULT_ABSENT ? FAULT_INPUT : f->code;
		return -1;
	}
	if (is_repeated || r->last.state == REQUEST_WAITING)
		return 0;
	if (has_device(r))
		return fault_set(f, FAULT_INPUT,
				 "this request already has the device %s. Choose another request",
				 r->device);
	return fault_set(f, FAULT_INPUT, "this request is closed. Choose another request");
}

int act_request_complete(const struct act *a, unsigned device, const struct act_said *said,
			 struct fields *out, struct fault *f)
{
	const struct form *s = &a->device[device];
	const struct act_kind *k = said->kind;
	const char *code = fields_value(said->answers, ACT_REQUEST);
	struct request r;
	if (fields_copy(out, said->answers, f) < 0)
		return -1;
	if (!act_takes_request(k) && strcmp(k->kind, "reserved") != 0)
		return 0;
	if (a->count > 1 && act_passes_on(k) && is_lent(s)
	    && fields_set(out, "mode", "loan", f) < 0)
		return -1;
	if (act_propose_mode(a, s, k, out, f) < 0
	    || act_request_of(a->by.home, life_of(s), &r, f) < 0
	    || (code && pick(a, code, act_is_recorded(a, device, said->id), &r, f) < 0)
	    || request_check_text("commune", answer_of(out, ACT_HOUSEHOLD_COMMUNE), f) < 0)
		return -1;
	if (!*r.code)
		return 0;
	const bool is_entrusted = !act_passes_on(k)
				  && word_value(&trac__recipient_type__descriptor,
						answer_of(out, "recipient_type"))
					     == TRAC__RECIPIENT_TYPE__INTERMEDIARY;
	/* The answers for a tray are for its devices that have no request. */
	if (!code && !is_entrusted && *r.text[REQUEST_PERSON])
		fields_drop(out, ACT_PERSON);
	if (!code && r.first.public != TRAC__PUBLIC__PUBLIC_NOT_KNOWN)
		fields_drop(out, "public");
	if (act_request_answer(&r, k, out, f) < 0)
		return -1;
	/* The partner receives the device, and the household does not have it yet. */
	if (is_entrusted && !strcmp(answer_of(out, ACT_PERSON), r.text[REQUEST_PERSON]))
		return fields_set(out, ACT_PERSON, answer_of(out, ACT_PRESCRIBER), f);
	return 0;
}

int act_request_give(struct form *s, const struct fields *answers, struct fault *f)
{
	static const char *const name[] = { ACT_REQUEST, ACT_PRESCRIBER, ACT_DISTRICT,
					    ACT_CHARTER };
	for (size_t i = 0; i < sizeof name / sizeof *name; i++) {
		const char *value = answer_of(answers, name[i]);
		if (*value && fields_set(&s->given, i ? name[i] : "need", value, f) < 0)
			return -1;
	}
	return 0;
}

/* Returns "" unless the event is a hand-over to a household. */
static const char *commune_of(const struct form *s, const struct fields *answers)
{
	return strcmp(answer_of(&s->event, "recipient_type"), "final_user") != 0
		       ? ""
		       : answer_of(answers, ACT_HOUSEHOLD_COMMUNE);
}

int act_communes_store(const struct act *a, const struct fields *answers, struct fault *f)
{
	uint8_t event[EVENT_ID_SIZE];
	unsigned i = 0;
	while (i < a->count && !*commune_of(&a->device[i], &answers[i]))
		i++;
	if (i == a->count)
		return 0;
	struct private_db *db = private_open(a->by.home, PRIVATE_WRITE, f);
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0) {
		for (; rc == 0 && i < a->count; i++) {
			const struct form *s = &a->device[i];
			if (hex_read(event, sizeof event, answer_of(&s->event, "id")) == 0)
				rc = requests_set_commune(db, event, commune_of(s, &answers[i]), f);
		}
		rc = private_end(db, rc, f);
	}
	private_close(db);
	return rc;
}
