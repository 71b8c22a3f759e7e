/* The devices that do not count in the reuse rate, as nobody has recorded their year. */
#include <string.h>

#include "cli/core/output/lang.h"
#include "cli/core/output/said.h"
#include "cli/core/output/text.h"
#include "cli/core/wording/example.h"
#include "cli/terminal/wrap.h"
#include "cli/workshop/certificate/proof.h"
#include "proto/history/history.h"

/* Serials that are named; trac proof --json has all. */
#define NAMES_ROOM 400

/* Its identifier as trac record takes it: serial=5CG8123ABC maker=HP. */
static void put_ident(const struct life *l, struct buffer *out)
{
	int at = life_ident(l);
	for (unsigned i = l->ident_count; i-- > 0;) {
		if (l->ident[i].kind == TRAC__IDENTIFIER_KIND__SERIAL && !l->ident[i].junk)
			at = (int)i;
	}
	if (at < 0)
		return;
	const struct ident *id = &l->ident[at];
	const char *scope = id->kind == TRAC__IDENTIFIER_KIND__SERIAL ? "maker"
		: id->kind == TRAC__IDENTIFIER_KIND__ASSET_TAG ? "scope" : NULL;
	write_format(out, "%s=%s", word_of(&trac__identifier_kind__descriptor, id->kind, false),
		     id->value);
	/* others wrote the scope, and a shell reads these also between quotes */
	if (scope && *id->scope && !strpbrk(id->scope, "\"$`\\!"))
		write_format(out, strpbrk(id->scope, " ;&|<>()'*?[#~") ? " %s=\"%s\"" : " %s=%s", scope,
			     id->scope);
}

/* When it was here: on a later day it would seem to have come back. */
static void put_date(const struct life *l, unsigned cycle, struct buffer *out)
{
	const int at = l->cycle[cycle].collected_at;
	struct civil c;
	if (at < 0)
		return;
	const Trac__Event *e = l->line[at].input->event;
	/* as it was typed, for it is typed again */
	civil_from_ms(e->time_ms + 59999, e->zone_minutes, &c);
	write_format(out, " date=%04d-%02d-%02d", c.year, c.month, c.day);
	/* a day without a time is its noon */
	if (c.hour != 12 || c.minute)
		write_format(out, "T%02d:%02d", c.hour, c.minute);
}

/* The type that is recorded of all of them; NULL: they have several, or of one nobody said it. A
 * guess here would be recorded, and with a type that holds no data no alarm is raised. */
static const char *type_of_all(const struct donation *p)
{
	int type = -1;
	for (unsigned i = 0; i < p->count; i++) {
		const int one = (int)p->lives->life[p->device[i].life].type;
		if (p->device[i].lacks_year)
			type = type < 0 || type == one ? one : 0;
	}
	return word_of(&trac__device_type__descriptor, type, false);
}

static void print_types(bool fr, FILE *out)
{
	char text[SAID_ROOM];
	const struct choices english = word_choices(&trac__device_type__descriptor);
	struct choices all = english;
	if (fr)
		choices_french(english.text, &all);
	snprintf(text, sizeof text, _("TYPE is one of %s"), all.text);
	said_print(out, "    ", text);
}

static void print_command(const struct donation *p, const struct donor_device *d, bool fr,
			  FILE *out)
{
	const struct life *l = &p->lives->life[d->life];
	const struct kind *k = kind_by_tag(TRAC__EVENT__BODY_IDENTIFIED);
	const char *type = type_of_all(p);
	char french[EXAMPLE_ROOM];
	struct buffer fields;
	buffer_init(&fields, EXAMPLE_ROOM - 1);
	put_ident(l, &fields);
	if (type)
		write_format(&fields, " device_type=%s", type);
	put_date(l, d->cycle, &fields);
	const char *typed = proof_text(&fields);
	fprintf(out, type ? _("    trac record %s %s year=YYYY\n")
			  : _("    trac record %s %s device_type=TYPE year=YYYY\n"),
		fr ? kind_typed(k) : k->name, safe(fr ? example_french(k, typed, french) : typed));
	if (!type)
		print_types(fr, out);
	buffer_clear(&fields);
}

void proof_print_lacking(const struct donation *p, bool fr, FILE *out)
{
	const struct donor_device *first = NULL;
	char text[SAID_ROOM], n[NUMBER_TEXT];
	struct buffer names;
	size_t left = 0;
	if (!p->total.lack_year)
		return;
	buffer_init(&names, SAID_ROOM / 2);
	for (unsigned i = 0; i < p->count; i++) {
		if (!p->device[i].lacks_year)
			continue;
		first = first ? first : &p->device[i];
		if (names.used > NAMES_ROOM)
			left++;
		else
			write_format(&names, "%s%s", names.used ? ", " : "",
				     proof_name(p, &p->device[i]));
	}
	if (left)
		write_format(&names, _(" and %zu more"), left);
	snprintf(text, sizeof text, dngettext("trac",
		"%s device does not count in the reuse rate: the year in which it was put in service is "
		"not recorded: %s",
		"%s devices do not count in the reuse rate: the year in which they were put in service is "
		"not recorded: %s", p->total.lack_year), number_text(p->total.lack_year, fr, n),
		 proof_text(&names));
	said_print(out, "  ", text);
	said_print(out, "  ", _("Ask the donor in which year each device was put in service, "
				"record the year as follows, and make the certificate again:"));
	print_command(p, first, fr, out);
	if (p->total.lack_year > 1)
		said_print(out, "  ", _("To record the year for all devices at once, import a list "
					"with the columns serial, type and year. When trac import "
					"asks what happened to the devices, answer \"identified\": "
					"this event only describes a device. When it asks for a "
					"date, enter the day on which the devices arrived."));
	buffer_clear(&names);
}
