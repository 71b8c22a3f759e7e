/* Selects the inventory numbers that a certificate prints. Those of other donors stay codes. */
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/workshop/certificate/proof_work.h"
#include "proto/event/keys.h"
#include "proto/redaction/serial_code.h"
#include "store/private/texts.h"

struct search {
	const struct ident *number;
	bool is_found;
};

static void compare(void *search, const struct ident *id)
{
	struct search *s = search;
	s->is_found |= ident_same(id, s->number);
}

static bool is_of_gift(const struct donor_device *d, const struct life *l,
		       const struct ident *number)
{
	struct search s = { .number = number };
	for (const struct life_line *line = l->line; line < l->line + l->line_count; line++) {
		if (line->cycle == d->cycle || line == d->announcement || l == d->listed_life)
			event_idents(line->input->event, compare, &s);
	}
	return s.is_found;
}

static void add_numbers(const struct donor_device *d, const struct life *l, struct texts *all,
			json_t *numbers)
{
	struct alias code;
	for (const struct ident *id = l->ident; id < l->ident + l->ident_count; id++) {
		if (ident_is_hidden_number(id) && alias_read(id->value, &code)
		    && is_of_gift(d, l, id) && texts_find(all, code.text))
			json_object_set_new(numbers, code.text, json_true());
	}
}

bool proof_find_numbers(struct proof_work *w)
{
	const struct donation *p = &w->proof;
	const size_t before = json_object_size(w->numbers);
	struct texts *all = typed_open(w->home);
	for (unsigned i = 0; all && i < p->count + p->absent; i++) {
		const struct donor_device *d = &p->device[i];
		add_numbers(d, &p->lives->life[d->life], all, w->numbers);
		if (d->listed_life)
			add_numbers(d, d->listed_life, all, w->numbers);
	}
	typed_close(all);
	return json_object_size(w->numbers) > before;
}

size_t proof_omit_numbers(Trac__Identifier *const *all, size_t count, Trac__Identifier **out)
{
	size_t kept = 0;
	for (size_t i = 0; i < count && kept < EVENT_IDENTIFIERS_MAX; i++) {
		if (all[i]->kind != TRAC__IDENTIFIER_KIND__ASSET_TAG)
			out[kept++] = all[i];
	}
	return kept;
}
