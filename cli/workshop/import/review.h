/*
 * trac review, which lists what an import could not decide, and accepts or dismisses it.
 *
 *	review.c         the list, leaving something out, and several items at once
 *	review_accept.c  recording an item, with what a person says of it
 *	review_ask.c     what is asked about an item, at a terminal, on a page and in JSON
 */
#ifndef TRAC_IMPORT_REVIEW_H
#define TRAC_IMPORT_REVIEW_H

#include <jansson.h>

#include "cli/workshop/import/machine_import.h"

/* Refuses an item that does not wait any more. */
int review_decided(const struct waiting_item *i, struct fault *f);
json_t *review_json(const struct waiting_item *i);
/* A text of an item in the language of the reader; an older version kept no parts. */
const char *review_words(const char *text, const char *parts, char out[FAULT_TEXT_MAX]);

/* "dons.csv, line 4": the row of a list; other lines are told by the reason. */
#define REVIEW_FILE_SIZE (FILE_NAME_SHORT + 40)
/* "No. 4, dons.csv, line 7: HP 5CG8123ABC", as the list of what waits shows the item. */
#define REVIEW_NAME_SIZE (REVIEW_FILE_SIZE + FAULT_TEXT_MAX + 100)
void review_name(const struct waiting *r, const struct waiting_item *i, char out[REVIEW_NAME_SIZE]);

/* Whether a list waits as a whole, and stands where it was. */
bool review_is_list(const struct waiting_item *i);

/* --- questions --- */

/* What is asked about an item, as forms/steps.h has it: "wipe", "certificate", "row", "file" or
 * "list". NULL: nothing can be recorded of it. */
const char *review_form(const struct waiting_item *i);
/* The kind of event that it is recorded as, unless a person says another. */
const struct kind *review_kind(const struct waiting_item *i);
/* These questions for programs: [{"field", "ask", "help", "value", "needed", "choices"}]. row: its
 * fields, or NULL. */
json_t *review_questions(const struct waiting_item *i, const json_t *row);
/* Whether the row waits because its serial may be that of another device. */
bool review_may_be_other(const struct waiting_item *i);

/* --- several items --- */

/* The day that a person gave for an item, which is proposed for the next one of its folder. */
struct day_said {
	char date[ANSWER_MAX];             /* "": none yet */
	char folder[PATH_MAX];
	bool has_several;                  /* the command decides several items */
};
/* --- accepting --- */

struct acceptance {
	struct import *i;
	const struct waiting_item *item;
	struct import_file file;            /* owned; of the item, read again */
	const struct report_wipe *wipe;  /* in the file; NULL: the item is no wipe of a log */
	const struct report_disk *disk;   /* of the wipe */
	struct disk_holder asked;          /* owned; about the disk of the wipe */
	struct fields said;                /* owned; by the person */
	struct day_said *before;           /* for the items before it, in one command */
	bool is_day_said;                  /* by the person, not by the file */
	bool is_named;                     /* its questions stand below its name */
	bool is_left;                      /* the person does not know enough yet: it waits on */
	bool is_other;                     /* its serial is that of another device: serial=none */
	bool answers_remark;               /* the person judges the remark of the wipe */
	unsigned alike;                    /* other items that this answer has settled */
	char event[REFERENCE_MAX];         /* by accept_send(): what the item became */
	unsigned last;                     /* by review_others(): the last item before them */
};

/* Returns 1 if the item goes on waiting, as the person does not know enough yet; *f says so. */
int review_accept(const struct review_request *args, struct waiting *list, unsigned number,
		  struct day_said *before, struct fault *f);
/* Asks tracd which device has the disk of the wipe. */
int accept_look(struct acceptance *a, struct fault *f);
/* Forgets the device that a provisional failure has assumed: the disk is in none. */
void accept_without_holder(struct acceptance *a);

/* --- questions --- */

/* Whether an answer says that there is none: "0", "none", "aucun". Who says nothing knows
 * nothing. */
bool answer_is_none(const char *answer);
/* Asks whether the row is of another device than the one with its serial. */
int review_ask_other(struct acceptance *a, struct fault *f);
/* Asks whether the wipe counts despite its remark, and adds the answer as its result. */
int review_ask_remark(struct acceptance *a, struct fault *f);
/* Asks for what neither the file nor the command says: which disk, which device, when. */
int review_ask(struct acceptance *a, struct fault *f);
/* Keeps the day that was answered of an item that is recorded now, for the next one. */
void review_keep_day(const struct acceptance *a);
/* After a refusal that is about a field of that kind: says it, and asks for another value. false:
 * it is about no field, or nobody answers. */
bool review_ask_again(struct acceptance *a, const struct kind *k, struct fault *f);
/* Shows the refusal of a rule, and returns true if a person wants the item recorded anyway. */
bool review_ask_anyway(const struct fault *why);
/* Asks why an item is left out. NULL with a fault: no answer. */
const char *review_ask_reason(const struct waiting *r,
			      const struct waiting_item *i, struct fault *f);

#endif
