/*
 * The verbs of trac. Each verb has one file, which defines one struct verb. Option parsing,
 * usage and --help use the same rows, so they cannot disagree.
 *
 * trac is two programs, because loading libraries takes longer than most answers. main.c lists
 * the verbs of everyday, and verbs_all.c every verb: for the others trac replaces itself with
 * trac-all, which nobody has to know.
 *
 * A verb prints to c->out and returns 0, or -1 with a fault: main prints the fault
 * on standard error and exits with fault_exit().
 */
#ifndef TRAC_TERMINAL_VERB_H
#define TRAC_TERMINAL_VERB_H

#include <stdbool.h>
#include <stdio.h>

#include "proto/base/fault.h"

/* A call with more options than this is refused. */
#define GIVEN_MAX 64
#define OPERANDS_ANY (-1)

struct option_row {
	const char *name;       /* without dashes; NULL ends the rows */
	char letter;            /* short option; 0: none */
	const char *value;      /* placeholder for the value in --help; NULL: a switch */
	bool many;              /* may be repeated */
	const char *help;       /* N_() */
};

/* The parsed command line. Its strings point into argv. */
struct arguments {
	unsigned given_count;
	struct { const char *name, *value; } given[GIVEN_MAX];
	int count;
	char **operand;
};

/* Settings of this call, from the environment and the global options. */
struct context {
	const char *home;
	bool json, quiet;
	bool french;            /* output is in French */
	FILE *out, *err;
	const struct verb *const *verbs; /* of this program; ends with NULL */
	bool all;               /* they are all that there are */
	char *details;          /* Owned or NULL. These lines are printed below the error. */
};

struct completion;

struct verb {
	const char *name;       /* "member admit" */
	const char *alias;      /* An earlier release used this name. It may be NULL. */
	const char *operands;   /* "FILE..."; "" for none */
	const char *summary;    /* N_() */
	const char *manual;     /* further sentences for --help, N_(); NULL: none */
	const char *json;       /* the shape of the --json output; NULL: no output */
	const struct option_row *option;
	int least, most;        /* number of operands; OPERANDS_ANY: no maximum */
	bool paged;             /* long output goes through a pager; the verb asks nothing */
	bool serves;  /* it runs many operations (cli/core/client/client.h), not just one */
	bool records; /* It adds events, so it does not wait for tracd to commit earlier ones. */
	int (*run)(struct context *c, const struct arguments *a, struct fault *f);
	/* Replaces help_verb() for `trac VERB --help [TOPIC]`; topic may be NULL. */
	int (*explain)(struct context *c, const char *topic, struct fault *f);
	/* Offers operands and the values of options to a shell (complete.h). It may be NULL. */
	void (*complete)(const struct completion *request);
};

extern const struct option_row *const global_options;  /* ends with a NULL name */

/* A spelling is a further name of an option, or an abbreviation that a newer option would have made
 * ambiguous. */
struct spelling {
	const char *command, *option, *name;
};
extern const struct spelling spellings[]; /* The list ends with a NULL command. */
bool spelling_is_abbreviation(const struct spelling *s);

/*
 * Every command, in the order of trac help all: X(name, program, group).
 * program: DAILY is linked into trac itself. A command that needs more libraries is OTHER.
 * group: the heading in trac help (help.c). The rows of a group are adjacent, the most used first.
 */
#define VERBS(X) \
	X(web, OTHER, WORK) \
	X(scan, DAILY, WORK) \
	X(import, OTHER, WORK) \
	X(review, OTHER, WORK) \
	X(inbox, OTHER, WORK) \
	X(inbox_record, OTHER, WORK) \
	X(inbox_discard, OTHER, WORK) \
	X(record, DAILY, WORK) \
	X(show, DAILY, WORK) \
	X(search, DAILY, WORK) \
	X(stock, DAILY, WORK) \
	X(requests, OTHER, WORK) \
	X(requests_add, OTHER, WORK) \
	X(requests_edit, OTHER, WORK) \
	X(requests_close, OTHER, WORK) \
	X(requests_import, OTHER, WORK) \
	X(lot, DAILY, WORK) \
	X(overdue, DAILY, WORK) \
	X(alarms, DAILY, WORK) \
	X(disputes, OTHER, WORK) \
	X(note, OTHER, WORK) \
	X(attach, DAILY, WORK) \
	X(merge, OTHER, WORK) \
	X(label, OTHER, DOCUMENTS) \
	X(delivery, OTHER, DOCUMENTS) \
	X(certificate, OTHER, DOCUMENTS) \
	X(reassess, OTHER, DOCUMENTS) \
	X(verify, OTHER, DOCUMENTS) \
	X(export, OTHER, DOCUMENTS) \
	X(glpi, OTHER, DOCUMENTS) \
	X(report, OTHER, DOCUMENTS) \
	X(indicators, OTHER, DOCUMENTS) \
	X(indicators_explain, OTHER, DOCUMENTS) \
	X(indicators_diff, OTHER, DOCUMENTS) \
	X(workshops, OTHER, DOCUMENTS) \
	X(log_export, OTHER, DOCUMENTS) \
	X(log_proof, OTHER, DOCUMENTS) \
	X(people, OTHER, PRIVACY) \
	X(household, DAILY, PRIVACY) \
	X(beneficiary, DAILY, PRIVACY) \
	X(privacy_forget, OTHER, PRIVACY) \
	X(privacy_erase, OTHER, PRIVACY) \
	X(privacy, OTHER, PRIVACY) \
	X(privacy_person, OTHER, PRIVACY) \
	X(init, OTHER, NETWORK) \
	X(join, OTHER, NETWORK) \
	X(sync, OTHER, NETWORK) \
	X(peers, DAILY, NETWORK) \
	X(members, DAILY, NETWORK) \
	X(scope, OTHER, NETWORK) \
	X(member_request, OTHER, NETWORK) \
	X(member_rotate, OTHER, NETWORK) \
	X(member_petition, OTHER, NETWORK) \
	X(evidence, OTHER, NETWORK) \
	X(api, OTHER, API) \
	X(token_add, OTHER, API) \
	X(token_list, OTHER, API) \
	X(token_revoke, OTHER, API) \
	X(status, DAILY, MAINTENANCE) \
	X(doctor, OTHER, MAINTENANCE) \
	X(backup, OTHER, MAINTENANCE) \
	X(restore, OTHER, MAINTENANCE) \
	X(recover, OTHER, MAINTENANCE) \
	X(store_check, OTHER, MAINTENANCE) \
	X(store_repair, OTHER, MAINTENANCE) \
	X(inbox_watch, OTHER, MAINTENANCE) \
	X(config_list, OTHER, MAINTENANCE) \
	X(config_get, OTHER, MAINTENANCE) \
	X(config_set, OTHER, MAINTENANCE) \
	X(reload, DAILY, MAINTENANCE) \
	X(stop, OTHER, MAINTENANCE) \
	X(version, DAILY, MAINTENANCE) \
	X(help, OTHER, MAINTENANCE) \
	X(invite, OTHER, AUTHORITY) \
	X(member_admit, OTHER, AUTHORITY) \
	X(member_revoke, OTHER, AUTHORITY) \
	X(member_move, OTHER, AUTHORITY) \
	X(member_delegate, OTHER, AUTHORITY) \
	X(member_epoch, OTHER, AUTHORITY) \
	X(guardian_init, OTHER, AUTHORITY) \
	X(guardian_name, OTHER, AUTHORITY) \
	X(guardian_sign, OTHER, AUTHORITY) \
	X(member_succession, OTHER, AUTHORITY) \
	X(member_succeed, OTHER, AUTHORITY)

#define VERB_DECLARE(name, when, group) extern const struct verb verb_##name;
VERBS(VERB_DECLARE)
#define VERB_DAILY(name) &verb_##name,
#define VERB_OTHER(name)

/* In the order of trac help; ends with NULL. */
extern const struct verb *const verbs_all[];

/* Finds the longest verb that argv[0..argc) begins with; *words is the number of its words.
 * NULL: none. */
const struct verb *verb_find(const struct context *c, int argc, char **argv, int *words);
/* Sets the fault for a word that begins no command, with the commands that the user may have meant.
 * Returns -1. */
int verb_refuse(const struct context *c, const char *word, struct fault *f);

/* The value of an option, "" for a switch; NULL: not given. */
const char *given(const struct arguments *a, const char *name);
/* The i-th value of an option that may be repeated; NULL past the last. */
const char *given_at(const struct arguments *a, const char *name, unsigned i);
/* Reads an option that is a number; *out stays as it is when it was not given. FAULT_USAGE. */
int given_number(const struct arguments *a, const char *name, unsigned least, unsigned most,
		 unsigned *out, struct fault *f);

/* Reads the global options that stand before the verb. Sets *used to the number of argv entries
 * read, program name included. */
int globals_read(struct context *c, int argc, char **argv, int *used, bool *help,
		 struct fault *f);
/* Reads what follows the verb, global options too. argv[0] is the last word of the verb.
 * Reorders argv. */
int arguments_read(struct context *c, const struct verb *v, int argc, char **argv,
		   struct arguments *out, bool *help, struct fault *f);

/* The whole program; returns its exit code. */
int trac_start(int argc, char **argv, const struct verb *const *verbs, bool all);
/* Runs one command line: finds the verb, reads its options, calls it. */
int trac_run(struct context *c, int argc, char **argv, struct fault *f);

/* The explain callback of record; topic is a kind of event. */
int explain_kind(struct context *c, const char *topic, struct fault *f);

/* Prints the first page of help. */
void help_first(struct context *c);
void help_verb(struct context *c, const struct verb *v);

#define USAGE_ROOM 120
/* "[FILE...]" with its words in the language of the session. Returns out. */
const char *usage_text(const char *usage, char out[USAGE_ROOM]);

#endif
