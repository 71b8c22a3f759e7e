/*
 * Checking events before they are recorded (event_check) and building them from named fields
 * (draft_set), both by the table of kind.h.
 */
#ifndef TRAC_EVENT_EVENT_H
#define TRAC_EVENT_EVENT_H

#include "proto/base/limits.h"
#include "proto/event/kind.h"

/*
 * Checks an event before it is recorded by this node:
 * - its size, an id of EVENT_ID_SIZE bytes, a known kind and no unknown field;
 * - all required fields, all bounds and words, and a well-formed commune and zone;
 * - at least one good identifier if the kind needs a device; junk serials are refused;
 * - clean texts without e-mail addresses, telephone numbers or other personal data;
 * - a time between EVENT_TIME_MIN_MS and now_ms + EVENT_FUTURE_MAX_MS.
 * FAULT_INPUT: the message names the field, its value and what is accepted.
 */
int event_check(struct span bytes, int64_t now_ms, struct fault *f);
/* The same, and returns the event, to be freed with unpack_free(); NULL: refused. */
Trac__Event *event_checked(struct span bytes, int64_t now_ms, struct fault *f);

/*
 * Decodes an entry of any log. Unknown fields and kinds are allowed, since the author may have a
 * newer version. Returns NULL when the entry is no event. Free the event with unpack_free().
 */
Trac__Event *event_open(struct span bytes, struct fault *f);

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
/* Sets the event time in ms and the zone in minutes. draft_set("date") does the same from text. */
void draft_time(struct draft *d, int64_t time_ms, int zone_minutes);
bool draft_has_time(const struct draft *d);
/* Packs the event and appends it to out. It may be invalid: call event_check() on the result. */
void draft_write(const struct draft *d, struct buffer *out);

/* Civil time without libc: date and time of day, from milliseconds since 1970 and a zone. */
struct civil {
	int year, month, day;            /* 1-12, 1-31 */
	int hour, minute, second, ms;
	int zone_minutes;
};
void civil_from_ms(int64_t ms, int zone_minutes, struct civil *out);
int64_t civil_to_ms(const struct civil *c);
/* Reads RFC 3339, or a date alone, which means midday in default_zone. -1: neither of the two. */
int civil_parse(const char *text, int default_zone, struct civil *out);
/*
 * Reads a date as people type it: 12/03/2026, 12 mars 2026, 2026-3-12, 12/03/26, also with a time
 * (10:04, 10h04). The day comes before the month; what can be read in two ways is refused with
 * both. A date without time, or at midnight sharp, which spreadsheets add, means midday. name is
 * that of the field. Returns 0 when the text gives a zone; 1 when it has none: zone_minutes is 0,
 * and the caller sets it; -1: refused.
 */
int civil_read(const char *name, const char *text, struct civil *out, struct fault *f);
/* Writes 2026-03-02T10:04:11+01:00. out has room for 30 bytes. */
void civil_format(int64_t ms, int zone_minutes, char out[30]);

static inline bool mode_is_sale(Trac__Mode mode)
{
	return mode == TRAC__MODE__SOLIDARITY_SALE || mode == TRAC__MODE__MARKET_SALE;
}

/* Refusals that are asked about: fault_is(). */
extern const char event_too_old[], event_needs_device[], event_missing_because[];
/* The second argument of these two is the name of the field. */
extern const char draft_unknown_field[], draft_mistyped_field[];
/* Returns true if event_check() failed for lack of a field, and writes its path, such as
 * "received.origin". The path is "device" if an identifier is missing. */
bool event_missing_field(const struct fault *f, char *out, size_t room);

#endif
