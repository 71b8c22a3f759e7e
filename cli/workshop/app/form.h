/*
 * The questions of an act, and the one button that records it. While somebody answers, nothing is
 * replaced: form.js shows and hides questions, and asks /preview what will be recorded.
 */
#ifndef TRAC_APP_FORM_H
#define TRAC_APP_FORM_H

#include "cli/core/actions/actions.h"
#include "cli/workshop/web/web.h"

/* Answers are sent under this and the name of their field. */
#define ANSWER "a."

struct act_form {
	const struct selection *act;         /* the devices that it will be recorded of */
	const struct form *s;          /* the one whose questions are asked */
	const struct action_type *kind;
	const struct fields *answers;  /* that were given before */
	const char *close;             /* the page without the form */
	bool is_tray;                  /* they lie on a tray, which keeps the answers */
	const char *tabs;              /* HTML at the top of the card, or NULL */
	unsigned left_out;             /* of a tray: devices that the action does not include */
	const char *recipient, *shelf; /* proposed answers; NULL or "": none */
	const char *requests;          /* the tab of /requests to return to; NULL: none */
};
void form_write(struct visit *v, const struct act_form *f);
/* The questions that no event has a field for: date, shelf, due date (form_details.c). */
void form_write_details(struct visit *v, const struct act_form *f);
/* The questions about the disks of each device, and about their number (form_disks.c). */
void form_write_disks(struct visit *v, const struct act_form *f);
void form_write_disk_count(struct visit *v, const struct act_form *f);
/* Writes the options of a list with the numbers of disks. */
void form_write_disk_counts(struct visit *v, const char *chosen);
/* Returns true if form_write_disks() asks for this field. */
bool form_is_disk_field(const struct act_form *f, const char *field);
/* Returns true if at least one device must state which disk came out. */
bool form_asks_old_disk(const struct act_form *f);
/* The choice of a request, and what a request says about a household (form_request.c). */
void form_write_request(struct visit *v, const struct act_form *f);
void form_write_household(struct visit *v, const struct fields *answers, const char *commune_name);
void form_write_prescriber(struct visit *v, const struct fields *answers, const char *label);
/* The field for the things without a serial number. `value` may be NULL. */
void form_write_extras(struct visit *v, const char *name, const char *value);
/* Begins the block with the sentence that form.js keeps up to date, and leaves its paragraph open.
 * `head` is HTML. */
void form_begin_sentence(struct visit *v, const char *head);
/* The same with the whole sentence, in HTML. If `head` is NULL, `rest` is a refusal. */
void form_write_sentence(struct visit *v, const char *head, const char *rest);
/* Answers a preview: `sentence` has a tab after its head, or is NULL if there is a problem. */
void form_answer_preview(struct visit *v, const char *sentence, const char *problem);
/* The same with the members of a JSON object, which it frees. */
void form_answer_preview_with(struct visit *v, const char *sentence, const char *problem,
			      json_t *more);
/* The answers that were sent, by the names of their fields, in place of those in out; what a tray
 * remembers under TRAY_SENT stays, and so does its shelf unless one was sent. */
int form_answers(const struct visit *v, struct fields *out, struct fault *f);
/* For whom devices are looked up. */
struct action_context act_by(const struct visit *v);
/* Begins what is sent to /act: the act, its id, and each device by name, with what it was when it
 * was shown. End it with "</form>". */
void act_begin(struct visit *v, const struct selection *a, const struct action_type *k,
	       const char *more);

#endif
