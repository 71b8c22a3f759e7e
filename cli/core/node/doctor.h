/* The checks of a node: trac doctor tells them all, trac status and the alert program what is
 * not well, the pages of trac web both. tracd judges (daemon/server/health.c); when it does not
 * run, trac looks why. */
#ifndef TRAC_NODE_DOCTOR_H
#define TRAC_NODE_DOCTOR_H

#include "cli/core/home/home.h"
#include "cli/core/inventory/inventory.h"
#include "cli/core/output/said.h"
#include "proto/base/limits.h"
#include "proto/wire/control.pb-c.h"
#include "store/home/saved.h"
#include "store/home/settings.h"

struct doctor_facts {
	const char *home;
	int64_t now_ms;
	int zone_minutes;
	bool french;
	enum home_state state;
	const char *sudo;                /* "sudo ", or "" for root */
	struct fault entry;              /* home_entry() */
	struct fault gone;               /* home_check_gone(): its disk is not mounted, or lost */
	char start[COMMAND_MAX], trac[COMMAND_MAX];   /* see home.h */

	bool has_unit, enabled;          /* a systemd unit for this home */
	bool has_timer;                  /* systemd will run the nightly backup */
	bool is_deaf;                    /* the settings have an address, but no listen */
	const Trac__StatusReply *status; /* NULL: tracd does not answer */
	struct fault silence;            /* why it does not answer */

	enum seen settings;              /* result of tracd -n, when tracd does not run */
	struct fault settings_why;
	enum seen owner;                 /* whether tracd can read and write its files */
	char foreign[PATH_MAX];          /* the first file with a wrong owner */
	char fence[PATH_MAX];

	enum seen private_data;          /* result of verifying every page of the database */
	struct fault private_why;
	bool has_damaged_copies;
	bool has_exposure;               /* only trac doctor has the whole log read */
	struct exposure exposure;

	uint64_t disk_free, disk_size;   /* 0: not known */
	int64_t made_ms;                 /* creation time of the home; 0: unknown */

	/* the last backup, and the last on another disk */
	struct saved backup, copy;
	/* beside the last backup and copy: made before the last name was erased, and since */
	struct doctor_old {
		char folder[PATH_MAX];
		bool dated;              /* it has a folder for each */
		unsigned before, since;
	} old, old_copy;
	bool is_public;                  /* The setting http_public is set. */
	char unset_notice[64];           /* The settings of the legal notice that are empty. */
	char copy_to[PROGRAM_MAX + 1];   /* the setting backup_copy; "": none known */
};

struct doctor_line {
	const char *name;                /* English, for JSON; N_() */
	uint64_t topic;                  /* what it is about: it stays when the words change */
	bool known;                      /* false: could not be checked; the line is not printed */
	enum fault_code code;            /* FAULT_NONE: no problem */
	bool is_notice;                  /* no problem with this node, but not to be marked ok */
	bool is_repetition;              /* An earlier line reports the same cause. */
	char says[SAID_ROOM];
	char todo[SAID_ROOM];            /* how to fix it; "": nothing to do */
};

/* The checks, and as many alerts as tracd has at once, or as many forks. */
#define DOCTOR_LINES_MAX 48
/* Fills the lines, those of one check after the other; returns their number. */
unsigned doctor_judge(const struct doctor_facts *d, struct doctor_line line[DOCTOR_LINES_MAX]);

/* Looks at the node, and judges: the one list of what is well and what is not. status: what
 * tracd has answered; NULL: nothing, because of silence. */
unsigned doctor_check(const char *home, bool french, const Trac__StatusReply *status,
		      const struct fault *silence, struct doctor_line line[DOCTOR_LINES_MAX]);
/* Asks tracd first, and also verifies the private database. */
unsigned doctor_ask(const char *home, bool french, struct doctor_line line[DOCTOR_LINES_MAX]);

#endif
