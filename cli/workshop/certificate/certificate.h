/*
 * The donor's certificate: what became of the devices of a donor's year, of a lot or of a list.
 *
 * certificate_make() looks the devices up, has hubs attest the result, draws a PDF that embeds the
 * bundle, and has tracd sign it. certificate_verify() needs only the authority's key: it draws the
 * PDF again from the bundle, and compares the pages. Other documents share the selection of devices
 * and the wording of their lines.
 *
 * Invariants:
 * - All findings and numbers come from proto/donation.
 * - The pages depend only on the bundle and on the signed comment lines after the last page. A
 *   changed word therefore needs a new OURS in proof_shape.c.
 * - A certificate contains only those private texts that concern its donor.
 *
 * Requests hold borrowed texts as the user typed them, and NULL for whatever was not specified.
 */
#ifndef TRAC_CLI_CERTIFICATE_H
#define TRAC_CLI_CERTIFICATE_H

#include <jansson.h>
#include <limits.h>

#include "cli/core/contacts/contacts.h"
#include "cli/core/provenance/provenance.h"
#include "cli/workshop/documents/pdf.h"
#include "proto/donation/donation.h"
#include "proto/note/attest.h"

/* --- Selecting devices (proof_choice.c) --- */

struct choice_request {
	const char *donor; /* a SIRET, SIREN, RNA or name */
	const char *year;  /* by default, the current one */
	const char *lot;
	const char *list;          /* the path of a file that lists devices */
	const char *act;           /* the id of an action in the history */
	const char *receipt;       /* the reference of a receipt */
	const char *const *device; /* identifiers */
	unsigned device_count;
	bool with_missing; /* An arrival also selects its donor's missing devices. */
	bool is_typed;     /* by trac certificate, which has a default donor and names the file */
};

/* A validated request. It points into itself, so it cannot be copied. */
struct proof_choice {
	struct donor_choice choice;
	char donor[TEXT_MAX + 1];    /* in the form that events have */
	char lot[TEXT_MAX + 1];      /* its current name, also if its code was typed */
	const char *name;            /* of the donor, or of the action's other party, or NULL */
	char known[DONOR_NAME_SIZE]; /* that name, if it was not typed */
	char only_donor[DONOR_NAME_SIZE]; /* the default donor, if none was typed */
	char label[TEXT_MAX + 1];         /* the substitute for a donor, such as "lot L-9" */
	char file[TEXT_MAX + 1];          /* the variable part of file names */
	char *device[LOOKUP_LIST_MAX];    /* owned */
	bool is_listed_by_name;           /* The donor's name was resolved to these devices. */
};

/* Call choice_clear() also after a failure. */
int choice_read(struct proof_choice *p, const struct choice_request *r, const char *home,
		struct fault *f);
void choice_clear(struct proof_choice *p);
/* Looks the devices up. Fails if a list names an unknown one. */
int choice_ask(const struct proof_choice *p, const char *home, struct query *q, struct fault *f);
/* Runs donor_collect() on the result of a lookup, where a label may stand for the donor. Refuses
 * a name that denotes several lots. Call donor_clear() also after a failure. */
int proof_collect(const struct query *query, const struct donor_choice *choice,
		  struct donation *out, struct fault *f);
/* Fails if the collected devices lack an entry of the list. */
int choice_check_complete(const struct proof_choice *p, const struct donation *all,
			  struct fault *f);
/* Parses a number of a request. A refusal contains `name`. */
int choice_number(const char *name, const char *text, uint64_t least, uint64_t most, uint64_t *out,
		  struct fault *f);

/* --- Making a certificate (proof.c, result.c) --- */

/* Confirms that the gifts that a private donor's name selects are from one person. */
#define CERTIFICATE_SAME_PERSON "same_person"

struct certificate_request {
	const char *home;
	struct choice_request devices;
	const char *name;      /* the donor's name to print */
	const char *stock;     /* the donor's retired devices on 1 January, for the reuse rate */
	const char *logo;      /* the path of a PNG; by default, logo.png in `home` */
	const char *directory; /* where to write the files, or NULL to write none */
	const char *confirm;   /* CERTIFICATE_SAME_PERSON */
	bool french;
	bool with_annex, with_workbook, with_glpi, with_reports;
	bool accepts_no_hub, accepts_unsigned;
	bool shows_progress;
};

/* The files for GLPI's Data Injection plugin. An empty cell would erase the donor's value, so each
 * device is in the file whose columns it can fill. */
enum glpi_file {
	GLPI_ALL,
	GLPI_NO_NUMBER,
	GLPI_COMMENT,
	GLPI_BY_NUMBER,
	GLPI_NUMBER_COMMENT,
	GLPI_FILES
};

struct certificate {
	struct proof_work *work; /* private; the owner of all other members */
	struct span pdf;
	const struct proof_choice *choice;
	const struct donation *donation;
	const struct view *view;
	const struct completeness *attested;
	const char *warning; /* why trac verify will refuse the certificate, or NULL */
	const char *subject; /* the donor, the lot or the list */
	uint64_t stock;      /* 0 if it was not specified */
	bool has_name, has_rate, embeds_bundle, is_compressed;
	bool lacks_reuse_section;  /* A public donor's year had to be certified as a list. */
	bool replaces;             /* Earlier files were overwritten. */
	unsigned waiting;          /* the rows of the donor's lists that wait for review */
	const char *waiting_names; /* the first of them */
	const char *pdf_path, *bundle_path, *reports_path;
	const char *book_path, *glpi_path[GLPI_FILES]; /* NULL for a file that was not written */
	unsigned glpi_left;             /* the devices that GLPI could not identify */
	unsigned reports, reports_left; /* the wipe reports that were written, and omitted */
};

/* If the observer can ask, the user first decides on devices that seem to have been announced under
 * another serial number, and the answers are recorded. Call certificate_clear() in any case. */
int certificate_make(const struct certificate_request *r, struct certificate *out, struct fault *f);
void certificate_clear(struct certificate *c);
/* Returns a new object with the keys of `trac certificate --json`. */
json_t *certificate_json(const struct certificate *c);
const char *certificate_compression_note(void);
/* Returns true if the device is only assumed to be one that was announced under another number. */
bool certificate_assumes_pair(const struct donation *p, const struct donor_device *d);

/* --- Verifying a certificate (verify.c) --- */

struct certificate_files {
	struct span bytes;  /* of the PDF */
	const char *pdf;    /* its path */
	const char *bundle; /* by default, the embedded one, or else FILE.bundle next to FILE.pdf */
	const struct verifier *authority;
	/* Returns the member that has this origin, or fails unless it has signed the note. */
	const struct member *(*find_signer)(const struct registry *r, const char *origin,
					    struct span note, struct fault *f);
	bool french; /* the language to restore after the pages were drawn in theirs */
	bool shows_progress;
};

enum proof_match {
	MATCH_ALL,     /* The events yield the same bytes. */
	MATCH_TEXT,    /* They yield the same words, as with another version of libharu. */
	MATCH_UNKNOWN, /* The pages were not compared, or another version of trac worded them. */
};

struct verified_certificate {
	struct verification *work;   /* private; the owner of all other members */
	const struct attest *attest; /* the signed note */
	const char *member, *signer; /* the issuer's name and title */
	const char *bundle;          /* the path of the file that contained the bundle */
	const struct view *view;
	const struct donation *donation;
	const struct completeness *attested;
	enum proof_match match;
	bool is_of_other_version; /* That version may have had another rule for "erased". */
	bool has_name, has_stock; /* The signer has typed these, so they are not proved. */
};

/* Verifies the signature, the bundle and the pages. The caller must still evaluate `attested` and
 * the entries of `view` that are not proved. Call certificate_verified_clear() in any case. */
int certificate_verify(const struct certificate_files *files, struct verified_certificate *out,
		       struct fault *f);
void certificate_verified_clear(struct verified_certificate *v);
/* Lists the devices and disks that it counts as erased, and that the events of the node in that
 * home no longer show as erased. Returns JSON null if no node answers. */
json_t *certificate_find_contradicted(const char *home, const struct verified_certificate *k);
/* Returns the private texts in the PDF, for typed_close(). Returns NULL if it has none, or if its
 * signature does not cover the bundle. */
struct texts *certificate_read_texts(const struct certificate_files *files);

/* --- The wording of devices and troubles (proof_line.c, proof_trouble.c) --- */

enum proof_cell { CELL_INVENTORY, CELL_SERIAL, CELL_MODEL, CELL_DISKS, CELL_FATE, PROOF_CELLS };
#define CELL_ROOM 2000

struct proof_line {
	char cell[PROOF_CELLS][CELL_ROOM];
	char serial[TEXT_MAX + 1], imeis[CELL_ROOM]; /* CELL_SERIAL has both. */
};

void proof_line(const struct donation *p, const struct donor_device *d, bool french,
		struct proof_line *out);
/* These return the best identifier of a device, as it arrived and as the donor listed it. */
const char *proof_name(const struct donation *p, const struct donor_device *d);
const char *proof_listed(const struct donation *p, const struct donor_device *d);
#define NUMBERS_MAX 8
/* Lists the donor's inventory numbers of a device whose history is `l`. Returns their count. */
unsigned proof_numbers(const struct donor_device *d, const struct life *l,
		       const char *number[NUMBERS_MAX]);
/* Returns the first identifier of that kind as it was recorded, or NULL. */
const char *proof_ident(const struct life *l, Trac__IdentifierKind kind);
/* Terminates and returns the text in a buffer, which is truncated if the buffer is full. */
const char *proof_text(struct buffer *b);
/* Counts the devices with a trouble, including those that were announced only by their number. */
unsigned trouble_count(const struct donation *p, enum donor_trouble t);
/* Appends a sentence such as "3 devices were lost or stolen". */
void trouble_title(const struct donation *p, enum donor_trouble t, bool french, struct buffer *out);
#define CERTIFICATE_CLAIM_MAX 512
/* Appends what the records show of the erased devices, and that only listed disks are covered. */
void certificate_write_claim(const struct donation *p, bool french, struct buffer *out);

/* --- Parts of pages, for other documents --- */

/* Draws the default logo at the top left, and returns its width. */
float certificate_put_emblem(struct pdf *pdf);
/* Begins a page with that logo, the name and contact of a member, and a title. */
void certificate_put_letterhead(struct pdf *pdf, const struct opened_bundle *b, const char *member,
				const char *title);
/* Writes a SIRET, SIREN or RNA after its kind, or "". Returns `out`. */
const char *certificate_format_number(const char *id, char out[TEXT_MAX + 1]);
/* Writes which events may be missing, unless two hubs answered the workshop with that title. */
void certificate_put_reach(struct pdf *pdf, const char *title, const struct reach *r);
/* Returns the sentence that states whom to ask for the key, with %s for that member. */
const char *proof_key_advice(const char *network);

/* --- A device in the donor's GLPI (glpi_line.c) --- */

enum glpi_fate { GLPI_WORKSHOP, GLPI_GIVEN, GLPI_WASTE, GLPI_SENT_BACK, GLPI_FATES };
#define GLPI_STATE_SIZE 256
#define GLPI_COMMENT_SIZE 4096
/* A device has several serial numbers after a typing error, or with a new mainboard. */
#define GLPI_SERIALS_MAX 4

struct glpi_states {
	char name[GLPI_FATES][GLPI_STATE_SIZE]; /* "" to leave the state unchanged */
};

/* Its pointers are borrowed from the view and from the states. */
struct glpi_line {
	unsigned serials, numbers;
	const char *serial[GLPI_SERIALS_MAX]; /* beginning with the one that the donor has */
	const char *number[NUMBERS_MAX];      /* in the donor's inventory */
	bool is_open;                         /* The device is lost or missing, or may hold data. */
	const char *state;                    /* "" to leave it unchanged */
	char mark[REFERENCE_MAX + 8]; /* the start of the comment, as in "tracd alpha/12:" */
	char comment[GLPI_COMMENT_SIZE];
};

/* Reads the donor's names of states from `path`, HOME/export/glpi.states or the installed file. */
int glpi_states_read(struct glpi_states *s, const char *home, const char *path, struct fault *f);
/* Returns false if GLPI cannot identify the device, or if no event states its fate. */
bool glpi_line(const struct view *v, const struct donation *p, const struct donor_device *d,
	       const struct glpi_states *states, bool french, struct glpi_line *out);
/* Returns true if a later cycle of device i follows. Only the last one gets a line. */
bool glpi_is_earlier(const struct donation *p, unsigned i);

/* --- The usual weights of devices (weights.c) --- */

struct weight {
	int type;       /* a Trac__DeviceType */
	uint16_t month; /* the first in which it applies, counted from year 0 */
	unsigned grams;
	char source[TEXT_MAX + 1];
};

/* This allows a change of each type in every quarter for six years. */
#define WEIGHTS_MAX 256

struct weights {
	unsigned count;
	struct weight weight[WEIGHTS_MAX];
};

int weights_read(struct weights *w, const char *home, struct fault *f);
/* Returns the weight that applies in that month, or NULL. */
const struct weight *weights_find(const struct weights *w, int type, uint16_t month);

#endif
