/*
 * The devices of a donor or of a lot, and what became of them.
 *
 * A donor gives devices to a workshop, often in a lot that they announce beforehand. Later they
 * want to know whether each device arrived, whether their data was erased, and whether the device
 * is in use again. Certificates, delivery notes, exports, `trac lot`, `trac record --lot` and the
 * donor's page all get their answer here. The caller computes the histories (history.h) that a
 * lookup returned, and passes them to donor_collect() with a choice. A lookup returns more than the
 * choice means, such as the devices of another lot that has the same name.
 *
 * Invariants:
 * - The unit is one cycle of a device. A device that is donated twice can appear twice.
 * - A device is of a donor if its origin (device.h) names them. If it names nobody, the device is
 *   theirs if it arrived in a lot that they announced, and that its workshop uses for no one else.
 * - A lot belongs to its donor and its workshop. Two members that use the same name mean the same
 *   lot only if they have the same donor, have used it for the same device, or share its code.
 * - Each device has one fate and one outcome, and donor_summary() derives all numbers from them.
 *   Callers add up summaries and print them, but count nothing themselves.
 * - The announced devices are those that arrived as announced, plus those that are missing.
 * - The result depends only on the events and the choice, because `trac verify` must reproduce it.
 *
 * The module is pure and has no state. All pointers in a result are borrowed from the histories or
 * from the choice, unless they are marked as owned.
 */
#ifndef TRAC_DONATION_DONATION_H
#define TRAC_DONATION_DONATION_H

#include "proto/verdict/verdict.h"

/* --- The choice --- */

/* Chooses the first that is set of a receipt, the listed devices, a lot, and a year of a donor. */
struct donor_choice {
	const char *donor; /* a SIREN, SIRET, RNA or name; optional with a lot, which it narrows */
	/* The year in which the devices were retired, or else arrived, or 0 for all years. A year
	 * also has the earlier devices that were reused in it, as décret n° 2023-266 requires. */
	unsigned year;
	const char *lot;
	const char *receipt; /* the reference of its event */
	char *const *device; /* identifiers as typed or scanned */
	unsigned device_count;
	const char *workshop; /* the member whose own lot the name denotes, or NULL */
	/* The member that signs, or NULL. A listed device is shown in its last cycle there. */
	const char *issuer;
	/* True for a delivery note: the disks are judged as they are now. For a donor, the data
	 * that a later user left on a disk is irrelevant. */
	bool for_next;
	bool accepts_any_donors; /* A lot may have the devices of several donors. */
	bool keeps_other_years;  /* The result lists their devices too, but the total omits them. */
	/* True to verify a certificate of version 1.2.0 or earlier. A lot was then its name alone,
	 * and most announced devices were omitted if their arrival was not recorded. */
	bool uses_old_rules;
};

/* Why the name of a lot does not denote the devices of one donor. The result has all of them. */
enum lot_clash {
	CLASH_NONE,
	CLASH_DONORS,    /* The workshop has received devices of several donors under the name. */
	CLASH_WORKSHOPS, /* Several other workshops use the name for different lots. */
};

/* --- The findings about one device --- */

enum donor_fate {
	DONOR_IN_WORK,           /* at a workshop, and not ready */
	DONOR_NOT_ARRIVED,       /* announced or collected, and not yet at a workshop */
	DONOR_WITH_USER,         /* given, sold, lent or rented to a final user, who still has it */
	DONOR_WITH_ORGANISATION, /* with an intermediary or a public body */
	DONOR_READY,             /* at a workshop, and waiting only for a hand-over */
	DONOR_RETURNED,
	DONOR_IN_TRANSIT,
	DONOR_DISMANTLED,
	DONOR_WASTE,
	DONOR_REFUSED,
	DONOR_LOST,
	DONOR_FATES
};

/* What became of the donor's data. */
enum donor_outcome {
	OUTCOME_ABSENT,   /* The device has not arrived. */
	OUTCOME_NO_DISK,  /* It has no disk that the workshop must erase. */
	OUTCOME_LEFT,     /* It left before it was erased, so a later wipe is too late. */
	OUTCOME_UNPROVED, /* A wipe is missing, failed, doubtful or insufficient. */
	OUTCOME_ERASED,
};

/* The problems that a donor must learn of, as bits in the order in which they are printed. */
enum donor_trouble {
	TROUBLE_LEFT = 1,        /* left without a recorded wipe of a known disk */
	TROUBLE_UNKNOWN = 2,     /* left with no record of its disks */
	TROUBLE_FAILED = 4,      /* a disk whose last wipe failed */
	TROUBLE_DOUBT = 8,       /* a wipe whose details cannot be true */
	TROUBLE_LEVEL = 16,      /* a wipe below the level that the donor requires */
	TROUBLE_LOST = 32,       /* lost or stolen */
	TROUBLE_ABSENT = 64,     /* announced or collected, and not received */
	TROUBLE_ON_WAY = 128,    /* shipped to another workshop, and not received there */
	TROUBLE_BACK = 256,      /* a disk that went back to the donor with its data */
	TROUBLE_WAITING = 512,   /* a disk that a workshop has yet to erase */
	TROUBLE_SERIAL = 1024,   /* arrived under another serial number than announced */
	TROUBLE_DISPUTED = 2048, /* claimed by two workshops, or with such a disk */
};
#define TROUBLES 12

/* The qualifications of the number of erased devices. */
enum donor_caveat {
	CAVEAT_PARTLY,       /* not erased, although some of its disks are */
	CAVEAT_UNVERIFIED,   /* erased, with a wipe that nobody verified */
	CAVEAT_UNREPORTED,   /* erased, with a wipe that has no report */
	CAVEAT_NOT_PERSONAL, /* erased, but not enough if the donor meant personal data */
	CAVEATS
};

struct donor_device {
	unsigned life, cycle; /* indexes into lives.life, and into the cycles of that history */
	const char *name;     /* the normalised serial number, or else another identifier */
	const struct ident *serial; /* the serial number on the device itself, or NULL */

	const struct life_line *announcement; /* the first that lists it, or NULL */
	unsigned listings;                    /* the number of announcements that list it */
	bool is_expected;                     /* listed, or announced as one of a number */
	/* With TROUBLE_SERIAL, the announced serial number and the history that has it. That is the
	 * device's own history once a user has merged the two. */
	const struct ident *listed_serial;
	const struct life *listed_life;

	bool is_in_year;
	bool is_earlier;       /* given in an earlier year, and reused in this one */
	enum life_state state; /* at the end of the cycle, or now */
	enum donor_fate fate;
	const struct life_line *decided; /* the hand-over or final event of that fate, or NULL */

	enum donor_outcome outcome;
	unsigned trouble; /* bits of enum donor_trouble */
	unsigned caveats; /* one bit for each enum donor_caveat */
	bool has_disk;
	unsigned disks_erased, disks_back; /* wiped or destroyed; returned to the donor instead */
	unsigned disks_new;                /* fitted new, so without any data */
	bool clean; /* The disks are erased as required, though perhaps too late. */
	Trac__Sensitivity sensitivity; /* of the data, or 0 if the donor did not state it */

	enum truth truth[RULE_COUNT];  /* the results of the legal rules */
	const struct life_line *reuse; /* the event that proves its reuse in the year, or NULL */
	bool lacks_year;       /* Only its first year of service is missing for the reuse rate. */
	unsigned locks;        /* those that the donor has yet to release */
	unsigned receipt_line; /* from 1, if the choice is a receipt */
};

/* A disk that was donated without a device. */
struct donor_loose {
	const struct part_life *part;
	const struct life_line *arrival;
	const struct life_line *by; /* the wipe or destruction that decides `data`, or NULL */
	enum data_state data;
	bool clean;       /* erased or destroyed, without doubt */
	unsigned trouble; /* TROUBLE_FAILED, TROUBLE_DOUBT, TROUBLE_WAITING or 0 */
	bool is_in_year;
	unsigned receipt_line;
};

/* --- The numbers --- */

#define LOT_TYPES (TRAC__DEVICE_TYPE__DEVICE_OTHER + 1)

/* Numbers of devices. All members are unsigned, so that summaries can be added. */
struct donor_summary {
	unsigned announced;
	unsigned arrived; /* those that a workshop has had, even if only to refuse them */
	unsigned extra;   /* arrived without being announced */
	unsigned arrived_in_year;
	unsigned earlier;
	unsigned type[LOT_TYPES]; /* of those that arrived */
	unsigned fate[DONOR_FATES];
	unsigned trouble[TROUBLES]; /* indexed by the position of the bit */
	unsigned worst[TROUBLES];   /* the same, where each device or loose disk counts once */

	unsigned with_disk;
	unsigned clean;         /* with OUTCOME_ERASED */
	unsigned disks_erased;  /* the disks of those devices that were wiped or destroyed */
	unsigned disks_back;    /* and those that were returned to the donor instead */
	unsigned disks_new;     /* and those that were fitted new */
	unsigned wipes;         /* successful wipes, of which a device can have several */
	unsigned left_unproved; /* gone from the workshops without a proved erasure */
	unsigned caveat[CAVEATS];
	unsigned loose, loose_clean; /* loose disks, which do not count as devices */

	unsigned used; /* "reused or ready", the sum of three fates */
	unsigned used_unproved, used_without_disk;
	unsigned distributed, refurbished; /* as in struct cycle */

	unsigned under_decree; /* from a donor to whom the decree applies */
	unsigned reused;       /* counted in the reuse rate of the year */
	unsigned reused_unproved;
	unsigned lack_year;
};

/* --- The selection (select.c, lot_scope.c) --- */

struct announcement {
	const struct life_line *line;
	unsigned listed;   /* the number of devices that it lists */
	unsigned unfilled; /* the rest of its number, less the devices that were matched with it */
};

struct donation {
	const struct lives *lives;
	const struct parts *parts;
	struct donor_choice choice; /* a copy, without its workshop */
	char donor[TEXT_MAX + 1]; /* that of the choice, which the caller may replace by a label */
	const char *only_donor;   /* the donor of all devices, or NULL if there is no such one */
	enum lot_clash clash;
	struct lot_scope *lots; /* owned, private */

	/* Owned: `count` devices by name, and then `absent` ones that are listed and missing. */
	struct donor_device *device;
	unsigned count, absent, room;
	unsigned unlisted;   /* the missing devices that were announced only by their number */
	unsigned repeats;    /* the entries of announcements that list a device again */
	unsigned reassigned; /* the listed devices that arrived, but not as this donor's */
	struct donor_loose *loose; /* owned, in the order of their arrival */
	unsigned loose_count, loose_room;
	const struct life_line *receipt; /* that of the choice, even if it is undone; or NULL */
	unsigned withdrawn;              /* its lines that no longer denote a device */
	unsigned shortfall; /* the devices without a line that were missing when it was made */
	struct announcement *list; /* owned; those of a donor or a lot */
	unsigned list_count;
	struct donor_summary total;
};

/* Selects and evaluates the devices of a choice. Free the result with donor_clear(). */
void donor_collect(const struct lives *lives, const struct parts *parts,
		   const struct donor_choice *choice, struct donation *out);
void donor_clear(struct donation *p);
/* Sets is_marked[i] for each index i of a history that the result uses. */
void donor_mark_lives(const struct donation *p, bool *is_marked);
/* Returns false if an event that is about no device belongs to another donor or another lot. */
bool donor_has_event(const struct donation *p, const struct life_line *line);
/* Returns the number of devices that an entry of a list names. Sets is_listed[i] for the index of
 * each, unless is_listed is NULL. */
unsigned donor_list(const struct lives *lives, const char *typed, bool *is_listed);

/* Compares only the names of two lots, ignoring case and spacing. NULL matches nothing. */
bool lot_is(const char *named, const char *wanted);
/* Returns true if any event uses this name of a lot, even one that does not count. */
bool life_names_lot(const struct life *l, const char *lot);
/* Writes the year and the month of an event, in its own time zone. */
void line_month(const struct life_line *line, unsigned *year, unsigned *month);
unsigned line_year(const struct life_line *line);

/* --- Summaries (summary.c) --- */

/* Returns what a device contributes to a total. NULL stands for the p->unlisted devices. */
struct donor_summary donor_summary(const struct donation *p, const struct donor_device *d);
struct donor_summary donor_loose_summary(const struct donor_loose *disk);
void donor_summary_add(struct donor_summary *total, const struct donor_summary *part);
/* Adds up the entries of a summary's `trouble` or `worst` for a set of troubles. */
unsigned donor_count_troubles(const unsigned count[TROUBLES], unsigned troubles);
/* Rounds an estimate, such as that of the avoided CO2e, to two significant digits. */
uint64_t donor_round_estimate(uint64_t value);
/* Returns true for the fates that make up "reused or ready". */
bool donor_fate_is_reuse(enum donor_fate fate);
/* Returns true if the device counts in the reuse rate of the year. */
bool donor_counts(const struct donor_device *d);
/* Evaluates the legal rules with their reasons, which are too large to store for each device. */
void donor_verdicts(const struct donation *p, const struct donor_device *d,
		    struct verdict out[RULE_COUNT]);
/* Lists the first `most` members that have worked on the devices, and returns their number. */
unsigned donor_workshops(const struct donation *p, const char **member, unsigned most);

/* --- Receipts (receipt.c) --- */

#define RECEIPT_LINE_SIZE (EVENT_ID_SIZE + 2)
/* Writes the line by which a receipt cites that event of a device. */
void receipt_cite(const struct life *l, const Trac__Event *e, uint8_t out[RECEIPT_LINE_SIZE]);
/* Returns the entry that a line denotes in the list of the cited event, or NULL. */
const Trac__Identifier *receipt_find_listed(const ProtobufCBinaryData *line, const Trac__Event *e);
/* Returns the event that names the donor of a receipt's devices, or else their type, or NULL. */
const struct life_line *receipt_find_donor(const struct donation *p);
/* Writes the civil times of the first and the last arrival, or 0 if nothing has arrived. Returns
 * true if the day of any arrival is estimated. */
bool donor_arrival_period(const struct donation *p, int64_t *first_ms, int64_t *last_ms);

/* --- Disks (erasure.c) --- */

/* A disk of a device, at the end of its cycle. */
struct donor_disk {
	const char *serial; /* as first recorded, or NULL */
	Trac__MediumType type;
	enum data_state data;        /* DATA_NO_MEDIUM if it is new or went back to the donor */
	bool verified, reported;     /* Its wipe was verified, or has a report. */
	bool is_back;                /* It went back to the donor with its data. */
	const struct life_input *by; /* the last wipe or destruction, or NULL */
};

struct donor_disks {
	unsigned count;
	bool more; /* The device has more disks than can be judged. */
	bool none; /* An event states that it has no disk. */
	struct donor_disk item[DEVICE_DISKS_MAX];
};

void donor_disks(const struct donation *p, const struct donor_device *d, struct donor_disks *out);
/* Returns the disk of a wipe or a destruction that counts, or NULL for any other event. */
const Trac__Medium *erasure_medium(const struct life_line *line);
/* Returns the next such event of the cycle after `last`, or the first if `last` is NULL. */
const struct life_line *donor_next_erasure(const struct life *l, unsigned cycle,
					   const struct life_line *last);

/* --- Names as the donor knows them (serial.c) --- */

/* Returns an identifier as it was first recorded, with the hyphens that its normal form lacks. */
const char *donor_spell_ident(const struct life *l, const struct ident *id);
/* Returns the maker as it was first recorded with a serial number, or "". */
const char *donor_spell_maker(const struct life *l);

/* --- Announcements compared with arrivals (announced.c) --- */

enum lot_match {
	LOT_ARRIVED,    /* listed, and arrived */
	LOT_MISSING,    /* listed, and not arrived */
	LOT_UNEXPECTED, /* arrived without being listed */
	LOT_MISMATCH,   /* listed under another serial number */
};
#define LOT_MATCHES (LOT_MISMATCH + 1)

struct lot_row {
	enum lot_match match;
	const struct life *life;
	struct ident announced, received;                  /* with the value "" if there is none */
	const struct life_input *announcement, *reception; /* or NULL */
	bool is_given_up; /* The workshop has recorded that the missing device will not come. */
};

struct lot {
	struct lot_row *row; /* owned, ordered by match and then by serial number */
	unsigned count;
	unsigned number[LOT_MATCHES]; /* the number of rows for each match */
	uint64_t promised;            /* the number of announced devices */
	uint64_t unlisted[LOT_TYPES]; /* by type, those that announcements state only as a number */
	enum lot_clash clash;
};

/* The members of struct donor_choice that a reconciliation uses. It covers all years. */
struct lot_choice {
	const char *lot, *donor, *workshop;
};

/* Makes one row for each device of the choice. Free the result with lot_clear(). */
void lot_reconcile(const struct lives *lives, const struct parts *parts,
		   const struct lot_choice *choice, struct lot *out);
void lot_clear(struct lot *l);

/* --- Devices that no longer count as erased (reassess.c) --- */

/* A claim is one statement of a certificate about one device. The node that creates a certificate
 * stores these hashes. The value of CLAIM_DATA is an outcome, and a loose disk has the cycle 0. */
enum claim_type { CLAIM_ARRIVAL, CLAIM_ABSENCE, CLAIM_DATA, CLAIM_FATE };
uint64_t claim_hash(const char *device, unsigned cycle, enum claim_type type, unsigned value);
/* Writes the hashes of the claims that none of the donor's data remains. */
#define CLEAN_CLAIMS 2
void claim_hash_clean(const char *device, unsigned cycle, uint64_t out[CLEAN_CLAIMS]);

/* These functions evaluate one cycle of the device h->lives.life[life]. */

/* Returns true if the donor's certificate shows the device as erased, or as having no disk. */
bool reassess_is_certified(const struct history *h, unsigned life, unsigned cycle);
/* Returns true if no certificate would say that now, although an earlier one may have. */
bool reassess_is_suspect(const struct history *h, unsigned life, unsigned cycle);
/* Returns why the device does not count as erased, although it has a successful wipe or
 * destruction, or an issued certificate has counted it. Otherwise returns LOST_NOTHING. */
enum lost_erasure reassess_cycle(const struct history *h, unsigned life, unsigned cycle,
				 bool was_certified);

#endif
