/*
 * trac search: finds identifiers by their beginning, by similar appearance or by any part, and
 * devices by what is said of them; and suggests what may be meant where a lookup finds nothing.
 */
#include "cli/commands/search.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cli/core/client/client.h"
#include "cli/core/contacts/contacts.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/parties/parties.h"
#include "cli/core/provenance/provenance.h"
#include "cli/render/brief.h"
#include "cli/render/completeness.h"
#include "cli/terminal/verb.h"
#include "cli/terminal/wrap.h"
#include "proto/base/bytes.h"
#include "proto/base/limits.h"
#include "proto/base/shell.h"
#include "proto/ident/ident.h"
#include "proto/wire/unpack.h"
#include "store/private/remark_search.h"

/* So many identifiers are shown with their devices: each is one more question to tracd. */
#define EXPLAINED_MAX 20
/* One screenful; trac search lists all. */
#define SUGGESTED_MAX 10
#define MISTAKES_SHOWN 3

/* --- suggestions: identifiers one mistake away come first --- */

/* NULL: no match, or no answer. */
static Trac__Reply *suggest_ask(struct context *c, const char *query, bool look_alikes)
{
	struct fault ignored;
	char typed[TEXT_MAX + 1];
	Trac__Reply *r = search_ask(c->home, query, look_alikes, NULL, &ignored);
	size_t kept = 0;
	/* A hub that has just become reachable may know the very number that was not found. */
	ident_query(query, typed);
	for (size_t i = 0; r && i < r->search->n_value; i++) {
		if (strcmp(r->search->value[i], typed) != 0)
			r->search->value[kept++] = r->search->value[i];
	}
	if (r && (r->search->n_value = kept) == 0) {
		unpack_free(r);
		r = NULL;
	}
	return r;
}

static void find_mistakes(struct context *c, const char *query, struct mistakes *m)
{
	struct client client;
	struct fault ignored;
	*m = (struct mistakes){ 0 };
	if (client_open(&client, c->home, &ignored) < 0)
		return;
	identifier_find_mistakes(&client, query, false, m);
	m->count = m->count < MISTAKES_SHOWN ? m->count : MISTAKES_SHOWN;
	client_close(&client);
}

static void print_list(struct context *c, const char *text, const Trac__SearchReply *s)
{
	struct buffer list;
	buffer_init(&list, (SUGGESTED_MAX + 1) * 256);
	for (size_t i = 0; i < s->n_value && i < SUGGESTED_MAX; i++)
		write_format(&list, "%s%s", i ? ", " : "", safe(s->value[i]));
	if (s->more || s->n_value > SUGGESTED_MAX)
		write_format(&list, ", ...");
	write_u8(&list, '\0');
	fprintf(c->out, text, list.failed ? "..." : (char *)list.data);
	buffer_clear(&list);
}

/* Proposes a whole identifier, with what to type for it. */
static void propose(struct context *c, const char *value)
{
	fprintf(c->out, _("Did you mean %s?"), safe(value));
	fprintf(c->out, "  %s\n", shell_command("trac show %s", value).text);
}

/* What is left of a worn label is in one identifier, or in several. */
static bool propose_inside(struct context *c, const char *query)
{
	struct search_inside inside;
	search_inside(c->home, query, &inside);
	if (inside.found.n_value > MISTAKES_MAX)
		print_list(c, _("Identifiers that contain this text: %s\n"), &inside.found);
	for (size_t i = 0; i < inside.found.n_value && inside.found.n_value <= MISTAKES_MAX; i++)
		propose(c, inside.found.value[i]);
	return inside.found.n_value > 0;
}

/* What was typed may be said of devices. */
static bool propose_words(struct context *c, const char *query)
{
	struct search_inside words;
	search_words(c->home, query, &words);
	if (words.found.n_value == 1)
		propose(c, words.found.value[0]);
	else if (words.found.n_value)
		print_list(c, _("Devices whose maker, model, system, donor, lot or shelf matches this text: %s\n"),
			      &words.found);
	return words.found.n_value > 0;
}

bool suggest_print(struct context *c, const char *query)
{
	struct mistakes m;
	find_mistakes(c, query, &m);
	bool any = m.count > 0;
	for (unsigned i = 0; i < m.count; i++)
		propose(c, m.value[i]);
	for (int look_alikes = !m.count; look_alikes >= 0; look_alikes--) {
		Trac__Reply *r = suggest_ask(c, query, look_alikes);
		if (!r)
			continue;
		if (!any || r->search->n_value > 1) {
			/* else it was proposed already */
			const Trac__SearchReply *s = r->search;
			if (s->n_value == 1)
				propose(c, s->value[0]);
			else
				print_list(c, look_alikes ? _("Similar identifiers: %s\n")
					   : _("Identifiers that begin with this text: %s\n"), s);
		}
		any = true;
		unpack_free(r);
	}
	return any || propose_inside(c, query) || propose_words(c, query);
}

void suggest_json(struct context *c, const char *query, json_t *to)
{
	static const char *const name[] = { "begin_so", "look_alikes" };
	struct mistakes m;
	json_t *near = json_array();
	find_mistakes(c, query, &m);
	for (unsigned i = 0; i < m.count; i++)
		json_array_append_new(near, json_string(m.value[i]));
	json_object_set_new(to, "mistyped", near);
	for (int look_alikes = 1; to && look_alikes >= 0; look_alikes--) {
		Trac__Reply *r = suggest_ask(c, query, look_alikes);
		json_t *list = json_array();
		for (size_t i = 0; r && i < r->search->n_value; i++)
			json_array_append_new(list, json_string(r->search->value[i]));
		json_object_set_new(to, name[look_alikes], list);
		unpack_free(r);
	}
}

/* --- output --- */

/* Appends what has the identifier; nothing if tracd does not tell. */
static void write_bearer(struct context *c, struct client *client, const char *value,
			 struct buffer *out)
{
	struct query k;
	struct fault ignored;
	const struct brief b = { .view = &k.view, .french = c->french, .out = c->out };
	if (query_run(&k, &(struct query_request){ .client = client, .text = value }, &ignored)
	    == 0)
		brief_line(&b, out);
	query_clear(&k);
}

/* Prints the identifiers, and beside a few of them also what they are. */
static void print_values(struct context *c, const Trac__SearchReply *s)
{
	struct client client;
	struct fault ignored;
	bool few = s->n_value <= EXPLAINED_MAX && client_open(&client, c->home, &ignored) == 0;
	size_t widest = 0;
	for (size_t i = 0; i < s->n_value; i++) {
		size_t width = text_width(safe(s->value[i]), strlen(safe(s->value[i])));
		widest = width > widest ? width : widest;
	}
	for (size_t i = 0; i < s->n_value; i++) {
		const char *value = safe(s->value[i]);
		int gap = (int)(widest - text_width(value, strlen(value)) + 2);
		struct buffer text;
		buffer_init(&text, BRIEF_TEXT_MAX);
		if (few)
			write_bearer(c, &client, s->value[i], &text);
		fputs(value, c->out);
		if (text.used)
			fprintf(c->out, "%*s", gap, "");
		wrap_print(c->out, text_end(&text), (unsigned)widest + 2, (unsigned)widest + 2);
		buffer_clear(&text);
	}
	if (few)
		client_close(&client);
}

static void print_text(struct context *c, const Trac__SearchReply *s, const char *text, bool like)
{
	if (!s->n_value)
		return;
	if (!c->quiet && like)
		fprintf(c->out, dngettext("trac", "%zu identifier looks like \"%s\":\n",
					  "%zu identifiers look like \"%s\":\n", s->n_value),
			s->n_value, safe(text));
	else if (!c->quiet)
		fprintf(c->out, dngettext("trac", "%zu identifier begins with \"%s\":\n",
					  "%zu identifiers begin with \"%s\":\n", s->n_value),
			s->n_value, safe(text));
	print_values(c, s);
	if (s->more && !c->quiet)
		fprintf(c->out, _("There are more matches than are shown. Type a longer text, or "
				  "add --after %s\n"),
			safe(s->value[s->n_value - 1]));
}

/* Prints the devices of which the words are said; false if there are none. */
static bool print_words(struct context *c, const char *text, bool above)
{
	struct search_inside s;
	search_words(c->home, text, &s);
	if (!s.found.n_value)
		return false;
	if (above)
		fputc('\n', c->out);
	if (!c->quiet)
		fprintf(c->out, dngettext("trac", "%zu device matches by maker, model, system, "
						  "donor, lot or shelf:\n",
					  "%zu devices match by maker, model, system, donor, lot or shelf:\n",
					  s.found.n_value), s.found.n_value);
	print_values(c, &s.found);
	if (s.found.more && !c->quiet)
		fputs(_("There are more matches than are shown. Type a longer text.\n"), c->out);
	return true;
}

static json_t *words_json(struct context *c, const char *text)
{
	struct search_inside s;
	json_t *list = json_array();
	search_words(c->home, text, &s);
	for (size_t i = 0; i < s.found.n_value; i++)
		json_array_append_new(list, json_string(s.value[i]));
	return list;
}

/* Prints the devices whose notes or reservations have the words, or adds them to `json`. Returns
 * false if there are none. */
static bool print_remarks(struct context *c, const char *text, json_t *json)
{
	struct found_remarks found;
	struct fault ignored;                  /* identifiers are found without the database */
	const int rc = remarks_search(c->home, text, &found, &ignored);
	const unsigned count = rc < 0 ? 0 : found.count;
	if (count && !json && !c->quiet)
		fprintf(c->out, "%s%s\n", _("In notes and reservations"), _(":"));
	for (unsigned i = 0; i < count; i++) {
		if (json)
			json_array_append_new(json, json_string(found.device[i]));
		else
			fprintf(c->out, "%s  %s\n", safe(found.device[i]), safe(found.text[i]));
	}
	if (count && found.has_more && !json && !c->quiet)
		fputs(_("There are more matches than are shown. Type a longer text.\n"), c->out);
	found_remarks_clear(&found);
	return count > 0;
}

/* Prints the devices that this workshop handed over to somebody of that name, or adds them to the
 * object `json`. Returns false if there are none. */
static bool print_recipients(struct context *c, const char *text, json_t *json)
{
	struct party_matches found;
	struct fault why;
	char day[TIME_TEXT], words[FAULT_TEXT_MAX];
	if (strpbrk(text, "0123456789"))
		return false;
	if (parties_search_recipients(&found, c->home, text, &why) < 0)
		wrap_format(c->err, _("warning: %s: %s\n"), _("the recipient cannot be read"),
			    safe_sentence(lang_fault(&why, words)));
	if (found.count && json)
		json_object_set_new(json, "recipients", json_array());
	else if (found.count && !c->quiet)
		fprintf(c->out, "%s%s\n", _("Handed over"), _(":"));
	for (unsigned i = 0; i < found.count; i++) {
		const struct party_match *m = &found.at[i];
		if (json)
			json_array_append_new(json_object_get(json, "recipients"),
					      json_text(m->device));
		else
			fprintf(c->out, "%s  %s  %s\n", safe(m->device),
				date_text(m->day_ms, 0, c->french, day), safe(m->name));
	}
	if (found.has_more && !json && !c->quiet)
		fputs(_("There are more matches than are shown. Type a longer text.\n"), c->out);
	free(found.at);
	return found.count > 0;
}

/* Prints what has the text inside; false if nothing does. */
static bool print_inside(struct context *c, const char *text)
{
	struct search_inside s;
	search_inside(c->home, text, &s);
	if (!s.found.n_value)
		return false;
	if (!c->quiet)
		fprintf(c->out, dngettext("trac", "%zu identifier contains \"%s\":\n",
					  "%zu identifiers contain \"%s\":\n", s.found.n_value),
			s.found.n_value, safe(text));
	print_values(c, &s.found);
	if (s.found.more && !c->quiet)
		fputs(_("There are more matches than are shown. Type a longer text.\n"), c->out);
	return true;
}

/* Adds the identifiers that contain the text to a JSON object, if there are any. */
static void add_inside(struct context *c, const char *text, json_t *to)
{
	struct search_inside s;
	search_inside(c->home, text, &s);
	if (!s.found.n_value)
		return;
	json_t *list = json_array();
	for (size_t i = 0; i < s.found.n_value; i++)
		json_array_append_new(list, json_string(s.value[i]));
	json_object_set_new(to, "inside",
			    json_pack("{s:o, s:b}", "values", list, "more", (int)s.found.more));
}

/* --- the verb --- */

/* The whole serial of a disk may be kept in another form: it is then shown as it was typed. */
static Trac__Reply *ask(const char *home, const char *text, bool like, const char *after,
			struct fault *f)
{
	char value[IDENT_READINGS_MAX][TEXT_MAX + 1];
	struct fault ignored;
	Trac__Reply *r = search_ask(home, text, like, after, f);
	const unsigned readings = r && !like && !after ? ident_readings(text, value) : 0;
	for (unsigned k = 0; k < readings && !r->search->n_value; k++) {
		Trac__Reply *other = search_ask(home, value[k], false, NULL, &ignored);
		if (!other)
			break;
		unpack_free(r);
		r = other;
		for (size_t i = 0; i < r->search->n_value; i++) {
			if (!strcmp(r->search->value[i], value[k]))
				r->search->value[i] = (char *)text;
		}
	}
	return r;
}

static bool is_text(const char *text)
{
	return !text || (strlen(text) <= TEXT_MAX && text_is_clean(text, strlen(text)));
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const char *text = a->operand[0], *after = given(a, "after");
	bool like = given(a, "like");
	if (!is_text(text) || !is_text(after))
		return fault_set(f, FAULT_USAGE, "the search text must be plain text of at most %d "
						 "bytes",
				 TEXT_MAX);
	Trac__Reply *r = ask(c->home, text, like, after, f);
	if (!r)
		return -1;
	int rc = 0;
	struct reach reach = reach_of_reply(r);
	/* A search proves nothing, so only one hub is asked. */
	reach.limited &= reach.hub_count == 0 || reach.has_all_logs;
	if (!c->json)
		reach_print(&reach, c->err);
	const bool asks_words = !like && !after && (!r->search->n_value || search_is_words(text));
	json_t *devices = c->json && asks_words ? words_json(c, text) : NULL;
	bool found = json_array_size(devices) > 0;
	if (c->json) {
		/* devices: found by words, or NULL */
		const Trac__SearchReply *s = r->search;
		json_t *list = json_array();
		for (size_t i = 0; i < s->n_value; i++)
			json_array_append_new(list, json_string(s->value[i]));
		json_t *all = json_pack("{s:o, s:b}", "values", list, "more", (int)s->more);
		reach_complete_json(&reach, false, all);
		if (devices)
			json_object_set_new(all, "devices", devices);
		json_t *noted = json_array();
		if (asks_words && print_remarks(c, text, noted)) {
			json_object_set(all, "notes", noted);
			found = true;
		}
		json_decref(noted);
		found |= asks_words && print_recipients(c, text, all);
		if (asks_words && !s->n_value && !found)
			add_inside(c, text, all);
		rc = json_print(c->out, all, f);
	} else
		print_text(c, r->search, text, like);
	if (!c->json && asks_words) {
		found = print_words(c, text, r->search->n_value > 0);
		found |= print_recipients(c, text, NULL);
		found |= print_remarks(c, text, NULL);
	}
	const bool none = rc == 0 && !r->search->n_value && !found;
	if (none && (c->json || like || after || !print_inside(c, text)))
		rc = fault_set(f, FAULT_ABSENT, like ? "no identifier on this node looks like "
						       "\"%s\""
			       : c->json || after ? FAULT_WORDS(
				"no identifier on this node begins with \"%s\"")
			       : FAULT_WORDS("no identifier on this node contains \"%s\". If a "
					     "character may have been misread, try trac search "
					     "--like"),
					     text);
	unpack_free(r);
	return rc;
}

static const struct option_row option[] = {
	{ "like", 'l', NULL, false, N_("find identifiers that look like TEXT, such as with the "
				       "letter O for the digit 0") },
	{ "after", 0, "VALUE", false, N_("continue the list after this identifier") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_search = {
	.name = "search", .operands = "TEXT",
	.summary = N_("find devices by a part of an identifier, maker, model, donor, recipient or lot"),
	.manual = N_("Prints up to 100 identifiers that begin with TEXT or, if nothing matches, "
		     "that contain it.\n"
		     "Characters that are easily confused sort together: O and 0; I, L and 1; S "
		     "and 5; B and 8;\n"
		     "Z and 2. If there are at most 20 matches, each is shown with its device. A "
		     "similar\n"
		     "identifier is only a suggestion, and is never treated as the same device.\n"
		     "Devices whose maker, model, system, donor, lot or shelf matches TEXT are listed next, "
		     "unless TEXT\n"
		     "is one word with a digit and begins an identifier. That search uses only this "
		     "node's events.\n"
		     "With the scope \"own\", a TEXT that looks like an identifier is also sent to "
		     "a hub.\n\n"
		     "Example:\n"
		     "  trac search 5CD12"),
	.json = "{\"values\": [string], \"more\": bool, \"devices\": [string] by maker, model, donor or\n"
		" lot; absent where only identifiers are looked for,\n"
		" \"notes\": [string] devices by their notes and reservations; absent if none,\n"
		" \"recipients\": [string] devices by their recipient's name; absent if none,\n"
		" \"inside\": {\"values\": [string], \"more\": bool} identifiers that contain "
		"TEXT;\n"
		" present only if nothing else matches, and the exit status is then still 1,\n"
		" " COMPLETE_JSON "}",
	.option = option, .least = 1, .most = 1, .paged = true, .run = run,
};
