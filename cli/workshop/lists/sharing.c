/* Decides between several columns for one field. They share it if no row fills two of them. */
#include <string.h>

#include "cli/core/output/text.h"
#include "cli/workshop/lists/internal.h"

static bool has_same_field(const struct column *a, const struct column *b)
{
	return a != b && *a->is.field && !strcmp(a->is.field, b->is.field);
}

/* Returns the position of the line that maps a column. A line of a lower position has priority. */
static unsigned find_line(const struct list_plan *plan, const struct column *c)
{
	const struct fields *lines = &plan->map.column;
	struct buffer name = { .max = CSV_ROW_MAX };
	unsigned at = 0;
	column_write_name(&plan->list, c, &name);
	const char *own = text_end(&name);
	while (at < lines->count && !title_equal(lines->at[at].name, own))
		at++;
	buffer_clear(&name);
	return at;
}

/* Returns the first line that gives the field of a column to one that it overlaps, or UINT_MAX. */
static unsigned find_rival_line(const struct list_plan *plan, const struct column *c)
{
	const struct list *l = &plan->list;
	unsigned first = UINT_MAX;
	for (const struct column *other = l->column; other < l->column + l->columns; other++) {
		if (other->is.is_mapped && has_same_field(c, other) && list_overlaps(l, c, other)
		    && (c->passed || other->passed) && find_line(plan, other) < first)
			first = find_line(plan, other);
	}
	return first;
}

/* Two columns may have the two parts of a name, and each disk of a register may have its own. */
static bool may_overlap(const struct list *l, const struct column *c)
{
	const bool is_of_wipe = !strcmp(c->is.field, "wipe_result")
				|| !strcmp(c->is.field, "wiped_on");
	return c->is.is_mapped
	       && (!strcmp(c->is.field, "recipient")
		   || (is_of_wipe && list_kind(l) != kind_by_name("data_erased")));
}

/* Gives a further column of wipes to the next disk that has none. */
static void assign_next_disk(struct list *l, struct column *c)
{
	char field[FIELD_NAME_SIZE];
	for (unsigned disk = 2; c->passed && disk <= LIST_DISKS_MAX; disk++) {
		snprintf(field, sizeof field,
			 c->holds == HOLDS_DATE ? "wiped%u_on" : "wipe%u_result", disk);
		if (!list_column(l, field))
			list_assign(l, c, field);
	}
}

bool sharing_drop_displaced(struct list_plan *plan)
{
	const struct list *l = &plan->list;
	const unsigned typed = plan->request->answers ? plan->request->answers->column.count : 0;
	for (unsigned i = 0; i < l->columns; i++) {
		if (!l->column[i].is.is_mapped || may_overlap(l, &l->column[i]))
			continue;
		const unsigned own = find_line(plan, &l->column[i]),
			       rival = find_rival_line(plan, &l->column[i]);
		/* Of two lines in the file, the one for the first column counts. */
		if (rival >= own || own == plan->map.column.count
		    || (rival >= typed && own < plan->stated_columns))
			continue;
		if (rival >= plan->stated_columns) {
			doubt_column(plan, i, NULL, ASK_RIVAL);
			continue;
		}
		plan->stated_columns -= own < plan->stated_columns;
		fields_drop_at(&plan->map.column, own);
		return true;
	}
	return false;
}

/* Returns a column that is read for the field of `c`, unless a row fills both. */
static struct column *find_partner(struct list *l, const struct column *c)
{
	struct column *partner = NULL;
	for (struct column *other = l->column; other < l->column + l->columns; other++) {
		if (other->passed || !has_same_field(c, other))
			continue;
		if (list_overlaps(l, c, other))
			return NULL;
		partner = other;
	}
	return partner;
}

void sharing_join_columns(struct list_plan *plan)
{
	struct list *l = &plan->list;
	for (unsigned i = 0; i < l->columns; i++) {
		struct column *c = &l->column[i];
		struct column *partner = c->passed == PASSED_TWICE && c->filled ? find_partner(l, c)
										: NULL;
		if (partner && c->is.is_mapped) {
			c->passed = PASSED_NOT;
			c->is.how = HOW_ADDED;
			c->may_be_empty = partner->may_be_empty = true;
		} else if (partner && partner->is.is_mapped && c->holds != HOLDS_DATE
			   && strcmp(c->is.field, "donor") != 0) {
			/* columns.c finds the fields of dates and donors. */
			doubt_column(plan, i, c->is.field, ASK_RIVAL);
		} else if (c->passed == PASSED_TWICE && may_overlap(l, c)) {
			if (!strcmp(c->is.field, "recipient"))
				c->passed = PASSED_NOT;
			else
				assign_next_disk(l, c);
		}
	}
}
