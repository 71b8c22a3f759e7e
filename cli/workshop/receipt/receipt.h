/*
 * A receipt confirms to a donor which devices a workshop has received, and which are missing.
 *
 * It is one event that cites the arrivals, and a signed PDF. The PDF has a secret link to a hub's
 * page, on which the donor follows the devices. The link and the PDF can be made again from the
 * log. Undoing the event closes the page. Only the private database has the line about things
 * without a serial number.
 *
 * receipt_propose() finds the devices, receipt_issue() records the event, receipt_open() reads a
 * receipt, and receipt_write_pdf() prints it. A device is on at most one receipt for each gift.
 */
#ifndef TRAC_CLI_RECEIPT_H
#define TRAC_CLI_RECEIPT_H

#include "cli/core/contacts/contacts.h"
#include "cli/core/forms/forms.h"
#include "cli/core/provenance/provenance.h"
#include "proto/donation/donation.h"
#include "proto/ident/code.h"

/* Either `donor` or `action` is required. The others may be NULL. All are borrowed. */
struct receipt_request {
	const char *home;
	const char *donor; /* a number or a name */
	const char
		*action; /* the id of an arrival in the history, which implies a donor and a day */
	const char *day; /* of the arrivals; by default, the last one */
	const char *lot; /* selects the arrivals of this lot, by default on all days */
	const struct fields *ticked; /* keeps only the arrivals that its fields RECEIPT_TICK name */
	const char *extras;          /* things without a serial number */
};
#define RECEIPT_TICK "device"

struct receipt_item {
	char name[TEXT_MAX + 1];
	unsigned type; /* enum DeviceType, or LOT_TYPES for a loose disk */
	bool is_missing;
	uint8_t line[RECEIPT_LINE_SIZE];
};

struct receipt_proposal {
	char donor[DONOR_NAME_SIZE]; /* "" if the donor has no name or number */
	/* The lines of a new receipt, with the missing devices last. There are none if all arrivals
	 * are already on a receipt. */
	struct receipt_item *item;
	unsigned count, room, missing;
	unsigned shortfall; /* the missing devices that were announced only by their number */
	unsigned left;      /* the devices that need a further receipt */
	/* The receipts that cite these devices: true for the reference of each that has one of the
	 * arrivals, and false for the others, such as cancelled ones. */
	json_t *earlier;
	const char *extras; /* borrowed from the request; may be NULL */
};

/* Fails with FAULT_ABSENT if no donated device has arrived. Clear the result in any case. */
int receipt_propose(const struct receipt_request *q, struct receipt_proposal *out, struct fault *f);
void receipt_proposal_clear(struct receipt_proposal *p);
/* Records the proposal, and writes its reference. Recording it twice makes one receipt. For a
 * proposal without lines, writes the reference of the last earlier receipt. */
int receipt_issue(const char *home, const struct receipt_proposal *p, char reference[REFERENCE_MAX],
		  struct fault *f);

struct receipt {
	char reference[REFERENCE_MAX];
	struct donor donor;
	char extras[EXTRAS_MAX + 1];              /* things without a serial number, or "" */
	char hub[PUBLIC_URL_MAX + 1];             /* "" if no hub serves the page */
	char link[PUBLIC_URL_MAX + 2 * TEXT_MAX]; /* likewise */
	bool is_cancelled;                        /* The receipt then has no devices. */
	struct donation gift;                     /* the devices as they are now */
	struct query query;
};

/* Reads a receipt of this workshop. It borrows `home`. Call receipt_close() in any case. */
int receipt_open(struct receipt *r, const char *home, const char *reference, struct fault *f);
void receipt_close(struct receipt *r);
/* Writes the signed PDF into an empty buffer. It contains no event, and no fate of a device. */
int receipt_write_pdf(const struct receipt *r, bool french, struct buffer *out, struct fault *f);

#endif
