/* What a column of an exported table asks for: read, and written for one device or event. */
#include "cli/workshop/export/path.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/fields/body.h"
#include "cli/workshop/certificate/certificate.h"
#include "cli/workshop/export/export.h"
#include "cli/workshop/export/internal.h"
#include "cli/workshop/export/reuse.h"
#include "cli/workshop/files/title.h"
#include "proto/calendar/commune.h"
#include "proto/device/device.h"
#include "proto/event/check.h"
#include "proto/event/event.h"
#include "proto/event/reflect.h"
#include "proto/facts/facts.h"
#include "proto/history/history.h"
#include "proto/verdict/verdict.h"

/* What trac show says of the device. */
enum path_device { DEVICE_TYPE, DEVICE_STATE, DEVICE_DATA, DEVICE_HOLDER, DEVICE_CYCLES,
		   DEVICE_MAKER, DEVICE_WORDS };
static const char *const device_word[DEVICE_WORDS] = {
	[DEVICE_TYPE] = "type", [DEVICE_STATE] = "state", [DEVICE_DATA] = "data",
	[DEVICE_HOLDER] = "holder", [DEVICE_CYCLES] = "cycles", [DEVICE_MAKER] = "maker",
};
static const char *const envelope[] = {
	"time", "recorded", "commune", "lot", "agreement", "author", "title", "reference", "kind",
	"details", "estimated", NULL,
};

static const struct { const char *end; enum path_form form; } ending[] = {
	{ ":fr", FORM_FRENCH }, { ":date", FORM_DATE }, { ":dd/mm/yyyy", FORM_DAY },
	{ ":jj/mm/aaaa", FORM_DAY }, { ":month", FORM_MONTH }, { ":mois", FORM_MONTH },
	{ "/GB", FORM_GIGABYTES }, { "/Go", FORM_GIGABYTES }, { "/kg", FORM_KILOGRAMS },
	{ "/EUR", FORM_EUROS },
};

/* Cuts the ending off. */
static int take_form(struct path *p, char *text, struct fault *f)
{
	char *end = text + strcspn(text, ":/");
	if (!*end)
		return 0;
	for (unsigned i = 0; i < sizeof ending / sizeof *ending; i++) {
		if (word_is(end + 1, ending[i].end + 1) && *end == *ending[i].end) {
			p->form = ending[i].form;
			*end = '\0';
			return 0;
		}
	}
	return fault_set(f, FAULT_INPUT, "the field \"%s\" has an unknown suffix. Use :date, "
					 ":dd/mm/yyyy, :month, :fr, /GB, /kg or /EUR",
					 quote_text(text).text);
}

/* Copies "medium" of "medium.serial". */
static void first_name(const char *field, char name[FIELD_NAME_SIZE])
{
	size_t size = strcspn(field, ".");
	size = size < FIELD_NAME_SIZE ? size : FIELD_NAME_SIZE - 1;
	memcpy(name, field, size);
	name[size] = '\0';
}

/* The last part of a field of that kind, such as "medium.capacity_bytes"; NULL: it has none. */
static const ProtobufCFieldDescriptor *path_find(const struct kind *k, const char *field)
{
	const ProtobufCMessageDescriptor *in = kind_body_type(k);
	const ProtobufCFieldDescriptor *found = NULL;
	char name[FIELD_NAME_SIZE];
	while (in && *field) {
		const size_t size = strcspn(field, ".");
		first_name(field, name);
		found = protobuf_c_message_descriptor_get_field_by_name(in, name);
		if (!found)
			return NULL;
		field += size + (field[size] == '.');
		in = found->type == PROTOBUF_C_TYPE_MESSAGE ? found->descriptor : NULL;
	}
	return *field ? NULL : found;
}

static bool is_envelope(const char *field)
{
	for (const char *const *e = envelope; *e; e++) {
		if (!strcmp(*e, field))
			return true;
	}
	return false;
}

static bool take_field(struct path *p, const char *text)
{
	struct fault ignored;
	char name[FIELD_NAME_SIZE];
	bool found = false;
	const size_t size = strlen(text) + 1;
	if (size > sizeof name)
		return false;
	p->envelope = is_envelope(text);
	if (p->envelope || field_typed(p->kind, text, name, &ignored) < 0)
		memcpy(name, text, size);
	for (unsigned i = 0; i < KIND_COUNT && !p->envelope && !found; i++)
		found = path_find(p->kind ? p->kind : kind_at(i), name) != NULL;
	p->from = PATH_EVENT;
	snprintf(p->field, sizeof p->field, "%s", name);
	return found || p->envelope;
}

static bool take_device(struct path *p, const char *text)
{
	const int ident = word_value(&trac__identifier_kind__descriptor, text);
	for (int i = 0; i < DEVICE_WORDS; i++) {
		if (!strcmp(text, device_word[i])) {
			p->from = PATH_DEVICE;
			p->which = i;
			return true;
		}
	}
	for (int i = 0; i < REUSE_WORDS; i++) {
		if (!strncmp(text, "reuse.", 6) && !strcmp(text + 6, reuse_name[i])) {
			p->from = PATH_REUSE;
			p->which = i;
			return true;
		}
	}
	for (int r = 0; r < RULE_COUNT; r++) {
		if (!strncmp(text, "verdict.", 8) && !strcmp(text + 8, rule_name((enum rule)r))) {
			p->from = PATH_VERDICT;
			p->which = r;
			return true;
		}
	}
	const bool is_fact = !strncmp(text, "fact.", 5);
	const struct device_fact *fact = is_fact ? device_fact_named(text + 5) : NULL;
	if (fact) {
		p->from = PATH_FACT;
		p->which = (int)(fact - device_facts);
		return true;
	}
	p->from = PATH_IDENT;
	p->which = ident;
	return ident > 0;
}

static bool take_path(struct path *p, const char *text)
{
	char kind[FIELD_NAME_SIZE];
	const char *dot = strchr(text, '.');
	if (take_device(p, text))
		return true;
	snprintf(kind, sizeof kind, "%.*s", dot ? (int)(dot - text) : 0, text);
	p->kind = dot ? kind_by_name(kind) : NULL;
	return take_field(p, p->kind ? dot + 1 : text);
}

struct nearest {
	const char *typed;
	unsigned distance;
	char *out;
};

static void compare(struct nearest *n, const char *kind, const char *field)
{
	char path[PATH_MAX_SIZE];
	snprintf(path, sizeof path, "%s%s%s", kind, *kind ? "." : "", field);
	const unsigned distance = title_distance(n->typed, path);
	if (distance >= n->distance || personal_field(field))
		return;
	n->distance = distance;
	memcpy(n->out, path, sizeof path);
}

/* Writes the path that is the least different. */
static void path_near(const char *typed, char out[PATH_MAX_SIZE])
{
	struct nearest n = { .typed = typed, .distance = ~0u, .out = out };
	const char *word;
	const bool has_kind = strchr(typed, '.');
	for (int i = 1; (word = word_of(&trac__identifier_kind__descriptor, i, false)); i++)
		compare(&n, "", word);
	for (unsigned i = 0; i < DEVICE_WORDS; i++)
		compare(&n, "", device_word[i]);
	for (unsigned i = 0; i < REUSE_WORDS; i++)
		compare(&n, "reuse", reuse_name[i]);
	for (const struct device_fact *fact = device_facts; fact->name; fact++)
		compare(&n, "fact", fact->name);
	for (int r = 0; r < RULE_COUNT; r++)
		compare(&n, "verdict", rule_name((enum rule)r));
	for (unsigned i = 0; i < KIND_COUNT; i++) {
		const struct kind *k = kind_at(i);
		for (const char *const *e = envelope; *e; e++)
			compare(&n, has_kind ? k->name : "", *e);
		for (const struct field_rule *r = k->field; r->name; r++)
			compare(&n, has_kind ? k->name : "", r->name);
	}
}

int path_read(struct path *p, const char *text, struct fault *f)
{
	char bare[PATH_MAX_SIZE], near[PATH_MAX_SIZE];
	*p = (struct path){ .from = PATH_TEXT };
	text += strspn(text, " ");
	if (strlen(text) >= sizeof bare)
		return fault_set(f, FAULT_INPUT, "\"%s\" is too long for a field name",
						 quote_text(text).text);
	if (!*text || *text == '=') {
		snprintf(p->field, sizeof p->field, "%s", *text ? text + 1 : "");
		return 0;
	}
	snprintf(bare, sizeof bare, "%s", text);
	for (size_t end = strlen(bare); end && bare[end - 1] == ' ';)
		bare[--end] = '\0';
	if (take_form(p, bare, f) < 0)
		return -1;
	const char *last = strrchr(bare, '.');
	if (personal_field(last ? last + 1 : bare))
		return fault_set(f, FAULT_INPUT, "the field \"%s\" is personal data, which is "
						 "never exported",
				 quote_text(bare).text);
	if (take_path(p, bare))
		return 0;
	path_near(bare, near);
	return fault_set(f, FAULT_INPUT, "there is no field \"%s\". The closest name is \"%s\"",
			 quote_text(bare).text, near);
}

/* --- its value --- */

#define GIBIBYTE (INT64_C(1) << 30)
#define GIGABYTE INT64_C(1000000000)

/* Days are 2026-03-12, times begin so. A month alone stays as it is. */
static void write_date(const char *text, enum path_form form, struct buffer *out)
{
	const bool has_day = strlen(text) >= 10;
	if (form == FORM_DAY && has_day)
		write_format(out, "%.2s/%.2s/%.4s", text + 8, text + 5, text);
	else if (form == FORM_DAY && strlen(text) == 7)
		write_format(out, "%.2s/%.4s", text + 5, text);
	else
		write_format(out, "%.*s", form == FORM_MONTH ? 7 : 10, text);
}

/* Memory is sold in powers of 1024, disks in those of 1000. */
static void write_number(int64_t n, enum path_form form, struct buffer *out)
{
	if (form == FORM_GIGABYTES && n % GIBIBYTE == 0)
		write_format(out, "%lld", (long long)(n / GIBIBYTE));
	else if (form == FORM_GIGABYTES)
		write_format(out, "%lld", (long long)((n + GIGABYTE / 2) / GIGABYTE));
	else if (form == FORM_KILOGRAMS)
		write_format(out, "%lld.%03lld", (long long)(n / 1000), (long long)(n % 1000));
	else if (form == FORM_EUROS)
		write_format(out, "%lld.%02lld", (long long)(n / 100), (long long)(n % 100));
	else
		write_format(out, "%lld", (long long)n);
}

struct cell {
	const struct path *path;
	const ProtobufCFieldDescriptor *field;   /* NULL: of the envelope */
	struct buffer *out;
	size_t begin;                            /* of the values in out */
	bool words;                              /* numbers with their units, for people */
};

/* text may be NULL. */
static void write_string(const struct cell *c, const char *text)
{
	const enum path_form form = c->path->form;
	const ProtobufCFieldDescriptor *d = c->field;
	const char *label = NULL;
	if (!text)
		return;
	if (form == FORM_FRENCH && d && d->type == PROTOBUF_C_TYPE_ENUM)
		label = word_label(d->descriptor, word_value(d->descriptor, text), true);
	if (form == FORM_DATE || form == FORM_DAY || form == FORM_MONTH)
		write_date(text, form, c->out);
	else
		write_bytes(c->out, label ? label : text, strlen(label ? label : text));
}

/* key: the field that says it. */
static void write_scalar(const struct cell *c, const json_t *j, const char *key)
{
	const enum path_form form = c->path->form;
	const bool fr = form == FORM_FRENCH;
	if (c->out->used > c->begin)
		write_format(c->out, c->words ? " " : " / ");
	if (json_is_integer(j) && c->words)
		number_words(key, (uint64_t)json_integer_value(j), fr, c->out);
	else if (json_is_integer(j))
		write_number(json_integer_value(j), form, c->out);
	else if (json_is_boolean(j))
		write_format(c->out, "%s", json_is_true(j) ? fr ? "oui" : "yes" : fr ? "non" : "no");
	else
		write_string(c, json_string_value(j));
}

/* Writes what j, the value of key, has below that field, "medium.serial"; "": all. */
static void write_values(const struct cell *c, json_t *j, const char *key, const char *field)
{
	char name[FIELD_NAME_SIZE];
	const size_t size = strcspn(field, ".");
	const char *inner;
	json_t *one;
	size_t i;
	first_name(field, name);
	if (json_is_array(j)) {
		json_array_foreach(j, i, one)
			write_values(c, one, key, field);
	} else if (json_is_object(j) && *field) {
		write_values(c, json_object_get(j, name), name,
			     field + size + (field[size] == '.'));
	} else if (json_is_object(j)) {
		json_object_foreach(j, inner, one)
			write_values(c, one, inner, "");
	} else if (j) {
		write_scalar(c, j, key);
	}
}

/* "donor type: company, count: 12" */
static void write_details(const struct path *p, const struct kind *k, json_t *body,
			  struct buffer *out)
{
	const bool fr = p->form == FORM_FRENCH;
	const char *key;
	json_t *one;
	json_object_foreach(body, key, one) {
		write_format(out, "%s%s%s", out->used ? ", " : "", field_label(key, fr),
			     fr ? "\u00a0: " : ": ");
		const struct cell c = { p, path_find(k, key), out, out->used, true };
		write_values(&c, one, key, "");
	}
}

/* --- events --- */

/* The body without what speaks of people. That of a row's own event is built once. */
static json_t *body_for(const struct export_row *row, const struct life_line *line,
			const struct kind *k)
{
	const bool is_kept = line == row->line && row->json;
	if (is_kept && *row->json)
		return json_incref(*row->json);
	json_t *event = json_pack("{s:s, s:o?}", "kind", k->name, "body",
				  body_json(line->input->event));
	personal_leave_out(event);
	json_t *body = json_incref(json_object_get(event, "body"));
	json_decref(event);
	if (is_kept)
		*row->json = json_incref(body);
	return body;
}

/* A field of the envelope, as view_event_json() has it; NULL: there is none. */
static const char *envelope_text(const struct export_row *row, const struct life_line *line,
				 const char *field, char room[REFERENCE_MAX])
{
	const Trac__Event *e = line->input->event;
	const struct proved_entry *entry = view_entry(row->view, line);
	const bool is_time = !strcmp(field, "time");
	if (is_time || !strcmp(field, "recorded")) {
		civil_format(is_time ? e->time_ms : e->recorded_ms, event_zone(e), room);
		/* a household is not to be found by the day of its device */
		if (household_has(e))
			room[is_time ? MONTH_SIZE - 1 : 0] = '\0';
		return room;
	}
	return !strcmp(field, "lot") ? e->lot
	       : !strcmp(field, "estimated") ? (e->estimated ? "true" : NULL)
	       : !strcmp(field, "commune") ? e->commune
	       : !strcmp(field, "agreement") ? e->agreement
	       : !strcmp(field, "author") ? entry->author->name
	       : !strcmp(field, "title") ? entry->author->title
	       : bundle_reference(entry, room);
}

/* false: the event says nothing of that. */
static bool write_event(const struct export_row *row, const struct life_line *line,
			const struct path *p, struct buffer *out)
{
	const struct kind *k = NULL;
	const size_t before = out->used;
	event_body(line->input->event, &k);
	if (!k || (p->kind && p->kind != k))
		return false;
	const ProtobufCFieldDescriptor *field = p->envelope ? NULL : path_find(k, p->field);
	const struct cell c = { p, field, out, before, false };
	char room[REFERENCE_MAX];
	json_t *body = NULL;
	if (field)
		write_values(&c, body = body_for(row, line, k), p->field, p->field);
	else if (!p->envelope)
		return false;
	else if (!strcmp(p->field, "details"))
		write_details(p, k, body = body_for(row, line, k), out);
	else if (!strcmp(p->field, "kind"))
		write_format(out, "%s", p->form == FORM_FRENCH ? k->label_fr : k->name);
	else
		write_string(&c, envelope_text(row, line, p->field, room));
	json_decref(body);
	return out->used > before;
}

/* Who asks for the day of an erasure asks since when the disk is empty. */
static bool is_failed_wipe(const struct life_line *line, const struct path *p)
{
	const Trac__Event *e = line->input->event;
	return e->body_case == TRAC__EVENT__BODY_DATA_ERASED && p->envelope && p->kind
	       && p->kind->tag == e->body_case && !erasure_succeeded(e->data_erased);
}

static void write_last(const struct export_row *row, const struct path *p, struct buffer *out)
{
	if (row->line) {
		write_event(row, row->line, p, out);
		return;
	}
	for (unsigned i = row->life->line_count; i-- > 0;) {
		const struct life_line *line = &row->life->line[i];
		if (export_counts(row->view, line) && !line->handed_back
		    && (is_failed_wipe(line, p) || write_event(row, line, p, out)))
			return;
	}
}

/* --- devices --- */

static void write_ident(const struct life *l, int kind, bool maker, struct buffer *out)
{
	/* a donor looks it up in his inventory, where it has its hyphens */
	const char *number = kind == TRAC__IDENTIFIER_KIND__ASSET_TAG
		? proof_ident(l, TRAC__IDENTIFIER_KIND__ASSET_TAG) : NULL;
	if (number) {
		write_format(out, "%s", number);
		return;
	}
	for (unsigned i = 0; i < l->ident_count; i++) {
		const struct ident *id = &l->ident[i];
		const char *text = maker ? id->scope : id->value;
		if ((int)id->kind == kind && *text) {
			write_format(out, "%s", text);
			return;
		}
	}
}

static const char *data_word(const struct export_row *row, bool fr)
{
	const struct life *l = row->life;
	if (row->is_for_donor && data_is_gone(l->data)) {
		const enum data_state data = donor_data(&row->view->parts, l, l->cycle_count - 1);
		if (!data_is_gone(data))
			return fr ? data_state_label(data, true) : data_state_name(data);
	}
	return fr ? life_data_label(l, true) : data_state_name(l->data);
}

static void write_device(const struct export_row *row, const struct path *p, struct buffer *out)
{
	const struct life *l = row->life;
	const bool fr = p->form == FORM_FRENCH;
	const char *type = fr ? word_label(&trac__device_type__descriptor, l->type, true)
		: word_of(&trac__device_type__descriptor, l->type, false);
	switch ((enum path_device)p->which) {
	case DEVICE_TYPE:
		write_format(out, "%s", type ? type : "");
		break;
	case DEVICE_STATE:
		write_format(out, "%s", fr ? life_state_label(l->state, true)
			     : life_state_name(l->state));
		break;
	case DEVICE_DATA:
		write_format(out, "%s", data_word(row, fr));
		break;
	case DEVICE_HOLDER:
		write_format(out, "%s", l->holder);
		break;
	case DEVICE_CYCLES:
		write_format(out, "%u", l->cycle_count);
		break;
	case DEVICE_MAKER:
		write_ident(l, TRAC__IDENTIFIER_KIND__SERIAL, true, out);
		break;
	case DEVICE_WORDS:
		break;
	}
}

static void write_verdict(const struct export_row *row, const struct path *p, struct buffer *out)
{
	const struct view *v = row->view;
	struct verdict all[RULE_COUNT];
	if (!row->life->cycle_count)
		return;
	verdicts_judge(&v->lives, &v->parts, (unsigned)(row->life - v->lives.life),
		       row->life->cycle_count - 1, all);
	const enum truth truth = all[p->which].truth;
	write_format(out, "%s", p->form == FORM_FRENCH ? truth_label(truth, true)
		     : truth_name(truth));
}

/* The days are those of the workshop that has the device, or had it last. */
static void write_fact(const struct export_row *row, const struct path *p, struct buffer *out)
{
	const struct device_fact *fact = &device_facts[p->which];
	const struct life *l = row->life;
	const struct life_input *arrival = life_arrival(l, *l->holder ? l->holder : NULL);
	const struct device_fact_source source = device_fact_source(
		&row->view->lives, &row->view->parts, l, arrival ? arrival->author : l->holder);
	char value[TEXT_MAX + 1];
	device_fact_read(fact, &source, value);
	if (!*value)
		return;
	if (fact->kind == FACT_IS_NUMBER || fact->kind == FACT_IS_SIZE)
		write_number(strtoll(value, NULL, 10), p->form, out);
	else if (fact->words && p->form == FORM_FRENCH)
		write_format(out, "%s",
			     word_label(fact->words, word_value(fact->words, value), true));
	else
		write_string(&(struct cell){ .path = p, .out = out }, value);
}

void path_write(const struct export_row *row, const struct path *p, struct buffer *out)
{
	if (p->from == PATH_TEXT)
		write_format(out, "%s", p->field);
	else if (row->reuse && p->from == PATH_REUSE)
		reuse_write(row->reuse, (enum reuse_word)p->which, out);
	else if (row->reuse || p->from == PATH_REUSE)
		return;                        /* sums are of no device, and devices have no sums */
	else if (p->from == PATH_EVENT)
		write_last(row, p, out);
	else if (!row->life)
		return;
	else if (p->from == PATH_IDENT)
		write_ident(row->life, p->which, false, out);
	else if (p->from == PATH_FACT)
		write_fact(row, p, out);
	else if (p->from == PATH_VERDICT)
		write_verdict(row, p, out);
	else
		write_device(row, p, out);
}
