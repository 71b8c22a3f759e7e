/*
 * The fold: turns a set of events into devices and their lives. Pure; the result does not depend on
 * the order of the events. doc/spec/devices.md describes the life of a device.
 *
 * Events are facts. An event that the table of states does not foresee gets a note in the life and
 * is never dropped.
 */
#ifndef TRAC_DEVICE_LIFE_H
#define TRAC_DEVICE_LIFE_H

#include <stdbool.h>

#include "proto/event/kind.h"
#include "proto/ident/ident.h"

/* One event for the fold. Everything is borrowed. The fold sets the last three fields. */
struct life_input {
	const Trac__Event *event;
	const char *author;        /* member name */
	uint64_t index;            /* in the author's log */
	bool valid;                /* false: shown, not counted (author revoked) */
	unsigned epoch;            /* epoch of that log; 0 and 1 are the first */
	int64_t shift_ms;          /* moves an event without a time of day within its day */
	int64_t early_ms;          /* so long before its date, for another event tells so */
	const struct same_parts *same;   /* the same for all (same_part.h) */
	bool is_by_hub;            /* For a link, the author is a hub or the authority. */
	bool lacks_report;         /* Its author does not have the report that it cites. */
};

enum life_state {
	STATE_UNKNOWN, STATE_ANNOUNCED, STATE_COLLECTED, STATE_RECEIVED, STATE_IDENTIFIED,
	STATE_AUDITED, STATE_IN_WORK, STATE_REFURBISHED, STATE_STOCKED, STATE_RESERVED,
	STATE_IN_TRANSFER, STATE_DISTRIBUTED, STATE_RETURNED,
	STATE_REFUSED, STATE_DISMANTLED, STATE_WEEE, STATE_LOST,
};

enum data_state {
	DATA_UNKNOWN, DATA_NO_MEDIUM, DATA_TO_ERASE, DATA_ERASED, DATA_DESTROYED,
	DATA_DOUBTED,              /* of a device: erased, but an erasure is doubtful (verdict.h) */
	DATA_FAILED,
};

/* Why the last declaration as refurbished does not hold. */
enum lapse {
	LAPSE_NONE,
	LAPSE_DATA,                /* data were left on a disk */
	LAPSE_FAILED,              /* it failed a test or an audit afterwards */
};

/* One cycle of a device's life, from its arrival from outside to its final fate. */
struct cycle {
	bool collected, refurbished;
	bool distributed;          /* A final user has the device now. */
	/* indexes in life.line of the deciding events; -1: none */
	int collected_at, refurbished_at, distributed_at, ended_at;
	/* This is the declaration that I02 counts, or -1. It is the first that still held at the
	 * end of its month, or at a hand-over. */
	int counted_at;
	enum lapse lapse;
	int lapsed_at;             /* the declaration, if it lapsed */
	enum life_state fate;      /* state at the end of the cycle, or current state */
	uint32_t passage;          /* the passage by which its erasure is judged (passage.h) */
	bool is_disputed;          /* Two members claim the device, or one of its disks. */
};

enum hand_over_status {
	HAND_OVER_VALID,
	HAND_OVER_ERROR,           /* A delivery error has cancelled it. */
	HAND_OVER_EXCHANGED,       /* It keeps counting, for the device that replaced this one. */
	HAND_OVER_SUPERSEDED,      /* The hand-over of a replacement counts instead. */
};

/* A gift, sale, loan or rental (hand_over.h). A hand-back after a repair is none. */
struct hand_over {
	unsigned line;             /* It is an index in life.line, like the next two. */
	unsigned end;              /* The lines from here on are about a later use. */
	int declared_at;           /* This declaration as refurbished held then, unless it is -1. */
	uint32_t passage;
	enum hand_over_status status;
	/* These are the first return after it, and the one that has set the status, or NULL. */
	const struct life_input *returned, *status_by;
};

enum life_note {
	NOTE_NONE = 0,
	NOTE_CORRECTED = 1,        /* by a valid correction of the same author */
	NOTE_OUT_OF_ORDER = 2,     /* the kind is not foreseen in the state before it */
	NOTE_REPEATED = 4,         /* the author has used this event id before: counted once */
	NOTE_INVALID = 8,          /* life_input.valid was false */
	NOTE_CLOCK_SUSPECT = 16,   /* dated before 2020 or a day after it was recorded */
	NOTE_CUSTODY = 32,         /* the author did not hold the device */
	NOTE_SHIPMENT = 64,        /* a reception whose shipment is unknown, of another device, or
	                            * for another recipient */
	NOTE_IMPLAUSIBLE = 128,    /* an erasure that cannot be right: verdict.h */
	NOTE_SAME_REPORT = 256,    /* an erasure whose raw report is also used for another medium */
	NOTE_NOT_KEEPER = 512,     /* It does not count: another member had the device or disk. */
	NOTE_DISPUTED = 1024,      /* Its author claims what another member has (keeper.h). */
};

struct life;

struct life_line {
	const struct life_input *input;  /* borrowed */
	unsigned notes;                  /* enum life_note bits */
	unsigned doubts;                 /* about an erasure: enum doubt */
	enum life_state state;           /* state after it */
	const char *holder;              /* holder after it; borrowed; "": unknown */
	unsigned cycle;                  /* number of its cycle, from 0 */
	bool handed_back;                /* a hand-over to the user who already had the device */
	/* With NOTE_NOT_KEEPER or NOTE_DISPUTED, this member had the device or disk. It may be NULL
	 * for a link. */
	const char *keeper;
	const struct life *rival;        /* With NOTE_DISPUTED, it is their device or NULL. */
	const char *loose_disk;          /* It is the serial number, if they have a loose disk. */
};

/* Why two identifiers belong to one device. */
struct join_reason {
	unsigned a, b;                   /* indexes in life.ident */
	enum evidence_how {
		BY_ENTRY,                /* one event names both */
		BY_LINK,                 /* an IdentityLinked event */
		BY_BARE_SERIAL,          /* serial without maker; only one maker has it */
		BY_MEDIUM_PAIR,          /* two identifiers of medium strength are equal */
		BY_ANNOUNCEMENT,         /* announced by the donor and received in the same lot */
	} how;
	const struct life_input *at;     /* the first event that shows it; borrowed; or NULL */
};

struct life {
	unsigned evidence_count;
	struct join_reason *evidence;       /* owned; a spanning tree of the indexes in ident */
	unsigned ident_count;
	struct ident *ident;             /* owned; all that are not junk, sorted */
	Trac__DeviceType type;
	unsigned line_count;
	/* owned; in canonical order: time, recorded, author, index */
	struct life_line *line;
	unsigned cycle_count;
	struct cycle *cycle;             /* owned */
	unsigned hand_over_count;
	struct hand_over *hand_over;     /* It is owned, and in the order of the lines. */
	enum life_state state;
	enum data_state data;
	bool disk_missing;               /* it may contain a disk that is not listed */
	bool has_foreign_data;           /* a disk that was put in since it came back has data */
	uint32_t passage;                /* its last one (passage.h) */
	bool in_repair;                  /* it is in after-sales, and still belongs to its user */
	/* Indexes in line; -1: none. Both are reset when the device goes to another user. */
	int came_back_at;                /* its first return or sighting since it left */
	int handed_back_at;              /* its return to that user, unless it came back since */
	char holder[MEMBER_NAME_MAX + 1];  /* current holder; "": unknown */
	/* This member has the device, or had it last. It is NULL if all events have one author. */
	const char *keeper;
	/* A claimed device has several versions of its history, which all point to the first one.
	 * A later version begins with the claim. lives_prefer() shadows all versions but one. */
	const struct life *first_version;
	bool is_shadowed;
	const struct life_line *dispute; /* This is the last claim for or against it, or NULL. */
};

struct lives {
	unsigned count;
	struct life *life;               /* owned */
	unsigned other_count;            /* number of events that are about no device */
	struct life_line *other;         /* owned */
	unsigned shared_count;
	char (*shared)[TEXT_MAX + 1];    /* owned; sorted: serial_is_shared() */
	struct same_parts *same;         /* owned; of all inputs */
};

void lives_clear(struct lives *l);
bool life_was_held_by(const struct life *l, const char *member);
/* Chooses, among the versions of each device, the last that this member has held, or else the
 * first. Returns true if a device has several versions. */
bool lives_prefer(struct lives *l, const char *member);

const char *life_state_name(enum life_state s);   /* "in_work" */
const char *life_state_label(enum life_state s, bool fr);
const char *data_state_name(enum data_state s);
const char *data_state_label(enum data_state s, bool fr);
/* True if data may remain, so that nobody else should get the device. */
bool data_is_left(enum data_state d);
/* For whom and of what type devices are that count in I03. */
bool is_fne_public(Trac__Public p);
bool is_fne_type(Trac__DeviceType t);

#endif
