/*
 * All devices of one donor. They have three sources: events with the donor's number, events with
 * its name, and arrivals recorded at the bench without a number, whose action has the name.
 */
#ifndef TRAC_CLI_DONATIONS_H
#define TRAC_CLI_DONATIONS_H

#include "cli/core/activity/activity.h"
#include "cli/core/client/client.h"
#include "cli/core/contacts/contacts.h"
#include "proto/donation/donation.h"

/* A device or a loose disk that was announced or has arrived. */
struct donor_row {
	char device[TEXT_MAX + 1], lot[TEXT_MAX + 1], model[TEXT_MAX + 1];
	char entry[REFERENCE_MAX]; /* its arrival, or else its announcement */
	int64_t day_ms;            /* civil time of its arrival, or else of its announcement */
	int64_t listed_ms;         /* of its announcement, or else of its arrival */
	struct donor_summary summary;
	unsigned trouble; /* enum donor_trouble */
	unsigned locks;
	bool has_arrived;
	bool is_given_up;       /* it was announced, and will not come */
	bool is_expected_again; /* It is missing, but the network has had it before. */
	bool is_in_year;        /* it belongs on the certificate of the year */
	bool is_current;        /* nobody has given it again since */
	unsigned source;        /* the sources are numbered in the order above */
};

struct donations {
	struct donor donor;
	unsigned year;
	unsigned count, room;
	struct donor_row *at;          /* owned */
	struct donor_summary unlisted; /* announced without a serial number, and not received */
	struct donor_row
		*list; /* owned; their announcements, with the number in summary.announced */
	unsigned list_count, list_room;
	bool is_cut;        /* an answer of tracd was too large, so devices are missing */
	struct reach reach; /* of all answers of tracd */
	/* The donor field by which events alone yield all devices of the year, or "". */
	char key[TEXT_MAX + 1];
};

/* Sets the donor's type from its events, if it was unknown. Call donations_clear() also after a
 * failure. */
int donations_ask(struct donations *d, const char *home, const struct donor *donor, unsigned year,
		  struct fault *f);
void donations_clear(struct donations *d);

/* Writes the name of the donor of an event, from any of these sources, or "" if none is known. */
int donation_find_name(const char *home, const struct life_line *line, char out[DONOR_NAME_SIZE],
		       struct fault *f);

/* For documents: appends the devices of an action, one on each line, and writes the name of who
 * received or gave them, or "". An organisation's gift also has its other gifts, and on request its
 * missing devices. */
int donation_write_devices(const char *home, const char *id, bool with_missing, struct buffer *out,
			   char name[TEXT_MAX + 1], struct fault *f);

#endif
