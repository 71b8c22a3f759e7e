/* What the pages of the bench share: devices, trays, acts and lots. */
#ifndef TRAC_APP_DEVICES_H
#define TRAC_APP_DEVICES_H

#include "cli/core/actions/actions.h"
#include "cli/core/provenance/provenance.h"
#include "cli/render/brief.h"
#include "cli/render/stock_rows.h"
#include "cli/workshop/trays/trays.h"
#include "cli/workshop/web/web.h"

/* --- page_devices.c --- */

/* Where the lines of a short answer go: begin with { .visit = v }, end with answer_end(). */
struct answer_lines {
	struct visit *visit;
	bool titled;                   /* the page has its <h1> */
	bool in_alarm, in_list;        /* elements that are open */
};
/* Writes the lines of cli/render/brief.h as HTML; ctx is a struct answer_lines. */
extern const struct brief_sink answer_lines;
void answer_end(struct answer_lines *a);

enum device_step device_step_named(const char *name);      /* STEPS: none */

/* --- page_home.c --- */

/* An item of what waits: its title, then what follows is said of it, then its buttons, in the end a
 * link; path NULL: none. */
void todo_begin(struct visit *v, bool is_grave, const char *title);
void todo_buttons(struct visit *v);
void todo_end(struct visit *v, const char *path, const char *text);

/* --- page_search.c --- */

/* /devices?q=: goes to the device or lot that was meant, or shows what looks like it. */
int devices_find(struct visit *v, const char *typed, struct fault *f);

/* --- page_device.c --- */

/* /device/IDENT */
int device_show(struct visit *v, struct fault *f);
/* The page of the one device that was looked up, with the questions of an act; k NULL: with what
 * usually comes next. */
void device_write(struct visit *v, struct selection *a, const struct action_type *k,
		  const struct fields *answers);
/* Its model, or what kind of thing it is, as foreign(). */
const char *device_name(const struct form *s);
/* The icon of a type of device, for ui_tile(). */
const char *device_type_icon(int type);
/* The code of a product, which many devices have. */
bool device_is_ean(const char *code);
/* /same joins it with another record, or parts them; /note keeps a note on it. */
int web_same(struct visit *v, struct fault *f);
int web_note(struct visit *v, struct fault *f);

/* --- page_tray.c --- */

/* Writes the page of the user's tray. `refused` has the reasons for a refusal, or is NULL. */
int tray_show(struct visit *v, struct selection *refused, struct fault *f);
/* Notes on the user's tray which action is about to be sent, so that it is not offered again if
 * it succeeds unnoticed. */
int tray_sending(struct visit *v, struct fault *f);
/* An act has recorded these devices: they are no longer on the tray, or among those that were
 * looked at. */
int tray_recorded(struct visit *v, const struct selection *a, bool was_tray);
/* Keeps on a tray of its own what was pressed while tracd was away. */
void tray_press(struct visit *v, const char *device, const struct fields *answers);
/* A button that changes the tray. */
void tray_button(struct visit *v, const char *what, const char *code, const char *text);
/* The trays that wait, as items of a list: that of this person, and those that anybody may take. */
void trays_write(struct visit *v, const struct trays *all);

/* --- page_history.c --- */

/* Writes today's actions, the newest first, and returns their number. An error is shown in their
 * place, and counts as one. */
unsigned acts_write_today(struct visit *v);
/* A button that takes back an act, or entries, and comes back to this page. */
void undo_button(struct visit *v, const char *name, const char *value, const char *text);

#endif
