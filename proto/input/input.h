/* Builds events from named fields, and reads dates, as people type them. */
#ifndef TRAC_INPUT_INPUT_H
#define TRAC_INPUT_INPUT_H

#include "proto/event/event.h"

/*
 * A new event under construction. The draft owns the memory of its strings and lists. Values are
 * set by field name, as text:
 * - "date" (as civil_read() has it, in the zone given if it has none), "zone" (for later dates),
 *   "commune", "operator", "lot", "agreement", "id" (32 hex digits);
 * - identifiers by the words of IdentifierKind: "serial", "imei", "uuid", "label", ..., and
 *   "maker" for all serials;
 * - every field of the body. Fields of nested messages are named "medium.serial"; lists take values
 *   separated by ','; nested lists take "function:result,...".
 *
 * Numbers, words and texts are read as people type them: value.h says how. Some fields have a
 * second name for people, with units of their own: "price" in euros beside "price_cents".
 *
 * A name may also be the label of a field of this kind: "type" of `received` is device_type.
 *
 * Setting a field again replaces its value, or adds to a list or to the identifiers. For a list,
 * "medium.serial" begins a new element if the last one already has a serial.
 */
struct draft;

struct draft *draft_create(const struct kind *k);
void draft_destroy(struct draft *d);
int draft_set(struct draft *d, const char *name, const char *value, struct fault *f);
/* Set the event id and the recording time, which need randomness and a clock. */
void draft_id(struct draft *d, const uint8_t id[EVENT_ID_SIZE]);
void draft_recorded(struct draft *d, int64_t recorded_ms);
/* Sets the commune as the settings of the node have it. draft_set("commune") refuses a postal code,
 * which must not stop a workshop that has one there. */
void draft_commune(struct draft *d, const char *commune);
/* Leaves of the commune from which a device came its département: "31000", which is no commune. */
void draft_origin_coarse(struct draft *d);
/* Keeps identifiers with invisible characters as they are given. Released versions recorded some
 * of them, and a cleaned identifier would be another device. */
void draft_keep_hidden(struct draft *d);
/* Sets the event time in ms and the zone in minutes. draft_set("date") does the same from text. */
void draft_time(struct draft *d, int64_t time_ms, int zone_minutes);
/* Packs the event and appends it to out. It may be invalid: call event_checked() on the result. */
void draft_write(const struct draft *d, struct buffer *out);

/*
 * Reads a date as people type it: 12/03/2026, 12 mars 2026, 2026-3-12, 12/03/26, also with a time
 * (10:04, 10h04). The day comes before the month; what can be read in two ways is refused with
 * both. A date without time, or at midnight sharp, which spreadsheets add, means midday. name is
 * that of the field. Returns 0 when the text gives a zone; 1 when it has none: zone_minutes is 0,
 * and the caller sets it; -1: refused.
 */
int civil_read(const char *name, const char *text, struct civil *out, struct fault *f);

/* The second argument of these two is the name of the field. */
extern const char draft_unknown_field[], draft_mistyped_field[];

#endif
