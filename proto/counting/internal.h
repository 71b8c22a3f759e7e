/*
 * What the files that count share. counting.c goes through lives and makes contributions,
 * count_cycle.c counts the cycles of a device, count_event.c what counts by event. Used only in
 * this folder.
 */
#ifndef TRAC_COUNTING_INTERNAL_H
#define TRAC_COUNTING_INTERNAL_H

#include "proto/counting/counting.h"
#include "proto/device/device.h"
#include "proto/event/event.h"

struct counting {
	const struct lives *lives;
	const struct parts *parts;
	const struct contribution_sink *sink;
	const struct life *life;       /* NULL: an event about no device */
	uint8_t device_type;
	bool has_agreement;            /* an event of the life names one */
	unsigned next;                 /* first line of the current cycle */
	int weee_cycle;                /* last cycle that was counted as waste; -1: none */
};

/* The civil time of an event where its workshop is, whatever the clock of the machine says. */
void counting_civil(const Trac__Event *e, struct civil *out);
/* The month of that time, as in a contribution. */
uint16_t counting_month(const Trac__Event *e);
/* A contribution of 1 for the author, place and month of the event. */
struct contribution counting_make(const struct counting *w, enum counter counter,
				  const struct life_input *input);
void counting_tell(const struct counting *w, const struct contribution *c);
/* Writes "what/who"; one of them may be missing. */
void counting_party(char out[PARTY_MAX + 1], const char *what, const char *who);
/* The number of a word of this enumeration; 0 if this version does not know it. */
uint8_t counting_word(const ProtobufCEnumDescriptor *e, int value);
/* The event of a line of the life. */
const struct life_input *counting_at(const struct counting *w, int line);
bool counting_is_here(const struct counting *w, const struct life_input *input);

/* Returns the column of a total that has the sum of a measure, or SUM_COUNT. */
enum total_column column_of(enum measure m);

void count_cycle(struct counting *w, unsigned number);
void count_handovers(const struct counting *w);
/* Counts a hand-over whose details are private. `traits` has a bit for each enum trait. */
void count_private(const struct counting *w, const struct life_line *hand_over, unsigned traits);
/* Counts the entries that may have changed the hand-overs of the device. */
void count_changes(const struct counting *w);
void count_movements(const struct counting *w);
/* Counts a total of households that this node can read. */
void count_total(const struct counting *w, const struct life_input *input);
/* Counts the events of these lines that count by event. */
void count_lines(struct counting *w, const struct life_line *line, unsigned count);

#endif
