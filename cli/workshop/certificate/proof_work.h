/* The state of certificate_make(). */
#ifndef TRAC_CERTIFICATE_PROOF_WORK_H
#define TRAC_CERTIFICATE_PROOF_WORK_H

#include "cli/workshop/certificate/proof.h"
#include "proto/ident/code.h"

struct proof_work {
	const struct certificate_request *request;
	const char *home;
	char subject[2 * TEXT_MAX];
	struct proof_choice choice;
	struct query query;
	struct donation proof;
	struct proof_frame frame;
	struct verifier authority;
	char pages[PUBLIC_URL_MAX + 1];      /* of a hub, or of this node; "": none */
	char network[NETWORK_MAX + 1], member[MEMBER_NAME_MAX + 1];
	char pdf_path[4096], bundle_path[4096], book_path[4096], glpi_path[GLPI_FILES][4096];
	bool keeps_other_lots;               /* in the bundle: proof_narrow() is not used */
	bool lacks_other_years;              /* of its donor, so no hub can attest the bundle */
	json_t *numbers;                     /* codes of inventory numbers to print, as keys */
	bool replaces;                       /* files that were made before */
	struct buffer bundle, compressed, pdf, note;
	struct buffer book, glpi[GLPI_FILES]; /* empty unless asked for */
	unsigned glpi_left;                  /* devices that are not in glpi, for a person */
	char waiting_names[2048];            /* for the frame */
	char reports_path[4096];
	/* reports that were written, and erasures whose report names people or is not here */
	unsigned reports, reports_left;
};

/* Makes and signs the certificate, and writes its files. */
int proof_make(struct proof_work *w, struct fault *f);
/* Fills the query, with only the typed texts that the donor may read, and the proof. */
int proof_look_up(struct proof_work *w, struct fault *f);
/* Adds to `numbers` the codes of the inventory numbers that the proof's devices came with, if this
 * workshop has their texts. Returns true if it added one. */
bool proof_find_numbers(struct proof_work *w);
/* Copies identifiers except inventory numbers, and returns their count. */
size_t proof_omit_numbers(Trac__Identifier *const *all, size_t count, Trac__Identifier **out);
/* Fails if the proof may join two private donors of one name, unless the user confirms it. */
int proof_check_namesakes(const struct proof_work *w, struct fault *f);
/* Appends the view's bundle without the events of other lots that have the same name, after which
 * the view can only be cleared. Returns false, and changes nothing, if there are no such events. */
bool proof_narrow(struct view *v, const struct donation *p, struct buffer *out);
/* Asks the person who is there of devices that seem to have come under another serial than they
 * were announced, records the answers, and looks the devices up again. */
int proof_ask_pairs(struct proof_work *w, struct fault *f);
/* Records the failed wipes that wait in the inbox. */
int proof_record_inbox(const struct proof_work *w, struct fault *f);
/* Finds the rows of the donor's lists that wait in trac review, for the frame. Fails if a row is
 * about a device that would count as erased. */
int proof_find_waiting(struct proof_work *w, struct fault *f);
/* Writes the reports of erasures into a folder beside the certificate (proof_reports.c). */
int proof_write_reports(struct proof_work *w, struct fault *f);

#endif
