/* The private interface of the module: the parts of a certificate. */
#ifndef TRAC_CERTIFICATE_PROOF_H
#define TRAC_CERTIFICATE_PROOF_H

#include "cli/core/indicators/indicators.h"
#include "cli/core/provenance/provenance.h"
#include "cli/workshop/certificate/certificate.h"
#include "cli/workshop/documents/pdf.h"
#include "cli/workshop/documents/signature.h"
#include "proto/donation/donation.h"
#include "proto/indicators/indicators.h"
#include "proto/note/attest.h"

#define WEIGHED_TYPES (TRAC__DEVICE_TYPE__DEVICE_OTHER + 1)
/* Reads what holds in that month, by type; grams 0: nobody says it. */
int weights_at(const char *home, uint16_t month, struct weight out[WEIGHED_TYPES], struct fault *f);

/* Data of the document that is not in the events. */
struct proof_frame {
	const char *network, *member, *title;   /* borrowed; the signing member */
	const uint8_t *authority;               /* borrowed; its public key, which opens proved */
	const struct opened_bundle *proved;     /* borrowed; has the supporting logs */
	const struct view *view;                /* It is borrowed, and knows the missing reports. */
	struct donor_choice choice;
	const char *name;                  /* borrowed; of the donor, as given; NULL: none */
	struct picture logo;               /* owned */
	uint64_t stock;                    /* B in the formula of the décret; 0: not given */
	int64_t made_ms;                   /* by the clock on the wall */
	struct hash bundle;
	struct span embedded;              /* borrowed; the bundle to embed, or empty */
	enum embedding embedding;          /* the form of `embedded` */
	bool shows_progress;
	/* What devices usually weigh, by type; grams 0: not known. */
	struct weight usual[WEIGHED_TYPES];
	const char *pages;                 /* borrowed; address of a hub's pages; NULL: none */
	bool french, annex;
	bool unicode;                      /* the maker had the font for letters beyond WinAnsi */
	unsigned waiting;                  /* rows of the donor's lists that wait in trac review */
	const char *waiting_names;         /* borrowed; the first of them */
	/* On whose word it rests, beside this member's: here: no hub's; hub: this one's alone,
	 * borrowed, or NULL; known: which other devices there are was not asked. */
	bool here, known;
	const char *hub;
	struct completeness attested;      /* owned; page 1 prints its attested_sentence() */
	struct texts *typed;               /* owned; what the donor gave, where events have codes */
};
#define PROOF_NAME_MAX TEXT_MAX
/* Devices that the first page names for each kind of trouble. */
#define PROOF_NAMES_MAX 6
/* The second column of the first page, and the size of its text, in points. */
#define PROOF_COLUMN_X 298.0f
#define PROOF_COLUMN_WIDTH (PDF_MARGIN + PDF_WIDTH - PROOF_COLUMN_X)
#define PROOF_TEXT_SIZE 9.5f

/* Appends the text of the QR code: what to verify, in a few lines. */
void proof_code(const struct donation *p, const struct proof_frame *by, struct buffer *out);
/* Appends the document to out. The same input gives the same bytes. */
int proof_page(const struct donation *p, const struct proof_frame *by, struct buffer *out,
	       struct fault *f);
/* Appends the workbook with the same figures and lines. */
int proof_book(const struct donation *p, const struct proof_frame *by, struct buffer *out,
	       struct fault *f);
/* "Mairie de Blagnac (21310555400017)", "lot L-9", "12 devices". */
const char *proof_subject(const struct donation *p, const struct proof_frame *by,
			  char out[2 * TEXT_MAX]);

/* Whether a lot or a list stands for the donor. */
bool proof_is_nameless(const struct donation *p, const struct proof_frame *by);
/* Returns true if the first page names the donor, and does not only give its number. */
bool proof_shows_name(const struct donation *p, const struct proof_frame *by);

/* --- proof_front.c --- */

/* Writes the logo, the title, the QR code, the donor, the period and the date. */
int proof_put_head(struct pdf *pdf, const struct donation *p, const struct proof_frame *by,
		   struct fault *f);
/* Writes who answers for the document, and how to verify it. */
void proof_put_verify(struct pdf *pdf, const struct donation *p, const struct proof_frame *by);

/* --- proof_line.c --- */

/* Like proof_ident(), for any identifier of that kind, counted from 0. */
const char *proof_ident_at(const struct life *l, Trac__IdentifierKind kind, unsigned number);

/* Returns the type of a disk, or just "disk". */
const char *proof_disk_type(Trac__MediumType type, bool french);

/* --- proof_figures.c, proof_limits.c, proof_fate.c --- */

/* The hand-overs and the CO2e of the devices, by the rules of the indicators I03t and I20. */
struct cycle_use proof_use(const struct donation *p);
void proof_put_figures(struct pdf *pdf, const struct donation *p, const struct proof_frame *by);
/* Writes what the weights on the first page rest on. */
void proof_put_weights(struct pdf *pdf, const struct donation *p, const struct proof_frame *by);
/* Appends what limits the figures, as sentences that each end with a space. */
void proof_add_limits(const struct donation *p, const struct proof_frame *by, struct buffer *out);
/* Writes the reuse rate, and beside it the weights and CO2e. */
void proof_put_rate(struct pdf *pdf, const struct donation *p, const struct proof_frame *by);
/* Returns true if the device was last at a workshop that has left the network. */
bool proof_is_abandoned(const struct donation *p, const struct donor_device *d);
/* Writes how many devices have which fate. */
void proof_put_fates(struct pdf *pdf, const struct donation *p, bool french);
/* "donation, April 2026". Of a household it adds only the département, if the event has it. */
void proof_fate(const struct donation *p, const struct donor_device *d, bool french,
		struct buffer *out);

/* Draws the workshop's logo, or else a laptop with a barcode. Returns the width. */
float proof_put_logo(struct pdf *pdf, const struct proof_frame *by);

/* "March"; month is 1 to 12. */
const char *proof_month(unsigned month);

/* Writes on whose word the document rests, unless two hubs were asked (proof_page.c). */
void proof_put_reach(struct pdf *pdf, const struct proof_frame *by);
/* Sets here, hub and known. */
void proof_take_reach(struct proof_frame *by, const struct reach *r);

/* --- proof_reports.c --- */

/* This many digits of its hash name the file of a report. */
#define REPORT_DIGITS 16

/* --- proof_trouble.c --- */

/* What is no fault of anybody: the line of such a device is printed as any other. */
#define PROOF_PLAIN (TROUBLE_ON_WAY | TROUBLE_BACK | TROUBLE_WAITING | TROUBLE_SERIAL)
/* What the line of a device says of it: "ERASURE IN DOUBT". */
const char *trouble_mark(enum donor_trouble t);
/* Writes all of it with a few devices of each, and what limits the figures. Returns how many
 * devices it left out. */
unsigned trouble_put(struct pdf *pdf, const struct donation *p, const struct proof_frame *by);
/* Writes all devices of what trouble_put() cut. */
void trouble_put_all(struct pdf *pdf, const struct donation *p, bool french);

/* --- proof_shape.c --- */

/* A list of LOOKUP_LIST_MAX devices with the longest names, and two texts of each. */
#define SHAPE_BYTES_MAX (LOOKUP_LIST_MAX * 4 * (TEXT_MAX + 32) + 4096)
/* Appends what shaped the document as comment lines, which PDF readers ignore. */
void proof_shape_add(struct buffer *pdf, const struct proof_frame *by);
/* Returns where these lines begin, or the size of a document without them. */
size_t proof_shape_offset(struct span document);
/* What these lines say. Texts point into bytes. */
struct proof_shape {
	struct proof_frame frame;          /* name, logo, stock, made_ms, french, annex, choice */
	const char *version;               /* of trac that made the document */
	char *device[LOOKUP_LIST_MAX];
	struct buffer bytes;
	struct buffer unreported;          /* It has numbers of inputs, as unsigned. */
	size_t document;                   /* bytes of the PDF in front of the lines */
};
/* Returns 1; 0: the document has no such lines, as trac wrote it until version 0.1; -1: refused.
 * proof_shape_clear() is due in any case. */
int proof_shape_read(struct proof_shape *s, struct span document, struct fault *f);
/* Marks the wipes whose report the maker of the document did not have. */
void proof_shape_apply(const struct proof_shape *s, struct view *v);
void proof_shape_clear(struct proof_shape *s);
/* Whether this trac has the words of the one that made the document. */
bool proof_shape_is_ours(const struct proof_shape *s);

/* --- proof_note.c --- */

/* Adds the signed note as comment lines, and moves the trailer of the PDF to the end. */
void proof_note_add(struct buffer *pdf, struct span note);
/* Splits a file of any version into the signed bytes and the note, and appends them. */
int proof_note_find(struct span file, struct buffer *document, struct buffer *note,
		    struct fault *f);
/* Mail servers often refuse 10 MB, and encoding adds a third. A certificate that would be larger
 * has a compressed bundle, which verifiers before version 1.6 cannot read. */
#define PROOF_UNCOMPRESSED_MAX 7000000
/* A larger bundle would not fit in the PDF, and stays a separate file. */
#define PROOF_EMBEDDED_MAX ((size_t)32 << 20)

/* --- proof_compare.c --- */

/* Makes the document again and compares. A word that differs is refused, unless another version of
 * trac wrote it. *p and by are those of the bundle. */
int proof_compare(const struct donation *p, const struct proof_shape *s, struct span document,
		  enum proof_match *out, struct fault *f);

/* --- proof_choice.c, glpi_line.c --- */

/* The two steps of choice_ask(). The request has the home and the choice of texts. The first step
 * returns 1 if the result lacks the donor's other years, 0, or -1. */
int choice_fetch(const struct proof_choice *p, struct query_request request, struct query *q,
		 struct fault *f);
int choice_check_found(const struct proof_choice *p, const struct view *v, struct fault *f);
/* What stands for the donor of a lot or a list: "lot L-9", "12 devices". "": it has a donor. */
void choice_label(const struct donor_choice *c, char out[TEXT_MAX + 1]);

/* Appends each device to its file. The first has titles at least, the others are empty if no
 * device is in them. left: devices that nothing names. */
int glpi_files(const struct view *v, const struct donation *p, const struct glpi_states *states,
	       bool french, struct buffer out[GLPI_FILES], unsigned *left, struct fault *f);

#endif
