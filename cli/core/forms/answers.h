/* The names of the answers that no question of the table asks for. */
#ifndef TRAC_FORMS_ANSWERS_H
#define TRAC_FORMS_ANSWERS_H

/* The name of the donor or of the recipient, which never enters a log. */
#define ANSWER_PERSON "person"
/* The day of the action. If it is empty or absent, the action is recorded as of now. */
#define ANSWER_DAY "day"
/* The codes of the warnings that the user has accepted, as warnings_write_codes() lists them. */
#define ANSWER_CONFIRMED "confirmed"

/* The warranty of a hand-over, in place of the declared one. */
#define ANSWER_WARRANTY "warranty_months"
/* The device in after-sales that a replacement replaces. */
#define ANSWER_REPLACES "replaces"

/* The grade and the system that accompany a declaration, each as an event of its own. */
#define ANSWER_GRADE "grade"
#define ANSWER_SYSTEM "system"
#define ANSWER_SYSTEM_VERSION "version"
#define ANSWER_LICENCE "licence"

/* One private line for a receipt or a delivery note, about things without a serial number. */
#define ANSWER_EXTRAS "extras"
#define EXTRAS_MAX 200

/* The placement of a device (store/private/placements.h). */
#define ANSWER_SHELF "shelf"
#define ANSWER_DUE "due"
#define ANSWER_RESERVED_FOR "reserved_for"

/* The code of a request, or "" for none. Without this answer, each device uses the request for
 * which it is reserved, or for which a partner holds it. */
#define ANSWER_REQUEST "request"
/* The details of a household, which a request can provide. */
#define ANSWER_PRESCRIBER "prescriber"
#define ANSWER_DISTRICT "priority_district"
#define ANSWER_CHARTER "charter_signed"
#define ANSWER_HOUSEHOLD_COMMUNE "household_commune"
/* The disk that an event is about: see disk_ask.h. */
#define ANSWER_DISK "disk"
/* The disk that comes out in a fitting or a repair, and where it goes. */
#define ANSWER_OLD_DISK "old_disk"
#define ANSWER_OLD_DESTINATION "destination"
/* The number of disks that a computer came with: see disk_count.h. */
#define ANSWER_DISK_COUNT "disks"

#endif
