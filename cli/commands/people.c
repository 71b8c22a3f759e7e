/* trac people: who is who in this workshop, by the codes that events have. */
#include <string.h>

#include "cli/core/client/client.h"
#include "cli/core/contacts/contacts.h"
#include "cli/core/corrections/corrections.h"
#include "cli/core/output/json.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/privacy/privacy.h"
#include "cli/terminal/verb.h"
#include "store/private/copies.h"

static json_t *person_json(const struct people_row *one)
{
	const bool is_person = strcmp(one->code, PEOPLE_NOBODY) != 0;
	return json_pack("{s:o, s:o}", "code", json_text(is_person ? one->code : NULL), "name",
			 json_path(one->name));
}

/* Returns the entry into which this one was merged, or NULL. */
static const struct people_row *find_main(const struct people *p, const struct people_row *one)
{
	const struct people_row *own = people_find(p, one->code);
	const struct people_row *named = own ? people_find(p, own->name) : NULL;
	return named && strcmp(named->code, one->code) ? named : NULL;
}

static int list(struct context *c, struct people *p, const char *text, struct fault *f)
{
	if (people_list(p, text, f) < 0)
		return -1;
	json_t *all = json_array();
	for (unsigned i = 0; i < p->count; i++) {
		const struct people_row *one = &p->at[i];
		const struct people_row *into = find_main(p, one);
		if (c->json)
			json_array_append_new(all, person_json(one));
		if (c->json && into)
			json_object_set_new(json_array_get(all, i), "merged_into",
					    json_text(into->code));
		if (c->json)
			continue;
		if (into)
			fprintf(c->out, _("%s  %s (merged into %s, %s)\n"), safe(one->code),
				safe(one->name), safe(into->code), safe(into->name));
		else if (strcmp(one->code, PEOPLE_NOBODY))
			fprintf(c->out, "%s  %s\n", safe(one->code), safe(one->name));
		else
			fprintf(c->out, _("%8s  %s (marked as not being a person's name, so "
					  "events show it as typed)\n"), PEOPLE_NOBODY,
				safe(one->name));
	}
	if (c->json)
		return json_print(c->out, json_pack("{s:o}", "people", all), f);
	json_decref(all);
	if (p->count)
		return 0;
	return text ? fault_set(f, FAULT_ABSENT, "nobody in the address book is called \"%s\"", text)
		: fault_set(f, FAULT_ABSENT, "the address book is empty. People named in events "
					     "are added automatically, and trac people --add NAME "
					     "adds others");
}

static int set_name(struct people *p, const char *code, const char *name, bool merges,
		    struct fault *f)
{
	const struct correction_request q = { .by.home = p->home, .worker = "", .target = code };
	const int can_merge = merges && people_find(p, code)
		? correction_can_merge_donor(&q, name, f) : 0;
	return can_merge < 0 ? -1
		: can_merge ? correction_merge_donor(&q, name, f)
		: people_set_name(p, code, name, f);
}

static int add(struct context *c, struct people *p, const struct arguments *a, struct fault *f)
{
	const char *name = given(a, "add"), *wanted = given(a, "code");
	const struct people_row *one;
	if (wanted && set_name(p, wanted, name, given(a, "merge"), f) < 0)
		return -1;
	const char *code = people_code(p, name, f);
	if (!code || people_get(p, name, &one, f) <= 0)
		return -1;
	if (c->json)
		return json_print(c->out, person_json(one), f);
	fprintf(c->out, "%s\n", safe(code));
	return 0;
}

static int take_out(struct context *c, const char *text, struct fault *f)
{
	if (erase_from_address_book(c->home, text, f) < 0)
		return -1;
	if (!c->quiet && copies_has_damaged(c->home))
		fprintf(c->err, _("The damaged files in %s/%s may still contain the name. Delete them "
				  "when you no longer need them.\n"), safe(c->home), COPIES_DAMAGED);
	if (!c->quiet && !c->json)
		fprintf(c->out, "%s\n", _("The person was removed, and their code can no longer be "
					  "traced to them. Older backups still contain the name: "
					  "see trac backup --keep-days"));
	return c->json ? json_print(c->out, json_pack("{s:s}", "removed", text), f) : 0;
}

static int add_role(struct context *c, struct people *p, const char *role, struct fault *f)
{
	if (people_add_role(p, role, f) < 0)
		return -1;
	return c->json ? json_print(c->out, json_pack("{s:o}", "role", json_path(role)), f) : 0;
}

static int run(struct context *c, const struct arguments *a, struct fault *f)
{
	const char *name = given(a, "add"), *gone = given(a, "remove"), *role = given(a, "role");
	struct people p;
	if ((name != NULL) + (gone != NULL) + (role != NULL) + (a->count > 0) > 1)
		return fault_set(f, FAULT_USAGE, "use only one of --add, --remove, --role, or a "
						 "name to search for. Put quotes around a name of "
						 "several words");
	if (given(a, "code") && !name)
		return fault_set(f, FAULT_USAGE, "--code needs --add NAME");
	if (given(a, "merge") && !given(a, "code"))
		return fault_set(f, FAULT_USAGE, "--merge needs --add NAME and --code CODE");
	people_open(&p, c->home);
	const int rc = name ? add(c, &p, a, f)
		: gone ? take_out(c, gone, f)
		: role ? add_role(c, &p, role, f)
		: list(c, &p, a->count ? a->operand[0] : NULL, f);
	people_close(&p);
	return rc;
}

static const struct option_row option[] = {
	{ "add", 0, "NAME", false, N_("add a person, and print their code") },
	{ "code", 0, "CODE", false,
	  N_("with --add: correct or restore the name of the person with this code") },
	{ "merge", 0, NULL, false,
	  N_("with --code: merge that person into the one who already has NAME") },
	{ "remove", 0, "NAME", false, N_("remove a person permanently, by name or code") },
	{ "role", 0, "TEXT", false,
	  N_("declare that TEXT is a role or an organisation, not a person, so that events record "
	     "it as written") },
	{ NULL, 0, NULL, false, NULL },
};

const struct verb verb_people = {
	.name = "people", .operands = "[NAME]",
	.summary = N_("list or edit the address book, which maps people's codes to their names"),
	.manual = N_("Events contain no personal names. Instead, they use a code for each worker, "
		     "carrier, private\n"
		     "donor, or witness of a disk's destruction. The address book maps these codes "
		     "to names, and is\n"
		     "stored only on this node and in its backups. A person named in one of these "
		     "roles is added\n"
		     "to the address book automatically. For example,\n"
		     "trac record ... operator=\"Aline Durand\" records her code.\n"
		     "To search, give NAME, which may be a part of a name or a code.\n\n"
		     "Examples:\n"
		     "  trac people durand\n"
		     "  trac people --add \"Aline Durand\""),
	.json = "{\"people\": [{\"code\": string, or null if not a person, \"name\",\n"
		" \"merged_into\": code, only if merged}]};\n"
		"--add: {\"code\", \"name\"}; --remove: {\"removed\"}; --role: {\"role\"}",
	.option = option, .most = 1, .run = run,
};
