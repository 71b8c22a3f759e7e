/* Asks for what the rows of a list need and lack: an identifier, a kind, a date, other fields. */
#include <string.h>
#include <sys/stat.h>

#include "cli/core/forms/forms.h"
#include "cli/core/output/clock.h"
#include "cli/core/output/json.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/text.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/lists/internal.h"

/* --- the identifier --- */

static bool names_devices(const struct list *l)
{
	for (const struct column *c = l->column; c < l->column + l->columns; c++) {
		if ((!c->passed || c->passed == PASSED_SCOPE)
		    && (c->holds == HOLDS_SERIAL || c->holds == HOLDS_IDENTIFIER))
			return true;
	}
	return false;
}

/* Rates how much the first cells of a column look like identifiers. Returns 0 if they do not. */
static unsigned rate_identifiers(const struct column *c)
{
	const char *first = c->sample[0].text;
	if ((c->passed != PASSED_UNKNOWN && c->passed != PASSED_REMARK) || !*c->title
	    || !strpbrk(first, "0123456789") || strchr(first, '/')
	    || !strcmp(first, c->sample[1].text))
		return 0;
	const bool is_one_word = !strchr(first, ' '), is_long = strlen(first) > strlen("2026"),
		   is_number = !first[strspn(first, "0123456789-.,:")];
	const bool is_named = title_has_word(c->title, SERIAL_WORDS);
	return 1u + is_named * 8 + is_one_word * 4 + is_long * 2 + !is_number;
}

/* Returns the column that identifies the devices, or NULL. A script accepts the proposal. */
static const struct column *ask_identifier(struct list_plan *plan)
{
	const struct list *l = &plan->list;
	const struct column *best = NULL, *chosen = NULL;
	const char *answer = plan_setting(plan, MAP_IDENTIFIER);
	json_t *choices = json_array();
	for (const struct column *c = l->column; c < l->column + l->columns; c++) {
		if (!c->filled || !*c->title || c->is.is_mapped)
			continue;
		json_array_append_new(choices, json_pack("[o, o]", json_text(c->title),
							 json_text(c->title)));
		if (answer && !strcmp(answer, c->title))
			chosen = c;
		if (rate_identifiers(c) > (best ? rate_identifiers(best) : 0))
			best = c;
	}
	if (!plan->request->is_attended || !json_array_size(choices)) {
		json_decref(choices);
		return chosen ? chosen : best;
	}
	question_add(
		plan,
		(struct list_question){
			MAP_IDENTIFIER, NEED_ANSWER, _("Which column identifies the devices?"),
			_("Choose the column of serial numbers or of inventory numbers. If the "
			  "list has none, add one in the spreadsheet."),
			.choices = choices, .proposal = best ? best->title : NULL });
	return chosen;
}

int missing_plan_identifier(struct list_plan *plan, struct fault *f)
{
	const struct list *l = &plan->list;
	const struct kind *k = list_kind(l);
	if (names_devices(l) || fields_device(&l->fixed)
	    || (k ? !k->needs_device : list_column(l, "kind") != NULL))
		return 1;
	if (l->columns == 1 && !l->is_guessed)
		return fault_set(f, FAULT_INPUT, MESSAGE_NOT_A_LIST);
	plan->refusal.code = FAULT_NONE;
	memset(plan->reading.doubt, 0, sizeof plan->reading.doubt);
	fault_set(
		&plan->refusal, FAULT_INPUT,
		"no column identifies the devices. Add one with a title such as \"N° de série\", "
		"\"IMEI\" or \"serial\". If a column has serial numbers or your own numbers, write "
		"TITLE -> serial or TITLE -> asset_tag in a file for --map");
	const struct column *c = ask_identifier(plan);
	if (c)
		plan->reading.doubt[c - l->column].ask =
			N_("Does this column have serial numbers, or your own inventory numbers?");
	if (c || plan->open)
		return 0;
	*f = plan->refusal;
	return -1;
}

/* --- the fields of all rows --- */

int missing_take_date(struct list_plan *plan, struct fault *f)
{
	const char *date = plan->option.date;
	struct stat s;
	char text[30];
	if (!date || list_column(&plan->list, "date") || list_fixed(&plan->list, "date"))
		return 0;
	if (strcmp(date, "mtime") != 0)
		return fields_add(&plan->list.fixed, "date", date, f);
	if (stat(plan->request->path, &s) < 0)
		return fault_set(
			f, FAULT_USAGE,
			"--date mtime cannot be used with standard input. Specify a date instead");
	const int64_t ms = s.st_mtime * INT64_C(1000);
	/* The offset does not change the moment, but is part of the ids of the rows. */
	civil_format(ms, clock_machine_zone(ms), text);
	return fields_add(&plan->list.fixed, "date", text, f);
}

/* Returns the next field that is needed and that no row has, or NULL. */
static const char *find_missing(const struct list *l)
{
	const struct kind *k = list_kind(l);
	if (!list_has(l, "kind"))
		return "kind";
	if (k
	    && ((k->tag == TRAC__EVENT__BODY_RECEIVED && !list_has(l, "origin"))
		|| (k->tag == TRAC__EVENT__BODY_DONATION_ANNOUNCED && !list_has(l, "donor_type"))))
		return "donor_type";
	if (!list_has(l, "date"))
		return "date";
	const bool may_be_reset = fields_are_reset(&l->fixed) || list_column(l, "technique");
	for (const struct field_rule *r = k ? k->field : NULL; r && r->name; r++) {
		/* The level of a wipe follows from its technique. */
		if (r->required && !list_has(l, r->name) && strcmp(r->name, "level") != 0
		    && !(may_be_reset && reset_implies(r->name)))
			return strcmp(r->name, "medium") != 0 ? r->name : "medium.type";
	}
	return NULL;
}

/* A donor's devices come from outside, and each row of an announcement is one device. */
static int add_implied(struct list_plan *plan, struct fault *f)
{
	struct list *l = &plan->list;
	if (list_imply_reset(l, f) < 0)
		return -1;
	const struct kind *k = list_kind(l);
	if (k && k->tag == TRAC__EVENT__BODY_RECEIVED && list_has(l, "donor_type"))
		return list_has(l, "origin") ? 0 : fields_add(&l->fixed, "origin", "external", f);
	if (!k || k->tag != TRAC__EVENT__BODY_DONATION_ANNOUNCED || list_has(l, "count")
	    || !names_devices(l))
		return 0;
	plan->reading.announces = true;
	/* « Date de collecte » is then the day on which the devices will come. */
	for (struct column *c = l->column; c < l->column + l->columns; c++) {
		if (!c->passed && !c->is.exact && !strcmp(c->is.field, "date"))
			c->passed = PASSED_KIND;
	}
	return fields_add(&l->fixed, "count", "1", f) < 0 ? -1 : missing_take_date(plan, f);
}

/* A script takes the earlier answers only if it shows them, as the donor may be another one. */
static int take_earlier_answers(struct list_plan *plan, const struct map *before, struct fault *f)
{
	struct buffer answers = { .max = 4000 };
	int rc = 0;
	if (plan->request->is_attended || !observer_explains() || !before->fixed.count)
		return 0;
	for (const struct field *one = before->fixed.at;
	     rc == 0 && one < before->fixed.at + before->fixed.count; one++) {
		if (list_has(&plan->list, one->name))
			continue;
		write_format(&answers, " %s=%s", safe(one->name), safe(one->value));
		rc = fields_add(&plan->list.fixed, one->name, one->value, f);
	}
	const bool is_in_folder = plan->request->name_in_folder != NULL;
	observer_explain("%s%s%s%s\n", is_in_folder ? safe(plan->request->path) : "",
			 is_in_folder ? _(": ") : "",
			 _("using your earlier answers for lists with these columns:"),
			 text_end(&answers));
	buffer_clear(&answers);
	if (rc == 0 && list_kind(&plan->list) == kind_by_name("data_erased"))
		rc = columns_propose(plan, f) < 0
			     ? -1
			     : plan->request->order_dates(plan->request->context, &plan->list, NULL,
							  f);
	list_find_owner(&plan->list);
	return rc;
}

static void set_refusal(struct list_plan *plan, const char *field)
{
	struct fault *f = question_refusal(plan);
	if (plan->request->name_in_folder && strcmp(field, "date") != 0) {
		fault_set(f, FAULT_INPUT, MESSAGE_LIST_WITHOUT_KIND);
		return;
	}
	if (!strcmp(field, "kind") && plan->reading.may_be_register)
		fault_set(
			f, FAULT_INPUT,
			"the list does not state whose it is. If it is your workshop's own list, with "
			"wipes and exits, write kind=history in a file for --map. If it is a donor's "
			"list, write kind=KIND and donor_type=TYPE");
	else if (!strcmp(field, "kind"))
		fault_set(
			f, FAULT_INPUT,
			"the list does not state what happened to the devices, or what type of donor "
			"gave them. Write both in a text file, one per line, as kind=KIND and "
			"donor_type=TYPE. Then import the list again with --map FILE. To list the "
			"kinds and the types, run trac record --help all");
	else if (!strcmp(field, "date"))
		fault_set(
			f, FAULT_INPUT,
			"the date is missing. Specify it with --date YYYY-MM-DD. If you use a --map "
			"file, you can add the line date=YYYY-MM-DD to that file instead");
	else
		fault_set(
			f, FAULT_INPUT,
			"%s is missing. Put a line %s=VALUE in a file, and pass it with --map FILE",
			field, field);
	const struct list *l = &plan->list;
	for (const struct column *c = l->column; c < l->column + l->columns; c++) {
		if (c->passed == PASSED_UNKNOWN) {
			fault_prefix(
				f,
				"no known column has a required field, and \"%.100s\" is not known",
				c->title);
			return;
		}
	}
}

/* Returns the question that the table of forms has about a field of a list. */
static struct list_question question_about(const struct list_plan *plan, const char *field)
{
	struct form_step s;
	if (form_step_about("list", field, &plan->list.fixed, &s))
		return (struct list_question){ field, NEED_ANSWER, _(s.ask), _(s.help),
					       .count = plan->reading.rows };
	form_step_about("list", "date", &plan->list.fixed, &s);
	return (struct list_question){
		field,     NEED_ANSWER,    lists_label(field, plan->request->french),
		_(s.help), .type = "text", .count = plan->reading.rows
	};
}

/* Nothing is proposed for a donor's list, which looks the same before and after the arrival. */
static void ask_kind(struct list_plan *plan)
{
	const struct list_reading *reading = &plan->reading;
	struct list_question q = question_about(plan, "kind");
	const bool is_own = reading->is_register || reading->may_be_register;
	if (list_column(&plan->list, "kind"))
		return;
	q.choices = choices_of("received",
			       is_own ? _("a donor's list of devices that have arrived") : _("yes"),
			       "donation_announced",
			       is_own ? _("a donor's list of devices that are only announced")
				      : _("no, only announced"),
			       KIND_REGISTER, _("this is our own list, with wipes and exits"),
			       NULL);
	if (list_column(&plan->list, "result"))
		json_array_append_new(q.choices,
				      json_pack("[s, s]", "data_erased",
						_("they were here already, and we reset them")));
	q.ask = is_own ? _("Whose list is this?") : q.ask;
	q.answer = list_fixed(&plan->list, "kind");
	if (reading->is_register) {
		q.need = NEED_ANSWER;
		q.proposal = KIND_REGISTER;
		/* A script accepts the proposal, and a mapping of statuses has answered. */
		q.answer = !plan->request->is_attended || plan_maps_register_values(plan)
					   || fields_value(&plan->map.fixed, "kind")
				   ? KIND_REGISTER
				   : NULL;
	}
	question_add(plan, q);
}

/* The proposal is the earlier answer, or the first word of a name such as « Mairie de Muret ». */
static int propose_donor_type(const struct list *l, const struct map *before)
{
	const ProtobufCEnumDescriptor *e = &trac__donor_type__descriptor;
	const char *word = fields_value(&before->fixed, "donor_type");
	char first[sizeof l->column->sample->text];
	for (const struct column *c = l->column; !word && c < l->column + l->columns; c++) {
		if (strcmp(c->is.field, "donor") != 0 || !c->samples)
			continue;
		snprintf(first, sizeof first, "%.*s", (int)strcspn(c->sample[0].text, " "),
			 c->sample[0].text);
		word = first;
	}
	return word && word_value(e, word) > 0 ? word_value(e, word) : 0;
}

/* While the kind is open, the type of donor and the date are optional, so that one form has all. */
static void ask_fields(struct list_plan *plan)
{
	const ProtobufCEnumDescriptor *e = &trac__donor_type__descriptor;
	const struct list *l = &plan->list;
	const struct kind *k = list_kind(l);
	const char *missing = plan->reading.missing ? plan->reading.missing : "";
	const bool lacks_kind = !strcmp(missing, "kind");
	struct list_question q = question_about(plan, "donor_type");
	if (!strcmp(missing, q.key)
	    || (!list_column(l, q.key) && (lacks_kind || list_fixed(l, q.key)))) {
		q.need = lacks_kind ? NEED_OFFER : NEED_ANSWER;
		q.answer = list_fixed(l, q.key);
		q.proposal = word_of(e, plan->reading.donor_type, false);
		q.choices = choices_of_enum(e, plan->request->french);
		if (k && k->tag == TRAC__EVENT__BODY_RECEIVED)
			json_array_append_new(q.choices,
					      json_pack("[s, s]", "unknown", _("not known yet")));
		question_add(plan, q);
	}
	q = question_about(plan, "date");
	q.type = "date";
	q.need = lacks_kind ? NEED_OFFER : NEED_ANSWER;
	q.answer = list_fixed(l, "date");
	if (!list_column(l, "date"))
		question_add(plan, q);
	if (*missing && !title_has_word(missing, " kind donor date "))
		question_add(plan, question_about(plan, missing));
}

void missing_ask_arrival(struct list_plan *plan)
{
	struct list_question date = question_about(plan, "date");
	date.ask = _("When did they arrive?");
	date.type = "date";
	date.answer = list_fixed(&plan->list, "date");
	if (!date.answer)
		set_refusal(plan, plan->reading.missing = "date");
	question_add(plan, date);
}

/* A register asks its other questions when it has read its rows. */
static int plan_register(struct list_plan *plan, struct fault *f)
{
	if (plan->request->name_in_folder)
		return fault_set(
			f, FAULT_INPUT,
			"this list has the history of its devices. Import it by itself, to "
			"see the outcome first");
	ask_kind(plan);
	return 0;
}

int missing_plan_fields(struct list_plan *plan, struct fault *f)
{
	struct map before = { 0 };
	if (plan->reading.is_register)
		return plan_register(plan, f);
	int rc = add_implied(plan, f);
	if (rc == 0 && find_missing(&plan->list)) {
		rc = known_find_list(plan, f);
		if (rc != 0 || plan->open)
			return rc < 0 ? -1 : 0;
		rc = memory_recall_fields(plan, &before, f) < 0
			     ? -1
			     : take_earlier_answers(plan, &before, f);
	}
	plan->reading.missing = find_missing(&plan->list);
	if (rc == 0 && plan->reading.missing) {
		plan->reading.donor_type = propose_donor_type(&plan->list, &before);
		set_refusal(plan, plan->reading.missing);
	}
	map_clear(&before);
	ask_kind(plan);
	ask_fields(plan);
	return rc;
}
