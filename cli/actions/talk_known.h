/* What the dialogue knows of the scanned device, by a lookup (cli/actions/act.h) and by what waits;
 * and what usually comes next for it. */
#ifndef TRAC_ACTIONS_TALK_KNOWN_H
#define TRAC_ACTIONS_TALK_KNOWN_H

#include "cli/output/fields.h"
#include "cli/output/lang.h"
#include "proto/device/life.h"
#include "proto/device/part.h"
#include "proto/verdict/verdict.h"

/* Disks of a device that can be chosen by number; a server may have more. */
#define TALK_DISKS_MAX 9

struct talk_disk {
	char serial[TEXT_MAX + 1];         /* as it was first read */
	char model[TEXT_MAX + 1];          /* "": not known */
	Trac__MediumType type;
	uint64_t capacity_bytes;           /* 0: not known */
	enum data_state data;
	unsigned doubts;                   /* about its last wipe: enum doubt */
};

struct query;

/* What the dialogue needs to know about a device. */
struct talk_known {
	unsigned candidates;               /* number of matching devices; 0: new device */
	bool is_part;                      /* identifies a part, such as a disk */
	bool is_loose;                     /* a disk in no device: ident is medium.serial= */
	bool is_new;                       /* nothing is recorded or waits about it */
	bool is_device;                    /* a person said that it is no disk */
	struct fields ident;               /* owned; identifiers: serial=, maker=, ... */
	Trac__DeviceType type;
	enum life_state state;
	enum data_state data;              /* of its disks */
	bool in_repair;                    /* it is in after-sales, and belongs to its user */
	char holder[MEMBER_NAME_MAX + 1];  /* who has it; "": nobody, or that is not known */
	bool has_arrived;                  /* an arrival there is noted */
	unsigned last_tag;                 /* kind of its last event; 0: none */
	uint32_t broken;                   /* bits by number: functions to be repaired */
	bool is_tested;                    /* since its last repair or return */
	bool is_ready;                     /* declared refurbished since then */
	unsigned locks;                    /* life_locks(); with any, it is not ready */
	bool is_reserved;                  /* the last reservation is not cancelled or fulfilled */
	uint32_t mark;                     /* changes with each event that is recorded of it */
	Trac__AuditDecision decision;      /* of its last audit; 0: none */
	unsigned disks;                    /* that are known to be in it, also beyond the first: */
	struct talk_disk disk[TALK_DISKS_MAX];
	bool unnamed_left;                 /* data are on one whose serial nobody said, */
	Trac__MediumType unnamed;          /* of that type */
	unsigned doubts;                   /* about the last wipe of storage that is not listed */
	char shipment[2 * EVENT_ID_SIZE + 1];   /* id of the expected shipment; else "" */
	char donor[TEXT_MAX + 1];          /* who announced it, while it has not come; else "" */
	Trac__DonorType donor_type;
	char lot[TEXT_MAX + 1];            /* the same, in which lot */
	bool is_tagged;                    /* it has an inventory number */
	char early_by[MEMBER_NAME_MAX + 1];   /* who recorded something of it and no arrival; "" */
	char early_day[TIME_TEXT];         /* when that was, */
	unsigned early_tag;                /* and what */
	char summary[1000];                /* text for the user; "" for a new device */
	struct query *life;                /* owned; all that is recorded of it; NULL: nothing */
	bool is_shared;                    /* others have that as well: it is borrowed */
	struct fields workshops;           /* owned; of the network: their titles by name */
	char alike[TEXT_MAX + 1];          /* of a known device; a new one looks like it; else "" */
	char inside[6 * TEXT_MAX];         /* known identifiers that have a new one in them; "" */
};
void talk_known_clear(struct talk_known *k);

/* --- its disks --- */

/* Whether both are the serial of one disk. */
bool talk_disk_same(const char *a, const char *b);
/* The disk with that serial; NULL: none is known to be in the device, or serial is NULL. */
struct talk_disk *talk_disk_named(struct talk_known *k, const char *serial);
/* Applies fields_check_new_serial(), unless the serial number is that of the device or its disk. */
int talk_check_serial(struct talk_known *k, const char *name, const char *value, struct fault *f);
void talk_disk_add(struct talk_known *k, const struct talk_disk *d);
/* The doubts about all wipes that left no data on it, as bits of enum doubt. */
unsigned talk_disk_doubts(const struct talk_known *k);
/* Whether it is about what becomes of a disk: it was wiped or destroyed. */
bool talk_is_wipe(const struct kind *k);
/* Whether it can be recorded of a disk in no device: that it came, too. */
bool talk_is_of_disk(const struct kind *k);

/* --- what events say of it --- */

/* What was found broken, repaired, tested and decided. Events come in their order. */
void talk_learn_work(struct talk_known *k, const Trac__Event *e);
struct talk;
/* Adds what a pending event says of the scanned device. */
void talk_learn(struct talk *s, const struct fields *pending);
/* True if a person at a terminal is asked whether the device goes back to its user. */
bool talk_asks_hand_back(const struct talk *s);
/* Adds the fields that a hand-back takes from the history of the device. */
void talk_fill_hand_back(const struct talk *s, struct fields *event);
/* What to note before the device may be called refurbished, and why, as trac show says it; NULL: it
 * may be. */
const struct kind *talk_lacks(const struct talk *s, char why[VERDICT_REASON_MAX]);

/* --- what comes next --- */

/* The kind that usually follows for a device in that state, with a last event of that kind. */
const struct kind *talk_kind_after(enum life_state state, unsigned last_tag);
/*
 * What comes next for the device that was scanned: what came after the same event of another one,
 * else the usual, unless its life asks for something before. A broken device is repaired and a
 * disk is wiped before it is called refurbished or given away.
 */
const struct kind *talk_kind_next(const struct talk *s);
/* s->kind came next: a habit for the devices after this one, unless it ends a life. */
void talk_kind_remember(struct talk *s);
/* Whether a person would test something of which nobody knows what it is. */
bool talk_lacks_type(const struct talk *s, const struct kind *k);
/* Whether another member has the device, by what is recorded. */
bool talk_is_elsewhere(const struct talk *s);
/* Says what speaks against s->kind. true: that is grave, another kind is proposed, and the same
 * must be chosen again. Lines of a program are held up only by what is known to be wrong. */
bool talk_kind_warn(struct talk *s, struct buffer *out);

#endif
