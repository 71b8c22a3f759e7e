/*
 * The scenario of one loop, read from a text file: the members, what they record
 * about which devices, and the expected figures.
 *
 * The file is read once to write the events of each member (generate) and once to
 * evaluate the expectations (expect). Serials and ids are generated in the same way
 * both times.
 *
 * Each line is one statement, and # begins a comment.
 *
 *   loop TITLE               the title to print
 *   include FILE             the lines of another file in this directory
 *   hub NAME COMMUNE         a hub, and the INSEE code of its place
 *   member NAME COMMUNE      a workshop
 *   offline NAME...          these members work while no hub can be reached
 *   closes NAME...           these members are switched off after their part
 *   team NAME MEMBER...      members that each take an equal part of the devices, in order
 *   devices NAME COUNT TYPE [serial=S]
 *                            devices, with invented serial numbers and disks
 *   recipe NAME              the indented events that follow come together, an hour apart
 *   DATE [every 3h] [monthly N] [times N] WHO WHAT [DEVICES] [FIELD=VALUE...]
 *                            events to record
 *   expect RESULT = VALUE -- WORDS
 *                            an expectation; <= and >= also work
 *   note TEXT                a remark to print
 *
 * WHO is a member or a team. WHAT is a recipe, or a kind of event with its fields. DEVICES are pc,
 * pc[3] or pc[1-12]. Each device gets its event, at intervals such as "every 20m" or "every 1d".
 * "monthly 100" moves to the next month after 100 devices. Without devices, "times 400" repeats.
 *
 * A value may contain:
 *
 *   {a|b|c}                  these texts in turn
 *   {n}, {n+68}, {n%31}      a counter from 1, from 69, or repeatedly from 1 to 31
 *   {type}, {serial}, {disk}, {disk2}
 *                            a property of the device
 *   {shipment}               the id of the device's last transfer_sent
 *   {department}             the département of the recording member
 *   {name}                   in a recipe, the value that the step gives as name=value
 *   {serial pc 3}, {serials pc}
 *                            serial numbers, also in an expectation
 *   the name of a team       the member whose turn it is
 *
 * RESULT is one of these. node=NAME asks another node than the hub.
 *
 *   I02 member=envoi from=2025-01
 *                            an indicator, with the options of trac indicators
 *   I08w+I08p                the sum of indicators
 *   I02 by=party group=GROUP the sum of the matching groups; GROUP may end with an asterisk
 *   groups I02 by=structure  the number of groups that are not zero
 *   trac COMMAND at PATH     the distinct values at PATH in the output of --json, sorted
 *   count trac COMMAND at PATH
 *                            the number of these values
 *
 * A PATH has names and positions between dots, as in devices.0.events.*.author. An asterisk selects
 * all elements of a list, and name=value selects those that have this value.
 */
#ifndef TRAC_TESTS_LOOPS_SCENARIO_H
#define TRAC_TESTS_LOOPS_SCENARIO_H

#include <stdint.h>
#include <stdio.h>

#define NAME_ROOM 64
#define LINE_ROOM 1024
#define MEMBERS_MAX 64
#define TEAMS_MAX 8
#define TEAM_MAX 32
#define POOLS_MAX 64
#define RECIPES_MAX 32
#define RECIPE_LINES 16

struct member {
	char name[NAME_ROOM], commune[6];
	bool hub;
	bool offline;                  /* records without a network */
	bool closes;                   /* is stopped after its part */
	FILE *out;                     /* its events; NULL: do not write them */
	unsigned events;
};

/* Members who each handle one part of a pool. */
struct team {
	char name[NAME_ROOM];
	unsigned count;
	struct member *member[TEAM_MAX];
};

struct device {
	char serial[16], disk[16], disk2[16];
	char shipment[33];             /* id of the last transfer_sent */
};

struct pool {
	char name[NAME_ROOM], type[NAME_ROOM];
	unsigned count;
	struct device *device;         /* owned */
};

struct recipe {
	char name[NAME_ROOM];
	unsigned count;
	char line[RECIPE_LINES][LINE_ROOM];
};

struct expectations;

struct scenario {
	const char *path;              /* path and line of the file, for errors */
	unsigned line;
	char title[LINE_ROOM];
	unsigned member_count, team_count, pool_count, recipe_count;
	struct member member[MEMBERS_MAX];
	struct team team[TEAMS_MAX];
	struct pool pool[POOLS_MAX];
	struct recipe recipe[RECIPES_MAX];
	uint64_t seed;
	/* callbacks for `expect` and `note` lines; may be NULL */
	void (*expect)(struct scenario *s, char *words);
	void (*note)(struct scenario *s, const char *text);
	void *ctx;
};

/* Prints the file, the line and the message, and exits. */
[[noreturn]] void refuse(const struct scenario *s, const char *fmt, ...)
	__attribute__((format(printf, 2, 3)));

/* Reads a scenario. begin() is called when the members are known, before the first step; it may
 * set member.out to the files for their events. begin may be NULL. */
void scenario_read(struct scenario *s, const char *path, void (*begin)(struct scenario *s));
void scenario_clear(struct scenario *s);

struct member *member_find(struct scenario *s, const char *name);   /* exits if missing */
struct pool *pool_find(struct scenario *s, const char *name);       /* exits if missing */

/* --- steps.c --- */

/* One event about a device of a pool, or without a device. */
struct step {
	struct member *who;
	const struct pool *pool;       /* NULL: none */
	struct device *device;
	unsigned number, index;        /* from 1 in the step, from 0 in the pool */
	int64_t seconds;               /* time since 1970 UTC */
	const char *arguments;         /* "name=value ...", for {name} in a recipe */
};

/* Runs a line such as "2025-02-03 every 3h envoi refurbish pc[1-12] name=value ...". Changes the
 * line. */
void step_run(struct scenario *s, char *line);
/* Generates the serials of a pool. serial: that of its only device, or NULL. */
void pool_fill(struct scenario *s, struct pool *p, const char *serial);

/* --- words.c --- */

/* Returns the next word of *at, ended by a NUL; NULL: none. */
char *word_next(char **at);
/* Copies text with all {...} replaced. step may be NULL outside of steps. */
void words_expand(struct scenario *s, const struct step *step, const char *text, char *out,
		  size_t room);

#endif
