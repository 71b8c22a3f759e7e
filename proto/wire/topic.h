/*
 * What an alert is about. It is raised and cleared by that, never by its words, so that a sentence
 * can change without an alert that stays for ever. trac gets the numbers: new ones go to the end.
 */
#ifndef TRAC_WIRE_TOPIC_H
#define TRAC_WIRE_TOPIC_H

#include "proto/base/hashtable.h"

enum topic {
	TOPIC_PAST,           /* something that happened once: it goes when it was read */
	TOPIC_DAMAGE,         /* lasts until tracd starts again */
	/* the own log */
	TOPIC_OWN_LOG,        /* quarantine and its reasons */
	TOPIC_TWIN,           /* another node runs with the name and key of this one */
	TOPIC_CLAIM,          /* a peer knows more of the own log, and does not show it */
	TOPIC_STRAYS,         /* events under another name wait for room */
	TOPIC_UNFINISHED,     /* going into quarantine, or out of it, was interrupted */
	TOPIC_MEMBERS,        /* the member log was lost, and comes back */
	/* keys */
	TOPIC_NAME, TOPIC_SIGN_KEY, TOPIC_LINK_KEY, TOPIC_NEXT_KEYS,
	/* what is tried again: alert_update() */
	TOPIC_COMMIT, TOPIC_INDEX, TOPIC_FIGURES, TOPIC_TAKE, TOPIC_SIGN,
	/* the machine */
	TOPIC_ROOM, TOPIC_RESCUE, TOPIC_CLOCK, TOPIC_CONTROL,
	TOPIC_START, TOPIC_ENDS,      /* of a process, by its name */
	/* others */
	TOPIC_LISTEN,
	TOPIC_HUBS,           /* this node relies on them, and they are gone for long */
	TOPIC_ADDRESS,
	TOPIC_STANDING,       /* this node is no member */
	TOPIC_LINE,           /* loses large packets; by the name of the peer */
	TOPIC_ADMISSION,      /* by the name of the workshop */
	TOPIC_ADMISSIONS,     /* by the name of the hub that asks for them */
	TOPIC_CLEAR,          /* an erased name is still in the file of the store */
	TOPIC_COPY,           /* of the backups, on another disk or machine */
	TOPIC_SEALED,         /* the recovery code is not confirmed */
	TOPIC_NEWCOMERS,      /* ask by a stick to be admitted */
	TOPIC_BACKUP,         /* none was made for days */
	TOPIC_VOUCHED,        /* fewer hubs vouch for logs than witness_policy asks */
	TOPIC_SETTINGS,       /* are refused: the next start fails */
	TOPIC_PROGRAM,        /* the alert_program fails */
	TOPIC_REASSESS,       /* the rule for "erased" has changed, and nobody has looked yet */
	TOPIC_PRIVATE,        /* the private database is damaged, or cannot be opened */
	TOPIC_ALARMS,         /* about own devices; only trac status --tell raises it */
	TOPIC_STORE,          /* some program has found the store damaged */
	TOPIC_PURGE,          /* deleted data is still in the files of the private database */
	TOPIC_JOURNAL,        /* Recipients cannot be moved from the journal to that database. */
	TOPIC_FULL,           /* New events are refused for lack of space. */
	TOPIC_SQL,            /* The copy in PostgreSQL is not up to date. */
	TOPIC_SILENT,         /* A server has had no contact with some workshops for a month. */
	TOPIC_CERTIFICATE,    /* Later events contradict a certificate of this node. */
	TOPICS,
};

/* Returns the label of the topic in metrics, which must never change. */
const char *topic_label(enum topic topic);

/* The topic of one of several, by its name. The bare topic stands for all of them. */
static inline uint64_t topic_of(enum topic topic, const char *name)
{
	return hash_text(name) << 8 | topic;
}

#endif
