/* Converts a table of indicators to JSON. */
#include <string.h>

#include "cli/core/indicators/indicators.h"
#include "cli/core/output/json.h"

const char *group_part(const char *group, unsigned i, char out[MEMBER_NAME_MAX + 1])
{
	const char *end = strchrnul(group, GROUP_SEPARATOR);
	for (; i > 0 && *end; i--) {
		group = end + 1;
		end = strchrnul(group, GROUP_SEPARATOR);
	}
	snprintf(out, MEMBER_NAME_MAX + 1, "%.*s", i > 0 ? 0 : (int)(end - group), group);
	return out;
}

const char *group_joined(const char *group, char out[2 * GROUP_NAME_SIZE])
{
	char *to = out;
	for (const char *at = group; *at; at++) {
		if (*at == GROUP_SEPARATOR) {
			memcpy(to, " / ", 3);
			to += 3;
		} else {
			*to++ = *at;
		}
	}
	*to = '\0';
	return out;
}

/* {"month": "2026-03", "department": null} */
static json_t *groups_json(const struct asked_room *asked, const char *group)
{
	char name[MEMBER_NAME_MAX + 1];
	json_t *j = json_object();
	for (unsigned i = 0; i < asked->dimension_count; i++)
		json_object_set_new(j, asked->dimension[i]->word,
				    json_text(group_part(group, i, name)));
	return j;
}

static json_t *shown_json(const struct indicator_table *a, const struct shown *s)
{
	const bool grouped = a->asked.dimension_count > 0;
	char text[NUMBER_TEXT], group[2 * GROUP_NAME_SIZE];
	json_t *j = json_pack("{s:o, s:o, s:o, s:s, s:o, s:I, s:o}", "id", json_text(s->id),
			      "label", json_text(s->label), "group",
			      grouped ? json_text(group_joined(s->group, group)) : json_null(),
			      "unit", unit_name(s->unit), "value", json_text(shown_plain(s, text)),
			      "numerator", (json_int_t)(s->numerator - s->withdrawn), "denominator",
			      s->divided ? json_integer((json_int_t)s->denominator) : json_null());
	json_object_set_new(j, "status", json_string(figure_status_name(s->status)));
	json_object_set_new(j, "unattributed", json_integer((json_int_t)s->unattributed));
	if (j && s->unit == UNIT_PERCENT)
		json_object_set_new(j, "percent", json_text(text));
	if (j && grouped)
		json_object_set_new(j, "groups", groups_json(&a->asked, s->group));
	json_object_set_new(j, "at_most", json_text(shown_at_most(s, text)));
	return j;
}

json_t *indicators_json(const struct indicator_table *a)
{
	const Trac__IndicatorReply *r = a->reply;
	json_t *list = json_array(), *horizon = json_array();
	for (unsigned i = 0; i < a->count; i++)
		json_array_append_new(list, shown_json(a, &a->shown[i]));
	for (size_t i = 0; i < r->n_horizon; i++) {
		json_array_append_new(horizon, json_pack("{s:o, s:I, s:I}", "log",
							 json_text(r->horizon[i]->origin), "known",
							 (json_int_t)r->horizon[i]->size, "held",
							 (json_int_t)r->horizon[i]->held));
	}
	json_t *all =
		json_pack("{s:o, s:I, s:o, s:o, s:I, s:I, s:i, s:i, s:o}", "figures", list,
			  "not_said_to_whom", (json_int_t)a->unattributed, "unattributed",
			  r->has_all_unattributed ? json_integer((json_int_t)r->all_unattributed)
						  : json_null(),
			  "computed", json_time(r->computed_ms, 0), "entries",
			  (json_int_t)a->entries, "missing", (json_int_t)a->missing, "reporting",
			  (int)r->reporting, "known", (int)r->known, "horizon", horizon);
	json_object_set_new(all, "declared_by_authority", json_integer((json_int_t)r->declared));
	reach_complete_json(&a->reach, a->missing > 0, all);
	return all;
}
