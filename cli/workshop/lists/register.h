/*
 * A row of a register gives several events, called its steps. A later import changes only the
 * fields whose cells have changed. A file calls only the files that precede it here.
 */
#ifndef TRAC_LISTS_REGISTER_H
#define TRAC_LISTS_REGISTER_H

#include "cli/core/corrections/corrections.h"
#include "cli/workshop/lists/internal.h"

/* All rows are in memory, at about 1 kB each. */
#define REGISTER_ROWS_MAX 300000

/* The most rows of one device. They are compared with the log together. */
#define STAYS_MAX 31

/* The steps of a row, in the order of recording. Their numbers are part of event ids. */
enum row_step_kind {
	ROW_ARRIVAL,
	ROW_DESCRIPTION,
	ROW_WIPE, /* the first of LIST_DISKS_MAX */
	ROW_DECLARATION = ROW_WIPE + LIST_DISKS_MAX,
	ROW_EXIT,
	ROW_RETURN,      /* the end of a loan, which is then ROW_EXIT */
	ROW_SECOND_EXIT, /* the exit after that */
	ROW_STEPS,
};

enum register_count {
	COUNT_IN_STOCK,
	COUNT_SOLD,
	COUNT_GIVEN,
	COUNT_LENT,
	COUNT_RECYCLED,
	COUNT_OTHER_EXITS,
	COUNT_ERASED_BY_RESULT,
	COUNT_ERASED_BY_DATE,
	COUNT_ALARMS,
	COUNT_I01,
	COUNT_I02,
	COUNT_I03,
	COUNT_RETURNS,
	COUNT_ESTIMATED,
	COUNT_UNDATED_WIPES,
	COUNT_REFUSED,
	COUNT_STRUCK,
	COUNT_UNDONE,
	COUNT_MISSING,
	COUNT_NEW,
	COUNT_CORRECTED,
	COUNT_WITHDRAWN,
	COUNT_UNCHANGED,
	COUNT_KEPT,
	REGISTER_COUNTS,
};

struct register_row {
	unsigned line;
	struct fields cells, notes;
	char *key;                      /* owned; the normalised identifier of its device */
	char *former;                   /* owned; its key before a confirmed correction, or NULL */
	uint8_t arrival[EVENT_ID_SIZE]; /* the id of its arrival, or zeros */
	uint32_t last_arrival;          /* the id_family() of that id at the last import, or 0 */
	bool is_refused;
	bool lacks_type;    /* Its type has no meaning yet, so a recorded one stays. */
	bool continues;     /* It has no arrival, and the log has that of its stay. */
	bool is_repeated;   /* A later sheet continues this stay. */
	bool is_renumbered; /* The row corrects the number or the maker of its device. */
	bool has_new_note, has_new_shelf; /* They are for an arrival that is recorded already. */
	uint16_t asked;     /* a bit for each step about which the plan has a question */
	bool may_be_tagged; /* Its device may be recorded with only its inventory number. */
};

/* The days between which a step has happened, each at noon in UTC. They are 0 without a date. */
struct period {
	int64_t from, until;
};

struct row_step {
	struct fields event; /* empty if the row does not state this step */
	/* A field of `event` that no cell states, or NULL. It is not recorded, but remains part of
	 * the id, so that a row that a released version imported is recognised. */
	const char *unstated;
	struct period stated;
	int64_t day; /* noon in UTC of its date, or of the estimate */
	uint8_t id[EVENT_ID_SIZE];
	bool is_new;                 /* The event is to be recorded. */
	bool follows_return;         /* An equal event before the return is another one. */
	bool joins_failure;          /* This wipe is recorded beside the row's former failure. */
	const struct life_line *old; /* the event that is edited, replaced or withdrawn, or NULL */
	struct fields changes;       /* the edit of that event; empty for any other change */
	Trac__Event *edited;         /* owned; the result of that edit */
	json_t *differences;         /* owned; the old and the new values, or NULL */
};

/* The fields whose changes are detected. The cells of a whole row count as fields of its
 * arrival. */
#define TRACKED_MAX 64
/* The last position has no field, but the id_family() of the event that the row has recorded. */
#define OWN_FAMILY (TRACKED_MAX - 1)
/* A keyed hash of each field that the cells of a row state, or 0. */
struct row_hashes {
	uint32_t of[ROW_STEPS][TRACKED_MAX];
};

#define ROW_FACTS 2

struct row_plan {
	struct register_row *row;
	struct row_step step[ROW_STEPS];
	struct row_step comeback;      /* the return that a row which is used again implies */
	struct row_step naming;        /* the change of a recorded edit of the device */
	enum register_count fate;      /* of its last exit */
	const struct lives *lives;     /* all devices that were looked up with it */
	const struct life *life;       /* its device as it is recorded, or NULL */
	unsigned begin, end;           /* the lines of the row in that history */
	unsigned stay_begin, stay_end; /* those of its whole stay */
	bool has_part;                 /* The stay has a row for each loan, or had one. */
	const struct row_plan *previous, *next; /* the adjacent rows of such a stay, or NULL */
	/* the ids of the return before the row's part and of its own return, or zeros */
	uint8_t opening[EVENT_ID_SIZE], closing[EVENT_ID_SIZE];
	const struct row_plan *later; /* the next row with the same key, or NULL */
	bool is_only; /* It is the only row of its device, and the last import had it too. */
	bool is_undone;
	bool awaits_answer; /* The question about the recorded exit is open. */
	bool is_mistake;    /* An answer calls the recorded exit a mistake. */
	bool has_earlier;   /* An earlier import has stored `earlier`. */
	struct row_hashes hashes, earlier;
	struct fields links[2]; /* the events that give the device the identifiers that it lacks */
	struct fields fact[ROW_FACTS]; /* the events for a new system and a new grade */
	json_t *renumbering;           /* owned; the old and the new number or maker, or NULL */
};

/* The state of register_changes.c. */
struct cell_hashes {
	uint64_t stated[ROW_STEPS];    /* a bit for each tracked field that has a column */
	uint8_t secret[EVENT_ID_SIZE]; /* the key of the hashes */
	bool has_new_hashes;           /* The hashes of some row differ from the stored ones. */
	struct buffer unsaved;         /* the names and values of the hashes to store */
};

struct register_import {
	struct list_plan *plan;
	struct batch *batch;
	const char *home;
	struct private_db *db;
	unsigned row_count, row_capacity;
	unsigned joined;          /* the further rows, whose cells were added to another one */
	struct register_row *row; /* sorted by key and by date of arrival */
	json_t *meanings;         /* by field and value */
	json_t *questions;        /* the open ones about values, as REGISTER_JSON describes them */
	json_t *corrections;      /* NULL until the outcome is known */
	unsigned count[REGISTER_COUNTS];
	unsigned outcome[REGISTER_COUNTS]; /* those counts at the end of the plan */
	bool is_repeated;       /* Half of the rows of the last import are still there. */
	unsigned row_questions; /* about single rows, apart from the open ones */
	unsigned supported;     /* a bit for each group of indicators that a row supports */
	struct cell_hashes cells;
	struct copies copies;
	struct buffer corrected;     /* the ids of the events that the waiting copies replace */
	struct register_row *newest; /* the last row that was added to the batch */
	unsigned flushed;            /* the number of rows whose changes are stored */
};

/* --- register_values.c: the meanings of statuses, results and donors --- */

/* The status of a row that has a recipient, but no status and no date of exit. */
#define STATUS_OF_RECIPIENT "(recipient)"

/* Returns the meaning of a usual status, such as "sold" for « Vendu », or NULL. */
const char *register_known_status(const char *cell);
/* Finds the meanings of a row's cells, and counts them. */
int register_learn(struct register_import *r, const struct fields *cells, struct fault *f);
/* The same for its donor, which only a row that begins a stay needs. */
int register_learn_donor(struct register_import *r, const struct fields *cells, struct fault *f);
/* Adds a question for each value. */
void register_ask_values(struct register_import *r);
/* Returns the meaning of a cell, or "". Pass NULL for an empty cell. */
const char *register_meaning(const struct register_import *r, const char *field, const char *cell);
/* Returns "solidarity" or "market" for a sale, "" if that question is open, or NULL if the row
 * does not state it. */
const char *row_sale_kind(const struct register_import *r, const struct fields *cells);
json_t *register_sale_choices(void);
/* Returns the SIRET that the mapping gives a donor, or NULL. */
const char *register_mapped_number(const struct register_import *r, const char *donor);
/* Stores the answers and the donors, for the next import and for certificates. */
int register_save_answers(const struct register_import *r, struct fault *f);
/* Returns the name of a row's donor, or else its number, or "". */
const char *row_donor(const struct fields *cells);
/* Returns the inventory number of a row, or NULL. */
const char *row_tag(const struct fields *cells);
/* Returns true if a cell of a date column has a date, and not a tick or a word. */
bool cell_has_date(const char *text);

struct row_wipe {
	const char *result, *date; /* the cells; the date may be NULL */
	bool is_implied;           /* No cell states the result. */
};
struct row_wipe row_wipe(const struct register_import *r, const struct fields *cells,
			 unsigned disk);
/* Returns the cell with the status, or the status that the row's dates imply ("stock" without an
 * exit), or "" for an unexplained exit. */
const char *row_status(const struct fields *cells);

/* --- register_dates.c: the days of the steps --- */

/* Returns noon in UTC of the event's day. */
int64_t line_day(const struct life_line *line);
/* The same for a time, in the node's zone. */
int64_t day_of(int64_t ms);
bool line_is_estimated(const struct life_line *line);
/* Parses the cell of a step. A tick or NULL leaves the period empty. */
int period_read(const char *cell, struct period *out, struct fault *f);
/* Returns true if a day within that period needs consent, because the period is longer than a month
 * or has no valid start. */
bool period_is_vague(struct period p);
/* Sets the date of a step, which is marked as estimated unless its cell states that day. */
int row_step_set_day(struct row_step *s, int64_t day, struct fault *f);
/* Gives each step its day. A step with a vague period gets an estimate, or else is removed or
 * refuses the row. */
int row_plan_date(struct register_import *r, struct row_plan *p, struct fault *f);

/* --- register_row.c: from a row to its steps --- */

/* Returns true if a register uses that field. */
bool register_reads(const char *field);
/* Fills the steps, without their days. Call row_plan_clear() also after a failure. */
int row_plan_fill(const struct register_import *r, struct row_plan *p, struct fault *f);
bool row_plan_lacks_price(const struct row_plan *p);
/* Returns true if no cell explains why a device in stock has a date of exit. */
bool row_plan_has_exit_in_stock(const struct register_import *r, const struct row_plan *p);
/* Fills, dates and validates the steps, likewise. */
int row_plan_make(struct register_import *r, struct row_plan *p, struct fault *f);
void row_plan_clear(struct row_plan *p);
/* Adds the kind of event and the identifiers of the row. */
int row_step_begin(const struct row_plan *p, struct row_step *s, const char *kind, struct fault *f);
bool row_step_is_failure(const struct row_step *s);
bool row_step_is_loan(const struct row_step *s);
/* Accepts NULL. */
bool line_is_loan(const struct life_line *line);
/* Appends the fields that are recorded. */
int row_step_copy_stated(const struct row_step *s, struct fields *out, struct fault *f);
/* Returns the event of a step, which unpack_free() frees, or NULL. It stores no name. */
Trac__Event *row_step_try(const struct register_import *r, const struct row_step *s,
			  struct fault *f);

/* --- register_gaps.c --- */

/* Adds the questions about what the rows lack. */
void register_ask_gaps(struct register_import *r);

/* --- register_joins.c: several rows for one stay --- */

/* Sorts the rows, and lets those without an arrival continue a stay of the list or of the log. */
int register_join_rows(struct register_import *r, struct fault *f);
/* Counts the row as one that is not recorded. */
void register_refuse_row(struct register_import *r, struct register_row *row,
			 const struct fault *why);

/* --- register_changes.c: which cells have changed --- */

int changes_open(struct register_import *r, struct fault *f);
/* Hashes the cells of a row, and reads those of the last import of the stay with that arrival. */
int changes_read(struct register_import *r, struct row_plan *p, const uint8_t *arrival,
		 struct fault *f);
/* Returns true if an import has stored the hashes of a row under that event. */
bool changes_exist(struct register_import *r, const uint8_t *id);
/* Returns true if the cell for a field differs from that of the last import. */
bool changes_has(const struct row_plan *p, unsigned step, const char *field);
/* Returns true if the last import had a value for that field. */
bool changes_had(const struct row_plan *p, unsigned step, const char *field);
/* Returns true if any field of a step has changed, apart from its date. */
bool changes_has_detail(const struct row_plan *p, unsigned step);
/* Returns true if the list has a column that could state a step which the row lacks. `recorded` is
 * the event of that step, or NULL for any. */
bool changes_may_withdraw(const struct register_import *r, const struct row_plan *p, unsigned step,
			  const struct life_line *recorded);
/* Finds the edit of a step's event. Without earlier hashes, the cells are compared with `first`,
 * the version that an import has recorded. */
int changes_find_edit(struct register_import *r, struct row_plan *p, unsigned step,
		      const struct life_line *current, const struct life_line *first,
		      struct fault *f);
/* An edit of a device repeats its type and its model, and so would hide a later change of these
 * cells. Sets p->naming to change that edit too. `edit` may be NULL. */
int changes_follow_edit(struct register_import *r, struct row_plan *p, const struct life_line *edit,
			struct fault *f);
/* Queues the hashes of a row. changes_store() must wait until its events are recorded. */
void changes_queue(struct register_import *r, const struct row_plan *p);
int changes_store(struct register_import *r, struct fault *f);

/* --- register_stay.c: the events of a row in the log --- */

/* The mark of the corrections that a register has made. */
#define ROW_CORRECTION ROW_STEPS
/* Marks an id as that of a step. Only events with such a mark are ever changed by a row. */
void step_mark(uint8_t id[EVENT_ID_SIZE], unsigned kind);
bool line_has_mark(const struct life_line *line, unsigned kind);
const uint8_t *line_id(const struct life_line *line);
/* Returns a number, never 0, that all versions of an event share. */
uint32_t id_family(const uint8_t *id);
/* Returns the marked event of which a line is a version, or NULL. */
const struct life_line *line_find_marked(const struct lives *all, const struct life_line *line,
					 unsigned kind);

/* Returns the step that could have given a line, or ROW_STEPS if there is none, if the line is
 * another member's, or if it no longer counts. */
unsigned line_step(const struct life_line *line, const char *member);

/* The last events of this workshop from one arrival to the next, by step. */
struct logged_stay {
	const struct life_line *own[ROW_STEPS];   /* those of a register */
	const struct life_line *other[ROW_STEPS]; /* all others */
	int64_t from, until;                      /* its first day, and that of its exit or 0 */
	const struct life_line *left, *back;      /* its last exit, and the return after that */
	const struct life_line *edit;             /* the last edit of the device */
	bool has_other;
};
/* Reads the stay that begins at line p->end, at most up to line `end`, and advances p->end. */
struct logged_stay stay_read(const char *member, struct row_plan *p, unsigned end);
/* Finds the stay from p->end on whose period overlaps that of the row, and sets p->begin and
 * p->end. */
struct logged_stay stay_find(const char *member, struct row_plan *p);
/* Finds the stay with the arrival that the last import has stored for the row, likewise. */
struct logged_stay stay_find_saved(const char *member, struct row_plan *p);
/* Moves the estimated days of a row after the events of its stay that must precede them. */
int stay_delay_estimates(const char *member, struct row_plan *p, const struct logged_stay *stay,
			 struct fault *f);
/* Returns the day of the exit after which the device has not come back, or 0. */
int64_t row_plan_until(const struct row_plan *p);

/* --- register_loans.c: a row for each loan --- */

/* Links two adjacent rows if the steps of the second follow the return of the first. */
int row_plan_continue(struct row_plan *p, struct row_plan *earlier, struct fault *f);
/* Narrows a stay, p->begin and p->end to the part that the row is about. For a row that continues
 * another one, `stay` must be empty. */
void stay_select_part(struct register_import *r, struct row_plan *p, struct logged_stay *stay);
bool row_plan_has_opening(const struct row_plan *p);

/* --- register_reuse.c: rows that are used again --- */

/* Returns "mistake" or `other` if the mapping answers so, for this key or for all; else NULL. */
const char *register_find_answer(const struct register_import *r, const char *key,
				 const char *key_of_all, const char *other);
/* Returns true once for each step of a row, unless the plan has enough questions about rows. */
bool register_may_ask(struct register_import *r, struct register_row *row, unsigned step,
		      bool is_open);
/* Asks whether a changed exit was a mistake. If the device came back, plans its return, and removes
 * the earlier steps from `stay`. */
int row_plan_check_reuse(struct register_import *r, struct row_plan *p, struct logged_stay *stay,
			 struct fault *f);

/* --- register_wipes.c: several wipes for one row --- */

/* Chooses the wipes and the declaration of a row among those of its stay. Needs p->earlier. */
void stay_choose_work(const char *member, struct row_plan *p, struct logged_stay *stay);
/* Gives an undated failure the day on which it is recorded, so that it ends no later wipe. */
int stay_keep_failure_days(struct row_plan *p, const struct logged_stay *stay, struct fault *f);
/* Asks whether a failure that the row no longer states was a mistake. Unless it was, removes the
 * failure from `stay`, so that it remains recorded. */
void row_plan_check_failures(struct register_import *r, struct row_plan *p,
			     struct logged_stay *stay);

/* --- register_match.c: what to record --- */

#define PLANS_MAX (BATCH_EVENTS / ROW_STEPS)

/* Gives ids to the steps of at most PLANS_MAX rows. */
int row_plans_identify(struct register_import *r, struct row_plan *p, unsigned count,
		       struct fault *f);
/* Decides what to record. `earlier` is the previous row with the same key, or NULL. */
int row_plan_match(struct register_import *r, struct row_plan *p, const struct row_plan *earlier,
		   const struct view *v, struct fault *f);

/* --- register_record.c --- */

/* Edits the number or the maker of a row's device. */
int row_renumber(struct register_import *r, const struct register_row *row, struct fault *f);
int row_plan_record(struct register_import *r, const struct row_plan *p, struct fault *f);
/* Sends the queued events, and then stores their placements and the hashes of their rows. */
int register_flush(struct register_import *r, struct fault *f);

/* --- register_former.c: rows that have vanished --- */

/* Compares the rows with those of the last import, and asks whether a new row replaces a vanished
 * row. */
int register_find_former(struct register_import *r, struct fault *f);
int register_save_rows(const struct register_import *r, struct fault *f);

/* These two drop what waits to be stored for a row that a rule has refused. */
void changes_forget(struct register_import *r, const struct register_row *row);

/* --- register_outcome.c: the stock and the alarms after the import --- */

/* Adds the result of a row to the counts. */
int register_predict(struct register_import *r, const struct row_plan *p, struct fault *f);

#endif
