/*
 * Proofs for donors: what became of the devices of one donor in one year, of a lot or of a list, as
 * a PDF signed by a member and a bundle with which it can be verified offline.
 *
 *	proof.c          trac proof: looks up, writes and has the files signed
 *	proof_print.c    its answer
 *	proof_pairs.c    devices that seem to have come under another serial, asked before
 *	proof_choice.c   which devices it is about, from the options or a list
 *	proof_narrow.c   removes other lots of the same name from its bundle
 *	proof_waiting.c  rows of the donor's lists that are not recorded yet
 *	proof_page.c     the document: the order of its parts, the table of devices, the annex
 *	proof_front.c    its first page: who made it for whom, and how to verify it
 *	proof_figures.c  its figures, and the rate of the décret
 *	proof_limits.c   what a reader must know of them
 *	proof_year.c     which devices lack a year for that rate, and how to add it
 *	proof_fate.c     what became of the devices
 *	proof_trouble.c  what went wrong
 *	proof_line.c     one device in one line, for the table and the workbook
 *	proof_book.c     the same lines as a workbook
 *	proof_reports.c  the reports of erasures, as files beside it
 *	proof_shape.c    what shaped the document, in comments at its end
 *	proof_note.c     the signature behind them
 *	delivery.c       trac delivery: what goes with devices, from the same lines
 *	proof_compare.c  makes the document again from the events, and compares
 */
#ifndef TRAC_CERTIFICATE_PROOF_H
#define TRAC_CERTIFICATE_PROOF_H

#include "cli/core/indicators/indicators.h"
#include "cli/core/provenance/provenance.h"
#include "cli/terminal/verb.h"
#include "cli/workshop/certificate/weights.h"
#include "cli/workshop/documents/pdf.h"
#include "proto/donation/donation.h"
#include "proto/indicators/indicators.h"
#include "proto/note/attest.h"

/* Runs donor_collect() on the result of a lookup, where a label may stand for the donor. Refuses
 * a name that denotes several lots. Call donor_clear() also after a failure. */
int proof_collect(const struct query *query, const struct donor_choice *choice,
		  struct donation *out, struct fault *f);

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
#define PROOF_NAME_MAX 120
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

/* --- proof_front.c --- */

/* Writes the logo, the title, the QR code, the donor, the period and the date. */
int proof_put_head(struct pdf *pdf, const struct donation *p, const struct proof_frame *by,
		   struct fault *f);
/* Writes who answers for the document, and how to verify it. */
void proof_put_verify(struct pdf *pdf, const struct donation *p, const struct proof_frame *by);
/* Returns the sentence that says whom to ask for the key, with %s for that member. */
const char *proof_key_advice(const char *network);

/* --- proof_line.c --- */

/* The cells of a device. */
enum proof_cell {
	CELL_INVENTORY, CELL_SERIAL, CELL_MODEL, CELL_DISKS, CELL_FATE, PROOF_CELLS
};
#define CELL_ROOM 2000
struct proof_line {
	char cell[PROOF_CELLS][CELL_ROOM];
	char serial[TEXT_MAX + 1], imeis[CELL_ROOM]; /* CELL_SERIAL has both. */
};
void proof_line(const struct donation *p, const struct donor_device *d, bool french,
		struct proof_line *out);
/* The serial under which it came, or what else names it best; and the same as the donor has it in
 * his list. */
const char *proof_name(const struct donation *p, const struct donor_device *d);
const char *proof_listed(const struct donation *p, const struct donor_device *d);
/* Its numbers in the inventory of the donor, as they were recorded: mostly one. l: its life. */
#define NUMBERS_MAX 8                  /* what more have is no serial */
unsigned proof_numbers(const struct donor_device *d, const struct life *l,
		       const char *number[NUMBERS_MAX]);
/* Its first identifier of that kind, as it was recorded; NULL: none. */
const char *proof_ident(const struct life *l, Trac__IdentifierKind kind);
/* The same for another one, counted from 0. */
const char *proof_ident_at(const struct life *l, Trac__IdentifierKind kind, unsigned number);
/* The text in b, cut if it exceeds the maximum size. */
const char *proof_text(struct buffer *b);

/* --- proof_figures.c, proof_limits.c, proof_year.c, proof_fate.c --- */

/* The hand-overs and the CO2e of the devices, by the rules of the indicators I03t and I20. */
struct cycle_use proof_use(const struct donation *p);
void proof_put_figures(struct pdf *pdf, const struct donation *p, const struct proof_frame *by);
/* Writes what the weights on the first page rest on. */
void proof_put_weights(struct pdf *pdf, const struct donation *p, const struct proof_frame *by);
/* Appends what limits the figures, as sentences that each end with a space. */
void proof_add_limits(const struct donation *p, const struct proof_frame *by, struct buffer *out);
/* Writes the reuse rate, and beside it the weights and CO2e. */
void proof_put_rate(struct pdf *pdf, const struct donation *p, const struct proof_frame *by);
/* Prints which devices do not count for want of a year, and how to add it; nothing if none does. */
void proof_print_lacking(const struct donation *p, bool french, FILE *out);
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

/* --- delivery.c --- */

/* What must be known before these devices leave. Returns out. */
#define DELIVERY_WARNING 200
const char *delivery_warning(uint64_t count, bool french, char out[DELIVERY_WARNING]);

/* --- proof_trouble.c --- */

/* What is no fault of anybody: the line of such a device is printed as any other. */
#define PROOF_PLAIN (TROUBLE_ON_WAY | TROUBLE_BACK | TROUBLE_WAITING | TROUBLE_SERIAL)
/* Number of devices with this trouble, also those that were announced without a serial. */
unsigned trouble_count(const struct donation *p, enum donor_trouble t);
/* "3 devices left with data on a disk". */
void trouble_title(const struct donation *p, enum donor_trouble t, bool french,
		   struct buffer *out);
/* Prints each trouble with its number of devices. */
void trouble_print(const struct donation *p, bool french, FILE *out);
/* What the line of a device says of it: "LEFT WITH DATA". */
const char *trouble_mark(enum donor_trouble t);
/* Writes all of it with a few devices of each, and what limits the figures. Returns how many
 * devices it left out. */
unsigned trouble_put(struct pdf *pdf, const struct donation *p, const struct proof_frame *by);
/* Writes all devices of what trouble_put() cut. */
void trouble_put_all(struct pdf *pdf, const struct donation *p, bool french);

/* --- proof_shape.c --- */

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
/* Inserts the bundle into a finished PDF as comment lines, unless the file would become too large
 * for the verifiers. */
void proof_embed_bundle(struct buffer *pdf, struct span bundle);
/* A larger bundle would not fit in the PDF, and stays a separate file. */
#define PROOF_EMBEDDED_MAX ((size_t)32 << 20)
/* Appends the embedded bundle to out. Returns false if there is none, or if it is malformed. */
bool proof_extract_bundle(struct span document, struct buffer *out);

/* --- proof_compare.c --- */

enum proof_match {
	MATCH_ALL,         /* every byte is as these events make it */
	MATCH_TEXT,        /* every word; another version of libharu drew the pages */
	MATCH_UNKNOWN,     /* another version of trac wrote it in other words */
};
/* Makes the document again and compares. A word that differs is refused, unless another version of
 * trac wrote it. *p and by are those of the bundle. */
int proof_compare(const struct donation *p, const struct proof_shape *s, struct span document,
		  enum proof_match *out, struct fault *f);

#endif
