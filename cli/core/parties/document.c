/* Finds the devices and the current name for a document that is made from a line of the history. */
#include <stdio.h>
#include <string.h>

#include "cli/core/parties/internal.h"
#include "proto/event/keys.h"
#include "proto/wire/unpack.h"

struct selection {
	const char *home;
	struct buffer devices;
	unsigned count;
	struct donor donor;      /* that of the first arrival */
	char name[TEXT_MAX + 1]; /* "" unless all devices have the same donor or recipient */
};

static int add_device(void *selection, const char *device, const struct life_line *line,
		      struct fault *f)
{
	struct selection *s = selection;
	struct donor donor = { 0 };
	Trac__Event *typed = NULL;
	if (event_is_donation(line->input->event)
		    ? parties_find_donor(s->home, line, &donor, f) < 0
		    : parties_read_hand_over(s->home, line->input->event, &typed, f) < 0)
		return -1;
	const char *name = parties_recipient_name(typed) ? parties_recipient_name(typed)
							 : donor.name;
	if (s->count++ == 0) {
		s->donor = donor;
		snprintf(s->name, sizeof s->name, "%.*s", TEXT_MAX, name);
	} else if (strcmp(s->name, name) != 0) {
		s->name[0] = '\0';
	}
	write_format(&s->devices, "%s\n", device);
	unpack_free(typed);
	return 0;
}

/* A list would select the earlier cycle of a device that is expected again, or was given again. */
static int write_donations(struct selection *s, bool with_missing, struct fault *f)
{
	struct donations all;
	const int rc = donations_ask(&all, s->home, &s->donor, 0, f);
	if (*s->name)
		buffer_reset(&s->devices);
	for (const struct donor_row *row = all.at; row && row < all.at + all.count; row++) {
		if (row->has_arrived ? *s->name && row->is_current
				     : with_missing && !row->is_expected_again)
			write_format(&s->devices, "%s\n", row->device);
	}
	donations_clear(&all);
	return rc;
}

int parties_write_devices(const char *home, const char *action, bool with_missing,
			  struct buffer *out, char name[TEXT_MAX + 1], struct fault *f)
{
	struct selection s = { .home = home, .devices.max = out->max };
	int rc = activity_select_devices(home, action, add_device, &s, f);
	if (rc == 0)
		rc = fault_set(f, FAULT_ABSENT,
			       "the hand-over or other action that you selected is too old, so the "
			       "list of its devices is no longer available. Specify the devices "
			       "yourself");
	/* Nothing distinguishes two private donors of one name, so their gifts are never joined. */
	if (rc > 0 && *donor_title(&s.donor) && s.donor.type != TRAC__DONOR_TYPE__INDIVIDUAL)
		rc = write_donations(&s, with_missing, f);
	write_bytes(out, s.devices.data, s.devices.used);
	out->failed |= s.devices.failed;
	memcpy(name, s.name, sizeof s.name);
	buffer_clear(&s.devices);
	return rc < 0 ? -1 : 0;
}
