/* Stories for tests of the fold: events one hour apart, from 2024-01-01 on, and the device
 * histories that result. */
#ifndef TRAC_TESTS_UNIT_STORIES_H
#define TRAC_TESTS_UNIT_STORIES_H

#include "proto/event/event.h"
#include "proto/history/history.h"

#define STORY_MAX 400

struct story {
	struct history history;
	/* short for the members of the history; tests may change the inputs and their count */
	struct life_input *input;
	unsigned count;
	struct lives lives;
	struct parts parts;
};

/* Common fields, in the format of events.h. */
#define LAPTOP "serial=PF0S0001 maker=LENOVO "
#define DONATED "mode=donation recipient_type=final_user public=low_income department=31"
#define LENT "mode=loan recipient_type=final_user public=precarious department=31"

struct story *story_begin(void);
void story_end(struct story *s);
/* Records an event of the author and returns its number. */
unsigned story_tell(struct story *s, const char *author, const char *kind, const char *pairs);
/* Corrects event `number`. */
unsigned story_correct(struct story *s, const char *author, unsigned number);
/* Records the arrival of a shipment; number is that of its event. pairs: further fields. */
unsigned story_arrive(struct story *s, const char *author, const char *device, unsigned number,
		      const char *pairs);
/* Records the 5 usual events: received, identified, audited, erased, declared. */
void story_refurbish(struct story *s, const char *author, const char *device);
/* Folds the events so far and returns the only device history. */
const struct life *story_life(struct story *s);
/* Folds the events so far and returns the second version of the only device's history. */
const struct life *story_claim(struct story *s);
const struct lives *story_lives(struct story *s);
/* Folds the events so far and returns the histories of their parts, which the story owns. */
const struct parts *story_parts(struct story *s);
/* Computes the history of copies of these inputs. The caller must call history_clear(). */
struct history history_of(const struct life_input *input, unsigned count);

#endif
