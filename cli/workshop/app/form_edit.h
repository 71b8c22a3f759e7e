/* The form that corrects a device, or the devices on a tray (cli/core/corrections/device.h). */
#ifndef TRAC_APP_FORM_EDIT_H
#define TRAC_APP_FORM_EDIT_H

#include "cli/workshop/app/form.h"

/* Writes the whole page for the one device of `a`. */
void edit_write_page(struct visit *v, struct selection *a, const struct fields *answers);
/* Writes the card of a tray. `tabs` is HTML. */
void edit_write_card(struct visit *v, struct selection *a, const struct fields *answers,
		     const char *tabs);
/* Answers a preview with the changes, for edit.js, and with the sentence, for form.js. */
int edit_answer_preview(struct visit *v, struct selection *a, const struct fields *answers,
			struct fault *f);
/* Records the form. Returns 1 and records nothing if the user has not seen these changes yet, or
 * if the form will show why they are refused. */
int edit_submit(struct visit *v, struct selection *a, const struct action *said, struct fault *f);
/* Returns the number under which the first device is found after any recorded action. */
const char *edit_number_after(const struct selection *a, const struct action *said);
/* Writes a warning with the effects that the user must see in advance, if there are any. */
void edit_write_effects(struct visit *v, const json_t *effects);

/* Writes the options of a list of words. It has an empty one only if `present` is empty. */
void edit_write_words(struct visit *v, const ProtobufCEnumDescriptor *words, const char *present,
		      const char *chosen);

/* --- page_event.c --- */

/* Returns a link to the form that corrects one event of that device. */
const char *event_edit_link(const struct form *s, const struct life_line *line, const char *label);
/* Writes a note that leads to the question "which disk?". `event` is a description, as HTML. */
void event_ask_disk(struct visit *v, const char *reference, const char *device, const char *event);
int event_edit_show(struct visit *v, struct fault *f);

#endif
