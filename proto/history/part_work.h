/* What the fold records about parts while it applies events to the shelf: part.c follows the parts,
 * passage.c keeps what the verdicts read, part_alarm.c handles the alarms. */
#ifndef TRAC_HISTORY_PART_WORK_H
#define TRAC_HISTORY_PART_WORK_H

#include "proto/history/census.h"

#define NO_ALARM UINT32_MAX

/* Largest number of alarms of one fold: 16 for each device of the largest lot that can be looked
 * up. */
#define ALARMS_MAX 65536

/* The history of an item of the shelf, by item number. */
struct track {
	struct part_life part;
	unsigned stay_room;              /* of part.stay */
	const struct life_input *first;  /* NULL: no event that counts names it */
	const char *keeper;              /* author of its last event; "": back at the donor */
	const char *recipient;           /* Its keeper has sent it to this member, or to none. */
	uint32_t alarm;                  /* its last alarm that is not healed, or NO_ALARM */
	uint32_t followers;              /* first passage_disk that follows it, or NO_DISK */
};

struct device_track {
	const char *holder;
	const char *keeper;              /* It is the same as in struct life. */
	uint32_t alarm;                  /* of its unnamed media */
	uint32_t passage;                /* the current one */
	/* The event by which the device left, and the passage that it ended, as long as no return
	 * is recorded; NULL otherwise. */
	const struct life_input *departure;
	uint32_t departed;
};

struct raised {
	struct alarm alarm;
	uint32_t before;                 /* an earlier alarm of the same part that is not healed */
};

struct part_work {
	struct lives *lives;
	struct shelf shelf;
	struct census census;
	uint32_t track_room;
	struct track *track;             /* owned; one for each item */
	struct device_track *device;     /* owned; one for each life */
	uint32_t alarm_count, alarm_room;
	struct raised *alarm;            /* owned */
	uint32_t passage_count, passage_room, disk_count, disk_room;
	struct passage *passage;         /* owned */
	struct passage_disk *disk;       /* owned */
};

/* --- part.c --- */

/* The caller must call parts_work_clear(). */
void parts_begin(struct part_work *w, struct lives *l);
/* Applies a fact to the item that it names, or else to that of its entry. Either may be NO_ITEM.
 * With IN_STOCK for `life`, the part stays where it is. Returns the item, or NO_ITEM. */
uint32_t parts_follow(struct part_work *w, uint32_t life, const struct fact *f,
		      struct life_line *line, uint32_t number, uint32_t entry_item);
/* The two steps of parts_follow(). The first returns the copy of the item `first` that the fact
 * concerns, or NO_ITEM, and the second applies the fact to that copy. */
uint32_t parts_choose_item(struct part_work *w, uint32_t life, const struct fact *f,
			   struct life_line *line, uint32_t first);
void parts_apply_to_item(struct part_work *w, uint32_t life, const struct fact *f,
			 struct life_line *line, uint32_t first, uint32_t item);
/* Puts copies of the disks of the device `from` into the version that the claim `at` begins. */
void parts_inherit(struct part_work *w, uint32_t life, uint32_t from, const struct life_input *at);
/* Records that a disk may hold the data of the device's present donor. */
void parts_require(struct part_work *w, uint32_t item, uint32_t life);
/* Applies an arrival: see shelf_arrive(). */
void parts_arrive(struct part_work *w, uint32_t life, const struct life_input *at, bool used);
/* Moves the result to out. */
void parts_finish(struct part_work *w, struct parts *out);
void parts_work_clear(struct part_work *w);

/* --- census_apply.c --- */

/* Applies the facts of the next line that counts. */
void parts_apply(struct part_work *w, const struct life_line *line);
/* Returns true if the next line that counts is about a disk that has left the device. */
bool parts_is_about_removed_disk(struct part_work *w, const struct life_line *line);
/* Applies what counts from a member that does not have the device: an unknown disk in its
 * inventory, and its work on a disk that it has removed earlier. */
void parts_apply_from_stranger(struct part_work *w, uint32_t life, struct life_line *line);
/* Sets life.disk and life.disk_missing, after the last line. */
void parts_list_entries(struct part_work *w, uint32_t life);

/* --- part_keeper.c --- */

/* Returns the copy of a disk to which a fact applies, which is made if necessary. Returns NO_ITEM
 * if the fact is about the disk of another member, and about no device. */
uint32_t parts_choose_copy(struct part_work *w, uint32_t item, uint32_t life, const struct fact *f,
			   struct life_line *line);
/* Returns true if the part is in a device that has not left. */
bool parts_is_in_workshop(const struct part_work *w, uint32_t item);
/* Marks a line, its device and the device that it contradicts. Either may be IN_STOCK. */
void parts_dispute(struct part_work *w, struct life_line *line, uint32_t life, uint32_t rival);

/* --- passage.c --- */

/* Ends the current passage of a device, if there is one. at is the event that begins the next. */
void passage_end(struct part_work *w, uint32_t life, const struct life_input *at);
/* Begins a passage with the media that the device contains. */
void passage_begin(struct part_work *w, uint32_t life, unsigned cycle, const struct life_input *at);
/* Records a change of custody: the device leaves the workshops, or goes to another one. */
void passage_leave(struct part_work *w, uint32_t life, const struct life_input *at);
/* The same for a departure that only a new donation, the event `at`, reveals. */
void passage_leave_unrecorded(struct part_work *w, uint32_t life, const struct life_input *at);
/* Records a fact that the shelf has applied to a medium. from is its device before that. */
void passage_note(struct part_work *w, uint32_t item, uint32_t from, uint32_t life,
		  const struct fact *f, const struct life_input *at);
/* Records that the fitting `at` has brought a disk that the device did not come with. NULL
 * withdraws that. */
void passage_note_fitted(struct part_work *w, uint32_t item, uint32_t life,
			 const struct life_input *at);
/* Records that the device may contain a disk that is not listed. */
void passage_note_missing(struct part_work *w, uint32_t life);
/* Notes the removal of a disk that another device already has. */
void passage_note_moved(struct part_work *w, uint32_t life);
/* Returns true if any disk is recorded in the current passage of the device. */
bool passage_has_disks(const struct part_work *w, uint32_t life);
/* Records that the device has no medium. */
void passage_note_none(struct part_work *w, uint32_t life, const struct life_input *at);
/* Adds a medium to the passage that ended with the last departure of its device. */
void passage_add_late(struct part_work *w, uint32_t item, const struct life_input *at);
/* Copies the state of a medium to the passages that follow it. */
void passage_follow(struct part_work *w, uint32_t item);
/* Replaces a medium without identifiers by the item that it turned out to be. */
void passage_adopt(struct part_work *w, uint32_t item, uint32_t nameless);

/* --- part_alarm.c --- */

/* Raises alarms if this line, which counts, moves a device that is not erased to other hands.
 * in_repair: the device is in after-sales. */
void alarm_custody(struct part_work *w, uint32_t life, const struct life_line *line,
		   bool in_repair);
/* Raises an alarm for the last departure of the device that holds this medium, unless one is open.
 * at is the later event that shows data on the medium. */
void alarm_late(struct part_work *w, uint32_t item, const struct life_input *at);
/* Raises an alarm if this part had data in another device before it came into this one. */
/* `known` has the past of the disk. It is `item`, unless that is a new copy (part_keeper.c). */
void alarm_reuse(struct part_work *w, uint32_t item, uint32_t known, uint32_t life,
		 const struct life_input *at);
/* Marks alarms as healed after a fact that erased or destroyed the data. */
void alarm_heal(struct part_work *w, uint32_t item, uint32_t life, const struct fact *f);
/* Moves the alarms to the result, ordered by event, then medium. */
void alarms_finish(struct part_work *w, struct parts *out);

#endif
