/* The devices that this workshop awaits: those of recent announcements, and shipments. */
#ifndef TRAC_APP_DELIVERIES_H
#define TRAC_APP_DELIVERIES_H

#include <jansson.h>

#include "cli/core/contacts/contacts.h"
#include "cli/render/lot_text.h"

/* Announced lots and donors that are examined. Each costs a query to tracd. */
#define DELIVERIES_MAX 12

struct deliveries {
	unsigned count;
	struct delivery {
		struct lot_name name;
		char title[DONOR_NAME_SIZE]; /* the name of the lot or of the donor */
		unsigned missing, arrived;   /* of the announced devices */
		bool has_begun;              /* some of its devices have arrived */
	} at[DELIVERIES_MAX];
	/* Owned, or NULL. Each has {"title", "devices": [number]} for a member's name. */
	json_t *incoming; /* the shipments to this workshop that have not arrived, by sender */
	json_t *outgoing; /* its own, by addressee */
	json_t *strayed;  /* its own that the addressee has reported missing */
	bool has_more;    /* some recent announcements were not examined, or could not be read */
	json_t *missing;  /* owned; for each device that has not arrived, its delivery's title */
};

/* Returns true if the device has not arrived, and nobody has recorded that it will not come. */
bool delivery_awaits(const struct lot_row *row);
/* deliveries_clear() is due also after a failure. */
int deliveries_find(struct deliveries *all, const char *home, struct fault *f);
/* Adds the shipments of this workshop and to it. This may ask a hub. */
void deliveries_add_shipments(struct deliveries *all, const char *home);
void deliveries_clear(struct deliveries *all);

#endif
