/*
 * Histories: computes, from a set of events, what happened to each device and to each of its parts.
 * Lookups, the stock, alarms, indicators and certificates all read this result. Add events to a
 * struct history, and call history_compute(). proto/device then answers questions about a device.
 *
 * Terms:
 * - A life is the history of one device, and a line is one of its events.
 * - A cycle lasts from a device's arrival from outside the network to its final fate.
 * - A passage lasts from one arrival or return to the next. Erasure is evaluated for each passage.
 * - The keeper is the member that has a device, or had it last. Good news counts only from the
 *   keeper, and bad news from anyone. Another member's claim begins a second version of the life.
 *
 * Invariants:
 * - The result does not depend on the order in which events are added, or on duplicates.
 * - No event is dropped. An event that is unexpected, or does not count, gets a note.
 * - All nodes must compute the same result (doc/spec/devices.md). A changed rule needs a new
 *   FOLD_RULES. history.c lists the passes.
 *
 * The history owns the results. All pointers in them are valid until it is changed or cleared.
 * Threads: the module has no I/O and no static state.
 */
#ifndef TRAC_HISTORY_HISTORY_H
#define TRAC_HISTORY_HISTORY_H

#include "proto/event/doubt.h"
#include "proto/event/state.h"
#include "proto/event/wipe.h"
#include "proto/grouping/grouping.h"

/* An event and its place in a log. history_compute() sets the last five members. */
struct life_input {
	const Trac__Event *event;
	const char *author;   /* member name */
	unsigned epoch;       /* of the author's log, from 1 */
	uint64_t index;       /* in that log */
	bool valid;           /* false if the event is only shown, as after a revocation */
	bool is_by_hub;       /* for an identity link: The author is a hub or the authority. */
	bool is_by_authority; /* for a total that is declared for another member */
	bool is_revoked;      /* The author has since left the network. */
	bool lacks_report;    /* The author does not have the report that the event cites. */
	bool has_lot_code; /* The log has a code for its lot, which the reader may have replaced. */
	bool has_unsure_order; /* It is placed before work of its day that was recorded earlier. */
	int64_t shift_ms;      /* moves an event without a time of day within its day */
	int64_t early_ms;      /* moves an event that a wrong clock has dated too late */
	const struct life_input *original; /* of the copy that an edit has made; otherwise NULL */
	const struct same_parts *same;     /* serial numbers of parts that a hub has linked */
};

/* --- devices --- */

enum life_note {
	NOTE_NONE = 0,
	NOTE_CORRECTED = 1,      /* retracted or replaced by its author */
	NOTE_OUT_OF_ORDER = 2,   /* unexpected in the state before it */
	NOTE_REPEATED = 4,       /* The author has used this event id before. */
	NOTE_INVALID = 8,        /* life_input.valid is false. */
	NOTE_CLOCK_SUSPECT = 16, /* dated before 2020, or a day after it was recorded */
	NOTE_CUSTODY = 32,       /* The author did not hold the device. */
	NOTE_SHIPMENT = 64,      /* a reception without a matching shipment */
	NOTE_IMPLAUSIBLE = 128,  /* an erasure whose details cannot be true */
	NOTE_SAME_REPORT = 256,  /* an erasure whose report is also cited for another disk */
	NOTE_NOT_KEEPER = 512,   /* not counted, because another member had the device or disk */
	NOTE_DISPUTED = 1024,    /* The author claims what another member has. */
	NOTE_AMBIGUOUS = 2048,   /* good news that can mean several disks, and counts for none */
};

struct life_line {
	const struct life_input *input;
	unsigned notes, doubts;   /* bits of enum life_note and of enum doubt */
	enum life_state state;    /* after the event */
	const char *holder;       /* after the event; "" if unknown */
	unsigned cycle;           /* index in life.cycle */
	bool handed_back;         /* a hand-over to the user who already had the device */
	bool is_reception;        /* an arrival that answers a shipment; its donor does not count */
	uint8_t data_before;      /* for an arrival: the enum data_state of the device until then */
	const char *keeper;       /* in a dispute: the other member; may be NULL for a link */
	const struct life *rival; /* with NOTE_DISPUTED: that member's device, or NULL */
	const char *loose_disk;   /* or else the serial number of that member's loose disk */
};

/* Why a declaration as refurbished no longer holds: data remained, or a later test failed. */
enum lapse { LAPSE_NONE, LAPSE_DATA, LAPSE_FAILED };

/* The members that end in _at are indexes in life.line, or -1. */
struct cycle {
	bool collected, refurbished;
	bool distributed; /* A final user has the device now. */
	int collected_at, refurbished_at, distributed_at, ended_at;
	int counted_at; /* for I02: the first declaration that held at a month's end or hand-over */
	int lapsed_at;  /* the last declaration, if it has lapsed */
	enum lapse lapse;
	enum life_state fate; /* the state at the end of the cycle, or the current state */
	uint32_t passage;     /* index in parts.passage; decides whether the device was erased */
	bool is_disputed;     /* Two members claim the device, or one of its disks. */
};

enum hand_over_status {
	HAND_OVER_VALID,
	HAND_OVER_ERROR,      /* cancelled by a delivery error or a refund */
	HAND_OVER_EXCHANGED,  /* still counted, for the device that replaced this one */
	HAND_OVER_SUPERSEDED, /* The hand-over of a replacement counts instead. */
};

/* A gift, sale, loan or rental, with the device's condition at that time. Later events do not
 * overwrite it, so a reported month keeps its numbers. A hand-back after a repair is not listed. */
struct hand_over {
	unsigned line, end; /* its line, and the first line that is about a later use */
	int declared_at;    /* the line of the declaration as refurbished that held then, or -1 */
	uint32_t passage;
	enum hand_over_status status;
	const struct life_input *returned;  /* the first return after it, or NULL */
	const struct life_input *status_by; /* the return that has set the status, or NULL */
};

/* Why two identifiers belong to one device. */
struct join_reason {
	unsigned a, b; /* indexes in life.ident */
	enum evidence_how how;
	const struct life_input *at; /* the first event that shows it, or NULL */
};

/* The levels of NIST SP 800-88, numbered as in law.tsv. */
enum wipe { WIPE_NONE, WIPE_CLEAR, WIPE_PURGE, WIPE_DESTROYED };

/* What the successful wipes of a disk have achieved since it was last used, or last failed. */
struct wipes {
	enum wipe level;
	bool is_verified;
	bool has_purge; /* It reaches that level once it is verified. */
};

enum disk_place {
	DISK_INSIDE,
	DISK_DISPLACED, /* A fitting may have taken it out. */
	DISK_REMOVED,
	DISK_RETURNED, /* to its donor */
};

/* An entry in the census of a device: a disk that it contains, or that was removed from it. */
struct disk_entry {
	const char *serial, *model; /* NULL if not stated */
	Trac__MediumType type;
	uint64_t capacity_bytes;
	enum data_state data; /* of disk_data(); DATA_UNKNOWN if no event describes the disk */
	const struct life_line *by;    /* the cause of that state; NULL if new or unwiped */
	Trac__Sensitivity sensitivity; /* of the last data that it held */
	bool was_original; /* It came with this device, and is now fitted in another one. */
	enum disk_place place;
	const struct life_input *moved_by; /* the cause of that place; NULL for DISK_INSIDE */
	const struct life_input *opened;   /* the event by which others cite the entry, or NULL */
	unsigned position;                 /* of the disk among the facts of that event */
	bool is_wwn;                       /* `serial` is a WWN. */
	bool is_original;                  /* The device had the disk at its first arrival. */
	bool is_by_elimination;   /* That follows only from its difference from the fitted disks. */
	bool may_be_duplicate;    /* It may be the disk of an earlier entry. */
	bool is_presumed_removed; /* A removal that names no disk may have been of it. */
	bool is_fitted;
	bool is_retired; /* It was out of use and had no data before the device last came back. */
};

struct life {
	unsigned disk_count;
	unsigned original_disks; /* the disks that it may have come with, wherever they are now */
	/* `disk` continues with this many entries that have only a number and a state. Those disks
	 * have gone into other devices with their data. */
	unsigned moved_on_count;
	struct disk_entry *disk;
	unsigned ident_count, evidence_count, line_count, cycle_count, hand_over_count;
	struct ident *ident;          /* sorted, without placeholders */
	struct join_reason *evidence; /* a spanning tree of the identifiers */
	struct life_line *line;       /* in the order of order_compare() */
	struct cycle *cycle;
	struct hand_over *hand_over;
	Trac__DeviceType type;
	enum life_state state;
	enum data_state data;
	bool disk_missing;     /* The device may contain a disk that is not listed. */
	bool has_foreign_data; /* A disk that was installed since its return has data. */
	uint32_t passage;      /* the last one */
	bool in_repair;        /* The device is in after-sales, and still belongs to its user. */
	int came_back_at;      /* the line of its first return from the last user, or -1 */
	int handed_back_at;    /* the line of its hand-back, or -1 if it came back since */
	char holder[MEMBER_NAME_MAX + 1]; /* "" if unknown */
	const char *keeper;               /* NULL if all events have one author */
	const struct life *first_version; /* this life, unless it begins with a claim */
	bool is_shadowed;                 /* lives_prefer() has chosen another version. */
	const struct life_line *dispute;  /* the last claim for or against it, or NULL */
};

struct lives {
	unsigned count, other_count, shared_count;
	struct life *life;
	struct life_line *other;      /* the events that are about no device */
	char (*shared)[TEXT_MAX + 1]; /* sorted serial numbers that two disks have */
	struct same_parts *same;
};

/* --- parts: disks, memory modules and batteries. A `device` is an index in lives.life. --- */

/* A period in which a part was in one place. The data and the holder are those at its end. */
struct stay {
	int device;                         /* -1 for a member's stock */
	const struct life_input *from, *to; /* `to` is NULL if the part is still there. */
	const struct life_input *erased;    /* the last erasure or destruction in this period */
	enum data_state data;
	const struct life_line *by;       /* the event that removed the data, or NULL */
	const struct life_line *outdated; /* an erasure that an arrival has made void */
	char holder[MEMBER_NAME_MAX + 1];
};

struct wipe_failure {
	const struct life_line *at;    /* a failed erasure or destruction that stands, or NULL */
	const struct life_line *retry; /* an erasure that is not known to be later, or NULL */
};

struct part_life {
	struct ident ident; /* a serial number or a WWN */
	const char *said;   /* that identifier as it was first recorded */
	Trac__Component component;
	Trac__MediumType medium_type;
	uint64_t capacity_bytes;         /* 0 if unknown */
	const char *model;               /* NULL if unknown */
	unsigned stay_count, wipe_count; /* Destructions and failures also count as wipes. */
	struct stay *stay;
	struct wipe_failure failure;
	bool has_strangers_wipe; /* A member that did not have the disk has recorded a wipe. */
};

/* A disk without an identifier. Its members are those of struct stay and struct part_life. */
struct unnamed {
	unsigned device;
	Trac__MediumType type;
	uint64_t capacity_bytes;
	enum data_state data;
	const struct life_line *by, *outdated;
	struct wipe_failure failure;
};

enum alarm_kind {
	ALARM_LEFT = 1,   /* The device was given, sold, lent, discarded or lost. */
	ALARM_MOVED = 2,  /* Only its possession passed to another member. */
	ALARM_REUSED = 3, /* Its disk was installed in a device of another organisation. */
};

/* Data that left the custody of the member that was responsible for them. */
struct alarm {
	enum alarm_kind kind;
	int device;                    /* -1 for a loose disk */
	const struct life_input *at;   /* the change of custody */
	const struct life_input *late; /* a later event that revealed the data, or NULL */
	struct ident medium;           /* Its value is "" if the disk has no known identifier. */
	const char *said;
	bool unknown;     /* No event states which disks the device had. */
	bool doubted;     /* The disk was erased, but the erasure is in doubt. */
	bool is_weak;     /* The disk was wiped, but less thoroughly than its data require. */
	bool after_sales; /* The device had come back for a repair. */
	bool healed;      /* The disk was erased or destroyed later. */
};

#define NO_PASSAGE UINT32_MAX
#define NO_DISK UINT32_MAX

/* A disk that was in a device during a passage, and the fate of the data that it held then. */
struct passage_disk {
	uint32_t item;    /* equal for the same disk in all passages */
	uint32_t next;    /* the next disk of the passage, or NO_DISK */
	const char *said; /* NULL if the disk has no identifier */
	Trac__MediumType type;
	enum data_state data;             /* TO_ERASE, FAILED, WEAK, ERASED or DESTROYED */
	const struct life_line *by;       /* the cause of that state; NULL if new or TO_ERASE */
	const struct life_line *outdated; /* an erasure that an arrival has made void */
	struct wipes wipes;
	Trac__Sensitivity sensitivity;
	bool is_fitted;                       /* The workshop has fitted it in this passage. */
	bool used;                            /* The device came back with this disk. */
	const struct life_input *seen, *gone; /* its first event, and its removal or NULL */
	const struct life_input *left_at;     /* a change of owner with data on it, or NULL */
	const struct life_input *handed_at;   /* a hand-over or loan with data on it, or NULL */
	uint32_t next_follower, uses;         /* private to passage.c, like the next three */
	bool is_following, is_released, is_given_up;
};

struct passage {
	uint32_t previous;   /* of the same device, or NO_PASSAGE */
	uint32_t first_disk; /* index in parts.disk, or NO_DISK */
	unsigned cycle, disk_count;
	const struct life_input *until;   /* the event that began the next passage, or NULL */
	const struct life_input *none_at; /* an event that states that the device has no disk */
	bool is_known;                    /* The device's disks were established when it left. */
	bool overflow;                    /* The device had more disks than are listed. */

	const struct life_input *left_at;   /* its last change of owner, or NULL */
	const struct life_input *handed_at; /* its last hand-over or loan, or NULL */
	bool has_left_unknown;              /* One of them preceded the record of its disks. */
};

struct parts {
	unsigned count, alarm_count, disk_count, unnamed_count;
	struct part_life *part; /* ordered by first event */
	struct alarm *alarm;    /* ordered by event */
	struct passage *passage;
	struct passage_disk *disk; /* those of all passages, and loose ones */
	struct unnamed *unnamed;   /* ordered by device */
	const struct same_parts *same;
};

/* --- computing --- */

/* A zeroed history is empty. Call history_clear() also after a failure. */
struct history {
	unsigned count;
	struct life_input *input; /* in the order in which they were added */
	struct lives lives;
	struct parts parts;
	struct history_memory *memory; /* private */
};

/* An event that is not in its author's log yet follows all entries of that log. */
#define EPOCH_PENDING UINT32_MAX
#define INDEX_PENDING (UINT64_C(1) << 62)

struct opened_bundle;

/* Events are borrowed. */

/* Allocates space for `count` inputs in all. Until there are more, the inputs do not move. */
void history_reserve(struct history *h, unsigned count);
/* Adds a copy of an input of another history, or of one that the store has described. */
void history_add(struct history *h, const struct life_input *input);
/* Adds an event that `member` is about to record. Such events are in the order of `number`. */
void history_add_pending(struct history *h, const Trac__Event *e, const char *member,
			 uint32_t number);
/* Returns the input that history_add_pending() adds. */
struct life_input history_pending(const Trac__Event *e, const char *member, uint32_t number);
/* Adds the events of a bundle, which must outlive the history. decoded[i] replaces entry i, or is
 * NULL to skip it. If `decoded` is NULL, the history decodes the entries itself. */
void history_add_bundle(struct history *h, const struct opened_bundle *b,
			Trac__Event *const *decoded);
/* Makes the history free the event. After a failure, the event is already freed. */
void history_own(struct history *h, Trac__Event *e);
/* Sets `lives` and `parts` from the inputs. It may be called again after they have changed. */
void history_compute(struct history *h);
/* Computes the history again, as it was just before that input. Corrections and links remain. */
void history_rewind(struct history *h, const struct life_input *first);
/* Returns a copy that has the same memory. Neither may be changed, and the last to be cleared frees
 * that memory. */
struct history history_share(const struct history *h);
void history_clear(struct history *h);
/* Chooses the version of each device that this member has held last, or else the first version,
 * which is the default. Returns true if a device has several versions. */
bool lives_prefer(struct lives *l, const char *member);

/* --- reading --- */

/* Returns true if the event is valid, not corrected and not repeated. */
bool line_stands(const struct life_line *line);
/* Returns true if the event stands, and its author was entitled to record it. */
bool line_counts(const struct life_line *line);
bool line_is_in_dispute(const struct life_line *line);
bool life_was_held_by(const struct life *l, const char *member);
/* Returns true for an arrival that states that another workshop had the device. */
bool event_is_from_workshop(const Trac__Event *e);
/* Returns the hash of the report that a wipe cites, or NULL if its author lacks that report. */
const ProtobufCBinaryData *input_report(const struct life_input *at);

/* Compare like strcmp(): in the order of the lines, and by the stated times alone. */
int order_compare(const struct life_input *a, const struct life_input *b);
int order_compare_dates(const struct life_input *a, const struct life_input *b);
/* Returns the time by which order_compare() places the input. */
int64_t order_placed_ms(const struct life_input *i);
/* Returns true if the records prove the order in which order_compare() has placed two events. */
bool order_is_certain(const struct life_input *a, const struct life_input *b);
/* Returns true if the event was recorded with a date but no time of day. */
bool event_has_only_day(const Trac__Event *e);

/* Decides whether one disk is clean, from its state and the event that caused it. Returns that
 * state, or DATA_DOUBTED if the event is in doubt. data_is_gone() interprets the result. */
enum data_state disk_data(enum data_state state, const struct life_line *by);
/* Returns true if devices of this type normally have a disk, or if the type is unknown. */
bool device_has_medium(Trac__DeviceType type);
/* Returns the part with that identifier, as typed or scanned, or NULL. */
const struct part_life *parts_find(const struct parts *p, const char *typed);
/* Normalises the identifiers of a disk; "" stands for none. `same` may be NULL. */
void medium_name(const struct same_parts *same, const Trac__Medium *m, char serial[TEXT_MAX + 1],
		 char wwn[TEXT_MAX + 1]);
/* Returns true if two disks have this normalised serial number, so that it identifies neither. */
bool serial_is_shared(const struct lives *l, const char *serial);

/* A tablet counts as a phone, and so does a device of unknown type that has an IMEI. */
bool type_is_phone(Trac__DeviceType type);
bool life_is_phone(const struct life *l);
/* Return the first IMEI, and a serial number that another phone also has. Both may be NULL. */
const struct ident *life_imei(const struct life *l);
const struct ident *life_shared_serial(const struct life *l);
/* Returns true if the erasure has destroyed the key of this phone's encrypted storage. */
bool phone_is_purged(const struct life *l, const Trac__DataErased *erasure);

/* The cycle of a line. An announcement between two cycles belongs to the later one. */
unsigned life_line_cycle(const struct life *l, unsigned line);
/* Returns true if the donor that an event names is the wanted one. A wanted SIREN also matches the
 * SIRET of each of the company's sites. NULL matches nothing. */
bool is_same_donor(const char *named, const char *wanted);
/* Returns true for an arrival from a donor, and for a report that a donor's device is missing. */
bool line_is_from_donor(const struct life_line *line);
/* Returns true if a shipment names the member, whose work then counts even without an arrival. */
bool shipment_names(const struct life_input *shipment, const char *member);
/* Iterates over the announcements and collections of the whole lot in which the device arrived.
 * `*cursor` starts at 0. Returns NULL at the end. */
const struct life_input *device_next_lot_event(const struct lives *all, const struct life *l,
					       unsigned cycle, unsigned *cursor);

struct sensitivity {
	Trac__Sensitivity value;     /* 0: not stated */
	const struct life_input *at; /* the event that states it */
};
/* Returns the strictest sensitivity that an event of the cycle, or of its lot, states. */
struct sensitivity device_sensitivity(const struct lives *all, const struct life *l,
				      unsigned cycle);

struct wipe_requirement {
	enum wipe level;
	bool needs_verification;
	const char *source; /* the standard behind it, or NULL */
};
/* Returns what such data require on that day. A disk of unknown type may be flash memory. */
struct wipe_requirement wipe_required(Trac__Sensitivity sensitivity, Trac__MediumType type,
				      int day);
/* The history applies this to each disk. One whose wipes are not enough is DATA_WEAK. */
bool wipes_are_enough(struct wipes done, struct wipe_requirement required);

const Trac__MadeAvailable *hand_over_body(const struct life *l, const struct hand_over *h);
/* Returns the hand-over of that cycle after `h`, or the first if `h` is NULL. It skips delivery
 * errors, and returns NULL after the last. */
const struct hand_over *hand_over_next(const struct life *l, unsigned cycle,
				       const struct hand_over *h);
/* Returns the first line that proves the reuse of the device in that cycle, or -1: a declaration as
 * refurbished that still holds, or a hand-over that is not to an intermediary. */
int cycle_reused_at(const struct life *l, unsigned cycle);
/* Returns true if the hand-over meets the conditions of the FNE count (I03). It is false if its
 * details are private. */
bool hand_over_is_fne(const struct life *l, const struct hand_over *h);
/* Returns the status that a return gives to the hand-over before it. */
enum hand_over_status hand_over_status_after(const Trac__Returned *b);
bool is_fne_public(Trac__Public p);
bool is_fne_type(Trac__DeviceType t);
/* The details that I03 needs, and that a record may leave unstated. These bits are in Held. */
enum fne_gap { FNE_GAP_PUBLIC = 1, FNE_GAP_TYPE = 2, FNE_GAP_MODE = 4 };
/* Returns the gaps that keep a hand-over out of I03, or 0 if a stated detail excludes it anyway.
 * `b` must include its private details. The device must also be declared refurbished. */
unsigned hand_over_fne_gaps(const Trac__MadeAvailable *b, Trac__DeviceType type);

/* Return the name in JSON, and the label for people. */
const char *alarm_name(enum alarm_kind k);
const char *alarm_label(enum alarm_kind k, bool fr);

#endif
