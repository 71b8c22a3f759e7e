/* Remembers what was answered about a list, under the hash of its titles. */
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/workshop/lists/internal.h"

static int recall(const struct list_plan *plan, const char *topic, struct map *out, struct fault *f)
{
	char key[17];
	struct buffer text = { .max = MAP_BYTES_MAX + 1 };
	int rc = answer_recall(plan->request->home, topic, list_hash_titles(&plan->list, key),
			       &text, f);
	if (rc == 0 && text.used)
		rc = map_parse(out, &text, PRIVATE_PATH, f) < 0 ? -1 : 1;
	buffer_clear(&text);
	return rc;
}

int memory_recall_fields(const struct list_plan *plan, struct map *out, struct fault *f)
{
	return recall(plan, SAVED_MAP, out, f) < 0 ? -1 : 0;
}

static bool has_target(const struct fields *columns, const char *field)
{
	for (unsigned i = 0; is_field_of_all(field) || title_in_register(field, true); i++) {
		if (i == columns->count || !strcmp(columns->at[i].value, field))
			return i < columns->count;
	}
	return false;
}

/* A script imports a list of events as it did before, unless it repeats its mapping. */
int memory_recall_reading(struct list_plan *plan, struct fault *f)
{
	const char *kind = fields_value(&plan->map.fixed, "kind");
	struct map before = { 0 };
	/* A dry run also works without a node, and a failure only repeats the questions. */
	const int is_known = recall(plan, SAVED_READING, &before, &(struct fault){ 0 }) > 0;
	const bool was_register = fields_value(&before.fixed, "kind") != NULL;
	plan->reading.is_remembered = is_known
				      && (was_register ? !kind || !strcmp(kind, KIND_REGISTER)
						       : plan->request->is_attended);
	for (unsigned i = before.column.count; i-- > 0;) {
		if (has_target(&plan->map.column, before.column.at[i].value))
			fields_drop_at(&before.column, i);
	}
	int rc = plan->reading.is_remembered ? map_complete(&plan->map, &before, f) : 0;
	if (rc == 0)
		rc = plan->reading.is_remembered && (before.column.count || was_register);
	map_clear(&before);
	return rc;
}

/* A person has confirmed each column, whereas a script has confirmed only those that it maps. */
static void write_columns(const struct list_plan *plan, struct buffer *out)
{
	const struct list *l = &plan->list;
	const struct map mapped = { .column = plan->map.column };
	map_write(&mapped, out);
	for (const struct column *c = l->column; c < l->column + l->columns; c++) {
		const bool is_proposed = c->passed ? c->passed == PASSED_UNKNOWN : c->is.is_mapped;
		if (plan->request->is_attended && plan->reading.is_register && c->filled
		    && is_proposed && !fields_value(&mapped.column, c->title)
		    && !strpbrk(c->title, "=>#\""))
			write_format(out, "%s -> %s\n", c->title, c->passed ? "-" : c->is.field);
	}
}

static void write_reading(const struct list_plan *plan, struct buffer *out)
{
	static const char *const kept[] = { MAP_UNDATED, MAP_WIPE_DATE, MAP_STRUCK };
	write_format(out, "%s\n", plan->reading.is_register ? "kind=" KIND_REGISTER : "#");
	write_columns(plan, out);
	for (size_t i = 0; i < sizeof kept / sizeof *kept; i++) {
		if (plan_setting(plan, kept[i]) && *plan_setting(plan, kept[i]))
			write_format(out, "%s=%s\n", kept[i], plan_setting(plan, kept[i]));
	}
}

/* The next list is of another day, and may be of another donor. */
static void write_fields(const struct fields *fixed, struct buffer *out)
{
	for (const struct field *one = fixed->at; one < fixed->at + fixed->count; one++) {
		if (!title_has_word(one->name, " date lot agreement ")
		    && strcmp(one->name, "donor") != 0)
			write_format(out, "%s=%s\n", one->name, one->value);
	}
}

static void store(const struct list_plan *plan, const char *topic, struct buffer *text)
{
	char key[17];
	if (text->used && !text->failed)
		answer_save(plan->request->home, topic, list_hash_titles(&plan->list, key),
			    text_end(text), &(struct fault){ 0 });
	buffer_clear(text);
}

void memory_store(const struct list_plan *plan)
{
	const struct lists_request *q = plan->request;
	const struct kind *k = list_kind(&plan->list);
	struct buffer reading = { .max = MAP_BYTES_MAX }, fields = reading;
	if (q->is_attended || plan->reading.is_register)
		write_reading(plan, &reading);
	/* The next list with these titles may be of devices that have arrived from a known
	 * donor. */
	if (q->answers && q->answers->fixed.count && !plan->reading.is_register
	    && !plan->reading.announces && k != kind_by_name("identified"))
		write_fields(&plan->list.fixed, &fields);
	store(plan, SAVED_READING, &reading);
	store(plan, SAVED_MAP, &fields);
}
