/* Which devices a proof is about, from the options: a donor and a year, a lot, or a file with a
 * list. */
#ifndef TRAC_CERTIFICATE_PROOF_CHOICE_H
#define TRAC_CERTIFICATE_PROOF_CHOICE_H

#include "cli/core/contacts/contacts.h"
#include "cli/workshop/certificate/proof.h"

struct proof_choice {
	struct donor_choice choice;
	char donor[TEXT_MAX + 1];        /* as it is kept: a SIRET is typed with spaces */
	char lot[TEXT_MAX + 1];          /* as it is called now, if it was asked for by its code */
	const char *name;                /* of the donor: as typed, or as lists gave it; or NULL */
	char known[DONOR_NAME_SIZE];     /* the latter */
	char label[TEXT_MAX + 1];        /* stands for the donor when none is given */
	char file[TEXT_MAX + 1];         /* what the names of the files say */
	char *device[LOOKUP_LIST_MAX];   /* owned */
	bool is_listed_by_name;          /* the donor's name was resolved to that list of devices */
};

/* now_ms gives the year when none is given; home knows the SIRETs of donors by their names.
 * choice_clear() is due also after a failure. */
int proof_choice_read(struct proof_choice *p, const struct arguments *a, const char *home,
		      int64_t now_ms, struct fault *f);
void choice_clear(struct proof_choice *p);
/* Adds a device, as it was typed or scanned. */
int choice_add(struct proof_choice *p, const char *text, struct fault *f);
/* Adds the devices of an act that was recorded here (cli/core/actions/acts.h), and names who got or
 * gave them; "": nobody is known. */
int choice_act(struct proof_choice *p, const char *home, const char *id, char name[TEXT_MAX + 1],
	       struct fault *f);
/* Adds the devices that a list names: in the column with a title like serial, else in the first. */
int choice_list(struct proof_choice *p, const char *path, const char *home, struct fault *f);
/* Looks the devices up, and refuses a list that names an unknown one. */
int choice_ask(const struct proof_choice *p, const char *home, struct query *q, struct fault *f);
/* Its steps before and after the fold: query_fetch(), and the refusal of unknown devices. */
int choice_fetch(const struct proof_choice *p, const char *home, struct query *q, struct fault *f);
int choice_check_found(const struct proof_choice *p, const struct view *v, struct fault *f);
/* What stands for the donor of a lot or a list: "lot L-9", "12 devices". "": it has a donor. */
void choice_label(const struct donor_choice *c, char out[TEXT_MAX + 1]);

/* Reads the number in option name. */
int choice_number(const char *name, const char *text, uint64_t least, uint64_t most,
		  uint64_t *out, struct fault *f);
/* Fails if the devices that were collected for a document lack an entry of the list. */
int choice_check_complete(const struct proof_choice *p, const struct donation *all,
			  struct fault *f);

#endif
