/* trac privacy person: answers somebody who asks "what do you have about me?" */
#include <string.h>

#include "cli/home/client.h"
#include "cli/home/people.h"
#include "cli/home/remarks.h"
#include "cli/import/waiting.h"
#include "cli/node/erase.h"
#include "cli/output/clock.h"
#include "cli/output/json.h"
#include "cli/output/lang.h"
#include "cli/output/text.h"
#include "cli/output/wrap.h"
#include "proto/event/erases.h"
#include "proto/event/keys.h"
#include "proto/event/kind.h"
#include "proto/event/name.h"
#include "proto/wire/unpack.h"
#include "store/private/texts.h"

struct person {
	struct context *c;
	const char *name, *code;       /* code: NULL if the address book has none */
	json_t *event, *text, *given, *note, *list;   /* owned */
};

/* --- events --- */

static const char *add_text(void *ctx, const char *text)
{
	json_array_append_new(ctx, json_text(text));
	return text;
}

static void add_event(json_t *list, const ProtobufCBinaryData *bytes, const char *said)
{
	struct fault ignored;
	const struct kind *k;
	Trac__Event *e = event_open((struct span){ bytes->data, bytes->len }, &ignored);
	if (!e)
		return;
	json_t *texts = json_array();
	erases_name(e, 0, said, add_text, texts);
	event_body(e, &k);
	json_array_append_new(list, json_pack(
		"{s:o, s:o, s:o, s:o}", "date", json_time(e->time_ms, e->zone_minutes), "kind",
		json_text(k ? k->name : NULL), "device", json_text(event_device(e)), "texts", texts));
	unpack_free(e);
}

/* Asks for the events of this node that have the text. */
static int ask_events(struct person *p, struct client *client, const char *said, struct fault *f)
{
	Trac__SayersRequest q = TRAC__SAYERS_REQUEST__INIT;
	Trac__Request request = TRAC__REQUEST__INIT;
	int rc = 0;
	q.name = (char *)said;
	q.has_own = q.own = q.has_index = true;
	request.body_case = TRAC__REQUEST__BODY_SAYERS;
	request.sayers = &q;
	for (bool more = true; rc == 0 && more;) {
		Trac__Reply *r = client_answer(client, &request, TRAC__REPLY__BODY_SAYERS, f);

		rc = r ? 0 : -1;
		for (size_t i = 0; rc == 0 && i < r->sayers->n_event; i++)
			add_event(p->event, &r->sayers->event[i], said);
		more = rc == 0 && r->sayers->has_log;
		q.index = more ? r->sayers->index : 0;
		unpack_free(r);
	}
	return rc;
}

/* --- what is kept at the workshop --- */

/* For whom devices were, and who sent them: trac household has all of it. */
static int find_recipients(struct person *p, const char *said, struct fault *f)
{
	Trac__RecipientsRequest q = TRAC__RECIPIENTS_REQUEST__INIT;
	q.name = (char *)said;
	Trac__Reply *r = client_recipients(p->c->home, &q, f);
	for (size_t i = 0; r && i < r->recipients->n_event; i++)
		add_event(p->given, &r->recipients->event[i], said);
	const int rc = r ? 0 : -1;
	unpack_free(r);
	return rc;
}

static bool is_meant(const struct person *p, char *text)
{
	return name_cut_text(p->name, text, false) || (p->code && text && strstr(text, p->code));
}

/* What was typed, and the events that have a code for it. */
static int find_texts(struct person *p, struct client *client, struct fault *f)
{
	struct texts all = { .db = private_open(p->c->home, PRIVATE_READ, f) };
	struct alias code;
	int rc = all.db ? 0 : -1;
	const struct text_row *row = texts_after(&all, 0, UINT_MAX);
	for (; rc == 0 && row; row = row->next) {
		if (!is_meant(p, row->text))
			continue;
		json_array_append_new(p->text, json_pack(
			"{s:o, s:o}", "code", json_text(row->key), "text", json_text(row->text)));
		if (alias_read(row->key, &code))
			rc = ask_events(p, client, row->key, f);
	}
	texts_release(&all);
	private_close(all.db);
	return rc;
}

static int find_rows(struct person *p, struct fault *f)
{
	struct waiting w;
	const int rc = waiting_open(&w, p->c->home, false, f);
	for (unsigned i = 0; rc == 0 && i < w.count; i++) {
		const struct waiting_item *one = &w.item[i];

		if (is_meant(p, one->row) || is_meant(p, one->what) || is_meant(p, one->file))
			json_array_append_new(p->list, json_pack(
				"{s:i, s:o, s:o}", "number", (int)one->number, "file", json_text(one->file),
				"text", json_text(one->row ? one->row : one->what)));
	}
	waiting_close(&w);
	return rc;
}

/* --- the answer --- */

/* Prints a title, and each item on a line: its values one behind the other. */
static void print_part(const struct person *p, const char *title, const json_t *list)
{
	const json_t *one, *value;
	const char *key;
	size_t i;
	if (json_array_size(list) == 0)
		return;
	fprintf(p->c->out, "\n%s\n", title);
	json_array_foreach(list, i, one) {
		struct buffer line;

		buffer_init(&line, ENTRY_SIZE_MAX);
		json_object_foreach((json_t *)one, key, value) {
			const struct kind *k = strcmp(key, "kind") ? NULL
				: kind_by_name(json_string_value(value));
			const json_t *text;
			size_t n;

			if (json_is_array(value)) {
				json_array_foreach(value, n, text)
					write_format(&line, "  %s", safe(json_string_value(text)));
			} else if (json_is_integer(value)) {
				write_format(&line, "  %d", (int)json_integer_value(value));
			} else if (json_is_string(value) && !strcmp(key, "date")) {
				write_format(&line, "  %.10s", json_string_value(value));
			} else if (json_is_string(value)) {
				write_format(&line, "  %s", k && p->c->french ? k->label_fr
					     : safe(json_string_value(value)));
			}
		}
		wrap_format(p->c->out, "%s\n", text_end(&line));
		buffer_clear(&line);
	}
}

static void print_files(const struct person *p, const struct erase_files *e)
{
	char hex[2 * HASH_SIZE + 1];
	for (unsigned i = 0; i < e->count; i++) {
		hex_write(hex, e->kept[i].hash.b, HASH_SIZE);
		fprintf(p->c->out, i ? "  %s\n" : _("\nKept files (trac attach --get SHA256 FILE writes one):\n"
						    "  %s\n"), hex);
	}
	if (e->closed > 0)
		fprintf(p->c->out, _("\nNot searched, as they are no texts: %u kept files\n"), e->closed);
}

static void print_answer(const struct person *p, const struct erase_files *e,
			 const struct erase_also *a)
{
	const json_t *one;
	size_t i;
	if (p->code)
		fprintf(p->c->out, _("Address book of this workshop: %s, whom events call %s\n"), safe(p->name),
			safe(p->code));
	else
		fprintf(p->c->out, _("The address book of this workshop has no \"%s\"\n"), safe(p->name));
	print_part(p, _("Events of this workshop, which all members may have:"), p->event);
	print_part(p, _("What was typed, which stays here; events have a code for it:"), p->text);
	print_part(p, _("Who got a device, which stays here:"), p->given);
	print_part(p, _("Notes on devices, which stay here:"), p->note);
	print_part(p, _("Rows of lists that wait or were decided, which stay here:"), p->list);
	if (json_array_size(p->event) + json_array_size(p->text) + json_array_size(p->given) +
	    json_array_size(p->note) + json_array_size(p->list) + e->count == 0)
		fprintf(p->c->out, "%s\n", _("No event, note, list or kept file of this workshop says it."));
	print_files(p, e);
	json_array_foreach(a->also, i, one)
		fprintf(p->c->out, i ? "  %s\n" : _("\nOther members say this name, too. Ask them:\n  %s\n"),
			safe(json_string_value(one)));
	wrap_format(p->c->out, "\n%s\n", _("Not searched: backups, and papers. Who got a device without a name is "
					    "found by its serial: trac household SERIAL."));
}

static int find_all(struct person *p, struct erase_files *e, struct erase_also *a, struct fault *f)
{
	struct client client;
	if (client_open(&client, p->c->home, f) < 0)
		return -1;
	int rc = ask_events(p, &client, p->name, f);
	if (rc == 0 && p->code)
		rc = ask_events(p, &client, p->code, f);
	if (rc == 0)
		rc = find_texts(p, &client, f);
	client_close(&client);
	if (rc == 0)
		rc = find_recipients(p, p->name, f);
	if (rc == 0 && p->code)
		rc = find_recipients(p, p->code, f);
	if (rc < 0 || find_rows(p, f) < 0 || erase_files_find(e, f) < 0 ||
	    erase_also_find(p->c->home, p->name, a, f) < 0)
		return -1;
	if (!p->c->json)
		print_answer(p, e, a);
	return p->c->json ? json_print(p->c->out, json_pack(
		"{s:o, s:o, s:O, s:O, s:O, s:O, s:O, s:o, s:O}", "name", json_text(p->name), "code",
		json_text(p->code), "events", p->event, "typed", p->text, "recipients", p->given, "notes", p->note,
		"rows", p->list, "files", erase_files_json(e), "also", a->also), f) : 0;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	char typed[ANSWER_MAX];
	struct erase_also also = { NULL, NULL };
	struct people book;
	if (a->count == 0 && erase_which(c, typed, f) < 0)
		return -1;
	struct person p = { c, a->count ? a->operand[0] : typed, NULL, json_array(), json_array(),
			    json_array(), json_array(), json_array() };
	people_open(&book, c->home);
	int rc = people_read(&book, f);
	const struct people_row *one = rc == 0 ? people_find(&book, p.name) : NULL;
	if (one && strcmp(one->code, PEOPLE_NOBODY)) {
		p.name = one->name;
		p.code = one->code;
	}
	struct erase_files e = { .home = c->home, .name = p.name, .shows = !c->quiet && !c->json };
	if (rc == 0 && (strlen(p.name) > TEXT_MAX || strlen(p.name) < 3))
		rc = fault_set(f, FAULT_USAGE, "whose data? give a whole name, or a code such as p-482193");
	if (rc == 0)
		rc = find_all(&p, &e, &also, f);
	erase_files_clear(&e);
	erase_also_clear(&also);
	people_close(&book);
	json_decref(p.event);
	json_decref(p.text);
	json_decref(p.given);
	json_decref(p.note);
	json_decref(p.list);
	return rc;
}

const struct verb verb_privacy_person = {
	.name = "privacy person", .operands = "[NAME]",
	.summary = N_("what this node has about a person who asks"),
	.manual = N_("NAME: of a worker, volunteer, donor or anybody, or a code such as p-482193. Without one it\n"
		     "is asked for, and is not kept in the history of the shell. What others may have is told\n"
		     "apart from what stays at the workshop. To take a name out: trac erase."),
	.json = "{\"name\", \"code\": string or null, \"events\": [{\"date\", \"kind\", \"device\", \"texts\"}],\n"
		" \"typed\": [{\"code\", \"text\"}],\n"
		" \"recipients\": [{\"date\", \"kind\", \"device\", \"texts\"}],\n"
		" \"notes\": [{\"date\", \"device\", \"text\"}],\n"
		" \"rows\": [{\"number\", \"file\", \"text\"}],\n"
		" \"files\": [{\"sha256\", \"now\"}], \"also\": [reference]}",
	.most = 1, .paged = true, .run = run,
};
