/* Reads the cells of a list as people and spreadsheets write them. */
#ifndef TRAC_FILES_CELL_H
#define TRAC_FILES_CELL_H

#include "cli/workshop/files/list.h"

#define CELL_VALUE_SIZE 64
/* Refuses a cell that names several devices. The argument of the fault is the cell. */
int cell_refuse_several(const char *text, struct fault *f);

enum holds cell_holds(const char *field);
/* The text without what only a spreadsheet needs, ="0012" and '0012, and without blanks around it.
 * The cells of exact titles keep their blanks, because the ids of their events hang on them. */
char *cell_text(const struct column *c, char *text);

/* Whether a formula of a spreadsheet failed there: #N/A, #REF!, #VALEUR!, Err:502. The cell says
 * nothing. */
bool cell_is_error(const char *text);
/* True if the text states that the value is not known: "n.c.", "?", "inconnu". */
bool cell_is_unknown(const char *text);
/* True if the text stands for the cell above it: "idem", or a ditto mark. */
bool cell_is_ditto(const char *text);
/* Returns true for the type of a disk that came without a computer. */
bool cell_is_disk_type(const char *text);
/* The rule for the field in that kind of event; NULL if the kind has no such field. */
const struct field_rule *cell_rule(const struct kind *k, const char *field);
/* For a field that an arrival can do without, returns a kind of event that has it; else NULL. */
const struct kind *cell_optional_in(const char *field);
/* True if an event accepts the value that cell_value() returned for an optional column. */
bool cell_is_accepted(const struct column *c, const char *value);

/*
 * Returns the value for the field: the text itself, or room with another form of it. ""
 * says that nothing is recorded of this cell. NULL: refused, because a spreadsheet has
 * spoilt it, or because it may mean two things.
 */
const char *cell_value(const struct column *c, const char *text, char room[CELL_VALUE_SIZE],
		       struct fault *f);
/* The word of the field that people write in another way: "Mairie" is local_authority. Returns text
 * if there is none. */
const char *cell_word(const char *field, const char *text);
/* Reads a cell that answers a question of conf/data/cells.tsv, such as "is_locked". */
enum cell_answer { ANSWER_UNCLEAR, ANSWER_NO, ANSWER_YES };
enum cell_answer cell_answer(const char *question, const char *text);
/* True if the cell of a column of serial numbers or IMEIs identifies one device. */
bool cell_identifies(const struct column *c, const char *text);
/* Notes what the cells of the column hold, for the first reading. */
void cell_see(struct column *c, const char *text, unsigned line);

/* Returns the result of a wipe or of a reset, "" if there was none, or `text` if it is unclear. */
const char *cell_result(const char *text);

#endif
