/*
 * The lives of disks, memory modules and batteries, derived from the lives of the devices that held
 * them. A part is identified by its serial, a medium also by its WWN. At any time it is in one
 * device or in a member's stock.
 *
 * An alarm reports that data left the custody of the member responsible for it, and that a person
 * must act. Every node computes the same alarms from the same events.
 *
 * media.h decides whether a medium has data. Each change of custody of a device that is not erased
 * raises an alarm, also when an erasure is only in doubt, unless the device is handed back to the
 * user who had it. That includes loans, thefts and losses, because a member is responsible to the
 * donor for the data, not only for the device.
 *
 * Dismantling raises no alarm: media that were not removed leave later, with the waste. A device
 * recorded without a medium raises none either. A device whose media are unknown raises an alarm
 * without a medium if devices of its type normally have one (desktop, laptop, tablet, smartphone,
 * server, console).
 */
#ifndef TRAC_DEVICE_PART_H
#define TRAC_DEVICE_PART_H

#include "proto/device/passage.h"
#include "proto/event/wipe.h"

/* A period in which a part was in one place. */
struct stay {
	int device;                    /* index in lives.life; -1: in stock */
	const struct life_input *from; /* event that put or found it there; borrowed */
	const struct life_input *to;   /* event that removed it; NULL: still there */
	const struct life_input *erased;  /* last valid erasure or destruction in this period */
	enum data_state data;          /* at the end of the period; media only */
	const struct life_line *by;    /* by which it had no data then; NULL: it had, or was new */
	const struct life_line *outdated;  /* an erasure that an arrival had made void by then */
	char holder[MEMBER_NAME_MAX + 1]; /* at the end of the period; "": unknown */
};

/* An erasure or destruction that failed, so that a medium has data. */
struct wipe_failure {
	const struct life_line *at;    /* borrowed from the lives; NULL: none, or made good */
	/* A later erasure that may have been of this medium, although both do not name it in the
	 * same way or both have the same time: only a person can tell. NULL: none. */
	const struct life_line *retry;
};

struct part_life {
	struct ident ident;            /* MEDIUM_SERIAL, WWN or PART_SERIAL */
	const char *said;              /* its identifier as first read; borrowed */
	Trac__Component component;
	Trac__MediumType medium_type;  /* disks only */
	uint64_t capacity_bytes;       /* 0: unknown */
	const char *model;             /* borrowed; NULL: unknown */
	unsigned stay_count;
	struct stay *stay;             /* owned; in order */
	unsigned wipe_count;           /* erasures and destructions, also failed ones */
	struct wipe_failure failure;
	bool has_strangers_wipe;       /* A member that did not have it has recorded a wipe. */
};

/* A medium without a serial and WWN that is in a device. */
struct unnamed {
	unsigned device;               /* index in lives.life */
	Trac__MediumType type;
	uint64_t capacity_bytes;       /* 0: unknown */
	enum data_state data;
	const struct life_line *by;    /* by which it has no data; borrowed; NULL: it has */
	const struct life_line *outdated;  /* as in struct stay */
	struct wipe_failure failure;
};

enum alarm_kind {
	ALARM_LEFT = 1,      /* sold, given, lent, handed over as waste, lost, or transferred with
	                      * its ownership, with a medium that was not erased after its last
	                      * use */
	ALARM_MOVED = 2,     /* the same, but only possession passed to a member */
	ALARM_REUSED = 3,    /* a medium from one device was installed in another one, at another
	                      * structure, without an erasure in between */
};

struct alarm {
	enum alarm_kind kind;
	int device;                        /* index in lives.life; -1: a medium in no device */
	const struct life_input *at;       /* the change of custody; borrowed */
	struct ident medium;               /* value "": unknown media, or without a serial */
	const char *said;                  /* its identifier as first read; NULL: none */
	bool unknown;                      /* nobody recorded a medium, or that there is none */
	/* The event that raised it, if that is dated after the change of custody although no
	 * return is recorded: a failed erasure, or a disk that was unknown. NULL otherwise. */
	const struct life_input *late;
	bool doubted;                      /* the medium was erased, but that is in doubt */
	bool after_sales;                  /* the device had come back for a repair */
	bool healed;                       /* erased or destroyed later */
};

struct parts {
	const struct same_parts *same;   /* borrowed from the lives */
	unsigned count;
	struct part_life *part;        /* owned; ordered by first event, then ident */
	unsigned alarm_count;
	struct alarm *alarm;           /* owned; ordered by event, then medium */
	struct passage *passage;       /* owned; struct cycle has the indexes */
	unsigned disk_count;
	struct passage_disk *disk;     /* owned; those of all passages, and loose ones */
	unsigned unnamed_count;
	struct unnamed *unnamed;       /* owned; ordered by device, then arrival */
};

/*
 * Groups the inputs into devices, and folds them into the lives of these devices and of their
 * parts. Two events are about one device if they share a strong identifier, two of medium strength,
 * or a UUID and nothing better, directly or through other events, or if an IdentityLinked event
 * links them; a SPLIT removes the link. Identifiers that would join contradicting devices join
 * nothing, and both devices list them (group.h has all rules). The inputs may have any order and
 * contain duplicates; the result is the same. A part is where the last event placed it; an erasure
 * that names no device does not move it. -1: no memory, and nothing is left to be freed.
 */
int devices_fold(struct life_input *input, unsigned count, struct lives *l, struct parts *p);
void parts_clear(struct parts *p);

/* The disk, memory module or battery that is called so, as typed or scanned; NULL: none. */
const struct part_life *parts_find(const struct parts *p, const char *typed);

/* True if devices of this type normally have a medium, and if nobody recorded their type. */
bool device_has_medium(Trac__DeviceType type);

/* True if all or a sample of the medium was read back after it. A success that nobody verified is a
 * success all the same. */
bool erasure_is_verified(const Trac__DataErased *b);
/* True if the event is an erasure that nobody verified. */
bool event_is_unverified(const Trac__Event *e);
/* Returns the hash of the report that a wipe or a destruction cites, or NULL. */
const ProtobufCBinaryData *event_cited_report(const Trac__Event *e);
/* The same, but it returns NULL if the author is known not to have that report. */
const ProtobufCBinaryData *input_report(const struct life_input *at);

const char *alarm_name(enum alarm_kind k);              /* "left" */
const char *alarm_label(enum alarm_kind k, bool fr);    /* "left without a proved erasure" */

#endif
