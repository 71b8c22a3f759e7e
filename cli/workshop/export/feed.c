/* Verifies a page of the feed and converts it to JSON. Typed texts remain codes. */
#include "cli/workshop/export/export.h"

#include <poll.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/json.h"
#include "cli/core/output/json_line.h"
#include "cli/core/wording/name.h"
#include "cli/core/wording/view_json.h"
#include "proto/redaction/recipient.h"
#include "proto/wire/cursor.h"
#include "proto/wire/unpack.h"

/* tracd records these for redactions and for the sums of households. */
static bool is_bookkeeping(const Trac__Event *e)
{
	return e->body_case == TRAC__EVENT__BODY__NOT_SET
	       && (e->n_gap || e->n_cleared || e->hand_overs);
}

static json_t *identifiers_json(const Trac__Event *e)
{
	json_t *list = json_array();
	for (size_t i = 0; i < e->n_device; i++) {
		struct ident ident;
		ident_normalise(e->device[i], &ident);
		if (*ident.value)
			json_array_append_new(list, ident_json(&ident));
	}
	return list;
}

json_t *feed_event_json(const struct view *v, const struct life_input *input)
{
	const size_t i = (size_t)(input - v->input);
	/* These keys depend on the whole history of the device, which a page does not contain. */
	static const char *const of_history[] = { "notes", "state", "cycle" };
	recipient_hide(v->event[i], STAYS_HOUSEHOLD);
	json_t *event = view_event_json(v, &(struct life_line){ .input = input });
	for (size_t k = 0; k < sizeof of_history / sizeof *of_history; k++)
		json_object_del(event, of_history[k]);
	personal_leave_out_codes(event);
	json_object_set_new(event, "identifiers", identifiers_json(v->event[i]));
	json_object_set_new(event, "redacted", json_boolean(v->event[i]->has_erases));
	return event;
}

static int add_events(const char *home, const Trac__Bundle *bundle, json_t *events, struct fault *f)
{
	struct buffer bytes = { .max = BUNDLE_WIDE_BYTES_MAX };
	struct query k;
	const struct view *v = &k.view;
	pack(bundle, &bytes);
	int rc = query_read_own(&k, &bytes, home, &(struct query_request){ 0 }, f);
	for (unsigned i = 0; rc == 0 && i < v->count; i++) {
		if (!is_bookkeeping(v->event[i])
		    && json_array_append_new(events, feed_event_json(&k.view, &v->input[i])))
			rc = json_refuse(f);
	}
	query_clear(&k);
	return rc;
}

static Trac__Reply *ask_page(struct client *c, const char *after, unsigned most, struct fault *f)
{
	Trac__FeedRequest feed = TRAC__FEED_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	feed.after = (char *)after;
	feed.has_most = true;
	feed.most = most;
	request.body_case = TRAC__REQUEST__BODY_FEED;
	request.feed = &feed;
	return client_answer(c, &request, TRAC__REPLY__BODY_BUNDLE, f);
}

static json_t *read_page(struct client *c, const char *after, unsigned most, struct fault *f)
{
	Trac__Reply *r = ask_page(c, after, most, f);
	if (!r)
		return NULL;
	Trac__Bundle bundle = *r->bundle;
	json_t *page = json_pack("{s:[], s:s, s:b, s:[]}", "events", "cursor", bundle.query, "more",
				 bundle.cut, "restarted");
	for (size_t i = 0; i < r->n_restarted; i++)
		json_array_append_new(json_object_get(page, "restarted"),
				      json_text(r->restarted[i]));
	bundle.query = "feed"; /* a cursor may be longer than a query */
	if (!page) {
		json_refuse(f);
	} else if (bundle.n_log
		   && add_events(c->home, &bundle, json_object_get(page, "events"), f) < 0) {
		json_decref(page);
		page = NULL;
	}
	unpack_free(r);
	return page;
}

bool feed_is_empty(const json_t *page)
{
	return json_array_size(json_object_get(page, "events")) == 0
	       && json_array_size(json_object_get(page, "restarted")) == 0;
}

static bool has_more(const json_t *page)
{
	return json_is_true(json_object_get(page, "more"));
}

/* Replaces a page with the one that follows it. */
static json_t *read_next(struct client *c, json_t *page, unsigned most, struct fault *f)
{
	json_t *next = read_page(c, json_string_value(json_object_get(page, "cursor")), most, f);
	json_decref(page);
	return next;
}

json_t *feed_read(struct client *c, const char *after, unsigned most, struct fault *f)
{
	json_t *page = read_page(c, after, most, f);
	while (page && feed_is_empty(page) && has_more(page))
		page = read_next(c, page, most, f);
	return page;
}

/* --- the feed as a file --- */

static void print_line(FILE *out, const json_t *json)
{
	json_line_write(json, out);
	fputc('\n', out);
}

int feed_write(const char *home, const char *after, bool waits, FILE *out, struct fault *f)
{
	struct client client;
	if (client_open(&client, home, f) < 0)
		return -1;
	client.repeats = true; /* a restart of tracd does not end the wait */
	json_t *restarted = json_array();
	json_t *page = read_page(&client, after, FEED_EVENTS_MAX, f);
	for (; page; page = read_next(&client, page, FEED_EVENTS_MAX, f)) {
		const json_t *events = json_object_get(page, "events");
		for (size_t i = 0; i < json_array_size(events); i++)
			print_line(out, json_array_get(events, i));
		waits &= feed_is_empty(page);
		json_array_extend(restarted, json_object_get(page, "restarted"));
		if (!has_more(page) && !waits)
			break;
		if (!has_more(page))
			poll(NULL, 0, FEED_POLL_MS);
	}
	client_close(&client);
	json_object_set(page, "restarted", restarted);
	json_decref(restarted);
	if (!page)
		return -1;
	json_object_del(page, "events");
	json_object_del(page, "more");
	print_line(out, page);
	json_decref(page);
	return 0;
}
