/* Finds the donor of an arrival, and the names that its corrections have replaced. */
#include <stdio.h>
#include <string.h>

#include "cli/core/home/home.h"
#include "cli/core/output/lang.h"
#include "cli/core/parties/internal.h"
#include "proto/event/keys.h"
#include "proto/redaction/erases.h"
#include "proto/redaction/name.h"

/* Donors that share a name are no obstacle, because only the name is wanted. */
static int resolve(const char *home, const char *text, bool is_own, struct donor *out,
		   struct fault *f)
{
	const bool is_code = *text && people_code_size(text) == strlen(text);
	*out = (struct donor){ 0 };
	/* Each workshop draws its own codes, so another one's may be in this address book too. */
	if (is_code && !is_own)
		return 0;
	if (donor_find(home, text, out, f) < 0 && f->code != FAULT_USAGE)
		return -1;
	if (is_code && !strcmp(out->name, text))
		snprintf(out->code, sizeof out->code, "%s", text);
	if (alias_is(out->name) || people_code_size(out->name) || name_is_cut(out->name))
		out->name[0] = '\0';
	return 0;
}

int parties_find_donor(const char *home, const struct life_line *line, struct donor *out,
		       struct fault *f)
{
	const Trac__Event *e = line->input->event;
	char member[MEMBER_NAME_MAX + 1], typed[DONOR_NAME_SIZE] = "";
	home_member(home, member);
	const bool is_own = !strcmp(line->input->author, member);
	int rc = resolve(home, event_donor(e) ? event_donor(e) : "", is_own, out, f);
	if (rc == 0 && is_own && !*out->number && !*out->code && event_is_donation(e))
		rc = unnamed_find_donor(home, line->input, typed, f);
	if (rc == 0 && *typed)
		rc = resolve(home, typed, true, out, f);
	out->type = (int)event_donor_type(e);
	return rc;
}

const char *parties_donor_label(const struct donor *d)
{
	return *donor_title(d) || !*d->code ? donor_title(d) : _("name removed");
}

/* --- former spellings --- */

static int add_if_unused(const char *home, const struct donor *former, json_t *out, struct fault *f)
{
	struct donations gifts;
	const int rc = donations_ask(&gifts, home, former, 0, f);
	if (rc == 0 && !gifts.count)
		json_object_set_new(out, former->code, json_string(former->name));
	donations_clear(&gifts);
	return rc;
}

static int add_former(const char *home, const struct donor *d, const struct lives *all, json_t *out,
		      struct fault *f)
{
	const struct life_line *line;
	for (unsigned of = 0, n = 0; (line = lives_next(all, &of, &n));) {
		struct donor former;
		if (line_stands(line) || !event_is_donation(line->input->event))
			continue;
		if (parties_find_donor(home, line, &former, f) < 0)
			return -1;
		if (*former.code && *former.name && strcmp(former.code, d->code) != 0
		    && name_is_similar(former.name, d->name) && !json_object_get(out, former.code)
		    && add_if_unused(home, &former, out, f) < 0)
			return -1;
	}
	return 0;
}

static int add_former_of_code(const char *home, const struct donor *d, const char *code,
			      json_t *out, struct fault *f)
{
	struct query k;
	/* The answer also has the devices whose arrival from this donor was corrected again. */
	int rc = query_ask(&k, home, code, TRAC__LOOKUP_SCOPE__LOOKUP_DONOR, f);
	if (rc == 0)
		rc = add_former(home, d, &k.view.lives, out, f);
	else if (query_awaits_admission(&k, f))
		rc = 0;
	query_clear(&k);
	return rc;
}

int parties_find_spellings(const char *home, const struct donor *d, json_t *out, struct fault *f)
{
	struct donor_names names;
	struct people book;
	if (!*d->code)
		return 0;
	int rc = donor_list_names(home, d, &names, f);
	people_open(&book, home);
	for (unsigned i = 0; rc == 0 && i < names.count; i++) {
		const struct people_row *one = people_find(&book, names.name[i]);
		if (one)
			rc = add_former_of_code(home, d, one->code, out, f);
	}
	people_close(&book);
	return rc;
}
