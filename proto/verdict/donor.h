/*
 * The devices of a donor's proof: those of one donor in one year, of one lot, or listed one by one;
 * what became of each, and what went wrong. Those of a year are the devices whose cycle began with
 * the donor and that were retired, received or reused in that year, as décret n° 2023-266 reports
 * them (doc/donors.md).
 *
 *	donor.c             selects the devices and adds up the figures
 *	donor_match.c       who gave a device, and when
 *	donor_announced.c   which announced device came under another serial
 *	donor_disk.c        the disks of a device, and what went wrong with it
 */
#ifndef TRAC_VERDICT_DONOR_H
#define TRAC_VERDICT_DONOR_H

#include "proto/verdict/verdict.h"

/* Which devices: of the donor in the year, unless a lot or a list is given. Borrowed. */
struct donor_choice {
	const char *donor;                 /* a SIRET, RNA, name, or the SIREN of its SIRETs */
	unsigned year;                     /* 0: any */
	const char *lot;                   /* NULL: none */
	char *const *device;               /* as typed or scanned; at most LOOKUP_LIST_MAX */
	unsigned device_count;
	/* If this member is set, a listed device is shown in the last cycle in which it had it. */
	const char *issuer;
	/* Judge the disks as they are now, for who gets the devices next. Else as they concern
	 * the donor: what a user left on a disk, once the donor's data were erased, does not. */
	bool for_next;
};

/* What a donor must be told, the worst first. */
enum donor_trouble {
	TROUBLE_LEFT = 1,       /* it left with data on a disk */
	TROUBLE_UNKNOWN = 2,    /* it left, and nothing is recorded of its disks */
	TROUBLE_FAILED = 4,     /* the last erasure of a disk failed */
	TROUBLE_DOUBT = 8,      /* an erasure that cannot be as it is recorded */
	TROUBLE_LEVEL = 16,     /* erased less thoroughly than the donor's data ask */
	TROUBLE_LOST = 32,      /* lost or stolen */
	TROUBLE_ABSENT = 64,    /* announced or collected, and never received */
	TROUBLE_ON_WAY = 128,   /* sent to another workshop, and not received there */
	TROUBLE_BACK = 256,     /* a disk was given back to the donor with his data on it */
	TROUBLE_WAITING = 512,  /* a disk of it is here, and not erased yet */
	TROUBLE_SERIAL = 1024,  /* it came under another serial than it was announced */
	TROUBLE_DISPUTED = 2048, /* Two workshops claim the device, or one of its disks. */
};
#define TROUBLES 12             /* bits 0 to TROUBLES - 1 */

/* What became of the donor's data. A device has exactly one outcome, and may have several
 * troubles, which give the reasons. */
enum donor_outcome {
	OUTCOME_ABSENT,         /* the device has not arrived */
	OUTCOME_NO_DISK,        /* the device has no disk that the workshop must erase */
	OUTCOME_LEFT,           /* the device left before it was erased; a later wipe is too late */
	OUTCOME_UNPROVED,       /* a wipe is missing, failed, doubtful or insufficient */
	OUTCOME_ERASED,
};

struct donor_device {
	unsigned life, cycle;              /* indexes in lives */
	const char *name;                  /* its serial, normalised, else another one; borrowed */
	enum truth truth[RULE_COUNT];      /* donor_verdicts() gives the reasons */
	const struct life_line *oriented;  /* event that proves reuse in the year; NULL: none */
	unsigned trouble;                  /* bits of enum donor_trouble */
	enum donor_outcome outcome;
	enum life_state fate;              /* donor_fate() */
	/* clean: the disks are now erased as required; only the outcome tells if in time */
	bool has_disk, clean;
	bool is_reused;                    /* made available, or refurbished and ready for it */
	bool is_earlier;                   /* the donor gave it in an earlier year */
	bool is_unverified;                /* a disk was erased, and nobody verified it */
	/* It would count in the reuse rate, but no event says when it was put in service. */
	bool lacks_year;
	bool is_unreported;                /* a disk was erased, and no report shows it */
	Trac__Sensitivity asks;            /* of its data, as the donor said; 0: he did not */
	bool may_be_short;                 /* he did not, and personal data would ask for more */
	bool is_announced;                 /* under an identifier of its own */
	const struct ident *serial;        /* under which it came; NULL: none; borrowed, as below */
	/* If TROUBLE_SERIAL: as which it was announced, and where that stands: in the life of a
	 * device that never came, or in its own, once a person has joined the two. */
	const struct ident *listed;
	const struct life *announced;
};

/* A disk that was given by itself. */
struct donor_loose {
	const struct part_life *part;      /* both borrowed */
	const struct life_line *came;
	bool clean;                        /* no data are left on it, without doubt */
	const struct life_line *by;        /* that tells what became of its data; NULL: none */
	enum data_state data;              /* TO_ERASE, FAILED, DOUBTED, ERASED, DESTROYED */
};

struct donor_year {
	const struct lives *lives;         /* both borrowed */
	const struct parts *parts;
	char donor[TEXT_MAX + 1];
	unsigned year;
	/* owned; count devices by name, then `absent` ones that never came */
	struct donor_device *device;
	unsigned count, absent, room;
	unsigned absent_more;              /* announced without a serial, and never received */
	struct donor_loose *loose;         /* owned; in the order in which they came */
	unsigned loose_count, loose_clean, loose_room;
	const char *only_donor;            /* recorded of every device; borrowed; NULL: none is */
	bool public_donor;                 /* the décret applies to this donor */
	bool for_next;                     /* as in the choice */
	const char *issuer;                /* It is borrowed from the choice. */
	/* devices */
	unsigned announced;                /* 0: no announcement is known */
	unsigned arrived;
	unsigned again;                    /* how often lists name a device that they had named */
	unsigned extra;                    /* of those that arrived, more than were announced */
	unsigned earlier;                  /* is_earlier */
	unsigned with_disk, clean;         /* of those that arrived; clean ones have a disk */
	unsigned used;                     /* is_reused */
	unsigned reused;                   /* devices that count as reused in this year */
	unsigned lack_year;                /* lacks_year */
	unsigned used_unproved, reused_unproved;   /* those of them without a proved erasure */
	unsigned distributed, refurbished;
	unsigned by_state[STATE_LOST + 1];
	/* storage media with a recorded erasure or destruction */
	unsigned erased, destroyed, failed;
};

/*
 * Collects the devices. lives and parts must outlive the result. -1: no memory. Free out with
 * donor_clear(), also after a failure.
 */
int donor_collect(const struct lives *lives, const struct parts *parts,
		  const struct donor_choice *choice, struct donor_year *out);
void donor_clear(struct donor_year *d);
/* Evaluates the rules for a device, with their reasons. The reasons are not stored, because they
 * take several kilobytes for each device and few are printed. */
void donor_verdicts(const struct donor_year *p, const struct donor_device *d,
		    struct verdict out[RULE_COUNT]);
/* Whether the device counts in the reuse rate of the year. */
bool donor_counts(const struct donor_device *d);
/* Finds the devices that a line of a list names. Sets those in listed, which may be NULL, and
 * returns their number. */
unsigned donor_list(const struct lives *lives, const char *typed, bool *listed);

/* A disk of a device, at the end of its cycle. */
struct donor_disk {
	const char *said;                  /* its serial as first read; borrowed; NULL: none */
	Trac__MediumType type;
	/* ERASED, DESTROYED, FAILED, TO_ERASE, or NO_MEDIUM: new, or given back to the donor */
	enum data_state data;
	bool verified;
	bool reported;                     /* a report of that shows it */
	bool is_back;                      /* given back to the donor with his data on it */
	const struct life_input *by;       /* the last erasure or destruction; NULL: none */
};
#define DONOR_DISKS_MAX 64

struct donor_disks {
	unsigned count;
	bool more;                         /* it has others, of which nothing is known here */
	bool none;                         /* an event says that it has none */
	struct donor_disk item[DONOR_DISKS_MAX];
};
void donor_disks(const struct donor_year *p, const struct donor_device *d,
		 struct donor_disks *out);

/* Compares donors in the form in which they are indexed (keys.c). A SIREN matches all its
 * establishments. */
bool donor_is(const char *said, const char *donor);
/* The same for lots. */
bool lot_is(const char *said, const char *lot);
/* The civil year and month of a line, in the time zone of its event. */
void line_month(const struct life_line *line, unsigned *year, unsigned *month);
/* The medium of an erasure or destruction that counts; NULL for any other line. */
const Trac__Medium *erasure_medium(const struct life_line *line);

#endif
