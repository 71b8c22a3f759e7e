/* The help of trac record begins with the usual case. explain.c lists the fields. */
#include "cli/record/help.h"

#include <string.h>

#include "cli/core/actions/actions.h"
#include "cli/record/explain.h"

static const char usual_case[] = N_(
	"usage: trac record ACTION DEVICE... [FIELD=VALUE...]\n\n"
	"Record what happened to a device, given its serial number, IMEI or label.\n\n"
	"  trac record received    5CD1234XYZ type=laptop maker=HP donor_type=company\n"
	"  trac record wiped       5CD1234XYZ            # or: trac import LOG-FILE\n"
	"  trac record repaired    5CD1234XYZ part=battery\n"
	"  trac record tested      5CD1234XYZ passed     # or: failed=keyboard,battery\n"
	"  trac record refurbished 5CD1234XYZ\n"
	"  trac record given       5CD1234XYZ public=low_income      # or: lent\n"
	"  trac record sold        5CD1234XYZ price=80               # or: market_sale\n"
	"  trac record returned    5CD1234XYZ reason=loan_ended      # or: after_sales\n"
	"  trac record sent        5CD1234XYZ to=WORKSHOP\n"
	"  trac record recycled    5CD1234XYZ\n\n"
	"A wipe or a repair succeeded, unless you write failed after the device. \"sold\"\n"
	"is a solidarity sale. A device goes to its user, unless you add recipient_type=.\n"
	"Details are optional: trac edit adds them later. Any action takes date=, note=.\n\n"
	"The fields of one action:          trac record --help ACTION\n"
	"All actions, options and streams:  trac record --help all\n");

/* doc/vocabulary.md ends with the actions. */
static void print_actions_and_options(struct context *c)
{
	const struct action_type *action;
	fputs(_("\n# The actions\n\n| action | what happened | kind of event |\n"), c->out);
	fputs("| --- | --- | --- |\n", c->out);
	for (enum action_id id = 0; (action = action_get(id)); id++) {
		if (action->group != GROUP_NONE && id != ACTION_EDITED)
			fprintf(c->out, "| %s | %s | %s |\n", activity_name(id),
				lang_plural(action->one, action->many, 1),
				action_kind(action)->name);
	}
	fprintf(c->out, "\n# %s\n\n```text\n", _("Options and streams"));
	help_verb(c, &verb_record);
	fputs("```\n", c->out);
}

static const char disk_answers[] = N_(
	"At a terminal, trac asks which disk came out. A script states it with old_disk=:\n"
	"  old_disk=NUMBER      the disk with this serial number\n"
	"  old_disk=original    a disk that trac show lists; also fitted, fitted-2...\n"
	"  old_disk=another     a disk that is not recorded yet; or another:NUMBER\n"
	"  old_disk=unknown     you do not know, so the disk counts as not wiped\n"
	"  old_disk=none        no disk came out in this upgrade or repair\n"
	"State where it went with destination=. For the disk that went in, give part=new\n"
	"or part=used, and medium.serial=NUMBER, or disk= with a disk that trac show lists.\n\n");

static void introduce_action(struct context *c, const char *word, const struct action_type *action)
{
	fprintf(c->out, _("usage: trac record %s DEVICE... [FIELD=VALUE...]\n\n"), word);
	if (action->field)
		fprintf(c->out, _("\"%s\" records the event %s, with %s=%s.\n\n"),
			activity_name(action->id), action_kind(action)->name, action->field,
			action->word);
}

int record_help(struct context *c, const char *topic, struct fault *f)
{
	if (!topic) {
		fputs(_(usual_case), c->out);
		return 0;
	}
	const struct action_type *action = kind_by_name(topic) ? NULL : action_typed(topic);
	if (action && !c->json)
		introduce_action(c, topic, action);
	const struct kind *k = action ? action_kind(action) : kind_by_name(topic);
	if (k && !c->json && (form_may_fit_disk(k) || k->tag == TRAC__EVENT__BODY_MEDIUM_REMOVED))
		fputs(_(disk_answers), c->out);
	if (explain_kind(c, topic, f) < 0)
		return -1;
	if (!strcmp(topic, "all"))
		print_actions_and_options(c);
	return 0;
}
