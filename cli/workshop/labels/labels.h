/*
 * The papers that go with devices: labels, and delivery notes.
 *
 * Invariants:
 * - A QR code contains an address only with a random label, because serial numbers can be guessed.
 *   Making labels may therefore record events, but only after the request has been validated.
 * - A delivery note records nothing. It describes the disks as they are now, in the words of the
 *   donor's certificate.
 *
 * Requests hold borrowed texts as the user typed them, and NULL for whatever was not specified.
 */
#ifndef TRAC_CLI_LABELS_H
#define TRAC_CLI_LABELS_H

#include <jansson.h>

#include "cli/core/home/public_address.h"
#include "cli/workshop/certificate/certificate.h"
#include "proto/ident/code.h"

/* --- Labels (label.c) --- */

/* Without a format or a paper, the result has only the labels' texts. */
struct labels_request {
	const char *home;
	const char *const *device; /* identifiers, or "new" */
	unsigned device_count;
	bool is_verbatim;            /* These texts are printed as they are. */
	bool adds_new;               /* This has the effect of a further "new". */
	const char *count;           /* the number of labels for each "new"; by default, 1 */
	const char *list;            /* the path of a file that lists devices */
	const char *sheet, *from;    /* "24" or "65", and the first position on that sheet */
	const char *roll, *dpi;      /* a size such as "62x29", and the printer's resolution */
	const char *pdf, *zpl, *svg; /* the path of the file, for one of the formats */
	struct buffer *out; /* If set, it receives the file, and a path only selects the format. */
};

struct label {
	char value[TEXT_MAX + 1]; /* the value to search for */
	char shown[TEXT_MAX + 4]; /* the text to type, with its check character */
	char code[CODE_MAX + 1];  /* the content of the QR code */
	char check;
	bool is_new, is_word;
	char model[TEXT_MAX + 1], serial[TEXT_MAX + 1]; /* "" if unknown */
	char device[TEXT_MAX + 1]; /* the requested identifier, or "" if that is the label */
};

struct labels {
	const struct labels_request *request;
	char url[PUBLIC_URL_MAX + 1]; /* the address in the codes, or "" */
	bool is_url_learned;          /* It comes from a hub, and not from the settings. */
	char workshop[TITLE_MAX + MEMBER_NAME_MAX + 1]; /* its title, or else its name */
	unsigned count, room;
	struct label *at;                 /* owned */
	unsigned drawn, tied;             /* the new labels without a device, and with one */
	unsigned unknown;                 /* the devices that tracd does not know */
	unsigned nameless, nameless_line; /* the rows without an identifier, and the first */
	const char *path;                 /* of the PDF or the ZPL, or NULL */
	char default_path[32];
	unsigned pages, next;  /* `next` is the first free position on the last sheet. */
	unsigned without_bars; /* the labels of a roll that have only a QR code */
};

/* Call labels_clear() also after a failure. */
int labels_make(const struct labels_request *r, struct labels *l, struct fault *f);
/* Fails if a row of the list got no label. The other labels are valid, so show them first. */
int labels_check_rows(const struct labels *l, struct fault *f);
/* Returns a new object with the keys of `trac label --json`. */
json_t *labels_json(const struct labels *l);
void labels_clear(struct labels *l);

struct label_sheet {
	unsigned labels, next;
};

/* Returns the size of the last printed sheet and its first free position, or else 24 and 1. */
struct label_sheet label_sheet_begun(const char *home);

/* --- Delivery notes (delivery.c) --- */

struct delivery_request {
	const char *home;
	struct choice_request devices; /* without a donor or a year */
	const char *to;       /* by default, the recipient of the action, or a line to fill in */
	const char *warranty; /* in months, for devices that have none on record */
	const char *extras;   /* things without a serial number; by default, those of the action */
	const char *path;     /* of the PDF */
	struct buffer *out;   /* If set, it receives the PDF instead. */
	bool french;
};

struct delivery_note {
	const char *path;
	unsigned devices, not_erased;
	bool omits_name; /* The fonts cannot print the recipient's name, so its line is blank. */
	struct reach reach;
};

int delivery_make(const struct delivery_request *r, struct delivery_note *out, struct fault *f);
/* Returns a new object with the keys of `trac delivery --json`. */
json_t *delivery_json(const struct delivery_note *note);
#define DELIVERY_WARNING 200
/* Writes and returns the warning about that number of devices that are not erased. */
const char *delivery_warning(uint64_t count, bool french, char out[DELIVERY_WARNING]);

/* Returns the advice for a note that omits the name. */
const char *delivery_name_advice(void);

#endif
