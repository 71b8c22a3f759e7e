/* Compares the scanned devices of a tray with the devices that are recorded on one shelf. */
#ifndef TRAC_APP_TRAY_SHELF_H
#define TRAC_APP_TRAY_SHELF_H

#include "cli/core/actions/actions.h"
#include "cli/core/inventory/inventory.h"
#include "cli/workshop/web/web.h"

struct shelf_count {
	const char *shelf;   /* borrowed */
	unsigned scanned;    /* the scanned devices that are recorded on this shelf */
	unsigned newcomers;  /* the scanned devices that the action will move to it */
	struct stock listed; /* the first devices of the shelf, and the number of all */
};

/* Asks tracd for the devices of c->shelf. Call stock_clear() on c->listed also after a failure. */
int shelf_count_ask(struct shelf_count *c, const char *home, struct fault *f);
/* Writes the card with the progress, and with the devices that are not among `scanned`. */
void shelf_count_write(struct visit *v, const struct shelf_count *c,
		       const struct selection *scanned, bool is_recorded);
/* Writes the form that asks for the shelf before a device is scanned. `shelf` may be NULL. */
void shelf_write_question(struct visit *v, const char *shelf);

#endif
