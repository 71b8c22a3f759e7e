/* trac record --help [KIND]: documents the kinds of events, from the tables used for validation. */
#include "cli/record/explain.h"

#include <inttypes.h>
#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/table.h"
#include "cli/core/wording/example.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/base/limits.h"
#include "proto/input/value.h"
#include "proto/wire/event.pb-c.h"

#define WORDS_ROOM ACCEPTED_SIZE

/* JSON and doc/vocabulary.md are in English whatever the language of the session. */
static const char *in_language(bool french, const char *text)
{
	return french ? lang_text(text) : text;
}

static void words_text(const ProtobufCEnumDescriptor *e, bool french, char out[WORDS_ROOM])
{
	char typed[FIELD_NAME_SIZE];
	size_t used = 0;
	out[0] = '\0';
	for (unsigned i = 0; i < e->n_values; i++) {
		const char *word = word_of(e, e->values[i].value, false);
		if (word && french)
			word = word_typed(e, e->values[i].value, typed);
		if (word && used + strlen(word) + 4 < WORDS_ROOM)
			used += (size_t)snprintf(out + used, WORDS_ROOM - used, "%s%s",
						 used ? ", " : "", word);
	}
}

/* The format of a list element, as in "serial:type:capacity_bytes". */
static void parts_text(const ProtobufCMessageDescriptor *m, bool french, char out[WORDS_ROOM])
{
	char name[FIELD_NAME_SIZE];
	size_t used = 0;
	for (unsigned i = 0; i < m->n_fields && used + FIELD_NAME_SIZE < WORDS_ROOM; i++) {
		if (!strcmp(m->fields[i].name, "original")) /* People cite a disk with disk=. */
			break;
		field_french(m->fields[i].name, name);
		used += (size_t)snprintf(out + used, WORDS_ROOM - used, "%s%s", i ? ":" : "",
					 french ? name : m->fields[i].name);
	}
}

static void number_accepted(const struct field_rule *r, bool french, char out[WORDS_ROOM])
{
	const char *own, *name = value_own_name(r->name, french, &own);

	/* the French name of a field takes the units of people only */
	if (name && french)
		snprintf(out, WORDS_ROOM, "%s", own);
	else if (r->most)
		snprintf(out, WORDS_ROOM, in_language(french, N_("a number from %" PRIu64 " to %" PRIu64)),
			 r->may_be_zero ? 0 : r->least, r->most);
	else
		snprintf(out, WORDS_ROOM, "%s", in_language(french, N_("a number")));
	if (name && !french)
		snprintf(out + strlen(out), WORDS_ROOM - strlen(out), "; or %s, %s", name, own);
}

/* What a text field accepts, in a few words. */
static const char *text_accepted(const char *field)
{
	static const struct {
		const char *field, *words;
	} accepted[] = {
		{ "commune", N_("INSEE code of a commune: 31555, 2A004") },
		{ "origin_commune", N_("INSEE code of a commune: 31555, 2A004") },
		{ "department", N_("code of a département: 31, 2A, 974") },
		{ "retired_on", N_("date: YYYY-MM-DD") }, { "expires_on", N_("date: YYYY-MM-DD") },
		{ "in_service_on", N_("year or date: YYYY, YYYY-MM-DD") },
		{ "donor", N_("SIRET, SIREN, RNA or name") }, { "scope", N_("SIRET, SIREN, RNA or name") },
		{ "recipient", N_("SIRET, SIREN, RNA or name") },
		{ "person", N_("a name, which is kept private in this workshop") },
		{ "prescriber", N_("SIRET, SIREN, RNA or name") },
		{ "serial", N_("number as printed on the item") }, { "wwn",
			N_("number as printed on the item") },
		{ "value", N_("number as printed on the item") },
		{ "consignment_note", N_("number as printed on the item") },
		{ "operator", N_("role or name") }, { "carrier", N_("role or name") },
		{ "witness_role", N_("role or name") },
		{ "maker", N_("name of a product") }, { "brand", N_("name of a product") },
		{ "model", N_("name of a product") }, { "cpu", N_("name of a product") },
		{ "tool", N_("name of a product") }, { "tool_version", N_("name of a product") },
		{ "system", N_("name of a product") }, { "version", N_("name of a product") },
	};
	for (size_t i = 0; i < sizeof accepted / sizeof *accepted; i++) {
		if (!strcmp(accepted[i].field, field))
			return accepted[i].words;
	}
	return N_("code or name");
}

static void accepted_text(const ProtobufCFieldDescriptor *d, const struct field_rule *r,
			  bool french, char out[WORDS_ROOM])
{
	const char *words = NULL;
	if (d->type == PROTOBUF_C_TYPE_ENUM)
		words_text(d->descriptor, french, out);
	else if (d->type == PROTOBUF_C_TYPE_MESSAGE)
		parts_text(d->descriptor, french, out);
	else if (d->type == PROTOBUF_C_TYPE_BOOL)
		words = in_language(french, N_("yes or no"));
	else if (d->type == PROTOBUF_C_TYPE_BYTES && r->most == EVENT_ID_SIZE)
		words = in_language(french, N_("event reference (member/index), or event id (32 "
					       "hexadecimal digits)"));
	else if (d->type == PROTOBUF_C_TYPE_BYTES)
		snprintf(out, WORDS_ROOM, in_language(french, N_("%" PRIu64 " hexadecimal digits")),
			 2 * r->most);
	else if (d->type == PROTOBUF_C_TYPE_STRING)
		words = in_language(french, text_accepted(d->name));
	else
		number_accepted(r, french, out);
	if (words)
		snprintf(out, WORDS_ROOM, "%s", words);
	if (d->label == PROTOBUF_C_LABEL_REPEATED)
		snprintf(out + strlen(out), WORDS_ROOM - strlen(out), " %s",
			 in_language(french, N_("(separate several values with commas)")));
}

bool field_accepted(const struct kind *k, const char *name, bool french, char out[ACCEPTED_SIZE])
{
	const ProtobufCMessageDescriptor *type = kind_body_type(k);
	for (const struct field_rule *r = k->field; r->name;) {
		const size_t size = strlen(r->name);
		const ProtobufCFieldDescriptor *d =
			protobuf_c_message_descriptor_get_field_by_name(type, r->name);
		if (!strcmp(name, r->name)) {
			accepted_text(d, r, french, out);
			return true;
		}
		if (strncmp(name, r->name, size) != 0 || name[size] != '.'
		    || d->type != PROTOBUF_C_TYPE_MESSAGE) {
			r++;
			continue;
		}
		name += size + 1;
		type = d->descriptor;
		r = message_rules(type);
	}
	return false;
}

/* Returns the name by which users give a field of an event, or NULL if only programs give it. */
static const char *find_typed_name(const struct kind *k, const char *field, bool french,
				   char room[FIELD_NAME_SIZE])
{
	const char *accepted, *own = value_own_name(field, false, &accepted);
	if (!strcmp(field, "results"))
		return french ? "en_panne" : STATED_FAILED;
	if (k->tag == TRAC__EVENT__BODY_TESTED || !strcmp(field, "commitment"))
		return NULL;
	if (!strcmp(field, "medium"))
		return french ? "disque, disque.type" : "disk, medium.type";
	if (!strcmp(field, "device_type"))
		return "type";
	if (french)
		return field_name_french(field, room);
	return own ? own : field;
}

void explain_list_fields(const struct kind *k, const struct action_type *action, bool french,
			 struct buffer *out)
{
	char room[FIELD_NAME_SIZE];
	if (action && action->takes_due)
		write_format(out, "%s, ", french ? "échéance" : ANSWER_DUE);
	if (action && action->takes_shelf)
		write_format(out, "%s, ", french ? "étagère" : ANSWER_SHELF);
	for (const struct field_rule *r = k->field; r->name; r++) {
		const char *name = find_typed_name(k, r->name, french, room);
		if (name && !(action && action->field && !strcmp(r->name, action->field)))
			write_format(out, "%s, ", name);
	}
	write_format(out, "date, note, lot, %s", french ? "marque" : "maker");
}

static json_t *field_json(const ProtobufCFieldDescriptor *d, const struct field_rule *r)
{
	char accepted[WORDS_ROOM], french[FIELD_NAME_SIZE];
	accepted_text(d, r, false, accepted);
	field_french(r->name, french);
	return json_pack("{s:s, s:s, s:b, s:b, s:s}", "name", r->name, "name_fr", french,
			 "required", (int)r->required,
			 "list", d->label == PROTOBUF_C_LABEL_REPEATED, "accepted", accepted);
}

static int print_kind_json(struct context *c, const struct kind *k, struct fault *f)
{
	json_t *list = json_array();
	for (const struct field_rule *r = k->field; r->name; r++) {
		json_array_append_new(list, field_json(
			protobuf_c_message_descriptor_get_field_by_name(kind_body_type(k), r->name),
			r));
	}
	return json_print(c->out, json_pack("{s:s, s:s, s:s, s:b, s:s?, s:o}", "kind", k->name,
					    "name_fr", k->name_fr, "label", k->label,
					    "needs_device", (int)k->needs_device, "example",
					    example_of(k), "fields", list), f);
}

/* The command line that records it; nothing if there is no example. */
static void print_example(FILE *out, const struct kind *k, bool french, const char *indent)
{
	const char *example = example_of(k);
	char typed[EXAMPLE_ROOM];
	if (example)
		fprintf(out, "%strac record %s %s\n", indent, french ? kind_typed(k) : k->name,
			french ? example_french(k, example, typed) : example);
}

static void print_title(struct context *c, const struct kind *k)
{
	if (c->french)
		fprintf(c->out, _("%s (event name in French: %s, in English: "
				  "%s)\n"), k->label_fr, k->name_fr, k->name);
	else
		fprintf(c->out, "%s (%s): %s\n", k->name, k->name_fr, k->label);
	fprintf(c->out, "%s\n\n", k->needs_device
		? _("This event requires a device: specify serial and maker, imei, uuid, label or "
		    "another identifier.")
		: _("This event does not require a device. To name one, specify serial and maker, "
		    "imei, uuid, label or another identifier."));
}

/* The level of a wipe, and the other details, are needed only in strict mode. */
static bool is_needed(const struct kind *k, const struct action_type *action,
		      const struct field_rule *r)
{
	return r->required && !r->is_detail && !action_implies(k, action, r->name);
}

/* The names of the session's language come first. */
static int print_kind(struct context *c, const struct kind *k, const struct action_type *action,
		      struct fault *f)
{
	char accepted[WORDS_ROOM], french[FIELD_NAME_SIZE];
	struct text_table t;
	if (!action)
		print_title(c, k);
	table_start(&t);
	table_column(&t, _("FIELD"), COLUMN_LEFT);
	table_column(&t, c->french ? _("IN ENGLISH") : _("IN FRENCH"), COLUMN_LEFT);
	table_column(&t, _("NEEDED"), COLUMN_LEFT);
	table_column(&t, _("ACCEPTED"), COLUMN_WRAP);
	for (const struct field_rule *r = k->field; r->name; r++) {
		const ProtobufCFieldDescriptor *d =
			protobuf_c_message_descriptor_get_field_by_name(kind_body_type(k), r->name);
		accepted_text(d, r, c->french, accepted);
		field_french(r->name, french);
		table_line(&t);
		table_cell(&t, "%s", c->french ? french : r->name);
		table_cell(&t, "%s", c->french ? r->name : french);
		table_cell(&t, "%s", is_needed(k, action, r) ? _("yes") : "");
		table_cell(&t, "%s", accepted);
	}
	if (table_print(&t, c->out, f) < 0)
		return -1;
	if (example_of(k) && !action) {
		fprintf(c->out, "\n%s\n", _("Example:"));
		print_example(c->out, k, c->french, "  ");
	}
	if (k->tag == TRAC__EVENT__BODY_TESTED)
		fprintf(c->out, "\n%s\n",
			_("Instead of these fields, write passed, or the functions "
			  "that do not work: failed=keyboard,battery"));
	if (action && action->takes_due)
		fprintf(c->out, "\n%s\n",
			_("To state when the device is to come back, write due=DATE."));
	if (action && action->takes_shelf)
		fprintf(c->out, "\n%s\n",
			_("To state where the device is kept, write shelf=NAME."));
	fprintf(c->out, "\n%s\n",
		_("Every action also accepts date, note, commune, lot, operator, "
		  "agreement and id, and these\nfields of the device: type, "
		  "model, year, cpu, memory, grade."));
	return 0;
}

/* --- all kinds; in English it is doc/vocabulary.md, generated by `make texts` --- */

static const char page_head[] = N_(
	"# The vocabulary\n\n"
	"This page lists every kind of event and its fields, for people who record events from\n"
	"the command line or from a program. It is generated by `make texts`; do not edit "
	"it.\n\n"
	"Each kind is listed under its English name, followed by its French name. Bold fields are\n"
	"required with `--strict`; `trac record --help ACTION` shows those that are always needed.\n"
	"You can type names and values in either language, with or without accents.\n"
	"Files are always written in English. A test records every example.\n\n"
	"Dates, numbers and codes are accepted in their usual forms: 12/03/2026, 12 mars 2026,\n"
	"12,50 €, 256 GB, 81 %, 2a, 213 103 956 00011. An ambiguous value is rejected. Some\n"
	"fields have a second name that uses everyday units, such as euros instead of cents.\n\n"
	"Every event also accepts `date`, `commune`, `lot`, `operator` (a role, never a name),\n"
	"`agreement` and `id`. An event about a device also accepts its identifiers, such as\n"
	"`serial` with `maker`, `imei`, `uuid`, `label`, or `asset_tag` with `scope`.\n");

static void page_title(const struct context *c, const struct kind *k)
{
	if (c->french)
		fprintf(c->out, _("\n"
				  "## %s\n\n"
				  "This event is named *%s* in French and *%s* in English.%s\n"
				  "\n"), k->label_fr, k->name_fr,
			k->name, k->needs_device ? "" : _(" The device is optional."));
	else
		fprintf(c->out, "\n## %s\n\n*%s*: %s, en français %s.%s\n\n", k->name, k->name_fr,
			k->label, k->label_fr, k->needs_device ? "" : " The device is optional.");
	fprintf(c->out, "%s\n| --- | --- | --- |\n", c->french ? _("| field | in English | accepted |")
		: "| field | in French | accepted |");
}

static void page_kind(const struct context *c, const struct kind *k)
{
	char accepted[WORDS_ROOM], french[FIELD_NAME_SIZE];
	page_title(c, k);
	for (const struct field_rule *r = k->field; r->name; r++) {
		accepted_text(protobuf_c_message_descriptor_get_field_by_name(kind_body_type(k),
									      r->name),
			      r, c->french, accepted);
		field_french(r->name, french);
		fprintf(c->out, r->required ? "| **%s** | %s | %s |\n" : "| %s | %s | %s |\n",
			c->french ? french : r->name, c->french ? r->name : french, accepted);
	}
	if (example_of(k))
		fputc('\n', c->out);
	print_example(c->out, k, c->french, "    ");
}

static int print_page(struct context *c)
{
	fputs(_(page_head), c->out);
	for (unsigned i = 0; i < KIND_COUNT; i++)
		page_kind(c, kind_at(i));
	return 0;
}

int explain_kind(struct context *c, const char *topic, struct fault *f)
{
	if (!strcmp(topic, "all"))
		return print_page(c);
	const struct action_type *action;
	const struct kind *k = statement_find_kind(topic, &action, f);
	if (!k)
		return fault_set(f, FAULT_USAGE,
				 "unknown kind of event \"%.60s\". To list the "
				 "kinds, run trac record --help",
				 topic);
	return c->json ? print_kind_json(c, k, f) : print_kind(c, k, action, f);
}
