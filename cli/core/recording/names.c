/* Gives codes to the names in new events, and keeps only those that a recorded event has. */
#include <string.h>

#include "cli/core/recording/internal.h"

/* A new name is stored only if there is space for its event. */
const char *batch_code_name(void *batch, const char *name, struct fault *f)
{
	struct batch *b = batch;
	const struct people_row *known;
	const int is_known = people_get(&b->people, name, &known, f);
	if (!is_known && b->options.is_dry_run)
		return name;
	if (is_known < 0 || (!is_known && batch_check_space(b, f) < 0))
		return nullptr;
	struct private_db *db = is_known ? nullptr : batch_begin_unflushed(b);
	const char *code = people_code(&b->people, name, f);
	batch_end_unflushed(db);
	return code && !is_known && fields_add(&b->queue->new_names, "", code, f) < 0 ? nullptr
										      : code;
}

void names_keep(struct batch *b, struct span events)
{
	struct fields *codes = &b->queue->new_names;
	for (unsigned i = 0; i < codes->count;) {
		const char *code = codes->at[i].value;
		if (!memmem(events.data, events.size, code, strlen(code))) {
			i++;
			continue;
		}
		if (b->options.reports_names)
			people_say_new(&b->people, code);
		fields_drop_at(codes, i);
	}
}

void names_discard(struct batch *b)
{
	struct fields *codes = &b->queue->new_names;
	struct fault ignored; /* The caller reports why the events are not recorded. */
	for (unsigned i = 0; i < codes->count; i++)
		people_discard(&b->people, codes->at[i].value, &ignored);
	fields_clear(codes);
}
