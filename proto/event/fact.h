/* What a single event states about disks and other parts. A medium is a disk of any type. */
#ifndef TRAC_EVENT_FACT_H
#define TRAC_EVENT_FACT_H

#include "proto/base/limits.h"
#include "proto/event/kind.h"

enum fact_kind {
	FACT_SEEN, /* An inventory found the part in the device. */
	FACT_USED, /* The part was installed, and is not stated to be new. */
	FACT_NEW,  /* The part was installed, and was never used before. */
	FACT_ERASED,
	FACT_FAILED, /* An erasure or a destruction failed. */
	FACT_DESTROYED,
	FACT_TAKEN, /* The part was removed from the device. */
	FACT_CAME,  /* The disk was donated without a device, with data on it. */
	FACT_EMPTY, /* The device has no disk. */
};

/* A statement about one part. If `medium` and `part` are NULL, it is about an undescribed disk. */
struct fact {
	enum fact_kind kind;
	const Trac__Medium *medium;
	const Trac__Part *part;
	const Trac__Event *event;
	unsigned position; /* among the facts of the event */
};

#define FACTS_MAX (2 * EVENT_LIST_MAX)

/* Lists the facts of an event in the order in which they apply, and returns their number. */
unsigned event_facts(const Trac__Event *e, struct fact out[FACTS_MAX]);
/* Returns whether an upgrade or a repair installs a new or a used part, or 0 if not stated. */
Trac__PartOrigin event_part_origin(const Trac__Event *e);

bool fact_is_about_disk(const struct fact *f);
bool fact_is_fitting(const struct fact *f);
/* Returns false for a destruction, and for a removal, which may be recorded after one. */
bool fact_shows_disk_intact(const struct fact *f);
/* Returns true if the fact takes data from a disk, or a disk from its device. */
bool fact_is_good_news(const struct fact *f);

/* Returns the disk of a wipe, a destruction or a removal, and NULL for other events. */
const Trac__Medium *event_medium(const Trac__Event *e);
/* Returns true if the event gives a disk back to its donor. */
bool event_returns_disk(const Trac__Event *e);
/* Returns true if an upgrade states that the device had no such part before. */
bool event_fills_empty_device(const Trac__Event *e);
/* Returns the type of device that an event states, or 0. */
Trac__DeviceType event_device_type(const Trac__Event *e);

/* Releases up to 1.6.0 gave a removed disk without a number a WWN with this prefix. */
#define WWN_PLACEHOLDER "NO-SN-"
/* A removal with this prefix states that its disk is none of those recorded so far. */
#define WWN_OTHER_DISK "OTHER-"
/* Writes a WWN with that prefix. Equal seeds give equal results. */
void wwn_write_other_disk(uint64_t seed, char out[TEXT_MAX + 1]);

/* These functions accept NULL. medium_wwn() returns NULL for both kinds of placeholder. */
bool medium_cites_entry(const Trac__Medium *m);
bool medium_is_other_disk(const Trac__Medium *m);
const char *medium_wwn(const Trac__Medium *m);

bool medium_is_flash(Trac__MediumType t);
/* Returns true if two sizes may be those of one disk. People round, and confuse GB with GiB. */
bool size_agrees(uint64_t a, uint64_t b);

#endif
