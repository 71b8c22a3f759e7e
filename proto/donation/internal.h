/* The functions that the files of proto/donation share. */
#ifndef TRAC_DONATION_INTERNAL_H
#define TRAC_DONATION_INTERNAL_H

#include "proto/device/device.h"
#include "proto/donation/donation.h"

/* --- Lots that have the same name (lot_scope.c) --- */

/* The histories must outlive the result. */
struct lot_scope *lot_scope_create(const struct donor_choice *choice, const struct lives *lives);
void lot_scope_destroy(struct lot_scope *s);
/* For the choice of a lot: returns true if the event names that lot, and not only its name. `l` is
 * NULL for an event that is about no device. */
bool lot_scope_has(const struct lot_scope *s, const struct life *l, const struct life_line *line);
/* For the choice of a donor: returns true if the event names a lot that the donor announced. */
bool lot_scope_is_announced(const struct lot_scope *s, const struct life_line *line);
/* Returns true if the name denotes the lots of several other workshops. */
bool lot_scope_is_ambiguous(const struct lot_scope *s);
/* Returns true if the chosen workshop has used the name for several donors. */
bool lot_scope_is_mixed(const struct lot_scope *s);
/* Like is_same_donor(), where either name may be the SIREN. */
bool donors_agree(const char *a, const char *b);

/* --- Years (select.c) --- */

/* Returns the year in which the donor retired the devices of an event, or else that of its date. */
unsigned line_donation_year(const struct life_line *line);
/* Returns true if the device was retired in that year. If no event states when it was retired, its
 * arrival decides, or else its announcement. */
bool device_is_given_in(const struct donation *p, const struct donor_device *d, unsigned year);
/* Returns true if the choice is limited to one year of a donor. */
bool choice_has_year(const struct donor_choice *c);

/* --- Announcements (announced.c) --- */

/* Counts the announcements of the choice that list the device for this cycle, and sets *first to
 * the first of them unless it is already set. `cycle` may be the one that has not begun. */
unsigned announcements_count(const struct donation *p, const struct life *l, unsigned cycle,
			     const struct life_line **first);
/* Assigns unlisted devices to the announcements that state only a number. Sets is_expected of each
 * device, and unlisted. */
void announcements_fill(struct donation *p);

/* --- Receipts (receipt.c) --- */

/* Returns the receipt with that reference, or NULL. */
const struct life_line *receipt_find_event(const struct lives *lives, const char *reference);
/* Returns the number in the last entry of a receipt if that cites no event, and otherwise 0. */
unsigned receipt_read_shortfall(const Trac__ReceiptIssued *r);
/* Returns the current version of the event that a line of p->receipt cites, or NULL if it was
 * undone or given another donor. Sets *life to the index of its history, or to lives->count if it
 * is about no device. Sets *first_life likewise for the cited version, which may have another
 * serial number. */
const struct life_line *receipt_resolve(const struct donation *p, const ProtobufCBinaryData *cited,
					unsigned *life, unsigned *first_life);

/* --- Serial numbers (serial.c) --- */

/* Merges each announced device that is missing into the device that arrived under a similar serial
 * number or the same inventory number. Then names all devices. */
void serials_resolve(struct donation *p);
/* Records that the device was announced with the serial number of another history. */
void serials_note_mismatch(struct donor_device *d, const struct life *listed);

/* --- Erasure (erasure.c) --- */

/* Sets the findings about the device's data: its troubles, its outcome and its required level. */
void erasure_evaluate(const struct donation *p, struct donor_device *d);

/* --- Fates and totals (summary.c) --- */

/* Evaluates a device that is selected and named. */
void device_evaluate(const struct donation *p, struct donor_device *d);
void totals_compute(struct donation *p);

/* Returns true if an event names the chosen donor. A code of an address book is the same person
 * only at the workshop that drew it. */
bool choice_is_named(const struct donor_choice *c, const struct life_line *line);

#endif
