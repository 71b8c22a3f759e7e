/* What the tabs of Settings share. Their forms run the operations of cli/workshop/admin/admin.h. */
#ifndef TRAC_APP_PAGE_SETTINGS_H
#define TRAC_APP_PAGE_SETTINGS_H

#include "cli/workshop/web/web.h"

extern const struct web_page pages_backup[], pages_network[], pages_directory[];

/* current: the path of a tab. */
void settings_write_tabs(struct visit *v, const char *current);
/* Whether this browser gets forms. For a phone, it writes a note instead. */
bool settings_may_change(struct visit *v);
/* Like ui_record_begin() and a button, with a label such as "Will be copied". End it with
 * ui_record_end(). */
void settings_write_button(struct visit *v, const char *label, const char *sentence,
			   const char *attributes, const char *button);

/* Refuses every request but a form from the workshop's computer. */
int settings_check_form(const struct visit *v, struct fault *f);
/* Checks the form, and runs work(v) as a task. After a failure, the user returns to the tab. */
int settings_start(struct visit *v, task_work *work, const char *tab, task_show *show,
		   struct fault *f);

/* Writes rows of the list "To do" for the checks of this node that fail. */
void settings_write_todo(struct visit *v);

#endif
