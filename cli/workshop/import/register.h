/*
 * A register is a workshop's own list, in which each row has the whole stay of one device. A row
 * gives several events, called its steps. The list reader reads the cells, and a batch records the
 * events. doc/spec/import.md has the rules.
 *
 *   listing_survey.c    recognises a register, and assigns its columns
 *   register_values.c   the meanings of statuses, results and donors, and the questions
 *   register_row.c      converts a row to its steps
 *   register_match.c    compares the steps with the log, and records the differences
 *   register_former.c   finds the rows whose serial number was corrected
 *   register_outcome.c  predicts the stock and the alarms
 *   register.c          runs these in order
 */
#ifndef TRAC_IMPORT_REGISTER_H
#define TRAC_IMPORT_REGISTER_H

#include "cli/workshop/import/listing.h"

/* The steps of a row, in the order of recording. Their numbers are part of event ids. */
enum row_step_kind {
	ROW_ARRIVAL,
	ROW_DESCRIPTION,
	ROW_WIPE, /* the first of LIST_DISKS_MAX */
	ROW_DECLARATION = ROW_WIPE + LIST_DISKS_MAX,
	ROW_EXIT,
	ROW_STEPS,
};

enum register_count {
	COUNT_STOCK,
	COUNT_SOLD,
	COUNT_GIVEN,
	COUNT_LENT,
	COUNT_RECYCLED,
	COUNT_OTHER_EXITS,
	COUNT_ALARMS,
	COUNT_UNDATED_WIPES,
	COUNT_REFUSED,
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
	struct fields cells;
	char key[TEXT_MAX + 1];         /* the normalised identifier of its device */
	uint8_t arrival[EVENT_ID_SIZE]; /* the id of its arrival, or zeros */
	char former[TEXT_MAX + 1];      /* its key before a correction, or "" */
	bool is_refused;
};

struct row_step {
	struct fields event; /* empty if the row does not state this step */
	int64_t day;         /* noon of its date in UTC */
	uint8_t id[EVENT_ID_SIZE];
	bool is_new;                 /* The event is to be recorded. */
	const struct life_line *old; /* the event that is to be replaced or withdrawn, or NULL */
};

struct row_plan {
	struct register_row *row;
	struct row_step step[ROW_STEPS];
	enum register_count fate;
	const struct life *life;      /* its device as it is recorded, or NULL */
	unsigned begin, end;          /* the lines of the row's stay in that history */
	const struct row_plan *later; /* the next row with the same key, or NULL */
	bool is_undone;
};

struct register_import {
	struct listing *listing;
	struct batch *batch;
	const char *home;
	unsigned row_count, row_capacity;
	struct register_row *row; /* sorted by key and by date of arrival */
	json_t *meanings;         /* by field and folded cell */
	json_t *questions;        /* the open ones, as REGISTER_JSON describes them */
	json_t *corrections;
	unsigned count[REGISTER_COUNTS];
	bool is_repeated;   /* Half of the rows of the last import are still there. */
	unsigned supported; /* a bit for each group of indicators that some row supports */
};

/* --- register_values.c --- */

/* Finds the meanings of a row's cells, and adds a question for each new cell that has none. */
int register_learn(struct register_import *r, const struct fields *cells, struct fault *f);
/* Asks the open questions, or fails with the mapping that would answer them. */
int register_ask(struct register_import *r, struct fault *f);
/* Returns the meaning of a cell, or "". NULL stands for an empty cell. */
const char *register_meaning(const struct register_import *r, const char *field, const char *cell);
/* Stores the answers and the donors, for the next import and for certificates. */
int register_save_answers(const struct register_import *r, struct fault *f);
/* Returns the name of a row's donor, or else its number, or "". */
const char *row_donor(const struct fields *cells);
/* Returns the cell with the result of a wipe, and sets its date, which may be NULL. */
const char *row_wipe(const struct register_import *r, const struct fields *cells, unsigned disk,
		     const char **date);
/* Returns the cell with the status, or what the row's dates imply, or "" for an unexplained
 * exit. */
const char *row_status(const struct fields *cells);

/* --- register_row.c --- */

/* Fills and validates the steps. Call row_plan_clear() also after a failure. */
int row_plan_make(struct register_import *r, struct row_plan *p, struct fault *f);
void row_plan_clear(struct row_plan *p);
/* Returns the event of a step, which unpack_free() frees, or NULL. It stores no name. */
Trac__Event *row_step_try(const struct register_import *r, const struct row_step *s,
			  struct fault *f);

/* --- register_match.c --- */

#define PLANS_MAX (BATCH_EVENTS / ROW_STEPS)

/* Returns true if this line is an arrival from a register, or an edited copy of one. */
bool register_recorded_arrival(const struct life *l, const struct life_line *line);
/* Gives ids to the steps of at most PLANS_MAX rows. */
int row_plans_identify(struct register_import *r, struct row_plan *p, unsigned count,
		       struct fault *f);
/* Decides what to record. `earlier` is the previous row with the same key, or NULL. */
int row_plan_match(struct register_import *r, struct row_plan *p, const struct row_plan *earlier,
		   const struct view *v, struct fault *f);
int row_plan_record(struct register_import *r, const struct row_plan *p, struct fault *f);

/* --- register_former.c --- */

/* Compares the rows with those of the last import of this register, and sets `former`. */
int register_find_former(struct register_import *r, struct fault *f);
int register_save_rows(const struct register_import *r, struct fault *f);

/* --- register_outcome.c --- */

/* Adds the result of a row to the counts. */
int register_predict(struct register_import *r, const struct row_plan *p, struct fault *f);
json_t *register_outcome(const struct register_import *r);

#endif
