/*
 * The state of a plan, and the functions that the files of this module share. A file calls only the
 * files that precede it here.
 */
#ifndef TRAC_LISTS_INTERNAL_H
#define TRAC_LISTS_INTERNAL_H

#include "cli/core/actions/actions.h"
#include "cli/core/inventory/inventory.h"
#include "cli/core/output/observer.h"
#include "cli/workshop/lists/lists.h"
#include "proto/base/hashtable.h"

/* A person decides about a few rows one by one. Further rows are counted in one item. */
#define ROWS_WAIT_MAX 200
/* More rejected rows than this are only counted. */
#define ROWS_SHOWN_MAX 20
/* The most questions about the values of one field. Further open ones follow after the answers. */
#define VALUES_SHOWN_MAX 50

struct bad_row {
	unsigned line;
	struct fault why;
	char *row;        /* owned; its fields as JSON */
	char what[100];   /* for people, such as "HP 5CG8123ABC" */
	struct hash hash; /* of all cells; with the line, its key in the review list */
};

struct refused_row {
	unsigned line;
	struct fault why;
};

/* The subject of a column whose cells may deny a wipe. */
enum column_topic {
	TOPIC_NONE, /* The column is read as another field. */
	TOPIC_STATUS,
	TOPIC_REMARKS,
	TOPIC_DISK,
	TOPIC_IGNORED, /* by an answer */
	TOPIC_OTHER,
};

/* The facts about the list that follow from its columns and from the answers. */
struct list_reading {
	bool is_register;
	bool may_be_register;      /* The list has statuses, or dates of wipes or exits. */
	bool has_register_columns; /* A register may have recorded its rows. */
	bool is_surveyed;          /* Its columns were surveyed, which resets their counts. */
	bool is_remembered;        /* A reading of these titles was confirmed before. */
	bool announces;            /* The devices have not arrived. */
	bool corrects;             /* The list was recorded with the wrong donor. */
	bool is_recorded;          /* The whole list is recorded, so its rows are skipped. */
	unsigned rows;
	const char *missing; /* the first field that the rows need and lack, or NULL */
	int donor_type;      /* the type that is then proposed, or 0 */
	struct column_doubt {
		const char *ask; /* NULL unless the column needs an answer */
		const char *proposal;
		const char *
			candidate; /* the column's possible field if no other one has it, or NULL */
	} doubt[CSV_COLUMNS_MAX];
	enum column_topic topic[CSV_COLUMNS_MAX];
	bool has_own_types[CSV_COLUMNS_MAX];  /* A cell has a type that its row otherwise lacks. */
	unsigned like_types[CSV_COLUMNS_MAX]; /* the first cells that look like types of devices */
};

/* The register under which answers are remembered. */
struct list_identity {
	char id[17];      /* the hash of the titles that it had at first */
	bool is_released; /* 1.3.0 or 1.4.0 imported it, and stored answers for all lists. */
};

/* The skipped rows and the doubts of the last complete reading of the list. */
struct list_findings {
	bool is_taken;
	unsigned empty, totals, titles; /* rows */
	struct doubts doubts;
};

/* Each member is a number of rows. */
struct list_counts {
	uint64_t good;
	unsigned bad, waiting;       /* The waiting rows are the bad ones that have no decision. */
	unsigned nameless;           /* without the number of their donor */
	unsigned no_sensitivity;     /* of a donor who has not stated the sensitivity */
	unsigned mended, here, back; /* with a corrected donor, already in stock, and undone */
	unsigned completed;          /* rows that have added to a recorded arrival */
	unsigned locks, described;   /* with a new lock, and with new disks */
	unsigned wipes, not_reset;   /* of a list of wipes: successful, and not wiped yet */
	unsigned renumbering;        /* the events of the edits of numbers, which are in no batch */
	unsigned retyped, retyping;  /* with a corrected type, and the events of these edits */
	unsigned settled;            /* that waited since an earlier import, and are recorded now */
};

struct list_rejects {
	struct bad_row wait[ROWS_WAIT_MAX]; /* the first bad rows */
	struct fault first;
	unsigned spoilt; /* the rows that have an unreadable cell */
	struct refused_row unreadable[ROWS_SHOWN_MAX];
	unsigned refused; /* the rows that were refused when they were sent */
	struct refused_row late[ROWS_WAIT_MAX];
};

/* The state of known.c. */
struct list_known {
	struct hashtable serials; /* of the rows so far; the items are in row_model */
	struct row_model *row_model;
	unsigned row_models;
	unsigned asked, rows;            /* the rows that were looked up, and that were found */
	struct hashtable names;          /* of the rows of which something may be known */
	struct hashtable recorded_names; /* of the rows that are recorded */
	struct old_row *old;             /* the rows that wait since earlier imports */
	unsigned olds;
	uint64_t of_others; /* the rows of other lists of the folder that were recorded before */
	uint64_t next;      /* New entries have at least this index. */
	struct recorded_before before;
	bool is_announced; /* The batch expects the identifiers of the rows. */
};

struct list_plan {
	const struct lists_request *request;
	struct lists_options option; /* those of the request, completed from the answers */
	struct batch *batch;
	char commune[COMMUNE_SIZE + 1];
	struct map map;          /* the answers, the mapping and the remembered reading */
	struct map file;         /* the mapping alone */
	unsigned stated_columns; /* the first lines of map.column, which are not from memory */
	json_t *used_lines;      /* has a member for each line of map.values that has applied */
	json_t *types;           /* the state of types.c */
	struct list list;
	struct list_reading reading;
	struct list_identity identity;
	struct list_findings found;
	json_t *questions;
	unsigned open;        /* the number of open questions */
	struct fault refusal; /* the first of them, as an error */
	struct list_counts count;
	struct list_rejects reject;
	struct list_known known;
	json_t *donors;                  /* the names in the rows, by the number of their donor */
	struct register_import *history; /* NULL unless the rows of a register were read */
	bool has_shown_columns;
};

/* --- questions.c --- */

enum question_need {
	NEED_NOTHING, /* The question is settled if it has an answer, and otherwise optional. */
	NEED_OFFER,   /* A person is asked once. */
	NEED_ANSWER,
};

/* The texts for people are translated. Only the key and the question are required. */
struct list_question {
	const char *key; /* the argument for map_set() */
	enum question_need need;
	const char *ask, *help;
	const char *subject; /* a short name for a table; by default, the question */
	const char *type;    /* "date", "donor", "agreement" or "text"; NULL for a choice */
	json_t *choices;     /* question_add() takes ownership of it. */
	const char *proposal;
	const char *answer;  /* by default, the line of the mapping */
	const char *meaning; /* by default, the label of the answer */
	unsigned count;
	const char *examples;
};
/* Adds the question, and returns its answer or NULL. */
const char *question_add(struct list_plan *plan, struct list_question q);
/* Returns the fault that refuses the list for the question that is added next. */
struct fault *question_refusal(struct list_plan *plan);
/* Returns the fault for a further warning about the list. */
struct fault *plan_warning(struct list_plan *plan);
#define ASK_RIVAL N_("Another column seems to have the same meaning. What does this one contain?")
/* Makes a question of a column. `ask` is untranslated, and
 * `field`, which the column may have, can be NULL. */
void doubt_column(struct list_plan *plan, unsigned at, const char *field, const char *ask);
/* Doubts the columns that may have a field which rows lack. Returns true if any is in doubt. */
bool doubt_lacking_field(struct list_plan *plan, const char *field, const char *ask);
/* The arguments are words and their translated labels, and end with NULL. */
json_t *choices_of(const char *word, ...) __attribute__((sentinel));
json_t *choices_of_enum(const ProtobufCEnumDescriptor *e, bool french);
const char *plan_setting(const struct list_plan *plan, const char *name);
bool plan_setting_is(const struct list_plan *plan, const char *name, const char *value);
/* Returns the value of a line of map.values, and notes that the line has applied. */
const char *plan_use_line(struct list_plan *plan, const struct field *line);
/* The same for the line with that key. Returns NULL if there is none. */
const char *plan_use_value(struct list_plan *plan, const char *key);
/* Returns true if the mapping gives a meaning to a value that only registers have. */
bool plan_maps_register_values(const struct list_plan *plan);

/* Returns the kind of event of all rows, or NULL. */
const struct kind *list_kind(const struct list *l);
/* Returns true if the rows have the field, or a part of it such as medium.serial. */
bool list_has(const struct list *l, const char *field);

/* Returns true if another column has the same title. */
bool column_shares_title(const struct list *l, const struct column *c);
/* Appends the name of a column in a mapping: its title, or "Date #2" if that is shared. */
void column_write_name(const struct list *l, const struct column *c, struct buffer *out);

/* --- spelling.c --- */

/* Copies a value in lower case and without spaces. */
void spelling_normalise(const char *text, char *out, size_t capacity);
/* safe() does not shorten a text of this size. */
#define SHOWN_KEY_SIZE 200
/* Writes the key of a question. A terminal shows it unchanged, so it can be copied to a map. */
const char *spelling_make_key(const char *field, const char *cell, char key[SHOWN_KEY_SIZE]);
bool spelling_has_accents(const char *text);
/* Returns true for « Prête » (ready), which the tables of words cannot tell from « Prêté ». */
bool spelling_may_mean_ready(const char *text);
/* Returns true if a value may not mean what its letters do, such as « oui ? ». */
bool spelling_has_reservation(const char *text, bool is_result);
/* Returns true for a number such as "CE-0042", and writes its pattern, "CE-#". */
bool spelling_find_pattern(const char *text, char out[TEXT_MAX + 1]);

/* --- memory.c --- */

/* Identifies the list, and adds its confirmed reading. Returns 1 if that maps columns, 0, or -1. */
int memory_recall_reading(struct list_plan *plan, struct fault *f);
/* Returns true if the last import of the open list has made this choice of sheets. */
bool memory_has_sheet(struct list_plan *plan, const char *choice);
/* An answer is stored under a hash, because its cell may contain a name. */
const char *memory_hash_key(const char *key, char hex[2 * HASH_SIZE + 1]);
/* Writes the key under which the meaning of a value in a column of this list is stored. */
const char *memory_make_value_key(const struct list_plan *plan, const char *title,
				  const char *value, char hex[2 * HASH_SIZE + 1]);
/* Reads the fields that a person has given to all rows of such a list. */
int memory_recall_fields(const struct list_plan *plan, struct map *out, struct fault *f);
/* Stores the reading and those fields. After a failure, the questions are asked again. */
void memory_store(const struct list_plan *plan);

/* --- sharing.c; call these after the first reading --- */

/* Removes a line of the mapping if a newer one gives its field to a column that overlaps its own.
 * Returns true if it has done so, and the list must be opened again. */
bool sharing_drop_displaced(struct list_plan *plan);
/* Reads all mapped columns of a field, if they do not overlap. Asks about a guessed one. */
void sharing_join_columns(struct list_plan *plan);

/* --- types.c --- */

/* Counts the types of the current row, during the first reading. */
void types_count_row(struct list_plan *plan);
/* Finds the meanings of the unknown types, and adds their questions and warnings. */
void types_plan(struct list_plan *plan);
/* Stores the answers. After a failure, the questions are asked again. */
void types_store(const struct list_plan *plan);
/* These return true if the type of the current row is no known word, and if it has no meaning. */
bool types_has_unknown_word(const struct list_plan *plan);
bool types_lacks_answer(const struct list_plan *plan);
/* Returns the type of a row, or else that of its model's family, or NULL. */
const char *row_guess_type(const struct fields *row);
/* Gives the current row the type that its cell means. The model decides if the cell is empty. */
int row_take_type(const struct list_plan *plan, struct fields *row, struct fault *f);
/* Edits the types that earlier imports of a list of events have recorded without the answers. */
int types_correct(struct list_plan *plan, struct fault *f);

/* --- row_id.c --- */

/* Makes the id of a row, and normalises the row's values for its event. */
int row_make_id(const struct list_plan *i, struct fields *l, struct made_id *id, struct fault *f);
/* Adds the id that versions up to 1.3.0 made of a time of day, and then the current id. */
int list_row_id_add(const char *member, const struct list *list, const struct fields *l,
		    struct made_id *id, struct fault *f);
/* Removes blanks around values, errors of formulas, and "n.c.". */
void row_make_plain(struct fields *l);

/* --- phones.c --- */

#define LIST_DISKS_MAX 4
/* Adds the cells of the current row that describe disks, as "disk1.type" and so on. */
int row_take_disks(const struct list *l, struct fields *row, struct fault *f);
/* Returns true if the row has the serial number of that disk. */
bool row_names_disk(const struct fields *row, unsigned disk);
/* Adds one of those disks to an event, if the row has it. They are numbered from 0. */
int row_add_disk(const struct fields *row, unsigned disk, struct fields *event, struct fault *f);
bool row_has_identifier(const struct fields *row, Trac__IdentifierKind kind, const char *value,
			const char *maker);
/* Adds the kind and the technique that follow from a column or a field about factory resets. */
int list_imply_reset(struct list *l, struct fault *f);
/* Returns true for the event of a successful wipe. */
bool row_states_wipe(const struct fields *row);
/* Returns true if a list of resets states that this phone is still to be reset. */
bool row_is_not_reset(const struct list *l, const struct fields *row);
/* Dates an event of today at noon, which means an unknown time. Otherwise the event would get the
 * present time, and a successful wipe would end the failures of this morning. */
int event_take_noon(struct fields *event, struct fault *f);
/* Records the disks and the locks that the list states, after its rows. */
int record_details(struct list_plan *i, struct fault *f);

/* --- rejects.c --- */

/* Returns the name of the list for messages. */
const char *plan_name(const struct list_plan *i);
/* Prefixes the reason with the row's line, or its sheet and row number. */
void reject_place(const struct list_plan *i, unsigned line, struct fault *why);
/* Reports to the observer why a row is rejected. `number` counts these rows from 1. */
void reject_show(const struct list_plan *i, unsigned number, unsigned line,
		 const struct fault *why);
/* Counts the current row as one that cannot be recorded. `l` has its readable cells. */
void reject_row(struct list_plan *i, const struct fields *l, const struct fault *why);
/* Returns the key that older versions gave to the row in the review list. */
void bad_row_old_hash(const struct list_plan *i, const struct bad_row *row, struct hash *out);
/* Puts the rejected rows into the review list. */
int bad_rows_keep(struct list_plan *i, struct fault *f);
void bad_rows_clear(struct list_plan *i);

/* --- donors.c --- */

/* Adds the questions about the one donor of a list, and gives the answers to its rows. */
int donors_plan(struct list_plan *plan, struct fault *f);
/* Stores the name and the type of that donor. */
int donors_store(struct list_plan *plan, struct fault *f);
/* These note the name that the current row has beside its donor's number, and store the names of
 * the donors whose events tracd has acknowledged. The second is for the batch's listener. */
int donors_note_row(struct list_plan *plan, const struct fields *row, struct fault *f);
void donors_see_event(void *plan, const Trac__Event *e, uint64_t index, bool is_new);
int donors_store_seen(struct list_plan *plan, struct fault *f);
int row_take_sensitivity(struct list_plan *plan, struct fields *row, struct fault *f);
/* Returns true if no certificate would find the device, for lack of its donor's number. */
bool row_lacks_donor(const struct fields *row);
/* Writes the advice about rows without a donor's number. Returns true if it applies. */
bool donors_find_advice(const struct list_plan *plan, struct fault *out);
/* Reports to the observer how many rows were recorded without a donor's number, and how to add the
 * number. */
void donors_advise(const struct list_plan *plan);

/* --- known.c --- */

/* Returns 1 if this very list was recorded, and nothing new is to be recorded, 0, or -1. */
int known_find_list(struct list_plan *i, struct fault *f);
void known_store_list(const struct list_plan *i);
void known_explain_list(const struct list_plan *i);
json_t *known_list_json(const struct list_plan *i);
/* Announces the devices of the rows to the batch, so that the hubs get few questions. Refuses a
 * list with too many rows for one device. */
int known_announce(struct list_plan *i, struct fault *f);
/* Adds the questions about rows that are recorded with another donor, or on another day. */
int known_check_rows(struct list_plan *i, struct fault *f);
/* Adds the action of a row to the batch, unless the log has it in another form. */
int known_add_row(struct list_plan *i, struct action *a, struct fault *f);
/* Handles a row about a device that has that arrival, and is still here. Returns 1 if nothing more
 * is to be done, 0 if the action is to be added, or -1. */
int arrival_repeat(struct list_plan *i, struct action *a, const struct life_input *arrival,
		   bool is_same_day, const struct view *v, struct fault *f);
/* Reports to the observer how many rows were skipped and why, and how many devices were recorded as
 * locked. */
void known_explain_rows(const struct list_plan *i);
/* These refuse a row that is probably not a device, a serial number that resembles a known one, and
 * a serial number that an earlier row has with another model. */
int known_check_device(const struct list_plan *i, const struct fields *l, struct fault *f);
int known_check_alike(void *plan, struct fault *f);
int known_compare_row(struct list_plan *i, const struct fields *l, struct fault *f);
/* These read the rows that wait, compare them with a recorded row, and remove the recorded ones
 * from the review list. */
void old_rows_read(struct list_plan *i);
void old_rows_see(struct list_plan *i, const struct fields *l);
int old_rows_done(struct list_plan *i, struct fault *f);
void known_clear(struct list_plan *i);

/* --- register_remarks.c --- */

#define WIPE_WORDS \
	" effacement efface effacee effacees effacer wipe wiped wiping erase erased erasure nwipe " \
	"shredos dban blanchiment formatage "
#define SERIAL_WORDS " serie serial sn "
#define PART_WORDS \
	" batterie battery chargeur charger carte board chassis memoire memory ram cpu bios licence storage drive "
#define DISK_WORDS " disque disques disk dd hdd ssd "
#define FAILURE_WORDS " echec chec echoue echouee rate erreur failed fail failure error "
/* The titles with these words are about something else than a stay. */
#define TEST_WORDS " test tests teste diagnostic controle audit "
#define OTHER_WORDS \
	TEST_WORDS TITLE_PLANS \
		"achat garantie facture reparation maj modification inventaire fabrication clavier souris " \
		"chargeur batterie ecran webcam wifi housse licence windows linux installation warranty " \
		"purchase invoice repair update updated keyboard mouse charger battery screen "

enum remark_kind {
	REMARK_NONE,
	REMARK_PLAIN,   /* any remark beside a wipe */
	REMARK_FAILURE, /* a failure that is probably of something else */
	REMARK_DENIAL,  /* It is probably about the wipe. */
	REMARK_DISK,    /* The row has no wipe, and its disk may be gone. */
};
enum column_topic column_find_topic(const struct column *c);
/* `is_implied` is true if the wipe of the cell's row has only a date. */
enum remark_kind remark_judge(const char *text, enum column_topic topic, bool is_implied);
/* The same for a row without a wipe. */
enum remark_kind remark_judge_unwiped(const char *text, enum column_topic topic);

/* --- columns.c --- */

/* Proposes the columns about wipes and exits, notes the doubtful ones, and sets is_register. */
int columns_propose(struct list_plan *plan, struct fault *f);

/* --- missing.c --- */

/* Returns true if the rows can name their devices. Otherwise asks for that column, or fails. */
int missing_plan_identifier(struct list_plan *plan, struct fault *f);
/* Adds the questions about the fields that all rows need. */
int missing_plan_fields(struct list_plan *plan, struct fault *f);
/* Asks for the one day on which the rows of a register arrived. */
void missing_ask_arrival(struct list_plan *plan);
/* Gives all rows the date of --date, unless they have one. */
int missing_take_date(struct list_plan *plan, struct fault *f);

/* --- rows.c --- */

/* Adds the notes of the current row to `out`, as FIELD_REMARK. */
int row_take_remarks(const struct list *l, const struct fields *row, struct fields *out,
		     struct fault *f);
/* Records all rows of a list that is not a register. */
int rows_record(struct list_plan *i, struct fault *f);

/* --- register_values.c; register.h has its other functions --- */

/* Completes the meanings when all rows are read, and applies remarks and ticks to their cells. */
int register_settle_values(struct register_import *r, struct fault *f);

/* --- register.c --- */

int register_plan(struct list_plan *plan, struct fault *f);
bool register_has_changes(const struct register_import *r);
/* Returns the object of REGISTER_JSON. */
json_t *register_result(const struct register_import *r);
int register_apply(struct register_import *r, struct fault *f);
void register_free(struct register_import *r);

/* --- report.c --- */

/* Explains why nothing is recorded of a column. */
void column_passed(const struct list *l, const struct column *c, struct fault *out);
/* Returns a value as people read it, which may be written to `date`. */
const char *value_label(const char *field, bool is_date, const char *value, bool french,
			char date[TIME_TEXT]);
/* These report to the observer, in this order: the doubts; the skipped rows and columns, with the
 * doubts; a register's outcome. */
void report_doubts(const struct list_plan *i);
void report_reading(const struct list_plan *i);
int report_outcome(const struct list_plan *i, struct fault *f);

/* --- preview.c --- */

/* Inserts a question for each filled column. */
void preview_add_columns(struct list_plan *plan);
/* Warns of the lines of the mapping that apply to no column and no value. */
void preview_warn_of_unused_lines(struct list_plan *plan);
/* Reports to the observer the columns, the doubts, and how a mapping answers the open questions. */
int preview_open_questions(struct list_plan *plan, struct fault *f);

/* --- actions.c --- */

/* Reads a column "action" as the kind, and the columns of the fields that only actions have. */
int actions_find_columns(struct list *l, struct fault *f);
/* Reads a row of a list with a column of actions, as trac record reads its words. */
int actions_read_row(struct list_plan *plan, struct fields *row, struct action *out,
		     struct fault *f);

#endif
