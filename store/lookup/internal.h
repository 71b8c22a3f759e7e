/*
 * The steps of a closure that only this module takes.
 *
 * An identifier of medium strength (a UUID, or an asset tag without scope) joins events if a link
 * names it, or if they share a second one. It is therefore looked up for links and for events with
 * such a pair. A UUID or a board serial also joins events that name nothing better. Serials with
 * the same value are looked up together, because one without a maker belongs to the only maker.
 * Contested identifiers are followed too, except a serial number that many phones share
 * (closure_phones.c).
 */
#ifndef TRAC_LOOKUP_INTERNAL_H
#define TRAC_LOOKUP_INTERNAL_H

#include "proto/event/mention.h"
#include "store/lookup/lookup.h"

/* event_mentions() of an entry of that log, without weak identifiers, which join nothing. */
void entry_mentions(const Trac__Event *e, struct txn *t, uint32_t log, mention_visit *visit,
		    void *ctx);
/* Adds an event without following its identifiers. */
void closure_show(struct closure *c, struct position at, Trac__Event *e);
/* Adds all events in which an identifier of any kind has this normalised value. Of the phones that
 * share a serial number, it adds only as many as the limit on identifiers allows. */
void closure_add_value(struct closure *c, struct index *x, struct txn *t, const char *value);
/* Shows the events that have this value, unless there are more than most. */
void closure_show_value(struct closure *c, struct index *x, struct txn *t, const char *value,
			unsigned most);
/* Adds erasures that cite the same report as one in the closure and were not made by the same
 * author in the same run. They are only shown. */
void closure_add_reports(struct closure *c, struct index *x, struct txn *t);
/* Follows the devices, then adds their media and reports: what every answer rests on. */
void closure_complete(struct closure *c, struct index *x, struct txn *t);
/* Shows the registered announcements of the lots in which the devices arrived. */
void closure_add_lots(struct closure *c, struct index *x, struct txn *t);
/* Returns true if more than SHARED_PHONES_MAX phones have the serial number, and sets c->shared. */
bool closure_finds_shared(struct closure *c, struct index *x, struct txn *t, const char *serial);
/* Adds the events to which such a serial number leads from the event number n, which names it. */
void closure_follow_shared(struct closure *c, struct index *x, struct txn *t, const char *serial,
			   unsigned n);

#endif
