/* Finds out what a list does not say of its rows, and asks the person who is there. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/forms/forms.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/messages.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/core/provenance/provenance.h"
#include "cli/core/wording/erasure_text.h"
#include "cli/workshop/files/cell.h"
#include "cli/workshop/files/map.h"
#include "cli/workshop/import/listing.h"
#include "cli/workshop/import/listing_dates.h"
#include "proto/event/value.h"
#include "proto/ident/fold.h"

/* --- what the list says --- */

static bool is_part(const char *own, const char *field, size_t size)
{
	return !strncmp(own, field, size) && (!own[size] || own[size] == '.');
}

bool listing_has(const struct list *l, const char *field)
{
	const size_t size = strlen(field);
	for (unsigned i = 0; i < l->columns; i++) {
		if (!l->column[i].passed && is_part(l->column[i].is.field, field, size))
			return true;
	}
	for (unsigned i = 0; i < l->fixed.count; i++) {
		if (is_part(l->fixed.at[i].name, field, size))
			return true;
	}
	return false;
}

const struct kind *listing_kind(const struct list *l)
{
	const char *name = list_fixed(l, "kind");
	return name ? kind_by_name(name) : NULL;
}

/* The next field that is needed and that no row has; NULL: none. */
static const char *listing_missing(const struct list *l)
{
	const struct kind *k = listing_kind(l);
	if (!listing_has(l, "kind"))
		return "kind";
	if (k && ((k->tag == TRAC__EVENT__BODY_RECEIVED && !listing_has(l, "origin"))
		  || (k->tag == TRAC__EVENT__BODY_DONATION_ANNOUNCED
		      && !listing_has(l, "donor_type"))))
		return "donor_type";
	if (!listing_has(l, "date"))
		return "date";
	for (const struct field_rule *r = k ? k->field : NULL; r && r->name; r++) {
		const bool may_be_reset =
			fields_are_reset(&l->fixed) || list_column(l, "technique");
		/* The level of a wipe follows from its technique. */
		if (r->required && !listing_has(l, r->name) && strcmp(r->name, "level")
		    && !(may_be_reset && reset_implies(r->name)))
			return strcmp(r->name, "medium") ? r->name : "medium.type";
	}
	return NULL;
}

/* Gives the field to all rows, unless they have it. */
static int listing_fix(struct list *l, const char *field, const char *value, struct fault *f)
{
	return listing_has(l, field) ? 0 : fields_add(&l->fixed, field, value, f);
}

/* --- the questions --- */

/* Whether an event of that kind takes the value; else *f says what it takes. */
static bool is_accepted(const struct kind *k, const char *field, const char *value, struct fault *f)
{
	struct draft *d = draft_create(k ? k : kind_by_name("received"));
	const bool good = d && *value && draft_set(d, field, value, f) == 0;
	draft_destroy(d);
	return good;
}

/* --- what happened --- */

/* Takes what people answer: yes, no, or another event with its fields, "stocked place=shop", all of
 * it or nothing. */
static int take_event(struct list *l, char *text, struct fault *f)
{
	static const char *const announced[] = {
		"announced", "only announced", "annoncé", "annoncés", "seulement annoncés",
	};
	struct fault ignored;
	bool yes = false;
	/* the name of the event may have several words */
	char *rest = strchr(text, '='), *word;
	while (rest && rest > text && *rest != ' ')
		rest--;
	if (rest && *rest == ' ')
		*rest++ = '\0';
	else
		rest = NULL;
	if (fold_is_same(text, KIND_REGISTER) || fold_is_same(text, "historique"))
		return listing_fix(l, "kind", KIND_REGISTER, f);
	bool is_word = value_yes("", text, &yes, &ignored) == 0;
	for (size_t k = 0; k < sizeof announced / sizeof *announced; k++)
		is_word = is_word || fold_is_same(text, announced[k]);
	const char *name = !is_word ? text : yes ? "received" : "donation_announced";
	struct fields said = { 0 };
	const struct kind *k = kind_by_name(name);
	if (!k)
		return fault_set(f, FAULT_INPUT, "answer yes or no, or type a kind of event from "
						 "trac record --help");
	int rc = fields_add(&said, "kind", k->name, f);
	while (rc == 0 && (word = strsep(&rest, " "))) {
		if (*word)
			rc = fields_add_typed(&said, k, word, f);
	}
	for (unsigned n = 1; rc == 0 && n < said.count; n++)
		rc = is_accepted(k, said.at[n].name, said.at[n].value, f) ? 0 : -1;
	for (unsigned n = 0; rc == 0 && n < said.count; n++)
		rc = listing_fix(l, said.at[n].name, said.at[n].value, f);
	fields_clear(&said);
	return rc;
}

/* The question of the table about that field of a list. */
static struct form_step step_of(const struct listing *i, const char *field)
{
	struct form_step s;
	if (!form_step_about("list", field, &i->list.fixed, &s))
		s = (struct form_step){ .field = field };
	return s;
}

/* The meaning of some columns depends on the kind of event. */
static int survey_again(struct listing *i, struct fault *f)
{
	return listing_survey(i, f) < 0 ? -1 : dates_decide_list(i->import, i->path, &i->list, f);
}

/* Asks whether the devices have come. Nothing is proposed: who just says yes would record what
 * never happened. */
static int listing_ask_kind(struct listing *i, struct fault *f)
{
	const struct form_step s = step_of(i, "kind");
	char above[700], answer[ANSWER_MAX], n[NUMBER_TEXT];
	struct question q = { .above = above, .ask = ": ", .help = _(s.help) };
	snprintf(above, sizeof above, "\n%s (%s)\n%s\n%s\n%s\n", _(s.ask),
		 number_text(i->rows, i->c->french, n),
			_("Type yes if the devices have arrived, or no if the donor has only "
			  "announced them."),
		 _("Type history if this is your workshop's own list, with its wipes and exits."),
		 _("To record another kind of event, type its name and fields, such as: stocked "
		   "place=shop"));
	for (;;) {
		if (observer_ask(&q, answer, f) < 0)
			return -1;
		if (take_event(&i->list, answer, f) == 0)
			return listing_kind(&i->list) == kind_by_name("received")
				       ? 0
				       : survey_again(i, f);
		observer_refuse_answer(f);
	}
}

/* --- who gave them --- */

static int donor_type(const char *text)
{
	const int type = word_value(&trac__donor_type__descriptor, text);
	return type > 0 ? type : 0;
}

/* The type of donor that is proposed: that of last time, or the one that his name tells, "Mairie de
 * ...". 0: none. */
static int listing_propose(const struct listing *i, const struct map *before)
{
	const char *word = fields_value(&before->fixed, "donor_type");
	char first[sizeof ((struct quote *)0)->text];
	int type = word ? donor_type(word) : 0;
	for (unsigned k = 0; !type && k < i->list.columns; k++) {
		const struct column *c = &i->list.column[k];
		if (strcmp(c->is.field, "donor") || !c->samples)
			continue;
		snprintf(first, sizeof first, "%.*s", (int)strcspn(c->sample[0].text, " "),
			 c->sample[0].text);
		return donor_type(first);
	}
	return type;
}

/* Returns 1 for an answer that is none, after saying what is. */
static int take_donor(struct listing *i, const char *answer, int proposal, struct fault *f)
{
	const ProtobufCEnumDescriptor *e = &trac__donor_type__descriptor;
	const bool may_be_unknown = listing_kind(&i->list)->tag == TRAC__EVENT__BODY_RECEIVED;
	char *end;
	const long number = strtol(answer, &end, 10);
	const int type = !*answer ? proposal : *end ? donor_type(answer) : (int)number;
	if (type > 0 && type < 100 && word_of(e, type, false))
		return listing_fix(&i->list, "donor_type", word_of(e, type, false), f);
	if (may_be_unknown && answer_is_unknown(answer)) {
		/* a reception names the kind of its donor, and nobody shall invent one: that the
		 * devices are here, and what they are, is known all the same */
		i->is_unsure = true;
		observer_explain("  %s\n", _("Without a donor, the devices are recorded as "
					      "\"identified\" (described), not as \"received\". "
					      "When you know the donor, import the list again."));
		return fields_set(&i->list.fixed, "kind", "identified", f);
	}
	if (may_be_unknown)
		fault_set(f, FAULT_INPUT, "answer with a number or a word from the list, or 0 if "
					  "you do not know yet");
	else
		fault_set(f, FAULT_INPUT, "answer with a number or a word from the list. If you do "
					  "not know yet, type quit and import the list later");
	observer_refuse_answer(f);
	return 1;
}

/* before: the answers of last time. */
static int listing_ask_donor(struct listing *i, const struct map *before, struct fault *f)
{
	const ProtobufCEnumDescriptor *e = &trac__donor_type__descriptor;
	const bool may_be_unknown = listing_kind(&i->list)->tag == TRAC__EVENT__BODY_RECEIVED;
	const int proposal = listing_propose(i, before);
	char answer[ANSWER_MAX], ask[100] = ": ", n[NUMBER_TEXT];
	struct buffer above;
	int rc;
	buffer_init(&above, 1000);
	const struct form_step s = step_of(i, "donor_type");
	/* "Who gave these devices? (2)", and the numbered answers */
	write_format(&above, "\n%s (%s)\n ", _(s.ask), number_text(i->rows, i->c->french, n));
	for (int type = 1; word_of(e, type, false); type++)
		write_format(&above, " %d %s%s", type, word_label(e, type, i->c->french),
			     !word_of(e, type + 1, false) ? "" : type == 5 ? ",\n " : ",");
	write_format(&above, "%s\n", may_be_unknown
		     ? _(", or type 0 if you do not know the donor yet") : "");
	if (proposal)
		snprintf(ask, sizeof ask, _("(Enter: %d %s): "), proposal, word_label(e, proposal,
					    i->c->french));
	struct question q = { .above = text_end(&above), .ask = ask, .help = _(s.help) };
	do {
		rc = observer_ask(&q, answer, f);
		rc = rc < 0 ? rc : take_donor(i, answer, proposal, f);
	} while (rc > 0);
	buffer_clear(&above);
	return rc;
}

static int listing_ask_field(struct listing *i, const char *field, struct fault *f)
{
	char answer[ANSWER_MAX], ask[200];
	const struct column any = { .is = { .how = HOW_PLAIN } };
	const struct form_step any_field = step_of(i, "date"), s = step_of(i, field);
	struct question q = { .ask = ask, .help = _(any_field.help) };
	if (s.ask)
		snprintf(ask, sizeof ask, _("%s Type one date for all rows, such as 12/03/2026: "),
					  _(s.ask));
	else
		snprintf(ask, sizeof ask, _("%s, for all rows: "), listing_label(field,
					    i->c->french));
	for (;;) {
		struct column c = any;
		char room[CELL_VALUE_SIZE];
		snprintf(c.is.field, sizeof c.is.field, "%s", field);
		c.holds = cell_holds(field);
		if (observer_ask(&q, answer, f) < 0)
			return -1;
		const char *value = *answer ? cell_value(&c, answer, room, f) : NULL;
		if (value && is_accepted(listing_kind(&i->list), field, value, f))
			return fields_add(&i->list.fixed, field, value, f);
		if (!*answer)
			fault_set(f, FAULT_INPUT, "this question needs an answer. Type ? for help, "
						  "or quit to leave");
		observer_refuse_answer(f);
	}
}

/* Asks for the SIRET of the donor. out stays "" when nobody knows it. */
static int listing_ask_siret(struct listing *i, char out[SIRET_SIZE + 1], struct fault *f)
{
	const struct column *c = list_column(&i->list, "donor");
	char answer[ANSWER_MAX], ask[400], n[NUMBER_TEXT];
	struct question q = {
		.ask = ask,
		.help = _("A donor's certificate lists only the devices that are recorded with the "
			  "donor's SIRET. You can find the SIRET on the donor's letters. To add it "
			  "later, import the list again."),
	};
	number_text(i->rows, i->c->french, n);
	if (c && c->samples)
		snprintf(ask, sizeof ask, _("The certificate needs the SIRET of the donor %s "
					    "(devices in this list: %s). SIRET: "),
			 safe(c->sample[0].text), n);
	else
		snprintf(ask, sizeof ask, _("SIRET of the donor of these devices (%s in all), for "
					    "the certificate: "), n);
	for (bool warned = false;; warned = true) {
		/* the end of the input is no answer, either: the list says enough to be recorded */
		if (observer_ask(&q, answer, f) < 0)
			return q.is_at_end ? 0 : -1;
		if (answer_is_unknown(answer) || (warned && !*answer))
			return 0;
		if (*answer && donor_typed(i->c->home, answer, out, f) == 0)
			return 0;
		if (*answer)
			observer_refuse_answer(f);
		q.ask = _("Type the 14 digits of the SIRET, or press Enter to continue without it "
			  "(no donor certificate): ");
	}
}

int listing_ask_either(const char *question, const char *help, bool *yes,
		       struct fault *f)
{
	char answer[ANSWER_MAX];
	struct question q = { .ask = question, .help = help };
	while (observer_ask(&q, answer, f) == 0) {
		if (value_yes("", answer, yes, f) == 0)
			return 0;
		fault_set(f, FAULT_INPUT, "answer yes or no");
		observer_refuse_answer(f);
	}
	return -1;
}

int listing_ask_yes(struct listing *i, const char *question, const char *help, struct fault *f)
{
	bool yes = false;
	if (listing_ask_either(question, help, &yes, f) < 0)
		return -1;
	return yes ? 0 : fault_set(f, FAULT_USAGE, "%s: nothing was recorded", i->path);
}

int listing_ask_names(struct listing *i, struct fault *f)
{
	char question[400];
	bool names = false;
	unsigned k = 0;
	while (k < i->list.columns && (i->list.column[k].passed || !i->list.column[k].names))
		k++;
	if (!i->asks || i->import->no_names || k == i->list.columns)
		return 0;
	/* a list that is recorded already is not asked about again */
	const struct column *c = &i->list.column[k];
	if (identifier_is_known(&i->import->batch.client, c->name.text))
		return 0;
	snprintf(question, sizeof question,
		 _("\nThe column \"%s\" has words such as %s.\nAre they names of people? yes or no: "),
		 safe(c->title), safe(c->name.text));
	if (listing_ask_either(question, _("Answer yes if this column contains people's names. "
					      "Other members will then see a code instead of each "
					      "name. If you answer no, they will see the values as "
					      "written, and can use them to search for the "
					      "devices."),
					    &names, f) < 0)
		return -1;
	i->import->no_names = !names;
	return 0;
}

/* --- whose devices they are: a certificate finds them only by a SIRET --- */

int donor_typed(const char *home, const char *typed, char out[SIRET_SIZE + 1], struct fault *f)
{
	struct donor known;
	if (donor_find(home, typed, &known, f) < 0)
		return -1;
	const char *number = known.number;
	/* by a SIREN the certificate of an establishment does not find them */
	if (*number != 'W' && strlen(number) != SIRET_SIZE)
		return fault_set(f, FAULT_INPUT, "\"%s\" is neither a SIRET (14 digits) nor an "
						 "association's RNA (W and 9 digits)",
						 quote_text(typed).text);
	if (fields_check_structure("donor", number, f) < 0)
		return -1;
	snprintf(out, SIRET_SIZE + 1, "%s", number);
	return 0;
}

/* Whether a device comes from somebody who has a SIRET. Each may be NULL. */
static bool is_given(const char *kind, const char *origin, const char *type)
{
	const struct kind *k = kind ? kind_by_name(kind) : NULL;
	const bool has_come = k && k->tag == TRAC__EVENT__BODY_RECEIVED && origin
		&& word_value(&trac__origin__descriptor, origin) == TRAC__ORIGIN__EXTERNAL;
	return (has_come || (k && k->tag == TRAC__EVENT__BODY_DONATION_ANNOUNCED))
	       && (!type || word_value(&trac__donor_type__descriptor, type)
				    != TRAC__DONOR_TYPE__INDIVIDUAL);
}

/* What all rows say of a field; NULL: nothing, or several things. */
static const char *said_by_all(const struct list *l, const char *field)
{
	const struct column *c = list_column(l, field);
	return !c ? list_fixed(l, field) : c->differs ? NULL : c->first;
}

enum donors {
	DONORS_NONE,       /* not all of the devices are of a donor with a SIRET */
	DONORS_SAID,       /* the list says who they are, as events record it */
	DONORS_ONE,        /* one, named or not */
	DONORS_SEVERAL,    /* named, and only they know their SIRETs */
};

static enum donors donors_of(const struct list *l)
{
	const struct column *name = list_column(l, "donor"), *type = list_column(l, "donor_type");
	if (!is_given(said_by_all(l, "kind"), said_by_all(l, "origin"), said_by_all(l,
										    "donor_type")))
		return DONORS_NONE;
	if (list_fixed(l, "donor")
	    || (name && name->filled && (name->names_donor || name->is.how != HOW_NUMBER)))
		return DONORS_SAID;
	return (name && name->differs) || (type && type->differs) ? DONORS_SEVERAL : DONORS_ONE;
}

/* Gives all rows the SIRET of --donor, or of the person who is there, if they are of one donor and
 * do not say it. Refuses --donor for any other list. */
static int listing_take_donor(struct listing *i, struct fault *f)
{
	static const char *const why[] = {
		[DONORS_NONE] = MESSAGE_DONOR_NOT_ORGANISATION,
		[DONORS_SAID] = MESSAGE_DONORS_IN_LIST,
		[DONORS_SEVERAL] = MESSAGE_SEVERAL_DONORS,
	};
	char number[SIRET_SIZE + 1] = "";
	const enum donors who = donors_of(&i->list);
	snprintf(number, sizeof number, "%s", i->import->donor);
	if (*number && who != DONORS_ONE)
		return fault_words(f, FAULT_INPUT, why[who]);
	if (!*number && i->asks && !i->import->dry && who == DONORS_ONE
	    && listing_ask_siret(i, number, f) < 0)
		return -1;
	if (!*number)
		return 0;
	const struct column *name = list_column(&i->list, "donor");
	if (name && name->first && !i->import->dry && !i->import->donor_name
	    && donors_keep(i->c->home, name->first, number, f) < 0)
		return -1;
	return fields_add(&i->list.fixed, "donor", number, f);
}

int listing_save_row_donor(struct listing *i, const struct fields *row, struct fault *f)
{
	const char *number = fields_value(row, "donor"), *type = fields_value(row, "donor_type");
	const struct column *c = i->list.column, *end = c + i->list.columns;
	struct donor d;
	while (number && c < end && !(column_has_donor_names(c) && *c->last))
		c++;
	if (!number || c == end || i->import->dry || who_is_private(row)
	    || fields_value(&i->donors, number) || donor_find(i->c->home, number, &d, f) < 0)
		return 0;
	if (!*d.name)
		found_text(d.name, c->last, strlen(c->last));
	d.type = type ? donor_type(type) : 0;
	if (donor_save(i->c->home, &d, false, f) < 0 && f->code != FAULT_INPUT)
		return -1;
	if (i->donors.count == FIELDS_MAX)
		fields_clear(&i->donors);
	return fields_add(&i->donors, number, "", f);
}

/* Stores the name and type of the donor, if all rows have the same number. */
static int listing_save_donor(struct listing *i, struct fault *f)
{
	const char *given = i->import->donor_name, *number = list_fixed(&i->list, "donor");
	const char *type = said_by_all(&i->list, "donor_type");
	struct donor d;
	number = number ? number : said_by_all(&i->list, "donor");
	if (donor_find(i->c->home, number ? number : "", &d, f) < 0 || !*d.number)
		return !given ? 0 : fault_set(f, FAULT_INPUT, MESSAGE_NAME_WITHOUT_SIRET);
	if (given && donor_find_both(i->c->home, given, number, &d, f) < 0)
		return -1;
	d.type = type ? donor_type(cell_word("donor_type", type)) : 0;
	if (i->import->dry || d.type == TRAC__DONOR_TYPE__INDIVIDUAL)
		return 0;
	/* The rows can be recorded without a name that nobody asked to store. */
	return donor_save(i->c->home, &d, false, f) < 0 && given ? -1 : 0;
}

/* Asks how sensitive the data on the devices are, which decides how thoroughly they must be erased,
 * if the donor can get a certificate that says so. Who does not know goes on. */
static int listing_ask_sensitivity(struct listing *i, struct fault *f)
{
	const ProtobufCEnumDescriptor *e = &trac__sensitivity__descriptor;
	char answer[ANSWER_MAX], above[800];
	struct question q = {
		.above = above, .ask = _("(Press Enter if the donor did not say): "),
		.help = _("Personal data are data about clients, pupils, patients or staff. "
			  "Overwriting an SSD is not enough for such data. The donor's certificate "
			  "states whether each wipe meets the level that the data require."),
	};
	if (!i->asks || i->import->dry || i->import->sensitivity
	    || donors_of(&i->list) != DONORS_SAID || listing_has(&i->list, "sensitivity"))
		return 0;
	int size = snprintf(above, sizeof above, "\n%s\n%s\n ", _(SENSITIVITY_QUESTION),
			    _(SENSITIVITY_HELP));
	for (int k = 1; word_of(e, k, false); k++)
		size += snprintf(above + size, sizeof above - (size_t)size, " %d %s%s", k,
				 word_label(e, k, i->c->french), word_of(e, k + 1, false) ? "," : "\n");
	for (;;) {
		/* the end of the input is no answer, either */
		if (observer_ask(&q, answer, f) < 0)
			return q.is_at_end ? 0 : -1;
		char *end;
		const long number = strtol(answer, &end, 10);
		const int is = *end ? word_value(e, answer) : (int)number;
		if (!*answer || answer_is_unknown(answer))
			return 0;
		if (is > 0 && is < 100 && word_of(e, is, false)) {
			i->import->sensitivity = is;
			return 0;
		}
		fault_set(f, FAULT_INPUT, "answer with a number or a word from the list, or press "
					  "Enter");
		observer_refuse_answer(f);
	}
}

/* The answer is no part of the row's id: who gives another one records nothing twice. */
int listing_take_sensitivity(struct listing *i, struct fields *l, struct fault *f)
{
	const int is = i->import->sensitivity;
	const char *word = word_of(&trac__sensitivity__descriptor, is, false);
	if (fields_value(l, "sensitivity") || !is_given(fields_value(l, "kind"), fields_value(l, "origin"),
							fields_value(l, "donor_type")))
		return 0;
	i->unsaid += !is;
	return is ? fields_add(l, "sensitivity", word, f) : 0;
}

bool row_lacks_donor(const struct fields *l)
{
	/* a certificate of a lot finds its devices, too */
	return !fields_value(l, "donor") && !fields_value(l, "lot")
	       && is_given(fields_value(l, "kind"), fields_value(l, "origin"),
			   fields_value(l, "donor_type"));
}

/* What stands between options: a blank, or the end of a line that the shell reads on from. */
#define GAP '\n'

void listing_tell_donor(const struct listing *i)
{
	const struct import *m = i->import;
	const char *date = list_fixed(&i->list, "date");
	const struct { const char *option, *value; } given[] = {
		{ "--date ", date }, { "--map ", m->map }, { "--sheet ", m->sheet }, { "", i->path },
	};
	char n[NUMBER_TEXT];
	struct buffer b;
	if (!i->nameless || m->dry || !observer_explains())
		return;
	number_text(i->nameless, i->c->french, n);
	if (donors_of(&i->list) != DONORS_ONE) {
		observer_explain(_("devices without a donor's SIRET, which no certificate "
					 "will list: %s\n"
					 "  Add a SIRET column to the list, fill in each row, and "
					 "import it again.\n"), n);
		return;
	}
	observer_explain(_("devices without a donor's SIRET, which no certificate will list: "
				 "%s. To add the SIRET, run:\n"),
				 n);
	/* the same import with the SIRET. The date is the one that was answered: with another one,
	 * the devices would come a second time */
	buffer_init(&b, 4 * PATH_MAX);
	write_format(&b, "  trac import --donor SIRET");
	for (size_t k = 0; k < sizeof given / sizeof *given; k++) {
		if (!given[k].value)
			continue;
		write_format(&b, "%c%s", GAP, given[k].option);
		text_word(&b, given[k].value);
	}
	observer_suggest(text_end(&b));
	buffer_clear(&b);
}

/*
 * Lists of what a donor will give. No device has come: each row is the announcement of one, by all
 * that the list says of it, so that it is found by its sticker or its serial when it comes.
 */

/* Whether a column has identifiers of devices. */
static bool listing_names_devices(const struct list *l)
{
	for (unsigned k = 0; k < l->columns; k++) {
		const struct column *c = &l->column[k];
		if ((!c->passed || c->passed == PASSED_SCOPE)
		    && (c->holds == HOLDS_SERIAL || c->holds == HOLDS_IDENTIFIER))
			return true;
	}
	return false;
}

int listing_check_identifiers(struct listing *i, struct fault *f)
{
	const struct list *l = &i->list;
	const struct kind *k = listing_kind(l);
	if (listing_names_devices(l) || device_said(&l->fixed)
	    || (k ? !k->needs_device : listing_has(l, "kind")))
		return 0;
	if (l->columns == 1)
		return fault_set(f, FAULT_INPUT, MESSAGE_NOT_A_LIST);
	if (!i->among && listing_show(i, f) < 0)
		return -1;
	return fault_set(f, FAULT_INPUT, "no column identifies the devices. Add one with a title "
					 "such as \"N° de série\", \"IMEI\" or \"serial\"");
}

int announce_check(const struct listing *i, const struct fields *l, struct fault *f)
{
	bool is_named = !i->announces;
	for (unsigned k = 0; !is_named && k < l->count; k++) {
		const int kind = word_value(&trac__identifier_kind__descriptor, l->at[k].name);
		is_named = kind > 0 && !ident_is_of_part((Trac__IdentifierKind)kind);
	}
	if (is_named)
		return 0;
	for (unsigned k = 0; k < i->list.columns; k++) {
		if (i->list.column[k].passed == PASSED_SCOPE)
			return fault_set(f, FAULT_INPUT, MESSAGE_TAG_WITHOUT_DONOR);
	}
	return fault_set(f, FAULT_INPUT, "the row does not identify a device. Add its serial "
					 "number");
}

/* Adds what follows from the kind of the events. Devices of a donor come from outside of the
 * network; of announced ones each row is one, unless the list counts them itself. */
static int add_implied(struct listing *i, struct fault *f)
{
	if (listing_imply_reset(&i->list, f) < 0)
		return -1;
	const struct kind *k = listing_kind(&i->list);
	if (k && k->tag == TRAC__EVENT__BODY_RECEIVED && listing_has(&i->list, "donor_type"))
		return listing_fix(&i->list, "origin", "external", f);
	if (!k || k->tag != TRAC__EVENT__BODY_DONATION_ANNOUNCED
	    || listing_has(&i->list, "count") || !listing_names_devices(&i->list))
		return 0;
	i->announces = true;
	for (unsigned n = 0; n < i->list.columns; n++) {
		struct column *c = &i->list.column[n];
		/* "Date de collecte" is the day on which they shall come */
		if (!c->passed && !c->is.exact && !strcmp(c->is.field, "date"))
			c->passed = PASSED_KIND;
	}
	return fields_add(&i->list.fixed, "count", "1", f) < 0 ? -1 : listing_take_date(i, f);
}

/* A list without a terminal: says which lines are missing, and where they go. */
static int need_refuse(const struct listing *i, const char *field, struct fault *f)
{
	const struct list *l = &i->list;
	if (i->among && strcmp(field, "date"))
		return fault_set(f, FAULT_INPUT, MESSAGE_LIST_WITHOUT_KIND);
	if (!strcmp(field, "kind"))
		fault_set(f, FAULT_INPUT, "the list does not state what happened to the devices, "
					  "or what type of donor gave them. Write both in a text "
					  "file, one per line, as kind=KIND and donor_type=TYPE. "
					  "Then import the list again with --map FILE. To list the "
					  "kinds and the types, run trac record --help all");
	else if (!strcmp(field, "date"))
		fault_set(f, FAULT_INPUT, "the date is missing. Specify it with --date YYYY-MM-DD. "
					  "If you use a --map file, you can add the line "
					  "date=YYYY-MM-DD to that file instead");
	else
		fault_set(f, FAULT_INPUT, "%s is missing. Put a line %s=VALUE in a file, and pass "
					  "it with --map FILE", field, field);
	for (unsigned k = 0; k < l->columns; k++) {
		if (l->column[k].passed == PASSED_UNKNOWN)
			return fault_prefix(f, "the column \"%.100s\" is unknown",
					    l->column[k].title);
	}
	return -1;
}

/* Without a person earlier answers are taken, and told: the next donor may be another one. Where
 * nobody reads that, nothing is taken. */
static int take_answers(struct listing *i, const struct map *before, struct fault *f)
{
	if (!observer_explains() || !before->fixed.count)
		return 0;
	struct buffer answers;
	buffer_init(&answers, 4000);
	int rc = 0;
	for (unsigned k = 0; rc == 0 && k < before->fixed.count; k++) {
		const struct field *one = &before->fixed.at[k];
		if (listing_has(&i->list, one->name))
			continue;
		write_format(&answers, " %s=%s", safe(one->name), safe(one->value));
		rc = fields_add(&i->list.fixed, one->name, one->value, f);
	}
	observer_explain("%s%s%s%s\n", i->among ? safe(i->path) : "", i->among ? _(": ") : "",
		    _("using your earlier answers for lists with these columns:"),
		    text_end(&answers));
	buffer_clear(&answers);
	return rc;
}

static int complete(struct listing *i, struct fault *f)
{
	struct map before = { .fixed.count = 0 };
	const char *field;
	int rc = map_recall(&before, &i->list, i->c->home, f);
	if (rc == 0 && !i->asks)
		rc = take_answers(i, &before, f);
	if (rc == 0 && listing_kind(&i->list) == kind_by_name("data_erased"))
		rc = survey_again(i, f);
	list_find_owner(&i->list);
	if (rc == 0 && !i->among && (i->asks || listing_missing(&i->list)))
		rc = listing_show(i, f);
	if (rc == 0)
		listing_warn(i);
	while (rc == 0 && i->asks && !i->is_register && (field = listing_missing(&i->list))) {
		rc = !strcmp(field, "kind") ? listing_ask_kind(i, f)
			: !strcmp(field, "donor_type") ? listing_ask_donor(i, &before, f)
			: listing_ask_field(i, field, f);
		if (rc == 0)
			rc = add_implied(i, f);
		i->was_asked |= rc == 0;
	}
	if (rc == 0 && !i->is_register && (i->missing = listing_missing(&i->list))) {
		i->donor_type = listing_propose(i, &before);
		rc = need_refuse(i, i->missing, f);
	}
	map_clear(&before);
	return rc;
}

/* Asks before the first event is recorded. A script is told, and stopped only by a misspelt title:
 * its field would be missing in all events, for good. */
static int check_doubts(struct listing *i, struct fault *f)
{
	char words[FAULT_TEXT_MAX];
	bool has_lost_zeros = false;
	int titles = 0;
	for (unsigned k = 0; k < i->list.columns; k++) {
		const struct column *c = &i->list.column[k];
		const bool unknown = c->passed == PASSED_UNKNOWN && c->filled;
		const char *like = unknown && titles == 0 ? title_like(c->title) : NULL;
		has_lost_zeros |= !c->passed && c->digits_only && !c->keeps_zeros;
		if (like)
			titles = fault_set(f, FAULT_INPUT,
					   "unknown column \"%.60s\". If you meant \"%.60s\", "
					   "rename the column. Otherwise pass a file to --map. In "
					   "that file, write %.60s -> FIELD to map the column to a "
					   "field, or %.60s -> - to ignore the column",
					   c->title, like, c->title, c->title);
	}
	if (i->import->dry || i->was_asked)
		return 0;
	if (!i->asks || (titles == 0 && !i->spoilt && !i->list.hidden && !has_lost_zeros))
		return titles;
	if (titles < 0)
		observer_explain("%s\n", safe_sentence(lang_fault(f, words)));
	listing_tell(i);
	return listing_ask_yes(i, _("Record the list as shown? yes or no: "),
			       _("Check the warnings above. If you answer no, nothing is recorded, "
				 "and you can correct the list and import it again."), f);
}

/* A register needs only the date of arrival here, and asks its own questions later. */
static int complete_register(struct listing *i, struct fault *f)
{
	if (i->among)
		return fault_set(f, FAULT_INPUT, "this list has the history of its devices. Import it "
						 "by itself, to see the outcome first");
	if (listing_has(&i->list, "arrived_on") || listing_has(&i->list, "date"))
		return 0;
	i->missing = "date";
	return i->asks ? listing_ask_field(i, "date", f) : need_refuse(i, "date", f);
}

int listing_complete(struct listing *i, struct fault *f)
{
	struct fault unkept;
	if (i->is_register)
		return complete_register(i, f);
	if (add_implied(i, f) < 0)
		return -1;
	if (listing_missing(&i->list)) {
		const int was = listing_was_recorded(i, f);
		if (was)
			return was < 0 ? -1 : 0;
		if (complete(i, f) < 0)
			return -1;
		if (i->is_register)
			return complete_register(i, f);
		/* answers that cannot be kept are asked again; the next list with these titles may
		 * be of devices that have come, or whose donor is known */
		if (i->was_asked && !i->announces && !i->is_unsure && !i->import->dry)
			map_keep(&i->list, i->c->home, &unkept);
	}
	if (listing_take_donor(i, f) < 0 || listing_save_donor(i, f) < 0
	    || listing_ask_sensitivity(i, f) < 0)
		return -1;
	list_settle(&i->list);
	if (list_check_serials(&i->list, f) < 0 || check_doubts(i, f) < 0)
		return -1;
	if (i->import->dry && !i->was_shown && listing_show(i, f) < 0)
		return -1;
	listing_tell(i);
	return 0;
}
