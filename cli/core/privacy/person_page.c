/* Writes the answer to a person. The page addresses that person, so it names no command. */
#include <string.h>

#include "cli/core/output/clock.h"
#include "cli/core/output/lang.h"
#include "cli/core/output/text.h"
#include "cli/core/privacy/person.h"
#include "proto/base/array.h"
#include "store/home/settings.h"

static const struct {
	const char *for_person, *for_workshop;
} heading[SECTION_COUNT] = {
	[SECTION_BOOK] = { N_("Your name in our address book, and the code that we use for you in "
			      "our log:"),
			   N_("Similar names in the address book or among the recipients of "
			      "devices:") },
	[SECTION_GAVE] = { N_("Devices that you gave:"), N_("Devices given:") },
	[SECTION_RECEIVED] = { N_("Devices that you received, or whose hand-over record mentions "
				  "you:"),
			       N_("Hand-overs:") },
	[SECTION_EVENTS] = { N_("Our log mentions you in the entries below, which other members of "
				"the network can read. Each entry contains either the text shown, "
				"or a code that we use instead of your name:"),
			     N_("Events:") },
	[SECTION_TYPED] = { N_("Texts that only this workshop can read:"), N_("Typed texts:") },
	[SECTION_NOTES] = { N_("Notes on devices, which only this workshop can read:"),
			    N_("Notes:") },
	[SECTION_ROWS] = { N_("Rows of imported lists:"), N_("Rows of imported lists:") },
	[SECTION_OTHER] = { N_("Other places where your name appears, such as this workshop's "
			       "activity history:"),
			    N_("Other mentions:") },
	[SECTION_FILES] = { N_("Attached files that contain your name. You can ask us for a copy:"),
			    N_("Attached files:") },
	[SECTION_MEMBERS] = { N_("Other members of the network whose logs contain your name. You can ask them too:"),
			      N_("Other members whose logs contain the name:") },
};

size_t person_line_count(const struct person_lines *lines)
{
	size_t count = 0;
	for (int i = 0; i < SECTION_COUNT; i++)
		count += json_object_size(lines->section[i]);
	return count;
}

__attribute__((format(printf, 3, 4))) static void add_line(struct personal_data *d,
							   enum personal_style style,
							   const char *format, ...)
{
	char *text;
	va_list args;
	va_start(args, format);
	ARRAY_MORE(d->line, d->count, d->capacity);
	if (vasprintf(&text, format, args) >= 0)
		d->line[d->count++] = (struct personal_line){ style, text };
	va_end(args);
}

static void write_sections(struct personal_data *out, const struct person_lines *lines,
			   bool for_person)
{
	for (int i = 0; i < SECTION_COUNT; i++) {
		json_t *section = lines->section[i];

		if (json_object_size(section) > 0)
			add_line(out, PERSONAL_PARAGRAPH, "%s",
				 _(for_person ? heading[i].for_person : heading[i].for_workshop));
		for (void *at = json_object_iter(section); at;
		     at = json_object_iter_next(section, at))
			add_line(out, PERSONAL_ITEM, "%s", json_object_iter_key(at));
	}
}

static void write_rights(struct personal_data *out, const struct settings *set)
{
	add_line(out, PERSONAL_PARAGRAPH, "%s",
		 _("We keep these data to trace refurbished devices, and to report totals to those "
		   "who fund the work. We keep the details of a hand-over until the end of the "
		   "third year after it. Entries in the log are permanent. We keep the other data "
		   "until we delete them. This page does not cover backups, paper documents, or "
		   "hand-overs that were recorded without a name."));
	add_line(
		out, PERSONAL_PARAGRAPH, "%s",
		_("You can ask us to correct or erase your data, or to restrict their use, and you "
		  "can object to their use. You can also complain to the CNIL (www.cnil.fr)."));
	if (*set->contact)
		add_line(out, PERSONAL_CONTINUATION, _("Contact: %s"), safe(set->contact));
}

int person_write_page(struct personal_data *out, const struct personal_request *q, const char *name,
		      const struct person_lines *own, unsigned unsearched_files, struct fault *f)
{
	static struct settings set;
	char day[TIME_TEXT];
	const int64_t now_ms = clock_now_ms();
	if (settings_load(&set, q->home, f) < 0)
		return -1;
	add_line(out, PERSONAL_TITLE, _("Personal data about %s"), safe(name));
	add_line(out, PERSONAL_CONTINUATION, _("Held by %s on %s"),
		 safe(*set.title ? set.title : set.member),
		 date_text(now_ms, clock_zone(now_ms), q->french, day));
	write_sections(out, own, true);
	if (out->omitted > 0)
		add_line(out, PERSONAL_PARAGRAPH, "%s",
			 _("Some records have a similar name, but may concern somebody else. They "
			   "are not on this page. Ask us to check them with you."));
	else if (person_line_count(own) == 0)
		add_line(
			out, PERSONAL_PARAGRAPH, "%s",
			_("No event, note, list or attached file of this workshop contains this name."));
	if (unsearched_files > 0)
		add_line(out, PERSONAL_PARAGRAPH,
			 _("Attached files that could not be searched, such as pictures: %u"),
			 unsearched_files);
	write_rights(out, &set);
	return 0;
}

void person_write_others(struct personal_data *out, const struct person_lines *others)
{
	add_line(out, PERSONAL_TITLE, "%s",
		 person_line_count(others)
			 ? _("For the workshop only. These records may concern other people.")
			 : _("The search found no other records with a similar name."));
	write_sections(out, others, false);
}
