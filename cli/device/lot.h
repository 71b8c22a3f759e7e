/* What was announced in a lot beside what arrived, as the terminal and the pages say it. */
#ifndef TRAC_DEVICE_LOT_H
#define TRAC_DEVICE_LOT_H

#include "cli/device/brief.h"
#include "cli/device/query.h"
#include "proto/donation/donation.h"

struct lot_report {
	char name[TEXT_MAX + 1];       /* of the lot, if it was asked for by another */
	struct lot_choice choice;            /* borrowed */
	struct query query;
	struct lot lot;
	/* indexed by device type; announced: as in the donation events */
	uint64_t announced[LOT_TYPES], received[LOT_TYPES];
};

/* Asks tracd and reconciles. FAULT_ABSENT: no event is of that choice. lot_report_clear() is due
 * also after a failure. */
int lot_report_ask(struct lot_report *r, const char *home, const struct lot_choice *choice,
		   struct fault *f);
void lot_report_clear(struct lot_report *r);
/* Devices that arrived in it, announced or not. */
uint64_t lot_report_received(const struct lot_report *r);

/* Says what is to be looked for or asked about. false: the rows say no more. */
bool lot_say_needs(const struct brief *b, const struct lot_report *r);
/* Appends "Lot MAIRIE-7: 12 announced, 11 arrived." A donor is called by name, if a list gave it. */
void lot_say_sum(const struct brief *b, const struct lot_report *r, struct buffer *out);
/* "missing", "misread: arrived under another serial" */
const char *lot_row_text(const struct lot_row *row);

/* The lots that this workshop has recorded events of, and the donors who have announced devices;
 * the newest first. */
struct lot_names {
	unsigned count, room;
	unsigned donors;               /* of them */
	struct lot_name {
		char name[TEXT_MAX + 1];
		char key[TEXT_MAX + 1];    /* by which names are compared */
		int64_t time_ms;       /* of its newest event */
		int zone_minutes;
		bool is_donor;
		bool is_unannounced;   /* from lot_recent_ask(): no device can be missing */
		int donor_type;
	} *at;                         /* owned; free() it */
	bool more;                     /* there are older ones */
};
int lot_names_ask(struct lot_names *l, const char *home, unsigned most, struct fault *f);
/* The newest lots, each of which is searched for an announcement, and older announcements. */
int lot_recent_ask(struct lot_names *l, const char *home, unsigned most, struct fault *f);
/* Only the donors, including those that announced nothing. */
int lot_donors_ask(struct lot_names *l, const char *home, unsigned most, struct fault *f);

#endif
