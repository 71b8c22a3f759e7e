/*
 * The facts about a device: where it came from, what it is, in what condition it is, whether it is
 * ready, and how it left.
 *
 * The history (history.h) of a device is a `struct life`: its events in order, each in a
 * `struct life_line` with the state and the holder after it. A device can be donated several times,
 * and each passage from a donor to a final fate is a cycle. A history also keeps the events that do
 * not count: those that were retracted or repeated, and those of a member that was revoked or did
 * not have the device. This module answers questions about a history, so that the stock, the pages,
 * the exports and the certificates give the same answer. Add a fact here rather than search the
 * events elsewhere.
 *
 * Invariants:
 * - Each fact has one rule, and ignores the events that do not count.
 * - Facts are computed on demand, and the module has no state. Any thread may call it.
 * - Returned pointers are borrowed from the history. Only lives_watch() allocates memory.
 * - Cycles are numbered from 0, so the current one is `l->cycle_count - 1`. That expression is also
 *   a valid argument if no event counts and the device has no cycle.
 */
#ifndef TRAC_DEVICE_DEVICE_H
#define TRAC_DEVICE_DEVICE_H

#include <limits.h>

#include "proto/history/history.h"

/* --- Searching the events (search.c) --- */

/* A set of kinds of events has one bit for each, as in EVENT_KIND(TESTED) | EVENT_KIND(AUDITED). */
#define EVENT_KIND(name) (UINT64_C(1) << (TRAC__EVENT__BODY_##name - EVENT_KIND_BASE))
#define EVENT_KIND_BASE (TRAC__EVENT__BODY_DONATION_ANNOUNCED - 2)
/* A reception that reports a missing device or refuses a shipment has this bit instead of its own.
 * Bit 0 is for the kinds of a newer version. */
#define EVENT_NO_ARRIVAL UINT64_C(2)
#define ANY_KIND UINT64_MAX
#define ANY_CYCLE UINT_MAX

/* Return the first or the last event of these kinds that counts in the cycle, or NULL. */
const struct life_line *life_find_first(const struct life *l, unsigned cycle, uint64_t kinds);
const struct life_line *life_find_last(const struct life *l, unsigned cycle, uint64_t kinds);
/* Like life_find_last(), among the events of one member. */
const struct life_line *life_find_last_by(const struct life *l, unsigned cycle, uint64_t kinds,
					  const char *author);
/* Returns the line that holds this input, whether it counts or not, or NULL. */
const struct life_line *life_line_of(const struct life *l, const struct life_input *input);
/* Returns the line of a log entry such as "alpha/12", whether it counts or not, or NULL. */
const struct life_line *life_find_entry(const struct life *l, const char *reference);
/* Returns the correction that retracts `target`, among `count` lines of a history, or NULL. */
const struct life_line *lines_find_correction(const struct life_line *line, unsigned count,
					      const struct life_line *target);

/* --- Origin (origin.c) --- */

/* How a device entered the network in one cycle. A member is NULL or 0 if no event states it. */
struct device_origin {
	/* The first collection or reception from outside, or the return by which its user donated
	 * it back. The reception of another workshop's shipment is never an origin. */
	const struct life_line *arrival;
	/* The last announcement. One that follows the device's departure is for the next cycle. */
	const struct life_line *announcement;
	const struct life_line *donor_line; /* the event that names the donor, or else their type */
	const char *donor;
	Trac__DonorType donor_type;
	const char *lot;
};

/* The donor and the lot are those of the last arrival that names one, or else those of the
 * announcement. A device that arrives without a donor has none if several donors announced it. */
struct device_origin life_origin(const struct life *l, unsigned cycle);
/* Returns the last event of the cycle that names a lot, or NULL. The stock lists the device under
 * that lot, which differs from that of its origin once the workshop has moved it to another. */
const struct life_input *cycle_lot(const struct life *l, unsigned cycle);
/* Returns the agreement that the event names for the device's whole cycle, or NULL. */
const char *line_agreement(const struct life_line *line);
/* Returns the first such agreement of a member in the cycle, or NULL. It also applies to that
 * member's events that name none. */
const char *cycle_agreement(const struct life *l, unsigned cycle, const char *member);

/* Returns the last event by which the member got the device, from anyone, or NULL. */
const struct life_input *life_arrival(const struct life *l, const char *member);
bool line_is_arrival(const struct life_line *line);
/* Returns the arrival of the last shipment to the member if its day is an estimate, or NULL. */
const struct life_input *life_estimated_arrival(const struct life *l, const char *member);
/* Returns the last shipment to the member, or NULL if the device has arrived and left again. */
const struct life_line *life_unanswered_shipment(const struct life *l, const char *member);
/* Returns the first work on the device by a member that has recorded no arrival, or NULL. */
const struct life_input *life_work_before_arrival(const struct life *l);
/* If the member has worked today on a device whose arrival it has yet to record, returns the time
 * at which that work began, so that the arrival can be dated before it. Otherwise returns 0. */
int64_t life_worked_ms(const struct life *l, const char *member, int64_t now_ms, int zone_minutes);
/* The same for a disk that is in no device. */
int64_t part_worked_ms(const struct part_life *p, const char *member, int64_t now_ms,
		       int zone_minutes);

/* --- Name and specifications (specs.c) --- */

/* Returns the event that describes the device best, or NULL. That is the last identification with
 * a brand or a model, else the last reception or announcement with a model, else the identification
 * that corrected the serial number. */
const struct life_input *life_identified(const struct life *l);
/* Writes a brand and a model for people, such as "Lenovo ThinkPad T480". Both may be NULL. */
void model_name(const char *brand, const char *model, char out[TEXT_MAX + 1]);
/* The same for the brand and the model of an event. Writes "" if it has neither. */
void event_model_name(const Trac__Event *e, char out[TEXT_MAX + 1]);
/* Returns the brand, or else the maker of the serial number, or NULL. */
const char *life_maker(const struct life *l);
/* Writes the name of a device. Without a model, that is its maker. */
void life_model_name(const struct life *l, char out[TEXT_MAX + 1]);
/* Returns the serial number that replaced a mistyped one, or NULL. Such a correction is a link
 * whose only evidence is an identification under the right number. */
const struct ident *life_corrected_serial(const struct life *l);
/* Returns the mistyped serial number that an edit of version 1.1.0 has linked to the corrected one,
 * or NULL. Another device may really have that number. */
const struct ident *life_mistyped_serial(const struct life *l);
/* Returns that serial number of the device, or NULL. Both texts are normalised. If `maker` is NULL,
 * any maker matches, and an identifier that has one is preferred. */
const struct ident *life_serial(const struct life *l, const char *value, const char *maker);
/* Returns true if the device has this normalised identifier. */
bool life_bears(const struct life *l, const char *value);

/* The equipment of a device, as last recorded. A member is NULL or 0 if it is unknown. */
struct specs {
	const struct life_input *inventory; /* the last identification */
	const char *processor;
	uint64_t memory_bytes;
	unsigned battery_percent; /* of its design capacity, which a new battery can exceed */
	const Trac__OsInstalled *system;
	Trac__Grade grade;
	unsigned disks;             /* the number of disks that are known to be in the device */
	bool has_no_disk;           /* An event states this, or all known disks were removed. */
	uint64_t disk_bytes;        /* of the largest disk */
	Trac__MediumType disk_type; /* of the same disk */
};

/* `life` is an index into all->life. */
struct specs life_specs(const struct lives *all, const struct parts *parts, unsigned life);

/* --- State and data (condition.c) --- */

/* Returns true if the authors have retracted everything that they recorded about the device. */
bool life_is_void(const struct life *l);
/* Returns true if the device was announced, and has since been reported as missing. */
bool life_is_given_up(const struct life *l);
/* Returns true if `l->holder` has the device: it is not merely announced, in transit or gone. */
bool life_is_here(const struct life *l);
/* The same just after one of its events. */
bool line_is_here(const struct life_line *line);
/* Returns the failed wipe of a device whose arrival nobody has recorded, or NULL. Its author has
 * the device, and must not lose sight of it. */
const struct life_input *life_failure_before_arrival(const struct life *l);
/* Returns true if the device is here, and its holder has left the network. */
bool life_is_abandoned(const struct life *l);
/* Returns the member that has worked on the device since the last event of its holder, or NULL. */
const char *life_other_worker(const struct life *l);
/* Returns the event that put the device in its present state, or NULL if no event counts. */
const struct life_input *life_since(const struct life *l);
/* Returns true if the device was tested in this cycle, and needs no new test since. */
bool life_is_tested(const struct life *l);
/* Returns the locks at the end of the cycle, as bits by enum LockType. Pass `l->cycle_count` for
 * the present locks. A lock remains when the device changes hands. */
unsigned life_locks(const struct life *l, unsigned cycle);
/* Returns true if the device is in for repair, and may hold files that its user expects back. */
bool life_holds_user_files(const struct life *l);
/* Like data_state_label(), but never asks to erase the files of the device's user. */
const char *life_data_label(const struct life *l, bool french);

/* --- Disks (disks.c) --- */

/* Decides whether a device holds no data, from life.data. That is the fact for its next user, and
 * concerns only the disks inside. donor_data() decides whether the donor's data is gone. */
bool device_may_hold_data(enum data_state data, Trac__DeviceType type);
/* Returns true if the disk must still be wiped, destroyed or returned to its donor. */
bool disk_is_open(const struct disk_entry *d);
/* Returns true if such a disk has left its device, or may have. A disk that may still hold the
 * files of the device's owner, in that device, must not be wiped. */
bool disk_is_task(const struct life *l, const struct disk_entry *d);
/* Returns true if an event cites the entry with medium.original, and not by d->opened. */
bool disk_is_cited_as_original(const struct life *l, const struct disk_entry *d);

/* --- The required erasure (erasure.c) --- */

/* The methods that meet a requirement, from the weakest to the strongest. */
enum erasure_method {
	METHOD_ANY,
	METHOD_VERIFIED_WIPE,
	METHOD_PURGE,
	METHOD_ENCRYPTED_RESET, /* the purge of a phone or a tablet */
	METHOD_DESTRUCTION,
};

struct device_erasure {
	Trac__Sensitivity sensitivity;
	/* The method for the disks that do not meet the requirement, or else for a further wipe. */
	enum erasure_method method;
};
/* Evaluates the disks that the device contains now. */
struct device_erasure device_erasure(const struct lives *all, const struct life *l);

/* --- Readiness (step.c) --- */

/* What a device at a workshop waits for. StockReply uses these numbers. */
enum device_step { STEP_WIPE, STEP_WORK, STEP_REPAIR, STEP_READY, STEPS };

/* The facts on which the step depends. The stock stores them for each device. */
struct readiness {
	Trac__DeviceType type;
	enum data_state data;
	bool in_repair, is_broken, is_locked, is_declared;
};

enum device_step step_awaited(struct readiness r);
/* The same for a device whose history is at hand. */
enum device_step life_step(const struct life *l);
/* A device is ready if it is at a workshop and waits for nothing but a hand-over. */
bool life_is_ready(const struct life *l);
/* Returns true if the event makes earlier tests and declarations obsolete. */
bool event_requires_retest(const Trac__Event *e);
/* Returns true if the device is declared refurbished, and the declaration is not obsolete. */
bool life_is_declared(const struct life *l);
/* Returns the function that a new component restores, as an enum Function, or 0. */
int component_function(Trac__Component c);
/* Returns the functions that do not work after an event, as bits by enum Function. */
uint32_t defects_after(uint32_t before, const Trac__Event *e);
/* Returns the defects that were found in the current cycle and are not repaired, as such bits. */
uint32_t life_defects(const struct life *l);

/* --- Stages (milestones.c) --- */

enum milestone_kind {
	MILESTONE_RECEIVED,
	MILESTONE_RETURNED,
	MILESTONE_WIPED,
	MILESTONE_REPAIRED,
	MILESTONE_TESTED,
	MILESTONE_READY,
	MILESTONE_HANDED_OVER,
	MILESTONE_LEFT, /* in any other way */
	MILESTONE_HANDED_BACK,
	MILESTONE_KINDS
};

struct milestone {
	enum milestone_kind kind;
	const struct life_input *at; /* NULL if the device has not reached it */
	bool is_past;                /* It is of the stay before the device last came back. */
};

#define MILESTONES_MAX 10

struct milestones {
	bool has_left;
	unsigned count;
	/* Those that are reached, in the order of their events, and then the others. */
	struct milestone milestone[MILESTONES_MAX];
};

struct milestones life_milestones(const struct life *l, const struct parts *parts);
/* Returns the last wipe that counts for a disk in the device, or NULL if none needed one. */
const struct life_input *life_last_wipe(const struct life *l);

/* --- Departure (departure.c) --- */

/* One time that a device left a member. A delivery error cancels a hand-over, and a hand-back after
 * a repair continues it, so neither is a departure. */
struct departure {
	const struct life_line *line;
	const struct hand_over *hand_over; /* NULL for any other event */
	const struct life_line *back;      /* its next arrival at the member, or NULL */
	enum data_state data;              /* before its next arrival at any member */
	bool is_open_loan;
};
/* Advances `d` to the member's next departure, or returns false. Begin with a zeroed `d`. */
bool life_next_departure(const struct life *l, const char *member, struct departure *d);
/* Returns the previous hand-over to a final user that shares its count with `h`, or NULL. Of such
 * hand-overs, an indicator counts only the first that meets its conditions. */
const struct hand_over *hand_over_counted_before(const struct life *l, const struct hand_over *h);
/* Returns the event by which the device left the member in that cycle, or NULL if it did not leave
 * or has come back. A return for repair does not cancel a gift or a sale. */
const struct life_line *life_departure(const struct life *l, unsigned cycle, const char *member);
/* Returns the last gift, sale, loan or rental of the cycle or of ANY_CYCLE, or NULL. Handing a
 * repaired device back to its user is none of these. */
const struct life_line *life_hand_over(const struct life *l, unsigned cycle);
/* If the device is back with its user after a repair, returns the hand-over that tells what data of
 * others it holds. Returns NULL otherwise, and if the repair has added a disk with data. */
const struct hand_over *life_continued_hand_over(const struct life *l);
/* Returns the event by which the device is lent or rented out now, or NULL. */
const struct life_input *life_loan(const struct life *l);
/* Returns the shipment of a device that is in transit, or NULL. Sets *is_refused if the recipient
 * has sent it back. */
const struct life_line *life_limbo(const struct life *l, bool *is_refused);
/* Returns true if the device is in transit, and its recipient has reported it missing. */
bool life_is_reported_missing(const struct life *l);
/* Returns the shipment that can still arrive, even if its sender has recorded a loss, or NULL. */
const struct life_line *life_open_shipment(const struct life *l);
/* The same if that shipment names the member. `l` may be NULL. */
const struct life_line *life_awaited_shipment(const struct life *l, const char *member);
/* Returns true if the device was refused in this cycle, and went back to its donor. */
bool cycle_is_sent_back(const struct life *l, unsigned cycle);

/* Returns the months of warranty that a declaration or a hand-over stated last in the cycle, or 0.
 * The warranty runs from life_hand_over(), and a repair does not renew it. */
unsigned warranty_months(const struct life *l, unsigned cycle);

/* --- Devices that need attention (watch.c) --- */

/* Each node stores a watchlist, so that `trac limbo`, `trac alarms` and `trac status` need not read
 * all logs. A client that receives the list computes the histories again to verify it. */
enum watch_kind {
	WATCH_LIMBO = 1,   /* a shipment that has not arrived */
	WATCH_ALARM = 2,   /* an alarm that is still open */
	WATCH_DISK = 3,    /* a disk that holds data and is in no device */
	WATCH_DISPUTE = 4, /* a disputed event, or one by a member that did not have the device */
	WATCH_LARGE = 5,   /* a device with too many events to be counted */
	WATCH_SUSPECT = 6, /* see reassess_is_suspect(); the row has the cycle in place of a time */
	WATCH_KINDS = 7
};

struct watch {
	enum watch_kind kind;
	int device; /* an index into lives.life, or -1 for a disk that is in no device */
	const struct life_input *at; /* the event that is the cause */
	const char *opponent; /* in a dispute, the member that had the device; otherwise NULL */
};

/* Lists the watchlist entries of these histories in the order of their events. Returns their
 * number. The caller frees *out with free(). */
int lives_watch(const struct lives *l, const struct parts *p, struct watch **out);
/* Returns "limbo", "alarm", "disk", "dispute" or "large", or NULL for an unknown kind. */
const char *watch_name(enum watch_kind kind);
/* Returns 0 for an unknown name. */
enum watch_kind watch_by_name(const char *name);

#endif
