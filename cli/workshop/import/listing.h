/*
 * Imports one list that people keep, given alone or found in a folder. It is read twice: first
 * to find out what is in doubt, so that it is told, and asked if a person is there, before
 * anything is recorded.
 *
 *	listing.c        the order of the steps; the ids and events of rows, and those that wait
 *	listing_ask.c    what the list does not say, and the person who is there is asked
 *	listing_dates.c  whether the day or the month comes first, when the dates do not show it
 *	listing_known.c  what is known already: lists, rows that waited, the device of a row
 *	listing_phone.c  the IMEIs, locks and resets of phones
 *	listing_say.c    how the list was understood, for people and programs, and what is in doubt
 */
#ifndef TRAC_IMPORT_LISTING_H
#define TRAC_IMPORT_LISTING_H

#include "cli/core/output/lang.h"
#include "cli/workshop/files/list.h"
#include "cli/workshop/import/machine_import.h"
#include "proto/base/hashtable.h"

/* A person decides about a few rows one by one; further ones are counted in one item. A list with
 * more has one fault in all of them. */
#define ROWS_WAIT_MAX 200

struct bad_row {
	unsigned line;
	char *why, *why_parts;      /* owned */
	char *row;                  /* owned; its fields as JSON */
	char what[100];             /* for people: "HP 5CG8123ABC" */
	struct hash hash;           /* of all cells: with the line, its key in the review list */
};

/* An event that tracd refuses although trac did not. */
struct refused_row {
	unsigned line;
	struct fault why;
};

struct listing {
	struct import *import;      /* its batch, review list and options are used */
	const struct import_caller *c;
	const char *path;
	struct list list;
	struct map map;
	bool among;                 /* found in a folder: told briefly, and never asked */
	bool is_register;            /* see register.h */
	bool has_register_columns;   /* A register may have recorded its rows. */
	json_t *history;             /* owned; the questions and the outcome of a register */
	const struct column *unread_results; /* the column that may state results of wipes */
	struct fields donors;        /* the numbers of the donors whose names are stored */
	unsigned described;          /* the new events that list disks */
	bool asks;                  /* a person is there to answer */
	bool was_asked, was_shown, was_warned, was_told, was_named;
	unsigned rows;              /* of the first reading */
	unsigned spoilt;            /* rows that the first reading refused */
	uint64_t good;
	unsigned bad;               /* rows that are refused; wait has the first of them */
	unsigned waiting;           /* of them, those that nobody has decided about */
	struct bad_row wait[ROWS_WAIT_MAX];
	struct fault first;         /* why the first bad row is refused */
	struct hashtable serials;   /* of the rows so far, and what they are: listing_compare() */
	struct row_model *row_model;
	unsigned row_models;
	const char *missing;        /* the field for want of which the list is refused, or NULL */
	int donor_type;             /* that is proposed then; 0: none */
	unsigned nameless;          /* rows for which row_lacks_donor(), and nobody added him */
	unsigned unsaid;            /* rows of donors whose data nobody called sensitive or not */
	unsigned asked, known_rows; /* rows that were looked up, and of which something is known */
	struct hashtable known_names;  /* rows of which something may be known; see find_known() */
	struct hashtable recorded_names;   /* These are the same for rows that are recorded. */
	unsigned locks, not_reset;     /* These count the new locks, and the phones not reset. */
	unsigned mended, here, back;   /* what became of these */
	unsigned named;             /* rows whose inventory number may be a name: it stays here */
	bool corrects;              /* the list is recorded with another donor, who is wrong */
	bool is_unsure;             /* nobody knows yet who gave the devices */
	bool announces;             /* devices that have not come */
	struct old_row *old;        /* rows that wait since earlier imports */
	unsigned olds, settled;     /* of them, those that are recorded now */
	struct remark *note;          /* owned; of the rows so far */
	unsigned notes, note_room;
	bool lacks_notes;             /* they cannot be stored, so nothing more is sent */
	uint64_t known;             /* rows of other lists that were recorded before */
	uint64_t next;              /* new entries have at least this index */
	struct recorded_before before;
	bool is_recorded;           /* all of it, so nothing is asked or read */
	unsigned refused;           /* events that tracd refuses */
	struct refused_row late[ROWS_WAIT_MAX];
};

/* Runs trac import LIST, or "-" for standard input. Returns 1, and does nothing, if the file is a
 * workbook with the wipes of a tool. */
int listing_import(struct import *i, const char *path, struct fault *f);
/* Imports a list found among other files. Its bad rows wait one by one; a list that does not say
 * what happened waits as a whole. */
int listing_file(struct import *i, struct import_file *file, struct fault *f);
/* Whether a file is a list of devices: its titles name an identifier and something more. */
bool listing_is_list(const char *path);
/*
 * Adds a way to make the event id from the fields, so that the same row gives the same id in any
 * file and in any order of columns. list: where the row stands, or NULL.
 */
int row_id_add(const char *member, const struct list *list, const struct fields *l,
	       struct made_id *id, struct fault *f);
/* The same for a row of a list. If the row has a time of day, this first adds the id that versions
 * up to 1.3.0 made, which read that time in the zone of the machine. */
int list_row_id_add(const char *member, const struct list *list, const struct fields *l,
		    struct made_id *id, struct fault *f);
/* Imports JSON lines found among other files: invalid lines are reported, the others recorded. */
int json_lines_record(struct import *i, struct import_file *file, struct fault *f);

/* --- what the list does not say --- */

/* Completes what holds for all rows: from the list, from earlier answers, by questions. Refuses a
 * list that does not say enough, with the lines that --map needs. */
int listing_complete(struct listing *i, struct fault *f);
/* Gives all rows the date of --date, unless they have one. */
int listing_take_date(struct listing *i, struct fault *f);
/* The kind of event of all rows; NULL: the list says it, or nobody yet. */
const struct kind *listing_kind(const struct list *l);
/* Whether the rows have the field, or a part of it: medium.serial. */
bool listing_has(const struct list *l, const char *field);
/* Asks until the answer is yes or no. help explains the question. */
int listing_ask_either(const char *question, const char *help, bool *yes,
		       struct fault *f);
/* The same; -1: no, and nothing is recorded. */
int listing_ask_yes(struct listing *i, const char *question, const char *help, struct fault *f);
/* Asks whether inventory numbers are names of people, once for the list. */
int listing_ask_names(struct listing *i, struct fault *f);
/* Adds how sensitive the donor's data are, as --sensitivity or the person says, unless the row does
 * it. */
int listing_take_sensitivity(struct listing *i, struct fields *l, struct fault *f);
/* Whether the row is of a donor whom no certificate finds, as it has no number of him. */
bool row_lacks_donor(const struct fields *l);
/* Tells how many such rows were recorded, and how to add the SIRET. */
void listing_tell_donor(const struct listing *i);
/* Refuses a text without a column of identifiers, unless its events need no device. */
int listing_check_identifiers(struct listing *i, struct fault *f);
/* Refuses a row of a list of announced devices that names none. */
int announce_check(const struct listing *i, const struct fields *l, struct fault *f);

/* --- what is known already --- */

/* Returns 1 if this very list was recorded, and neither what is said of it now nor the person who
 * is there speaks for something new; else 0. Without tracd nobody knows. */
int listing_was_recorded(struct listing *i, struct fault *f);
void listing_remember(const struct listing *i);
void listing_tell_before(const struct listing *i);
json_t *listing_before_json(const struct listing *i);   /* null: it was not */
/* Finds out whether the list is recorded with another donor, and asks the person who is there
 * whether to correct that. */
int listing_check_recorded(struct listing *i, struct fault *f);
/* Adds the row to the batch, unless what is known of its device speaks against that. */
int listing_add(struct listing *i, struct fields *l, struct defaults *d, const struct made_id *id,
		struct fault *f);
/* Tells how many rows were not recorded for what is known, and how to record them. */
void listing_tell_known(const struct listing *i);
/* Refuses a row that is probably no device. */
int listing_check_device(const struct listing *i, const struct fields *l, struct fault *f);
/* Refuses events of the batch that are probably of another device than the one whose serial they
 * have, or that has one which looks the same. */
int listing_check_alike(void *listing, struct fault *f);
/* Refuses a row with the serial of an earlier one and another model. */
int listing_compare(struct listing *i, const struct fields *l, struct fault *f);
void listing_compare_end(struct listing *i);
/* Such reasons for which a row waits: its serial is that of a device with another inventory
 * number. */
extern const char known_twice[], listed_twice[];
/* Reads the rows that wait; without the review list none is settled. */
void old_rows_read(struct listing *i);
/* Compares them with a row that is recorded. */
void old_rows_see(struct listing *i, const struct fields *l);
/* Takes those that are recorded now out of the review list. */
int old_rows_done(struct listing *i, struct fault *f);
void old_rows_clear(struct listing *i);

/* --- registers and lists of wipes --- */

/* Assigns the columns about wipes and exits, after a first reading, and sets is_register. */
int listing_survey(struct listing *i, struct fault *f);
int register_import(struct listing *i, struct fault *f);
/* Returns true if a register uses that field. */
bool register_reads(const char *field);
/* Returns the meaning of a usual status, such as "sold" for « Vendu », or NULL. */
const char *register_known_status(const char *cell);
/* --- disks --- */

#define LIST_DISKS_MAX 4
/* Adds the cells of the current row that describe disks, as "disk1.type" and so on. */
int row_take_disks(const struct list *l, struct fields *row, struct fault *f);
/* Adds one of those disks to an event, if the row has it. They are numbered from 0. */
int row_add_disk(const struct fields *row, unsigned disk, struct fields *event, struct fault *f);

/* --- phones --- */

bool row_has_identifier(const struct fields *row, Trac__IdentifierKind kind, const char *value,
			const char *maker);
/* Adds the kind and the technique that follow from a column or a field about factory resets. */
int listing_imply_reset(struct list *l, struct fault *f);
/* True if a list of resets states that this phone is still to be reset. */
bool row_is_not_reset(const struct list *l, const struct fields *row);
/* Records the disks and the locks that the list states, after its rows. */
int listing_record_details(struct listing *i, struct fault *f);

/* --- rows --- */

int listing_record(struct listing *i, struct fault *f);
int bad_rows_keep(struct listing *i, struct fault *f);
void listing_free(struct listing *i);
/* Makes the id of a row, and then removes what makes no difference to its event. */
int listing_row_id(const struct listing *i, struct fields *l, struct made_id *id, struct fault *f);
/* Takes off blanks around values, and writes kinds as the program does. */
void row_make_plain(struct fields *l);
/* The key that older versions gave to the row, of its good cells alone: rows that they refused for
 * different cells shared it. */
void bad_row_old_hash(const struct listing *i, const struct bad_row *row, struct hash *out);

/* Gives a row without a type that of its model's family, if there is one. */
int row_take_type(struct fields *row, struct fault *f);
/* Reports and counts the current row as one that cannot be recorded. */
int listing_refuse_row(struct listing *i, const struct fields *l, const struct fault *why,
		       struct fault *f);
/* The first collects the notes of the current row, and the second stores all of them. */
void listing_remark(struct listing *i, const struct fields *l);
int listing_store_notes(struct listing *i, struct fault *f);
/* Stores the name that the current row has beside its donor's number. */
int listing_save_row_donor(struct listing *i, const struct fields *row, struct fault *f);

/* --- what is told --- */

/* Shows each column, the field that it is, and its first values. */
int listing_show(struct listing *i, struct fault *f);
/* Names serials that may have lost zeros in front, and other doubts; once. */
void listing_warn(struct listing *i);
/* Tells what was passed over, and warns; once. */
void listing_tell(struct listing *i);
/* The name of the list, without its folders; "-" for standard input. In a folder another list may
 * have the same one. */
const char *listing_name(const struct listing *i);
/* Tells why a row is refused; the number-th of them. */
void listing_tell_bad(const struct listing *i, unsigned number, const struct fault *why);
/* Puts the place of the current row before the reason. */
void listing_place(const struct listing *i, struct fault *why);
/* Prints how the list was understood, and what is missing or refused, as JSON. */
int listing_look(const struct listing *i, struct fault *f);
/* Prints what became of the rows. -1: some wait, or the output failed. */
int listing_report(struct listing *i, struct fault *f);

#endif
