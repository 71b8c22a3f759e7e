/*
 * The parties to a device are the donor who gave it, and the recipient who has it.
 *
 * Every page, command, document and route gets the parties from this module. The module reads the
 * events that are in force from the log, and the names from the private database, so edits, undos,
 * renamings and erasures are applied in one place. tests/check/modules.py enforces this rule.
 *
 * An arrival names its donor by a number or a code, which cli/core/contacts resolves. A hand-over
 * names nobody in the log: tracd keeps each version of the event as it was typed.
 */
#ifndef TRAC_CLI_PARTIES_H
#define TRAC_CLI_PARTIES_H

#include "cli/core/client/client.h"
#include "cli/core/contacts/contacts.h"
#include "proto/donation/donation.h"
#include "proto/members/registry.h"

/* --- donors --- */

/* Finds the donor of an arrival or an announcement. If its name was erased, only the code is
 * set. */
int parties_find_donor(const char *home, const struct life_line *line, struct donor *out,
		       struct fault *f);
/* Returns the name, the number, a translated "name removed", or "". */
const char *parties_donor_label(const struct donor *d);
/* Finds the entries of the address book that are misspellings of a donor: a correction has replaced
 * them on one of its devices, and no gift has them any more. `out` maps each code to its name. */
int parties_find_spellings(const char *home, const struct donor *d, json_t *out, struct fault *f);

struct donor_roster {
	unsigned count, room;
	struct roster_entry {
		struct donor donor;
		int64_t last_ms; /* the time of its latest gift */
	} *at;                   /* The caller frees it, also after a failure. */
};
/* Lists at most `most` donors, the latest gift first. A quick list reads only the last events. */
int parties_list_donors(struct donor_roster *out, const char *home, unsigned most, bool is_quick,
			struct fault *f);

/* --- all devices of one donor --- */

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
	bool is_given_up;       /* The device was announced, and will not come. */
	bool is_expected_again; /* The device is missing, but the network has had it before. */
	bool is_in_year;        /* The device belongs on the certificate of the year. */
	bool is_current;        /* The device has not been donated again since. */
	unsigned source;        /* 0 for the first text by which events name the donor */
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
	bool is_cut;           /* an answer of tracd was too large, so devices are missing */
	struct reach reach;    /* of all answers of tracd */
	bool is_named_by_text; /* An event has the donor's present name, not its code or number. */
	/* The donor field by which events alone yield all devices of the year, or "". */
	char key[TEXT_MAX + 1];
};

/* Sets the donor's type to that of its latest event. Call donations_clear() also after a
 * failure. */
int donations_ask(struct donations *d, const char *home, const struct donor *donor, unsigned year,
		  struct fault *f);
void donations_clear(struct donations *d);

/* --- recipients --- */

struct recipient_records {
	unsigned count; /* the records that are in force, in the order of recording */
	unsigned total; /* including the undone or replaced records, which come last */
	struct recipient_record {
		Trac__Event *typed;
		Trac__Event *logged; /* set only if the request names a device; may be NULL */
	} *at;
};
/* Reads, corrects or forgets records. Clear the result also after a failure. */
int parties_ask_recipients(struct recipient_records *out, const char *home,
			   Trac__RecipientsRequest *q, struct fault *f);
void parties_clear_recipients(struct recipient_records *r);
/* Reads the hand-over of a history as it was typed, with its recipient and price. Free *out with
 * unpack_free(). *out is NULL for another kind of event, and if tracd keeps no more than the
 * log. */
int parties_read_hand_over(const char *home, const Trac__Event *logged, Trac__Event **out,
			   struct fault *f);
/* Returns the mode of a hand-over, also if it is not in the log; 0 if it cannot be read. */
Trac__Mode parties_read_mode(const char *home, const Trac__Event *hand_over);
/* Like parties_read_hand_over(), for any event of this workshop, by its id. */
int parties_read_record(const char *home, ProtobufCBinaryData id, Trac__Event **out,
			struct fault *f);
/* These return the recipient's name, or NULL if `typed` is NULL or has no name. For an erased name,
 * only the second function returns a text: a translated "name removed". */
const char *parties_recipient_name(const Trac__Event *typed);
const char *parties_recipient_label(const Trac__Event *typed);

/* --- both --- */

struct party_matches {
	unsigned count, room;
	struct party_match {
		char device[TEXT_MAX + 1], name[DONOR_NAME_SIZE];
		int64_t day_ms; /* the civil time of the arrival or the hand-over */
		bool is_donor;
		Trac__Mode mode; /* of a hand-over */
	} *at;                   /* The caller frees it, also after a failure. */
	bool has_more;
};
/* Finds the devices of the recipients, and of the donors without a number, that a text names. The
 * newest come first. */
int parties_search(struct party_matches *out, const char *home, const char *text, struct fault *f);
/* The same for the recipients alone. */
int parties_search_recipients(struct party_matches *out, const char *home, const char *text,
			      struct fault *f);

/* Appends the devices of an action, one on each line, and writes the name of their common donor or
 * recipient, or "". If the donor is an organisation, also appends the devices of its other gifts
 * and, with `with_missing`, its missing devices. */
int parties_write_devices(const char *home, const char *action, bool with_missing,
			  struct buffer *out, char name[TEXT_MAX + 1], struct fault *f);

#endif
