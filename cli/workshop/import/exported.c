/* Converts exported events into the form that trac import records. */
#include "cli/workshop/import/exported.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/fields/fields.h"
#include "cli/core/output/json.h"
#include "proto/calendar/commune.h"
#include "proto/event/event.h"

json_t *exported_parse(const char *text, size_t size)
{
	static const char mark[] = "\"identifiers\"";
	if (!memmem(text, size, mark, sizeof mark - 1))
		return NULL;
	json_t *line = json_loadb(text, size, JSON_REJECT_DUPLICATES, NULL);
	if (*text_in(line, "reference") && json_object_get(line, "body")
	    && json_is_array(json_object_get(line, "identifiers")))
		return line;
	json_decref(line);
	return NULL;
}

bool exported_is_cursor(const char *text, size_t size)
{
	static const char mark[] = "\"cursor\"";
	if (!memmem(text, size, mark, sizeof mark - 1))
		return false;
	json_t *line = json_loadb(text, size, JSON_REJECT_DUPLICATES, NULL);
	const bool is_cursor = json_object_size(line) == 1u + !!json_object_get(line, "restarted")
			       && *text_in(line, "cursor");
	json_decref(line);
	return is_cursor;
}

/* --- identifiers: an event has one maker for all serials, and one scope for all tags --- */

/* The field that holds the scope of that identifier; NULL: it has none. */
static const char *scope_field(const json_t *ident)
{
	const char *kind = text_in(ident, "kind");
	if (!strcmp(kind, "label") || !strcmp(kind, "asset_tag"))
		return "scope";
	const bool has_maker = !strcmp(kind, "serial") || !strcmp(kind, "board_serial")
			       || !strcmp(kind, "chassis_serial");
	return has_maker ? "maker" : NULL;
}

/* The author's own labels become those of the importing workshop. */
static const char *scope_of(const json_t *ident, const char *author)
{
	const char *scope = text_in(ident, "scope");
	return !strcmp(text_in(ident, "kind"), "label") && !strcmp(scope, author) ? "" : scope;
}

/* Adds the identifier to the event, unless it needs another scope than an earlier one. */
static bool add_identifier(json_t *event, json_t *scopes, const json_t *ident, const char *author)
{
	const char *field = scope_field(ident), *kind = text_in(ident, "kind");
	const char *scope = scope_of(ident, author);
	if (field && json_object_get(scopes, field) && strcmp(text_in(scopes, field), scope) != 0)
		return false;
	if (field)
		json_object_set_new(scopes, field, json_string(scope));
	if (field && *scope)
		json_object_set_new(event, field, json_string(scope));
	if (!json_is_array(json_object_get(event, kind)))
		json_object_set_new(event, kind, json_array());
	json_array_append(json_object_get(event, kind), json_object_get(ident, "value"));
	return true;
}

static json_t *link_side(const json_t *ident, const char *author)
{
	json_t *side = json_pack("{s:s, s:s}", "kind", text_in(ident, "kind"), "value",
				 text_in(ident, "value"));
	if (scope_field(ident) && *scope_of(ident, author))
		json_object_set_new(side, scope_field(ident), json_string(scope_of(ident, author)));
	return side;
}

static void add_link(json_t *events, const json_t *line, const json_t *a, const json_t *b,
		     json_t *linked)
{
	const char *author = text_in(line, "author");
	json_t *link = json_pack("{s:s, s:s, s:o, s:o}", "kind", "identity_linked", "direction",
				 "link", "a", link_side(a, author), "b", link_side(b, author));
	char *text = json_dumps(link, JSON_COMPACT);
	if (text && !json_object_get(linked, text)) {
		json_object_set_new(linked, text, json_true());
		json_object_set(link, "date", json_object_get(line, "time"));
		json_object_set(link, "commune", json_object_get(line, "commune"));
		json_array_append(events, link);
	}
	free(text);
	json_decref(link);
}

/* Adds the identifiers to the first of the events, and appends the links. */
static void add_identifiers(json_t *events, const json_t *line, json_t *linked)
{
	const json_t *all = json_object_get(line, "identifiers");
	json_t *scopes = json_object();
	unsigned count = 0;
	for (size_t i = 0; i < json_array_size(all); i++) {
		const json_t *ident = json_array_get(all, i);
		if (count < EVENT_IDENTIFIERS_MAX
		    && add_identifier(json_array_get(events, 0), scopes, ident,
				      text_in(line, "author")))
			count++;
		else
			add_link(events, line, json_array_get(all, 0), ident, linked);
	}
	json_decref(scopes);
}

/* --- the event --- */

static json_t *attachments_of(const json_t *line)
{
	const json_t *all = json_object_get(line, "attachments");
	json_t *list = json_array();
	for (size_t i = 0; i < json_array_size(all); i++) {
		const json_t *one = json_array_get(all, i),
			     *size = json_object_get(one, "size_bytes");
		json_array_append_new(list,
				      size ? json_sprintf("%s:%lld:%s", text_in(one, "sha256"),
							  (long long)json_integer_value(size),
							  text_in(one, "media_type"))
					   : json_string(text_in(one, "sha256")));
	}
	return list;
}

/* An export leaves out the situation and the département of a household. */
static void complete_hand_over(json_t *event)
{
	char department[4];
	commune_department(text_in(event, "commune"), department);
	if (!json_object_get(event, "public"))
		json_object_set_new(event, "public", json_string("not_known"));
	if (!json_object_get(event, "department"))
		json_object_set_new(event, "department", json_string(department));
}

json_t *exported_events(const json_t *line, const struct registry *members, const char *self,
			json_t *linked, struct fault *f)
{
	static const char *const kept[] = { "kind", "id", "commune", "lot", "agreement" };
	const char *author = text_in(line, "author"), *kind = text_in(line, "kind");
	if (strcmp(author, self) != 0 && registry_by_name(members, author)) {
		fault_set(f, FAULT_INPUT,
			  "this event cannot be imported, because the member %s already recorded "
			  "it in this network. Create the file again with only your own events "
			  "(trac export events --member NAME), and import that file",
			  author);
		return NULL;
	}
	json_t *events = json_array();
	if (json_is_false(json_object_get(line, "counted")))
		return events;
	json_t *event = json_object();
	json_array_append_new(events, event);
	json_object_update(event, json_object_get(line, "body"));
	for (size_t i = 0; i < sizeof kept / sizeof *kept; i++)
		json_object_set(event, kept[i], json_object_get(line, kept[i]));
	json_object_set(event, "date", json_object_get(line, "time"));
	json_object_set(event, FIELD_ESTIMATED, json_object_get(line, "estimated"));
	json_object_set_new(event, "attachment", attachments_of(line));
	if (!strcmp(kind, "made_available"))
		complete_hand_over(event);
	/* these name their devices in the body, or by the corrected event */
	if (strcmp(kind, "corrected") != 0 && strcmp(kind, "identity_linked") != 0)
		add_identifiers(events, line, linked);
	return events;
}
