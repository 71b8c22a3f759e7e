/*
 * What a workshop has on its shelves and benches: which devices are there, since when they are at
 * their stage, and which events name them best.
 */
#ifndef TRAC_DEVICE_HERE_H
#define TRAC_DEVICE_HERE_H

#include "proto/device/part.h"

/* Whether the event is valid, not corrected and not repeated. */
bool line_stands(const struct life_line *line);
/* Returns true if the event stands, and its author was entitled to record it (keeper.h). */
bool line_counts(const struct life_line *line);
/* Returns true if the event does not count for that reason, or contradicts another member. */
bool line_is_in_dispute(const struct life_line *line);
/* Returns true for an arrival that states that another workshop had the device (keeper.c). */
bool event_is_from_workshop(const Trac__Event *e);
/* Whether all that was recorded of the device was taken back by its authors. */
bool life_is_void(const struct life *l);
/* Whether life.holder has the device with him: not announced, not on its way, and not gone. */
bool life_is_here(const struct life *l);
/* Returns true if the device was refused in this cycle, and the donor has taken it back. */
bool cycle_is_sent_back(const struct life *l, unsigned cycle);
/* True if the device is in after-sales, and may hold files that its user expects back. */
bool life_holds_user_files(const struct life *l);
/* The locks of the device at the end of that cycle, as bits by enum LockType; l->cycle_count: now.
 * A lock stays when the device changes hands. */
unsigned life_locks(const struct life *l, unsigned cycle);
/* Like data_state_label(), but does not ask to erase the files of the device's user. */
const char *life_data_label(const struct life *l, bool fr);
/* The last event by which that member has taken the device; NULL: none is noted. */
const struct life_input *life_arrival(const struct life *l, const char *member);
/* When the work of today began that this member has recorded of a device before it came; 0: it had
 * come, or nothing was done. An arrival that is recorded now was before that. */
int64_t life_worked_ms(const struct life *l, const char *member, int64_t now_ms,
		       int zone_minutes);
/* The same of a disk by itself. */
int64_t part_worked_ms(const struct part_life *p, const char *member, int64_t now_ms,
		       int zone_minutes);
/* The first event since which the device is in its present state; NULL: none that counts. */
const struct life_input *life_since(const struct life *l);
/* Returns the serial number that replaced a mistyped one, or NULL. Such a correction is a link
 * whose only evidence is an identification under the right number. */
const struct ident *life_corrected_serial(const struct life *l);
/* The last identification that names a model or a brand, else the last reception or announcement
 * that does, else the identification that corrected the serial number; NULL: none. */
const struct life_input *life_identified(const struct life *l);
/* What such an event says; NULL: nothing. */
void event_model(const Trac__Event *e, const char **brand, const char **model);
/* Returns the serial number that an edit of version 1.1.0 has linked to the corrected one, or NULL.
 * Another device may really have that number. */
const struct ident *life_mistyped_serial(const struct life *l);
/* Returns the agreement that the line names for the whole cycle of its device, or NULL. */
const char *line_agreement(const struct life_line *line);
/* Returns the first such agreement of that member in the cycle, which applies to its events that
 * name none. */
const char *cycle_agreement(const struct life *l, unsigned cycle, const char *member);
/* The last event that names a lot; NULL: none. */
const struct life_input *life_lot(const struct life *l);

#endif
