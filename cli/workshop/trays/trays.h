/*
 * Trays: devices to which the same happened, until a person records it. They are read from the
 * private database (store/private/trays.h), changed in memory, and saved.
 *
 * Nothing here records anything. Each workstation has one tray, and any other was put aside.
 */
#ifndef TRAC_CLI_TRAYS_H
#define TRAC_CLI_TRAYS_H

#include "cli/core/fields/fields.h"
#include "store/private/db.h"

/* Who was away for longer may have forgotten what lies there: it sleeps. */
#define TRAY_SLEEPS_MS (30 * 60000)
/* The expected devices of a large delivery, and more. */
#define TRAY_ITEMS_MAX 20000

/* Among the answers, once for each time that the last action was sent: "tested ID". These outlive
 * the other answers, so that a reloaded page does not record the action of a device again. */
#define TRAY_SENT "sent"
/* Among the answers, until they change: the last action included every device. */
#define TRAY_FINISHED "finished"
/* The time at which all its devices were received. The other answers are those of that form. */
#define TRAY_RECEIVED "received_ms"
/* Among the answers: the id of an action that was pressed while tracd was away. */
#define TRAY_PRESSED "pressed"

enum tray_place {
	TRAY_ON,                       /* lies on the tray */
	TRAY_SURE,                     /* the same, and somebody said that its number is right */
	TRAY_LATE,                     /* was scanned while the tray slept */
	TRAY_DUE,                      /* is expected */
	TRAY_SEEN,                     /* was only looked at, and nothing was recorded since */
	TRAY_PLACES
};

struct tray_item {
	enum tray_place place;
	int64_t ms;
	char code[TEXT_MAX + 1];
	int64_t row;                   /* in the database; 0: not saved yet */
	bool has_moved;                /* since it was read */
};

struct tray_owner {
	int64_t station;               /* 0: put aside, for anybody */
	char name[TEXT_MAX + 1];       /* of the person who has last used the tray */
};

struct tray {
	struct tray_owner owner;
	char act[40];                  /* what happened to all of them; "": not said yet */
	struct fields answers;         /* owned; to the questions of the act */
	unsigned count, room;
	struct tray_item *item;        /* owned; the last one is the newest */
	int64_t row;                   /* in the database; 0: not saved yet */
};

struct trays {
	struct private_db *db;         /* while a write transaction is open; else NULL */
	unsigned count, room;
	struct tray *at;               /* owned */
};

/* Reads all trays. With write, the database is locked until trays_save() or trays_close(), so tracd
 * must not be asked in between. trays_close() is due also after a failure. */
int trays_open(struct trays *t, const char *home, bool write, struct fault *f);
/* The same for the tray of one workstation; 0: of all. */
int trays_open_own(struct trays *t, const char *home, int64_t station, bool write, struct fault *f);
int trays_save(struct trays *t, struct fault *f);
void trays_close(struct trays *t);

/* The tray of a workstation; NULL: there is none. */
struct tray *tray_of(const struct trays *t, int64_t station);
/* The same, or a new one. It gets the owner's name. Without a station, it is always new. */
struct tray *tray_for(struct trays *t, struct tray_owner owner);
/* Whether there is something to do with it: not only devices that were looked at. */
bool tray_is_begun(const struct tray *t);
unsigned tray_count(const struct tray *t, enum tray_place place);
/* Those that lie on it. */
unsigned tray_load(const struct tray *t);
bool tray_sleeps(const struct tray *t, int64_t now_ms);
/* The tray of another workstation on which it lies; NULL: on none. */
struct tray *tray_with(const struct trays *t, const char *code, int64_t but);
/* That code, among what is expected or all others; NULL: it is not there. */
const struct tray_item *tray_find(const struct tray *t, const char *code, bool due);
/* Puts it there as the newest, and takes it from where it was; what is expected stays so. */
int tray_put(struct tray *t, const char *code, enum tray_place place, int64_t ms, struct fault *f);
/* Takes all that are in one place to another. */
void tray_move(struct tray *t, enum tray_place from, enum tray_place to, int64_t ms);
void tray_drop(struct tray *t, const char *code);
/* Keeps in mind that somebody looked at it. After a pause that begins anew. */
int tray_see(struct tray *t, const char *code, int64_t ms, struct fault *f);
/* Forgets all that lies on it, what is expected and what happened. */
void tray_empty(struct tray *t);
/* Forgets the answers, except TRAY_SENT. */
void tray_forget_answers(struct tray *t);
/* Notes that an action is about to be sent. Those of other actions are forgotten. */
int tray_note_sent(struct tray *t, const char *action, const char *id, struct fault *f);
/* The id in a TRAY_SENT answer about that action; NULL: it is another answer. */
const char *tray_sent_id(const struct field *answer, const char *action);
/* An act was recorded: the devices wait for the next one, and nothing is expected any more. */
void tray_next(struct tray *t);
/* Leaves what lies on it to anybody: who had it has none now. */
void tray_set_aside(struct tray *t);

#endif
