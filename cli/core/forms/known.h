/* The facts about a device on which its questions, proposed answers and warnings depend. */
#ifndef TRAC_FORMS_KNOWN_H
#define TRAC_FORMS_KNOWN_H

#include "cli/core/fields/fields.h"
#include "cli/core/output/lang.h"
#include "cli/core/recording/recording.h"
#include "cli/core/wording/disk_text.h"
#include "proto/device/device.h"
#include "proto/history/history.h"
#include "proto/verdict/verdict.h"

struct form_disk {
	char serial[TEXT_MAX + 1]; /* as it was first read; equals `word` if is_unnamed */
	char model[TEXT_MAX + 1];  /* empty if unknown */
	Trac__MediumType type;
	uint64_t capacity_bytes; /* 0 if unknown */
	enum data_state data;
	enum disk_place place;
	bool is_unnamed, is_wwn, is_new, is_fitted;
	bool has_wipe;           /* whether or not it succeeded */
	bool has_unnamed_record; /* Its wipe or its fitting lacks the number that it has. */
	char word[DISK_WORD_SIZE], name[TEXT_MAX + 1]; /* see disk_text.h */
	/* These members are the values by which an event cites the disk. */
	bool is_original;
	char entry[2 * EVENT_ID_SIZE + 1];
	unsigned position;
};

struct form_storage {
	struct form_disk *disk; /* owned; the disks that an event can be about */
	unsigned disks;
	char exchanged[TEXT_MAX + 1]; /* the original disk, if another device has got it since */
	unsigned inside;              /* the number of these disks that were not removed */
	bool has_moved;               /* A disk was removed, fitted or destroyed. */
	bool is_wipe_void_by_unsent;  /* Only a pending event keeps its wipe from counting. */
	bool has_open_spare; /* A disk that has left the device, or may have, still holds data. */
};

/* Where a device is, and where it comes from. */
struct form_place {
	unsigned last_tag;                     /* the kind of its last event */
	char last_holder[MEMBER_NAME_MAX + 1]; /* also after the device has left */
	char disk_holder[MEMBER_NAME_MAX + 1]; /* the member that holds the loose disk */
	char shipment[2 * EVENT_ID_SIZE + 1];  /* the id of that transfer */
	bool is_sent_back, is_missing;         /* what its addressee has reported instead */
	bool is_reserved;
	char donor[TEXT_MAX + 1]; /* the donor that announced the device, until it arrives */
	Trac__DonorType donor_type;
	char lot[TEXT_MAX + 1];             /* the lot of that announcement */
	bool is_given_up;                   /* announced, and then reported as missing */
	char early_by[MEMBER_NAME_MAX + 1]; /* a member that recorded work, but no arrival */
	char early_day[TIME_TEXT];          /* the day of that work */
	unsigned early_tag;                 /* the kind of that work */
};

/* An empty text or a zero means that the fact is unknown or does not apply. */
struct form_known {
	/* These members describe the result of the lookup. */
	unsigned candidates; /* the number of devices that have the identifier */
	bool is_part;        /* the identifier is that of a part, such as a disk */
	bool is_loose;       /* the part is a disk outside any device */
	bool is_new;         /* no event mentions the identifier */
	bool is_unchecked;   /* no hub has answered */
	bool is_device;      /* the user has stated that the new item is not a disk */
	struct fields ident; /* owned; the fields that identify it in an event */
	uint32_t mark;       /* changes with each event of the device */
	char summary[1000];  /* a description for the user */
	struct query *life;  /* its recorded events; owned unless is_shared */
	bool is_shared;
	const struct life *chosen; /* its history in `life`, or NULL if the identifier selects it */
	char alike[TEXT_MAX + 1];  /* a known identifier that resembles the new one */
	char inside[6 * TEXT_MAX]; /* known identifiers that contain the new one */

	struct device_status status;
	struct form_place place;
	struct form_storage storage;

	/* These members describe the condition of the device. */
	bool is_phone;                /* see life_is_phone() */
	bool is_tagged;               /* it has an inventory number */
	Trac__AuditDecision decision; /* of its last audit */
	bool is_repaired;             /* since its last return */
};

/* Reads the place, condition and storage of a device. */
void form_known_read(struct form_known *k, const struct lives *all, const struct life *l);
void form_known_clear(struct form_known *k);

/* Returns true if both texts are the serial number of one disk. */
bool form_disk_same(const char *a, const char *b);
/* Returns the disk of the device with that serial number, or NULL. `serial` may be NULL. */
struct form_disk *form_disk_named(struct form_known *k, const char *serial);
/* Lists the disks that a wipe, a removal or a destruction can be about. */
void form_read_disks(struct form_known *k, const struct life *l);
/* Returns the disk with that word or serial number, or NULL. */
const struct form_disk *form_disk_called(const struct form_known *k, const char *answer);
/* Applies fields_check_new_serial(), unless the serial number is that of the device or its disk. */
int form_check_serial(struct form_known *k, const char *name, const char *value, struct fault *f);

/* Returns true for a wipe or a destruction. */
bool form_is_wipe(const struct kind *k);
/* Returns true for the kinds that can be recorded of a loose disk. */
bool form_is_of_disk(const struct kind *k);

/* These events are complete, but are not recorded yet. */
struct unsent_events {
	const struct fields *event;
	unsigned count;
	int64_t now_ms;
};
struct form;
/* Reads the facts about the device again, as they will be once these events are recorded. */
void form_known_update(struct form *form, const struct unsent_events *unsent);
/* Returns the kind of event that the device needs before it may be called refurbished, or NULL.
 * `why` receives the reason that trac show gives. `unsent` may be NULL. */
const struct kind *form_lacks(const struct form *form, const struct unsent_events *unsent,
			      char why[VERDICT_REASON_MAX]);

#endif
