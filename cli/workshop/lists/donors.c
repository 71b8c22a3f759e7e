/* Finds out who gave the devices of a list. A certificate finds them best by the donor's number. */
#include <string.h>

#include "cli/core/output/json.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/erasure_text.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/files/report.h"
#include "cli/workshop/lists/internal.h"
#include "proto/base/shell.h"
#include "proto/event/keys.h"

static int donor_type(const char *text)
{
	const int type = text ? word_value(&trac__donor_type__descriptor, text) : 0;
	return type > 0 ? type : 0;
}

/* Returns true if a device comes from a donor who may have a SIRET. Each text may be NULL. */
static bool is_given(const char *kind, const char *origin, const char *type)
{
	const struct kind *k = kind ? kind_by_name(kind) : NULL;
	const bool has_come = k && k->tag == TRAC__EVENT__BODY_RECEIVED && origin
			      && word_value(&trac__origin__descriptor, origin)
					 == TRAC__ORIGIN__EXTERNAL;
	return (has_come || (k && k->tag == TRAC__EVENT__BODY_DONATION_ANNOUNCED))
	       && donor_type(type) != TRAC__DONOR_TYPE__INDIVIDUAL;
}

static bool row_is_given(const struct fields *row)
{
	return is_given(fields_value(row, "kind"), fields_value(row, "origin"),
			fields_value(row, "donor_type"));
}

/* Returns the value that all rows have, or NULL. */
static const char *common_value(const struct list *l, const char *field)
{
	const struct column *c = list_column(l, field);
	return !c ? list_fixed(l, field) : c->differs ? NULL : c->first;
}

enum donors {
	DONORS_NONE,    /* Not all devices are of a donor with a SIRET. */
	DONORS_STATED,  /* The list has the donors as events record them. */
	DONORS_ONE,     /* The list is of one donor, without its number. */
	DONORS_SEVERAL, /* It is of several, without their numbers. */
};

static enum donors donors_of(const struct list *l)
{
	const struct column *name = list_column(l, "donor"), *type = list_column(l, "donor_type");
	if (!is_given(common_value(l, "kind"), common_value(l, "origin"),
		      common_value(l, "donor_type")))
		return DONORS_NONE;
	if (list_fixed(l, "donor")
	    || (name && name->filled && (name->names_donor || name->is.how != HOW_NUMBER)))
		return DONORS_STATED;
	return (name && name->differs) || (type && type->differs) ? DONORS_SEVERAL : DONORS_ONE;
}

static int plan_number(struct list_plan *plan, struct fault *f)
{
	const struct column *name = list_column(&plan->list, "donor");
	char ask[400];
	if (name && name->first)
		snprintf(ask, sizeof ask, "%s (%s)", _("SIRET of the donor"),
			 quote_text(name->first).text);
	else
		snprintf(ask, sizeof ask, "%s", _("SIRET of the donor"));
	const char *typed = question_add(
		plan,
		(struct list_question){
			MAP_SIRET, NEED_OFFER, ask,
			_("A donor's certificate lists only the devices that are recorded with "
			  "the donor's SIRET or name. You can find the SIRET on the donor's "
			  "letters. To add it later, import the list again."),
			.type = "donor",
			.answer = *plan->option.donor ? plan->option.donor : NULL });
	return typed && !*plan->option.donor
		       ? donor_typed(plan->request->home, typed, plan->option.donor, f)
		       : 0;
}

/* The name is stored with the number. Without a number, the events get the name, or its code. */
static int plan_name_of_donor(struct list_plan *plan, enum donors who, struct fault *f)
{
	const char *home = plan->request->home, *number = list_fixed(&plan->list, "donor");
	struct donor known;
	number = number ? number : who == DONORS_STATED ? common_value(&plan->list, "donor") : NULL;
	if (donor_find(home, number ? number : "", &known, &(struct fault){ 0 }) < 0)
		known = (struct donor){ 0 };
	if (who == DONORS_ONE || *known.number)
		plan->option.donor_name = question_add(
			plan, (struct list_question){
				      MAP_DONOR_NAME, NEED_NOTHING, _("Name of the donor"),
				      _("The donor's name is not shared with the network."),
				      .type = "text", .answer = plan->option.donor_name,
				      .meaning = plan->option.donor_name ? NULL
						 : *known.name           ? known.name
									 : NULL });
	if (!plan->option.donor_name)
		return 0;
	if (*known.number)
		return donor_find_both(home, plan->option.donor_name, number, &known, f);
	if (list_fixed(&plan->list, "donor")
	    || (who != DONORS_ONE
		&& (who != DONORS_NONE || list_has(&plan->list, "donor")
		    || !list_has(&plan->list, "donor_type"))))
		return fault_set(f, FAULT_INPUT,
				 "a donor's name can only be given for a list of devices from a "
				 "single donor. Import the list without the donor's name");
	if (donor_find(home, plan->option.donor_name, &known, f) < 0)
		return -1;
	return fields_add(&plan->list.fixed, "donor",
			  *known.number ? known.number : plan->option.donor_name, f);
}

static void plan_sensitivity(struct list_plan *plan)
{
	const ProtobufCEnumDescriptor *e = &trac__sensitivity__descriptor;
	const enum donors who = donors_of(&plan->list);
	if (who == DONORS_NONE || list_has(&plan->list, "sensitivity"))
		return;
	const char *answer = question_add(
		plan,
		(struct list_question){ MAP_DATA, who == DONORS_STATED ? NEED_OFFER : NEED_NOTHING,
					_(SENSITIVITY_QUESTION), _(SENSITIVITY_HELP),
					.choices = choices_of_enum(e, plan->request->french),
					.answer = word_of(e, plan->option.sensitivity, false) });
	plan->option.sensitivity = answer ? word_value(e, answer) : 0;
}

int donors_plan(struct list_plan *plan, struct fault *f)
{
	static const char *const why[] = {
		[DONORS_NONE] = MESSAGE_DONOR_NOT_ORGANISATION,
		[DONORS_STATED] = MESSAGE_DONORS_IN_LIST,
		[DONORS_SEVERAL] = MESSAGE_SEVERAL_DONORS,
	};
	const enum donors who = donors_of(&plan->list);
	if (*plan->option.donor && who != DONORS_ONE)
		return fault_words(f, FAULT_INPUT, why[who]);
	if ((who == DONORS_ONE && plan_number(plan, f) < 0)
	    || fields_say(&plan->list.fixed, f, "donor", plan->option.donor, NULL) < 0
	    || plan_name_of_donor(plan, who, f) < 0)
		return -1;
	plan_sensitivity(plan);
	return 0;
}

int donors_store(struct list_plan *plan, struct fault *f)
{
	const char *home = plan->request->home, *name = plan->option.donor_name;
	const char *number = list_fixed(&plan->list, "donor"),
		   *type = common_value(&plan->list, "donor_type");
	const struct column *listed = list_column(&plan->list, "donor");
	struct donor d;
	if (*plan->option.donor && listed && listed->first && !name
	    && donors_keep(home, listed->first, plan->option.donor, f) < 0)
		return -1;
	number = number ? number : common_value(&plan->list, "donor");
	if (donor_find(home, number ? number : "", &d, f) < 0 || (!*d.number && !name))
		return 0;
	if (name && *d.number && donor_find_both(home, name, number, &d, f) < 0)
		return -1;
	d.type = type ? donor_type(cell_word("donor_type", type)) : 0;
	/* The rows can be recorded without a name that nobody asked to store. */
	return d.type != TRAC__DONOR_TYPE__INDIVIDUAL && donor_save(home, &d, false, f) < 0 && name
		       ? -1
		       : 0;
}

int donors_note_row(struct list_plan *plan, const struct fields *row, struct fault *f)
{
	const char *number = fields_value(row, "donor");
	const struct column *c = plan->list.column, *end = c + plan->list.columns;
	char room[CELL_VALUE_SIZE];
	while (number && c < end && !(column_has_donor_names(c) && *c->last))
		c++;
	if (!number || c == end || who_is_private(row) || !*donor_read_number(number, room)
	    || json_object_get(plan->donors, room))
		return 0;
	json_t *donor = json_pack("{s:o, s:i}", "name", json_path(c->last), "type",
				  donor_type(fields_value(row, "donor_type")));
	return json_object_set_new(plan->donors, room, donor) < 0 ? json_refuse(f) : 0;
}

void donors_see_event(void *plan, const Trac__Event *e, uint64_t, bool)
{
	json_t *all = ((struct list_plan *)plan)->donors;
	if (event_donor(e) && json_object_get(all, event_donor(e)))
		json_object_set_new(json_object_get(all, event_donor(e)), "is_seen", json_true());
}

static int store_seen(const char *home, const char *number, const json_t *seen, struct fault *f)
{
	const char *name = text_in(seen, "name");
	struct donor d;
	if (!json_object_get(seen, "is_seen") || donor_find(home, number, &d, f) < 0)
		return 0;
	if (!*d.name)
		found_text(d.name, name, strlen(name));
	d.type = (int)number_in(seen, "type");
	return donor_save(home, &d, false, f) < 0 && f->code != FAULT_INPUT ? -1 : 0;
}

int donors_store_seen(struct list_plan *plan, struct fault *f)
{
	if (!json_object_size(plan->donors) || plan->request->is_dry_run)
		return 0;
	struct private_db *db = private_open(plan->request->home, PRIVATE_WRITE, f);
	int rc = db ? private_begin(db, f) : -1;
	if (rc == 0) {
		for (void *at = json_object_iter(plan->donors); rc == 0 && at;
		     at = json_object_iter_next(plan->donors, at))
			rc = store_seen(plan->request->home, json_object_iter_key(at),
					json_object_iter_value(at), f);
		rc = private_end(db, rc, f);
	}
	private_close(db);
	return rc;
}

/* Returns the highest sensitivity that the row names under an unknown title, or 0. */
static int find_unread_sensitivity(const struct list *l)
{
	int highest = 0;
	for (unsigned i = 0; i < l->columns; i++) {
		if (l->column[i].passed != PASSED_UNKNOWN)
			continue;
		const int named = word_value(&trac__sensitivity__descriptor, list_text(l, i));
		if (named > TRAC__SENSITIVITY__STANDARD && named > highest)
			highest = named;
	}
	return highest;
}

/* The answer is no part of the row's id, so another answer records nothing twice. */
int row_take_sensitivity(struct list_plan *plan, struct fields *row, struct fault *f)
{
	if (fields_value(row, "sensitivity") || !row_is_given(row))
		return 0;
	const int unread = find_unread_sensitivity(&plan->list);
	const int is = unread > plan->option.sensitivity ? unread : plan->option.sensitivity;
	plan->count.no_sensitivity += !is;
	return is ? fields_add(row, "sensitivity",
			       word_of(&trac__sensitivity__descriptor, is, false), f)
		  : 0;
}

/* The certificate of a lot finds its devices too. */
bool row_lacks_donor(const struct fields *row)
{
	return !fields_value(row, "donor") && !fields_value(row, "lot") && row_is_given(row);
}

bool donors_find_advice(const struct list_plan *plan, struct fault *out)
{
	if (donors_of(&plan->list) == DONORS_ONE)
		fault_set(out, FAULT_INPUT,
			  "devices that cannot appear on a donor's certificate, because "
			  "the SIRET of their donor is missing: %u",
			  plan->count.nameless);
	else
		fault_set(out, FAULT_INPUT,
			  "devices that cannot appear on a donor's certificate, because "
			  "the SIRET of their donor is missing: %u. Add a column titled "
			  "SIRET to the list, fill it in for each row, and import the "
			  "list again",
			  plan->count.nameless);
	/* Before the recording, a question asks for the only donor. */
	return plan->count.nameless
	       && (!plan->request->is_dry_run || donors_of(&plan->list) != DONORS_ONE);
}

void donors_advise(const struct list_plan *plan)
{
	const struct {
		const char *option, *value;
	} given[] = {
		/* With another date, the devices would arrive a second time. */
		{ "--date ", list_fixed(&plan->list, "date") },
		{ "--map ", plan->option.map },
		{ "--sheet ", plan->option.sheet },
		{ "", plan->request->path },
	};
	struct buffer command = { .max = (size_t)4 * PATH_MAX };
	char n[NUMBER_TEXT];
	if (!plan->count.nameless || plan->request->is_dry_run)
		return;
	number_text(plan->count.nameless, plan->request->french, n);
	if (donors_of(&plan->list) != DONORS_ONE) {
		observer_explain(
			_("devices without a donor's SIRET, which no certificate will list: %s\n"
			  "  Add a SIRET column to the list, fill in each row, and import it again.\n"),
			n);
		return;
	}
	observer_explain(
		_("devices without a donor's SIRET, which no certificate will list: %s. To "
		  "add the SIRET, run:\n"),
		n);
	write_format(&command, "  trac import --donor SIRET");
	for (size_t i = 0; i < sizeof given / sizeof *given; i++) {
		if (!given[i].value)
			continue;
		write_format(&command, "\n%s%s", given[i].option,
			     shell_command("%s", given[i].value).text);
	}
	observer_suggest(text_end(&command));
	buffer_clear(&command);
}
