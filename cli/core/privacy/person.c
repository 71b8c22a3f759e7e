/* Collects the records that match a name, and sorts out whose they are. */
#include "cli/core/privacy/person.h"

#include <limits.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/fields/body.h"
#include "cli/core/forms/forms.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/core/privacy/erase.h"
#include "cli/core/requests/requests.h"
#include "proto/event/keys.h"
#include "proto/redaction/erases.h"
#include "proto/wire/unpack.h"
#include "store/private/households.h"
#include "store/private/mentions.h"
#include "store/private/requests.h"

/* The keys of the JSON output. Its lists contain every match, whoever it is about. */
static const char *const json_key[SECTION_COUNT] = {
	[SECTION_GAVE] = "gave",   [SECTION_RECEIVED] = "recipients", [SECTION_EVENTS] = "events",
	[SECTION_TYPED] = "typed", [SECTION_NOTES] = "notes",         [SECTION_ROWS] = "rows",
	[SECTION_OTHER] = "other",
};

struct search {
	const struct personal_request *q;
	struct subject who;
	struct person_lines own, others;
	unsigned unsearched; /* attached files that are not text */
	json_t *json;        /* owned */
	json_t *codes;       /* owned; {code in events: whether it is certainly about the person} */
};

/* Adds a record: to the JSON output unless it is NULL, and as a line. Takes over `record`. */
__attribute__((format(printf, 5, 6))) static void add(struct search *s, enum section section,
						      bool is_own, json_t *record,
						      const char *format, ...)
{
	char *line;
	va_list args;
	if (record)
		json_array_append_new(json_object_get(s->json, json_key[section]), record);
	va_start(args, format);
	const int size = vasprintf(&line, format, args);
	va_end(args);
	if (size < 0)
		return;
	json_object_set_new_nocheck((is_own ? &s->own : &s->others)->section[section], line,
				    json_true());
	free(line);
}

/* A text that has the words of the name apart is listed as similar, and never as the person's. */
static bool matches(const char *text, const char *name)
{
	return name_occurs(text, name) || name_has_words(text, name);
}

static const char *code_at(const struct search *s, size_t i)
{
	return json_string_value(json_array_get(s->who.codes, i));
}

static void add_people(struct search *s)
{
	for (size_t i = 0; i < json_array_size(s->who.people); i++) {
		const json_t *one = json_array_get(s->who.people, i);
		const char *name = json_string_value(json_object_get(one, "name"));
		const char *code = json_string_value(json_object_get(one, "code"));
		const bool is_own = code ? subject_has_code(&s->who, code)
					 : subject_is_named(&s->who, name);

		if (code)
			add(s, SECTION_BOOK, is_own, NULL, "%s (%s)", safe(name), safe(code));
		else if (!is_own)
			add(s, SECTION_BOOK, false, NULL, "%s", safe(name));
	}
}

/* --- the private database --- */

/* Writes a stored day, "2026-11-12", as other dates are written. */
static const char *day_text(const struct search *s, const char *day, char out[TIME_TEXT])
{
	if (!s->q->french || strlen(day) != strlen("2026-11-12"))
		return safe(day);
	snprintf(out, TIME_TEXT, "%.2s/%.2s/%.4s", day + 8, day + 5, day);
	return safe(out);
}

static void add_typed(struct search *s, const struct mention *m, bool is_own)
{
	struct alias alias;
	for (char *rest = m->about; rest;) {
		const char *key = strsep(&rest, " ");
		const bool is_code = alias_read(key, &alias);
		/* the text of an event begins with its field: "received.0.model.0=" */
		const char *value = is_code ? NULL : strchr(m->text, '=');

		if (is_code)
			json_object_set_new(s->codes, key, json_boolean(is_own));
		add(s, SECTION_TYPED, is_own,
		    json_pack("{s:o, s:o}", "code", json_text(key), "text", json_text(m->text)),
		    "%s", safe(value ? value + 1 : m->text));
	}
}

/* A row of a list is stored as a JSON object, and is printed as its values. */
static void add_row(struct search *s, const struct mention *m, bool is_own)
{
	json_t *row = json_loads(m->text, 0, NULL);
	struct buffer line;
	buffer_init(&line, ENTRY_SIZE_MAX);
	for (void *at = json_object_iter(row); at; at = json_object_iter_next(row, at)) {
		const char *value = json_string_value(json_object_iter_value(at));

		if (value)
			write_format(&line, "%s%s", line.used ? ", " : "", safe(value));
	}
	if (!line.used)
		write_format(&line, "%s", safe_sentence(m->text));
	add(s, SECTION_ROWS, is_own,
	    json_pack("{s:I, s:o, s:o}", "number", (json_int_t)m->row, "file", json_text(m->about),
		      "text", json_text(m->text)),
	    "%s", text_end(&line));
	buffer_clear(&line);
	json_decref(row);
}

/* Adds the matching values of a text that may have the form FIELD=VALUE, separated by tabs. */
static void add_other(struct search *s, const struct mention *m, const char *name)
{
	char day[TIME_TEXT], of_time[TIME_TEXT];
	const char *date = m->time_ms
				   ? date_text(m->time_ms, clock_zone(m->time_ms), false, of_time)
				   : m->day;
	for (char *rest = m->text; rest;) {
		const char *value = strsep(&rest, "\t"), *equals = strchr(value, '=');

		value = equals ? equals + 1 : value;
		if (matches(value, name))
			add(s, SECTION_OTHER, subject_owns(&s->who, value),
			    json_pack("{s:o, s:o}", "date", json_text(*date ? date : NULL), "text",
				      json_text(value)),
			    "%s%s%s", day_text(s, date, day), *date ? "  " : "", safe(value));
	}
}

/* Adds all that a request says about its household. */
static void add_request(struct search *s, const struct request *r, bool is_own)
{
	char day[TIME_TEXT], shown[TIME_TEXT];
	struct buffer line;
	date_text(r->first.time_ms, r->first.zone_minutes, false, day);
	buffer_init(&line, FORM_LINE_MAX);
	request_describe(r, s->q->french, &line);
	add(s, SECTION_OTHER, is_own,
	    json_pack("{s:s, s:o, s:s}", "date", day, "text", json_text(text_end(&line)), "request",
		      r->code),
	    "%s  %s", day_text(s, day, shown), safe_sentence(text_end(&line)));
	buffer_clear(&line);
}

/* Returns false if the text of a request is not its name. */
static bool add_named_request(struct search *s, const struct mention *m, bool is_own)
{
	struct fault ignored; /* the text alone is listed then */
	struct request r;
	if (strcmp(m->column, "person") != 0)
		return false;
	struct private_db *db = private_open(s->q->home, PRIVATE_READ, &ignored);
	const bool is_found = db && requests_get(db, m->about, &r, &ignored) > 0;
	private_close(db);
	if (is_found)
		add_request(s, &r, is_own);
	return is_found;
}

/* Adds the request that a hand-over to the person has met, if it has another name. */
static int add_met_request(struct search *s, const Trac__Event *e, struct fault *f)
{
	const char *name = parties_recipient_name(e);
	struct request r;
	if (!name || !subject_is_named(&s->who, name) || e->id.len != EVENT_ID_SIZE)
		return 0;
	struct private_db *db = private_open(s->q->home, PRIVATE_READ, f);
	const int found = db ? household_find_met(db, e->id.data, &r, f) : -1;
	private_close(db);
	if (found > 0 && !matches(r.text[REQUEST_PERSON], s->who.query))
		add_request(s, &r, true);
	return found < 0 ? -1 : 0;
}

static void add_mention(struct search *s, enum mention_source source, const struct mention *m,
			const char *name)
{
	char day[TIME_TEXT];
	const bool is_own = subject_owns(&s->who, m->text);
	/* people in the address book, and the devices that they gave, have their own sections */
	const bool is_listed = source == MENTION_PERSON
				       ? *m->about != '\0'
				       : !strcmp(m->column, "person")
						 && subject_has_code(&s->who, m->text);
	if (source == MENTION_TEXT)
		add_typed(s, m, is_own);
	else if (source == MENTION_NOTE)
		add(s, SECTION_NOTES, is_own,
		    json_pack("{s:o, s:o, s:o}", "date", json_text(m->day), "device",
			      json_text(m->about), "text", json_text(m->text)),
		    "%s  %s  %s", day_text(s, m->day, day), safe(m->about), safe_sentence(m->text));
	else if (source == MENTION_REVIEW_ITEM)
		add_row(s, m, is_own);
	else if (!is_listed && !(source == MENTION_REQUEST && add_named_request(s, m, is_own)))
		add_other(s, m, name);
}

/* Skips the texts that an earlier search, for `done`, has found. */
static int find_mentions(struct search *s, const char *name, const char *done, struct fault *f)
{
	struct private_db *db = private_open(s->q->home, PRIVATE_READ, f);
	int rc = db ? 0 : -1;
	for (int source = MENTION_PERSON; rc == 0 && source < MENTION_SOURCES_END; source++) {
		struct mentions all;

		rc = mentions_find(db, source, name, matches, &all, f);
		for (unsigned i = 0; rc == 0 && i < all.count; i++) {
			const bool is_repeated = source == MENTION_REVIEW_ITEM && i > 0
						 && all.at[i - 1].row == all.at[i].row;

			if (!is_repeated && !(done && matches(all.at[i].text, done)))
				add_mention(s, source, &all.at[i], name);
		}
		mentions_clear(&all);
	}
	private_close(db);
	return rc;
}

/* --- devices that the person gave --- */

static int find_gifts(struct search *s, const char *code, struct fault *f)
{
	char day[TIME_TEXT];
	struct donations all = { 0 };
	struct donor donor;
	int rc = donor_find(s->q->home, code, &donor, f);
	/* The main entry of a merged one has all gifts. */
	if (rc == 0 && (!*donor.code || !strcmp(donor.code, code)))
		rc = donations_ask(&all, s->q->home, &donor, 0, f);
	for (const struct donor_row *row = all.at; row && row < all.at + all.count; row++) {
		const int zone = clock_zone(row->day_ms);
		if (row->has_arrived || !row->summary.announced)
			add(s, SECTION_GAVE, true,
			    json_pack("{s:o, s:o}", "date",
				      json_time(row->day_ms - zone * INT64_C(60000), zone),
				      "device", json_text(row->device)),
			    "%s  %s", date_text(row->day_ms, 0, s->q->french, day),
			    safe(row->device));
	}
	donations_clear(&all);
	return rc;
}

/* --- events, and hand-overs as they were typed --- */

/* The texts of one event that match. */
struct hits {
	const struct search *search;
	json_t *texts;
	struct buffer clear; /* those that are not codes */
	bool is_own, is_doubtful;
};

static const char *note_text(void *hits, const char *text)
{
	struct hits *h = hits;
	const struct subject *who = &h->search->who;
	const json_t *code = json_object_get(h->search->codes, text);
	if (!code && !subject_has_code(who, text) && !matches(text, who->query))
		return NULL;
	json_array_append_new(h->texts, json_text(text));
	if (!code)
		write_format(&h->clear, "  %s", safe(text));
	if (code ? json_is_true(code) : subject_owns(who, text))
		h->is_own = true;
	else
		h->is_doubtful = true;
	return text;
}

/* Only the recipient sees the details of a hand-over, not a prescriber who is named in it. */
static void add_event(struct search *s, enum section section, Trac__Event *e, struct hits *h)
{
	char day[TIME_TEXT];
	const struct kind *k = NULL;
	const char *device = event_device(e);
	const char *recipient = section == SECTION_RECEIVED ? parties_recipient_name(e) : NULL;
	const bool is_recipient = recipient && subject_is_named(&s->who, recipient);
	struct buffer words;
	event_body(e, &k);
	buffer_init(&words, ENTRY_SIZE_MAX);
	e->has_erases = false; /* erases_texts() has set it */
	if (is_recipient)
		body_words(e, s->q->french, &words);
	else if (k)
		write_format(&words, "%s%s", s->q->french ? k->label_fr : k->label,
			     text_end(&h->clear));
	add(s, section, is_recipient || (h->is_own && !h->is_doubtful),
	    json_pack("{s:o, s:o, s:o, s:O}", "date", json_time(e->time_ms, e->zone_minutes),
		      "kind", json_text(k ? k->name : NULL), "device", json_text(device), "texts",
		      h->texts),
	    "%s  %s  %s", date_text(e->time_ms, e->zone_minutes, s->q->french, day),
	    safe(device ? device : "-"), text_end(&words));
	buffer_clear(&words);
}

/* A record that was undone or replaced is about somebody else's device, so it has no details.
 * `seen` has the ids of the events that were already added. */
static void add_matching(struct search *s, enum section section, Trac__Event *e, bool is_withdrawn,
			 json_t *seen)
{
	char id[2 * EVENT_ID_SIZE + 1];
	struct hits h = { .search = s, .texts = json_array(), .clear.max = ENTRY_SIZE_MAX };
	if (e && e->id.len == EVENT_ID_SIZE && erases_texts(e, 0, note_text, &h) > 0) {
		const char *name = parties_recipient_name(e);
		hex_write(id, e->id.data, EVENT_ID_SIZE);
		if (is_withdrawn)
			add(s, SECTION_OTHER,
			    (name && subject_is_named(&s->who, name))
				    || (h.is_own && !h.is_doubtful),
			    NULL, "%s", _("a record that was undone or corrected later"));
		else if (!json_object_get(seen, id))
			add_event(s, section, e, &h);
		json_object_set_new(seen, id, json_true());
	}
	buffer_clear(&h.clear);
	json_decref(h.texts);
}

static int find_hand_overs(struct search *s, struct fault *f)
{
	Trac__RecipientsRequest q = TRAC__RECIPIENTS_REQUEST__INIT;
	json_t *seen = json_object();
	int rc = 0;
	for (size_t i = 0; rc == 0 && i <= json_array_size(s->who.codes); i++) {
		struct recipient_records found;
		q.name = i == 0 ? s->who.query : (char *)code_at(s, i - 1);
		rc = parties_ask_recipients(&found, s->q->home, &q, f);
		for (unsigned k = 0; k < found.total; k++)
			add_matching(s, SECTION_RECEIVED, found.at[k].typed, k >= found.count,
				     seen);
		for (unsigned k = 0; rc == 0 && k < found.count; k++)
			rc = add_met_request(s, found.at[k].typed, f);
		parties_clear_recipients(&found);
	}
	json_decref(seen);
	return rc;
}

static void add_logged(struct search *s, const Trac__SayersReply *r, json_t *seen)
{
	struct fault ignored;
	for (size_t i = 0; i < r->n_event; i++) {
		Trac__Event *e = event_open((struct span){ r->event[i].data, r->event[i].len },
					    &ignored);
		add_matching(s, SECTION_EVENTS, e, i < r->n_withdrawn && r->withdrawn[i], seen);
		unpack_free(e);
	}
}

/* Reads this node's log once, for the name and for the codes of the request. */
static int read_log(struct search *s, struct client *client, Trac__SayersRequest *q, json_t *seen,
		    struct fault *f)
{
	Trac__Request request = TRAC__REQUEST__INIT;
	request.body_case = TRAC__REQUEST__BODY_SAYERS;
	request.sayers = q;
	q->index = 0;
	for (bool more = true; more;) {
		Trac__Reply *r = client_answer(client, &request, TRAC__REPLY__BODY_SAYERS, f);

		if (!r)
			return -1;
		add_logged(s, r->sayers, seen);
		more = r->sayers->has_log;
		q->index = r->sayers->index;
		unpack_free(r);
	}
	return 0;
}

static int find_events(struct search *s, struct fault *f)
{
	char word[NAME_FOLDED_SIZE], *code[SAYERS_CODES_MAX];
	Trac__SayersRequest q = TRAC__SAYERS_REQUEST__INIT;
	struct client client;
	if (client_open(&client, s->q->home, f) < 0)
		return -1;
	name_longest_word(s->who.query, word);
	q.name = strlen(word) <= TEXT_MAX ? word : s->who.name;
	q.code = code;
	q.has_own = q.own = q.has_index = true;
	json_t *seen = json_object();
	void *next = json_object_iter(s->codes);
	int rc;
	do {
		for (q.n_code = 0; next && q.n_code < SAYERS_CODES_MAX;
		     next = json_object_iter_next(s->codes, next))
			code[q.n_code++] = (char *)json_object_iter_key(next);
		rc = read_log(s, &client, &q, seen, f);
	} while (rc == 0 && next);
	json_decref(seen);
	client_close(&client);
	return rc;
}

/* --- attached files, and the logs of other members --- */

static int find_elsewhere(struct search *s, const char *name, struct fault *f)
{
	struct erase_files e = { .home = s->q->home, .name = name, .shows = s->q->shows_progress };
	struct erase_also also = { NULL, NULL };
	char hex[2 * HASH_SIZE + 1];
	const bool is_own = subject_owns(&s->who, name);
	const int rc = erase_files_find(&e, f) < 0 ? -1 : erase_also_find(e.home, name, &also, f);
	for (unsigned i = 0; i < e.count; i++) {
		hex_write(hex, e.kept[i].hash.b, HASH_SIZE);
		add(s, SECTION_FILES, is_own, NULL, "%s", hex);
	}
	json_t *reports = json_object_get(e.texts, PLACE_INBOX_PDF);
	for (void *at = json_object_iter(reports); at; at = json_object_iter_next(reports, at)) {
		char *text = strdup(json_object_iter_key(at));

		add_other(s, &(struct mention){ .text = text, .day = "" }, name);
		free(text);
	}
	for (size_t i = 0; i < json_array_size(also.also); i++) {
		const char *reference = json_string_value(json_array_get(also.also, i));

		add(s, SECTION_MEMBERS, is_own, NULL, "%s", safe(reference));
	}
	s->unsearched = e.closed;
	json_object_set_new(s->json, "files", erase_files_json(&e));
	json_object_set(s->json, "also", also.also);
	erase_files_clear(&e);
	erase_also_clear(&also);
	return rc;
}

/* --- the whole search --- */

static int find_all(struct search *s, struct fault *f)
{
	const struct subject *who = &s->who;
	add_people(s);
	int rc = find_mentions(s, who->query, NULL, f);
	for (size_t i = 0; rc == 0 && i < json_array_size(who->codes); i++) {
		json_object_set_new(s->codes, code_at(s, i), json_true());
		rc = find_gifts(s, code_at(s, i), f) < 0
			     ? -1
			     : find_mentions(s, code_at(s, i), who->query, f);
	}
	if (rc < 0 || find_hand_overs(s, f) < 0 || find_events(s, f) < 0)
		return -1;
	return find_elsewhere(s, strlen(who->query) <= TEXT_MAX ? who->query : who->name, f);
}

static int make_answer(struct search *s, struct personal_data *out, struct fault *f)
{
	json_object_set_new(s->json, "name", json_text(s->who.name));
	json_object_set_new(s->json, "code", json_text(code_at(s, 0)));
	json_object_set_new(s->json, "matches", json_integer(s->who.matches));
	out->records = json_incref(s->json);
	out->omitted = person_line_count(&s->others);
	if (s->q->form == PERSONAL_OTHERS)
		person_write_others(out, &s->others);
	if (s->q->form == PERSONAL_PAGE
	    && person_write_page(out, s->q, s->who.name, &s->own, s->unsearched, f) < 0)
		return -1;
	return 0;
}

static void search_init(struct search *s, const struct personal_request *q)
{
	*s = (struct search){ .q = q,
			      .json = json_pack("{s:n, s:n}", "name", "code"),
			      .codes = json_object() };
	for (int i = 0; i < SECTION_COUNT; i++) {
		s->own.section[i] = json_object();
		s->others.section[i] = json_object();
		if (json_key[i])
			json_object_set_new(s->json, json_key[i], json_array());
	}
}

static void search_clear(struct search *s)
{
	for (int i = 0; i < SECTION_COUNT; i++) {
		json_decref(s->own.section[i]);
		json_decref(s->others.section[i]);
	}
	json_decref(s->json);
	json_decref(s->codes);
	subject_clear(&s->who);
}

int personal_data_find(const struct personal_request *q, struct personal_data *out, struct fault *f)
{
	struct search s;
	*out = (struct personal_data){ 0 };
	search_init(&s, q);
	int rc = subject_find(&s.who, q->home, q->name, f);
	if (rc == 0 && s.who.is_ambiguous && q->form == PERSONAL_PAGE)
		rc = fault_set(f, FAULT_INPUT,
			       "%u people match \"%s\", but a personal data page must concern only "
			       "one person. Enter the whole name, or the person's code",
			       s.who.matches, s.who.name);
	if (rc == 0)
		rc = find_all(&s, f) < 0 ? -1 : make_answer(&s, out, f);
	search_clear(&s);
	return rc;
}

void personal_data_clear(struct personal_data *d)
{
	for (unsigned i = 0; i < d->count; i++)
		free(d->line[i].text);
	free(d->line);
	json_decref(d->records);
}
