/* The parts of a device's page, some of which the tray shares. Returned strings are HTML. */
#ifndef TRAC_APP_DEVICE_PAGE_H
#define TRAC_APP_DEVICE_PAGE_H

#include "cli/core/actions/actions.h"
#include "cli/workshop/app/devices.h"
#include "cli/workshop/app/form.h"
#include "cli/workshop/web/ui.h"

struct device_page {
	struct selection *act;
	struct form *form;       /* of its one device */
	const struct view *view; /* NULL: nothing was looked up */
	const struct life *life; /* NULL: a new device, or a loose disk */
	struct placement placement;
	/* The hand-over to its user, who has it or brought it for repair; NULL: it has no user. */
	const struct life_line *hand_over;
	Trac__Event *details; /* owned; that event with its recipient and price; may be NULL */
	const char *owner;    /* the recipient's name, or NULL */
};

/* --- page_device.c --- */

/* Gathers the data of the one device of `a`. device_page_close() is due also after a failure. */
int device_page_open(struct device_page *p, struct selection *a, struct fault *f);
void device_page_close(struct device_page *p);

/* --- device_status.c --- */

/* The history of a device that was looked up; NULL: nothing is recorded. */
const struct life *device_life(const struct form *s);
bool device_has_left(const struct form *s);
/* Describes a successful wipe, and what it rests on. */
const char *device_wipe_text(const struct life_input *wipe);
/* The number that was scanned, or the one that has replaced it, as plain text. */
const char *device_number(const struct form *s);
/* Its badges, the gravest first. */
const char *device_badges(const struct form *s, unsigned most);
const char *device_event_day(const struct life_input *at);
/* Noon of the last day of its user's warranty; 0: it has no user, or no warranty is recorded. */
int64_t device_warranty_end_ms(const struct device_page *p);
/* Warnings, then the card with its name, badges and stages. */
void device_write_status(struct visit *v, const struct device_page *p);

/* --- device_facts.c --- */

void device_write_specifications(struct visit *v, const struct device_page *p);
void device_write_disks(struct visit *v, const struct device_page *p);
/* Who gave it, where it is, and whose it is. */
void device_write_origin(struct visit *v, const struct device_page *p);

/* --- device_history.c --- */

/* "Sold", "Lent". */
const char *device_hand_over_name(const Trac__MadeAvailable *b);
void device_write_history(struct visit *v, const struct device_page *p);

/* --- device_next.c --- */

/* The card with what usually comes next. */
void device_write_next(struct visit *v, const struct device_page *p);
/* Returns the tabs that switch between an action and its alternative, or NULL if it has none. */
const char *device_action_tabs(const struct visit *v, const struct device_page *p,
			       const struct action_type *k);
/* Links to the forms of the actions that apply to any of the devices, by group. path: of the page,
 * up to the action's name. */
void device_write_actions(struct visit *v, const struct selection *a, const char *path);

/* --- page_event.c --- */

/* Returns a button that opens the form for the due date of the device's current loan. */
const char *device_extension_link(const struct form *s, const struct life_input *loan);

/* --- device_replace.c --- */

/* Asks which device replaces this one. */
void device_write_replace(struct visit *v, const struct device_page *p);
/* Proposes the terms on which the user got the device that is replaced. */
int device_replacement_answers(struct visit *v, const char *replaced, struct fields *out,
			       struct fault *f);

#endif
