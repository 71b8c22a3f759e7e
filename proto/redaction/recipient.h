/*
 * What an event says of who got a device, which stays at the workshop that recorded it: the name,
 * and of a household where it is, why it got the device, and who referred it. Pure.
 */
#ifndef TRAC_REDACTION_RECIPIENT_H
#define TRAC_REDACTION_RECIPIENT_H

#include "proto/event/event.h"

/* What stays; each includes those before it. */
enum stays {
	STAYS_NAME,                    /* while a hub cannot count sums */
	STAYS_HOUSEHOLD,
	STAYS_PRICE,                   /* and whether it was given or sold */
};

/* Whether the event is about a household. */
bool recipient_is_told(const Trac__Event *e);
/* Whether the event contains details of a household, whatever the type of its recipient. */
bool recipient_has_details(const Trac__Event *e);
/* Whether its device stays: who was helped, or asked, had it. No verdict rests on such an event,
 * and an answer about the device may have lost it since. */
bool recipient_hides_device(const Trac__Event *e);
/* Who got the device; NULL: the event names nobody. */
const char *recipient_name(const Trac__Event *e);
/* Takes out of an event what stays. Its log keeps the rest. */
void recipient_hide(Trac__Event *e, enum stays what);
/* What has stayed of an event that is in a log. */
enum stays recipient_stays(const Trac__Event *logged);
/* Whether an event in a log is about a household, and was recorded whole. Only such an event can
 * be replaced by a copy without the household: nodes of all versions must agree on this. */
bool recipient_is_shown(const Trac__Event *logged);

/* Prepares an event as it was typed to replace the logged one, which may be a copy, in a history.
 * It borrows the logged identifiers and lot, because the other events may have codes for them. */
void recipient_complete(Trac__Event *typed, const Trac__Event *logged);

/* Appends what an auditor is shown of an event as it was typed: its id, day, device, salt and
 * body, without the name. Event.kept is the hash of that. */
void recipient_audited(const Trac__Event *typed, struct buffer *out);

/* An event that may be changed without the one that it was made from, whose texts it borrows. */
struct recipient_draft {
	Trac__Event event;
	union {
		Trac__MadeAvailable made_available;
		Trac__NeedRequested need_requested;
		Trac__Reserved reserved;
		Trac__TrainingGiven training_given;
		Trac__SatisfactionRecorded satisfaction_recorded;
	} body;
};
/* Returns e, which is about a household or names somebody, without what stays. */
Trac__Event *recipient_hidden(const Trac__Event *e, enum stays what, struct recipient_draft *out);

/* Returns true for an event that may be about a household, of which the log has only the day.
 * trac replaces its time of day and its commune. */
bool event_is_dated_by_day(const Trac__Event *e);

#endif
