/*
 * The name on a reservation is not encrypted, but that of a recipient is. A reservation therefore
 * loses its name when the device is handed over to that person. All functions write in the
 * transaction of private_data_write().
 */
#ifndef TRAC_RECORD_RESERVATIONS_H
#define TRAC_RECORD_RESERVATIONS_H

#include "daemon/node.h"
#include "store/private/db.h"

/* Deletes the name of a hand-over's recipient from the reservations of its device. If it
 * names nobody, deletes all their names. */
int reservations_forget(struct private_db *db, const Trac__Event *typed, struct fault *f);
/* Gives the name back if the correction undoes a hand-over. */
int reservations_undo(struct node *n, const Trac__Corrected *correction, struct fault *f);

#endif
